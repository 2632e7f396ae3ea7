# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm confirm` and `swarm press`."""

import argparse
from typing import TYPE_CHECKING
import uuid

from robot_swarm_orch.cli.arguments import a_count
from robot_swarm_orch.cli.commands import help_of, Subcommands
from robot_swarm_orch.cli.common import add_common, on_fleet
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.operator_commands import ButtonPress, Confirmation

if TYPE_CHECKING:
    from robot_swarm_orch.nodes.client.fleet_client import FleetClient


def _add(verbs: Subcommands, name: str) -> argparse.ArgumentParser:
    command = verbs.add_parser(name, help=help_of(name),
                               description=f'{help_of(name).capitalize()}.')
    add_common(command)
    return command


def add_confirm(verbs: Subcommands) -> None:
    """Add `swarm confirm`."""
    command = _add(verbs, 'confirm')
    command.add_argument('order', metavar='ORDER', help='order ID')
    command.add_argument('--wait', type=a_count, default=0, metavar='N', help='number of the '
                         'wait, so that a repeat cannot end a later one (default: the current)')
    command.set_defaults(verb=lambda options: on_fleet(_confirm, options))


def add_press(verbs: Subcommands) -> None:
    """Add `swarm press`."""
    command = _add(verbs, 'press')
    command.add_argument('button', metavar='BUTTON', help='name of the button in the site file')
    command.add_argument('--id', default='', metavar='ID', help='order ID, used as the '
                         'idempotency key (default: generated)')
    command.set_defaults(verb=lambda options: on_fleet(_press, options))


def _confirm(client: 'FleetClient', options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.coordinator_verbs import act
    from robot_swarm_orch.client.port import GetOrder
    from robot_swarm_orch.nodes.client.fleet_client import operator
    wait = options.wait
    if not wait:  # without a wait, the leader answers 0 with the reason
        status = client.call(client.port.ask(GetOrder(options.order))).status
        wait = status and wait_in(status.reason) or 0
    return act(client, options, Confirmation(options.order, wait, operator()), 'confirmed')


def _press(client: 'FleetClient', options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.coordinator_verbs import act
    from robot_swarm_orch.nodes.client.fleet_client import operator
    order_id = options.id or f'press-{uuid.uuid4().hex[:16]}'
    return act(client, options, ButtonPress(options.button, order_id, operator()),
               f'{order_id} accepted')
