# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Order time, empty travel and throughput of this checkout's allocator beside an earlier one.

Whole fleets run in virtual time. Half of the orders go from storage to a station and half back
(`--inbound`). Saturated, as many orders wait as in the demo. At 60 % and 90 % of the baseline's
saturated rate they arrive at random times, the same for both; their number is fixed, so that each
run has its nominal load. Empty travel includes trips to park and to charge. The baseline is the
checkout of `--against`, or else this one without look-ahead.
Queues settle slowly at 90 %, so those runs last longest: saturated ones half, others a third.
"""

from concurrent.futures import ThreadPoolExecutor
from itertools import chain, count, islice
from random import Random
from statistics import mean
from typing import Any, Callable, Dict, Iterator, List, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import DispatchOptions
from robot_swarm_orch.evaluation.benchmarks.driving.plans.comparison import compare_plans
from robot_swarm_orch.evaluation.benchmarks.figures import quantile
from robot_swarm_orch.evaluation.benchmarks.harness import require_no_violation, tell
from robot_swarm_orch.evaluation.benchmarks.other_python import in_checkout
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import Order, OrderKind, OrderState
from robot_swarm_orch.util.documents import Document, Json

# Name -> site ('': the demo's), robots, simulated seconds.
SITES: Dict[str, Tuple[Json, int, float]] = {
    'demo': ('', 20, 1800),
    'hall': ({'name': 'hall', 'warehouse': {'columns': 8, 'blocks': 2}}, 8, 2400),
    'small': ({'name': 'small', 'warehouse': {'columns': 6, 'blocks': 1}}, 4, 3600),
    'demo100': ('', 100, 900)}
SETTLE_S = 240
_LOADED = (OrderState.CARRYING, OrderState.DROPPING)
_Rate = Callable[[float], Optional[float]]


class Stream:
    """Seeded orders; rate(now_s) is per second, and None keeps `backlog` orders waiting."""

    def __init__(self, site: Site, seed: int, inbound: float, backlog: int, rate: _Rate,
                 now_s: Callable[[], float]):
        """inbound: the share of orders from a station to storage."""
        self._rng, times = Random(seed), Random(-seed)
        self._gaps: Iterator[float] = (times.expovariate(1.0) for _ in count())
        self._stations, self._inbound = site.stations, inbound
        self._storage = self._rng.sample(site.storage, len(site.storage))
        self._is_full: Dict[str, bool] = {}
        self._backlog, self._rate, self._now_s = backlog, rate, now_s
        self._due, self._last_s = 0.0, 0.0
        self.placed_s: Dict[str, float] = {}

    def fix_count(self, orders: int) -> None:
        """Scale the next gaps to a mean of 1: Poisson arrivals, given their number."""
        gaps = np.array(list(islice(self._gaps, orders)))
        self._gaps = chain(gaps / gaps.mean(), self._gaps)

    def draw(self, slot: Optional[str] = None) -> Order:
        """Return an order; by default its storage place is one of those used longest ago."""
        if slot is None:
            slot = self._storage.pop(self._rng.randrange(len(self._storage) // 3))
            self._storage.append(slot)
        is_inbound = self._rng.random() < self._inbound
        if self._inbound and slot in self._is_full:
            is_inbound = not self._is_full[slot]
        self._is_full[slot] = is_inbound
        pick, drop = (slot, self._rng.choice(self._stations))[::-1 if is_inbound else 1]
        name = f'o{len(self.placed_s):05d}'
        self.placed_s[name] = self._now_s()
        return Order(name, name, OrderKind.MOVE, pick, drop)

    def refill(self, waiting: int) -> List[Order]:
        """Return the orders that are due."""
        now_s, orders = self._now_s(), []
        rate, passed_s, self._last_s = self._rate(now_s), now_s - self._last_s, now_s
        if rate is None:
            return [self.draw() for _ in range(self._backlog - waiting)]
        self._due -= rate * passed_s
        while self._due < 0.0:
            orders.append(self.draw())
            self._due += next(self._gaps)
        return orders


def make_fleet(drawing: Json, robots: int, seed: int, rate: _Rate, settings: Document,
               inbound: float = 0.5, **options: Any) -> Tuple[Run, Stream]:
    """Return the run of a fleet with one coordinator and no lidar, and its Stream."""
    site = load_site(drawing or default_site_file())
    run = measured_run(site, robots, seed, FleetOptions(
        robot=options.pop('robot', RobotConfig(scan_required=False)), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',), **settings), **options))
    stream = Stream(site, seed, inbound, max(10, robots // 4), rate, lambda: run.fleet.now_s)
    run.fleet.client = Client(site, seed, robots, stream=stream)
    return run, stream


def empty_m(run: Run, duration_s: float) -> float:
    """Run a fleet for whole seconds, and return how far its robots drove without a load."""
    world, client, total_m = run.fleet.world, run.fleet.client, 0.0
    assert client is not None
    for _ in range(int(duration_s)):
        before = world.x.copy(), world.y.copy()
        run.advance(1.0)
        loaded = {status.robot for status in client.status.values() if status.state in _LOADED}
        total_m += np.hypot(world.x - before[0], world.y - before[1])[
            [name not in loaded for name in world.robots]].sum()
    return total_m


def measure(site: str, seed: int, inbound: float, per_hour: float, settings: Document,
            options: Document, share: float) -> Dict[str, float]:
    """Return the figures of one run; per_hour: 0 for saturation; share: of the duration."""
    drawing, robots, duration_s = SITES[site]
    duration_s *= share
    rounds_s: List[float] = []

    def observe(name: str, took_s: float) -> None:
        if name == 'allocation_s':
            rounds_s.append(took_s)
    run, stream = make_fleet(drawing, robots, seed, lambda _: per_hour / 3600.0 or None,
                             settings, inbound, **options)
    fleet: Any = run.fleet
    fleet.timing_listeners.append(observe)
    if per_hour:
        stream.fix_count(round(per_hour * duration_s / 3600.0))
    run.advance(SETTLE_S)
    driven_m = empty_m(run, duration_s - SETTLE_S)
    require_no_violation(fleet)
    times_s = [done_s - stream.placed_s[name] for name, done_s in fleet.client.done_s.items()
               if done_s > SETTLE_S]
    return {'per_hour': 3600.0 * len(times_s) / (duration_s - SETTLE_S),
            'order_s': float(np.mean(times_s)), 'empty_m': driven_m / len(times_s),
            'allocation_p99_s': quantile(rounds_s, 0.99)}


def build_report(options: DispatchOptions) -> Document:
    """Return the means over seeds of the baseline and of this version, by site and load."""
    if options.plans is not None:
        return compare_plans(options)
    step = {} if options.against else {'step_s': 0.05}  # earlier releases know only the fine one
    plain = {} if options.against else {'look_ahead_s': 0.0, 'top_up_below': 0.0}

    def means(checkout: str, settings: Document, site: str, load: float, rate: float) -> Document:
        share = 1.0 if load > 0.8 else 1 / 3 if load else 0.5
        with ThreadPoolExecutor(options.workers) as pool:
            runs = list(pool.map(lambda seed: in_checkout(
                checkout, measure, site, seed, options.inbound, rate, settings, step, share),
                options.seeds))
        return {key: mean(run[key] for run in runs) for key in runs[0]}
    report: Document = {}
    for site in options.sites:
        saturated = 0.0
        for load in (0.0, *options.loads):
            name = f'{100 * load:g} %' if load else 'saturated'
            tell(f'{site}, {name}')
            old = means(options.against, plain, site, load, load * saturated)
            new = means('', {}, site, load, load * saturated)
            saturated = saturated or old['per_hour']
            report.setdefault(site, {})[name] = {
                'baseline': old, 'now': new,
                'change': {key.removesuffix('_s').removesuffix('_m'): new[key] / old[key] - 1.0
                           for key in old}}
    return report
