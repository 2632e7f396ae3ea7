# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The generators of `swarm verify` reach every profile and feature. No seed is run here."""

import pytest
from robot_swarm_orch.sim.hardware.base_profiles import PROFILES as BASES
from robot_swarm_orch.sim.hardware.lidar_profiles import DEPTH_CAMERAS, PROFILES as LIDARS
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.sites.combinations import extras_of, features_of, generate_combination
from robot_swarm_orch.sim.verification.random_operator.setups import draw_setup
from robot_swarm_orch.sim.verification.random_operator.surroundings import (
    surroundings_of, with_surroundings)

pytestmark = pytest.mark.tier('commit')

SENSORS = {*LIDARS, *DEPTH_CAMERAS}
OTHERS = {*(f'{base}_base' for base in BASES), 'liberties', 'narrow_lanes', 'restore'}


def operator_scenario(seed, features, folder):
    return draw_setup(seed, False, lambda drawn: with_surroundings(drawn, features, folder))


def combination(seed, features, _):
    return generate_combination(seed, features).scenario


def traits_of(scenario):
    robots = scenario['robots'].values()
    traits = {f'{scenario["world"].get("base")}_base': True,
              'liberties': any('liberties' in robot for robot in robots),
              'narrow_lanes': 'narrow' in scenario['site'],
              'restore': any('restore' in one.get('inject', '')
                             for one in scenario.get('events', ()))}
    return {*filter(traits.get, traits),
            *(lidar.split()[0] for robot in robots for lidar in robot.get('lidars', ()))}


@pytest.mark.parametrize('draw_features, generate', [
    (surroundings_of, operator_scenario),
    (lambda seed: features_of(seed) + extras_of(seed), combination)],
    ids=['operator', 'combinations'])
def test_every_lidar_and_base_is_drawn_and_so_are_the_other_features(
        draw_features, generate, tmp_path):
    missing = SENSORS | OTHERS
    for seed in range(1, 400):
        features = draw_features(seed)
        if missing.intersection(features) or 'lidars' in features and missing & SENSORS:
            scenario = generate(seed, features, tmp_path)
            if missing & traits_of(scenario):
                load_scenario(scenario)
                missing -= traits_of(scenario)
    assert not missing


def test_a_site_with_racks_gets_no_vehicle_that_has_no_room_for_height_and_side():
    """The first draw of this seed requires three parameters, and takes only four."""
    seed = 18500028
    features = (*features_of(seed), *extras_of(seed), 'storage')
    liberties = combination(seed, features, None)['robots']['agv3']['liberties']
    assert liberties.get('action_parameters') != 4
