# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Derives streets from an occupancy grid, as Nav2's map server reads it (`map_file.py`).

Lanes are laid along the walls, however the building stands in the picture, and keep footprint and
errors away from all that is not known to be free (`lane_extraction.py`). Of parts that do not hang
together one is kept: the one that somebody points into, or else the largest, but not the
surroundings of a building in a drawn plan.
"""

from dataclasses import replace
from math import ceil, cos, hypot, radians, sin
from typing import Optional, Tuple

import numpy as np
from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.lane_extraction import parts, roadmap
from robot_swarm_orch.maps.map_file import Floor, PIXELS_MAX, read_floor
from scipy.spatial import cKDTree

__all__ = ['draw_floor', 'Floor', 'read_floor']

_STEP_M = 0.05  # lanes are tried at such distances, if pixels are not larger
_NODES_MAX = 300_000
_TURNED_GAIN = 0.8  # a roadmap along the walls is preferred if it has this share of the nodes
_BUILDING = 0.05  # a closed part with so large a share of its surroundings' nodes is a building
_WALL_DOTS = 20_000  # as many dots tell how walls run
_FLOOR_DOTS = 200_000  # as many dots tell how much of the floor is reached


class _Layout:
    """Nodes and streets on a floor: a mesh of cells over it, parallel to the walls."""

    def __init__(self, floor: Floor, turn_rad: float, spacing_m: float, radius_m: float,
                 ahead_m: float):
        """Lay streets over a floor; see `draw_floor`."""
        self.floor, self._turn = floor, (cos(turn_rad), sin(turn_rad))
        self.step_m = floor.resolution_m * max(1, int(_STEP_M / floor.resolution_m + 1e-9))
        wide, high = floor.size_m
        c, s = map(abs, self._turn)
        self._columns = int((c * wide + s * high) / self.step_m + 1e-9)
        self._rows = int((s * wide + c * high) / self.step_m + 1e-9)
        need(self._columns * self._rows <= 3 * PIXELS_MAX, f'a floor of {wide:.0f} x {high:.0f} m '
             'is too large: crop the image, or check the resolution')
        # Between cells a robot may be half a diagonal off their middles, and so in a pixel.
        need_m = hypot(radius_m + hypot(0.5, 0.5) * floor.resolution_m,
                       hypot(0.5, 0.5) * self.step_m)
        cells, self.streets = roadmap(self._usable(need_m, max(0.0, ahead_m - radius_m)),
                                      ceil(spacing_m / self.step_m - 1e-9))
        self.cells = np.asarray(cells, dtype=int).reshape(-1, 2)
        self.points = np.stack(self._points(*self.cells.T), axis=1)
        self.part = parts(len(cells), self.streets)

    def _usable(self, side_m, more_m):
        """Return the cells with `more_m` to spare all round, or along a narrow passage."""
        import cv2
        room_m = self.floor.room_m()
        usable = self._sampled(room_m >= side_m + more_m)
        if not more_m:
            return usable
        passable = self._sampled(room_m >= side_m).view(np.uint8)
        reach = ceil(more_m / self.step_m)
        along, across = np.ones((1, 2 * reach + 1), 'u1'), np.ones((2 * reach + 5, 1), 'u1')
        return usable | np.logical_or(*(
            cv2.erode(passable, one) > cv2.dilate(usable.view(np.uint8), two)
            for one, two in ((along, across), (along.T, across.T))))

    def _points(self, column, row):
        """Return x and y of cells in the floor's own frame [m]."""
        along = (column - 0.5 * (self._columns - 1)) * self.step_m
        up = (row - 0.5 * (self._rows - 1)) * self.step_m
        (c, s), (wide, high) = self._turn, self.floor.size_m
        return c * along - s * up + 0.5 * wide, s * along + c * up + 0.5 * high

    def _sampled(self, pixels):
        """Return what pixels say at each cell, (rows, columns); False outside of the picture."""
        columns = np.arange(self._columns)
        if not self._turn[1]:  # not turned: whole rows and columns of pixels are cells
            row, column = self.floor.pixels(self._points(columns, 0)[0],
                                            self._points(0, np.arange(self._rows))[1])
            return pixels[row[:, None], column]
        result = np.zeros((self._rows, self._columns), dtype=bool)
        for row in range(self._rows):
            result[row] = self.floor.at(pixels, *self._points(columns, row))
        return result

    @property
    def largest(self) -> int:
        """Return how many nodes the largest part has."""
        return int(np.bincount(self.part).max()) if len(self.part) else 0


def draw_floor(floor: Floor, spacing_m: float, radius_m: float,
               inside: Optional[Tuple[float, float]] = None, ahead_m: float = 0.0) -> Drawing:
    """
    Return streets over a floor.

    spacing_m: between neighbouring nodes, or more. radius_m: of the robot with its errors; a
    street keeps this far from what is not free. inside: a point [m; map frame] of the part to
    take. ahead_m: the distance from walls that robots drive towards, if larger.
    Raises SiteError where nothing fits.
    """
    area_m2 = float(np.count_nonzero(floor.free)) * floor.resolution_m ** 2
    need(area_m2 < _NODES_MAX * spacing_m ** 2, f'{area_m2:.0f} m2 of free floor would need about '
         f'{area_m2 / spacing_m ** 2:.0f} nodes: check the resolution ({floor.resolution_m:g} m '
         'per pixel), or use a larger --spacing')
    floor = replace(floor, free=floor.drivable)
    layout, turn_rad = _Layout(floor, 0.0, spacing_m, radius_m, ahead_m), turn_of_walls(floor)
    if abs(turn_rad) > radians(0.5):
        turned = _Layout(floor, turn_rad, spacing_m, radius_m, ahead_m)
        if turned.largest > _TURNED_GAIN * layout.largest:
            layout = turned
    need(layout.streets, f'a robot with a radius of {radius_m:.2f} m fits nowhere on this floor: '
         'check the resolution, the footprint radius and the pose error')
    drawing = Drawing(walls=floor.walls)
    chosen = layout.part == _chosen(layout, inside, drawing.remarks)
    column, row = layout.cells.T // ceil(spacing_m / layout.step_m - 1e-9)
    names = [f'n{x}_{y}' for x, y in zip(column.tolist(), row.tolist())]
    x, y = floor.to_map(*layout.points.T)
    drawing.nodes = {names[node]: (float(x[node]), float(y[node]))
                     for node in np.lexsort((row, column)).tolist() if chosen[node]}
    streets = [street for street in layout.streets if chosen[street[0]]]
    drawing.streets = {(names[one], names[two])
                       for a, b in streets for one, two in ((a, b), (b, a))}
    drawing.remarks += [
        f'{len(drawing.nodes)} nodes, at least {spacing_m:g} m apart; all lanes are two-way: make '
        'them one-way where you can',
        f'{_unreached(layout, streets, spacing_m):.0%} of the free floor is farther than '
        f'{spacing_m:g} m from any lane']
    return drawing


def turn_of_walls(floor: Floor) -> float:
    """Return by how much the walls are turned against the picture's edges, within 45 deg [rad]."""
    import cv2
    edges = cv2.morphologyEx(floor.free.view(np.uint8), cv2.MORPH_GRADIENT,
                             np.ones((2, 2), np.uint8))
    rows, columns = np.nonzero(edges)
    if not len(rows):
        return 0.0
    some = slice(None, None, len(rows) // _WALL_DOTS + 1)
    x, y = columns[some] * floor.resolution_m, rows[some] * -floor.resolution_m

    def sharpness(turn_rad, wide_m):
        """Return how unevenly the dots lie in strips of a width: along walls, few strips."""
        c, s, total = cos(turn_rad), sin(turn_rad), 0
        for across in (c * x + s * y, c * y - s * x):
            strips = np.bincount(((across - across.min()) / wide_m).astype(int))
            total += int(strips @ strips)
        return total
    coarse = max(range(-45, 45), key=lambda deg: sharpness(radians(deg), 0.3))
    return max((radians(coarse + tenth / 10.0) for tenth in range(-10, 11)),
               key=lambda turn_rad: sharpness(turn_rad, 0.1))


def _chosen(layout, inside, remarks):
    """Return the number of the part to keep, and remark on what is left out."""
    sizes = np.bincount(layout.part)
    if inside is not None:
        return layout.part[_seen_from(layout, inside)]
    chosen = int(sizes.argmax())
    others = np.where(np.arange(len(sizes)) == chosen, 0, sizes)
    if others.max() >= _BUILDING * sizes[chosen] and _is_around(layout, chosen):
        chosen = int(others.argmax())
        remarks.append('the floor around the building reaches the edges of the image and is '
                       'omitted: --inside X,Y selects another part')
    elif len(sizes) > 1:
        remarks.append(f'{sizes.sum() - sizes[chosen]} nodes are omitted: no route leads from '
                       'them to the rest; --inside X,Y selects another part')
    return chosen


def _seen_from(layout, inside):
    """Return the nearest node to a point [m; map frame] that no wall hides from it."""
    floor, at = layout.floor, np.asarray(layout.floor.from_map(*inside))
    where = f'--inside {inside[0]:g},{inside[1]:g}'
    need(floor.at(floor.free, *at), f'{where} is not on free floor in this map')
    away_m = np.hypot(*(layout.points - at).T)
    for node in np.argsort(away_m).tolist():
        count = int(away_m[node] / floor.resolution_m * 2.0) + 2
        if floor.at(floor.free, *np.linspace(at, layout.points[node], count).T).all():
            return node
    need(False, f'{where}: no robot of this size fits there')


def _is_around(layout, part):
    """Return whether nothing lies between a part and any of the four edges of the picture."""
    free, points = layout.floor.free, layout.points[layout.part == part]
    rows, columns = layout.floor.pixels(*points.T)
    left, right, top, bottom = (columns.argmin(), columns.argmax(), rows.argmin(), rows.argmax())
    return bool(free[rows[left], :columns[left]].all() and free[rows[right], columns[right]:].all()
                and free[:rows[top], columns[top]].all()
                and free[rows[bottom]:, columns[bottom]].all())


def _connected(floor, point):
    """Return the free pixels that hang together with a point's, (rows, columns) of bool."""
    import cv2
    row, column = floor.pixels(*point)
    seen = np.zeros([size + 2 for size in floor.free.shape], np.uint8)
    cv2.floodFill(floor.free.view(np.uint8), seen, (int(column), int(row)), 1,
                  flags=4 | cv2.FLOODFILL_MASK_ONLY)
    return seen[1:-1, 1:-1] == 1


def _unreached(layout, streets, reach_m):
    """
    Return the share of the free floor that is farther than that from all of these streets.

    What walls part from them does not count, such as the surroundings of a building.
    """
    floor, pairs = layout.floor, np.asarray(streets)
    one, two = layout.points[pairs[:, 0]], layout.points[pairs[:, 1]]
    count = int(np.hypot(*(two - one).T).max() / reach_m * 4.0) + 2
    dots = np.concatenate([one + part * (two - one) for part in np.linspace(0.0, 1.0, count)])
    free = _connected(floor, one[0])
    every = ceil((np.count_nonzero(free) / _FLOOR_DOTS) ** 0.5)
    rows, columns = np.nonzero(free[::every, ::every])
    away_m, _ = cKDTree(dots).query(np.stack(floor.middles(rows * every, columns * every), axis=1),
                                    distance_upper_bound=reach_m)
    return float(np.isinf(away_m).mean())
