# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads a building map of the Open-RMF traffic editor.

Each navigation graph becomes a robot type, `graph_0` and so on. Vertices without a lane, which
are the corners of walls and floors, are no nodes.
"""

from collections import Counter
from math import cos, sin
from pathlib import Path
from typing import Dict, List, Mapping, Optional, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.dropped_attributes import DroppedAttributes
from robot_swarm_orch.maps.graph.rules import (
    add_rules, BACKWARDS, FORWARDS, Handover, LaneRules, Line, NodeRules, Point,
    RobotType, unused_name)
from robot_swarm_orch.maps.graph.values import finite, speed_limit
from robot_swarm_orch.maps.open_rmf.document import (
    as_mapping, Edge, Level, Parameters, read_document, Vertex)
from robot_swarm_orch.maps.open_rmf.frames import Frame, frames_of
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Document

_VERTEX_KEYS = {'is_charger', 'is_parking_spot', 'is_holding_point', 'pickup_dispenser',
                'dropoff_ingestor', 'dock_name', 'mutex', 'lift_cabin', 'spawn_robot_name',
                'spawn_robot_type'}
_LANE_KEYS = {'bidirectional', 'graph_idx', 'orientation', 'speed_limit', 'mutex'}
# The orientation of a lane, and of its other direction: the robot faces the same way on both.
_DRIVES = {'': ('', ''), 'forward': (FORWARDS, BACKWARDS), 'backward': (BACKWARDS, FORWARDS)}
_SCENERY = {'walls': 'walls', 'models': 'models', 'human_lanes': 'lanes for people'}


def read_building(path: Path, is_scaled: bool = False) -> Drawing:
    """Return all levels of a building, each in meters; is_scaled: the user gives a scale."""
    content, levels = read_document(path)
    reference = str(content.get('reference_level_name') or next(iter(levels)))
    need(reference in levels, f'{path}: reference_level_name is {reference!r}, but the levels '
         f'are {some(levels)}')
    frames, remarks = frames_of(levels, str(content.get('coordinate_system') or 'reference_image'),
                                reference, is_scaled)
    building = _Building(levels, frames)
    building.drawing.remarks += remarks
    for name, lift in as_mapping(f'{path}: lifts', content.get('lifts')).items():
        building.add_lift(f'{path}: lift {name}', str(name),
                          as_mapping(f'{path}: lift {name}', lift), reference)
    for level in building.drawing.levels:
        building.add_level(level)
    need(bool(building.drawing.streets),
         f'{path}: it has no lanes: draw them in the traffic editor')
    return building.finished()


class _Building:
    """Collects the levels of a file in one drawing."""

    def __init__(self, levels: Mapping[str, Level], frames: Mapping[str, Frame]):
        self._levels, self._frames = levels, frames
        self.drawing = Drawing(
            levels=tuple(sorted(levels, key=lambda name: levels[name].elevation_m)))
        self._dropped = DroppedAttributes()
        self._lanes = {name: level.edges('lanes') for name, level in levels.items()}
        self._lifts: List[str] = []
        self._cabins: Dict[Tuple[str, int], str] = {}  # (level, vertex) -> lift
        self._vertices: Dict[str, Vertex] = {}  # by node

    def _point(self, level: str, index: int) -> Point:
        return self._frames[level](self._levels[level].vertices[index].point)

    def _waypoints(self, level: str) -> List[int]:
        return sorted({index for lane in self._lanes[level] for index in lane[:2]})

    def add_lift(self, where: str, name: str, lift: Document, reference: str) -> None:
        """Find the waypoints in a lift's cabin, on the levels where it has a door."""
        self._lifts.append(name)
        x, y, yaw, width, depth = (finite(f'{where}: {key}', lift.get(key, 0.0))
                                   for key in ('x', 'y', 'yaw', 'width', 'depth'))
        drawn_on = str(lift.get('reference_floor_name') or reference)
        need(drawn_on in self._levels, f'{where}: there is no level {drawn_on!r}')
        x, y = self._frames[drawn_on]((x, y))
        doors = as_mapping(f'{where}: level_doors', lift.get('level_doors'))
        for level in (level for level in self._levels if doors.get(level) or not doors):
            for index in self._waypoints(level):
                at = self._point(level, index)
                dx, dy = at[0] - x, at[1] - y
                named = self._levels[level].vertices[index].parameters.text('lift_cabin')
                if named == name or (not named and abs(cos(yaw) * dx + sin(yaw) * dy) < width / 2
                                     and abs(cos(yaw) * dy - sin(yaw) * dx) < depth / 2):
                    self._cabins[level, index] = name

    def add_level(self, name: str) -> None:
        """Add the nodes, lanes, doors and walls of a level."""
        level, drawing = self._levels[name], self.drawing
        nodes: Dict[int, str] = {}
        cabins: Dict[str, str] = {}  # each graph may have a vertex of its own in a cabin
        for index in self._waypoints(name):
            lift = self._cabins.get((name, index), '')
            nodes[index] = cabins.get(lift) or self._add_node(name, index, lift)
            if lift:
                cabins[lift] = nodes[index]
        for lane in self._lanes[name]:
            self._add_lane(nodes[lane.start], nodes[lane.end], lane.parameters)
        drawing.wall_lines += [self._line(name, wall) for wall in level.edges('walls')]
        for door in level.edges('doors'):
            drawing.door_lines.append(self._line(name, door)._replace(name=unused_name(
                door.parameters.text('name') or 'door',
                {line.name for line in drawing.door_lines})))
        for key, what in _SCENERY.items():
            for _ in level.content[key] if isinstance(level.content.get(key), list) else ():
                self._dropped.add(what)
        for index, vertex in enumerate(level.vertices):
            if vertex.name and index not in nodes:
                self._dropped.add('named vertices without a lane', vertex.name)

    def _line(self, level: str, edge: Edge) -> Line:
        return Line(level, self._point(level, edge.start), self._point(level, edge.end))

    def _add_node(self, level: str, index: int, lift: str) -> str:
        vertex = self._levels[level].vertices[index]
        parameters = vertex.parameters
        node = unused_name(vertex.name or f'{level}_{lift or index}', self.drawing.nodes)
        self.drawing.nodes[node], self._vertices[node] = self._point(level, index), vertex
        handovers = [Handover(parameters.text(key), kind) for key, kind in (
            ('pickup_dispenser', 'dispenser'), ('dropoff_ingestor', 'conveyor'))
            if parameters.text(key)]
        for handover in handovers[1:]:
            self._dropped.add('ingestors at the place of a dispenser', handover.name)
        self.drawing.node_rules[node] = NodeRules(
            level, lift, groups=frozenset({parameters.text('mutex')} - {''}),
            dock=parameters.text('dock_name'), handover=next(iter(handovers), None))
        self._note_unknown('vertex parameters', parameters, _VERTEX_KEYS)
        return node

    def _add_lane(self, a: str, b: str, parameters: Parameters) -> None:
        graph = f'graph_{parameters.number("graph_idx"):g}'
        orientation = parameters.text('orientation').lower()
        if orientation not in _DRIVES:
            raise SiteError(f'{parameters.where}: orientation is {orientation!r}: it must be '
                            'forward, backward or empty')
        speed_mps = speed_limit(f'{parameters.where}: speed_limit',
                                parameters.number('speed_limit'))
        lanes = [(a, b), (b, a)] if parameters.flag('bidirectional') else [(a, b)]
        for lane, drive in zip(lanes, _DRIVES[orientation]):
            self.drawing.streets.add(lane)
            add_rules(self.drawing.lane_rules, lane, LaneRules(
                speed_mps, frozenset((graph,)), {graph: drive} if drive else {},
                frozenset({parameters.text('mutex')} - {''})))
        self._note_unknown('lane parameters', parameters, _LANE_KEYS)

    def _note_unknown(self, what: str, parameters: Parameters, known: set[str]) -> None:
        for key, value in parameters.values.items():
            if value and key not in known:
                self._dropped.add(what, key)

    def finished(self) -> Drawing:
        """Add places, robot types and remarks, and return the drawing."""
        drawing = self.drawing
        neighbours = Counter(node for pair in set(map(frozenset, drawing.streets))
                             for node in pair)
        for node, vertex in self._vertices.items():
            kind = _kind(vertex, neighbours[node] == 1 and not drawing.at(node).lift)
            if kind:
                drawing.places[node] = kind, node
        drawing.robot_types = self._robot_types()
        stops = Counter(rules.lift for rules in drawing.node_rules.values())
        named = {node: vertex.name for node, vertex in self._vertices.items() if vertex.name}
        drawing.remarks += [text + some(names) for text, names in (
            ('waypoints that share a name are numbered: ',
             [node for node, name in named.items() if node != name]),
            ('named waypoints on through lanes are nodes, not places (use --kind to send robots '
             'there): ', [node for node in named if node not in drawing.places]),
            ('lifts with lanes on fewer than two levels are omitted: ',
             [lift for lift in self._lifts if stops[lift] < 2])) if names]
        drawing.remarks += self._dropped.remarks()
        return drawing

    def _robot_types(self) -> Dict[str, RobotType]:
        """Return a type for each graph, for the robots that are spawned on that graph alone."""
        graphs: Dict[str, set[str]] = {}
        for lane, rules in self.drawing.lane_rules.items():
            for node in lane:
                graphs.setdefault(node, set()).update(rules.types or ())
        types = {}
        for graph in sorted(set().union(*graphs.values())):
            robots = {vertex.parameters.text('spawn_robot_name')
                      for node, vertex in self._vertices.items() if graphs[node] == {graph}}
            types[graph] = RobotType((*sorted(robots - {''}), f'{graph}_*'))
        return types


def _kind(vertex: Vertex, is_dead_end: bool) -> Optional[str]:
    parameters = vertex.parameters
    if parameters.flag('is_charger'):
        return 'charger'
    if parameters.text('dropoff_ingestor'):
        return 'station'
    if parameters.text('pickup_dispenser'):
        return 'storage'
    if parameters.flag('is_parking_spot'):
        return 'parking'
    is_goal = vertex.name and (is_dead_end or parameters.flag('is_holding_point'))
    return 'station' if is_goal or parameters.text('dock_name') else None
