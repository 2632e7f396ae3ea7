# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map transform`: fits the maps of VDA 5050 vehicles to a site, and prints residuals."""

import argparse
from math import degrees
import sys
from typing import Iterator, TYPE_CHECKING

from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site, Site

if TYPE_CHECKING:
    from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMap


def add_transform(acts: 'argparse._SubParsersAction[argparse.ArgumentParser]') -> None:
    """Add the subcommand."""
    command = add_command(acts, 'transform', _transform, summary='fit the maps of VDA 5050 '
                          'vehicles to a site and print the residuals; exit status 1 if one does '
                          'not fit')
    command.add_argument('site', metavar='SITE', help='site file')
    command.add_argument('vehicles', metavar='VEHICLES', help='vehicles file with `maps`')


def _transform(options: argparse.Namespace) -> int:
    from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
    from robot_swarm_orch.integrations.vda5050.roster import read_roster
    site, status = load_site(options.site), 0
    for entry in read_roster(options.vehicles):
        try:
            maps = VehicleMaps(site, entry.options, site.pose_error_m)
        except ConfigError as error:
            print(f'swarm: vehicle {entry.robot}, {error}', file=sys.stderr)
            status = 1
            continue
        for one in maps.by_id.values():
            print(f'{entry.robot}, ' + '\n  '.join(_lines(site, one, maps.allowed_m)))
    return status


def _lines(site: Site, one: 'VehicleMap', allowed_m: float) -> Iterator[str]:
    """Yield the report on one map."""
    transform, fit = one.transform, one.fit
    yield (f'map {one.map_id}: x {transform.x_m:.3f} m, y {transform.y_m:.3f} m, '
           f'{degrees(transform.yaw_rad):.3f} degrees; adds {one.error_m:.3f} m to the pose '
           f'error, of {allowed_m:.3f} m allowed')
    if fit is None:
        return
    for pair, residual_m in zip(fit.pairs, fit.residuals_m):
        yield f'pair {pair.name}: residual {residual_m:.3f} m'
    yield f'root mean square: {fit.rms_m:.3f} m'
    error_m, node = max((fit.expected_error_m(complex(*site.xy[node].tolist())), node)
                        for node in site.points if one.level in ('', site.levels.get(node)))
    if error_m > allowed_m:
        yield (f'hint: the error may be about {error_m:.3f} m at {site.node_names[node]}: add a '
               'pair near that node')
