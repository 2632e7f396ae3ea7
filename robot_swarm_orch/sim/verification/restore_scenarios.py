# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The profile `restores`: backups, restores from any of them, and a client that sends orders again.

A restored fleet has two defenses, and each kind of seed leaves it only one. If the robots lose
their journals, all orders are dated by a clock that is not ahead. Otherwise most orders have no
date, or a wrong one.
"""

from random import Random
from typing import List, Tuple

from robot_swarm_orch.sim.injection.injector import Fault
from robot_swarm_orch.sim.injection.restore_faults import RESENDS_S, RESTORING
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.clock_skew import CLOCKS_DIFFER_S
from robot_swarm_orch.util.documents import Document

PROFILE = 'restores'
BESIDE = ('crash_leader', 'crash_robot', 'cut_robots')
"""The faults that also hit, before and after a restore."""

_OUTAGE_S = (3.0, 6.0)  # longer than the robots keep to a silent cluster
_EPOCH_S = 1000.0  # the ROS time at the start; no slow clock gets below 0
_LAST_ORDERS_S = 240.0  # for the orders after the last fault
_STEP_S = 0.05  # a coarse step saves CPU time, and needs slower Raft timers
_TIMERS = {'tick_s': _STEP_S, 'heartbeat_s': 0.1, 'election_min_s': 0.2}


def draw_restores(rng: Random, start_s: float) -> Tuple[Tuple[Fault, ...], float]:
    """Return the faults of a seed, and when they end."""
    restoring = RESTORING[rng.random() < 0.35]
    timed, lost_s = [], start_s + rng.uniform(22.0, 45.0)
    for _ in range(rng.choice((1, 1, 2, 3))):
        outage_s = rng.uniform(*_OUTAGE_S)
        timed.append((lost_s, restoring, outage_s))
        back_s = lost_s + outage_s
        lost_s = back_s + rng.uniform(0.5, 25.0)
    end_s = back_s + RESENDS_S
    timed.append((start_s + rng.uniform(0.0, 3.0), 'back_up', 0.0))
    timed += [(rng.uniform(start_s, back_s), 'back_up', 0.0) for _ in range(rng.randint(0, 2))]
    timed += [(rng.uniform(start_s, end_s - 4.0), rng.choice(BESIDE), rng.uniform(0.2, 2.0))
              for _ in range(rng.randint(0, 4))]
    return tuple(Fault(round(at_s, 2), kind, round(lasts_s, 3), rng.random())
                 for at_s, kind, lasts_s in sorted(timed)), round(end_s, 2)


def with_restores(scenario: Document) -> Document:
    """Return a scenario of plain `swarm verify` with scripted orders for its random clients."""
    rng, site = Random(f'outbox {scenario["seed"]}'), load_site(scenario['site'])
    end_s = scenario['faults']['end_s']
    has_journals = all(event['inject'] != RESTORING[1] for event in scenario['events'])
    picks = [name for name in site.storage if site.places[name].node not in site.only]
    rng.shuffle(picks)
    orders: List[Document] = []
    # Orders follow a backup closely, so that robots begin what that backup lacks.
    backups_s = [event['at_s'] for event in scenario['events'] if event['inject'] == 'back_up']
    times_s = sorted(round(at_s + rng.uniform(0.1, 4.0), 2)
                     for at_s in backups_s for _ in range(rng.randint(3, 5)))
    for number, at_s in enumerate(times_s):
        order = {'order_id': f'o{number}', 'at_s': at_s,
                 **_work(rng, site, picks, 1 + (rng.random() < 0.3))}
        if orders and rng.random() < 0.15:
            order.update(after=[rng.choice(orders)['order_id']], group='wave')
        if not has_journals:
            order['created_at'] = _EPOCH_S + at_s - rng.choice((0.0, 0.0, rng.uniform(0.0, 600.0)))
        elif rng.random() < 0.5:
            order['created_at'] = _EPOCH_S + at_s + rng.uniform(-1.0, 1.0) * CLOCKS_DIFFER_S
        orders.append(order)
    # It has the lowest priority, so the run goes on while anything is executed again.
    last = {'order_id': 'new', 'at_s': end_s, 'created_at': _EPOCH_S + end_s, 'priority': 0,
            **_work(rng, site, picks, 1)}
    kept = {key: value for key, value in scenario.items() if key not in ('actors', 'pallets')}
    return {**kept, 'epoch_s': _EPOCH_S, 'duration_s': end_s + _LAST_ORDERS_S,
            'step_s': _STEP_S, 'coordinator': {**scenario['coordinator'], **_TIMERS},
            'orders': [*orders, last],
            'expect': [{'order': order['order_id'], 'state': 'any'} for order in orders]}


def _work(rng: Random, site: Site, picks: List[str], count: int) -> Document:
    """Return some transports, each of a load that no other order moves."""
    stations = [name for name in site.stations if site.places[name].node not in site.only]
    legs = [{'kind': 'move', 'pick': picks.pop(), 'drop': drop}
            for drop in rng.sample(stations, count)]
    return legs[0] if len(legs) == 1 else {'kind': 'sequence', 'legs': legs}
