# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The rows of a `building.yaml`, checked: vertices, and the edges between them."""

from pathlib import Path
from typing import Dict, List, NamedTuple, Tuple

from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.graph.rules import Point
from robot_swarm_orch.maps.graph.values import finite, flag
from robot_swarm_orch.maps.json_files import normal, point_of
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.yaml_files import read_yaml

_NAMES = dict.fromkeys(('name', 'mutex', 'dock_name', 'lift_cabin', 'pickup_dispenser',
                        'dropoff_ingestor', 'spawn_robot_name'), str)
_EDGES = [(None, None, _NAMES)]
_FORM = {
    'reference_level_name': str, 'graphs': {...: {'name': str}},
    'lifts': {...: {'reference_floor_name': str, 'level_doors': {}}},
    'levels': {...: {'vertices': [(None, None, None, str, _NAMES)], 'lanes': _EDGES,
                     'doors': _EDGES, 'fiducials': [(None, None, str)]}}}


class Parameters(NamedTuple):
    """The parameters of a row, without the codes of their types."""

    where: str
    values: Document

    def text(self, key: str) -> str:
        """Return a name, '' if there is none."""
        value = self.values.get(key)
        return '' if value is None else normal(value).strip()

    def number(self, key: str) -> float:
        """Return a number, 0 if there is none."""
        return finite(f'{self.where}: {key}', self.values.get(key, 0.0))

    def flag(self, key: str) -> bool:
        """Return a flag, False if there is none."""
        return flag(f'{self.where}: {key}', self.values.get(key, False))


class Vertex(NamedTuple):
    """A point in the coordinates of its level."""

    point: Point
    name: str
    parameters: Parameters


class Edge(NamedTuple):
    """A lane, door, wall or measurement between the vertices with two indices."""

    start: int
    end: int
    parameters: Parameters


class Level:
    """One floor of the file."""

    def __init__(self, where: str, content: Json):
        """Check a level; raises SiteError."""
        self.where, self.content = where, as_mapping(where, content)
        self.elevation_m = finite(f'{where}: elevation', self.content.get('elevation', 0.0))
        self.vertices = [
            Vertex(point_of(at, *row[:2]), normal(row[3]).strip() if len(row) > 3 else '',
                   _parameters(at, row[4:])) for at, row in self._rows('vertices', 2)]
        self.fiducials = {normal(row[2]): point_of(at, *row[:2])
                          for at, row in self._rows('fiducials', 3)}

    def edges(self, key: str) -> List[Edge]:
        """Return the lanes, doors, walls or measurements."""
        found = []
        for at, row in self._rows(key, 2):
            start, end = (finite(f'{at}: a vertex index', index) for index in row[:2])
            need(all(index.is_integer() and 0 <= index < len(self.vertices)
                     for index in (start, end)),
                 f'{at}: it joins the vertices {start:g} and {end:g}, but the level has the '
                 f'vertices 0 to {len(self.vertices) - 1}')
            found.append(Edge(int(start), int(end), _parameters(at, row[2:])))
        return found

    def _rows(self, key: str, least: int) -> List[Tuple[str, List[Json]]]:
        rows = self.content.get(key) or []
        need(isinstance(rows, list), f'{self.where}: {key} must be a list')
        found = [(f'{self.where}: {key}[{index}]', row) for index, row in enumerate(rows)]
        for at, row in found:
            need(isinstance(row, list) and len(row) >= least,
                 f'{at}: it must be a list of at least {least} values')
        return found


def read_document(path: Path) -> Tuple[Document, Dict[str, Level]]:
    """Return the content of a file, and its levels in the file's order."""
    content = read_yaml(path, 'building map', _FORM)
    levels = content.get('levels') if isinstance(content, dict) else None
    need(isinstance(levels, dict) and bool(levels),
         f'{path}: this is not an Open-RMF building map: it has no `levels`')
    return content, {str(name): Level(f'{path}: level {name}', level)
                     for name, level in content['levels'].items()}


def as_mapping(where: str, value: Json) -> Document:
    """Return a mapping, an empty one for nothing; raises SiteError."""
    need(not value or isinstance(value, dict), f'{where} must be a mapping, key: value')
    return value or {}


def _parameters(where: str, rest: List[Json]) -> Parameters:
    need(len(rest) <= 1, f'{where}: it has too many values: numbers need decimal points')
    values = as_mapping(f'{where}: its parameters', rest[0] if rest else None)
    for key, value in values.items():
        need(not isinstance(value, list) or len(value) == 2,
             f'{where}: {key} must be [type, value], and numbers need decimal points')
    return Parameters(where, {key: value[1] if isinstance(value, list) else value
                              for key, value in values.items()})
