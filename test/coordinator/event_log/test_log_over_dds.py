# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm log` on a running fleet: over real DDS, over a leader's death, and from its disk."""

import json
import signal
import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENCE_S, VOTERS  # noqa: E402,I100
from robot_swarm_orch.srv import GetOrder, ListOrders  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, OrderState  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


@pytest.fixture(scope='module')
def fleet(new_module_fleet):
    """Return a running fleet of two robots and three coordinators."""
    return new_module_fleet(coordinators=VOTERS).start()


def go(fleet, order_id, drop):
    fleet.watcher.carry_out(Order(order_id, f'trace-{order_id}', OrderKind.GO, '', drop))


def said(fleet, *arguments):
    done = fleet.cli(*arguments)
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


def leader(fleet):
    return json.loads('\n'.join(said(fleet, 'leader', '--json', '--site', 'ring',
                                     '--timeout', '20')))['leader']


def test_who_follows_sees_each_line_once_over_a_leaders_death(fleet):
    def until_done(order_id):
        def lines():
            seen = [json.loads(line) for line in fleet.said('follower').split('\n')[:-1]
                    if line.startswith('{')]
            return any(line['order_id'] == order_id and 'DONE' in line['text']
                       for line in seen) and seen
        return fleet.until(lines, f'the follower prints that {order_id} is done')
    go(fleet, 'before', 'shelf')
    fleet.start_cli('follower', 'log', '--site', 'ring', '--follow', '--json', '--timeout', '60')
    until_done('before')
    fleet.end(f'coordinator_{leader(fleet)}', signal.SIGKILL)
    go(fleet, 'after', 'desk')
    seen = until_done('after')
    fleet.end('follower', signal.SIGKILL)
    places = [(line['index'], line['position']) for line in seen]
    assert places == sorted(set(places))
    placed = [line['order_id'] for line in seen if line['kind'] == 'OrderPlaced']
    assert placed[placed.index('before'):] == ['before', 'after']
    assert 'Gap' not in [line['kind'] for line in seen]
    assert seen[-1]['time_s'] == pytest.approx(fleet.watcher.now_s(), abs=120.0)
    report = json.loads('\n'.join(said(fleet, 'report', '--site', 'ring', '--since', '2h',
                                       '--json', '--timeout', '30')))
    done = sum(map(fleet.watcher.ended, fleet.watcher.statuses))  # with those of other tests
    assert sum(row['done'] for row in report['rows']) == done, 'each leader has the same sums'


def test_orders_are_read_from_whoever_leads(fleet):
    watcher = fleet.watcher
    go(fleet, 'one', 'desk')
    answer = watcher.call(GetOrder, '/fleet/ring/get_order', GetOrder.Request(order_id='one'))
    assert answer.found and answer.order.drop == 'desk'
    assert [event.state for event in answer.history][-1] == OrderState.DONE
    listed = watcher.call(ListOrders, '/fleet/ring/list_orders',
                          ListOrders.Request(states=[OrderState.DONE]))
    assert 'one' in [status.order_id for status in listed.orders]


def test_the_disk_of_a_running_coordinator_can_be_read(fleet):
    go(fleet, 'disk', 'desk')
    time_end = time.monotonic() + PATIENCE_S
    folder = fleet.folder / f'coordinator_{leader(fleet)}'
    while True:
        online = said(fleet, 'log', '--site', 'ring', '--order', 'disk', '--timeout', '20')
        offline = said(fleet, 'log', '--data', str(folder), '--order', 'disk')
        if online == offline and online:
            break
        assert time.monotonic() < time_end, (online, offline)
    told = json.loads('\n'.join(said(fleet, 'replay', '--data', str(folder), '--order', 'disk',
                                     '--json')))
    assert told['history'][-1]['state'] == 'DONE' and len(told['robots']) == 2
