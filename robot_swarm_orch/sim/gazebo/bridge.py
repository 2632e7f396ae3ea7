# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Configures ros_gz_bridge between robots in Gazebo and their edge nodes.

Topics are named as Gazebo's own systems name them: DiffDrive, OdometryPublisher and
LinearBatteryPlugin by the model, and a laser whose `<topic>` is /model/<robot>/scan.
"""

from typing import List, Sequence, Tuple

# ROS name, ROS type, name under /model/<robot>, Gazebo's type, whether it comes from Gazebo.
_TOPICS: Tuple[Tuple[str, str, str, str, bool], ...] = (
    ('odom', 'nav_msgs/msg/Odometry', 'odometry', 'gz.msgs.Odometry', True),
    ('scan', 'sensor_msgs/msg/LaserScan', 'scan', 'gz.msgs.LaserScan', True),
    ('battery_state', 'sensor_msgs/msg/BatteryState', 'battery/linear_battery/state',
     'gz.msgs.BatteryState', True),
    ('cmd_vel', 'geometry_msgs/msg/TwistStamped', 'cmd_vel', 'gz.msgs.Twist', False),
)


def bridge_yaml(robots: Sequence[str]) -> str:
    """
    Return the table of a bridge for some robots.

    What comes from Gazebo is lazy: it is carried while somebody listens. Commands are not, so that
    the base hears of its publisher before the first one.
    """
    return ''.join(
        _entry(f'/{robot}/{name}', kind, f'/model/{robot}/{there}', there_kind, is_from)
        for robot in robots for name, kind, there, there_kind, is_from in _TOPICS)


def clock_yaml(world: str = 'hall') -> str:
    """Return the table of a bridge for the clock alone, which then waits for no scan."""
    return _entry('/clock', 'rosgraph_msgs/msg/Clock', f'/world/{world}/clock', 'gz.msgs.Clock',
                  True)


def shares(robots: Sequence[str], most: int) -> List[Sequence[str]]:
    """Return the robots in groups of at most so many, one for each bridge."""
    return [robots[first:first + most] for first in range(0, len(robots), most)]


def _entry(name: str, kind: str, there: str, there_kind: str, is_from: bool) -> str:
    """Return the lines of one topic."""
    return (f'- ros_topic_name: {name}\n  ros_type_name: {kind}\n'
            f'  gz_topic_name: {there}\n  gz_type_name: {there_kind}\n'
            f'  direction: {"GZ_TO_ROS" if is_from else "ROS_TO_GZ"}\n'
            f'  lazy: {str(is_from).lower()}\n')
