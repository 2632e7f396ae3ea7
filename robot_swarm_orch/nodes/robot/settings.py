# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""ROS parameters of the edge node, and the limits that can be tightened at run time."""

from dataclasses import dataclass, replace
from typing import Mapping

from robot_swarm_orch.config import check, check_choice, check_ranges, param, RobotConfig
from robot_swarm_orch.edge.ranging.entries import sensor_entries, sensor_model
from robot_swarm_orch.edge.ranging.model import SensorModel
from robot_swarm_orch.nodes.robot.assumptions import CONFIRMABLE
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import is_ros_name

STRICTER = {'speed_mps': 'lower', 'scan_margin_m': 'higher', 'peer_margin_m': 'higher',
            'camera_margin_m': 'higher'}
"""
What a running edge node takes of RobotConfig, and on which side of the value at its start.

These only tell the safety limiter to be more careful. On all others rest bounds that coordinators
and neighbours reckon with.
"""


def stricter(config: RobotConfig, values: Mapping[str, Json]) -> RobotConfig:
    """Return a configuration with some values made stricter; ConfigError if one is not."""
    for name, value in values.items():
        start, side = getattr(config, name), STRICTER[name]
        check(value <= start if side == 'lower' else value >= start,
              f'{name} {value:g}: at run time it can only be set {side} than its initial value '
              f'{start:g}. Change the parameter file and restart the node')
    return replace(config, **values)


@dataclass(frozen=True)
class EdgeParams:
    """Localization, motion driver and sensors of an edge node."""

    robots: tuple = param(
        (), 'ids of the robots that this process hosts; empty: one robot, named by the namespace')
    data_dir: str = param(
        '', "directory for the robots' journals; empty: keep them in memory only")
    pose_source: str = param(
        'tf', "source of the robot's pose in the map frame: tf, pose, or odom (simulation only)")
    odom_is_map_pose: bool = param(
        False, 'declare that odom is a pose in the map frame, as in a simulation')
    map_frame: str = param('map', 'TF frame of the site map')
    odom_frame: str = param('odom', 'TF frame of the odometry; for hosted robots, <robot>/<frame>')
    base_frame: str = param(
        'base_link', 'TF frame of the mobile base; for hosted robots, <robot>/<frame>')
    odom_drift: float = param(
        0.05, 'odometry drift: position error per meter driven since the last localized pose',
        0.0, 1.0)
    localisation_error_m: float = param(
        0.05, 'largest error of an estimate of the localizer; without pose_spread_max_m, a '
        'covariance replaces it [m]', 0.0, 10.0)
    pose_spread_max_m: float = param(
        0.0, 'for particle filters such as AMCL: localisation_error_m holds while three standard '
        'deviations of the pose stay below this; 0: they are the error [m]', 0.0, 10.0)
    map_match_min: float = param(
        0.0, "the robot stops if a smaller share of its laser scan matches the localizer's map; "
        '0: do not compare', 0.0, 1.0)
    driver: str = param(
        'cmd_vel', 'motion driver plugin: cmd_vel, nav2, or your own as package.module:Class '
        '(docs/reference/robot_requirements.md)')
    nav2_controller_id: str = param(
        '',
        "with driver nav2: name of one of Nav2's controller_plugins; empty if there is only one")
    nav2_goal_checker_id: str = param(
        '',
        "with driver nav2: name of one of Nav2's goal_checker_plugins; empty if there is only one")
    nav2_progress_checker_id: str = param(
        '', "with driver nav2: name of one of Nav2's progress_checker_plugins; empty if there is "
        'only one')
    nav2_path_handler_id: str = param(
        '',
        "with driver nav2: name of one of Nav2's path_handler_plugins; empty if there is only one")
    cmd_vel_stamped: bool = param(
        True, 'message type of cmd_vel; true: TwistStamped, false: Twist')
    other_drivers: tuple = param(
        (), 'names of other nodes that may publish on cmd_vel or odom, such as a joystick teleop '
        'node; any other publisher stops the robot')
    tick_phase: float = param(
        -1.0, 'phase of the control tick as a fraction of the period, to stagger processes on one '
        'machine; negative: random', -1.0, 1.0)
    laser_from_tf: bool = param(
        True, 'read the lidar mounting pose from TF, unless laser_x_m, laser_y_m, laser_yaw_rad '
        'or laser_upside_down is set; false: those parameters state the pose')
    laser_x_m: float = param(0.0, 'lidar mounting position on the base, forward [m]', -10.0, 10.0)
    laser_y_m: float = param(
        0.0, 'lidar mounting position on the base, to the left [m]', -10.0, 10.0)
    laser_yaw_rad: float = param(
        0.0, 'lidar mounting yaw, counterclockwise from forward [rad]', -3.15, 3.15)
    laser_upside_down: bool = param(False, 'the lidar is mounted upside down')
    laser_body_deg: tuple = param(
        (), "sectors of the scan that the robot's own body blocks, each as FROM:TO in degrees "
        "counterclockwise in the lidar's frame; they count as blind")
    camera_model: str = param(
        '', 'model that checks the lane ahead: a name from `swarm model list`, or an ONNX file; '
        'empty: the bundled model, which is for simulation only')
    docking: str = param(
        'payload', "what docks the robot: payload (its payload device) or nav2 (Nav2's docking "
        'server, with its cmd_vel remapped to cmd_vel_dock)')
    nav2_dock_types: tuple = param(
        (), "with docking nav2 and several dock_plugins: each dock's type as DOCK:TYPE, which the "
        'docking server needs to undock after its restart')
    confirmed_defaults: tuple = param(
        (), 'parameters whose default you have verified for this robot, such as brake_mps2; a '
        'real robot warns about all others that safety relies on')
    range_sensors: tuple = param(
        (), "lidars, each as its topic and its own laser_* settings, such as 'scan_rear "
        "no_echo=zero,nan' or 'points type=cloud'; empty: one LaserScan on scan")
    laser_no_echo: tuple = param(
        (), "what the lidar's driver sends for open floor: zero, nan, below_min or inf; such "
        'beams count as free unless the lidar seems covered')
    laser_invalid: tuple = param(
        (), "what the lidar's driver sends for a failed measurement: zero, nan, below_min or inf; "
        'such beams count as blind')
    laser_no_echo_max: float = param(
        SensorModel.no_echo_max, 'with laser_no_echo: the lidar counts as covered if a larger '
        'share of its beams has no echo', 0.0, 1.0)
    laser_no_echo_max_deg: float = param(
        SensorModel.no_echo_max_deg,
        'with laser_no_echo: a wider sector without an echo counts as covered [deg]', 0.0, 360.0)
    laser_lost_echo_s: float = param(
        0.0, 'with laser_no_echo: how long a sector that has lost its echoes at once counts as '
        'covered; 0: until they return [s]', 0.0, 3600.0)
    laser_body_range_m: float = param(
        0.0, 'returns nearer to the lidar than this are of the robot, and count as blind [m]',
        0.0, 5.0)
    laser_stray_m: float = param(
        0.0, 'an object narrower than this counts once it is in 3 of 4 scans [m]', 0.0, 0.06)
    laser_range_m: float = param(
        0.0, "distance at which the lidar still sees a dark object; 0: the scan's range_max, or "
        'without one the farthest echo so far [m]', 0.0, 1000.0)
    laser_z_m: float = param(
        0.0, 'for a point cloud whose mount is not read from TF: mounting height above base_frame '
        '[m]', -10.0, 10.0)
    laser_min_height_m: float = param(
        SensorModel.min_height_m,
        'points of a cloud below this height in base_frame are the floor [m]', -10.0, 10.0)
    laser_max_height_m: float = param(
        SensorModel.max_height_m,
        'the robot passes under points of a cloud above this height in base_frame [m]',
        -10.0, 20.0)
    laser_cloud_step_deg: float = param(
        SensorModel.cloud_step_deg, 'a point cloud is reduced to beams this far apart; at least '
        "the lidar's horizontal resolution [deg]", 0.1, 5.0)
    battery_full: float = param(
        1.0, 'percentage in battery_state of a full battery: 1, or 100 as on a TurtleBot 3',
        1.0, 1000.0)
    cmd_vel_watchdog: bool = param(
        False, 'the base has no timeout on cmd_vel: robot.launch.py or the systemd unit starts '
        'cmd_vel_watchdog, and the robot stands while that is missing')
    scan_start_service: str = param(
        '', 'std_srvs/Empty service that is called while the lidar is silent, such as start_motor '
        'for a TurtleBot 4 on its dock; a relative name is beside the topic scan; empty: none')

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        sensor_model(self)
        sensor_entries(self)
        object.__setattr__(self, 'robots', tuple(self.robots))
        object.__setattr__(self, 'confirmed_defaults', tuple(self.confirmed_defaults))
        for name in self.confirmed_defaults:
            check_choice('confirmed_defaults', name, CONFIRMABLE)
        wrong = [robot for robot in self.robots if not is_ros_name(robot)]
        check(not wrong, f'robots {wrong} are not valid robot ids: use a letter, then letters, '
              'digits and single underscores')
        check(len(set(self.robots)) == len(self.robots), 'robots names a robot twice')
        check(self.docking in ('payload', 'nav2'),
              f'docking {self.docking!r} is not payload or nav2')
        check(self.pose_source in ('tf', 'pose', 'odom'),
              f'pose_source {self.pose_source!r} is not tf, pose or odom')
        for name in ('map_frame', 'odom_frame') if self.pose_source == 'tf' else ():
            check(not getattr(self, name).startswith('/'),
                  f'{name} {getattr(self, name)!r} is invalid in TF: remove the leading slash')
        check(self.pose_source != 'odom' or not self.map_match_min,
              'map_match_min checks a localizer: set pose_source to tf or pose')
        check(self.pose_source != 'odom' or self.odom_is_map_pose,
              'pose_source odom needs odom_is_map_pose: true; plain odometry drifts and is never '
              'a map pose, so on a robot use tf or pose')
