# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Judges the nodes on a live robot's `cmd_vel`: its base, a watchdog, and other publishers."""

import re
from typing import Iterable, NamedTuple, Sequence

from robot_swarm_orch.domain.node_kinds import WATCHDOG
from robot_swarm_orch.operations.commissioning.report import Report

STAMPED, UNSTAMPED = 'geometry_msgs/msg/TwistStamped', 'geometry_msgs/msg/Twist'

_JOYSTICK = re.compile('teleop_twist_joy|joy_teleop')  # silent until a button is held
_NAV2 = ('collision_monitor', 'docking_server', 'following_server', 'controller_server',
         'behavior_server', 'velocity_smoother')
_WITHOUT_TIMEOUT = ('turtlebot3_node',)


class Endpoint(NamedTuple):
    """A publisher or a subscription."""

    node_name: str
    node_namespace: str
    topic_type: str


def check_commands(topic: str, publishers: Sequence[Endpoint], subscribers: Sequence[Endpoint],
                   report: Report, will_drive: bool) -> str:
    """Add the findings on `cmd_vel`; return the type that the base takes, '' without a base."""
    bases = [one for one in subscribers if one.topic_type in (STAMPED, UNSTAMPED)
             and 'rosbag2' not in one.node_name and one.node_name != WATCHDOG]
    if not bases:
        report.fail('cmd_vel', f'no node subscribes to {topic} with Twist or TwistStamped',
                    "start the base's driver, or set --cmd-vel-topic")
        return ''
    _check_others(topic, [one for one in publishers if one.node_name != WATCHDOG], report,
                  will_drive)
    kind = STAMPED if any(one.topic_type == STAMPED for one in bases) else UNSTAMPED
    report.ok('cmd_vel', f'{topic}: the base takes {kind.rpartition("/")[2]}',
              cmd_vel_stamped=kind == STAMPED)
    published = {one.topic_type for one in publishers if one.node_name == WATCHDOG}
    if kind in published:
        report.ok(WATCHDOG, f'{WATCHDOG} stops the base when cmd_vel is silent',
                  cmd_vel_watchdog=True)
    elif published:
        report.fail(WATCHDOG, f'{WATCHDOG} does not publish {kind}, which the base takes',
                    'correct its parameter cmd_vel_stamped')
    elif unguarded := [one for one in bases if one.node_name in _WITHOUT_TIMEOUT]:
        text = f'{names_of(unguarded)} has no timeout on cmd_vel'
        remedy = (f'for the test drive, start it: ros2 run robot_swarm_orch {WATCHDOG} --ros-args '
                  f'-r cmd_vel:={topic}' + ' -p cmd_vel_stamped:=false' * (kind == UNSTAMPED))
        if will_drive:
            report.fail(WATCHDOG, f'{text}, and {WATCHDOG} is not running', remedy)
        else:
            report.warn(WATCHDOG, f'{text}, so {WATCHDOG} is set', remedy, cmd_vel_watchdog=True)
    return kind


def _check_others(topic: str, publishers: Sequence[Endpoint], report: Report,
                  will_drive: bool) -> None:
    """Let joysticks publish on `cmd_vel`, and report all that would stop an edge node."""
    allowed = report.listed('other_drivers')
    publishers = [one for one in publishers if one.node_name not in allowed]
    joysticks = [one for one in publishers if _JOYSTICK.search(one.node_name)]
    if joysticks:
        report.warn('joystick', f'{names_of(joysticks)} also publishes on {topic}, so it is '
                    'listed in other_drivers', 'while its button is held, the base gets the '
                    'commands of both; take the robot over first',
                    other_drivers=[*allowed, *sorted({one.node_name for one in joysticks})])
    others = [one for one in publishers if one not in joysticks]
    if not others:
        return
    text = f'{names_of(others)} also publishes on {topic}'
    if any(one.node_name in _NAV2 for one in others):
        remedy = ("start only Nav2's localization_launch.py, not its bringup or navigation; the "
                  'docking server may stay if its cmd_vel is remapped to cmd_vel_dock')
    else:
        remedy = ('stop it or remap its output. If it only sends while a person drives, list it '
                  'in other_drivers')
    if will_drive:
        report.fail('rival', text, remedy)
    else:
        report.warn('rival', f'{text}, which stops an edge node even if it is idle', remedy)


def names_of(endpoints: Iterable[Endpoint]) -> str:
    """Return the full names of their nodes."""
    return ', '.join(sorted(f'{one.node_namespace.rstrip("/")}/{one.node_name}'
                            for one in endpoints))
