# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What it gains that idle robots wait where loads are expected, and what a perfect forecast would.

A fleet in virtual time, in a hall of its size. Orders come at random, some in waves. Every quarter
of the run seven in ten loads come from three other places (an aisle or a station), and the fleet
has more or less to do.
"""

import random
from typing import Any, Callable, Dict, List, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment import parking
from robot_swarm_orch.evaluation.benchmarks.catalog import ParkingOptions
from robot_swarm_orch.evaluation.benchmarks.figures import quantile
from robot_swarm_orch.evaluation.benchmarks.harness import require_no_violation, side_by_side
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import Order, OrderKind, OrderState
from robot_swarm_orch.util.documents import Document

ROBOTS, QUARTER_S = (20, 30, 40), 450.0
KINDS = ('nearest place', 'latest loads', 'next loads')
_WORK = (0.3, 0.8, 0.5, 0.65)  # how much of the fleet is at work in each quarter
_CYCLE_S = 95.0                # that an order takes a robot
_HOT, _WAVE = 0.7, 0.1
_SETTLE_S, _AHEAD_S = 200.0, 600.0


class Stream:
    """Orders that come at moments drawn from a seed, whatever the fleet does."""

    def __init__(self, site: Site, robots: int, seed: int, now_s: Callable[[], float]):
        """Draw all of them."""
        rng, at_s, self._given, self._now_s = random.Random(seed), 0.0, 0, now_s
        self.comes: List[Tuple[float, Order]] = []
        aisles = sorted({name[:-3] for name in site.storage})
        sources = [[name for name in site.storage if name.startswith(aisle)] for aisle in aisles]
        sources += [[name] for name in site.stations]
        for quarter, work in enumerate(_WORK):
            hot = rng.sample(sources, 3)
            while at_s < (quarter + 1) * QUARTER_S:
                for _ in range(rng.randint(4, 8) if rng.random() < _WAVE else 1):
                    pick = rng.choice(rng.choice(hot if rng.random() < _HOT else sources))
                    name = f'o{len(self.comes):05d}'
                    drop = rng.choice([one for one in site.stations if one != pick])
                    self.comes.append((at_s, Order(name, name, OrderKind.MOVE, pick, drop)))
                at_s += rng.expovariate(work * robots / _CYCLE_S / (1.0 + 5.0 * _WAVE))

    def refill(self, _: int) -> List[Order]:
        """Return the orders that have come since."""
        first, now_s = self._given, self._now_s()
        while self._given < len(self.comes) and self.comes[self._given][0] <= now_s:
            self._given += 1
        return [order for _, order in self.comes[first:self._given]]

    def next_ones(self) -> List[Order]:
        """Return the orders of the next minutes, the soonest last."""
        return [order for at_s, order in self.comes[self._given:]
                if at_s <= self._now_s() + _AHEAD_S][::-1]


def run(kind: str, robots: int, seed: int) -> Document:
    """Return the figures of one fleet; it may patch the coordinator of this process."""
    site = load_site({'name': 'hall', 'warehouse': {
        'columns': 2 * round(robots / 5), 'blocks': 2}})
    trial = measured_run(site, robots, seed, FleetOptions(
        robot=RobotConfig(scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',), park_near_demand=kind != KINDS[0])))
    fleet: Any = trial.fleet
    stream = Stream(site, robots, seed, lambda: fleet.now_s)
    picked_s: Dict[str, float] = {}
    fleet.client = Client(site, seed, robots, stream=stream)

    def overhear(_: str, outputs: Any) -> None:
        for status in outputs.statuses:
            if status.state == OrderState.PICKING:
                picked_s.setdefault(status.order_id, fleet.now_s)
    fleet.listeners.append(overhear)
    if kind == KINDS[2]:
        park: Any = parking.places_to_park
        setattr(parking, 'places_to_park',
                lambda *known: park(*known[:3], stream.next_ones(), *known[4:]))
    at_work = 0
    for _ in range(int(4 * QUARTER_S)):
        trial.advance(1.0)
        at_work += sum(bool(record.order_id)
                       for record in fleet.replicas['c1'].state.robots.values())
    require_no_violation(fleet)
    waits_s = [picked_s[order.order_id] - at_s for at_s, order in stream.comes
               if at_s > _SETTLE_S and order.order_id in picked_s]
    return {'orders': len(fleet.client.done_s), 'at_work': at_work / robots / (4 * QUARTER_S),
            'to_pick_p50_s': quantile(waits_s, 0.5), 'to_pick_p90_s': quantile(waits_s, 0.9)}


def build_report(options: ParkingOptions) -> Document:
    """Return the figures by seed, size of the fleet, and where robots park."""
    return {f'seed {seed}, {robots} robots': dict(zip(KINDS, side_by_side(
        run, [(kind, robots, seed) for kind in KINDS])))
        for seed in options.seeds for robots in ROBOTS}
