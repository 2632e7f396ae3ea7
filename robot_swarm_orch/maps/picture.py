# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A site on paper as an image: streets, places, racks, and red rings around what is wrong."""

from contextlib import contextmanager
from pathlib import Path
from textwrap import fill
from typing import Dict, Iterable, Iterator, List, Optional, Sequence, Tuple, TYPE_CHECKING

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import Walls
from robot_swarm_orch.maps.findings import captions, draw_findings, Finding, Point
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.place_labels import draw_place_names
from robot_swarm_orch.maps.vehicle_picture import draw_vehicle_rules
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.changes import Changes
from robot_swarm_orch.site.curve_nodes import laid_out
from robot_swarm_orch.site.curves import is_curved, line_of
from robot_swarm_orch.site.format import nodes_of
from robot_swarm_orch.util.plotting import pyplot
from robot_swarm_orch.util.spelling import as_name

if TYPE_CHECKING:
    from matplotlib.axes import Axes

_COLOURS = {'storage': '#2e7d32', 'station': '#1565c0', 'charger': '#f9a825', 'parking': '#8e24aa'}
_NARROW_COLOR = '#e040a0'
_SIDE_IN, _DPI = 14.0, 110
_FRAME_IN, _LEGEND_IN = 0.9, 1.7  # room for the axes' labels and title, and for the legend
_LINE_IN, _LETTERS_PER_IN = 0.14, 14  # of captions
_ARROWS_MAX = 4000  # beyond this many streets arrows are only a blot


def draw_mapping(mapping: dict, path, wrong: Iterable[str] = (), title: str = '',
                 walls: Optional[Walls] = None, site: Optional[Site] = None,
                 findings: Sequence[Finding] = (), floors: Iterable[Floor] = ()) -> None:
    """
    Draw a site's mapping, checked or not, into an image file; `wrong` names nodes to mark.

    walls: the floor plan to draw behind. site: the mapping as loaded, for its headings and docks.
    floors: of its building, drawn with their masks.
    What is malformed is not drawn. Raises ImportError, saying what to install.
    """
    with _picture(path, captions(findings)) as axes:
        draw_roadmap(axes, mapping, wrong, walls, floors)
        draw_place_names(axes, _place_names(mapping), points_per_m=72.0 * _inches_per_m(axes))
        if site is not None:
            draw_vehicle_rules(axes, site)
        draw_findings(axes, findings)
        axes.set_title(title or str(mapping.get('name', '')))


@contextmanager
def _picture(path, lines: Sequence[str] = ()) -> Iterator['Axes']:
    """Provide axes, and save them in an image, with the legend beside and the lines below."""
    plots = pyplot()
    figure, axes = plots.subplots(dpi=_DPI, layout='constrained')
    yield axes
    wide_in, high_in = _inches_per_m(axes) * np.ptp([axes.get_xlim(), axes.get_ylim()], axis=1)
    wide_in, high_in = max(4.0, wide_in) + _FRAME_IN, max(2.0, high_in) + _FRAME_IN
    if axes.get_legend_handles_labels()[1]:
        axes.legend(loc='upper left', bbox_to_anchor=(1.0, 1.0))
        wide_in += _LEGEND_IN
    if lines:
        text = '\n'.join(fill(line, int(_LETTERS_PER_IN * wide_in), subsequent_indent=6 * ' ')
                         for line in lines)
        figure.supxlabel(text, x=0.01, ha='left', fontsize=8, parse_math=False)
        high_in += _LINE_IN * (text.count('\n') + 2)
    figure.set_size_inches(wide_in, high_in)
    figure.savefig(Path(path))
    plots.close(figure)


def _inches_per_m(axes: 'Axes') -> float:
    return _SIDE_IN / float(np.ptp([axes.get_xlim(), axes.get_ylim()], axis=1).max())


def _place_names(mapping: dict) -> Dict[Point, List[str]]:
    """Return the names of the places at each position."""
    nodes = {str(name): point for name, point in mapping['nodes'].items()}
    found: Dict[Point, List[str]] = {}
    for name, (_, node, *_) in mapping.get('places', {}).items():
        if str(node) in nodes:
            x, y = nodes[str(node)]
            found.setdefault((float(x), float(y)), []).append(str(name))
    return found


def _narrow_lanes(mapping: dict, nodes: Dict[str, tuple]) -> List[tuple]:
    """Return the ends of the narrow lanes."""
    narrow = mapping.get('narrow')
    rows = narrow.get('lanes') if isinstance(narrow, dict) else None
    pairs = [tuple(map(str, row[:2])) for row in (rows if isinstance(rows, list) else ())
             if isinstance(row, (list, tuple)) and len(row) > 1]
    return [(nodes[a], nodes[b]) for a, b in pairs if a in nodes and b in nodes]


def _show(axes: 'Axes', points: np.ndarray) -> None:
    """Show these points to scale, with a margin."""
    (x0, y0), (x1, y1) = points.min(axis=0) - 2.0, points.max(axis=0) + 2.0
    axes.set(aspect='equal', xlim=(x0, x1), ylim=(y0, y1), xlabel='x [m]', ylabel='y [m]')


def draw_roadmap(axes: 'Axes', mapping: dict, wrong: Iterable[str] = (),
                 walls: Optional[Walls] = None, floors: Iterable[Floor] = ()) -> None:
    """Draw a site's mapping as `draw_mapping` does."""
    from matplotlib.collections import LineCollection
    from matplotlib.patches import Rectangle
    mapping, curves = _as_driven(mapping)
    nodes = {str(name): tuple(map(float, point)) for name, point in mapping['nodes'].items()}
    edges = [(*map(str, edge[:2]), len(edge) > 2 and edge[2] == 'oneway')
             for edge in mapping.get('edges', ())
             if str(edge[0]) in nodes and str(edge[1]) in nodes]
    xs, ys = zip(*nodes.values())
    plans = [walls] if walls is not None else []
    for floor in floors:
        _draw_masks(axes, floor)
        plans += [floor.walls] if walls is None and floor.walls else []
    for plan in plans:
        _draw_image(axes, plan.grey, plan.corners, cmap='gray', vmin=-160, vmax=255, zorder=-1)
    for x0, y0, x1, y1 in mapping.get('racks', ()):
        axes.add_patch(Rectangle((x0, y0), x1 - x0, y1 - y0, color='#cfc6b8', zorder=0))
    for is_one_way, colour in ((False, '#90a4ae'), (True, '#455a64')):
        lines = [(nodes[a], nodes[b]) for a, b, one_way in edges if one_way == is_one_way]
        axes.add_collection(LineCollection(lines, colors=colour, linewidths=1.0, zorder=1))
    if narrow := _narrow_lanes(mapping, nodes):
        axes.add_collection(LineCollection(narrow, colors=_NARROW_COLOR, linewidths=5.0, alpha=0.5,
                                           zorder=0.5, label=f'{len(narrow)} narrow'))
    if curves:
        axes.add_collection(LineCollection(curves, colors='#ef6c00', linewidths=1.0, zorder=1,
                                           linestyles='dotted', label='curves as drawn'))
    arrows = np.array([(complex(*nodes[a]), complex(*nodes[b])) for a, b, one_way in edges
                       if one_way])
    if len(arrows) and len(edges) <= _ARROWS_MAX:
        tips, ahead = arrows @ (0.35, 0.65), np.angle(arrows @ (-1.0, 1.0))
        axes.quiver(tips.real, tips.imag, np.cos(ahead), np.sin(ahead), color='#455a64',
                    pivot='tip', units='inches', scale=9.0, width=0.02, headwidth=4.5)
    axes.scatter(xs, ys, s=4, color='#37474f', zorder=2)
    for kind, colour in _COLOURS.items():
        at = [nodes[str(node)] for known, node, *_ in mapping.get('places', {}).values()
              if known == kind and str(node) in nodes]
        if at:
            axes.scatter(*zip(*at), s=28, color=colour, zorder=3, label=f'{len(at)} {kind}')
    at = [nodes[name] for name in sorted(set(wrong)) if name in nodes]
    if at:
        axes.scatter(*zip(*at), s=140, facecolors='none', edgecolors='red', linewidths=2.0,
                     zorder=4, label=f'{len(at)} invalid')
    _show(axes, np.vstack([[*nodes.values()], *(plan.outline for plan in plans), *curves]))


def _as_driven(mapping: dict) -> Tuple[dict, List[np.ndarray]]:
    """Return a mapping with nodes along its curves, and the lines of these as they are drawn."""
    try:
        at = dict(zip(*nodes_of(mapping['nodes'])))
        return laid_out(mapping).drawing, [
            line_of(edge[-1], at[as_name(edge[0])], at[as_name(edge[1])])
            for edge in mapping.get('edges', ()) if is_curved(edge)]
    except SiteError:
        return mapping, []


def draw_changes(changes: Changes, path) -> None:
    """Draw what goes in red, what comes in green, and what stays in grey, into an image file."""
    with _picture(path) as axes:
        _draw_changes(axes, changes)


def _draw_changes(axes: 'Axes', changes: Changes) -> None:
    from matplotlib.collections import LineCollection

    old, new = changes.old, changes.new
    stay = {(a, b) for a in new.points for b in new.successors[a]} - changes.opened
    for site, some, colour, width, label in (
            (new, stay, '#90a4ae', 1.0, ''), (old, changes.closed, '#c62828', 2.5, 'goes'),
            (new, changes.opened, '#2e7d32', 2.5, 'comes')):
        axes.add_collection(LineCollection([(site.xy[a], site.xy[b]) for a, b in some],
                                           colors=colour, linewidths=width,
                                           label=label * bool(some)))
    for site, names, colour in (
            (old, changes.places, '#c62828'),
            (new, [*(new.places.keys() - old.places.keys()),
                   *(name for name in changes.places if name in new.places)], '#2e7d32')):
        for name in names:
            x, y = site.xy[site.places[name].node]
            axes.plot(x, y, 's', color=colour, markersize=7)
            axes.annotate(name, (x, y), xytext=(4, 4), textcoords='offset points', fontsize=7,
                          color=colour)
    _show(axes, np.vstack([old.xy[list(old.points)], new.xy[list(new.points)]]))


def _draw_masks(axes: 'Axes', floor: Floor) -> None:
    """Tint the free floor that is kept out of, or has a speed limit."""
    (width_m, height_m), every = floor.size_m, 1 + max(floor.free.shape) // 2000
    corners = floor.to_map(0.0, 0.0), floor.to_map(width_m, 0.0), floor.to_map(0.0, height_m)
    slow = None if floor.speed_mps is None else np.isfinite(floor.speed_mps)
    for mask, color, label in ((slow, (255, 200, 0, 70), 'speed limit'),
                               (floor.keep_out, (230, 60, 60, 80), 'keep-out')):
        if mask is not None:
            tint = (mask & floor.free)[::every, ::every, None] * np.array(color, np.uint8)
            _draw_image(axes, tint, corners, zorder=-0.5)
            if label not in axes.get_legend_handles_labels()[1]:
                axes.fill([], [], color=np.divide(color, 255), label=label)


def _draw_image(axes, image, corners, **style):
    """Put an image between its corners, as `Walls` has them, however they are turned."""
    from matplotlib.transforms import Affine2D
    (x, y), (right_x, right_y), (top_x, top_y) = corners
    where = Affine2D.from_values(right_x - x, right_y - y, top_x - x, top_y - y, x, y)
    picture = axes.imshow(image, extent=(0, 1, 0, 1), interpolation='nearest', **style)
    picture.set_transform(where + axes.transData)
