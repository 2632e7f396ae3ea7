# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Collects all validation errors of an unfinished site, for the site editor.

The loader is the judge, and stops at the first thing that it refuses. Who draws wants to see the
others too, so each check of `checks.py` is made by itself where the drawing can be read at all.
"""

from typing import List, Mapping, NamedTuple, Optional, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.areas import areas_of
from robot_swarm_orch.site.checks import (
    check_apart, check_connected, check_locks, check_streets)
from robot_swarm_orch.site.curve_nodes import check_curves, laid_out
from robot_swarm_orch.site.format import arcs_of, nodes_of, number_of, part, racks_of
from robot_swarm_orch.site.loading import load_site, written_out
from robot_swarm_orch.site.lock_sets import lock_sets
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.site.narrow import narrow_lanes_of
from robot_swarm_orch.site.robot_kinds import check_kinds, clearance_of, only_of, robot_kinds_of
from robot_swarm_orch.site.vehicles.driving_format import Layout
from robot_swarm_orch.util.documents import Json


class Flaw(NamedTuple):
    """Something that is wrong: a sentence, and the names of the nodes that it is about."""

    text: str
    nodes: Tuple[str, ...]


class Judged(NamedTuple):
    """What came of a drawing: a site, or what is wrong with it."""

    site: Optional[Site]
    flaws: Tuple[Flaw, ...]


def judge(drawing: Mapping[str, Json]) -> Judged:
    """Return what a drawing is, in the form that `load_site` takes."""
    try:
        return Judged(load_site(drawing), ())
    except ConfigError as error:
        first = _flaw(error)
    found = _others(drawing)
    return Judged(None, _at_drawn_nodes(found if first in found else [first, *found], drawing))


def _at_drawn_nodes(flaws: List[Flaw], drawing: Mapping[str, Json]) -> Tuple[Flaw, ...]:
    """Return flaws with the ends of curves in the place of the nodes that were laid on them."""
    try:
        ends = {name: (curve.nodes[0], curve.nodes[-1])
                for curve in laid_out(drawing).curves for name in curve.nodes[1:-1]}
    except ConfigError:
        ends = {}
    return tuple(flaw._replace(nodes=tuple(sorted(
        {end for name in flaw.nodes for end in ends.get(name, (name,))}))) for flaw in flaws)


def _flaw(error: ConfigError) -> Flaw:
    return Flaw(str(error), tuple(sorted(map(str, getattr(error, 'nodes', ())))))


def _others(drawing: Mapping[str, Json]) -> List[Flaw]:
    """Return what the checks of streets find, each by itself; none if they can't be made."""
    try:
        drawing, curves = laid_out(written_out(drawing))
        names, xy = nodes_of(part(drawing, 'nodes', dict))
        sizes = (number_of(drawing, 'footprint_radius_m', 0.75),
                 number_of(drawing, 'pose_error_m', 0.1))
        arcs = arcs_of(part(drawing, 'edges', list), names)
        racks = racks_of(part(drawing, 'racks', list))
        kinds = robot_kinds_of(part(drawing, 'robots', dict), sizes[0])
        only = only_of(areas_of(part(drawing, 'areas', dict), names, xy, curves), kinds)
        narrow = narrow_lanes_of(drawing, Layout(names, arcs, {}, (), curves))
    except ConfigError:
        return []
    if any(kind.footprint for kind in kinds):
        return []  # the checks below take robots for circles
    segments = sorted({(min(arc), max(arc)) for arc in arcs})
    clearance = clearance_of(kinds, only, len(xy), segments, sizes)

    def check_ways() -> None:
        check_connected(names, arcs)
        check_kinds(names, arcs, kinds, only)
        locks, _ = lock_sets(xy, segments, clearance)
        check_locks(names, segments, arcs, locks)  # which wants a way out of every node
    found = []
    for check in (lambda: check_apart(names, xy, clearance), check_ways,
                  lambda: check_curves(curves),
                  lambda: check_streets(names, xy, segments, clearance, racks,
                                        dict.fromkeys(narrow, sizes[1]))):
        try:
            check()
        except ConfigError as error:
            found.append(_flaw(error))
    return found
