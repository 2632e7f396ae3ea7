# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws the result of a sweep into an image: throughput, waiting time and the bottleneck."""

from pathlib import Path
from typing import Any, Sequence, Tuple

from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.picture import draw_roadmap
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.plotting import pyplot


def draw_result(result: Document, drawing: Document, path: Path) -> None:
    """Write the image; raises ImportError without matplotlib, and OSError."""
    plots = pyplot()
    figure, axes = plots.subplot_mosaic([['rate', 'map'], ['wait', 'map']], figsize=(14, 7),
                                        width_ratios=(2, 3), layout='constrained')
    _draw_chart(axes['rate'], result, 'orders per hour', ('target', result['target']),
                (('per_hour', 'with charging'), ('peak_per_hour', 'while no robot charges')))
    _draw_chart(axes['wait'], result, 'wait for a robot at the target rate [s]',
                ('limit', result['settings']['wait_s']),
                (('wait_s', 'mean'), ('wait_p95_s', '95th percentile')))
    axes['wait'].set_xlim(axes['rate'].get_xlim())
    on_nodes = {name: place for name, place in drawing['places'].items() if len(place) < 4}
    draw_roadmap(axes['map'], {**drawing, 'places': on_nodes},
                 floors=read_building(load_site(drawing)).values())
    if result['bottleneck']:
        _draw_bottleneck(axes['map'], drawing, result['bottleneck'])
    figure.suptitle(result['verdict'], wrap=True, parse_math=False)
    try:
        figure.savefig(path, dpi=100)
    finally:
        plots.close(figure)


def _draw_chart(axes: Any, result: Document, title: str, limit: Tuple[str, float],
                series: Sequence[Tuple[str, str]]) -> None:
    for (key, label), style in zip(series, ('o-', '.:')):
        rows = [row for row in result['rows'] if row[key] is not None]
        axes.plot([row['robots'] for row in rows], [row[key] for row in rows], style,
                  color='#1d66a8', label=label)
    axes.axhline(limit[1], color='#a35200', linestyle='--', label=limit[0])
    if result['robots']:
        axes.axvline(result['robots'], color='#16704a', label='recommended')
    axes.set(xlabel='robots', ylabel=title, xlim=(0, None), ylim=(0, None))
    axes.xaxis.get_major_locator().set_params(integer=True)
    axes.legend()


def _draw_bottleneck(axes: Any, drawing: Document, bottleneck: Document) -> None:
    site = load_site(drawing)
    at = dict(zip(site.node_names, site.xy.tolist()))
    names, shares = zip(*bottleneck['blocked'].items())
    axes.scatter(*zip(*(at[name] for name in names)), color='red', alpha=0.4, zorder=5,
                 s=[600 * share / max(*shares, 0.1) for share in shares])
    axes.annotate(f'longest waits: {bottleneck["name"]}', at[bottleneck['node']], (25, 25),
                  textcoords='offset points', zorder=6, arrowprops={'arrowstyle': '->'},
                  bbox={'facecolor': 'white', 'edgecolor': 'red'}, parse_math=False)
