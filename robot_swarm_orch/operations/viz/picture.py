# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Draws a stage and a grid map into an image file, from above, at true scale, as RViz shows them.

Colours of the grid are those of RViz's Map display in its `map` scheme. Needs matplotlib.
"""

from math import cos, sin
from pathlib import Path
from typing import Iterable, Optional, Tuple

import numpy as np
from robot_swarm_orch.operations.viz.labels import box_of
from robot_swarm_orch.operations.viz.shapes import Grid, Kind, Shape
from robot_swarm_orch.util.plotting import pyplot

MAP_ALPHA = 0.35  # as in config/fleet.rviz
BACKGROUND = (0.96, 0.97, 0.98)
_UNKNOWN_RGB = (0x70, 0x89, 0x86)
_MARGIN_M = 1.0
_PIXELS_PER_INCH, _POINTS_PER_INCH = 100.0, 72.0
_FONT = 0.75  # font size per text height, at which a text is about as wide as in RViz
# Outlines of size 1. An arrow has RViz's proportions: a head of 0.23 of the length, twice as wide.
_SQUARE = np.array([(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5)])
_ARROW = np.array([(0, -0.5), (0.77, -0.5), (0.77, -1), (1, 0), (0.77, 1), (0.77, 0.5), (0, 0.5)])


def draw(shapes: Iterable[Shape], grid: Optional[Grid], path: Path, width_px: int = 1600,
         bounds: Optional[Tuple[float, float, float, float]] = None) -> None:
    """
    Draw shapes, lower ones first, on the grid map into a file.

    bounds: the rectangle to show, x min, y min, x max, y max [m]; None: all that there is.
    Raises ImportError, saying what to install, where matplotlib is missing.
    """
    shapes = list(shapes)
    x0, y0, x1, y1 = bounds or extent(shapes, grid)
    plot, wide_in = pyplot(), width_px / _PIXELS_PER_INCH
    figure = plot.figure(figsize=(wide_in, wide_in * (y1 - y0) / (x1 - x0)), dpi=_PIXELS_PER_INCH)
    axes = figure.add_axes((0.0, 0.0, 1.0, 1.0), xlim=(x0, x1), ylim=(y0, y1))
    axes.set_axis_off()
    if grid is not None:
        _draw_grid(axes, grid)
    for order, shape in enumerate(shapes, 1):
        _draw_shape(axes, shape, wide_in * _POINTS_PER_INCH / (x1 - x0), color=shape.color,
                    zorder=order)
    figure.savefig(path, facecolor=BACKGROUND, pil_kwargs={'optimize': True})
    plot.close(figure)


def extent(shapes: Iterable[Shape], grid: Optional[Grid]) -> Tuple[float, float, float, float]:
    """Return the rectangle around grid and shapes, with a margin [m]."""
    points = [(shape.at[0], shape.at[1] + half * shape.size[2]) for shape in shapes
              if not shape.points for half in (-0.5, 0.5)]
    points += [corner for shape in shapes if shape.kind == Kind.TEXT
               for corner in (box_of(shape)[:2], box_of(shape)[2:])]
    points += [point[:2] for shape in shapes for point in shape.points]
    if grid is not None:
        (x0, y0), (rows, columns) = grid.origin_m, grid.cells.shape
        points += [(x0, y0), (x0 + columns * grid.resolution_m, y0 + rows * grid.resolution_m)]
    if not points:
        return 0.0, 0.0, 1.0, 1.0
    low, high = np.min(points, axis=0) - _MARGIN_M, np.max(points, axis=0) + _MARGIN_M
    return float(low[0]), float(low[1]), float(high[0]), float(high[1])


def _draw_grid(axes, grid):
    """Draw the map as RViz does: free is white, occupied black, unknown a greyish green."""
    shade = 255 - 255 * np.clip(grid.cells, 0, 100).astype(int) // 100
    image = np.repeat(shade[:, :, None], 3, axis=2).astype(np.uint8)
    image[grid.cells < 0] = _UNKNOWN_RGB
    (x0, y0), (rows, columns) = grid.origin_m, grid.cells.shape
    axes.imshow(image, origin='lower', alpha=MAP_ALPHA, interpolation='nearest', aspect='auto',
                extent=(x0, x0 + columns * grid.resolution_m,
                        y0, y0 + rows * grid.resolution_m), zorder=0)


def _draw_shape(axes, shape, points_per_m, **style):
    """Draw one shape; matplotlib measures lines and fonts in points."""
    from matplotlib.collections import LineCollection, PolyCollection
    from matplotlib.patches import Ellipse
    points, width = np.reshape(shape.points, (-1, 3))[:, :2], shape.size[0] * points_per_m
    if shape.kind == Kind.TEXT:
        axes.text(*shape.at[:2], shape.text, ha='center', va='center', clip_on=True,
                  fontsize=shape.size[2] * points_per_m * _FONT, **style)
    elif shape.kind == Kind.CYLINDER:
        axes.add_patch(Ellipse(shape.at[:2], *shape.size[:2], linewidth=0, **style))
    elif shape.kind == Kind.LINE_STRIP:
        axes.plot(*points.T, linewidth=width, solid_joinstyle='miter', **style)
    elif shape.kind == Kind.LINE_LIST:
        axes.add_collection(LineCollection(list(points.reshape(-1, 2, 2)), linewidths=width,
                                           capstyle='butt', **style))
    else:
        corners = (_ARROW if shape.kind == Kind.ARROW else _SQUARE) * shape.size[:2]
        c, s = cos(shape.yaw_rad), sin(shape.yaw_rad)
        polygons = (points[:, None] + corners if shape.kind == Kind.DOTS
                    else [shape.at[:2] + corners @ ((c, s), (-s, c))])
        axes.add_collection(PolyCollection(polygons, linewidths=0, **style))
