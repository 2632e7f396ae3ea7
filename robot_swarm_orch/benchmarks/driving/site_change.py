# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure the cost of a site change, compared with a fleet that started on the new site.

Both drive in virtual time, each in a process of its own, and get the same orders, between places
that both sites have. One begins with the old site; then a place is added, an aisle goes, a street
is turned, and three nodes move, in one step. Orders are counted from when the change is in force
everywhere.
"""

from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
import json
from multiprocessing import get_context
from random import Random
from typing import List, Tuple

from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.cluster import Cluster
from robot_swarm_orch.sim.verification.site_edits import SiteEdits
from robot_swarm_orch.site import load_site, read_site, Site, written_out
from robot_swarm_orch.types import SiteChange
from robot_swarm_orch.util.documents import Document

Figures = Document

_PATIENCE_S = 600.0


@dataclass(frozen=True)
class SiteBenchOptions:
    """settle_s: before anything counts. count_s: for how long orders are counted, all virtual."""

    site: str  # its file
    robots: int = 100
    seed: int = 1
    settle_s: float = 150.0
    count_s: float = 600.0


def run_bench(options: SiteBenchOptions, as_json: bool = False) -> int:
    """Measure, and print what was found; return 1 if a judge found something."""
    with ProcessPoolExecutor(2, get_context('spawn')) as workers:
        changed, peer = workers.map(measure, (options, options), (True, False))
    figures = {'changed': changed, 'began_with_it': peer,
               'ratio': changed['orders_per_hour'] / max(1.0, peer['orders_per_hour'])}
    print(json.dumps(figures, indent=2) if as_json else '\n'.join(lines_of(figures)))
    return int(bool(changed['violations'] or peer['violations']))


def lines_of(figures: Figures) -> List[str]:
    """Return the figures as lines."""
    changed, peer = figures['changed'], figures['began_with_it']
    return [
        *changed['edits'],
        f'active after {changed["took_s"]:.1f} s; robots moving: {changed["moving_before"]:.0%} '
        f'in the minute before, {changed["moving_meanwhile"]:.0%} during the change',
        f'orders per hour afterward: {changed["orders_per_hour"]:.0f}; for a fleet that started '
        f'on the new site: {peer["orders_per_hour"]:.0f}; ratio {figures["ratio"]:.3f}',
        *(f'VIOLATION: {line}' for row in (changed, peer) for line in row['violations'])]


def edited(options: SiteBenchOptions) -> Tuple[Site, str, Site, List[str]]:
    """Return the old site, the new one's file, what both have, and what changes, in words."""
    drawing = written_out(read_site(options.site))
    edits = SiteEdits(drawing, Random(options.seed))
    words = [edits.do(act) for act in (
        edits.remove_aisle, edits.turn_street, edits.move_node, edits.move_node, edits.move_node)]
    both = load_site(edits.drawing)
    words.append(edits.do(edits.add_place))
    return load_site(drawing), edits.text, both, words


def measure(options: SiteBenchOptions, changes: bool) -> Figures:
    """Let one fleet drive; return its figures."""
    old, text, both, words = edited(options)
    cluster = Cluster(old if changes else load_site(json.loads(text)), options.robots,
                      options.seed)
    cluster.client = Client(both, options.seed, options.robots)
    figures: Figures = {}
    cluster.run(options.settle_s - 60.0)
    before = _moving(cluster, 60.0)
    if changes:
        started_s = cluster.now_s
        _propose(cluster, text)
        meanwhile = _moving(cluster, _PATIENCE_S, True)
        figures = {'edits': words, 'took_s': cluster.now_s - started_s, 'moving_before': before,
                   'moving_meanwhile': meanwhile}
    from_s = cluster.now_s
    cluster.run(options.count_s)
    cluster.judges.order.close({name: cluster.client.orders[name].drop
                                for name in cluster.client.done_s})
    done = cluster.client.done_between(from_s, cluster.now_s)
    return {**figures, 'orders_per_hour': 3600.0 * done / options.count_s,
            'violations': list(map(str, cluster.judges.violations()))}


def _moving(cluster: Cluster, lasts_s: float, until_changed: bool = False) -> float:
    """Let the fleet drive for a while; return which share of the robots moved, on average."""
    shares, end_s = [], cluster.now_s + lasts_s
    while cluster.now_s < end_s:
        cluster.run(1.0)
        shares.append(float((abs(cluster.world.v) > 0.02).mean()))
        if until_changed and all(replica.state.versions.number
                                 for replica in cluster.replicas.values()):
            break
    return sum(shares) / len(shares)


def _propose(cluster: Cluster, text: str) -> None:
    """Hand the new site's file to the leader, as an operator does."""
    name = cluster.leader()
    cluster.replicas[name].operate(
        cluster.hosts[name].clock.at(cluster.now_s), SiteChange(text, 'a benchmark', 'bench'),
        'change')
