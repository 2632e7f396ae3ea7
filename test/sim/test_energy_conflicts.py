# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The generated scenarios in which charging competes with orders."""

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.sites.energy import (
    CHARGER_IN_AREA, FEATURES, LOW_FOR_HOURS, LOW_ROBOTS, with_energy_conflicts)
from robot_swarm_orch.sim.sites.generator import generate

pytestmark = pytest.mark.tier('commit')


@pytest.fixture(scope='module')
def population():
    return [with_energy_conflicts(generate(seed)) for seed in range(1, 33)]


def having(feature, population):
    found = [one for one in population if feature in one.features]
    assert len(found) >= 2
    return found


def low_robots(generated):
    return {name for name, robot in generated.scenario['robots'].items()
            if robot['battery'] < CoordinatorConfig.charge_below}


def test_a_limited_area_has_a_charger_and_the_guarantee_still_holds(population):
    for one in having(CHARGER_IN_AREA, population):
        site, robots = load_scenario(one.scenario).site, len(one.scenario['robots'])
        area, = (area for area in site.areas if area.name == 'charging')
        assert any(site.places[name].node in area.nodes for name in site.chargers)
        assert area.robots_max < len(area.nodes) and check_progress(site, robots).holds


def test_several_robots_are_low(population):
    for one in (*having(LOW_ROBOTS, population), *having(LOW_FOR_HOURS, population)):
        assert len(low_robots(one)) >= 2


def test_with_default_batteries_the_orders_need_no_low_robot(population):
    for one in having(LOW_FOR_HOURS, population):
        scenario = one.scenario
        assert (scenario['robot']['battery_drive_h'], scenario['world']['charge_hours']) == (8, 1)
        assert low_robots(one).isdisjoint(
            [next(iter(scenario['robots'])), *(one.get('robot') for one in scenario['orders'])])


@pytest.mark.parametrize('seed', [9079, 9097, 9103])
def test_the_crowded_seeds_that_the_manual_names_stay_as_they_are(seed):
    generated = generate(seed)
    assert with_energy_conflicts(generated) == generated


def test_verify_runs_and_counts_such_a_seed(tmp_path, capsys):
    assert main(['verify', '--sites', '--seeds', '1', '--first-seed', '27', '--workers', '1',
                 '--failures', str(tmp_path)]) == 0
    output = capsys.readouterr().out
    for feature in (CHARGER_IN_AREA, LOW_ROBOTS):
        assert f'with {FEATURES[feature]}: 1 of 1 seeds' in output
