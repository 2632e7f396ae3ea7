# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses and validates the doors, gates and lifts of a site file: `gate_3: {nodes: [d1]}`.

A doorway is no place to stand, so it leads from one node to another, and no place lies in it. So
it is with the cabin of a lift, `lift_1: {kind: lift, nodes: {ground: l0, upper: l1}}`.
"""

from typing import Dict, FrozenSet, Iterable, List, Mapping, Sequence, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.doorways import all_passages_of, Device, levels_of, passages_of
from robot_swarm_orch.site.format import check_known, entries, listed, number_of, point_of
from robot_swarm_orch.types import OPEN
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import as_name

LIFT = 'lift'
KINDS = ('door', 'gate', LIFT)
OPENS_S = 5.0
"""How long a door takes to open that does not say so [s]."""

RIDES_S = 10.0
"""How long a lift rides from one level to the next that does not say so [s]."""

_FORM = '{kind: door, nodes: [d1], opens_s: 5.0, excludes: [other]}, where only nodes is required'
_LIFT_FORM = ('{kind: lift, nodes: {ground: l0, upper: l1}, opens_s: 5.0, rides_s: 10.0}, with a '
              'separate node for each level')


def devices_of(devices: Mapping[Json, Json], names: Sequence[str]) -> Tuple[Device, ...]:
    """Return the devices in the order of the file; names: of the nodes."""
    number = {name: index for index, name in enumerate(names)}
    told = dict(entries('device', devices))
    result = tuple(_device(name, drawn, number) for name, drawn in told.items())
    of: Dict[int, str] = {}
    for device in result:
        for node in sorted(device.nodes):
            if node in of:
                raise SiteError(f'node {names[node]} is in the doorways of both {of[node]} and '
                                f'{device.name}: give each device its own nodes', {names[node]})
            of[node] = device.name
        check_known(device.excludes, [name for name in told if name != device.name],
                    f'device {device.name} excludes', ', which is not another device')
    return result


def _device(name: str, drawn: Json, number: Mapping[str, int]) -> Device:
    kind = str(drawn.get('kind', KINDS[0])) if isinstance(drawn, dict) else KINDS[0]
    if kind not in KINDS:
        raise SiteError(f'device {name} has the unknown kind {kind!r}: use {", ".join(KINDS)}, or '
                        'conveyor or dispenser at a place')
    is_lift = kind == LIFT
    if not isinstance(drawn, dict) or not {'nodes'} <= set(drawn) <= {
            'kind', 'nodes', 'opens_s', 'rides_s' if is_lift else 'excludes'}:
        raise SiteError(f'device {name} is {drawn!r}: it must be '
                        + (_LIFT_FORM if is_lift else _FORM))
    levels = _levels(name, drawn) if is_lift else {}
    nodes = listed(list(levels.values()) if is_lift else drawn['nodes'])
    check_known(nodes, number, f'device {name} has unknown nodes:')
    if not nodes:
        raise SiteError(f'device {name} has no nodes: list the nodes in its doorway')
    return Device(name, frozenset(number[node] for node in nodes), kind,
                  number_of(drawn, 'opens_s', OPENS_S), listed(drawn.get('excludes', [])),
                  tuple((level, number[node]) for level, node in levels.items()),
                  number_of(drawn, 'rides_s', RIDES_S) if is_lift else 0.0)


def _levels(name: str, drawn: Mapping[str, Json]) -> Dict[str, str]:
    """Return the nodes of a lift by their levels."""
    nodes = drawn['nodes']
    if not isinstance(nodes, dict) or len(nodes) < 2 or any(
            isinstance(node, (list, dict)) for node in nodes.values()):
        raise SiteError(f'the lift {name} has the nodes {nodes!r}: it must be {_LIFT_FORM}')
    levels = {level: as_name(node) for level, node in entries('level', nodes)}
    if OPEN in levels:
        raise SiteError(f'the lift {name} has a level named {OPEN}, which is reserved for the '
                        'state of doors: rename the level')
    if len(set(levels.values())) < len(levels):
        raise SiteError(f'the lift {name} uses one node for two levels: levels are drawn side by '
                        'side, so each needs its own node for the cabin')
    return levels


def origins_of(levels: Mapping[Json, Json],
               devices: Iterable[Device]) -> Dict[str, Tuple[float, float]]:
    """Return where the maps of levels have their origins in the plane [m]."""
    known = {level for device in devices for level, _ in device.levels}
    result = {}
    for name, drawn in entries('level', levels):
        check_known([name], known, 'no lift stops at the level')
        try:
            (at,) = (drawn[key] for key in drawn if key == 'at' and len(drawn) == 1)
            result[name] = point_of(name, at)
        except (SiteError, TypeError, ValueError) as error:
            raise SiteError(f'the level {name} is {drawn!r}: it must be {{at: [x, y]}}, the '
                            'origin of its map in site coordinates [m]') from error
    return result


def check_rides(names: Sequence[str], arcs: Iterable[Tuple[int, int]],
                rides: Mapping[Tuple[int, int], float]) -> None:
    """Raise SiteError for streets that are drawn where a lift rides."""
    drawn = sorted({(min(arc), max(arc)) for arc in arcs if arc in rides})
    if drawn:
        a, b = (names[node] for node in drawn[0])
        raise SiteError(f'the lane {a} - {b} connects two levels of one lift: remove it, because '
                        'the lift already connects them', {a, b})


def check_devices(devices: Tuple[Device, ...], names: Sequence[str],
                  successors: Sequence[Iterable[int]], in_use: Mapping[int, str]) -> None:
    """
    Raise SiteError for doorways that robots would have to stand in.

    in_use: what else is at a node, in words.
    """
    guarded: FrozenSet[int] = frozenset().union(*(device.nodes for device in devices))
    passages = _passages_to_check(successors, guarded)
    levels = levels_of(successors, devices)
    for device in devices:
        used = sorted(node for node in device.nodes if node in in_use)
        if used:
            raise SiteError(f'{in_use[used[0]]} is in the doorway of {device.name}, where robots '
                            f'must not stop: move it away from {names[used[0]]}',
                            {names[node] for node in used})
        for before, after in enumerate(successors):
            if before not in guarded and not device.nodes.isdisjoint(after) and not any(
                    a == before and not device.nodes.isdisjoint(way) for a, way in passages):
                node = min(device.nodes.intersection(after))
                raise SiteError(
                    f'the doorway of {device.name} is a dead end: no lane continues from '
                    f'{names[before]} through {names[node]}', {names[node]})
        _check_lock(device, devices, names, passages)
        for level, node in device.levels:
            if levels[node] != level:
                raise SiteError(
                    f'{device.name} stops at {level} on the node {names[node]}, but lanes connect '
                    f'that node to the level {levels[node]}: only lifts may connect '
                    'levels', {names[node]})


def _passages_to_check(successors: Sequence[Iterable[int]],
                       guarded: FrozenSet[int]) -> List[Tuple[int, Tuple[int, ...]]]:
    """Return (start, nodes) of the shortest passages, and of those through other entrances."""
    shortest = [(a, way) for (a, _), way in passages_of(successors, guarded).items()]
    used = {(a, way[0]) for a, way in shortest}
    return shortest + [(a, way) for (a, _), ways in all_passages_of(successors, guarded).items()
                       for way in ways if (a, way[0]) not in used]


def _check_lock(device: Device, devices: Tuple[Device, ...], names: Sequence[str],
                passages: Sequence[Tuple[int, Tuple[int, ...]]]) -> None:
    """Refuse an airlock whose doors would both have to be open for a robot to pass."""
    for other in devices:
        if other.name not in device.excludes:
            continue
        for a, way in passages:
            b = way[-1]
            if not (device.nodes.isdisjoint(way) or other.nodes.isdisjoint(way)):
                raise SiteError(
                    f'{device.name} and {other.name} are never open together, but a robot between '
                    f'{names[a]} and {names[b]} would be in both doorways: add a node between '
                    'them where it can wait', {names[node] for node in (a, b)})
