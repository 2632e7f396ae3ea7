# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the pallets of a scenario, and the event in which a person moves one."""

from itertools import cycle
from typing import Dict, Iterator, List, Optional, Sequence, Tuple

from robot_swarm_orch.sim.hardware.pallets import PalletOptions, Reader, Spot
from robot_swarm_orch.sim.scenarios.model import PalletMove
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.sections import Section
from robot_swarm_orch.util.spelling import composed

PALLETS_FORM = {'stock': {...: str}}
MOVE_FORM = dict.fromkeys(('from', 'to', 'load_id'), str)


def parse_pallets(top: Section, site: Site,
                  robots: Sequence[str]) -> Tuple[Optional[PalletOptions], float]:
    """Return the pallets, None if they are not simulated, and `recover_every_s`."""
    if 'pallets' not in top:
        return None, 0.0
    section = top.section('pallets', ('stock', 'readers', 'recover_every_s', 'restocks'))
    given = section.section('stock', None)
    slots: Dict[str, str] = {}
    for slot in given.values:
        load = given.text(given.known(slot, site.storage, 'storage place'))
        if slots.setdefault(load, slot) != slot:
            raise given.error(f'{load} is at both {slots[load]} and {slot}: give each pallet its '
                              'own id')
    options = PalletOptions({slot: load for load, slot in slots.items()},
                            _readers(section, robots), section.flag('restocks'))
    return options, section.number('recover_every_s', 0.0)


def labels_in(top: Section) -> Optional[List[str]]:
    """Return the labels that a scenario mentions; None if pallets are not simulated."""
    if 'pallets' not in top:
        return None
    stock = top.section('pallets', None).section('stock', None)
    return sorted({*map(stock.text, stock.values), *_load_ids(top.values)})


def _load_ids(value: Json) -> Iterator[str]:
    if isinstance(value, dict):
        if isinstance(value.get('load_id'), str):
            yield composed(value['load_id'])
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from _load_ids(item)


def _readers(section: Section, robots: Sequence[str]) -> Dict[str, Reader]:
    value, kinds = section.values.get('readers', False), [kind.value for kind in Reader]
    if isinstance(value, str) and value not in robots:
        return dict.fromkeys(robots, Reader(
            section.known(value, [*kinds, *robots], 'reader or robot')))
    if isinstance(value, dict):
        given = section.section('readers', None)
        return {given.known(name, robots, 'robot'): Reader(given.name(name, kinds, 'reader'))
                for name in value}
    names = list(robots) * value if isinstance(value, bool) else [
        section.known(name, robots, 'robot') for name in section.texts('readers')]
    return dict(zip(names, cycle((Reader.BEFORE_PICK, Reader.AFTER_PICK))))


def parse_move(event: Section, site: Site, robots: Sequence[str]) -> PalletMove:
    """Return the value of a `move_pallet` event."""
    given = event.section('move_pallet', (*MOVE_FORM, 'report'))
    source = target = None
    if 'from' in given:
        name = given.name('from', [*site.storage, *robots], 'storage place or robot')
        source = Spot(name, name not in site.storage)
    if 'to' in given:
        target = given.name('to', [*site.storage, *site.stations], 'storage place or station')
    if source is None and target is None:
        raise given.error('say where the pallet comes `from`, where it goes `to`, or both')
    return PalletMove(source, target, given.text('load_id', '') or None, given.flag('report'))
