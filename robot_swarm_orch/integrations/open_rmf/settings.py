# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads a device table whose connection is `open_rmf`.

    open_rmf:
      fleet: warehouse
      fleet_states: true
      maps: [{level: ground, map_id: L1}, {level: upper, map_id: L2}]
      radius_m: {tinyRobot: 0.3}
    doors:
      gate_3: {door: main_door}
      lift_1: {lift: Lift1}
"""

from collections import Counter
from dataclasses import dataclass, field
from typing import Dict, Iterable, Mapping, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.devices.device_table import DeviceTable
from robot_swarm_orch.devices.freshness import MAX_AGE_S
from robot_swarm_orch.domain.tracked_vehicles import RADIUS_MAX_M
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings, read_maps
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.sections import Section

_KEYS = ('fleet', 'fleet_states', 'maps', 'max_age_s', 'radius_m')


@dataclass(frozen=True)
class RmfSettings:
    """
    How this fleet takes part in an RMF building.

    fleet: our name there. doors, lifts: RMF's name of each, by the site's name. fleet_states:
    whether to exchange robot positions. radius_m: of the robots of RMF's fleets, by fleet.
    """

    fleet: str
    doors: Mapping[str, str] = field(default_factory=dict)
    lifts: Mapping[str, str] = field(default_factory=dict)
    maps: Tuple[MapSettings, ...] = ()
    max_age_s: float = MAX_AGE_S
    fleet_states: bool = False
    radius_m: Mapping[str, float] = field(default_factory=dict)

    def floor_of(self, level: str) -> str:
        """Return RMF's name of a level, which is that of its map and of its lift stops."""
        return next((one.map_id for one in self.maps if one.level == level), '') or level


def read_settings(table: DeviceTable, site_id: str) -> RmfSettings:
    """Return the settings of a table; ConfigError names what is wrong."""
    section = Section(table.server, 'open_rmf', _KEYS)
    fleet, fleet_states = section.text('fleet', '') or site_id, section.flag('fleet_states')
    max_age_s = section.number('max_age_s', MAX_AGE_S, 0.1, 86400.0)
    radii = Section(section.values.get('radius_m', {}), 'open_rmf, radius_m', None)
    radius_m = {str(name): radii.number(name, 0.0, 0.05, RADIUS_MAX_M) for name in radii.values}
    with section.locating():
        maps = read_maps(section.values.get('maps', []))
        _check_maps(maps)
    check(fleet_states or bool(table.doors), 'it must have doors, or `fleet_states: true`')
    names: Dict[str, Dict[str, str]] = {'door': {}, 'lift': {}}
    for device, entry in table.doors.items():
        with located(device):
            kind, name = _kind_and_name(entry)
        names[kind][device] = name
    for kind, by_device in names.items():
        _check_unique(f'the {kind}', by_device.values())
    return RmfSettings(fleet, names['door'], names['lift'], maps, max_age_s, fleet_states,
                       radius_m)


def _kind_and_name(entry: Mapping[str, Json]) -> Tuple[str, str]:
    kind, name = next(iter(entry.items()), ('', ''))
    check(len(entry) == 1 and kind in ('door', 'lift') and isinstance(name, str) and bool(name),
          f'it is {entry!r}; it must be {{door: NAME}} or {{lift: NAME}}, with the name that '
          'Open-RMF uses, in quotes if it is a number')
    return kind, name


def _check_maps(maps: Tuple[MapSettings, ...]) -> None:
    check(len(maps) < 2 or all(one.level for one in maps), 'with several maps, each needs a level')
    _check_unique('the level', (one.level for one in maps))
    _check_unique('the map_id', (one.map_id or one.level for one in maps))


def _check_unique(what: str, names: Iterable[str]) -> None:
    for name, count in Counter(names).items():
        check(count == 1, f'{what} {name} is listed {count} times: keep one entry')
