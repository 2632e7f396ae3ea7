# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds racks of which a lidar has mapped only the legs.

A frame is two neighboring legs, or one thin plate. Two equal frames that face each other enclose
a bay, unless a wall runs between them. Tables look the same, and are as much in the way.
"""

from dataclasses import replace
from typing import List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.maps.findings import coordinates, Finding, Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.util.wording import counted
from scipy.spatial import cKDTree

_LEG_M = 0.3  # the thickest leg, as a map shows it
_DEPTH_MIN_M, _DEPTH_MAX_M = 0.4, 1.5
_BAY_MAX_M, _BAY_MAX_DEPTHS = 3.0, 4.0
_TOLERANCE_M = 0.13


def without_racks(floor: Floor, places: Sequence[Point] = ()) -> Tuple[Floor, List[Finding]]:
    """Return the floor with suspected racks kept out of. A bay with a place in it stays open."""
    import cv2
    spots = {place: floor.from_map(*place) for place in places}
    bays, entered = [], []
    frames, walls = _frames_and_walls(floor)
    whole = _in_one_room(floor, walls, _bays(frames))
    at_walls = _in_one_room(floor, walls, _end_bays(floor, whole), spare_m=1.5 * _TOLERANCE_M)
    for bay in np.concatenate([whole, at_walls]).astype(np.float32):
        if not _is_empty(floor, bay):
            continue
        inside = [at for at, spot in spots.items() if cv2.pointPolygonTest(bay, spot, False) >= 0]
        entered += [Finding('rack', at, f'the place at {coordinates(at)} seems to be under a rack '
                            'or table', 'move it, unless robots fit there') for at in inside]
        if not inside:
            bays.append(bay)
    if not bays:
        return floor, entered
    mask = np.zeros_like(floor.free) if floor.keep_out is None else floor.keep_out.copy()
    for bay in bays:
        corners = np.column_stack(floor.pixels(*bay.T)[::-1]).astype(np.int32)
        cv2.fillConvexPoly(mask.view(np.uint8), corners, (1,))
    outlines = np.stack(floor.to_map(*np.array(bays, dtype=float).T)).T
    return replace(floor, keep_out=mask), [*entered, _finding(outlines)]


def _in_one_room(floor: Floor, walls: np.ndarray, bays: np.ndarray,
                 spare_m: float = 0.0) -> np.ndarray:
    """Return the bays with no wall between their middle and a leg, but for spare_m at the leg."""
    found = []
    for bay in bays:
        inwards = bay.mean(axis=0) - bay
        length_m = float(np.hypot(*inwards.T).max())
        shares = np.arange(spare_m, length_m, floor.resolution_m / 2.0) / length_m
        found.append(not floor.at(walls, *(bay + shares[:, None, None] * inwards).T).any())
    return bays[np.array(found, dtype=bool)]


def _is_empty(floor: Floor, bay: np.ndarray) -> bool:
    inside = np.linspace(np.linspace(bay[0], bay[1], 10), np.linspace(bay[3], bay[2], 10), 16)
    return bool(floor.at(floor.free, *inside[1:-1, 1:-1].T).mean() >= 0.9)


def _finding(bays: np.ndarray) -> Finding:
    x, y = bays[len(bays) // 2].mean(axis=0).tolist()
    more = f' and in {counted(len(bays) - 1, "more rectangle")}' if len(bays) > 1 else ''
    return Finding(
        'rack', (x, y),
        f'lanes avoid what looks like rack or table legs at {coordinates((x, y))}{more}',
        'cover the real racks with keep-out areas; if robots may drive there, pass --no-racks',
        tuple(tuple(map(tuple, bay)) for bay in bays.round(2).tolist()))


def _frames_and_walls(floor: Floor) -> Tuple[np.ndarray, np.ndarray]:
    """Return both ends of each frame, (N, 2, 2) [m; the floor's own frame], and wall pixels."""
    import cv2
    _, labels, boxes, _ = cv2.connectedComponentsWithStats((~floor.free).view(np.uint8))
    is_small = boxes[:, 2:4].max(axis=1) * floor.resolution_m <= _DEPTH_MAX_M
    # Thickened, so that no line slips between two pixels of a diagonal wall.
    is_wall = ~is_small.take(np.asarray(labels, dtype=int)) & ~floor.free
    walls = cv2.dilate(is_wall.view(np.uint8), np.ones((2, 2), 'u1')) > 0
    if floor.occupied is not None:  # specks of unknown floor are no legs
        is_small &= np.bincount(labels[floor.occupied], minlength=len(boxes)) > 0
    legs, frames = [], []
    for label in np.flatnonzero(is_small):
        left, top, width, height, _ = boxes[label]
        rows, columns = np.nonzero(labels[top:top + height, left:left + width] == label)
        dots = np.column_stack(floor.middles(rows + top, columns + left))
        middle, sides, degrees = cv2.minAreaRect(dots.astype(np.float32))
        if max(sides) <= _LEG_M:
            legs.append(middle)
        elif min(sides) <= _LEG_M / 2.0 and max(sides) >= _DEPTH_MIN_M:
            angle = np.radians(degrees + 90.0 * (sides[1] > sides[0]))
            half = max(sides) / 2.0 * np.array([np.cos(angle), np.sin(angle)])
            frames.append([middle - half, middle + half])
    paired = _pairs(np.reshape(legs, (-1, 2)))
    return np.concatenate([np.reshape(frames, (-1, 2, 2)), paired]), walls


def _pairs(legs: np.ndarray) -> np.ndarray:
    """Pair each leg with its nearest neighbors; the others are across an aisle."""
    pairs = cKDTree(legs).query_pairs(_DEPTH_MAX_M, output_type='ndarray')
    apart_m = np.hypot(*(legs[pairs[:, 0]] - legs[pairs[:, 1]]).T)
    pairs, apart_m = pairs[apart_m >= _DEPTH_MIN_M], apart_m[apart_m >= _DEPTH_MIN_M]
    nearest_m = np.full(len(legs), np.inf)
    np.minimum.at(nearest_m, pairs.ravel(), apart_m.repeat(2))
    return legs[pairs[apart_m <= nearest_m[pairs].max(axis=1) + _TOLERANCE_M]]


def _end_bays(floor: Floor, bays: np.ndarray) -> np.ndarray:
    """Return the further bays whose last frame stands at a wall, and so is not seen by itself."""
    if floor.occupied is None or not len(bays):
        return bays[:0]
    both = np.concatenate([bays, bays[:, ::-1]])
    following = both + (both[:, 2:].mean(axis=1) - both[:, :2].mean(axis=1))[:, None]
    steps = np.linspace(-0.5, 0.5, 7) * _TOLERANCE_M
    around = np.stack(np.meshgrid(steps, steps), axis=-1).reshape(-1, 2)
    has_legs = floor.at(floor.occupied, *(following[:, 2:, None] + around).T).any(axis=0)
    is_new = cKDTree(bays.mean(axis=1)).query(following.mean(axis=1))[0] > _DEPTH_MIN_M
    return following[has_legs.all(axis=0) & is_new]


def _bays(frames: np.ndarray) -> np.ndarray:
    """Return the corners of the rectangles that two frames form, (N, 4, 2)."""
    middle, along = frames.mean(axis=1), frames[:, 1] - frames[:, 0]
    one, two = cKDTree(middle).query_pairs(_BAY_MAX_M, output_type='ndarray').T
    other = along[two] * np.where((along[one] * along[two]).sum(axis=1) < 0, -1, 1)[:, None]
    side, across = (along[one] + other) / 2.0, middle[two] - middle[one]
    width_m = np.hypot(*across.T)
    fits = ((np.hypot(*(along[one] - other).T) <= 1.5 * _TOLERANCE_M) & (width_m >= _DEPTH_MIN_M)
            & (width_m <= _BAY_MAX_DEPTHS * np.hypot(*side.T))
            & (abs((side * across).sum(axis=1)) <= _TOLERANCE_M * width_m * np.hypot(*side.T)))
    return np.stack([frames[one, 0], frames[one, 1], middle[two] + other / 2.0,
                     middle[two] - other / 2.0], axis=1)[fits]
