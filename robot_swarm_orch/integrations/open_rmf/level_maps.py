# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts between the site's plane, where levels lie side by side, and RMF's map of each."""

from typing import Dict, Optional, Sequence

import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.integrations.open_rmf.messages import Location
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import resolve_map, VehicleMap
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.error_messages import located

RESIDUAL_MAX_M = 0.5
"""Positions are only advice, so the maps may differ by more than a robot's pose error [m]."""


class LevelMaps:
    """RMF's map of each level. A site without lifts has one level, called ''."""

    def __init__(self, site: Site, given: Sequence[MapSettings]):
        """Fit the transforms; a level without an entry keeps its name and frame. ConfigError."""
        levels = sorted(set(site.levels.values()))
        entries = {level: MapSettings(level=level) for level in levels}
        entries.update((one.level, one) for one in given if not one.planned or one.level in levels)
        check(not levels or '' not in entries,
              f'the site has the levels {", ".join(levels)}, so each map needs a level')
        self._by_level: Dict[str, VehicleMap] = {}
        for level, entry in entries.items():
            name = entry.map_id or level
            with located(f'map {name}'):
                self._by_level[level] = resolve_map(site, entry, name, RESIDUAL_MAX_M)
        self._by_name = {one.map_id: one for one in self._by_level.values()}
        check(bool(self._by_name) and '' not in self._by_name, "fleet_states needs Open-RMF's "
              "name of the site's level: add, for example, `maps: [{map_id: L1}]`")
        check(len(self._by_name) == len(entries), 'each level needs a map_id of its own')
        self._points = {level: site.xy[[node for node, at in site.levels.items() if at == level]]
                        for level in levels}
        self._boxes = {level: (xy.min(axis=0), xy.max(axis=0))
                       for level, xy in self._points.items()}

    def level_at(self, pose: Pose) -> str:
        """Return the level of a pose. On a long lane, the nearest node may be on another one."""
        at = np.array((pose.x_m, pose.y_m))
        outside_m = {level: float(np.hypot(*(at - at.clip(low, high))))
                     for level, (low, high) in self._boxes.items()}
        least_m = min(outside_m.values(), default=0.0)
        nearest = [level for level, distance_m in outside_m.items() if distance_m == least_m]
        return min(nearest, default='',
                   key=lambda level: float(np.hypot(*(self._points[level] - at).T).min()))

    def to_rmf(self, level: str, pose: Pose, stamp_ns: int) -> Location:
        """Return a pose of the site on RMF's map of a level."""
        level_map = self._by_level[level]
        return Location(level_map.map_id, level_map.transform.to_vehicle(pose), stamp_ns)

    def to_site(self, location: Location) -> Optional[Pose]:
        """Return a location in the site's plane; None if the site lacks its level."""
        level_map = self._by_name.get(location.map_name)
        return None if level_map is None else level_map.transform.to_site(location.pose)
