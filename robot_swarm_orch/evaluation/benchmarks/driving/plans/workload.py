# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet with its orders, and the driving times with which plans are made for it."""

from math import inf
from random import Random
from statistics import fmean
from typing import Dict, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.coordinator.assignment.route_costs import RouteCosts
from robot_swarm_orch.evaluation.benchmarks.driving.throughput_run import robot_on
from robot_swarm_orch.routing.capacity.demand import demands_of, fleet_of, TypeDemand
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

HANDLING_S = 14.0
"""What a plan allows for an order's pick and drop, with the delays of their commands."""

_ORDERS_PER_ROBOT = {'wave': 8, 'stream': 12}
# A stream's orders come about as fast as the fleet can work: one per robot in each cycle.
_CYCLE_PER_LOADED_S, _CYCLE_STOPS_S = 1.55, 10.4
_URGENT_SHARE, _URGENT_CYCLES, _ROUTINE_CYCLES = 0.3, 2.2, 6.0
_DURATION_S = 14_400  # a run ends sooner, with its last order


class Transport(NamedTuple):
    """An order to move one load, which is known from `at_s` on."""

    order_id: str
    pick: str
    drop: str
    at_s: float = 0.0
    deadline_s: float = inf


Queues = Sequence[Sequence[Transport]]
"""A plan: the orders of each robot in turn."""


class Workload:
    """Robots of one type at `starts` (robot -> node), and seeded `orders` by their arrival."""

    def __init__(self, drawing: Document, robots: int, kind: str, seed: int):
        """Draw a `wave` of orders that are all known at once, or a `stream` with deadlines."""
        self._drawing, self._seed, self._site = drawing, seed, load_site(drawing)
        demands = demands_of(self._site)
        check(bool(demands), f'{self._site.name} has no orders to measure: it needs a station, '
              'and a storage place or a second station')
        demand = max(demands, key=lambda one: (len(one.robots) >= robots, one.trip_count))
        self.starts = fleet_of(self._site, [demand], robots, seed)
        self._routes = RouteCosts(Planner(self._site, robot_on(self._site)))
        self._times_s: Dict[int, List[float]] = {}
        rng = Random(seed)
        trips = _trips(demand, robots * _ORDERS_PER_ROBOT[kind], robots, rng)
        self.orders = [Transport(f'o{number:04}', *trip) for number, trip in enumerate(trips)]
        if kind == 'stream':
            self.orders = self._spread(self.orders, rng)

    def node(self, place: str) -> int:
        """Return the node of a place."""
        return self._site.places[place].node

    def empty_s(self, node: int, order: Transport) -> float:
        """Return the driving time from a node to an order's pick, without traffic."""
        return self._drive_s(node, self.node(order.pick))

    def work_s(self, order: Transport) -> float:
        """Return the time from the arrival at an order's pick to its end."""
        return self._drive_s(self.node(order.pick), self.node(order.drop)) + HANDLING_S

    def _drive_s(self, start: int, goal: int) -> float:
        if goal not in self._times_s:
            self._times_s[goal] = self._routes.to(goal).tolist()
        return self._times_s[goal][start]

    def _spread(self, orders: Sequence[Transport], rng: Random) -> List[Transport]:
        loaded_s = fmean(self.work_s(order) - HANDLING_S for order in orders)
        cycle_s, now_s, spread = _CYCLE_PER_LOADED_S * loaded_s + _CYCLE_STOPS_S, 0.0, []
        for order in orders:
            now_s += rng.expovariate(len(self.starts) / cycle_s)
            cycles = _URGENT_CYCLES if rng.random() < _URGENT_SHARE else _ROUTINE_CYCLES
            spread.append(order._replace(at_s=round(now_s, 1),
                                         deadline_s=round(now_s + cycles * cycle_s, 1)))
        return spread

    def scenario(self, plan: Optional[Queues] = None) -> Document:
        """Return the run. With a plan, each order names its robot and the order before it."""
        orders = [{**_written(order), 'at_s': order.at_s} for order in self.orders]
        if plan is not None:
            orders = [{**_written(order), 'robot': robot,
                       **({'not_before': order.at_s} if order.at_s else {}),
                       'after': [queue[turn - 1].order_id] if turn else []}
                      for robot, queue in zip(self.starts, plan)
                      for turn, order in enumerate(queue)]
        robots = {robot: {'at': self._site.node_names[node]}
                  for robot, node in self.starts.items()}
        return {'site': self._drawing, 'robots': robots, 'orders': orders, 'seed': self._seed,
                'coordinators': 1, 'step_s': 0.1, 'duration_s': _DURATION_S}


def _trips(demand: TypeDemand, count: int, robots: int, rng: Random) -> List[Tuple[str, str]]:
    """Return picks and drops. No storage place comes twice, so no order waits for another."""
    storage = [place for place in demand.picks if place not in demand.drops]
    if len(storage) < 2 * robots and len(demand.drops) > 1:
        return [(pick, drop) for pick, drop in (rng.sample(demand.drops, 2) for _ in range(count))]
    trips = [(place, rng.choice(demand.drops))
             for place in rng.sample(storage, min(count, len(storage)))]
    return [(place, station) if rng.random() < 0.5 else (station, place)
            for place, station in trips]


def _written(order: Transport) -> Document:
    deadline = {'deadline': order.deadline_s} if order.deadline_s < inf else {}
    return {'order_id': order.order_id, 'kind': 'move', 'pick': order.pick, 'drop': order.drop,
            **deadline}
