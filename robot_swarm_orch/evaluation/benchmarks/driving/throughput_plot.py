# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws a throughput report: for each site, orders per hour and where the robots' time goes."""

from typing import Any

import numpy as np
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.plotting import pyplot

_CURVES = {'measured': ('measured', 'o-', '#1d66a8'), 'baseline': ('baseline', 's-', '#8a8a8a'),
           'congestion_free': ('congestion-free bound', '.--', '#16704a'),
           'bottleneck': ('bottleneck bound', '.:', '#b3261e')}
_ACTIVITIES = {'loaded': ('driving loaded', '#1d66a8'), 'empty': ('driving empty', '#8fbbe0'),
               'working': ('working', '#16704a'), 'traffic': ('waiting for traffic', '#b3261e'),
               'door_or_lift': ('door or lift', '#8e5ea2'),
               'making_way': ('making way', '#f0a030'), 'idle': ('idle', '#d0d0d0')}


def draw(report: Document, path: str) -> None:
    """Write the image; raises ImportError without matplotlib, and OSError."""
    plots, sites = pyplot(), report['orders_per_hour']
    figure, axes = plots.subplots(len(sites), 2, figsize=(11, 3.4 * len(sites)), squeeze=False,
                                  layout='constrained')
    for (name, rows), (left, right) in zip(sites.items(), axes):
        _draw_rates(left, name, rows)
        _draw_times(right, report['percent_of_time'][name])
    try:
        figure.savefig(path, dpi=100)
    finally:
        plots.close(figure)


def _draw_rates(axes: Any, name: str, rows: Document) -> None:
    sizes = list(map(int, rows))
    series = {key: [row[key] for row in rows.values()]
              for key in _CURVES if key in rows[str(sizes[0])]}
    # A bottleneck far above the other curves would flatten them.
    top = max(1.0, *series['measured'], *series['congestion_free'])
    if min(series['bottleneck']) < 2.0 * top:
        top = max(top, min(2.0 * top, max(series['bottleneck'])))
    for key, values in series.items():
        label, style, color = _CURVES[key]
        axes.plot(sizes, values, style, color=color,
                  label=label + f' ({min(values):,.0f}, off the scale)' * (min(values) > top))
    axes.set(xlabel='robots', ylabel='orders per hour', xticks=sizes, ylim=(0, 1.1 * top))
    axes.set_title(name, parse_math=False)
    axes.legend(fontsize='small', loc='lower right')


def _draw_times(axes: Any, rows: Document) -> None:
    below = np.zeros(len(rows))
    for key, (label, color) in _ACTIVITIES.items():
        percent = [row[key] for row in rows.values()]
        axes.bar(range(len(rows)), percent, bottom=below, color=color, label=label,
                 tick_label=list(rows))
        below += percent
    axes.set(xlabel='robots', ylabel="robots' time [%]", ylim=(0, 100))
    axes.legend(*(part[::-1] for part in axes.get_legend_handles_labels()), fontsize='small',
                loc='center left', bbox_to_anchor=(1.0, 0.5))
