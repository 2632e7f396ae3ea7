# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm group`: the progress of an order group."""

import argparse
import json
from typing import Dict

from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.network.client.port import GetGroup
from robot_swarm_orch.nodes.client.fleet_client import FleetClient

_PERIOD_S = 1.0
_ENDED = ('done', 'failed', 'cancelled')


def show_group(client: FleetClient, options: argparse.Namespace) -> int:
    """Print how many orders of a group are in which state; 1 if none is known or one failed."""
    told: Dict[str, int] = {}
    while True:
        page = client.ask(GetGroup(options.group))
        counts = {state.name.lower(): count for state, count in zip(OrderState, page.counts)
                  if count}
        if counts != told or not counts:
            told = counts
            print(json.dumps({'group': options.group, 'orders': counts}) if options.json
                  else sentence(options.group, counts), flush=True)
        is_over = set(counts) <= set(_ENDED)
        if is_over or not options.follow:
            return 0 if counts and not (is_over and set(counts) - {'done'}) else 1
        client.wait(_PERIOD_S)


def sentence(group: str, counts: Dict[str, int]) -> str:
    """Return how the orders of a group do, as a line for people."""
    if not counts:
        return f'no orders found in group {group}'
    told = ', '.join(f'{count} {state.replace("_", " ")}' for state, count in counts.items())
    return f'group {group}, {sum(counts.values())} orders: {told}'
