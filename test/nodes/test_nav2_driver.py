# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that Nav2's controller server drives, in a fleet over real DDS."""

import os
from pathlib import Path
import subprocess
import sys

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('nav2_msgs', reason='nav2_msgs is not installed: it comes with Nav2')
from geometry_msgs.msg import PoseWithCovarianceStamped  # noqa: E402,I100
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.srv import Operate  # noqa: E402
from robot_swarm_orch.types import EmergencyStop, Mode, Order, OrderKind, OrderState  # noqa: E402

from fleet_rig import Watcher  # noqa: E402,I100
from test_nav2_shaped_robot import MixedFleet, POSE, ROBOT  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time]

STAND_IN = Path(__file__).with_name('nav2_stand_in.py')
ORDERS = int(os.environ.get('NAV2_ORDERS', '4'))


class Nav2Fleet(MixedFleet):
    """A simulated robot r001, and r101 with a controller server."""

    edge_parameters = {**POSE, 'driver': 'nav2',
                       'nav2_controller_id': 'FollowPath', 'nav2_goal_checker_id': 'precise'}

    def start_controller(self):
        with open(self.folder / 'nav2.log', 'w') as log:
            self.processes['nav2'] = subprocess.Popen(
                [sys.executable, str(STAND_IN), '--ros-args', '-r', '__ns:=/r101'],
                env=bringup.one_host_environment(os.environ, self.domain), stdout=log,
                stderr=subprocess.STDOUT)


@pytest.fixture
def fleet(tmp_path):
    made = Nav2Fleet(tmp_path)
    try:
        made.start()
        made.start_robot()
        made.start_controller()
        made.plan_edge()
        yield made
    finally:
        made.close()


@pytest.fixture
def watcher(fleet):
    made = Watcher(fleet)
    yield made
    made.close()


def enrol(fleet, watcher):
    told = watcher.node.create_publisher(PoseWithCovarianceStamped, '/r101/initialpose', 1)
    watcher.until(lambda: 'r101' in watcher.reports
                  and watcher.reports['r101'].mode == Mode.JOINING
                  and watcher.reports['r101'].pose_error_m < ROBOT['position_error_m'],
                  'the robot knows where it is',
                  lambda: told.publish(PoseWithCovarianceStamped()))
    answer = watcher.call(Operate, '/fleet/ring/operate', Operate.Request(
        verb=Operate.Request.ENROL, robot_id='r101', node=fleet.node, operator_id='tester'))
    assert answer.done, answer.reason
    watcher.until(lambda: watcher.reports['r101'].mode == Mode.AUTOMATIC, 'it has joined')


def test_nav2_drives_a_robot_from_order_to_order(fleet, watcher):
    enrol(fleet, watcher)
    places = ('shelf', 'desk', 'park_1', 'park_2')
    robots = []
    for number in range(ORDERS):
        orders = [Order(f'{place}{number}', '', OrderKind.GO, '', place)
                  for place in (places[number % 4], places[(number + 2) % 4])]

        def hand_in(orders=orders):
            for order in orders:
                watcher.orders.send(watcher.wire.write_order(order))

        def are_done(orders=orders):
            return all(order.order_id in watcher.statuses
                       and watcher.statuses[order.order_id][-1].state == OrderState.DONE
                       for order in orders)
        watcher.until(are_done, f'orders {number} are done', hand_in, 120.0)
        robots += [watcher.statuses[order.order_id][-1].robot for order in orders]
    assert robots.count('r101') >= ORDERS / 2, robots


def test_it_stands_soon_after_an_emergency_stop_though_nav2_would_drive_on(fleet, watcher):
    enrol(fleet, watcher)

    def speed(robot='r101'):
        return abs(watcher.reports[robot].speed_mps)

    def hand_in(number=iter(range(1000))):
        watcher.orders.send(watcher.wire.write_order(
            Order(f'o{next(number)}', '', OrderKind.GO, '', 'desk')))
    watcher.until(lambda: speed() > 0.4, 'it drives', hand_in)
    watcher.stops.send(watcher.wire.write_stop(EmergencyStop('tester', 1, True)))
    watcher.until(lambda: watcher.reports['r101'].emergency_stop, 'it has heard the stop')
    watcher.until(lambda: speed() < 0.02, 'it stands', patience_s=3.0)
