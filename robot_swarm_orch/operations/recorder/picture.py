# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws what a robot saw in one tick of a recording, above its speed over time."""

from pathlib import Path
from typing import Any, Iterable

import numpy as np
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.edge.sensor_view import points_cm
from robot_swarm_orch.operations.recorder.analysis import Analysis, settings_of, state_of
from robot_swarm_orch.operations.recorder.replay import Player
from robot_swarm_orch.types import Odometry
from robot_swarm_orch.util.plotting import pyplot

_HALF_WIDTH_M, _HALF_HEIGHT_M = 8.0, 5.0
_CIRCLE = np.exp(1j * np.linspace(0.0, 2.0 * np.pi, 60))
_BLUE, _GREEN, _RED, _ORANGE, _GRAY = '#0072b2', '#009e73', '#d62728', '#e69f00', '#c8c8c8'
_LEGEND = {'loc': 'upper left', 'bbox_to_anchor': (1.01, 1.0), 'frameon': False}


def draw(analysis: Analysis, at: int, path: Path) -> None:
    """Write the picture of a tick; raises ImportError without matplotlib, and OSError."""
    recording, plt = analysis.recording, pyplot()
    player, ticks = Player(recording.robot, recording.checkpoint), recording.ticks[:at + 1]
    for tick in ticks:
        player.play(tick)
    figure, (floor, speeds) = plt.subplots(
        2, 1, figsize=(10, 7.5), gridspec_kw={'height_ratios': (3, 1)}, constrained_layout=True)
    floor.set(aspect='equal', xlabel='x [m]', ylabel='y [m]', title=(
        f'{recording.robot} at {analysis.times_s[at]:+.1f} s: {state_of(analysis.recorded[at])}'))
    _draw_site(floor, player.agent)
    seen = [tick[0].odometry for tick in ticks if tick[0].odometry is not None]
    if seen:
        _plot(floor, ((one.pose.x_m, one.pose.y_m) for one in seen), ':', _BLUE, 'driven')
        _draw_robot(floor, player.agent, ticks[-1][0], seen[-1])
    floor.legend(**_LEGEND)
    _draw_speeds(speeds, analysis, at)
    try:
        figure.savefig(path, dpi=100)
    finally:
        plt.close(figure)


def _plot(axes: Any, points: Iterable[Any], style: str, color: str, label: str,
          **more: Any) -> None:
    if columns := list(zip(*points)):
        axes.plot(*columns, style, color=color, label=label, **more)


def _draw_site(axes: Any, agent: RobotAgent) -> None:
    site = agent.site
    for x0, y0, x1, y1 in site.racks:
        axes.fill((x0, x1, x1, x0), (y0, y0, y1, y1), color='#ececec')
    for zone in site.free_zones:
        axes.fill(*zip(*zone.polygon), color=_GREEN, alpha=0.08)
    _plot(axes, (point for a in site.points for b in site.successors[a] if site.is_street(a, b)
                 for point in (site.xy[a], site.xy[b], (np.nan, np.nan))), '-', _GRAY, 'lanes')
    route = () if agent.track is None else agent.track.nodes
    _plot(axes, (site.xy[node] for node in route), '-', _GREEN, 'route')
    _plot(axes, (site.xy[node] for node in agent.book.held if site.is_point(node)), 's', _GREEN,
          'reserved nodes')
    for place in site.places.values():
        axes.annotate(place.name, site.xy[place.node], (4, 4), textcoords='offset points',
                      fontsize=8, color='#555555', in_layout=False)


def _draw_robot(axes: Any, agent: RobotAgent, inputs: Inputs, seen: Odometry) -> None:
    x_m, y_m = seen.pose.x_m, seen.pose.y_m

    def on_map(points: Any) -> Any:
        moved = complex(x_m, y_m) + np.exp(1j * seen.pose.yaw_rad) * np.asarray(points, complex)
        return zip(moved.real, moved.imag)
    footprint = agent.site.polygon_of(agent.robot)
    if footprint is None:
        outline = agent.config.footprint_radius_m * _CIRCLE
    else:
        corners = footprint.polygon(inputs.load is None or inputs.load.carrying)
        outline = np.array([complex(*corner) for corner in (*corners, corners[0])])
    _plot(axes, on_map([*outline, np.nan, 0.0, outline.real.max()]), '-', _BLUE, agent.robot)
    for peer in agent.peers.near(x_m, y_m, 2.0 * _HALF_WIDTH_M, inputs.now_s, agent.robot):
        ring = complex(peer.pose.x_m, peer.pose.y_m) + peer.footprint_radius_m * _CIRCLE
        axes.plot(ring.real, ring.imag, color='#555555')
        axes.annotate(peer.robot, (peer.pose.x_m, peer.pose.y_m), ha='center', va='top')
    if inputs.scan is not None:
        _plot(axes, on_map([0.01 * complex(*one) for one in points_cm(inputs.scan, seen)]), '.',
              _RED, f'lidar, {inputs.control_s - inputs.scan.taken_s:.1f} s old', markersize=4)
    if inputs.sight is not None:
        _plot(axes, inputs.sight.people, '*', _ORANGE, 'people', markersize=12)
        _plot(axes, inputs.sight.obstacles, 'x', _ORANGE, 'depth camera')
    axes.set(xlim=(x_m - _HALF_WIDTH_M, x_m + _HALF_WIDTH_M),
             ylim=(y_m - _HALF_HEIGHT_M, y_m + _HALF_HEIGHT_M))


def _draw_speeds(axes: Any, analysis: Analysis, at: int) -> None:
    times_s = analysis.times_s
    _plot(axes, zip(times_s, (one.motion.speed_mps for one in analysis.recorded)), '-', _BLUE,
          'commanded')
    for run, color, label in ((analysis.recorded, '#555555', 'speed limit'), (
            analysis.changed or (), _ORANGE, f'speed limit with\n{settings_of(analysis)}')):
        _plot(axes, zip(times_s, (one.safety.speed_limit_mps for one in run)), '--', color, label,
              linewidth=1.0)
    axes.axvline(times_s[at], color=_GRAY)
    axes.set(xlabel='time [s]', ylabel='speed [m/s]')
    axes.legend(**_LEGEND)
