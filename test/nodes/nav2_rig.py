# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots with Nav2's real servers on its depot map, beside a coordinator."""

from collections import Counter
from functools import partial
from itertools import cycle
from math import atan2, cos, dist, pi, radians, sin
import os
from pathlib import Path
import signal
import time

from fleet_rig import ENDED, Fleet, PATIENT
from geometry_msgs.msg import PoseStamped, PoseWithCovarianceStamped
import numpy as np
from rclpy.executors import SingleThreadedExecutor
from robot_swarm_orch.operations import bringup
from robot_swarm_orch.types import Mode, Order, OrderKind, Reason
import yaml

HERE = Path(__file__).resolve().parent
EXAMPLES = HERE.parents[1] / 'examples'
SERVERS = {'map_server': 'nav2_map_server/map_server', 'amcl': 'nav2_amcl/amcl',
           'controller_server': 'nav2_controller/controller_server',
           'docking_server': 'opennav_docking/opennav_docking'}
# Nav2 undocks by 0.7 m: one dock is nearer to its node than that, and one further.
DOCKS = {'s1': (0.7, -90), 's2': (1.0, -90), 's3': (0.5, 90), 's4': (0.7, 90)}
SITE = {
    'name': 'depot', 'footprint_radius_m': 0.25, 'pose_error_m': 0.45,
    'nodes': {'a': [-3, -1], 'b': [0, -1], 'c': [3, -1], 'd': [3, 1], 'e': [0, 1], 'f': [-3, 1],
              'n1': [-3, -3], 'n2': [3, -3], 'n3': [3, 3], 'n4': [-3, 3],
              'p1': [-5, -1], 'p2': [5, 1]},
    'edges': [*([one, other, 'oneway'] for one, other in zip('abcdef', 'bcdefa')),
              ['a', 'n1'], ['c', 'n2'], ['d', 'n3'], ['f', 'n4'], ['a', 'p1'], ['d', 'p2']],
    'places': {**{f's{number}': ['station', f'n{number}'] for number in range(1, 5)},
               'park_1': ['parking', 'p1'], 'park_2': ['parking', 'p2']},
    'docking': {place: {'distance_m': way_m, 'direction_deg': yaw_deg, 'margin_m': 0.1}
                for place, (way_m, yaw_deg) in DOCKS.items()}}
LANE_M = SITE['footprint_radius_m'] + SITE['pose_error_m']  # to each side
OUTLINE = SITE['footprint_radius_m'] * np.array([(cos(angle), sin(angle))
                                                 for angle in np.linspace(0.0, 2.0 * pi, 36)])
STARTS = {'r101': ('park_1', (-5.0, -1.0, 0.0)), 'r102': ('park_2', (5.0, 1.0, pi))}


def installed(path):
    """Return a file below a prefix of the ROS installation, None if it is in none."""
    found = (Path(prefix, path) for prefix in os.environ.get('AMENT_PREFIX_PATH', '').split(':'))
    return next((one for one in found if one.is_file()), None)


MAP = installed('share/nav2_bringup/maps/depot.yaml')
STOCK = installed('share/nav2_bringup/params/nav2_params.yaml')
IS_INSTALLED = bool(MAP and STOCK) and all(installed(f'lib/{one}') for one in SERVERS.values())


def docked_pose(place):
    (x, y), (way_m, yaw_deg) = SITE['nodes'][SITE['places'][place][1]], DOCKS[place]
    yaw = radians(yaw_deg)
    return [x + way_m * cos(yaw), y + way_m * sin(yaw), yaw]


def nav2_parameters(robot, pose):
    """Return Nav2's stock parameters, with the map, the start, the docks and our example."""
    stock = yaml.safe_load(STOCK.read_text())
    amcl, docking = (stock[name]['ros__parameters'] for name in ('amcl', 'docking_server'))
    amcl.update(set_initial_pose=True, initial_pose=dict(zip(('x', 'y', 'yaw'), pose)))
    docking.update(docks=list(DOCKS), **{place: {
        'type': 'simple_charging_dock', 'frame': 'map', 'pose': docked_pose(place)}
        for place in DOCKS})
    docking['simple_charging_dock'].update({  # the detector gives the docked pose itself
        f'external_detection_{name}': 0.0
        for name in ('translation_x', 'rotation_roll', 'rotation_pitch')})
    nodes = yaml.safe_load((EXAMPLES / 'nav2_controller.yaml').read_text().replace('r101', robot))
    for name, values in (('amcl', amcl), ('docking_server', docking), ('controller_server', {}),
                         ('map_server', {'yaml_filename': str(MAP)})):
        nodes.setdefault(f'/**/{name}', {'ros__parameters': values})['ros__parameters'].update(
            autostart_node=True)
    return nodes


class Nav2Fleet(Fleet):
    """`true` has each robot's true pose, and `stops` counts the reasons for which they stopped."""

    def __init__(self, folder, robots=('r101',)):
        """Start nothing yet."""
        super().__init__(folder, (), SITE, coordinator_parameters={**PATIENT, 'lease_s': 5.0})
        self.environment = {**self.environment, 'PYTHONPATH': os.pathsep.join((
            str(HERE.parent / 'operations' / 'commissioning'),
            self.environment.get('PYTHONPATH', '')))}
        self.robots, self.true, self.stops = robots, {}, Counter()
        self.outside_m = -LANE_M  # the most that was seen
        self._reasons, self._orders, self._publishers = {}, [], {}
        self._executor = SingleThreadedExecutor(context=self.watcher.context)
        self._executor.add_node(self.watcher.node)
        for robot in robots:
            self.watcher.node.create_subscription(
                PoseStamped, f'/{robot}/truth', partial(self._judge, robot), 1)
            self._publishers[robot] = [
                self.watcher.node.create_publisher(message, f'/{robot}/{topic}', 1)
                for message, topic in ((PoseStamped, 'kidnap'),
                                       (PoseWithCovarianceStamped, 'initialpose'))]

    def start_robot(self, robot, servers=tuple(SERVERS), pose=None, perfect=False, **hardware):
        """Start a robot's drivers and its Nav2."""
        pose, file = list(pose or STARTS[robot][1]), self.folder / f'base_{robot}.yaml'
        file.write_text(yaml.safe_dump({
            'map': str(MAP), 'pose': pose, 'hardware': hardware, 'perfect': perfect,
            'seed': int(robot[1:]), 'docks': [docked_pose(place) for place in DOCKS]}))
        (self.folder / f'nav2_{robot}.yaml').write_text(
            yaml.safe_dump(nav2_parameters(robot, pose)))
        self.run_python(f'base_{robot}', HERE / 'nav2_base.py', '--ros-args', '-r',
                        f'__ns:=/{robot}', '-p', f'file:={file}')
        for server in servers:
            if not (perfect and server == 'amcl'):
                self.start_server(robot, server)

    def start_server(self, robot, server):
        """Start one of Nav2's servers, which activates itself."""
        velocity = 'cmd_vel_dock' if server == 'docking_server' else 'cmd_vel_nav'
        self.run_program(f'{server}_{robot}', [
            str(installed(f'lib/{SERVERS[server]}')), '--ros-args', '--params-file',
            str(self.folder / f'nav2_{robot}.yaml'),
            *(word for rule in (f'__ns:=/{robot}', '/tf:=tf', '/tf_static:=tf_static',
                                f'cmd_vel:={velocity}') for word in ('-r', rule))])

    def restart_server(self, robot, server):
        """Kill a server, and start it again."""
        self.end(f'{server}_{robot}', signal.SIGKILL)
        self.start_server(robot, server)

    def start_edges(self, **changes):
        """Start the coordinator and the edge nodes with the example's parameters; enroll."""
        parameters = yaml.safe_load((EXAMPLES / 'nav2_amcl_robot.yaml').read_text())
        parameters = {**parameters['/**']['ros__parameters'], 'docking': 'nav2', 'arrive_m': 0.1,
                      **changes}
        self.start()
        for robot in self.robots:
            self.run_spec(*bringup.processes(bringup.FleetPlan(
                site_file=self.plan.site_file, site_id='depot', data_dir=str(self.folder),
                robots=(robot,), coordinators=(), remappings=(('pose', 'amcl_pose'),),
                edge_parameters=parameters)))
        reports = self.watcher.reports
        self.wait(lambda: reports.keys() >= set(self.robots), 'the robots are localized')
        for robot in self.robots:
            code, said = self.swarm('enrol', robot, STARTS[robot][0])
            assert code == 0, said
        self.wait(lambda: all(reports[robot].mode == Mode.AUTOMATIC for robot in self.robots),
                  'the robots have joined')

    def wait(self, holds, what, patience_s=240.0):
        """Watch the fleet until something holds; unanswered orders are sent again."""
        def look():
            for _ in self.robots:
                self._executor.spin_once(0.0)
            for robot, report in self.watcher.reports.items():
                if self._reasons.get(robot) != report.safety and report.mode != Mode.JOINING:
                    self.stops[report.safety] += 1
                self._reasons[robot] = report.safety
            return holds()
        self.watcher.until(look, what, self._send_orders, patience_s)

    def wait_s(self, duration_s):
        """Watch the fleet for some time."""
        end_s = time.monotonic() + duration_s
        self.wait(lambda: time.monotonic() >= end_s, 'time passes')

    def submit(self, count):
        """Submit transports from each station to the next; return their ids."""
        routes = cycle((('s1', 's2'), ('s3', 's4'), ('s2', 's3'), ('s4', 's1')))
        orders = [Order(f'o{number}', '', OrderKind.MOVE, *route)
                  for number, route in zip(range(len(self._orders) + count), routes)][-count:]
        self._orders += orders
        return [order.order_id for order in orders]

    def _send_orders(self):
        for order in self._orders:
            if order.order_id not in self.watcher.statuses:
                self.watcher.orders.send(self.watcher.wire.write_order(order))

    def ended(self, order_ids):
        """Return the last status of those of some orders that have ended."""
        statuses = (self.watcher.statuses[one][-1] for one in order_ids
                    if one in self.watcher.statuses)
        return [status for status in statuses if status.state in ENDED]

    def open_orders(self):
        """Return the ids of the orders that have not ended, oldest first."""
        return [order.order_id for order in self._orders if not self.ended([order.order_id])]

    def is_docked(self, robot):
        """Return whether a robot truly stands at a dock."""
        return any(dist(self.true[robot][:2], docked_pose(place)[:2]) < 0.12 for place in DOCKS)

    def kidnap(self, robot, x, y, yaw):
        """Carry a robot to a pose, without telling its localizer."""
        msg = PoseStamped()
        _fill(msg.pose, x, y, yaw)
        self._publishers[robot][0].publish(msg)

    def relocalize(self, robot):
        """Give AMCL the true pose, as a person does in RViz."""
        msg = PoseWithCovarianceStamped()
        msg.header.frame_id = 'map'
        msg.header.stamp = self.watcher.node.get_clock().now().to_msg()
        _fill(msg.pose.pose, *self.true[robot])
        msg.pose.covariance[0] = msg.pose.covariance[7] = msg.pose.covariance[35] = 0.01
        self._publishers[robot][1].publish(msg)

    def _judge(self, robot, msg):
        """Note how far the true body is outside the lanes and docks of the reserved nodes."""
        at, turn = msg.pose.position, msg.pose.orientation
        self.true[robot] = at.x, at.y, 2.0 * atan2(turn.z, turn.w)
        report, site = self.watcher.reports.get(robot), self.site
        if report is None or report.mode != Mode.AUTOMATIC or report.safety == Reason.POSE:
            return
        held, body = [node for node in report.held if site.is_point(node)], OUTLINE + (at.x, at.y)
        lines = [(site.xy[one], site.xy[other]) for other in held for one in site.points
                 if one == other or other in site.successors[one]]
        lines += [(site.xy[site.places[place].node], np.array(docked_pose(place)[:2]))
                  for place in DOCKS if site.places[place].node in held]
        off_m = np.min([_off_line_m(body, *line) for line in lines], 0).max()
        self.outside_m = max(self.outside_m, off_m - LANE_M)


def _fill(pose, x, y, yaw):
    pose.position.x, pose.position.y = x, y
    pose.orientation.z, pose.orientation.w = sin(0.5 * yaw), cos(0.5 * yaw)


def _off_line_m(points, start, end):
    way = end - start
    shares = np.clip((points - start) @ way / max(way @ way, 1e-9), 0.0, 1.0)
    return np.hypot(*(points - start - shares[:, None] * way).T)
