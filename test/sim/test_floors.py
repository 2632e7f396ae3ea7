# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Two floors, two lifts, three doors, and a fleet that works there whatever fails."""

from pathlib import Path

import pytest
from robot_swarm_orch.sim.floors import floors_drawing, FloorsTrial, MEASURES, run
from robot_swarm_orch.site import read_site

ROOT = Path(__file__).resolve().parent.parent.parent


def test_the_example_is_the_site_of_the_trial():
    assert read_site(ROOT / 'config/two_floors_site.yaml') == floors_drawing(), (
        'write it anew: python -m robot_swarm_orch.sim.floors --write config/two_floors_site.yaml')


@pytest.mark.tier('commit')
def test_orders_between_floors_end_under_faults_and_nobody_touches_anybody():
    result = run(FloorsTrial(robots=4, duration_s=90.0, across=1.0, backlog=1),
                 {**MEASURES, 'columns': 4})
    print(result)
    assert result.violations == ()
    assert result.across >= 4 and result.rides >= 4


@pytest.mark.tier('rotation')
def test_forty_robots_work_on_two_floors_for_half_an_hour_under_faults():
    result = run()
    print(result)
    assert result.violations == ()
    assert result.across >= 30 and result.deaths >= 3
