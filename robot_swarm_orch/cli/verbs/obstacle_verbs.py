# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm obstacles`: lists obstacle reports and tracked vehicles."""

import argparse

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.cli.tables import printable
from robot_swarm_orch.domain.obstacle_list import GetObstacles
from robot_swarm_orch.network.client.obstacles import obstacles_as_json
from robot_swarm_orch.nodes.client.fleet_client import FleetClient
from robot_swarm_orch.nodes.client.fleet_site import SiteEar
from robot_swarm_orch.site.versions import site_of
from robot_swarm_orch.util.wording import aligned


def list_obstacles(client: FleetClient, options: argparse.Namespace) -> int:
    """Print what the leader believes to be in the robots' way."""
    active = SiteEar(client).hear(options.timeout)
    found = obstacles_as_json(client.ask(GetObstacles()), site_of(active.now, active.before))
    reports = [('-'.join(one['nodes']), printable(one['what']), f'{one["duration_s"]:.0f} s ago',
                f'{one["age_s"]:.0f} s ago', one['robot'], 'yes' if one['passable'] else 'no')
               for one in found['reports']]
    vehicles = [(one['vehicle'], f'{one["x_m"]:.1f}, {one["y_m"]:.1f}',
                 f'{one["speed_mps"]:.1f} m/s', f'{one["age_s"]:.0f} s ago')
                for one in found['vehicles']]
    head = ('where', 'what', 'first seen', 'last seen', 'by', 'robots pass')
    lines = aligned([head, *reports]) if reports else ['no obstacle reports']
    if vehicles:
        lines += ['', *aligned([('vehicle', 'position', 'speed', 'last seen'), *vehicles])]
    return show(options, found, lines)
