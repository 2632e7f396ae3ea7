# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an import of an occupancy map could not do, in words and in its picture."""

from typing import List, Literal, NamedTuple, Optional, Sequence, Tuple, TYPE_CHECKING

if TYPE_CHECKING:
    from matplotlib.axes import Axes

Point = Tuple[float, float]
_COLORS = {'rack': '#e65100', 'room': '#00838f'}
_RED = '#c62828'
_CAPTIONS_MAX = 12


class Finding(NamedTuple):
    """
    A problem and its remedy.

    at, outlines: where [m; map frame]. place: the refused one. move_to: where that has room.
    """

    kind: Literal['place', 'room', 'door', 'rack', 'lane', 'fleet']
    at: Optional[Point]
    text: str
    remedy: str
    outlines: Tuple[Tuple[Point, ...], ...] = ()
    place: Optional[str] = None
    move_to: Optional[Point] = None


def coordinates(point: Point) -> str:
    """Return a point as messages give it."""
    return f'({point[0]:.2f}, {point[1]:.2f})'


def numbered(findings: Sequence[Finding]) -> List[str]:
    """Return a line for each finding, with its number in the picture."""
    return [f'[{number}] {finding.text}: {finding.remedy}'
            for number, finding in enumerate(findings, 1)]


def captions(findings: Sequence[Finding]) -> List[str]:
    """Return the lines below a picture: the first findings."""
    lines = numbered(findings)
    if len(lines) > _CAPTIONS_MAX:
        lines[_CAPTIONS_MAX:] = [f'... and {len(lines) - _CAPTIONS_MAX} more']
    return lines


def draw_findings(axes: 'Axes', findings: Sequence[Finding]) -> None:
    """Mark findings with their numbers, and with the names of refused places."""
    for number, finding in enumerate(findings, 1):
        color = _COLORS.get(finding.kind, _RED)
        label = f'{number} {finding.place}' if finding.place else str(number)
        for outline in finding.outlines:
            axes.fill(*zip(*outline), color=color, alpha=0.3, linewidth=0, zorder=0)
        if finding.at is not None:
            axes.plot(*finding.at, 'x', color=color, zorder=5)
            axes.annotate(label, finding.at, xytext=(6, 6), textcoords='offset points',
                          color='white', fontsize=8, zorder=5, parse_math=False,
                          bbox={'boxstyle': 'round,pad=0.2', 'color': color})
