# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How far the allocator's sequences for a batch of 200 orders are from an offline solution.

Eight robots do transports between stations and storage in virtual time. Their sequences and
PyVRP's are then priced alike: route times without traffic, and 10 s per order for the stops.
PyVRP minimizes empty travel, and no robot may take over 2 % longer than the fleet's mean did.
"""

from collections import defaultdict
from typing import Any, Dict, List, Tuple

from robot_swarm_orch.coordinator.assignment.route_costs import RouteCosts
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import BatchOptions
from robot_swarm_orch.evaluation.benchmarks.driving.dispatch import make_fleet
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.missing_packages import pip_install

SITE, ROBOTS, ORDERS = {'warehouse': {'columns': 26, 'blocks': 2}}, 8, 200
STOPS_S = 10.0


def simulated(seed: int) -> Tuple[Any, Dict[str, List[Tuple[int, int]]]]:
    """Return the fleet, and the (pick, drop) nodes of each robot's orders in turn."""
    run, stream = make_fleet(SITE, ROBOTS, seed, lambda _: 0.0, {}, step_s=0.05)
    fleet: Any = run.fleet
    slots = iter(fleet.site.storage[:ORDERS])  # each once, so that no order waits for another
    batch = [stream.draw(next(slots)) for _ in range(ORDERS)]
    setattr(stream, 'refill', lambda _: [batch.pop() for _ in range(len(batch))])
    client, places = fleet.client, fleet.site.places
    run.advance(1e4, until=lambda: len(client.done_s) == ORDERS)
    sequences = defaultdict(list)
    for name in sorted(client.orders, key=client.done_s.__getitem__):
        order = client.orders[name]
        sequences[client.status[name].robot].append(
            (places[order.pick].node, places[order.drop].node))
    return fleet, sequences


def build_report(options: BatchOptions) -> Document:
    """Run the batch, solve it offline, and compare."""
    try:
        from pyvrp import Model
        from pyvrp.stop import MaxIterations
    except ImportError as error:
        raise ConfigError(f'this benchmark needs PyVRP: {pip_install("pyvrp")}') from error
    fleet, sequences = simulated(options.seed)
    routes, starts = RouteCosts(fleet.planner), dict(fleet.placement)
    trips = [trip for sequence in sequences.values() for trip in sequence]
    tables = {node: routes.to(node) for node in {node for trip in trips for node in trip}}
    work_s = [tables[drop][pick] + STOPS_S for pick, drop in trips]
    empty_s = sum(tables[pick][node] for name, sequence in sequences.items() for node, (pick, _)
                  in zip([starts[name], *(drop for _, drop in sequence)], sequence))
    model = Model()
    homes, stops, (end,) = ([model.add_location(0, 0) for _ in range(count)]
                            for count in (ROBOTS, ORDERS, 1))
    depots = [model.add_depot(location) for location in (*homes, end)]
    for depot in depots[:-1]:  # in tenths of a second
        model.add_vehicle_type(start_depot=depot, end_depot=depots[-1],
                               shift_duration=int(10.2 * (empty_s + sum(work_s)) / ROBOTS))
    for location, took_s in zip(stops, work_s):
        model.add_client(location, service_duration=round(10 * took_s))
    for start, node in zip(homes + stops, [*starts.values(), *(drop for _, drop in trips)]):
        model.add_edge(start, end, 0)
        for location, (pick, _) in zip(stops, trips):
            if location is not start:
                model.add_edge(start, location, *[round(10 * tables[pick][node])] * 2)
    result = model.solve(MaxIterations(10_000), seed=1, display=False)
    if not result.is_feasible():
        raise BenchFailed('PyVRP found no feasible plan')
    best_s = result.cost() / 10
    return {'empty_travel_s': empty_s, 'offline_s': best_s, 'more_empty': empty_s / best_s - 1.0,
            'more_robot_time': (empty_s - best_s) / (best_s + sum(work_s))}
