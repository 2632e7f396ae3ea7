# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws the `plot` of a section of the performance page; `performance.yaml` has its format."""

from typing import Callable

from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.plotting import pyplot

_STYLES = ('o-', '.--')


def draw(plot: Document, value_of: Callable[[str], Json]) -> None:
    """Write the image; value_of looks up a figure. Raises ImportError without matplotlib."""
    plots, panels = pyplot(), plot['panels']
    figure, axes = plots.subplots(1, len(panels), figsize=(3.7 * len(panels), 3.2), squeeze=False,
                                  layout='constrained')
    try:
        for one, (title, panel) in zip(axes[0], panels.items()):
            sizes = panel['robots']
            for (label, path), style in zip(panel['lines'].items(), _STYLES):
                values = [value_of(path.replace('ROBOTS', str(size))) for size in sizes]
                one.plot(sizes, values, style, label=label)
            one.set(title=title, xlabel='robots', xticks=sizes, xlim=(0, None), ylim=(0, None))
            one.grid(alpha=0.3)
            if len(panel['lines']) > 1:
                one.legend(fontsize='small')
        figure.savefig(plot['file'], dpi=90)
    finally:
        plots.close(figure)
