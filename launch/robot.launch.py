# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""On a robot: its edge node. `ros2 launch robot_swarm_orch robot.launch.py robot_id:=r001`."""

from robot_swarm_orch.config import check
from robot_swarm_orch.nodes.launch_actions import (
    DATA_DIR, described, fleet_plan, names_of, remappings_of, TF, truth_of)

TOPICS = ('pose', 'odom', 'scan', 'map', 'cmd_vel', 'battery_state', '/tf', '/tf_static')
ARGUMENTS = {
    'robot_id': ('', 'id of this robot and namespace of its topics; empty: the namespace pushed '
                 'by the including launch file'),
    'relays': ('', 'comma-separated relays, each HOST or HOST:PORT; DDS then stays on the robot, '
               'unless you have configured discovery; empty: from params_file, else direct DDS'),
    'pose_source': ('tf', 'source of the pose in the map frame: tf, or pose '
                    '(PoseWithCovarianceStamped, as from AMCL)'),
    'pose_topic': ('pose', 'localization topic: the pose for pose_source:=pose, its covariance '
                   'for pose_source:=tf; amcl_pose for AMCL'),
    **TF,
    'odom_topic': ('odom', 'odometry topic of the mobile base'),
    'scan_topic': ('scan', 'laser scan (lidar) topic'),
    'map_topic': ('map', "the localizer's map, for the parameter map_match_min"),
    'cmd_vel_topic': ('cmd_vel', 'velocity command topic; the mobile base must stop when commands '
                      'time out'),
    'cmd_vel_stamped': ('true', 'message type of cmd_vel; true: TwistStamped, false: Twist'),
    'driver': ('cmd_vel', "motion driver plugin: cmd_vel (the edge node's own controller), nav2 "
               "(Nav2's controller server), or package.module:Class"),
    'obeys': ('', 'MQTT broker of a third-party VDA 5050 master control, which then commands the '
              'robot instead of the coordinators (docs/how_to/vda5050.md)'),
    'data_dir': DATA_DIR,
    'battery_state_topic': ('battery_state', 'topic of the state of charge'),
}


def plan(given):
    """Return the plan: one robot, no coordinators."""
    relays = list(names_of(given, 'relays'))
    check(not (relays and given['obeys']), 'relays and obeys exclude each other: a robot under a '
          'VDA 5050 master control talks only to its broker')
    return fleet_plan(
        given, 'robot', robots=(given['robot_id'],), remappings=remappings_of(given, TOPICS),
        edge_parameters={'pose_source': given['pose_source'], 'driver': given['driver'],
                         'cmd_vel_stamped': truth_of(given, 'cmd_vel_stamped'),
                         **({'relays': relays} if relays else {})},
        obeys=given['obeys'])


def generate_launch_description():
    """Return the launch description."""
    return described(ARGUMENTS, plan)
