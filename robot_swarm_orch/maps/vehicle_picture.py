# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws a valid site's headings, no-turn nodes, lane orientations and docks onto its picture."""

from cmath import rect
from math import pi
from typing import Iterable, Sequence, TYPE_CHECKING

from robot_swarm_orch.site import Site

if TYPE_CHECKING:
    from matplotlib.axes import Axes

_ARROW_M, _ASIDE_M = 1.0, 0.3


def draw_vehicle_rules(axes: 'Axes', site: Site) -> None:
    """Draw the rules of all robot types, including the orientations that the loader derived."""
    from matplotlib.collections import LineCollection

    def lines(label: str, color: str, found: Iterable[Sequence[complex]], width: float) -> None:
        paths = [[(point.real, point.imag) for point in line] for line in dict.fromkeys(found)]
        if paths:
            axes.add_collection(LineCollection(paths, colors=color, linewidths=width, zorder=3,
                                               label=label))

    def beside(a: int, b: int) -> Sequence[complex]:
        """Return an arrow to the right of a directed lane."""
        way = (at[b] - at[a]) / abs(at[b] - at[a])
        return _arrow(0.5 * (at[a] + at[b]) - way * (0.5 * _ARROW_M + 1j * _ASIDE_M), way)

    at, rules = [complex(*point) for point in site.xy.tolist()], site.driving.values()
    offsets = [item for one in rules for item in one.offsets.items()]
    lines('heading', '#000000', (_arrow(at[node], rect(1.0, heading.yaw_rad))
                                 for one in rules for node, heading in one.headings.items()), 1.2)
    lines('driven backwards', '#ad1457',
          (beside(*lane) for lane, offset in offsets if offset == pi), 1.2)
    lines('driven sideways', '#00838f',
          (beside(*lane) for lane, offset in offsets if offset not in (0.0, pi)), 1.2)
    lines('only without a load', '#6a1b9a',
          ((at[a], at[b]) for one in rules for a, b in one.empty_only), 3.0)
    lines('docking path', '#ef6c00',
          (_dock(complex(*dock.start_m), complex(*dock.way_m)) for dock in site.docks.values()),
          2.0)
    fixed = sorted({node for one in rules for node in one.fixed_yaws})
    if fixed:
        axes.scatter(site.xy[fixed, 0], site.xy[fixed, 1], s=130, marker='s', facecolors='none',
                     edgecolors='#000000', zorder=3, label='no turning')


def _arrow(start: complex, way: complex) -> Sequence[complex]:
    return tuple(start + way * _ARROW_M * point
                 for point in (0.0, 1.0, 0.75 + 0.13j, 1.0, 0.75 - 0.13j))


def _dock(start: complex, way: complex) -> Sequence[complex]:
    """Return the docking path, with a bar across its end."""
    across = 0.3j * (way / abs(way) if way else 1.0)
    return start, start + way, start + way + across, start + way - across
