# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure the cost of a site change, compared with a fleet that started on the new site.

Both drive in virtual time, each in a process of its own, and get the same orders, between places
that both sites have. One begins with the old site; then a place is added, an aisle goes, a street
is turned, and three nodes move, in one step. Orders are counted from when the change is in force
everywhere.
"""

import json
from random import Random
from typing import List, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import SiteBenchOptions
from robot_swarm_orch.evaluation.benchmarks.harness import side_by_side
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.injection.site_edits import SiteEdits
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site, read_site, Site, written_out
from robot_swarm_orch.types import SiteChange
from robot_swarm_orch.util.documents import Document

_PATIENCE_S = 600.0


def build_report(options: SiteBenchOptions) -> Document:
    """Measure both fleets."""
    changed, peer = side_by_side(measure, [(options, True), (options, False)])
    return {'changed': changed, 'began_with_it': peer,
            'ratio': changed['orders_per_hour'] / max(1.0, peer['orders_per_hour']),
            'broken': changed['violations'] + peer['violations']}


def edited(options: SiteBenchOptions) -> Tuple[Site, str, Site, List[str]]:
    """Return the old site, the new one's file, what both have, and what changes, in words."""
    drawing = written_out(read_site(options.site or default_site_file()))
    edits = SiteEdits(drawing, Random(options.seed))
    words = [edits.do(act) for act in (
        edits.remove_aisle, edits.turn_street, edits.move_node, edits.move_node, edits.move_node)]
    both = load_site(edits.drawing)
    words.append(edits.do(edits.add_place))
    return load_site(drawing), edits.text, both, words


def measure(options: SiteBenchOptions, changes: bool) -> Document:
    """Let one fleet drive; return its figures."""
    old, text, both, words = edited(options)
    run = measured_run(old if changes else load_site(json.loads(text)), options.robots,
                       options.seed)
    cluster = run.fleet
    cluster.client = Client(both, options.seed, options.robots)
    figures: Document = {}
    run.advance(options.settle_s - 60.0)
    before = _moving(run, 60.0)
    if changes:
        started_s = cluster.now_s
        run.injector.console.send(SiteChange(text, 'a benchmark', 'bench'))
        meanwhile = _moving(run, _PATIENCE_S, True)
        figures = {'edits': words, 'took_s': cluster.now_s - started_s, 'moving_before': before,
                   'moving_meanwhile': meanwhile}
    from_s = cluster.now_s
    run.advance(options.count_s)
    cluster.judges[OrderJudge].close(
        {name: cluster.client.orders[name].drop for name in cluster.client.done_s})
    done = cluster.client.done_between(from_s, cluster.now_s)
    return {**figures, 'orders_per_hour': 3600.0 * done / options.count_s,
            'violations': list(map(str, cluster.judges.violations()))}


def _moving(run: Run, lasts_s: float, until_changed: bool = False) -> float:
    """Let the fleet drive for a while; return which share of the robots moved, on average."""
    cluster = run.fleet
    shares, end_s = [], cluster.now_s + lasts_s
    while cluster.now_s < end_s:
        run.advance(1.0)
        shares.append(float((abs(cluster.world.v) > 0.02).mean()))
        if until_changed and all(replica.state.versions.number
                                 for replica in cluster.replicas.values()):
            break
    return sum(shares) / len(shares)
