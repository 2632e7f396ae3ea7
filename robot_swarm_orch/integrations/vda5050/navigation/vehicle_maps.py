# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The maps of one vehicle on one site: a `mapId` and a transform for each level."""

from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Dict, Optional, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings, Measured
from robot_swarm_orch.integrations.vda5050.navigation.map_transform import (
    Fit, fit_transform, MapTransform, PointPair)
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.spelling import did_you_mean


@dataclass(frozen=True)
class VehicleMap:
    """One map; level: '' for the whole site. error_m: added to the vehicle's pose error."""

    map_id: str
    level: str = ''
    transform: MapTransform = MapTransform()
    error_m: float = 0.0
    fit: Optional[Fit] = None


class VehicleMaps:
    """Finds a vehicle's map by its `mapId`, or by a node of the site."""

    def __init__(self, site: Site, options: VehicleOptions, position_error_m: float):
        """Fit and check the transforms; ConfigError. position_error_m: of the vehicle's agent."""
        self.allowed_m = max(0.0, min(position_error_m, site.pose_error_m) - options.deviation_m)
        self.by_id: Dict[str, VehicleMap] = {}
        self._by_level: Dict[str, VehicleMap] = {}
        self._settings: Dict[str, MapSettings] = {}  # by level, each with its map_id
        self._site, self._sole = site, ''  # the level of a site without lifts
        given = options.maps or (MapSettings(),)
        present = [one.level for one in given if not one.planned]
        check(bool(present), 'all maps are planned: one must be of a level that the site has')
        if len(given) > len(present) == 1:
            self._sole = present[0]
        for settings in given:
            map_id = settings.map_id or settings.level or options.map_id or site.name
            with located(f'map {map_id}'):
                self._declare(replace(settings, map_id=map_id))
                if not settings.planned or settings.level in site.levels.values():
                    self._add(site, settings.level)

    def _declare(self, new: MapSettings) -> None:
        known = self._settings
        check(not known or '' not in (new.level, *known), 'with several maps, each needs a level')
        check(new.level not in known, f'the level {new.level} already has a map')
        check(all(new.map_id != one.map_id for one in known.values()),
              'each level needs a map_id of its own')
        known[new.level] = new

    def _on(self, site: Site, level: str) -> VehicleMap:
        """Return the map of a level as a version of the site places it; ConfigError."""
        settings = self._settings[level]
        if level == self._sole and not site.levels:
            settings = replace(settings, level='')
        return replace(resolve_map(site, settings, settings.map_id, self.allowed_m + 1e-9),
                       level=level)

    def _add(self, site: Site, level: str) -> None:
        new = self._on(site, level)
        self.by_id[new.map_id] = self._by_level[level] = new

    def follow(self, site: Site) -> None:
        """Take up the planned maps whose levels a version of the site has, if they fit it."""
        if site is not self._site:
            self._site = site
            for level in self._settings.keys() - self._by_level.keys():
                with suppress(ConfigError):
                    self._add(site, level)

    def has_level_of(self, site: Site, node: int) -> bool:
        """Return whether there is a map, or a planned one that fits, of just a node's level."""
        level = site.levels.get(node)
        if level is None or level not in self._settings:
            return False
        try:
            return bool(self._by_level.get(level) or self._on(site, level))
        except ConfigError:
            return False

    def covers(self, site: Site, node: int) -> bool:
        """Return whether `at` finds a map."""
        return '' in self._by_level or site.levels.get(node, self._sole) in self._by_level

    def at(self, site: Site, node: int) -> VehicleMap:
        """Return the map that a node is on; ConfigError if there is none of its level."""
        level = '' if '' in self._by_level else site.levels.get(node, self._sole)
        check(level in self._by_level, f'{site.node_names[node]} is on the level {level}, of '
              'which the vehicle has no map: add one to `maps` in the vehicles file')
        return self._by_level[level]


def resolve_map(site: Site, settings: MapSettings, map_id: str, allowed_m: float) -> VehicleMap:
    """Return a map with its transform; ConfigError if its error exceeds `allowed_m`."""
    level, levels = settings.level, sorted(set(site.levels.values()))
    check(not level or level in levels, f'the site has no level {level!r}' + (
        did_you_mean(level, levels) or (f': it has {", ".join(levels)}' if levels
                                        else ': remove the key, since it has no lifts'))
          + '; mark a level that a site change will add with `planned: true`')
    check(settings.error_m <= allowed_m,
          f'error_m is {settings.error_m:g}, but only {allowed_m:.3f} m fit the pose error: '
          "lower deviation_m, or raise position_error_m and the site's pose_error_m")
    if settings.points is None:
        transform = settings.transform or MapTransform(*site.origins.get(level, (0.0, 0.0)))
        return VehicleMap(map_id, level, transform, settings.error_m)
    fit = fit_transform([_pair(site, level, number, one)
                         for number, one in enumerate(settings.points, 1)], allowed_m)
    return VehicleMap(map_id, level, fit.transform, max(settings.error_m, *fit.residuals_m), fit)


def _pair(site: Site, level: str, number: int, measured: Measured) -> PointPair:
    """Return a pair of points, with the coordinates of a named one."""
    name = measured.site
    if not isinstance(name, str):
        return PointPair(f'{number} ({name.real:g}, {name.imag:g})', name, measured.vehicle)
    node = site.node_named(name)
    if node is None:
        known: Tuple[str, ...] = (*site.places, *site.node_names[:site.real_count])
        raise ConfigError(f'point {number}: the site has no place or node {name!r}'
                          + did_you_mean(name, known))
    check(not level or site.levels.get(node) == level,
          f'point {number}: {name} is on the level {site.levels.get(node)}, not on {level}')
    return PointPair(f'{number} ({name})', complex(*site.xy[node].tolist()), measured.vehicle)
