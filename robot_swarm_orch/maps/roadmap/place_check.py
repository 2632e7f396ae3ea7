# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks whether a robot has room at a place, and proposes a position where it has."""

from typing import Callable, Dict, Iterable, Optional

import numpy as np
from robot_swarm_orch.maps.findings import coordinates, Finding, Point
from robot_swarm_orch.maps.roadmap.obstacles import Obstacles
from robot_swarm_orch.maps.roadmap.space import lengths, Space
from robot_swarm_orch.site.narrow import NARROW_GAP_M

_MOVE_MAX_M, _MOVE_STEP_M = 2.0, 0.1
_SPARE_M = 0.02


def refusal(name: str, at: Point, reason: str, remedy: str) -> Finding:
    """Return the finding on a place that is left out."""
    return Finding('place', at, f'{name} at {coordinates(at)} is left out, because {reason}',
                   remedy, place=name)


def has_room(space: Space, at: Point, others: Dict[str, Point]) -> bool:
    """Return whether a robot can stand at a point, while others stand at theirs."""
    apart_m = lengths(np.reshape(list(others.values()), (-1, 2)) - at)
    return bool(space.room_m(space.from_map(at)) >= space.ahead_m
                and (apart_m >= space.gap_m).all())


def why_no_room(obstacles: Obstacles, name: str, at: Point, others: Dict[str, Point]) -> Finding:
    """Return the finding on a place for which `has_room` is false."""
    space, floor = obstacles.space, obstacles.floor
    if not all(0.0 <= value < size for value, size in zip(floor.from_map(*at), floor.size_m)):
        return refusal(name, at, 'it is outside the map', 'give it in meters, in the map frame')
    if under := obstacles.under(at):
        reason = f'it is on {under}'
    elif not has_room(space, at, {}):
        what, _, away_m, needed_m = obstacles.worst(at)
        needed_m += space.ahead_m - space.side_m
        parts = (f'its radius and {NARROW_GAP_M:g} m' if needed_m < space.wide.side_m
                 else 'radius, pose error and lidar margin')
        reason = (f'it is {min(away_m, needed_m - 0.01):.2f} m from {what}, and a robot needs '
                  f'{needed_m:.2f} m ({parts})')
    else:
        apart_m = lengths(np.array(list(others.values())) - at)
        reason = (f'it is {apart_m.min():.2f} m from {list(others)[apart_m.argmin()]}, and two '
                  f'robots need more than {space.gap_m:.2f} m')
    return refusal(name, at, reason, 'move it to open floor')


def better_position(space: Space, at: Point, taken: Iterable[Point],
                    is_reached: Callable[[Point], bool]) -> Optional[Point]:
    """Return the nearest position with room that robots get to, and that is behind no wall."""
    # Round positions survive the editor's grid.
    targets = (np.round(at, 1) + _disc(_MOVE_MAX_M, _MOVE_STEP_M)).round(1)
    points = np.array([space.from_map(target) for target in targets])
    fits = space.room_m(points) >= space.ahead_m + _SPARE_M
    for other in taken:
        fits &= lengths(targets - other) >= space.gap_m + _SPARE_M
    for x, y in targets[fits].tolist():
        if is_reached((x, y)) and not _is_behind_wall(space, at, (x, y)):
            return x + 0.0, y + 0.0
    return None


def _is_behind_wall(space: Space, start: Point, end: Point) -> bool:
    """Return whether a line leaves the free floor; it may begin in a wall."""
    floor = space.floor
    line = np.linspace(start, end, 2 + int(2.0 * _MOVE_MAX_M / floor.resolution_m))
    is_free = floor.at(floor.free, *floor.from_map(line[:, 0], line[:, 1]))
    return not is_free[is_free.argmax():].all()


def _disc(radius_m: float, step_m: float) -> np.ndarray:
    """Return offsets that fill a disc, the shortest first."""
    steps = np.arange(-int(radius_m / step_m), int(radius_m / step_m) + 1) * step_m
    offsets: np.ndarray = np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    offsets = offsets[lengths(offsets) <= radius_m]
    return offsets[np.argsort(lengths(offsets), kind='stable')]
