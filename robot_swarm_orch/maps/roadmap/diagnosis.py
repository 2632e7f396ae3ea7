# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Explains why a place cannot be used, and which rooms robots cannot get into."""

from typing import Dict, List, Optional, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.findings import coordinates, Finding, Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.roadmap.space import lengths, Space
from robot_swarm_orch.site.format import some
from scipy.sparse import csr_matrix
from scipy.sparse.csgraph import dijkstra

_SLIT_M = 0.12  # half the width of an opening that is no door
_ROOM_MIN_M2 = 1.5  # of floor that a robot's center can use
_MOVE_MAX_M = 2.0


def _refusal(name: str, at: Point, reason: str, remedy: str) -> Finding:
    return Finding('place', at, f'{name} at {coordinates(at)} is left out, because {reason}',
                   remedy, place=name)


def check_place(space: Space, floor: Floor, name: str, at: Point,
                others: Dict[str, Point]) -> Optional[Finding]:
    """Return why no robot can stand at a place. floor: without the suspected racks."""
    own = floor.from_map(*at)
    if not all(0.0 <= value < size for value, size in zip(own, floor.size_m)):
        return _refusal(name, at, 'it is outside the map', 'give it in meters, in the map frame')
    room_m = float(space.room_m(space.from_map(at)))
    taken = np.reshape(list(others.values()), (-1, 2))
    apart_m = lengths(taken - at)
    if room_m < space.ahead_m:
        what = _obstacle(space, floor, at, max(room_m, 0.0))
        reason = (f'it is {min(room_m, space.ahead_m - 0.01):.2f} m from {what}, and a robot '
                  f'needs {space.ahead_m:.2f} m (radius, pose error and lidar margin)'
                  if room_m > 0.0 else f'it is on {what}')
    elif (apart_m < space.gap_m).any():
        reason = (f'it is {apart_m.min():.2f} m from {list(others)[apart_m.argmin()]}, and two '
                  f'robots need more than {space.gap_m:.2f} m')
    else:
        return None
    # Round positions survive the editor's grid.
    near = np.array([space.from_map(point) for point in np.round(at, 1) + _disc(_MOVE_MAX_M, 0.1)])
    fits = space.room_m(near) >= space.ahead_m + 0.02
    for x, y in taken[apart_m < _MOVE_MAX_M + space.gap_m]:
        fits &= lengths(near - space.from_map((x, y))) >= space.gap_m + 0.02
    target = coordinates(space.to_map(near[fits.argmax()])) if fits.any() else 'open floor'
    return _refusal(name, at, reason, f'move it to {target}')


def blocking(space: Space, name: str, at: Point, others: Sequence[str]) -> Finding:
    """Return the finding on a place that leaves no room for the lanes to other places."""
    return _refusal(name, at, f'it would block the way to {some(others)}',
                    f'move it away from doors and narrow aisles; lanes stay {space.gap_m:.2f} m '
                    'from a place')


def _disc(radius_m: float, step_m: float) -> np.ndarray:
    """Return offsets that fill a disc, the shortest first."""
    steps = np.arange(-int(radius_m / step_m), int(radius_m / step_m) + 1) * step_m
    offsets: np.ndarray = np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    offsets = offsets[lengths(offsets) <= radius_m]
    return offsets[np.argsort(lengths(offsets), kind='stable')]


def _obstacle(space: Space, floor: Floor, at: Point, away_m: float) -> str:
    """Return what the nearest obstacle to a point is."""
    x, y = (floor.from_map(*at) + _disc(away_m + 2 * floor.resolution_m, floor.resolution_m / 2)).T
    for cells, what in ((floor.occupied, 'an obstacle'), (floor.keep_out, 'a keep-out area'),
                        (space.floor.keep_out, 'a suspected rack')):
        if cells is not None and floor.at(cells, x, y).any():
            return what
    return 'unmapped floor'


class FloorParts:
    """The connected parts of the floor that a robot's center can use, numbered from 1."""

    def __init__(self, space: Space):
        """Find them. labels: an array like the space's grid. boxes: OpenCV's statistics."""
        import cv2
        self._space = space
        _, self.labels, self.boxes, _ = cv2.connectedComponentsWithStats(
            (space.grid >= space.side_m).view(np.uint8))

    def around(self, points: np.ndarray) -> Set[int]:
        """Return the parts that contain some points of the space."""
        return set(self._space.at(self.labels, points).tolist()) - {0}

    def at(self, point: Point) -> int:
        """Return the part at a point of the map frame."""
        return int(self._space.at(self.labels, self._space.from_map(point)))


class Access:
    """The widest ways from the roadmap to the rest of the floor."""

    def __init__(self, space: Space, nodes: np.ndarray):
        """Search from the floor that hangs together with these points."""
        import cv2
        self._space, self._parts = space, FloorParts(space)
        self._reached = self._parts.around(nodes)
        inside = np.isin(self._parts.labels, list(self._reached))
        interior = cv2.erode(inside.view(np.uint8), np.ones((3, 3), np.uint8)) > 0
        searched = (space.grid > max(_SLIT_M, space.step_m / 2.0)) & ~interior
        self._cells = np.argwhere(searched)[:, ::-1]
        index = self._index = np.full(searched.shape, -1, np.int32)
        index[searched] = np.arange(len(self._cells))
        down, right = searched[:-1] & searched[1:], searched[:, :-1] & searched[:, 1:]
        one = np.concatenate([index[:-1][down], index[:, :-1][right]])
        two = np.concatenate([index[1:][down], index[:, 1:][right]])
        costs = space.grid[searched].astype(float) ** -6
        graph = csr_matrix((costs[one] + costs[two], (one, two)), shape=(len(costs),) * 2)
        self._before = dijkstra(graph, directed=False, indices=index[inside & searched],
                                min_only=True, return_predecessors=True)[1]

    def reaches(self, at: Point) -> bool:
        """Return whether the walls let a robot get from the roadmap to a point."""
        return self._parts.at(at) in self._reached

    def refusal(self, name: str, at: Point) -> List[Finding]:
        """Return why no lane leads to a place, and the door if that is the reason."""
        space, point = self._space, self._space.from_map(at)
        if self.reaches(at):
            return [_refusal(name, at, 'the way to it is too tight for lanes that stay '
                             f'{space.gap_m:.2f} m from other places and nodes',
                             'move it, or the places along the way, to more open floor')]
        door = self._door(point)
        if door is None:
            return [_refusal(name, at, 'walls, unmapped floor, racks or keep-out areas cut it off '
                             'from the other places', 'map the way with its doors open')]
        return [_refusal(name, at, 'the way to it is too narrow',
                         f'move it, or widen the passage at {coordinates(door[0])}'),
                self._door_finding(*door)]

    def rooms(self) -> List[Finding]:
        """Return the rooms that robots would fit in but cannot reach, each with its door."""
        import cv2
        space, found = self._space, []
        areas_m2 = self._parts.boxes[:, 4] * space.step_m ** 2
        for part in np.argsort(-areas_m2, kind='stable').tolist():
            if not part or part in self._reached or areas_m2[part] < _ROOM_MIN_M2:
                continue
            left, top, width, height, _ = self._parts.boxes[part]
            window = np.s_[top:top + height, left:left + width]
            cells = self._parts.labels[window] == part
            row, column = divmod(int((space.grid[window] * cells).argmax()), width)
            middle = np.array([left + column, top + row]) * space.step_m
            outline = cv2.approxPolyDP(cv2.findContours(
                cells.view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0][0], 2.0, True)
            at, door = space.to_map(middle), self._door(middle)
            remedy = ('map the way with its doors open' if door is None
                      else f'widen the passage at {coordinates(door[0])}')
            found.append(Finding(
                'room', at, f'robots cannot reach the floor around {coordinates(at)}',
                f'if they should, {remedy}',
                (tuple(map(space.to_map, (outline[:, 0] + (left, top)) * space.step_m)),)))
            found += [] if door is None else [self._door_finding(*door)]
        return found

    def _door(self, point: np.ndarray) -> Optional[Tuple[Point, float]]:
        """Return the narrowest spot on the way to a point, and its width."""
        way = [int(self._space.at(self._index, point))]
        while way[-1] >= 0 and self._before[way[-1]] >= 0:
            way.append(self._before[way[-1]])
        if len(way) == 1:
            return None
        points = self._cells[way] * self._space.step_m
        room_m = self._space.room_m(points)
        return self._space.to_map(points[room_m.argmin()]), 2.0 * float(room_m.min())

    def _door_finding(self, at: Point, width_m: float) -> Finding:
        floor = self._space.floor
        pixel_m = floor.resolution_m
        x, y = (floor.from_map(*at) + _disc(width_m / 2.0 + pixel_m, pixel_m / 2.0)).T
        remedy = 'clear it on site and in the map, or use smaller robots'
        if floor.keep_out is not None and floor.at(floor.keep_out, x, y).any():
            remedy = 'check the keep-out area or suspected rack beside it'
        elif floor.occupied is not None and not (
                floor.at(floor.free, x, y) | floor.at(floor.occupied, x, y)).all():
            remedy = 'if the unmapped floor beside it is free, paint it white in the map image'
        return Finding('door', at, f'the passage at {coordinates(at)} leaves {width_m:.2f} m, and '
                       f'a robot needs {2.0 * self._space.side_m:.2f} m', remedy)
