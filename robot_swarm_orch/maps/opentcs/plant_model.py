# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads an openTCS plant model, formats 0.0.4 to 7.

Points become nodes. A path becomes a lane forwards if it has a maximum velocity, and one that is
driven backwards if it has a reverse velocity. A location becomes a place at a linked point.
"""

from dataclasses import replace
from math import radians
from pathlib import Path
import re
from typing import Dict, List, Optional, Set

from robot_swarm_orch.maps.curves import Curves
from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.dropped_attributes import DroppedAttributes
from robot_swarm_orch.maps.graph.reachability import drivable
from robot_swarm_orch.maps.graph.rules import (
    BACKWARDS, EVERY_TYPE, Lane, LaneRules, Point, Types, unused_name)
from robot_swarm_orch.maps.graph.values import speed_limit
from robot_swarm_orch.maps.json_files import point_of
from robot_swarm_orch.maps.opentcs.paths import path_line
from robot_swarm_orch.maps.opentcs.vehicles import box_of, MM, vehicle_types
from robot_swarm_orch.maps.opentcs.xml_file import Element, read_xml
from robot_swarm_orch.site.format import some

# Operations have free names; these are the words that they usually contain.
_CHARGES = re.compile('(?<!dis)charg', re.IGNORECASE).search
_PICKS = re.compile('(?<!un)load|pick', re.IGNORECASE).search
_DROPS = re.compile('unload|drop', re.IGNORECASE).search
_OPERATES_DOOR = re.compile('open|close', re.IGNORECASE).search


def read_plant_model(path: Path) -> Drawing:
    """Return the driving course of a model in meters; raises SiteError."""
    model = read_xml(path)
    need(model.tag == 'model' and model.first('path') is not None,
         f'{path}: this is not an openTCS plant model with paths: it needs <model>, <point> and '
         '<path> elements')
    plant = _Plant(model)
    plant.add_points()
    plant.add_paths()
    plant.add_locations()
    plant.add_blocks()
    return plant.finished()


class _Plant:
    """Collects the elements of a model in a drawing."""

    def __init__(self, model: Element):
        self._model = model
        self._vehicles = vehicle_types(model)
        self._drawing = Drawing(
            robot_types={name: one for name, (one, _) in self._vehicles.items()})
        self._dropped = DroppedAttributes()
        self._points = _by_name(model, 'point')
        self._lanes: Dict[str, List[Lane]] = {}  # by path
        self._linked: Dict[str, List[str]] = {}  # points by location

    def add_points(self) -> None:
        """Add the points, with their orientations."""
        drawing = self._drawing
        drawing.nodes = {name: _position(point) for name, point in self._points.items()}
        if len(set(drawing.nodes.values())) == 1:
            drawing.nodes = {name: _position(point.first('pointLayout') or point)
                             for name, point in self._points.items()}
            drawing.remarks.append('the points have no positions of their own, so those of the '
                                   'drawing are used: check that it is to scale')
        for name, point in self._points.items():
            if point.attributes.get('vehicleOrientationAngle', 'NaN').lower() != 'nan':
                drawing.set_rules(name, headings={
                    EVERY_TYPE: radians(point.number('vehicleOrientationAngle'))})
            if point.attributes.get('type') == 'REPORT_POSITION':
                self._dropped.add('bans on halting at report points', name)
            if point.number('positionZ', 'zPosition', default=0.0):
                self._dropped.add('heights of points', name)

    def add_paths(self) -> None:
        """Add the lanes; one that is driven forwards wins over a reversed path."""
        curves, admitted = Curves(self._drawing), self._admitted_types()
        paths, nodes = _by_name(self._model, 'path'), self._drawing.nodes
        layout = self._model.first('visualLayout') or self._model
        x_m, y_m = (MM * layout.number(key, default=50.0) for key in ('scaleX', 'scaleY'))
        locked = [name for name, path in paths.items() if path.flag('locked')]
        for key, drives in (('maxVelocity', {}), ('maxReverseVelocity', {EVERY_TYPE: BACKWARDS})):
            for name, path in paths.items():
                a, b = (self._point(path, end) for end in ('sourcePoint', 'destinationPoint'))
                lane = (b, a) if drives else (a, b)
                speed_mps = MM * path.number(key, default=0.0 if drives else None)
                self._lanes.setdefault(name, [])
                if not speed_mps or path.flag('locked'):
                    continue
                self._lanes[name].append(lane)
                if lane in self._drawing.streets:
                    self._dropped.add('further paths between the same points', name)
                    continue
                limits = [types for types in (admitted[a], admitted[b]) if types is not None]
                self._drawing.streets.add(lane)
                self._drawing.lane_rules[lane] = LaneRules(
                    speed_limit(f'{path.where}: {key}', speed_mps),
                    frozenset.intersection(*limits) if limits else None, drives,
                    door=self._door(path))
                curves.add(lane, lambda: path_line(path, nodes[a], nodes[b], (x_m, y_m)))
        self._drawing.remarks += curves.remarks()
        if locked:
            self._drawing.remarks.append(f'{len(locked)} locked paths are omitted: {some(locked)}')

    def _point(self, element: Element, key: str) -> str:
        name = element.name(key)
        need(name in self._points, f'{element.where}: there is no point {name!r}')
        return name

    def _admitted_types(self) -> Dict[str, Types]:
        """Return the types that fit each point; limits that a type meets nowhere are defaults."""
        limits = {name: box_of(point.first('maxVehicleBoundingBox'))
                  for name, point in self._points.items()}
        barred: Dict[str, Set[str]] = {}
        for name, (_, box) in self._vehicles.items():
            barred[name] = {point for point, limit in limits.items()
                            if box is not None and not box.fits(limit)}
            if len(barred[name]) == len(limits):
                barred[name] = set()
                self._drawing.remarks.append(f'{name} exceeds the maximum bounding box of every '
                                             'point, so these limits are not applied to it')
        return {point: frozenset(name for name in barred if point not in barred[name])
                if any(point in points for points in barred.values()) else None
                for point in limits}

    def _door(self, path: Element) -> str:
        """Return the peripheral device that a path opens."""
        doors = []
        for operation in path.each('peripheralOperation'):
            if _OPERATES_DOOR(operation.name()):
                doors.append(operation.name('locationName'))
            else:
                self._dropped.add('peripheral operations', operation.name())
        for other in sorted(set(doors) - set(doors[:1])):
            self._dropped.add('further doors on one path', other)
        return doors[0] if doors else ''

    def add_locations(self) -> None:
        """Add a place for each location, and for each park position without one."""
        drawing, taken = self._drawing, dict[str, str]()
        types = _by_name(self._model, 'locationType')
        doors = {rules.door for rules in drawing.lane_rules.values()}
        for name, location in _by_name(self._model, 'location').items():
            links = {self._point(link, 'point'): link for link in location.each('link')}
            self._linked[name] = list(links)
            node = next((point for point in links if point not in taken), None)
            if node is None or location.flag('locked'):
                why = ('it is locked' if node else 'no point is linked to it' if not links
                       else f'{taken[next(iter(links))]} is at its point')
                drawing.remarks += [f'location {name} is omitted: {why}'] * (name not in doors)
                continue
            if len(links) > 1:
                drawing.remarks.append(f'location {name} has {len(links)} links: {node} is used')
            operations = _operations(links[node]) or _operations(types.get(location.name('type')))
            taken[node], drawing.places[name] = name, (_kind(operations), node)
        for name, point in self._points.items():
            if point.attributes.get('type') == 'PARK_POSITION' and name not in taken:
                drawing.places[unused_name(name, drawing.places)] = 'parking', name

    def add_blocks(self) -> None:
        """Make an exclusion group of each block that admits a single vehicle."""
        drawing = self._drawing
        for name, block in _by_name(self._model, 'block').items():
            if block.attributes.get('type', 'SINGLE_VEHICLE_ONLY') != 'SINGLE_VEHICLE_ONLY':
                self._dropped.add('blocks for one direction at a time', name)
                continue
            for element in block.each('member'):
                member = element.name()
                need(any(member in known for known in (self._points, self._lanes, self._linked)),
                     f'{element.where}: there is no point, path or location {member!r}')
                for lane in self._lanes.get(member, ()):
                    drawing.lane_rules[lane] = replace(
                        drawing.on(lane), groups=drawing.on(lane).groups | {name})
                for node in [member] if member in self._points else self._linked.get(member, ()):
                    drawing.set_rules(node, groups=drawing.at(node).groups | {name})

    def finished(self) -> Drawing:
        """Name what is left out, and return the part that vehicles can drive around in."""
        for element in self._model.children:
            for _ in element.each('vehicleEnvelope'):
                self._dropped.add('vehicle envelopes')
            for one in element.each('property'):
                self._dropped.add('properties', one.attributes.get('name'))
            if element.tag == 'vehicle':
                self._dropped.add('speeds and energy levels of vehicles', element.name())
        unsized = [name for name, (_, box) in self._vehicles.items() if box is None]
        if unsized:
            self._drawing.remarks.append(f'the model gives no width for {some(unsized)}: pass '
                                         '--footprint-radius')
        self._drawing.remarks += self._dropped.remarks()
        return drivable(self._drawing)


def _by_name(model: Element, tag: str) -> Dict[str, Element]:
    found: Dict[str, Element] = {}
    for element in model.each(tag):
        need(found.setdefault(element.name(), element) is element,
             f'{element.where}: the {tag} {element.name()!r} is defined twice')
    return found


def _position(point: Element) -> Point:
    return point_of(point.where, MM * point.number('positionX', 'xPosition'),
                    MM * point.number('positionY', 'yPosition'))


def _operations(element: Optional[Element]) -> List[str]:
    return [one.name() for one in element.each('allowedOperation')] if element else []


def _kind(operations: List[str]) -> str:
    if any(map(_CHARGES, operations)):
        return 'charger'
    only_picks = any(map(_PICKS, operations)) and not any(map(_DROPS, operations))
    return 'storage' if only_picks else 'station'
