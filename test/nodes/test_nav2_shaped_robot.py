# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that offers only what a Nav2 robot offers works beside a simulated one, on real DDS."""

from contextlib import closing, ExitStack
from math import hypot
from pathlib import Path
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import Fleet, Watcher  # noqa: E402,I100
from geometry_msgs.msg import PoseWithCovarianceStamped, TwistStamped  # noqa: E402
from rclpy.node import Node  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import Mode, Order, OrderKind, OrderState  # noqa: E402
from tutorial_page import INTERRUPT, parse_steps  # noqa: E402
from tutorial_runner import TutorialRunner  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds, pytest.mark.real_time]

EXAMPLE = Path(__file__).resolve().parents[2] / 'examples' / 'nav2_shaped_robot.py'
# AMCL vouches for less than a simulation does; the robot is smaller than the site allows for.
ROBOT = {'footprint_radius_m': 0.3, 'position_error_m': 0.25}
POSE = {'pose_source': 'pose', 'localisation_error_m': 0.08, 'pose_spread_max_m': 1.5}
SESSION = """```console
$ ./swarm shards run examples/tutorial_fleet.yaml  # keep running
warehouse runs on ROS domain 77 ...
$ python3 examples/nav2_shaped_robot.py --ros-args -r __ns:=/r101 -p x:=-2.0 -p y:=2.0 \
    # keep running
$ python3 -m robot_swarm_orch.nodes.edge_node --ros-args -r __ns:=/r101 -r pose:=amcl_pose \
    --params-file examples/nav2_robot.yaml -p site_file:=examples/tutorial_site.yaml \
    # keep running
$ ./swarm robots
r001      AUTOMATIC  ...
r002      AUTOMATIC  ...
r101      JOINING    ...
$ ./swarm enrol r101 park_3 --site-file examples/tutorial_site.yaml
r101 at park_3: done
$ ./swarm order dock_2 --robot r001 --id drive-1 --no-follow
drive-1 accepted
$ ./swarm order shelf_1 --robot r101 --id drive-2
drive-2 done by r101 ...
^C
```"""


class MixedFleet(Fleet):
    """A coordinator, a simulated robot r001, and r101 by the ordinary robot bring-up."""

    edge_parameters = POSE

    def __init__(self, folder):
        """Prepare all; nothing runs yet."""
        super().__init__(folder, robots=1, simulation_time=False)
        taken = {node for _, node in self.site.place_robots(1)}
        self.node = next(node for node in (self.site.places['park_1'].node,
                                           self.site.places['park_2'].node) if node not in taken)

    def start_robot(self):
        """Switch r101 on: its base, laser and localisation."""
        x, y = map(float, self.site.xy[self.node])
        self.run_python('robot', EXAMPLE, '--ros-args', '-r', '__ns:=/r101', '-p', f'x:={x}',
                        '-p', f'y:={y}', '-p', 'yaw:=1.5708')

    def plan_edge(self):
        """Start its edge node as launch files do, without launch."""
        plan = bringup.FleetPlan(
            site_file=self.plan.site_file, data_dir=str(self.folder), robots=('r101',),
            coordinators=(), remappings=(('pose', 'amcl_pose'),), robot_parameters=ROBOT,
            edge_parameters=self.edge_parameters)
        self.run_spec(*bringup.processes(plan))


def gap_m(watcher):
    """Return the distance from r101's body to the nearest other robot, as they report it."""
    own = watcher.reports['r101']
    return min(hypot(own.pose.x_m - other.pose.x_m, own.pose.y_m - other.pose.y_m)
               - own.footprint_radius_m - other.footprint_radius_m
               for robot, other in watcher.reports.items() if robot != 'r101')


def test_a_nav2_shaped_robot_joins_and_does_orders_beside_a_simulated_one(tmp_path):
    """Run SESSION, then submit two more orders."""
    steps, gaps = parse_steps(SESSION), []
    enrol, shutdown = (next(index for index, step in enumerate(steps) if part in step.command)
                       for part in ('swarm enrol', INTERRUPT))
    with ExitStack() as stack:
        runner = stack.enter_context(TutorialRunner(tmp_path))
        watcher = stack.enter_context(closing(Watcher(SimpleNamespace(
            domain=runner.domain, site=load_site(EXAMPLE.with_name('tutorial_site.yaml')),
            plan=SimpleNamespace(fleet_keys='', simulation_time=False), exits=runner.exits))))

        def measure():
            watcher.hear()
            if [report.mode for report in watcher.reports.values()] == [Mode.AUTOMATIC] * 3:
                gaps.append(gap_m(watcher))

        def are_done(*names):
            measure()
            return all(name in watcher.statuses
                       and watcher.statuses[name][-1].state == OrderState.DONE for name in names)

        def submit():
            for name, place in (('third', 'dock_1'), ('fourth', 'park_3')):
                watcher.orders.send(watcher.wire.write_order(
                    Order(name, '', OrderKind.GO, '', place)))
        runner.while_waiting = measure
        runner.run(steps[:enrol])
        initial = watcher.node.create_publisher(PoseWithCovarianceStamped, '/r101/initialpose', 1)
        watcher.until(lambda: initial.get_subscription_count() and 'r101' in watcher.reports,
                      'the robot is discovered')
        initial.publish(PoseWithCovarianceStamped())
        watcher.until(lambda: watcher.reports['r101'].mode == Mode.JOINING
                      and watcher.reports['r101'].pose_error_m < ROBOT['position_error_m'],
                      'AMCL converges while the robot is at rest')
        runner.run(steps[enrol:shutdown])
        watcher.until(lambda: are_done('drive-1', 'drive-2'), 'the first orders are done')
        watcher.until(lambda: are_done('third', 'fourth'), 'two more orders are done', submit)
        assert [watcher.statuses[name][-1].robot for name in ('drive-1', 'drive-2')] == [
            'r001', 'r101']
        assert min(gaps) > 0.0, min(gaps)
        runner.run(steps[shutdown:])


def test_an_edge_node_warns_when_its_cmd_vel_feeds_a_velocity_smoother(tmp_path):
    """The smoother would repeat the last command of a dead edge node."""
    with ExitStack() as stack:
        fleet = stack.enter_context(closing(MixedFleet(tmp_path)))
        fleet.plan_edge()
        watcher = stack.enter_context(closing(Watcher(fleet)))
        smoother = Node('velocity_smoother', namespace='/r101', context=watcher.node.context)
        stack.callback(smoother.destroy_node)
        smoother.create_subscription(TwistStamped, 'cmd_vel', lambda _: None, 1)
        watcher.until(lambda: 'velocity_smoother subscribes to /r101/cmd_vel'
                      in fleet.said('edge_r101'), 'the edge node warns')
