# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench orders --places N`: the CPU time of allocation in a warehouse with high racks.

A fleet drives in virtual time, and half of it reaches only the lower levels. All rack places are
one group, and 70 % of them hold a load. Orders store into the group, fetch any load from it, and
fetch a load by its id. Two things are timed:

- `round_s`: each whole round of the leader's dispatch, which also checks all running orders,
  searches routes and chooses places. The first seconds, in which all robots start, are apart.
- `allocation_s`: as with `--allocation`, one matching of all robots, as if they were idle, with
  1,000 waiting orders whose distance tables are made.
"""

from itertools import product
from math import ceil
from random import Random
from time import thread_time
from typing import Any, List

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.assignment.allocation import allocate
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet
from robot_swarm_orch.coordinator.assignment.strategies import hungarian, warm_up
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.evaluation.benchmarks.figures import above, summary
from robot_swarm_orch.evaluation.benchmarks.harness import (
    quiet_collector, require_no_violation, tell)
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site, Site, written_out
from robot_swarm_orch.site.format import SIDES
from robot_swarm_orch.types import Order, OrderKind, OrderState
from robot_swarm_orch.util.documents import Document

P99_MAX_S = 0.010
_LEVELS, _LEVEL_M, _FULL, _START_S = 10, 1.2, 0.7, 10.0
BURST, RUNS = 1000, 300
_QUANTILES = (('p50', 0.5), ('p99', 0.99), ('max', 1.0))


def rack_site(places: int) -> Document:
    """Return a warehouse with at least so many places, in racks on both sides of its aisles."""
    bays = places / (2 * _LEVELS)
    columns = max(6, 2 * round(0.5 * bays ** 0.5))
    drawing = written_out({'name': 'racks', 'warehouse': {
        'columns': columns, 'blocks': 2, 'block_cells': 1 + ceil(bays / (2 * columns))}})
    for name, (kind, node) in list(drawing['places'].items()):
        if kind == 'storage':
            del drawing['places'][name]
            drawing['places'].update(
                (f'{name}_{level}{side[0]}',
                 [kind, node, {'height_m': round(level * _LEVEL_M, 2), 'side': side}])
                for level, side in product(range(_LEVELS), SIDES))
    return {**drawing, 'place_groups': {'racks': 'storage_*'},
            'robots': {'stacker': {'names': 'r*[02468]', 'reach_m': 0.5 * _LEVELS * _LEVEL_M}}}


class _Orders:
    """Keeps some orders waiting; `stock` has the slots whose loads none has named yet."""

    def __init__(self, site: Site, rng: Random):
        self._stations, self._rng, self._count = site.stations, rng, 0
        self.backlog = 25
        self.stock = rng.sample(site.storage, int(_FULL * len(site.storage)))

    def refill(self, waiting: int) -> List[Order]:
        return [self._draw() for _ in range(self.backlog - waiting)]

    def _draw(self) -> Order:
        self._count += 1
        name, station = f'o{self._count}', self._rng.choice(self._stations)
        if self._count % 2:
            return Order(name, name, OrderKind.MOVE, station, 'racks')
        if self._count % 4 or not self.stock:
            return Order(name, name, OrderKind.MOVE, 'racks', station)
        return Order(name, name, OrderKind.MOVE, '', station, load_id=f'at_{self.stock.pop()}')


def _allocations_s(fleet: Fleet, rng: Random) -> List[float]:
    view, backlog, times_s = fleet.view, fleet.queue.backlog, []
    for lane in backlog.look(view.now_ms, 0.0).lanes:
        view.parts.travel.routes.to(*lane.goals(backlog.pick_nodes))
    for _ in range(RUNS):
        robots = [fleet.rules.candidate(name)._replace(node=rng.choice(view.site.points))
                  for name in view.state.robots]
        started_s = thread_time()
        view.parts.travel.routes.budget.renew()
        fleet.groups.refresh()
        allocate(hungarian, robots, backlog.look(view.now_ms, 0.0), view.parts.travel, None, view)
        times_s.append(thread_time() - started_s)
    return times_s


def measure(places: int, robots: int, duration_s: float, seed: int) -> Document:
    """Return the times of dispatch rounds, and what the fleet did meanwhile."""
    leaders: List[Leader] = []

    def leader(*args: Any, **named: Any) -> Leader:
        leaders.append(Leader(*args, **named))
        return leaders[-1]
    warm_up()
    started_s, rounds_s = thread_time(), list[float]()
    site = load_site(rack_site(places))
    loading_s, orders = thread_time() - started_s, _Orders(site, Random(seed))
    run = measured_run(site, robots, seed, FleetOptions(
        orders=False, scans=False, robot=RobotConfig(scan_required=False), step_s=0.05,
        coordinator=CoordinatorConfig(voters=('c1',), queue_bound=2 * BURST)), leader=leader)
    fleet = run.fleet
    fleet.timing_listeners.append(
        lambda name, took_s: rounds_s.append(took_s) if name == 'allocation_s' else None)
    run.advance(4.0)
    for slot in orders.stock:  # the only replica, so the log need not carry these
        fleet.replicas['c1'].state.slots.put(slot, f'at_{slot}')
    fleet.client = Client(site, seed, robots, stream=orders)
    quiet_collector()
    run.advance(_START_S)
    first = len(rounds_s)
    for tenth in range(10):
        tell(f'{10 * tenth} % of {duration_s:g} simulated seconds')
        run.advance(0.1 * duration_s)
    require_no_violation(fleet)
    times_s = summary(rounds_s[first:], _QUANTILES)
    orders.backlog = BURST
    run.advance(4.0)
    allocation_s = summary(_allocations_s(leaders[-1].dispatch.fleet, Random(seed)), _QUANTILES)
    return {'places': len(site.storage), 'nodes': site.real_count, 'robots': robots,
            'site_loading_s': loading_s, 'start_round_s': summary(rounds_s[:first], _QUANTILES),
            'round_s': times_s, 'allocation_s': allocation_s,
            'orders': {state.name.lower(): count for state in OrderState
                       if (count := fleet.client.count(state))},
            'broken': above('p99 of an allocation', allocation_s['p99'], P99_MAX_S, ' s')}
