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
        'does all steps together. It is safe to run it again. Before you move a robot by hand, '
        'switch it off.')
    add = command.add_argument
    add('robot', metavar='ROBOT', nargs='?', default='',
        help='robot ID, or a stock difference such as difference_1 (default: list what '
        'needs recovery)')
    add('--robot-is', choices=ROBOT_ANSWERS, default='',
        help='where the robot is: moved (to --robot-at), removed (off the lanes) or unmoved '
        '(where it stopped)')
    add('--robot-at', default='', metavar='NODE',
        help='place or node at which the robot returns to work; implies --robot-is moved')
    add('--load-is', choices=LOAD_ANSWERS, default='', metavar='ANSWER',
        help='where the load is: moved (by hand, to --load-at), on_robot, not_picked (still at '
        'its pick place), delivered, gone (damaged or missing) or unload (a robot without an '
        'order brings it to --load-at); for a custom action, or for whether a robot was right '
        'about a place: done or not_done')
    add('--load-at', default='', metavar='PLACE',
        help='place of the load; implies --load-is moved, unless that is unload')
    add_asking(add, 'recover')
    add_json(command)
