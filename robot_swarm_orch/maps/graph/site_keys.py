# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes the rules of a drawing as the keys of a site file."""

from math import degrees, remainder
from typing import Dict, FrozenSet, Hashable, Iterable, List, Set, Tuple, TypeVar

from robot_swarm_orch.maps.drawing import Drawing
from robot_swarm_orch.maps.graph.reachability import largest_part, lift_stops
from robot_swarm_orch.maps.graph.rules import (
    EVERY_TYPE, Lane, LEFT, RIGHT, RobotType, unused_name)
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Document, Json

_SIDEWAYS_MPS = 0.3
_CLOSED = 'closed'
_Key = TypeVar('_Key', bound=Hashable)


def site_keys(drawing: Drawing, radius_m: float) -> Tuple[Document, List[str]]:
    """Return the keys beyond nodes, edges and places, and remarks; radius_m: the default size."""
    keys = _Keys(drawing)
    lifted = {drawing.at(node).level for stops in lift_stops(drawing).values() for node in stops}
    found = {
        'robots': keys.robots(radius_m), 'areas': keys.areas(), 'devices': keys.devices(),
        'levels': {level: {'at': list(at)} for level, at in drawing.origins.items()
                   if level in lifted},
        'headings': keys.headings(), 'orientations': keys.orientations(),
        'no_turn': keys.no_turn(), 'empty_only': keys.empty_only(), 'docking': keys.docking()}
    return {key: value for key, value in found.items() if value}, keys.remarks


def _grouped(pairs: Iterable[Tuple[_Key, str]]) -> Dict[_Key, List[str]]:
    groups: Dict[_Key, List[str]] = {}
    for key, name in pairs:
        groups.setdefault(key, []).append(name)
    return groups


class _Keys:
    """One method for each key."""

    def __init__(self, drawing: Drawing):
        self._drawing = drawing
        self.remarks: List[str] = []
        self._place_at = {node: name for name, (_, node) in drawing.places.items()}
        self._all = frozenset(drawing.robot_types or (EVERY_TYPE,))
        self._types_at: Dict[str, FrozenSet[str]] = dict.fromkeys(drawing.nodes, frozenset())
        for lane in drawing.streets:
            for node in lane:
                self._types_at[node] |= self._types_on(lane)

    def _types_on(self, lane: Lane) -> FrozenSet[str]:
        return self._drawing.on(lane).types or self._all

    def _only(self, types: Iterable[str], present: FrozenSet[str]) -> Document:
        """Return the key `only`, unless a rule is for all types that come there."""
        names = set(types)
        return {} if EVERY_TYPE in names or names >= present else {'only': sorted(names)}

    def robots(self, radius_m: float) -> Document:
        """Return the robot types; a single one takes every robot, and is left out if plain."""
        drawing = self._drawing
        sideways = {name for lane in drawing.streets
                    for key, drive in drawing.on(lane).drives.items() if drive in (LEFT, RIGHT)
                    for name in (self._types_on(lane) if key == EVERY_TYPE else (key,))}
        types = drawing.robot_types or {EVERY_TYPE: RobotType(())}
        found = {}
        # The first match counts, so `AB*` comes before `A*`.
        for name in sorted(types, key=lambda name: -max(map(len, types[name].names), default=0)):
            one, entry = types[name], dict[str, Json]()
            if one.footprint:
                entry['footprint'] = [list(point) for point in one.footprint]
            elif len(types) > 1:
                entry['footprint_radius_m'] = one.radius_m or radius_m
            if one.backwards_mps is not None:
                entry['backwards_mps'] = one.backwards_mps
            if name in sideways:
                entry['sideways_mps'] = _SIDEWAYS_MPS
            if entry:
                found[name or 'robot'] = {
                    'names': list(one.names) if len(types) > 1 else ['*'], **entry}
        if sideways:
            self.remarks.append(f'robots drive sideways at {_SIDEWAYS_MPS} m/s: set sideways_mps')
        if len(types) > 1:
            self.remarks.append('robots get their type by their name: ' + '; '.join(
                f'{some(one.names)} are {name}' for name, one in types.items()))
        unsized = [name for name, one in types.items() if not one.radius_m]
        if len(types) > 1 and unsized:
            self.remarks.append(f'the radius of {some(unsized)} is taken as {radius_m:g} m: pass '
                                f'--fleet {unsized[0]}=RADIUS')
        return found

    def areas(self) -> Document:
        """Return an area for each set of robot types, and for each exclusion group."""
        drawing, found = self._drawing, dict[str, Json]()
        if any(types != self._all for types in self._types_at.values()):
            # Robots without a type get one connected part of what all types use.
            common = largest_part(drawing, [lane for lane in drawing.streets
                                            if self._types_on(lane) == self._all])
            for types, nodes in _grouped((types, node) for node, types in self._types_at.items()
                                         if node not in common).items():
                name = unused_name('_and_'.join(sorted(types))[:100] + '_only', found)
                found[name] = {'only': sorted(types), 'nodes': nodes}
        # A robot reserves the end of a lane for as long as it is on the lane.
        members = {(group, lane[1]) for lane in drawing.streets
                   for group in drawing.on(lane).groups}
        members |= {(group, node) for node in drawing.nodes for group in drawing.at(node).groups}
        for group, nodes in _grouped(sorted(members)).items():
            found[unused_name(group, found)] = {'robots_max': 1, 'nodes': nodes}
        return found

    def devices(self) -> Document:
        """Return doors, lifts, conveyors and dispensers."""
        drawing, found = self._drawing, dict[str, Json]()
        for door, nodes in _grouped((drawing.at(node).door, node) for node in drawing.nodes
                                    if drawing.at(node).door).items():
            found[door] = {'kind': 'door', 'nodes': nodes}
        for lift, stops in lift_stops(drawing).items():
            found[unused_name(lift, found)] = {
                'kind': 'lift', 'nodes': {drawing.at(node).level: node for node in stops}}
        unusable = []
        for node in drawing.nodes:
            handover, place = drawing.at(node).handover, self._place_at.get(node, '')
            if handover and place and drawing.places[place][0] in ('station', 'storage'):
                found[unused_name(handover.name, found)] = {'kind': handover.kind, 'place': place}
            elif handover:
                unusable.append(handover.name)
        self._dropped('dispensers and conveyors that are not at a station or storage', unusable)
        if found:
            self.remarks.append(f'{len(found)} devices have default times, and need drivers: see '
                                'docs/how_to/devices.md')
        return found

    def headings(self) -> List[Document]:
        """Return the headings of places."""
        found = []
        for node, place in self._place_at.items():
            present = self._types_at[node]
            for yaw_deg, types in _grouped(
                    (round(remainder(degrees(yaw_rad), 360.0), 2) + 0.0, name)
                    for name, yaw_rad in self._drawing.at(node).headings.items()
                    if name == EVERY_TYPE or name in present).items():
                found.append({'places': [place], 'yaw_deg': yaw_deg, **self._only(types, present)})
        self._dropped('headings at nodes without a place', [
            node for node in self._drawing.nodes
            if self._drawing.at(node).headings and node not in self._place_at])
        return found

    def orientations(self) -> List[Document]:
        """Return how lanes are driven, and close them to types that only share their ends."""
        found = []
        for a, b in sorted(self._drawing.streets):
            users, present = self._types_on((a, b)), self._types_at[a] & self._types_at[b]
            drives = [(drive, name) for name, drive in self._drawing.on((a, b)).drives.items()
                      if name == EVERY_TYPE or name in users]
            drives += [(_CLOSED, name) for name in sorted(present - users)]
            found += [{'along': [a, b], 'drive': drive, **self._only(types, present)}
                      for drive, types in _grouped(drives).items()]
        return found

    def no_turn(self) -> List[Document]:
        """Return the nodes at which robots must not turn."""
        def only(node: str) -> Tuple[str, ...]:
            return tuple(self._only(banned(node), self._types_at[node]).get('only', ()))

        def banned(node: str) -> Set[str]:
            return {EVERY_TYPE, *self._types_at[node]} & self._drawing.at(node).no_turn
        return [{'nodes': nodes, **({'only': list(types)} if types else {})}
                for types, nodes in _grouped((only(node), node) for node in self._drawing.nodes
                                             if banned(node)).items()]

    def empty_only(self) -> List[Document]:
        """Return the lanes that robots drive only without a load; an entry is for both ways."""
        drawing, found = self._drawing, dict[FrozenSet[str], Document]()
        for a, b in sorted(drawing.streets):
            types = (drawing.on((a, b)).empty_only | drawing.on((b, a)).empty_only) & {
                EVERY_TYPE, *self._all}
            if types:
                found.setdefault(frozenset((a, b)), {'along': [a, b], **self._only(
                    types, self._types_at[a] & self._types_at[b])})
        return list(found.values())

    def docking(self) -> Document:
        """Return the names of docks."""
        docks = {node: self._drawing.at(node).dock for node in self._drawing.nodes
                 if self._drawing.at(node).dock}
        self._dropped('docks without a place',
                      [dock for node, dock in docks.items() if node not in self._place_at])
        return {self._place_at[node]: {'name': dock} for node, dock in docks.items()
                if node in self._place_at}

    def _dropped(self, what: str, names: List[str]) -> None:
        if names:
            self.remarks.append(f'{len(names)} {what} are not imported: {some(names)}')
