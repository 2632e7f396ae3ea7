# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of commands for parts of the site, or for several robots at once."""

import argparse
from dataclasses import asdict
from typing import Tuple

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.cli.verbs.coordinator_verbs import answer_to, site_of_fleet
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.bulk_commands import Asked, carry_out, parts_now
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, operator


def act_at_once(client: FleetClient, options: argparse.Namespace, asked: Asked) -> int:
    """Carry out what is asked for; 1 when it was refused."""
    client.view(options.timeout)  # who is enrolled, and what is closed and paused
    site = site_of_fleet(client, options) if asked.part else None

    async def answer() -> Tuple[bool, str]:
        outcome = await carry_out(client.port, site, asked, operator())
        return outcome.done, outcome.text
    return answer_to(client, answer())


def show_parts(client: FleetClient, options: argparse.Namespace) -> int:
    """Print all areas and aisles, and whether each is closed or paused."""
    site = site_of_fleet(client, options)
    if site is None:
        raise ConfigError(f'the areas of {client.site_id} are defined in its site file: pass '
                          '--site-file')
    view = client.view(options.timeout)
    parts = parts_now(site, view)
    wide = max((len(part.area) for part in parts), default=4)
    return show(options, [asdict(part) for part in parts], [f'{"area":{wide}}  places  state', *(
        f'{part.area:{wide}}  {part.places:6}  '
        + (', '.join(['closed'] * part.is_closed + ['paused'] * part.is_paused) or 'open')
        for part in parts)])
