# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Explains why robots cannot get from a roadmap to a place or a room."""

from dataclasses import replace
from functools import cached_property
from math import dist
from typing import Callable, Dict, List, Optional, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.findings import coordinates, Finding, Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.roadmap.floor_parts import FloorParts, WidestWays
from robot_swarm_orch.maps.roadmap.obstacles import KEEP_OUT, Obstacles, RACK, UNMAPPED
from robot_swarm_orch.maps.roadmap.place_check import refusal
from robot_swarm_orch.maps.roadmap.space import lengths, Space
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.narrow import NARROW_GAP_M

_SLIT_M = 0.12  # half the width of an opening that is no door
_ROOM_MIN_M2 = 1.5  # of floor that a robot's center can use
_SAMPLES_MAX = 4000  # pixels of a mask
_REMEDIES = {RACK: 'if robots may drive there, pass --no-racks',
             KEEP_OUT: 'make that area smaller',
             UNMAPPED: 'map that floor, or paint it white in the map image if it is free'}


def blocking(space: Space, name: str, at: Point, others: Sequence[str]) -> Finding:
    """Return the finding on a place that leaves no room for the lanes to other places."""
    return refusal(name, at, f'it or its lanes would block the way to {some(others)}',
                   'move one of them away from doors and narrow aisles; lanes stay '
                   f'{space.gap_m:.2f} m from a place')


class Access:
    """The ways from a roadmap to the rest of the floor."""

    def __init__(self, obstacles: Obstacles, nodes: np.ndarray,
                 measure: Callable[[Floor], Space]):
        """Start from these points of the space. measure: makes such a space of another floor."""
        self._obstacles, self._space = obstacles, obstacles.space
        self._nodes, self._measure = nodes, measure
        self._parts = FloorParts(self._space)
        self._reached = self._parts.around(nodes)
        self._inside = np.isin(self._parts.labels, list(self._reached))
        self._without_mask: Dict[str, Tuple[FloorParts, Set[int]]] = {}
        self._inner_ways: Optional[WidestWays] = None

    def reaches(self, at: Point) -> bool:
        """Return whether the walls let a robot get from the roadmap to a point."""
        return self._parts.at(at) in self._reached

    def refusal(self, name: str, at: Point, places: Dict[str, Point]) -> List[Finding]:
        """Return why no lane leads to a place, and any door. places: those of the roadmap."""
        if self.reaches(at):
            return [refusal(name, at, *self._why_no_lanes(at, places))]
        reason, remedy, door = self._barrier(at)
        return [refusal(name, at, reason, remedy), *([door] if door else [])]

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
            at = space.to_map(np.array([left + column, top + row]) * space.step_m)
            outline = cv2.approxPolyDP(cv2.findContours(
                cells.view(np.uint8), cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0][0], 2.0, True)
            reason, remedy, _ = self._barrier(at)
            found.append(Finding(
                'room', at, f'robots cannot reach the floor around {coordinates(at)}, because '
                f'{reason}', remedy,
                (tuple(map(space.to_map, (outline[:, 0] + (left, top)) * space.step_m)),)))
        return found

    def _why_no_lanes(self, at: Point, places: Dict[str, Point]) -> Tuple[str, str]:
        """Return reason and remedy for a point that a robot could get to, but no lane does."""
        space = self._space
        points = {name: space.from_map(point) for name, point in places.items()}
        if self._inner_ways is None:
            self._inner_ways = WidestWays(space, self._junction_cells([*points.values()]),
                                          self._inside)
        way = self._inner_ways.way(at)
        # The way begins at a node, which keeps its distance from the places around it.
        others = [name for name, point in points.items()
                  if (lengths(way - point) < space.gap_m - 2.0 * space.step_m).any()]
        if others:
            return (f'the way to it leads past {some(others)}, and lanes stay {space.gap_m:.2f} m '
                    'from a place', 'move or delete what is in the way; missing parking places '
                    'are added elsewhere')
        spot = self._inner_ways.narrowest(at)
        return (f'lanes with nodes {space.gap_m:.2f} m apart do not fit into the way to it'
                + (f', which is tightest at {coordinates(spot)}' if spot else ''),
                'move it to more open floor, or draw its lane by hand')

    def _junction_cells(self, places: Sequence[np.ndarray]) -> np.ndarray:
        """Return the cells of the nodes that are no places; of all nodes, if there are none."""
        is_place = np.zeros(len(self._nodes), bool)
        for point in places:
            is_place |= lengths(self._nodes - point) < self._space.step_m
        nodes = self._nodes if is_place.all() else self._nodes[~is_place]
        columns, rows = (nodes / self._space.step_m).round().astype(int).T
        cells = np.zeros_like(self._inside)
        cells[rows.clip(0, len(cells) - 1), columns.clip(0, cells.shape[1] - 1)] = True
        return cells

    def _barrier(self, at: Point) -> Tuple[str, str, Optional[Finding]]:
        """Return what cuts a point off, the remedy, and the finding on a door that does."""
        floor = self._obstacles.floor
        for what, mask, lifted in ((RACK, self._racks, floor),
                                   (KEEP_OUT, floor.keep_out, replace(floor, keep_out=None))):
            if mask is not None and mask.any() and self._reaches_without(what, lifted, at):
                spot = self._most_in_the_way(mask, at)
                return f'{what} at {coordinates(spot)} closes the way', _REMEDIES[what], None
        if spot_of_door := self._outward_ways.narrowest(at):
            door = self._door(spot_of_door)
            return door.text, door.remedy, door
        return ('walls or unmapped floor cut it off from the lanes',
                'map the way with its doors open, or erase a closed door from the map image', None)

    @cached_property
    def _racks(self) -> Optional[np.ndarray]:
        masked, own = self._space.floor.keep_out, self._obstacles.floor.keep_out
        return masked if masked is None or own is None else masked & ~own

    def _reaches_without(self, what: str, lifted: Floor, at: Point) -> bool:
        """Return whether robots would get to a point on a floor that lacks a mask."""
        if what not in self._without_mask:
            parts = FloorParts(self._measure(lifted))
            reached = {parts.at(self._space.to_map(node)) for node in self._nodes} - {0}
            self._without_mask[what] = parts, reached
        parts, reached = self._without_mask[what]
        return parts.at(at) in reached

    def _most_in_the_way(self, mask: np.ndarray, at: Point) -> Point:
        """Return the pixel of a mask that is nearest to both the roadmap's floor and a point's."""
        import cv2
        space, floor = self._space, self._obstacles.floor
        rows, columns = mask.nonzero()
        every = 1 + len(rows) // _SAMPLES_MAX
        spots = np.column_stack(floor.to_map(*floor.middles(rows[::every], columns[::every])))
        points = np.array([space.from_map(spot) for spot in spots])
        # Squares favor the middle of the barrier.
        costs = sum(space.at(cv2.distanceTransform((~cells).view(np.uint8), cv2.DIST_L2, 3),
                             points) ** 2
                    for cells in (self._inside, self._parts.labels == self._parts.at(at)))
        x, y = spots[np.argmin(costs)].tolist()
        return x, y

    @cached_property
    def _outward_ways(self) -> WidestWays:
        import cv2
        space = self._space
        interior = cv2.erode(self._inside.view(np.uint8), np.ones((3, 3), np.uint8)) > 0
        is_open = space.wide.grid > max(_SLIT_M, space.step_m / 2.0)
        return WidestWays(space, self._inside, is_open & ~interior)

    def _door(self, at: Point) -> Finding:
        """Return how wide a passage is, and how wide it must be between what bounds it."""
        space, one = self._space, self._obstacles.worst(at)
        two = self._obstacles.worst(at, opposite_of=one.at)
        needed_m = one.needed_m + two.needed_m
        width_m = max(dist(one.at, two.at), 2.0 * min(one.away_m, two.away_m))
        width_m = min(width_m, needed_m - 0.01)
        text = (f'the passage at {coordinates(at)} leaves {width_m:.2f} m, and a robot needs '
                f'{needed_m:.2f} m')
        unseen = [side.what for side in (one, two) if side.needed_m > space.side_m]
        if unseen:
            text += f' beside {unseen[0]}, which its lidar cannot steer by'
        remedies = [_REMEDIES[what] for what in (*unseen, one.what, two.what) if what in _REMEDIES]
        if space is space.wide and width_m >= 2.0 * (space.radius_m + NARROW_GAP_M):
            remedies.append('pass --places, which lays narrow lanes')
        remedies.append('clear it on site and in the map, or use smaller robots')
        return Finding('door', at, text, remedies[0])
