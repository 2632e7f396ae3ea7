# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How an edge node is wired to its robots, and what may be made stricter while it runs."""

from dataclasses import dataclass, replace
from typing import Any, Mapping

from robot_swarm_orch.config import check, check_ranges, param, RobotConfig
from robot_swarm_orch.util.spelling import is_ros_name

STRICTER = {'speed_mps': 'lower', 'scan_margin_m': 'higher', 'peer_margin_m': 'higher',
            'camera_margin_m': 'higher'}
"""
What a running edge node takes of RobotConfig, and on which side of the value at its start.

These only tell the safety limiter to be more careful. On all others rest bounds that coordinators
and neighbours reckon with.
"""


def stricter(config: RobotConfig, values: Mapping[str, Any]) -> RobotConfig:
    """Return a configuration with some values made stricter; ConfigError if one is not."""
    for name, value in values.items():
        start, side = getattr(config, name), STRICTER[name]
        check(value <= start if side == 'lower' else value >= start,
              f'{name} {value:g}: a running robot takes only what is {side} than {start:g}, with '
              'which it started. Change its parameter file and start it again')
    return replace(config, **values)


@dataclass(frozen=True)
class EdgeParams:
    """How an edge node is wired to its robots."""

    robots: tuple = param((), 'ids of the hosted robots; empty: one, named by the namespace')
    data_dir: str = param('', "directory of the robots' journals; empty: kept in memory only")
    pose_source: str = param('tf', 'map pose from: tf, pose, or odom (simulation only)')
    odom_is_map_pose: bool = param(
        False, 'says that odom is a pose in the map frame, as in a simulation')
    map_frame: str = param('map', 'frame of the roadmap')
    odom_frame: str = param('odom', 'frame of the odometry; hosted robots: <robot>/<frame>')
    base_frame: str = param('base_link', 'frame of the base; hosted robots: <robot>/<frame>')
    odom_drift: float = param(
        0.05, 'error that odometry gathers per metre driven since the last pose', 0.0, 1.0)
    localisation_error_m: float = param(
        0.05, 'error of a map pose that says none itself: over TF, or with an empty covariance '
        '[m]', 0.0, 10.0)
    driver: str = param(
        'cmd_vel', 'what moves the robot: cmd_vel, nav2, or a driver of your own as '
        'package.module:Class; docs/reference/robot_requirements.md')
    nav2_controller_id: str = param(
        '', "with driver nav2: one of Nav2's controller_plugins; empty: its only one")
    nav2_goal_checker_id: str = param(
        '', "with driver nav2: one of Nav2's goal_checker_plugins; empty: its only one")
    nav2_progress_checker_id: str = param(
        '', "with driver nav2: one of Nav2's progress_checker_plugins; empty: its only one")
    nav2_path_handler_id: str = param(
        '', "with driver nav2: one of Nav2's path_handler_plugins; empty: its only one")
    cmd_vel_stamped: bool = param(True, 'cmd_vel is a TwistStamped; false: a Twist')
    other_drivers: tuple = param(
        (), "names of nodes that may publish on cmd_vel or odom as well, such as a joystick's; "
        'for anybody else the robot stands')
    tick_phase: float = param(
        -1.0, 'part of a control period at which to tick, so that processes of one machine take '
        'turns; negative: random', -1.0, 1.0)
    laser_from_tf: bool = param(
        True, 'TF says where the laser sits, unless one of the next four does; false: they do, '
        'whatever they say')
    laser_x_m: float = param(0.0, 'where the laser sits on the base, forward [m]', -10.0, 10.0)
    laser_y_m: float = param(0.0, 'where the laser sits on the base, to the left [m]', -10.0, 10.0)
    laser_yaw_rad: float = param(
        0.0, 'where the laser looks, counter-clockwise from forward [rad]', -3.15, 3.15)
    laser_upside_down: bool = param(False, 'the laser hangs upside down')
    camera_model: str = param(
        '', "ONNX model that judges the lane ahead; empty: this package's own")

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        object.__setattr__(self, 'robots', tuple(self.robots))
        wrong = [robot for robot in self.robots if not is_ros_name(robot)]
        check(not wrong, f'robots {wrong} are no robot ids: a letter, then letters, digits and '
              'single underscores')
        check(len(set(self.robots)) == len(self.robots), 'robots names a robot twice')
        check(self.pose_source in ('tf', 'pose', 'odom'),
              f'pose_source {self.pose_source!r} is not tf, pose or odom')
        for name in ('map_frame', 'odom_frame') if self.pose_source == 'tf' else ():
            check(not getattr(self, name).startswith('/'),
                  f'{name} {getattr(self, name)!r} is invalid in TF: remove the leading slash')
        check(self.pose_source != 'odom' or self.odom_is_map_pose,
              'pose_source odom needs odom_is_map_pose: true; plain odometry drifts and is never '
              'a map pose, so on a robot use tf or pose')
