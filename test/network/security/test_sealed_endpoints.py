# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Over DDS: members hear each other, nobody else is heard, and whoever has no keys reads on."""

import time
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from rcl_interfaces.srv import SetParameters  # noqa: E402
import rclpy  # noqa: E402
from rclpy.node import Node  # noqa: E402
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.network.security.key_files import KeyFiles  # noqa: E402
from robot_swarm_orch.network.security.message_authentication import Proof  # noqa: E402
from robot_swarm_orch.network.security.roster import IN_COMMON  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process import signed_endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.authentication_rules import RULES  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.nodes.process.signed_endpoints import Guard, guarded, NO_KEYS  # noqa: E402
from robot_swarm_orch.nodes.process.stop_topics import received_stops  # noqa: E402

MEMBERS = {'coordinator': 'c1', 'robot': 'r1', 'operator': 'ann', 'client': 'wms',
           'device': 'gate'}
PATIENCE_S = 60.0


@pytest.fixture(scope='module')
def keys(tmp_path_factory):
    """Return a folder with keys of one member in each role."""
    authority = found(tmp_path_factory.mktemp('fleet') / 'keys', 'hall')
    for role, name in MEMBERS.items():
        authority.issue(role, [name])
    return authority.folder


@pytest.fixture(scope='module')
def node():
    """Return a node on which all ends stand."""
    context = rclpy.Context()
    context.init()
    made = Node('ends', context=context, enable_rosout=False, start_parameter_services=False)
    yield made
    made.destroy_node()
    context.try_shutdown()


class End:
    """The endpoints of one member, or of somebody without keys."""

    def __init__(self, node, keys, role):
        """Open none yet."""
        self.wire = Wire('hall')
        guard = role and Guard(KeyFiles(str(keys), 'hall', [MEMBERS[role]]), self.wire)
        self._node, self.endpoints = node, Endpoints(node, 'hall', Traffic(), guard or None)

    def __getattr__(self, name):
        """Return what opens an outlet, inbox, desk or caller."""
        return lambda *given, **parts: getattr(self.endpoints, name)(self._node, *given, **parts)

    @property
    def refused(self):
        """Return why words were refused."""
        return set(self.wire.counters.refused)


def until(holds, again=None):
    """Wait until something holds; return what it is. again: called once a second."""
    end_s, next_s = time.monotonic() + PATIENCE_S, 0.0
    while time.monotonic() < end_s:
        if again is not None and time.monotonic() > next_s:
            next_s = time.monotonic() + 1.0
            again()
        found = holds()
        if found:
            return found
        time.sleep(0.005)
    raise AssertionError('not in time')


def word(topic, by):
    """Return a message as its sender would fill it in."""
    names = {'robot_id': MEMBERS['robot'], 'sender': by, 'source_id': by, 'reason': 'a word'}
    kind = topic.message
    return kind(**{field: value for field, value in names.items()
                   if field in kind.get_fields_and_field_types()})


def pairs():
    """Return each topic that is signed, with a role that may speak there and one that hears."""
    return [pytest.param(topics.BY_KEY[key], sorted(rule.senders)[0], sorted(rule.listeners)[0],
                         id=key)
            for key, rule in RULES.items() if '/msg/' in topics.BY_KEY[key].type_name]


@pytest.mark.dds
@pytest.mark.parametrize('topic, speaks, hears', pairs())
def test_a_topic_hears_who_may_speak_and_nobody_else(node, keys, topic, speaks, hears):
    parts = {'robot': 'r1', 'coordinator': 'c1', 'zone': 'z1'}
    speaker, listener, open_ = End(node, keys, speaks), End(node, keys, hears), End(node, keys, '')
    rule = RULES[topic.key]
    outsiders = [role for role in MEMBERS if role not in rule.senders
                 and (rule.proof != Proof.COMMON or role in IN_COMMON)][:1]
    strangers = [End(node, keys, role) for role in ('', *outsiders)]
    for end in strangers[1:]:  # who has no say has no sealer; an attacker would make one
        end.endpoints.guard._rule = lambda topic, is_heard: rule
    inbox, plain = (end.inbox(topic, **parts) for end in (listener, open_))
    outlets = [end.outlet(topic, **parts) for end in (*strangers, speaker)]
    try:
        until(lambda: all(outlet.listeners >= 2 for outlet in outlets))
        message = word(topic, MEMBERS[speaks])
        for outlet in outlets:
            outlet.send(message)
        assert until(inbox.all) == [message]
        heard = until(plain.all)
        assert heard == [message] * len(heard) and not open_.refused
        until(lambda: not inbox.all() and len(listener.refused) == len(strangers))
        kind = type(message).__name__
        assert listener.refused == {f'{kind}.unsigned'} | {f'{kind}.role' for _ in outsiders}
    finally:
        for end in (speaker, listener, open_, *strangers):
            end.endpoints.close()


@pytest.mark.dds
@pytest.mark.parametrize('topic, counted', [(topics.FLEET_STATUS, set()),
                                            (topics.LEASE, {'FleetLease.before'})])
def test_a_message_from_before_the_subscription_is_dropped_and_no_fault_if_latched(
        node, keys, topic, counted):
    leader, robot = End(node, keys, 'coordinator'), End(node, keys, 'robot')
    sign, data = leader.endpoints.guard.signer(topic, {}), serialize_message(topic.message())
    earlier = sign(data)
    verify = robot.endpoints.guard.verifier(topic, {})
    assert verify(earlier) is None and verify(sign(data)) is not None
    assert robot.refused == counted


@pytest.mark.dds
def test_a_stop_from_a_wrong_clock_arrives_with_its_signed_time(node, keys, monkeypatch):
    panel, robot = End(node, keys, 'operator'), End(node, keys, 'robot')
    inbox, outlet = robot.inbox(topics.EMERGENCY_STOP), panel.outlet(topics.EMERGENCY_STOP)
    tomorrow_ns = time.time_ns() + 86_400 * 10 ** 9
    try:
        until(lambda: outlet.listeners >= 2)
        with monkeypatch.context() as patch:
            patch.setattr(signed_endpoints, 'time', SimpleNamespace(time_ns=lambda: tomorrow_ns))
            outlet.send(topics.EMERGENCY_STOP.message(active=True))
        stop, *_ = until(lambda: received_stops(inbox, robot.wire, True))
        assert stop.active and stop.sent_ns == tomorrow_ns
    finally:
        for end in (panel, robot):
            end.endpoints.close()


@pytest.mark.dds
def test_a_flood_of_false_words_pushes_no_true_one_out(node, keys):
    """Unsigned, eight leases wait at most; here true ones are found among a hundred false."""
    speaker, listener, stranger = (End(node, keys, role) for role in ('coordinator', 'robot', ''))
    inbox = listener.inbox(topics.LEASE)
    true, false = speaker.outlet(topics.LEASE), stranger.outlet(topics.LEASE)
    try:
        until(lambda: true.listeners and false.listeners)
        message = word(topics.LEASE, 'c1')

        def flood():
            true.send(message)
            for _ in range(100):
                false.send(message)
            time.sleep(0.1)  # all of them are there before anybody reads
        assert until(inbox.all, flood)[0] == message
        assert listener.wire.counters.refused['FleetLease.unsigned'] > 8
    finally:
        for end in (speaker, listener, stranger):
            end.endpoints.close()


@pytest.mark.dds
@pytest.mark.parametrize('topic', (topics.OPERATE, topics.SUBMIT_ORDER), ids=lambda one: one.key)
def test_a_call_counts_from_who_may_call_and_others_are_told_why_not(node, keys, topic):
    desk_end, callers = End(node, keys, 'coordinator'), {
        role: End(node, keys, role) for role in ('operator', '')}
    desk = desk_end.desk(topic)
    try:
        request = topic.message.Request()
        if hasattr(request, 'operator_id'):
            request.operator_id = 'ann'
        calling = {role: end.caller(topic) for role, end in callers.items()}
        until(lambda: all(caller.is_met for caller in calling.values()))
        (_, taken), *_ = until(desk.requests, lambda: calling['operator'].call(request))
        assert taken == request == topic.message.Request(
            **({'operator_id': 'ann'} if hasattr(request, 'operator_id') else {}))
        told = until(lambda: desk.requests() is not None and calling[''].answers(),
                     lambda: calling[''].call(request))
        assert NO_KEYS in str(told[0][1])
        assert desk_end.refused == {f'{topic.type_name.rsplit("/", 1)[1]}.unsigned'}
    finally:
        for end in (desk_end, *callers.values()):
            end.endpoints.close()


@pytest.mark.dds
def test_a_node_with_keys_takes_no_parameters_from_the_network(keys):
    context = rclpy.Context()
    context.init()
    node = Node('guarded', context=context, enable_rosout=False)
    try:
        guarded(node, str(keys), Wire('hall'), 'coordinator', ['c1'])
        service, = (one for one in node.services if one.srv_type is SetParameters)
        answer = service.callback(SetParameters.Request(
            parameters=[rclpy.parameter.Parameter('use_sim_time', value=True)
                        .to_parameter_msg()]), SetParameters.Response())
        assert not answer.results[0].successful and 'signed' in answer.results[0].reason
        assert not node.get_parameter('use_sim_time').value
    finally:
        node.destroy_node()
        context.try_shutdown()


def test_every_word_that_changes_the_fleet_is_signed():
    """What is left out is only shown, a question, or has content that is signed."""
    unsigned = {topic.key for topic in topics.TOPICS if topic.is_fleet} - set(RULES)
    assert unsigned == {'get_order', 'list_orders', 'get_log', 'get_group', 'get_report',
                        'plan_recovery', 'get_standstills', 'get_obstacles',
                        'get_audit', 'get_estimates',
                        'find_orders', 'find_loads', 'markers', 'roadmap', 'map', 'frame',
                        'robot_markers', 'goal_markers', 'roster', 'roster_offer'}
