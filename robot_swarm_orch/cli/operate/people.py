# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm confirm` and `swarm press`."""

from robot_swarm_orch.cli.arguments import a_count
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, FleetVerb


def add_confirm(verbs: Subcommands) -> None:
    """Add `swarm confirm`."""
    command = add_command(verbs, 'confirm', FleetVerb('people_verbs.confirm'))
    command.add_argument('order', metavar='ORDER', help='order ID')
    command.add_argument('--wait', type=a_count, default=0, metavar='N', help='number of the '
                         'wait, so that a repeat cannot end a later one (default: the current)')


def add_press(verbs: Subcommands) -> None:
    """Add `swarm press`."""
    command = add_command(verbs, 'press', FleetVerb('people_verbs.press'))
    command.add_argument('button', metavar='BUTTON', help='name of the button in the site file')
    command.add_argument('--id', default='', metavar='ID', help='order ID, used as the '
                         'idempotency key (default: generated)')
