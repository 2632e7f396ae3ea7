# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws what the lidars saw around the robot, and the scan at each predicted stop."""

from math import ceil
from pathlib import Path
from typing import Any, Sequence

import numpy as np
from robot_swarm_orch.edge.ranging.coverage import unseen
from robot_swarm_orch.edge.ranging.filters import in_sectors
from robot_swarm_orch.operations.commissioning.motion_checks import sample
from robot_swarm_orch.operations.commissioning.prediction import Cause, PredictedStop
from robot_swarm_orch.operations.commissioning.recording import RawScan, Recording
from robot_swarm_orch.util.plotting import pyplot

_COLUMNS, _STOPS_MAX = 4, 14


def draw(recording: Recording, stops: Sequence[PredictedStop], path: Path) -> None:
    """Write a PNG file; stops without an obstacle come first. Raises ImportError, OSError."""
    shown = sorted(stops, key=lambda stop: stop.cause is Cause.OBSTACLE)[:_STOPS_MAX]
    columns, rows = min(_COLUMNS, len(shown) + 2), ceil((len(shown) + 2) / _COLUMNS)
    figure = pyplot().figure(figsize=(3.4 * columns, 3.4 * rows + 0.6), layout='constrained')
    panels = [figure.add_subplot(rows, columns, index + 1) for index in range(len(shown) + 2)]
    radius_m = recording.footprint_m
    for lidar in recording.lidars:
        _plot(panels[0], [scan.beams() for scan in lidar.scans[-1:]], 'black')
        scans = [(scan.beams(), in_sectors(lidar.settings.get('body_deg', ()), scan.angles_rad))
                 for scan in sample(lidar.scans)]
        _plot(panels[1], [ends[~is_body] for ends, is_body in scans], 'black', 1.0)
        _plot(panels[1], [ends[is_body] for ends, is_body in scans], 'tab:red')
    _frame(panels[0], 'last scan', radius_m, radius_m + 5.0)
    _frame(panels[1], 'scans overlaid', radius_m, radius_m + 0.3)
    for panel, stop in zip(panels[2:], shown):
        draw_stop(panel, stop, radius_m)
    figure.suptitle(f'{len(shown)} of {len(stops)} stops. The robot (blue) faces right; meters.\n'
                    'Black: echoes. Red: echoes taken as its body. Orange: unseen.', fontsize=10)
    try:
        figure.savefig(path, dpi=90)
    finally:
        pyplot().close(figure)


def draw_stop(panel: Any, stop: PredictedStop, radius_m: float) -> None:
    """Draw the limiter's scan at the start of a stop into matplotlib axes."""
    reach_m = radius_m + 0.8
    if stop.scan is not None:
        line = np.linspace(-reach_m, reach_m, 70)
        hidden = unseen(stop.scan, (line + 1j * line[:, None]).ravel())
        _plot(panel, [np.column_stack((hidden.real, hidden.imag))], 'orange')
        _plot(panel, [RawScan.of(stop.scan).beams()], 'black', 4.0)
    _frame(panel, f'at {stop.at_s:.1f} s for {stop.duration_s:.1f} s: {stop.cause.label}',
           radius_m, reach_m)


def _plot(panel: Any, points: Sequence[np.ndarray], color: str, size: float = 2.5) -> None:
    if points:
        panel.plot(*np.concatenate(points).T, '.', color=color, markersize=size)


def _frame(panel: Any, title: str, radius_m: float, reach_m: float) -> None:
    outline = np.append(0.0, radius_m * np.exp(2j * np.pi * np.linspace(0.0, 1.0, 60)))
    panel.plot(outline.real, outline.imag, color='tab:blue', linewidth=1.0)
    panel.set(xlim=(-reach_m, reach_m), ylim=(-reach_m, reach_m), aspect='equal')
    panel.set_title(title, fontsize=10)
