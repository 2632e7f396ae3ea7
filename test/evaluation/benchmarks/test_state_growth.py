# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A leader's state and tables level off, and the measurement names those that do not."""

from collections import deque
from functools import lru_cache
from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.evaluation.benchmarks.services.object_sizes import growing, sizes_of
from robot_swarm_orch.evaluation.benchmarks.services.state_growth import measure

# A short run reaches these limits only if they are lower.
LIMITS = ('assignment.backlog._SPARE_LANES', 'assignment.batteries.energy._REMEMBERED',
          'state.order_dependencies.GROUPS_KEPT', 'state.ledger.DEPARTED_KEPT',
          'state.ledger.DIFFERENCES_KEPT', 'state.failures.KEPT')


@pytest.mark.tier('rotation')
def test_a_planted_leak_is_all_that_grows_in_a_leader(monkeypatch):
    submit = Leader.submit

    def remember_rejected_clients(leader, now_s, order):
        if why_not := submit(leader, now_s, order):
            vars(leader).setdefault('planted', set()).add(order.client)
        return why_not
    monkeypatch.setattr(Leader, 'submit', remember_rejected_clients)
    for limit in LIMITS:
        monkeypatch.setattr(f'robot_swarm_orch.coordinator.{limit}', 2)
    report = measure(3000, periods=15)
    assert [line.split()[0] for line in report['broken']] == ['Leader.planted'], report['broken']
    assert all(report['done'].values()), report['done']
    assert all(report['totals'][name] for name in (
        'orders_cancelled', 'orders_failed', 'orders_refused', 'commands_refused'))


@pytest.mark.tier('rotation')
def test_nothing_keeps_growing_over_100_000_orders():
    assert measure(100_000)['broken'] == []


def cached(size, capacity):
    function = lru_cache(capacity)(str)
    list(map(function, range(size)))
    return function


@pytest.mark.parametrize('make, grows', [
    (lambda size: {'key': [set(range(size))]}, True),
    (lambda size: (lambda items: lambda: items)([0] * size), True),
    (lambda size: ([0] * size).append, True),
    (lambda size: 'a sentence that is appended for each order. ' * size, True),
    (np.zeros, True),
    (lambda size: cached(size, None), True),
    (lambda size: cached(size, 1000), False),
    (lambda size: deque(range(size), 1000), False),
    (lambda size: [0] * min(size, 300), False),
    (lambda size: [0] * (size % 250), False),
], ids='nested closure method text array cache lru deque levels sawtooth'.split())
def test_growth_is_found_wherever_it_is_unless_it_has_a_limit(make, grows):
    samples = [sizes_of({'root': SimpleNamespace(part=make(size))})
               for size in range(100, 700, 100)]
    assert bool(growing(samples)) == grows
