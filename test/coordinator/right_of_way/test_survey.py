# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leader remembers what robots need; that must be what it would find anew."""

import random

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.site import load_site

SIDE = 5


@pytest.mark.tier('commit')
def test_what_is_remembered_of_a_robot_is_what_would_be_found_anew(monkeypatch):
    site, rng = load_site({
        'nodes': {f'{c},{r}': [1.75 * c, 1.75 * r] for c in range(SIDE) for r in range(SIDE)},
        'edges': [[f'{c},{r}', f'{c + dc},{r + dr}'] for c in range(SIDE) for r in range(SIDE)
                  for dc, dr in ((1, 0), (0, 1)) if c + dc < SIDE and r + dr < SIDE]
    }), random.Random(1)
    look, remembered = NextUnits.look, set()

    def found(wish):
        return wish.end, wish.count, wish.unit, wish.next_unit, wish.awaits, round(wish.ahead_m, 9)

    def look_twice(survey, wish, aim):
        before = wish.told
        freed = look(survey, wish, aim)
        first = set(freed), found(wish)
        remembered.add((before is not None and wish.told is before, bool(wish.awaits)))
        wish.told = None
        assert (set(look(survey, wish, aim)), found(wish)) == first
        return freed
    monkeypatch.setattr(NextUnits, 'look', look_twice)
    starts = rng.sample(range(site.real_count), 6)
    errands = Errands({f'r{number}': iter([rng.randrange(site.real_count) for _ in range(50)])
                       for number in range(6)})
    cluster = SimFleet(site, 6, 1, FleetOptions(
        robot=RobotConfig(scan_required=False), coordinator=CoordinatorConfig(voters=('c1',)),
        network=NetworkOptions(delay_s_min=0.1, loss_ratio=0.3), orders=False, scans=False),
        leader=errands.lead, placement=[(f'r{n}', node) for n, node in enumerate(starts)])
    cluster.run(40.0)
    assert errands.reached and len(remembered) == 4  # or found anew; as a next holder, or not
