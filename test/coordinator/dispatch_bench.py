# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Order time, empty travel and throughput of this checkout's allocator beside an earlier one.

    python test/coordinator/dispatch_bench.py [--release CHECKOUT] [--sites demo hall small]

Whole fleets run in virtual time. Half of the orders go from storage to a station and half back
(`--inbound`). Saturated, as many orders wait as in the demo. At 60 % and 90 % of the baseline's
saturated rate they arrive at random times, the same for both; their number is fixed, so that each
run has its nominal load. Empty travel includes trips to park and to charge. The baseline is the
checkout of `--release`, or else this one without look-ahead.
Queues settle slowly at 90 %, so those runs last longest: saturated ones half, others a third.
"""

import argparse
from concurrent.futures import ThreadPoolExecutor
from itertools import chain, count, islice
import json
import os
from pathlib import Path
from random import Random
import subprocess
import sys

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order, OrderKind, OrderState

ROOT = Path(__file__).resolve().parents[2]
# site, robots, simulated seconds
SITES = {
    'demo': (str(ROOT / 'config' / 'site.yaml'), 20, 1800),
    'hall': ({'name': 'hall', 'warehouse': {'columns': 8, 'blocks': 2}}, 8, 2400),
    'small': ({'name': 'small', 'warehouse': {'columns': 6, 'blocks': 1}}, 4, 3600),
    'demo100': (str(ROOT / 'config' / 'site.yaml'), 100, 900)}
SETTLE_S = 240
_LOADED = (OrderState.CARRYING, OrderState.DROPPING)


class Stream:
    """Seeded orders; rate(now_s) is per second, and None keeps `backlog` orders waiting."""

    def __init__(self, site, seed, inbound, backlog, rate, now_s):
        self._rng, times = Random(seed), Random(-seed)
        self._gaps = (times.expovariate(1.0) for _ in count())
        self._stations, self._inbound = site.stations, inbound
        self._storage = self._rng.sample(site.storage, len(site.storage))
        self._is_full = {}
        self._backlog, self._rate, self._now_s = backlog, rate, now_s
        self._due, self._last_s = 0.0, 0.0
        self.placed_s = {}

    def fix_count(self, orders):
        """Scale the next gaps to a mean of 1: Poisson arrivals, given their number."""
        gaps = np.array(list(islice(self._gaps, orders)))
        self._gaps = chain(gaps / gaps.mean(), self._gaps)

    def draw(self, slot=None):
        """Return an order; by default its storage place is one of those used longest ago."""
        if slot is None:
            slot = self._storage.pop(self._rng.randrange(len(self._storage) // 3))
            self._storage.append(slot)
        is_inbound = self._rng.random() < self._inbound
        if self._inbound and slot in self._is_full:
            is_inbound = not self._is_full[slot]
        self._is_full[slot] = is_inbound
        places = (slot, self._rng.choice(self._stations))[::-1 if is_inbound else 1]
        name = f'o{len(self.placed_s):05d}'
        self.placed_s[name] = self._now_s()
        return Order(name, name, OrderKind.MOVE, *places)

    def refill(self, waiting):
        now_s, orders = self._now_s(), []
        rate, passed_s, self._last_s = self._rate(now_s), now_s - self._last_s, now_s
        if rate is None:
            return [self.draw() for _ in range(self._backlog - waiting)]
        self._due -= rate * passed_s
        while self._due < 0.0:
            orders.append(self.draw())
            self._due += next(self._gaps)
        return orders


def make_fleet(drawing, robots, seed, inbound, rate, settings, **options):
    """Return a Cluster with one coordinator and no lidar, and its Stream."""
    site, observe = load_site(drawing), options.pop('observe', None)
    fleet = Cluster(site, robots, seed, ClusterOptions(
        robot=options.pop('robot', RobotConfig(scan_required=False)), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',), **settings), **options), observe=observe)
    stream = Stream(site, seed, inbound, max(10, robots // 4), rate, lambda: fleet.now_s)
    fleet.client = Client(site, seed, robots, stream=stream)
    return fleet, stream


def empty_m(fleet, duration_s):
    """Run a fleet for whole seconds, and return how far its robots drove without a load."""
    world, total_m = fleet.world, 0.0
    for _ in range(int(duration_s)):
        before = world.x.copy(), world.y.copy()
        fleet.run(1.0)
        loaded = {status.robot for status in fleet.client.status.values()
                  if status.state in _LOADED}
        total_m += np.hypot(world.x - before[0], world.y - before[1])[
            [name not in loaded for name in world.robots]].sum()
    return total_m


def measure(site, seed, inbound, per_hour, settings, options, share=1.0):
    """Return the figures of one run; per_hour: 0 for saturation; share: of the duration."""
    drawing, robots, duration_s = SITES[site]
    duration_s *= share
    rounds_s = []
    fleet, stream = make_fleet(
        drawing, robots, seed, inbound, lambda _: per_hour / 3600.0 or None, settings, **options,
        observe=lambda name, took_s: name == 'allocation_s' and rounds_s.append(took_s))
    if per_hour:
        stream.fix_count(round(per_hour * duration_s / 3600.0))
    fleet.run(SETTLE_S)
    driven_m = empty_m(fleet, duration_s - SETTLE_S)
    assert not fleet.judges.violations(), fleet.judges.violations()[:5]
    times_s = [done_s - stream.placed_s[name] for name, done_s in fleet.client.done_s.items()
               if done_s > SETTLE_S]
    return {'per_hour': 3600.0 * len(times_s) / (duration_s - SETTLE_S),
            'order_s': float(np.mean(times_s)), 'empty_m': driven_m / len(times_s),
            'p99_ms': 1e3 * float(np.quantile(rounds_s, 0.99))}


def in_checkout(checkout, *job):
    """Return the result of `measure` with the package of a checkout."""
    path = os.pathsep.join([str(checkout), os.environ.get('PYTHONPATH', '')])
    return json.loads(subprocess.run(
        [sys.executable, __file__, '--job', json.dumps(job)], stdout=subprocess.PIPE, check=True,
        env={**os.environ, 'PYTHONPATH': path}).stdout)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split('\n\n')[0])
    parser.add_argument('--release', type=Path, help='checkout of the baseline')
    parser.add_argument('--sites', nargs='+', choices=SITES, default=['demo', 'hall', 'small'])
    parser.add_argument('--seeds', nargs='+', type=int, default=[1, 2, 3, 4, 5])
    parser.add_argument('--loads', nargs='*', type=float, default=[0.9, 0.6])
    parser.add_argument('--inbound', type=float, choices=(0.0, 0.5), default=0.5)
    parser.add_argument('--jobs', type=int, default=2, help='runs at a time')
    parser.add_argument('--job', type=json.loads, help=argparse.SUPPRESS)
    chosen = parser.parse_args()
    if chosen.job:
        return print(json.dumps(measure(*chosen.job)))
    # Earlier releases know only the fine time step.
    options = {} if chosen.release else {'step_s': 0.05}
    sides = ((chosen.release, {}) if chosen.release else
             (ROOT, {'look_ahead_s': 0.0, 'top_up_below': 0.0}), (ROOT, {}))
    with ThreadPoolExecutor(chosen.jobs) as pool:
        for site in chosen.sites:
            saturated = 0.0
            for load in (0.0, *chosen.loads):
                runs = [[pool.submit(in_checkout, checkout, site, seed, chosen.inbound,
                                     load * saturated, settings, options,
                                     1.0 if load > 0.8 else 1 / 3 if load else 0.5)
                         for seed in chosen.seeds] for checkout, settings in sides]
                old, new = ({key: np.mean([run.result()[key] for run in side])
                             for key in side[0].result()} for side in runs)
                saturated = saturated or old['per_hour']
                print(f'{site}, {f"{load:.0%}" if load else "saturated"}: ' + '; '.join(
                    f'{key} {old[key]:.1f} -> {new[key]:.1f} ({new[key] / old[key] - 1:+.1%})'
                    for key in old), flush=True)


if __name__ == '__main__':
    main()
