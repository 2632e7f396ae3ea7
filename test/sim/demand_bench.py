# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What it gains that idle robots wait where loads are expected, and what a perfect forecast would.

    python test/sim/demand_bench.py [SEED ...]

A fleet in virtual time, in a hall of its size. Orders come at random, some in waves. Every quarter
of the run seven in ten loads come from three other places (an aisle or a station), and the fleet
has more or less to do.
"""

from concurrent.futures import ProcessPoolExecutor
import random
import sys

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment import tasking
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderKind, OrderState

ROBOTS, QUARTER_S = (20, 30, 40), 450.0
KINDS = ('nearest place', 'latest loads', 'next loads')
_WORK = (0.3, 0.8, 0.5, 0.65)  # how much of the fleet is at work in each quarter
_CYCLE_S = 95.0                # that an order takes a robot
_HOT, _WAVE = 0.7, 0.1
_SETTLE_S, _AHEAD_S = 200.0, 600.0


class Stream:
    """Orders that come at moments drawn from a seed, whatever the fleet does."""

    def __init__(self, site, robots, seed):
        """Draw all of them."""
        rng, now_s, self.comes = random.Random(seed), 0.0, []
        aisles = sorted({name[:-3] for name in site.storage})
        sources = [[name for name in site.storage if name.startswith(aisle)] for aisle in aisles]
        sources += [[name] for name in site.stations]
        for quarter, work in enumerate(_WORK):
            hot = rng.sample(sources, 3)
            while now_s < (quarter + 1) * QUARTER_S:
                for _ in range(rng.randint(4, 8) if rng.random() < _WAVE else 1):
                    pick = rng.choice(rng.choice(hot if rng.random() < _HOT else sources))
                    name = f'o{len(self.comes):05d}'
                    self.comes.append((now_s, Order(
                        order_id=name, trace_id=name, kind=OrderKind.MOVE, pick=pick,
                        drop=rng.choice([name for name in site.stations if name != pick]))))
                now_s += rng.expovariate(work * robots / _CYCLE_S / (1.0 + 5.0 * _WAVE))
        self._given, self.now_s = 0, lambda: 0.0

    def refill(self, _):
        """Return the orders that have come since."""
        first, now_s = self._given, self.now_s()
        while self._given < len(self.comes) and self.comes[self._given][0] <= now_s:
            self._given += 1
        return [order for _, order in self.comes[first:self._given]]

    def next_ones(self):
        """Return the orders of the next minutes, the soonest last."""
        return [order for at_s, order in self.comes[self._given:]
                if at_s <= self.now_s() + _AHEAD_S][::-1]


def run(job):
    """Return (orders done, time from order to pick of each [s], share of time at work)."""
    kind, robots, seed = job
    site = load_site({'name': 'hall', 'warehouse': {
        'columns': 2 * round(robots / 5), 'blocks': 2}})
    fleet = Cluster(site, robots, seed, ClusterOptions(
        robot=RobotConfig(scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',), park_near_demand=kind != KINDS[0])))
    stream, picked_s = Stream(site, robots, seed), {}
    stream.now_s = lambda: fleet.now_s
    fleet.client = Client(site, seed, robots, stream=stream)

    def overhear(_, outputs):
        for status in outputs.statuses:
            if status.state == OrderState.PICKING:
                picked_s.setdefault(status.order_id, fleet.now_s)
    fleet.overhear = overhear
    if kind == KINDS[2]:
        park = tasking.places_to_park
        tasking.places_to_park = lambda *known: park(*known[:7], stream.next_ones(), *known[8:])
    at_work = 0
    for _ in range(int(4 * QUARTER_S)):
        fleet.run(1.0)
        at_work += sum(bool(record.order_id)
                       for record in fleet.replicas['c1'].state.robots.values())
    assert not fleet.judges.violations(), fleet.judges.violations()[:5]
    waits_s = [picked_s[order.order_id] - at_s for at_s, order in stream.comes
               if at_s > _SETTLE_S and order.order_id in picked_s]
    return len(fleet.client.done_s), waits_s, at_work / robots / (4 * QUARTER_S)


def main() -> None:
    """Print a line for each fleet and seed."""
    for seed in list(map(int, sys.argv[1:])) or [1]:
        for robots in ROBOTS:
            with ProcessPoolExecutor(2, max_tasks_per_child=1) as workers:
                results = list(workers.map(run, [(kind, robots, seed) for kind in KINDS]))
            print(f'seed {seed}, {robots} robots: ' + '; '.join(
                f'{kind}: {done} orders, to pick {np.median(waits_s):.1f} s, 90 % '
                f'{np.quantile(waits_s, 0.9):.1f} s, at work {work:.2f}'
                for kind, (done, waits_s, work) in zip(KINDS, results)), flush=True)


if __name__ == '__main__':
    main()
