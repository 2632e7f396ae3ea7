# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench orders --lanes N`: how full a block of deep lanes is when it first refuses a drop.

Three fast robots drive in virtual time. The block starts 60 % full, and of three orders two store
a load and one fetches any load. Each minute one place is closed for 25 s, as if somebody stood
there, and one fetch in ten is canceled. A drop counts as refused once its order is held for a
reason that runs into `drop_wait_s`. A short wait for a robot to leave a lane is no refusal. Loads
that are on their way into the block count as stock.
"""

from itertools import pairwise
from random import Random
from typing import List, Optional

from robot_swarm_orch.coordinator.assignment.order_places import has_time_limit
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.evaluation.benchmarks.harness import require_no_violation, tell
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.util.documents import Document

FILL_MIN = 0.95
DEPTH = 5
_ROBOTS, _FULL, _STORES, _CANCELED = 3, 0.6, 2 / 3, 0.1
_ORDER_PERIOD_S, _CLOSURE_PERIOD_S, _CLOSED_S, _CANCEL_AFTER_S = 15.0, 60.0, 25.0, 15.0
_ORDERS_PER_PLACE = 8  # the block is full long before these have run
_LEAVING_S = 30.0  # a fetched load keeps its place until its robot has left the lane
_FAST = {'speed_mps': 2.5, 'acceleration_mps2': 3, 'brake_mps2': 3, 'jerk_mps3': 20,
         'yaw_rate_radps': 4, 'yaw_acceleration_radps2': 12}


def lane_site(lanes: int, access: str) -> Document:
    """Return a ring with lanes across it, docks at its corners, and parking outside."""
    columns, far_m = max(lanes, _ROBOTS) + 2, 2.0 * DEPTH + 3.0
    ring = [*(f's{one}' for one in range(columns)), *(f'n{one}' for one in range(columns)[::-1])]
    nodes = {name: [3.0 * int(name[1:]), far_m * (name[0] == 'n')] for name in ring}
    edges, places, block = list(pairwise(ring + ring[:1])), {}, {}
    spurs = {'s0': 'receiving', ring[columns]: 'shipping',
             **{f's{one}': f'park_{one}' for one in range(1, _ROBOTS + 1)}}
    for node, place in spurs.items():
        nodes[place] = [nodes[node][0], far_m + 2.0 if node[0] == 'n' else -2.0]
        edges.append((node, place))
        places[place] = ['parking' if place.startswith('park') else 'station', place]
    for lane in range(1, lanes + 1):
        row = {f'L{lane}_{depth}': [3.0 * lane, 2.0 * depth] for depth in range(1, DEPTH + 1)}
        nodes.update(row)
        edges += pairwise((f's{lane}', *row, *[f'n{lane}'] * (access == 'fifo')))
        places.update({name: ['storage', name] for name in row})
        block[f'L{lane}'] = {'places': list(row), 'access': access}
    return {'name': 'block', 'nodes': nodes, 'edges': list(map(list, edges)), 'places': places,
            'deep_lanes': block, 'place_groups': {'block': list(block)}}


def _day(lanes: int, access: str, rng: Random) -> Document:
    """Return the scenario."""
    site = lane_site(lanes, access)
    slots = [place for lane in site['deep_lanes'].values() for place in lane['places'][::-1]]
    orders: List[Document] = []
    events: List[Document] = []
    for number in range(_ORDERS_PER_PLACE * len(slots)):
        name, at_s = f'o{number}', number * _ORDER_PERIOD_S
        is_store = rng.random() < _STORES
        pick, drop = ('receiving', 'block') if is_store else ('block', 'shipping')
        orders.append({'order_id': name, 'kind': 'move', 'pick': pick, 'drop': drop, 'at_s': at_s})
        if not is_store and rng.random() < _CANCELED:
            events.append({'at_s': at_s + _CANCEL_AFTER_S, 'cancel': name})
    duration_s = len(orders) * _ORDER_PERIOD_S + _CLOSURE_PERIOD_S
    events += ({'at_s': minute * _CLOSURE_PERIOD_S, 'for_s': _CLOSED_S, 'block': rng.choice(slots)}
               for minute in range(1, int(duration_s / _CLOSURE_PERIOD_S)))
    return {'site': site, 'step_s': 0.1, 'duration_s': duration_s, 'orders': orders,
            'events': events, 'robot': _FAST, 'world': {'pick_s': 1, 'drop_s': 1},
            'robots': {f'r{one}': {'at': f'park_{one}'} for one in range(1, _ROBOTS + 1)},
            'pallets': {'stock': {slot: f'at_{slot}' for slot in slots[:int(_FULL * len(slots))]}}}


def _refusal(state: FleetState) -> Optional[str]:
    for order in state.live.values():
        if order.held_ms and order.drop == 'block':
            reason, held_s = OrderReason.read(order.reason), (state.time_ms - order.held_ms) / 1000
            is_leaving = reason.part(OrderReason.PLACE_KEPT) and held_s < _LEAVING_S
            if has_time_limit(order, reason) and not is_leaving:
                return order.reason
    return None


def _first_refusal(lanes: int, access: str, seed: int) -> Document:
    tell(f'filling {lanes} {access} lanes')
    day = _day(lanes, access, Random(seed))
    run = Run(load_scenario(day), seed)
    replica = run.fleet.replicas['c1']
    run.advance(day['duration_s'], lambda: _refusal(replica.state))
    require_no_violation(run.fleet)
    state = replica.state
    if not (reason := _refusal(state)):
        raise BenchFailed(f'the {access} lanes have refused no drop')
    coming = sum(order.drop == 'block' or bool(order.refuge)
                 for order in map(state.live.__getitem__, state.engaged))
    run.close()
    return {'fill': min(1.0, (len(state.ledger.stock) + coming) / (lanes * DEPTH)),
            'orders_done': state.done, 'reason': str(reason)}


def measure(lanes: int, seed: int) -> Document:
    """Return the fill at the first refusal, for each kind of lane."""
    found = {access: _first_refusal(lanes, access, seed) for access in ('lifo', 'fifo')}
    return {'places': lanes * DEPTH, **found, 'broken': [
        f'{access} lanes refuse a drop when {one["fill"]:.0%} full, below {FILL_MIN:.0%}'
        for access, one in found.items() if one['fill'] < FILL_MIN]}
