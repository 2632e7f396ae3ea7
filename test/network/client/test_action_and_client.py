# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ROS action and the Python client against one real fleet over DDS.

It has three coordinators, two robots, a gateway and two action servers. The faults come last,
and the tests that do without it come first, so that it does not run idle.
"""

import asyncio
from contextlib import contextmanager
from dataclasses import replace
import signal
import subprocess
import sys
import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from action_msgs.msg import GoalStatus  # noqa: E402,I100
from fleet_rig import PATIENCE_S, VOTERS, Watcher  # noqa: E402
import httpx  # noqa: E402
from rclpy.action import ActionClient  # noqa: E402
from robot_swarm_orch.action import ExecuteOrder  # noqa: E402
from robot_swarm_orch.api import (  # noqa: E402
    AsyncClient, Client, Confirm, new_order, OrderIdReused, OrderKind, OrderNotFound, OrderState,
    Rejected, Unavailable, wait_in, WaitTimeout, Work)
from robot_swarm_orch.evaluation.trials.action_orders import ActionOrders  # noqa: E402
from robot_swarm_orch.msg import TaskOrder  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
BOTH = pytest.mark.parametrize('over', ['http', 'ros'])


@pytest.fixture(scope='module')
def fleet(new_module_fleet):
    fleet = new_module_fleet(coordinators=VOTERS, gateway=True, action=True).start()
    fleet.run_spec(replace(bringup.processes(fleet.plan)[-1], name='action_standby'))
    return fleet


def connect(fleet, over, kind=Client):
    return (kind(fleet.url, retry_s=PATIENCE_S) if over == 'http' else
            kind('ros://ring', domain_id=fleet.domain, retry_s=PATIENCE_S))


def held(order_id):
    """Return an order that stays open."""
    return new_order(drop='desk', order_id=order_id, not_before_s=float(int(time.time()) + 9000))


class Caller:
    """rclpy's ActionClient with the default QoS."""

    def __init__(self, fleet, servers):
        self.watcher = watcher = Watcher(fleet)
        self.client = ActionClient(watcher.node, ExecuteOrder, '/fleet/ring/execute_order')
        self.feedback = []
        watcher.until(lambda: self.client.server_is_ready() and servers == sum(
            name.startswith('/action') for name in watcher.health), 'the servers run')
        watcher.executor.add_node(watcher.node)

    def until(self, holds):
        end_s = time.monotonic() + PATIENCE_S
        while not holds():
            assert time.monotonic() < end_s, (self.feedback, self.watcher.fleet.exits())
            self.watcher.executor.spin_once(timeout_sec=0.05)

    def get(self, future):
        self.until(future.done)
        return future.result()

    def send(self, starts_s=0, **fields):
        goal = ExecuteOrder.Goal(**fields)
        goal.terms.not_before.sec = starts_s
        handle = self.get(self.client.send_goal_async(
            goal, lambda msg: self.feedback.append(msg.feedback.state)))
        assert handle.accepted
        return handle

    def run(self, **fields):
        return self.get(self.send(**fields).get_result_async())


@contextmanager
def calling(fleet, servers):
    caller = Caller(fleet, servers)
    try:
        yield caller
    finally:
        caller.client.destroy()
        caller.watcher.close()


@pytest.fixture
def caller(fleet):
    with calling(fleet, sum(name.startswith('action') for name in fleet.processes)) as caller:
        yield caller


def test_a_fleet_with_keys_aborts_goals_unless_told_to_sign_them(new_fleet, tmp_path):
    keys = tmp_path / 'keys'
    authority = found(keys, 'ring')
    authority.issue('coordinator', ('c1',))
    authority.issue('operator', ('tester', 'action'))
    fleet = new_fleet(0, action=True, fleet_keys=str(keys))
    fleet.start('coordinator_c1', 'action')
    with calling(fleet, 1) as caller, Client(
            'ros://ring', domain_id=fleet.domain, keys=str(keys / 'tester.key'),
            retry_s=PATIENCE_S) as client:
        refused = caller.run(order_id='unsigned', drop='desk')
        assert 'message authentication' in refused.result.status.reason
        assert client.submit(held('signed')).state == OrderState.ACCEPTED
        with pytest.raises(OrderNotFound):
            client.status('unsigned')
    assert fleet.end('action') == 0
    fleet.plan = replace(fleet.plan, action_parameters={'accept_unsigned_goals': True})
    fleet.start('action')
    with calling(fleet, 1) as caller:
        handle = caller.send(order_id='trusted', drop='desk')
        caller.get(handle.cancel_goal_async())
        assert caller.get(handle.get_result_async()).result.state == 'cancelled'
    assert 'anybody on this ROS domain' in fleet.said('action')
    assert fleet.end('action') == 0


def test_the_http_client_needs_no_ros_and_says_what_to_check(new_fleet):
    url = new_fleet(0, gateway=True).url  # never started
    with Client(url, retry_s=0.0) as client, pytest.raises(Unavailable, match='same id'):
        client.submit(new_order(drop='desk'))
    subprocess.run([sys.executable, '-c', 'import sys; sys.modules["rclpy"] = None; '
                    'import robot_swarm_orch.api, robot_swarm_orch.network.client.http_transport'],
                   check=True)


def test_a_short_goal_is_executed_and_a_resent_one_attaches(fleet, caller):
    handle = caller.send(pick='shelf', drop='desk')
    with fleet.fast_forward():
        done = caller.get(handle.get_result_async())
    order_id = f'goal-{bytes(handle.goal_id.uuid).hex()}'
    assert (done.status, done.result.state) == (GoalStatus.STATUS_SUCCEEDED, 'done')
    assert (done.result.status.order_id, done.result.status.priority) == (order_id, 100)
    assert 'carrying' in caller.feedback
    for more in ({'pick': 'shelf', 'drop': 'desk'}, {}):
        assert caller.run(order_id=order_id, **more).result.status.seq == done.result.status.seq
    for fields, words in (({'order_id': order_id, 'drop': 'shelf'}, '[id-reused]'),
                          ({'drop': 'dsk'}, '[invalid drop]'), ({}, 'needs a drop'),
                          ({'order': TaskOrder(kind=TaskOrder.KIND_MOVE), 'load_id': 'lost',
                            'drop': 'desk'}, "the load 'lost' is unknown"),
                          ({'order_id': 'a b', 'drop': 'desk'}, 'not a valid id'),
                          ({'order_id': 'nobody'}, 'there is no order')):
        refused = caller.run(**fields)
        assert refused.status == GoalStatus.STATUS_ABORTED
        assert words in refused.result.status.reason


@BOTH
def test_the_client_submits_waits_cancels_and_names_errors(fleet, over):
    order = held(f'held-{over}')
    with connect(fleet, over) as client:
        events = client.events()
        assert client.submit(order).state == client.submit(order).state == OrderState.ACCEPTED
        estimate = client.status(order.order_id).estimate
        assert estimate.start_s == pytest.approx(order.not_before_s, rel=0.0, abs=1.0)
        with pytest.raises(OrderIdReused):
            client.submit(replace(order, drop='shelf'))
        with pytest.raises(Rejected, match='did you mean') as error:
            client.submit(new_order(drop='dsk'))
        assert error.value.faults[0].where == 'drop'
        with pytest.raises(Rejected, match='priority'):
            client.submit(new_order(drop='desk', priority=300))
        for call in (client.status, client.wait, client.cancel):
            with pytest.raises(OrderNotFound):
                call('nobody')
        with pytest.raises(WaitTimeout):
            client.wait(order.order_id, 0.2)
        client.cancel(order.order_id)
        assert client.wait(order.order_id, PATIENCE_S).state == OrderState.CANCELLED
        own = (event.state for event in events if event.order_id == order.order_id)
        assert (next(own), next(own)) == (OrderState.ACCEPTED, OrderState.CANCELLED)


@BOTH
def test_an_order_by_load_is_the_same_order_after_its_destination_has_changed(fleet, over):
    first = replace(held(f'first-{over}'), kind=OrderKind.MOVE, pick='shelf', load_id=over)
    order = replace(first, order_id=f'by-load-{over}', pick='')
    url = f'{fleet.url}/orders/{order.order_id}'
    with connect(fleet, over) as client, httpx.Client(timeout=PATIENCE_S, trust_env=False) as http:
        client.submit(first)
        client.submit(order)
        assert 'now goes to shelf' in http.patch(url, json={'drop': 'shelf'}).text
        assert client.submit(order).state == OrderState.ACCEPTED
        assert http.get(url).json()['status']['drop'] == 'shelf'
        for one in (order, first):
            client.cancel(one.order_id)


@BOTH
def test_the_client_confirms_a_wait(fleet, over):
    order = new_order(drop='desk', work=Work(confirm=Confirm()))
    with connect(fleet, over) as client, fleet.fast_forward():
        client.submit(order)
        wait = next(filter(None, (wait_in(one.reason) for one in client.watch(order.order_id))))
        client.confirm(order.order_id, wait)
        assert client.wait(order.order_id, PATIENCE_S).state == OrderState.DONE


@pytest.mark.tier('rotation')
def test_swarm_orders_and_why_show_the_estimate(fleet):
    order = held('estimated')
    with connect(fleet, 'http') as client:
        client.submit(order)
        try:
            table, why = fleet.swarm('orders')[1], fleet.swarm('why', order.order_id)[1]
        finally:
            client.cancel(order.order_id)
    assert 'starts in' in table and 'The order is expected to start in roughly' in why, why


def test_swarm_robots_shows_the_order_that_awaits_a_confirmation(fleet):
    order = new_order(drop='desk', order_id='held-up', work=Work(confirm=Confirm(prompt='Take')))
    with connect(fleet, 'http') as client:
        client.submit(order)
        with fleet.fast_forward():
            next(one for one in client.watch(order.order_id) if wait_in(one.reason))
        try:
            status, said = fleet.swarm('robots')
        finally:
            client.confirm(order.order_id)
    assert status == 0 and 'held-up (waits for confirmation 1 at desk: Take)' in said, said


def test_a_lost_response_and_overload_create_one_order(fleet, monkeypatch):
    request, answers = httpx.AsyncClient.request, []

    async def unreliable(self, method, url, **more):
        if len(answers) == 1:
            answers.append(429)
            return httpx.Response(429)
        response = await request(self, method, url, **more)
        answers.append(response.status_code)
        if len(answers) == 1:
            raise httpx.ReadError('lost')
        return response

    async def submit():
        async with connect(fleet, 'http', AsyncClient) as client:
            await client.cursor()
            monkeypatch.setattr(httpx.AsyncClient, 'request', unreliable)
            return await client.submit(held('lost'))
    assert asyncio.run(submit()).order_id == 'lost'
    assert answers == [201, 429, 200]


def test_goals_of_the_chaos_client_report_their_results(fleet):
    watcher = Watcher(fleet)
    orders = ActionOrders(watcher.node, 'ring')
    try:
        orders.send([new_order(drop='nowhere', order_id=f'burst-{n}') for n in range(30)])
        watcher.until(lambda: len(orders.results) == 30, 'all goals end')
    finally:
        orders.close()
        watcher.close()
    assert {status.state for status in orders.take()} == {OrderState.REFUSED}


def test_goals_waits_and_events_survive_the_leader_a_server_and_the_gateway(fleet, caller):
    handle = caller.send(int(time.time()) + 9000, order_id='survivor', drop='desk')
    result = handle.get_result_async()
    caller.until(lambda: 'accepted' in caller.feedback)

    async def follow(client, cursor):
        seen = []
        async for event in client.events(cursor):
            seen.append(event)
            if (event.order_id, event.state) == ('after', OrderState.DONE):
                return seen

    async def scenario():
        async with connect(fleet, 'http', AsyncClient) as http, connect(
                fleet, 'ros', AsyncClient) as ros:
            cursor = await http.cursor()
            tasks = asyncio.gather(follow(http, cursor), follow(ros, cursor),
                                   http.wait('survivor'), ros.wait('survivor'))
            await ros.submit(held('before'))
            leader = httpx.get(f'{fleet.url}/fleet', trust_env=False).json()['leader']
            for name in (f'coordinator_{leader}', 'action', 'gateway'):
                fleet.end(name, signal.SIGKILL)
            fleet.start('gateway')
            canceled = await asyncio.to_thread(caller.get, handle.cancel_goal_async())
            assert len(canceled.goals_canceling) == 1
            await http.submit(new_order(drop='desk', order_id='after'))
            one, other, *ends = await tasks
            assert one == other and len({event.cursor for event in one}) == len(one)
            assert {'before', 'survivor', 'after'} <= {event.order_id for event in one}
            assert await follow(ros, one[1].cursor) == one[2:]
            assert [end.state for end in ends] == [OrderState.CANCELLED] * 2
    asyncio.run(asyncio.wait_for(scenario(), PATIENCE_S))
    assert caller.get(result).status == GoalStatus.STATUS_CANCELED
    assert caller.feedback.count('accepted') == 1
