# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The options of `swarm recover`."""

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb
from robot_swarm_orch.cli.tables import add_asking
from robot_swarm_orch.domain.recovery import LOAD_ANSWERS, ROBOT_ANSWERS


def add_recover(verbs: Subcommands) -> None:
    """Add `swarm recover`."""
    command = add_command(
        verbs, 'recover', FleetVerb('recovery_verbs.recover'),
        more=' It asks where both are, unless the options say so, shows what will follow, and '
        'does all steps together. It is safe to run it again.')
    add = command.add_argument
    add('robot', metavar='ROBOT', nargs='?', default='',
        help='robot ID (default: list the robots that need recovery)')
    add('--robot-is', choices=ROBOT_ANSWERS, default='', help='where the robot is')
    add('--robot-at', default='', metavar='NODE',
        help='place or node at which the robot returns to work; implies --robot-is moved')
    add('--load-is', choices=LOAD_ANSWERS, default='', metavar='ANSWER',
        help=f'where the load is: {", ".join(LOAD_ANSWERS)}')
    add('--load-at', default='', metavar='PLACE',
        help='place of the load; implies --load-is moved, unless that is unload')
    add_asking(add, 'recover')
    add_json(command)
