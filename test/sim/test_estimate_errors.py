# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How far the estimated ends of orders are off, in a wave and in a stream. `-s` prints that."""

from collections import defaultdict
from random import Random
from statistics import median

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import OrderState

SITE = {'warehouse': {'columns': 8, 'blocks': 2, 'block_cells': 6, 'queue_cells': 2}}
ROBOTS, ORDERS, ASKED_EVERY_S = 6, 36, 3.0


def transports(gap_s, rng):
    """Return orders to and from storage, which arrive at random with a mean gap."""
    site, at_s, orders = load_scenario({'site': SITE, 'robots': 1}).site, 1.0, []
    for number, rack in enumerate(rng.sample(list(site.storage), ORDERS)):
        pick, drop = [rack, rng.choice(sorted(site.stations))][::1 if number % 2 else -1]
        at_s += gap_s * rng.expovariate(1.0)
        orders.append({'kind': 'move', 'pick': pick, 'drop': drop, 'at_s': round(at_s, 1)})
    return orders


def errors_of(orders, seed):
    """Return the errors of estimates, each as a share of the time that was really left."""
    run = Run(load_scenario({'site': SITE, 'robots': ROBOTS, 'orders': orders,
                             'duration_s': 1500, 'step_s': 0.1}), seed)
    fleet, given, ended_s, ask_s = run.fleet, [], {}, ASKED_EVERY_S
    while len(ended_s) < len(orders):
        assert fleet.now_s < 1500
        run.director.act()
        fleet.step()
        for order_id, status in fleet.statuses.items():
            if status.state == OrderState.DONE:
                ended_s.setdefault(order_id, fleet.now_s)
        if fleet.now_s >= ask_s:
            ask_s += ASKED_EVERY_S
            leader = fleet.replicas[fleet.leader()]
            given += [(fleet.now_s, one) for one in leader.estimates(list(leader.state.live))]
    errors = defaultdict(list)
    for asked_s, one in given:
        end_s = ended_s[one.order_id]
        errors['waiting' if one.start_s else 'running'].append(
            abs(one.end_s - end_s) / (end_s - asked_s))
    return errors


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('gap_s', [0.0, 13.0], ids=['wave', 'stream'])
def test_half_of_the_estimated_ends_are_within_15_percent(gap_s):
    errors = errors_of(transports(gap_s, Random(7)), seed=7)
    overall = median([*errors['waiting'], *errors['running']])
    print(f'all {overall:.1%},', *(f'{kind} {median(some):.1%}' for kind, some in errors.items()))
    assert overall <= 0.15
