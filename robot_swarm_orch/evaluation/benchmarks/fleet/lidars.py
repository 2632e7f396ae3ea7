# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench lidars`: the CPU time of a robot's tick with two lidars, and with a point cloud.

A simulated robot carries orders. On each tick it gets new serialized messages of a noisy
room, and reads them as an edge node does, with every filter on. DDS is not included.
"""

from array import array
from math import pi
from time import thread_time
from typing import Any, Callable, Dict, List, Tuple

from builtin_interfaces.msg import Time
import numpy as np
from rclpy.serialization import serialize_message
from robot_swarm_orch.config import check, CoordinatorConfig, RobotConfig
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.evaluation.benchmarks.catalog import LidarBenchOptions
from robot_swarm_orch.evaluation.benchmarks.figures import summary
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.nodes.messages.range_input import RangeInput
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.nodes.robot.tf_listener import RobotTransforms
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import STANDSTILL
from sensor_msgs.msg import LaserScan, PointCloud2, PointField
from std_msgs.msg import Header

_TWO_LIDARS = ('front x_m=0.2 y_m=0.1 yaw_rad=0.785 body_deg=134:136',
               'rear x_m=-0.2 y_m=-0.1 yaw_rad=-2.356 body_deg=134:136')
_CLOUD = ('points type=cloud x_m=0.1 z_m=0.5',)


class _TimedRobot:
    """One robot whose scans come from messages. `times_s` has the ticks in which it moves."""

    def __init__(self, site: Site, sensors: Tuple[str, ...], message: Callable[[], Any]):
        robot = RobotConfig(footprint_radius_m=site.footprint_radius_m,
                            position_error_m=site.pose_error_m)
        options = EdgeParams(range_sensors=sensors, laser_no_echo=('nan',), laser_stray_m=0.04)
        self._input, self._message = RangeInput(options, robot, 'base', RobotTransforms), message
        self.run = measured_run(site, 1, 1, FleetOptions(
            robot=robot, step_s=COARSE_STEP_S, coordinator=CoordinatorConfig(voters=('c1',))))
        self._fleet = self.run.fleet
        self._fleet.sensors.scanners = dict.fromkeys(self._fleet.robots, self._begin_tick)
        self._fleet.robot_listeners.append(self._end_tick)
        self.times_s: List[float] = []
        self._began_s, self._is_moving = 0.0, False

    def _clock_s(self) -> float:
        """Return the CPU time without that of the checkers, which a real robot does not have."""
        return thread_time() - self._fleet.cpu_s['judges']

    def _begin_tick(self, robot: Any) -> Any:
        now_s = self._fleet.now_s
        seconds, nanoseconds = divmod(round(now_s * 1e9), 10**9)
        wheels, data = self._fleet.world.wheel_odometry(robot.index), {}
        motion = wheels.motion
        for topic in self._input.lasers:
            msg = self._message()
            msg.header = Header(frame_id=topic, stamp=Time(sec=seconds, nanosec=nanoseconds))
            data[topic] = serialize_message(msg)
        self._began_s, self._is_moving = self._clock_s(), motion != STANDSTILL
        for topic, serialized in data.items():
            self._input.receive(topic, serialized, motion, now_s, Vantage(wheels))
        return self._input.scan(now_s, motion)

    def _end_tick(self, name: str, outputs: object) -> None:
        if self._is_moving:
            self.times_s.append(self._clock_s() - self._began_s)


def _ranges(count: int, random: np.random.Generator) -> np.ndarray:
    """Return a room's ranges, with 5 % of the echoes lost and a few stray returns."""
    ranges = 4.0 + np.arange(count) * 40 // count % 3 + random.normal(0.0, 0.01, count)
    ranges[random.random(count) < 0.05] = np.nan
    ranges[random.integers(count, size=5)] = 3.0
    return np.asarray(ranges)


def _scan(beams: int, random: np.random.Generator) -> LaserScan:
    return LaserScan(angle_min=-0.75 * pi, angle_increment=1.5 * pi / beams, range_min=0.05,
                     range_max=20.0, ranges=array('f', _ranges(beams, random)))


def _cloud(count: int, random: np.random.Generator) -> PointCloud2:
    places = _ranges(count, random) * np.exp(2j * pi * np.arange(count) / count)
    table = np.zeros((count, 8), np.float32)
    table[:, :3] = np.stack((places.real, places.imag, np.arange(count) % 16 * 0.15 - 0.5), 1)
    return PointCloud2(
        height=1, width=count, point_step=32, row_step=32 * count,
        data=array('B', table.tobytes()),
        fields=[PointField(name=name, offset=4 * index, datatype=PointField.FLOAT32, count=1)
                for index, name in enumerate('xyz')])


def build_report(options: LidarBenchOptions) -> dict:
    """Run both sets of sensors, and return the CPU time of a tick for each."""
    site, random = load_site(options.map), np.random.default_rng(1)
    report: Dict[str, Any] = {'beams': options.beams, 'points': options.points}
    for name, sensors, message in (
            ('two_lidars', _TWO_LIDARS, lambda: _scan(options.beams, random)),
            ('cloud', _CLOUD, lambda: _cloud(options.points, random))):
        tell(f'driving for {options.seconds:g} simulated seconds: {name}')
        robot = _TimedRobot(site, sensors, message)
        robot.run.advance(options.seconds)
        check(bool(robot.times_s), f'the robot did not move with {name}: raise --seconds')
        report[name] = {'driven_m': robot.run.fleet.world.truth.driven_m,
                        'tick_cpu_s': summary(robot.times_s)}
    return report
