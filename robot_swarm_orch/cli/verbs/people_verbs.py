# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm confirm` and `swarm press`."""

import argparse
import uuid

from robot_swarm_orch.cli.verbs.coordinator_verbs import act
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.operator_commands import ButtonPress, Confirmation
from robot_swarm_orch.network.client.port import GetOrder
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator


def confirm(client: FleetClient, options: argparse.Namespace) -> int:
    """End the wait of an order for a person; 1 when it was rejected."""
    wait = options.wait
    if not wait:  # without a wait, the leader answers 0 with the reason
        status = client.call(client.port.ask(GetOrder(options.order))).status
        wait = status and wait_in(status.reason) or 0
    return act(client, options, Confirmation(options.order, wait, operator()), 'confirmed')


def press(client: FleetClient, options: argparse.Namespace) -> int:
    """Submit the order of a call button; 1 when it was rejected."""
    order_id = options.id or f'press-{uuid.uuid4().hex[:16]}'
    return act(client, options, ButtonPress(options.button, order_id, operator()),
               f'{order_id} accepted')
