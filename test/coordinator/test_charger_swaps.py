# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A charged robot gives up a near charger only if that saves another one a long trip."""

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


@pytest.mark.parametrize('far_m, holder_has, charger', [
    (60, 0.95, 'near'), (12, 0.95, 'far'), (60, 0.4, 'far')])
def test_the_charger_of_a_low_robot(far_m, holder_has, charger):
    run = Run(load_scenario({
        'site': {'nodes': {'a': [-3, 0], 'b': [0, 0], 'c': [0, 3], 'd': [0, -3], 'e': [far_m, 0]},
                 'edges': [['b', other] for other in 'acde'],
                 'places': {'near': ['charger', 'c'], 'bay': ['parking', 'd'],
                            'far': ['charger', 'e']}},
        'robots': {'low': {'at': 'a', 'battery': 0.25},
                   'holder': {'at': 'near', 'battery': holder_has}}, 'duration_s': 60}))
    assert run.finish(full=True).passed
    assert run.fleet.robots['low'].report.held == (run.fleet.site.places[charger].node,)
