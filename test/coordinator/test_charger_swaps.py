# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A low robot takes the charger that it can use soonest, also if another has to make room."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


def charger_taken(far_m, other, events=()):
    run = Run(load_scenario({
        'site': {'nodes': {'a': [-9, 0], 'b': [0, 0], 'c': [0, 3], 'd': [0, -3], 'e': [far_m, 0],
                           'f': [0, 6]},
                 'edges': [*(['b', node] for node in 'acde'), ['c', 'f']],
                 'areas': {'aisle': {'nodes': ['c']}},
                 'places': {'near': ['charger', 'f'], 'bay': ['parking', 'd'],
                            'far': ['charger', 'e']}},
        'robots': {'low': {'at': 'a', 'battery': 0.25}, 'other': other}, 'events': list(events),
        'duration_s': 70, 'step_s': 0.1}))
    assert run.finish(full=True).passed
    return run.fleet.site.place_at(*run.fleet.robots['low'].report.held).name


@pytest.mark.parametrize('far_m, battery, charger', [
    (60, 0.95, 'near'), (12, 0.95, 'far'), (60, 0.4, 'far')])
def test_a_charged_robot_makes_room_if_that_saves_a_long_trip(far_m, battery, charger):
    assert charger_taken(far_m, {'at': 'near', 'battery': battery}) == charger


@pytest.mark.parametrize('other_at, at_s', [('near', 0), ('bay', 0), ('bay', 2)])
def test_a_robot_does_not_wait_for_a_charger_behind_a_paused_area(other_at, at_s):
    assert charger_taken(60, {'at': other_at}, [{'at_s': at_s, 'pause': 'aisle'}]) == 'far'
