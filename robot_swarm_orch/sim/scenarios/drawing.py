# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws a scenario run: the robots' paths on the site, above timelines."""

from dataclasses import replace
from itertools import groupby
from math import ceil
from os import PathLike
from textwrap import fill
from typing import Any, Dict, Iterable, List, Sequence, Set, Tuple, TYPE_CHECKING, Union
import warnings

import numpy as np
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.picture import draw_roadmap
from robot_swarm_orch.sim.scenarios.result import Frame, headline, Result, SYNTHETIC
from robot_swarm_orch.site.loading import drawing_in, unpacked, written_out
from robot_swarm_orch.util.plotting import pyplot

if TYPE_CHECKING:
    from matplotlib.axes import Axes
    from matplotlib.figure import Figure

Span = Tuple[float, float, str]
"""Start and end [s], and the key of a color."""

_ACTIVITIES = {'driving': '#1565c0', 'waiting': '#d32f2f', 'working': '#2e7d32',
               'charging': '#f9a825', 'idle': '#e0e0e0', 'offline': '#212121'}
_ORDER_PHASES = {'queued': '#cfd8dc', 'assigned': '#90caf9', 'carrying': '#1565c0',
                 'working': '#2e7d32', 'in doubt': '#d32f2f'}
_PHASE_OF = {'ACCEPTED': 'queued', 'ASSIGNED': 'assigned', 'SPLIT': 'assigned',
             'CARRYING': 'carrying', 'SETTING_DOWN': 'carrying', 'PICKING': 'working',
             'DROPPING': 'working', 'WORKING': 'working', 'IN_DOUBT': 'in doubt'}
_WIDTH_IN, _SITE_IN, _ROW_IN = 12.0, 5.5, 0.2
_LABELS_MAX = 24  # of more robots or events, not all are named
_PLACE_LABELS_MAX = 40
_JUMP_MPS = 6.0  # faster than any robot: a ride in a lift
_BESIDE: Dict[str, Any] = {
    'loc': 'upper left', 'bbox_to_anchor': (1.005, 1.0), 'fontsize': 8, 'frameon': False}


def draw_result(result: Result, path: Union[str, PathLike]) -> None:
    """Draw the paths and the timelines into a PNG, SVG or PDF file; this needs matplotlib."""
    plots, frame = pyplot(), result.encounters and result.encounters.frame
    if result.encounters is not None:
        result = replace(result, events=tuple(sorted(
            result.events + result.encounters.events, key=lambda event: event.time_s)))
    timelines = {_draw_activities: max(1.1, _rows_in(len(result.robots))), _draw_batteries: 1.2}
    if result.events:
        timelines = {_draw_events: _rows_in(min(len(result.events), 8)), **timelines}
    if result.orders:
        timelines = {_draw_orders: max(1.0, _rows_in(len(result.orders))), **timelines}
    heights = [_SITE_IN, sum(timelines.values()) + 0.8]
    with plots.rc_context({'text.parse_math': False} if 'text.parse_math' in plots.rcParams
                          else {}), warnings.catch_warnings():
        warnings.filterwarnings('ignore', 'Glyph')  # names in scripts that the font lacks
        figure = plots.figure(figsize=(_WIDTH_IN, sum(heights)), dpi=110, layout='constrained')
        try:
            above, below = figure.subfigures(2, 1, height_ratios=heights)
            if frame:
                left, right = above.subplots(1, 2, gridspec_kw={'width_ratios': (2, 1)})
                _draw_site(left, result)
                _draw_frame(right, frame)
            else:
                _draw_site(above.subplots(), result)
            rows = below.subplots(len(timelines), 1, sharex=True,
                                  gridspec_kw={'height_ratios': list(timelines.values())})
            for draw, axes in zip(timelines, rows):
                draw(axes, result)
            _finish(figure, rows, result)
            figure.savefig(path)
        finally:
            plots.close(figure)


def _rows_in(count: int) -> float:
    return _ROW_IN * (min(count, _LABELS_MAX) + 1)


def _finish(figure: 'Figure', timelines: Sequence['Axes'], result: Result) -> None:
    figure.suptitle(fill(headline(result), 120), color='#2e7d32' if result.passed else '#c62828')
    for axes in timelines:
        for event in result.events[:_LABELS_MAX]:
            axes.axvline(event.time_s, color='#78909c', linewidth=0.6, linestyle=':')
    timelines[-1].set_xlim(0.0, 1.02 * result.time_s)
    timelines[-1].set_xlabel('time [s]')


def _draw_site(axes: 'Axes', result: Result) -> None:
    site = result.scenario.site
    draw_roadmap(axes, written_out(drawing_in(unpacked(site.source))),
                 floors=read_building(site).values())
    names = {place.node: name for name, place in site.places.items()
             if len(site.places) <= _PLACE_LABELS_MAX}
    if len(site.points) <= _PLACE_LABELS_MAX:  # `swarm why` names nodes
        for node in sorted(set(site.points) - set(names) - set(site.guards)):
            axes.annotate(site.node_names[node], site.xy[node], xytext=(7, -11), fontsize=7,
                          textcoords='offset points', color='#78909c')
    for device in site.devices:
        axes.plot(*site.xy[sorted(device.nodes)].T, 's', color='#6d4c41', fillstyle='none')
        names.update(dict.fromkeys(device.nodes, device.name))
    for node, name in names.items():
        axes.annotate(name, site.xy[node], xytext=(7, -11), textcoords='offset points', fontsize=8)
    for index, robot in enumerate(result.robots):
        _draw_path(axes, result, index, robot.name if len(result.robots) <= _LABELS_MAX else '')
    for number, person in enumerate(result.scenario.script.people):
        ends = np.array([(person.x_m, person.y_m), *([person.walk.goal] if person.walk else [])])
        axes.plot(*ends.T, ':', color='#c62828', zorder=6)
        axes.plot(*ends[-1], '*', color='#c62828', markersize=14, zorder=6,
                  label=None if number else 'person')
    for number, thing in enumerate(result.scenario.script.obstacles):
        axes.plot(thing.x_m, thing.y_m, 'X', color='#c62828', markersize=10, zorder=6,
                  label=None if number else 'obstacle')
    axes.plot([], [], 'o', color='grey', fillstyle='none', label='start')
    axes.plot([], [], 'o', color='grey', label='end')
    axes.legend(**_BESIDE)


def _draw_frame(axes: 'Axes', frame: Frame) -> None:
    high, wide = frame.pixels.shape[:2]
    axes.imshow(frame.pixels, extent=(0, wide, high, 0))
    for thing in frame.things:
        x0, y0, x1, y1 = np.clip(thing.box, 0, (wide, high, wide, high))
        axes.plot((x0, x1, x1, x0, x0), (y0, y0, y1, y1, y0), color='#00e676')
        axes.annotate(f'{thing.label} {thing.sure:.2f}', (x0, y1), xytext=(2, -11), fontsize=8,
                      textcoords='offset points', backgroundcolor='#00e676')
    axes.set(xticks=[], yticks=[], xlim=(0, wide), ylim=(high, 0))
    axes.set_title(f'camera of {frame.robot} at {frame.time_s:.1f} s', fontsize=10)
    axes.set_xlabel(fill(SYNTHETIC, 55), fontsize=8)


def _draw_path(axes: 'Axes', result: Result, index: int, label: str) -> None:
    """Draw a path a little beside the lane, so that the paths of several robots show."""
    color = f'C{index}'
    shift_m = 0.5 * ((index % 10 + 0.5) / min(len(result.robots), 10) - 0.5)
    times_s, x_m, y_m = np.array([(one.time_s, one.x_m[index] + shift_m, one.y_m[index] + shift_m)
                                  for one in result.samples]).T
    jumps = 1 + np.flatnonzero(np.hypot(np.diff(x_m), np.diff(y_m)) > _JUMP_MPS * np.diff(times_s))
    axes.plot(np.insert(x_m, jumps, np.nan), np.insert(y_m, jumps, np.nan), color=color,
              linewidth=1.4, alpha=0.85, label=label or None, zorder=4)
    axes.plot(x_m[0], y_m[0], 'o', color=color, fillstyle='none', markersize=11, zorder=5)
    axes.plot(x_m[-1], y_m[-1], 'o', color=color, markersize=9, zorder=5)
    axes.annotate(label, (x_m[-1], y_m[-1]), xytext=(7, 5), textcoords='offset points',
                  color=color, fontsize=8, fontweight='bold', zorder=6)


def _draw_rows(axes: 'Axes', title: str, rows: Dict[str, Iterable[Span]],
               colors: Dict[str, str]) -> None:
    from matplotlib.patches import Patch
    used: Set[str] = set()
    for row, spans in enumerate(map(list, rows.values())):
        used.update(key for *_, key in spans)
        axes.broken_barh([(start, end - start) for start, end, _ in spans], (row - 0.4, 0.8),
                         facecolors=[colors[key] for *_, key in spans])
    every = ceil(len(rows) / (1.5 * _LABELS_MAX))
    axes.set_yticks(range(0, len(rows), every))
    axes.set_yticklabels(list(rows)[::every], fontsize=8)
    axes.set_ylim(len(rows) - 0.4, -0.6)
    axes.set_ylabel(title)
    axes.legend(handles=[Patch(color=color, label=key) for key, color in colors.items()
                         if key in used], **_BESIDE)


def _draw_orders(axes: 'Axes', result: Result) -> None:
    rows: Dict[str, Iterable[Span]] = {}
    for order in result.orders:
        ends_s = [*(time_s for time_s, *_ in order.history[1:]), result.time_s]
        label = f'{order.order_id} ({", ".join(filter(None, (order.robot, order.state)))})'
        rows[label] = [(time_s, end_s, _PHASE_OF[state]) for (time_s, state, _), end_s
                       in zip(order.history, ends_s) if state in _PHASE_OF]
    _draw_rows(axes, 'orders', rows, _ORDER_PHASES)


def _draw_activities(axes: 'Axes', result: Result) -> None:
    _draw_rows(axes, 'robots', {robot.name: _activity_spans(result, index)
                                for index, robot in enumerate(result.robots)}, _ACTIVITIES)


def _activity_spans(result: Result, index: int) -> List[Span]:
    spans, start_s = [], 0.0
    for activity, samples in groupby(result.samples, lambda one: one.activity[index]):
        *_, last = samples
        spans.append((start_s, last.time_s, activity))
        start_s = last.time_s
    return spans


def _draw_events(axes: 'Axes', result: Result) -> None:
    rows = min(len(result.events), 8)
    for number, event in enumerate(result.events):
        color, is_late = '#c62828' if event.rejection else '#37474f', (
            event.time_s > 0.8 * result.time_s)
        axes.plot(event.time_s, number % rows, 'D', color=color, markersize=4)
        if len(result.events) <= _LABELS_MAX:
            axes.annotate(event.text[:50], (event.time_s, number % rows), fontsize=8, color=color,
                          xytext=(-5 if is_late else 5, 0), textcoords='offset points',
                          va='center', ha='right' if is_late else 'left')
    axes.set_ylim(rows - 0.3, -0.7)
    axes.set_yticks([])
    axes.set_ylabel('events')


def _draw_batteries(axes: 'Axes', result: Result) -> None:
    axes.plot([one.time_s for one in result.samples],
              100.0 * np.array([one.battery for one in result.samples]), linewidth=1.2)
    axes.set_ylim(-3.0, 103.0)
    axes.set_ylabel('battery [%]')
