# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Servers that share a name leave no request in a middleware that keeps them, as Zenoh does.

The tests use DDS, and tell the servers that it keeps requests.
"""

import os
import signal
from types import SimpleNamespace

from earlier_code import check_out
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE, PATIENT, VOTERS  # noqa: E402,I100
from robot_swarm_orch.action import ExecuteOrder  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.action.endpoints import ActionEndpoints  # noqa: E402
from robot_swarm_orch.nodes.coordinator.front_desk import ACT_PATIENCE_S  # noqa: E402
from robot_swarm_orch.nodes.messages.operation_wire import SEALED  # noqa: E402
from robot_swarm_orch.nodes.process import services  # noqa: E402
from robot_swarm_orch.nodes.process.open_requests import (  # noqa: E402
    HELD_MAX, HOLD_S, OpenRequests)
from robot_swarm_orch.nodes.process.qos import profile  # noqa: E402
from robot_swarm_orch.nodes.process.signed_endpoints import SignedServer  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.srv import GetOrder, Operate  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402

pytestmark = pytest.mark.dds

SERVICES = [topic for topic in topics.TOPICS if topic.type_name.startswith(f'{topics.OURS}/srv/')]
COORDINATOR = """
from robot_swarm_orch.nodes import coordinator_node
from robot_swarm_orch.nodes.process import open_requests, services
services.keeps_requests, open_requests.HOLD_S = lambda: True, 10.0
coordinator_node.main()
"""


@pytest.fixture(scope='module')
def watcher(new_module_fleet):
    return new_module_fleet(0, LANE).watcher


@pytest.fixture
def clock(monkeypatch):
    """Make servers respond to every request, by a clock that the test sets."""
    clock = SimpleNamespace(now_s=0.0, monotonic=lambda: clock.now_s)
    monkeypatch.setattr(services, 'time', clock)
    monkeypatch.setattr(services, 'keeps_requests', lambda: True)
    return clock


def send(watcher, caller, request, take):
    """Call until a server takes the request; return what it took."""
    return watcher.until(take, 'the request is taken', lambda: caller.call(request))


def response_to(watcher, caller):
    return watcher.until(caller.answers, 'a response')[0][1]


@pytest.mark.parametrize('middleware, keeps', [
    ('rmw_fastrtps_cpp', False), ('rmw_cyclonedds_cpp', False), ('rmw_connextdds', False),
    ('rmw_zenoh_cpp', True), ('rmw_unknown', True)])
def test_only_dds_is_known_to_keep_no_requests(monkeypatch, middleware, keeps):
    monkeypatch.setattr(services, 'get_rmw_implementation_identifier', lambda: middleware)
    assert services.keeps_requests() == keeps


def test_a_default_response_comes_later_than_any_answer_of_the_leader():
    requests = OpenRequests()
    for ticket in ('answered', 'left'):
        requests.add(ticket, 0.0)
    requests.remove('answered')
    assert requests.due(ACT_PATIENCE_S + 10.0) == []
    assert requests.due(HOLD_S) == ['left']


def test_a_flood_of_requests_is_not_held():
    requests = OpenRequests()
    for ticket in range(HELD_MAX + 50):
        requests.add(ticket, 0.0)
    assert requests.due(0.0) == list(range(50))


@pytest.mark.parametrize('topic', SERVICES, ids=lambda topic: topic.key)
def test_a_request_that_a_server_leaves_gets_one_response(watcher, clock, topic):
    endpoints = watcher.endpoints
    server, caller = endpoints.desk(watcher.node, topic), endpoints.caller(watcher.node, topic)
    taken = send(watcher, caller, topic.message.Request(), server.requests)
    sent = endpoints.traffic.sent
    endpoints.answer_overdue()
    assert endpoints.traffic.sent == sent
    clock.now_s = HOLD_S
    for _ in range(2):
        endpoints.answer_overdue()
        assert endpoints.traffic.sent == sent + len(taken)
    response = response_to(watcher, caller)
    if topic in (topics.SUBMIT_ORDER, topics.OPERATE, topics.GET_ORDER):
        assert getattr(response, 'status', response).reason.startswith('not decided here: ')
    endpoints.drop(server)
    endpoints.drop(caller)


def test_a_request_with_a_wrong_signature_gets_a_response(watcher, clock):
    checked, traffic = [], watcher.endpoints.traffic
    same = (watcher.node, Operate, '/signed', profile(topics.OPERATE), traffic)
    server, caller = SignedServer(checked.append, *same), services.Caller(*same)
    request = Operate.Request(operator_id=f'ann{SEALED}AAAA')
    send(watcher, caller, request, lambda: not server.requests() and checked)
    clock.now_s = HOLD_S
    server.answer_overdue()
    assert response_to(watcher, caller).reason == services.UNANSWERED
    server.close(watcher.node)
    caller.close(watcher.node)


def test_a_request_for_a_result_waits_as_long_as_its_goal(watcher, clock):
    server, kind = ActionEndpoints(watcher.node, watcher.endpoints, 'lane'), ExecuteOrder.Impl
    traffic = watcher.endpoints.traffic
    caller = services.Caller(watcher.node, kind.GetResultService,
                             f'{server.name}/_action/get_result', profile(topics.EXECUTE_ORDER),
                             traffic)
    call, *repeated = send(watcher, caller, kind.GetResultService.Request(),
                           lambda: list(server.calls()))
    sent = traffic.sent + len(repeated)
    with server.handling(call):
        clock.now_s += 10 * HOLD_S
        server.answer_overdue()
    server.answer_overdue()
    assert traffic.sent == sent
    clock.now_s += HOLD_S
    server.answer_overdue()
    assert traffic.sent == sent + 1 and response_to(watcher, caller)
    server.close()
    caller.close(watcher.node)


@pytest.mark.tier('commit')
def test_every_coordinator_responds_and_a_released_client_gets_the_leaders_answer(
        new_fleet, tmp_path):
    old = tmp_path / 'old'
    old.mkdir()
    check_out('b482f904', old)
    fleet = new_fleet(0, LANE, coordinators=VOTERS, coordinator_parameters=PATIENT)
    for spec in bringup.processes(fleet.plan):
        if spec.executable == 'coordinator_node':
            fleet.run_spec(spec, COORDINATOR)
    watcher, responses = fleet.watcher, {}
    caller = watcher.endpoints.caller(watcher.node, topics.GET_ORDER)
    path = os.pathsep.join((str(old), fleet.environment.get('PYTHONPATH', '')))

    def released(*words):
        return fleet.run_python(
            'released', '-m', 'robot_swarm_orch.cli', *words, '--site', 'lane', '--timeout', 60,
            cwd=old, env={**fleet.environment, 'PYTHONPATH': path}).wait(300.0)

    def until_responses(*found):
        """Wait for a new call that gets these responses, in this order."""
        first = caller.call(GetOrder.Request(order_id='o1'))

        def look():
            for number, response in caller.answers():
                responses.setdefault(number, []).append(response.found)
            return any(number >= first and tuple(got) == found
                       for number, got in responses.items())
        watcher.until(look, f'responses {found}',
                      lambda: caller.call(GetOrder.Request(order_id='o1')))

    def leader():
        return next((name.lstrip('/') for name, status in watcher.health.items()
                     if status.message.startswith('leader')), None)

    watcher.submit(Order('o1', '', OrderKind.MOVE, 'shelf', 'desk'))
    until_responses(True, False, False)
    killed = watcher.until(leader, 'a leader')
    fleet.end(killed, signal.SIGKILL)
    assert released('cancel', 'o1') == 0, fleet.said('released')
    until_responses(True, False)
    fleet.end(next(name for name in fleet.processes if name != killed), signal.SIGKILL)
    until_responses(False)
