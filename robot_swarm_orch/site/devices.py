# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Doors, gates and lifts on the way of robots, as a site file names them: `gate_3: {nodes: [d1]}`.

A doorway is no place to stand, so it leads from one node to another, and no place lies in it. So
it is with the cabin of a lift, `lift_1: {kind: lift, nodes: {ground: l0, upper: l1}}`.
"""

from typing import Any, Dict, FrozenSet, Iterable, List, Mapping, Sequence, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.doorways import Device, levels_of, passages_of
from robot_swarm_orch.site.format import number_of, point_of, some, told_names_of
from robot_swarm_orch.types import OPEN
from robot_swarm_orch.util.spelling import as_name, did_you_mean

LIFT = 'lift'
KINDS = ('door', 'gate', LIFT)
OPENS_S = 5.0
"""How long a door takes to open that does not say so [s]."""

RIDES_S = 10.0
"""How long a lift rides from one level to the next that does not say so [s]."""

_FORM = '{kind: door, nodes: [d1], opens_s: 5.0, excludes: [other]}, of which only nodes must be'
_LIFT_FORM = ('{kind: lift, nodes: {ground: l0, upper: l1}, opens_s: 5.0, rides_s: 10.0}, with a '
              'node of its own for each level')


def devices_of(devices: Mapping[Any, Any], names: Sequence[str]) -> Tuple[Device, ...]:
    """Return the devices in the order of the file; names: of the nodes."""
    number = {name: index for index, name in enumerate(names)}
    told = dict(zip(told_names_of('device', devices), devices.values()))
    result = tuple(_device(name, drawn, number) for name, drawn in told.items())
    of: Dict[int, str] = {}
    for device in result:
        for node in sorted(device.nodes):
            if node in of:
                raise SiteError(f'node {names[node]} lies in two doorways, of {of[node]} and '
                                f'{device.name}: give each its own', {names[node]})
            of[node] = device.name
        unknown = [name for name in device.excludes if name not in told or name == device.name]
        if unknown:
            raise SiteError(f'device {device.name} excludes {some(unknown)}, which is no other '
                            'device' + did_you_mean(unknown[0], told))
    return result


def _device(name: str, drawn: Any, number: Mapping[str, int]) -> Device:
    kind = str(drawn.get('kind', KINDS[0])) if isinstance(drawn, dict) else KINDS[0]
    if kind not in KINDS:
        raise SiteError(f'device {name} is of the kind {kind!r}: known are '
                        f'{", ".join(KINDS)}, and conveyor and dispenser at a place')
    is_lift = kind == LIFT
    if not isinstance(drawn, dict) or not {'nodes'} <= set(drawn) <= {
            'kind', 'nodes', 'opens_s', 'rides_s' if is_lift else 'excludes'}:
        raise SiteError(f'device {name} is {drawn!r}: it must be '
                        + (_LIFT_FORM if is_lift else _FORM))
    levels = _levels(name, drawn) if is_lift else {}
    nodes = _names(list(levels.values()) if is_lift else drawn['nodes'])
    unknown = [node for node in nodes if node not in number]
    if unknown or not nodes:
        raise SiteError(f'device {name} guards ' + (
            f'unknown nodes: {some(unknown)}{did_you_mean(unknown[0], number)}' if unknown
            else 'no node: name those in its doorway'))
    return Device(name, frozenset(number[node] for node in nodes), kind,
                  number_of(drawn, 'opens_s', OPENS_S), tuple(_names(drawn.get('excludes', []))),
                  tuple((level, number[node]) for level, node in levels.items()),
                  number_of(drawn, 'rides_s', RIDES_S) if is_lift else 0.0)


def _levels(name: str, drawn: Mapping[str, Any]) -> Dict[str, str]:
    """Return the nodes of a lift by their levels."""
    nodes = drawn['nodes']
    if not isinstance(nodes, dict) or len(nodes) < 2 or any(
            isinstance(node, (list, dict)) for node in nodes.values()):
        raise SiteError(f'the lift {name} has the nodes {nodes!r}: it must be {_LIFT_FORM}')
    levels = dict(zip(told_names_of('level', nodes), map(as_name, nodes.values())))
    if OPEN in levels:
        raise SiteError(f'the lift {name} stops at a level that is called {OPEN}, as doors say '
                        'that they are: give it another name')
    if len(set(levels.values())) < len(levels):
        raise SiteError(f'the lift {name} stops at two levels on one node: all levels are drawn '
                        'beside each other, so each has a node of its own for the cabin')
    return levels


def origins_of(levels: Mapping[Any, Any],
               devices: Iterable[Device]) -> Dict[str, Tuple[float, float]]:
    """Return where the maps of levels have their origins in the plane [m]."""
    known = {level for device in devices for level, _ in device.levels}
    result = {}
    for name, drawn in zip(told_names_of('level', levels), levels.values()):
        if name not in known:
            raise SiteError(f'at the level {name} no lift stops' + did_you_mean(name, known))
        try:
            (at,) = (drawn[key] for key in drawn if key == 'at' and len(drawn) == 1)
            result[name] = point_of(name, at)
        except (SiteError, TypeError, ValueError) as error:
            raise SiteError(f'the level {name} is {drawn!r}: it must be {{at: [x, y]}}, where the '
                            'origin of its map lies in the plane of the site [m]') from error
    return result


def _names(told: Any) -> List[str]:
    return list(map(as_name, told if isinstance(told, list) else [told]))


def check_rides(names: Sequence[str], arcs: Iterable[Tuple[int, int]],
                rides: Mapping[Tuple[int, int], float]) -> None:
    """Raise SiteError for streets that are drawn where a lift rides."""
    drawn = sorted({(min(arc), max(arc)) for arc in arcs if arc in rides})
    if drawn:
        a, b = (names[node] for node in drawn[0])
        raise SiteError(f'the street {a} - {b} joins two levels of one lift, which joins them '
                        'itself: leave it out', {a, b})


def check_devices(devices: Tuple[Device, ...], names: Sequence[str],
                  successors: Sequence[Iterable[int]], in_use: Mapping[int, str]) -> None:
    """
    Raise SiteError for doorways that robots would have to stand in.

    in_use: what else is at a node, in words.
    """
    guarded: FrozenSet[int] = frozenset().union(*(device.nodes for device in devices))
    passages = passages_of(successors, guarded)
    levels = levels_of(successors, devices)
    for device in devices:
        used = sorted(node for node in device.nodes if node in in_use)
        if used:
            raise SiteError(f'{in_use[used[0]]} lies in the doorway of {device.name}, where no '
                            f'robot may stand: move it away from {names[used[0]]}',
                            {names[node] for node in used})
        for before, after in enumerate(successors):
            if before not in guarded and not device.nodes.isdisjoint(after) and not any(
                    a == before and not device.nodes.isdisjoint(way) for (a, _), way in
                    passages.items()):
                node = min(device.nodes.intersection(after))
                raise SiteError(
                    f'the doorway of {device.name} is the end of a way: from {names[before]} '
                    f'through {names[node]} no street leads on', {names[node]})
        _check_lock(device, devices, names, passages)
        for level, node in device.levels:
            if levels[node] != level:
                raise SiteError(
                    f'{device.name} stops at {level} on the node {names[node]}, which streets '
                    f'join with the level {levels[node]}: only lifts join levels', {names[node]})


def _check_lock(device: Device, devices: Tuple[Device, ...], names: Sequence[str],
                passages: Mapping[Tuple[int, int], Tuple[int, ...]]) -> None:
    """Refuse an airlock whose doors would both have to be open for a robot to pass."""
    for other in devices:
        if other.name not in device.excludes:
            continue
        for (a, b), way in passages.items():
            if not (device.nodes.isdisjoint(way) or other.nodes.isdisjoint(way)):
                raise SiteError(
                    f'{device.name} and {other.name} are never open together, but between '
                    f'{names[a]} and {names[b]} a robot would stand in both doorways: draw a '
                    'node between them where it can wait', {names[node] for node in (a, b)})
