# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A real fleet that signs its words does its work, and an intruder on its domain gets nowhere.

The intruder is a node without keys, with those of another fleet, or with a stolen one. The domain
is the fleet's own, on this machine.
"""

from dataclasses import replace
import json
import shutil
import signal
from threading import Timer

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import Fleet  # noqa: E402,I100
from lifecycle_msgs.msg import Transition  # noqa: E402
from lifecycle_msgs.srv import ChangeState  # noqa: E402
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found, KeyAuthority  # noqa: E402
from robot_swarm_orch.network.security.key_files import KeyFiles  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.process.authentication_rules import RULES  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.nodes.process.signed_endpoints import Guard, NO_KEYS  # noqa: E402
from robot_swarm_orch.raft.messages import Vote  # noqa: E402
from robot_swarm_orch.srv import Operate  # noqa: E402
from robot_swarm_orch.types import (  # noqa: E402
    Command, CommandKind, EmergencyStop, Grant, GrantStatus, Lease, Mode, Order, OrderKind, Reason)
from shared_fixtures import discard_after  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
ROBOTS = ('r001', 'r002')
MUCH = 10 ** 6
"""What an intruder adds to the term, so that a fleet that believes it would never come back."""


@pytest.fixture(scope='module')
def fleet(tmp_path_factory):
    """Return a running fleet with keys."""
    folder = tmp_path_factory.mktemp('fleet')
    authority = found(folder / 'keys', 'ring')
    for role, names in {'coordinator': ['c1'], 'robot': ROBOTS, 'device': ['sim'],
                        'operator': ['tester']}.items():
        authority.issue(role, names)
    with Fleet(folder, fleet_keys=str(authority.folder)) as made:
        yield made.start()


@pytest.fixture(scope='module')
def watcher(fleet):
    """Return an operator who has had a pallet moved, before any intruder came."""
    made = fleet.watcher.until_joined()
    made.carry_out(Order('signed-1', '', OrderKind.MOVE, 'shelf', 'desk'))
    made.refused_without_intruders = refused(made)
    return made


def refused(watcher):
    """Return what the processes of the fleet have refused, and how often."""
    return {name: count for status in watcher.health.values() for value in status.values
            if value.key == 'metrics'
            for name, count in json.loads(value.value)['counters'].items()
            if name.startswith('refused.')}


def harm(wire, report):
    """Return {topic: messages} that would lead a fleet that believes everybody."""
    robot, term = report.robot, report.term + MUCH
    return {
        topics.RAFT: [wire.write_raft(Vote('c1', 'c9', term, 10 ** 6, term), 'demo')],
        topics.LEASE: [wire.write_lease(Lease(term, 'c9', 1, 1.0, ((robot, report.seq),)))],
        topics.AUTHORITY: [wire.write_grant(Grant(
            robot, report.boot_id, report.site_hash, term, report.seq, report.seq,
            tuple(range(12)), GrantStatus.VALID, 10 ** 6))],
        topics.COMMAND: [wire.write_command(Command(
            robot, report.boot_id, 'evil', '', term, report.command_seq + 1, report.seq, 5.0,
            CommandKind.GO, 3))],
        topics.EMERGENCY_STOP: [wire.write_stop(EmergencyStop('eve', 1, True, 'a joke'))],
        topics.ROBOT_STOP: [wire.write_stop(EmergencyStop('eve', 2, True, 'a joke'))],
        topics.ORDER: [wire.write_order(Order('evil', '', OrderKind.MOVE, 'shelf', 'desk'))],
        topics.ROBOT_REPORT: [wire.write_report(replace(report, seq=report.seq + 9, held=()))],
    }


def say(endpoints, node, words, until):
    """Say words on their topics, again and again, until the fleet has refused each kind."""
    outlets = [(endpoints.outlet(node, topic, robot='r001', coordinator='c1'), message)
               for topic, messages in words.items() for message in messages]

    def again():
        for outlet, message in outlets:
            outlet.send(message)
    until(again)
    for outlet, _ in outlets:
        endpoints.drop(outlet)


def is_unharmed(watcher):
    """Return whether robots stand under nobody's stop, and nobody else leads."""
    return (all(report.mode == Mode.AUTOMATIC and not report.emergency_stop
                and report.term < MUCH for report in watcher.reports.values())
            and 'evil' not in watcher.statuses)


def test_a_signed_fleet_carries_an_order_out_and_refuses_none_of_its_own_words(watcher):
    assert not {name for name in watcher.refused_without_intruders if name.split('.')[-1] in (
        'unsigned', 'stranger', 'forged', 'role', 'speaker')}


@pytest.mark.parametrize('who, reason', (
    ('nobody', 'unsigned'), ('another fleet', 'stranger'), ('a stolen robot', 'role')))
def test_words_of_others_are_refused_and_counted(fleet, watcher, tmp_path, who, reason):
    endpoints = Endpoints(watcher.node, 'ring', Traffic())
    if who == 'another fleet':
        found(tmp_path / 'keys', 'ring').issue('operator', ['eve'])
        endpoints.guard = Guard(KeyFiles(str(tmp_path / 'keys'), 'ring', ['eve']), watcher.wire)
    elif who == 'a stolen robot':
        endpoints.guard = Guard(KeyFiles(fleet.plan.fleet_keys, 'ring', ['r002']), watcher.wire)
    if endpoints.guard is not None:  # an attacker's program asks for no rule
        endpoints.guard._rule = lambda topic, is_heard: RULES[topic.key]
    words = harm(watcher.wire, watcher.reports['r001'])
    expected = {f'refused.{topic.type_name.rsplit("/", 1)[1]}.{reason}' for topic in words}
    if who == 'a stolen robot':  # it may report, but for itself alone
        expected = expected - {'refused.RobotReport.role'} | {'refused.RobotReport.speaker'}
    say(endpoints, watcher.node, words, lambda again: watcher.until(
        lambda: expected <= refused(watcher).keys(), f'{who} is refused: {expected}', again))
    assert is_unharmed(watcher)


def test_true_words_said_again_are_refused(watcher):
    """Whoever records the network has sealed words, and gets nowhere with them either."""
    plain = Endpoints(watcher.node, 'ring', Traffic())
    kinds = (topics.LEASE, topics.ROBOT_REPORT, topics.AUTHORITY)
    inboxes = {topic: plain.inbox(watcher.node, topic, robot='r001') for topic in kinds}
    words = {}

    def record():
        for topic, inbox in inboxes.items():
            words.setdefault(topic, []).extend(inbox.all_raw()[:1])
        return all(len(found) > 1 for found in words.values())
    # A robot that has nothing new to say gets no grants.
    order = Order('signed-2', '', OrderKind.MOVE, 'shelf', 'desk', robot='r001')
    watcher.until(record, 'words were recorded',
                  lambda: watcher.orders.send(watcher.wire.write_order(order)))
    expected = {f'refused.{topic.type_name.rsplit("/", 1)[1]}.replayed' for topic in kinds}
    say(plain, watcher.node, words, lambda again: watcher.until(
        lambda: expected <= refused(watcher).keys(), 'replays are refused', again))
    plain.close()
    assert is_unharmed(watcher)
    watcher.carry_out(order)


def test_calls_without_keys_change_nothing_and_hear_why(watcher):
    answer = watcher.call(Operate, '/fleet/ring/operate', Operate.Request(
        verb=Operate.Request.PAUSE, operator_id='eve'))
    assert not answer.done and answer.reason == NO_KEYS
    for node in ('edge', 'coordinator_c1'):
        assert not watcher.call(ChangeState, f'/{node}/change_state', ChangeState.Request(
            transition=Transition(id=Transition.TRANSITION_DEACTIVATE))).success


def test_keys_are_changed_while_the_fleet_works(fleet, watcher):
    """Coordinator and robot go over to their new keys, and nobody is started again."""
    authority = KeyAuthority(fleet.folder / 'keys')
    authority.rotate(['c1', 'r001'], until_s=2e9)
    new = {authority.roster.of(name)[0].id for name in ('c1', 'r001')}
    plain, seen = Endpoints(watcher.node, 'ring', Traffic()), set()
    inboxes = [plain.inbox(watcher.node, topic) for topic in (topics.LEASE, topics.ROBOT_REPORT)]

    def speak():
        watcher.endpoints.guard.files.look(0.0)
        seen.update(data[-24:-20] for inbox in inboxes for data in inbox.all_raw())
        return new <= seen
    watcher.until(speak, 'the new keys speak')
    plain.close()
    watcher.carry_out(Order('signed-3', '', OrderKind.GO, '', 'desk'))


@pytest.fixture
def swarm(fleet, watcher, monkeypatch, capsys):
    """Return what runs a command without a key, and returns all that it printed."""
    monkeypatch.setenv('ROS_DOMAIN_ID', str(fleet.domain))
    monkeypatch.delenv('SWARM_KEYS', raising=False)

    def run(*words):
        main([*words, '--site', 'ring'])
        return ''.join(capsys.readouterr())
    return run


def test_an_order_without_a_key_is_told_so(swarm, watcher):
    watcher.until(lambda: 'no key is set: export SWARM_KEYS' in swarm(
        'order', 'desk', '--timeout', '2'), 'the command names the missing key')


def test_the_table_of_robots_waits_for_those_that_the_leader_receives(swarm, fleet):
    edge, = (process for name, process in fleet.processes.items() if name.startswith('edge'))
    edge.send_signal(signal.SIGSTOP)  # for a new client, a process that is discovered late
    wake = Timer(3.0, edge.send_signal, [signal.SIGCONT])
    wake.start()
    try:
        rows = json.loads(swarm('robots', '--json', '--timeout', '60'))
    finally:
        wake.join()
    assert rows[0]['robot'] == 'r001' and 'x_m' in rows[0]


def test_a_revoked_robot_is_heard_no_more_and_stands(swarm, fleet, watcher, request):
    discard_after(request, 'fleet')
    authority, key = KeyAuthority(fleet.folder / 'keys'), fleet.folder / 'keys' / 'r002.key'
    shutil.copy(key, fleet.folder / 'stolen.key')
    authority.revoke(['r002'], now_s=0.0)
    shutil.move(fleet.folder / 'stolen.key', key)
    watcher.until(lambda: refused(watcher).get('refused.RobotReport.stranger', 0) > 20
                  and watcher.reports['r002'].safety == Reason.LEASE, 'r002 stands')
    watcher.until(lambda: "not on the leader's roster: it was revoked" in swarm('why', 'r002'),
                  'why names the key')
