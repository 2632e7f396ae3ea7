# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a site asks of a robot: checked at start, and again before each new version."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.control.orientation import why_unable
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.narrow import why_too_inexact


def config_on(site: Site, robot: str, config: RobotConfig) -> RobotConfig:
    """Return a robot's settings on a site, which gives a polygon robot its size."""
    if site.polygon_of(robot) is None:
        return config
    return replace(config, footprint_radius_m=site.footprint_of(robot), follow_closely=False)


def forbids_curves(site: Site, robot: str) -> bool:
    """Return whether a robot must stop to turn at every corner of a site."""
    return site.has_polygons or site.driving_of(robot).restricts_motion


def why_not_on(site: Site, robot: str, config: RobotConfig, driver: object,
               guide: Optional[DriverLimits]) -> str:
    """Return why a robot with its motion driver cannot work on a site, '' if it can."""
    if guide is None or guide.uses_cmd_vel:
        why = why_unable(site.driving_of(robot), config)
        return why and f'{robot} cannot use this site: {why}'
    if site.polygon_of(robot) and not getattr(driver, 'keeps_orientation', False):
        return (f'{robot} cannot have a polygon footprint, since {type(driver).__name__} does not '
                'use cmd_vel and its turns cannot be limited: give its type a footprint_radius_m '
                'instead')
    if why := why_too_inexact(site, robot, config.footprint_radius_m, config.position_error_m):
        return f'{robot} cannot use this site: {why}'
    barred = site.barred_to(robot)
    for zone in site.free_zones:
        if not barred.issuperset(zone.doors):
            return (f'{robot} cannot enter free zones, such as {zone.name}: its driver '
                    f'{type(driver).__name__} follows only the lanes that it is sent, so it '
                    "cannot be steered around other robots. Put the zone's doors into an area "
                    'that is `only` for other robot types')
    if not (guide.can_ride(site) or all(device.cabin <= barred for device in site.devices)):
        return (f'{robot} cannot use lifts, since its driver does not use cmd_vel: keep it on its '
                'level, with areas that are `only` for other robots; or, for a VDA 5050 vehicle, '
                'give each level an entry in `maps` in the vehicles file')
    return ''
