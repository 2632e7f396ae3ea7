# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the conveyors and dispensers among the devices of a site file.

    belt_1: {kind: conveyor, place: pack_1}

Robots hand loads over to them, or take them there, only while they say that they are ready.
"""

from typing import Dict, Mapping, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.format import entries, number_of
from robot_swarm_orch.site.model import Handover, Place, PlaceKind
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name, did_you_mean

KINDS = ('conveyor', 'dispenser')
READY_S = 5.0
"""How long one takes to be ready that does not say so [s]."""

_LOADS = (PlaceKind.STATION, PlaceKind.STORAGE)


def is_handover(drawn: Json) -> bool:
    """Return whether a device of a site file stands at a place, not in a doorway."""
    return isinstance(drawn, dict) and (drawn.get('kind') in KINDS or 'place' in drawn)


def handovers_of(devices: Mapping[Json, Json], places: Mapping[str, Place]
                 ) -> Tuple[Handover, ...]:
    """Return the conveyors and dispensers among devices, in the order of the file."""
    found = tuple(_handover(name, drawn, places) for name, drawn in entries('device', devices)
                  if is_handover(drawn))
    at: Dict[str, str] = {}
    for one in found:
        other = at.setdefault(one.place, one.name)
        if other != one.name:
            raise SiteError(f'{other} and {one.name} are both at {one.place}: a place can have '
                            'only one conveyor or dispenser', {one.place})
    return found


def _handover(name: str, drawn: Mapping[str, Json], places: Mapping[str, Place]) -> Handover:
    if not {'kind', 'place'} <= set(drawn) <= {'kind', 'place', 'opens_s'} or (
            drawn['kind'] not in KINDS):
        raise SiteError(f'device {name} is {dict(drawn)!r}: a device at a place must be {{kind: '
                        f'{" or ".join(KINDS)}, place: pack_1, opens_s: 5.0}}, where only opens_s '
                        'is optional')
    place = places.get(as_name(drawn['place']))
    if place is None:
        raise SiteError(f'device {name} is at the unknown place {drawn["place"]!r}'
                        + did_you_mean(str(drawn['place']), places))
    if place.kind not in _LOADS:
        raise SiteError(f'device {name} is at {place.name}, a {place.kind.name.lower()} place: '
                        'robots do not pick or drop loads there',
                        {place.name})
    return Handover(name, place.name, str(drawn['kind']), number_of(drawn, 'opens_s', READY_S))
