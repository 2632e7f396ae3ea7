# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm robot check`: commission a robot."""

import argparse

from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command

_HELP = """\
Check a robot's topics, frames, lidars and battery, write the parameter file of
its edge node, and predict how often it would stop. With --drive it also
measures braking, actuation delay, the watchdog and the pose error. Run it on
the robot, without its edge node, or on a recording. Topic names are in the
robot's namespace, unless they begin with a slash. See
docs/how_to/commission.md."""
_TOPICS = {'--odom-topic': 'odometry', '--scan-topic': 'lidars, separated by commas',
           '--pose-topic': "the localizer's pose", '--map-topic': "the localizer's map"}


def add_robot(verbs: Subcommands) -> None:
    """Add `swarm robot`."""
    acts = add_command(verbs, 'robot').add_subparsers(metavar='SUBCOMMAND', required=True)
    command = add_command(acts, 'check', _check, _HELP, raw=True,
                          summary='check and measure a robot, and write its parameter file')
    command.add_argument('robot', metavar='ROBOT', help='robot ID, the namespace of its topics')
    command.add_argument('--footprint', type=a_positive, metavar='METERS',
                         help='radius of the loaded robot around its center of rotation '
                         '(required, unless --update finds it in the file)')
    source = command.add_mutually_exclusive_group()
    source.add_argument('--drive', action='store_true', help='let the robot drive and brake')
    source.add_argument('--bag', default='', metavar='PATH',
                        help='check a .db3, .mcap or ROS 1 .bag file, or a folder of them, '
                        'instead of a live robot')
    command.add_argument('--speed', type=a_positive, metavar='M/S',
                         help='top speed of the drive, and of the robot in the fleet (default: '
                         '0.3, or a lower one in the file of --update)')
    command.add_argument('--yes', action='store_true', help='drive without asking first')
    command.add_argument('--out', default='', metavar='YAML',
                         help='parameter file to write, with a picture beside it (default: '
                         'ROBOT.yaml)')
    command.add_argument('--update', action='store_true',
                         help='change the measured values in an existing file, and keep the rest')
    command.add_argument('--use-sim-time', action='store_true', help='use the time on /clock')
    for option, what in _TOPICS.items():
        command.add_argument(option, metavar='TOPIC', help=f'{what} (default: found by type)')
    command.add_argument('--cmd-vel-topic', default='cmd_vel', metavar='TOPIC',
                         help='velocity commands (default: %(default)s)')


def _check(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.robot_verbs import check_robot
    return check_robot(options)
