# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""In the camera scene it is the camera that stops the robot: without it, the person is hit."""

from pathlib import Path

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.hardware.cameras import NoPicture
from robot_swarm_orch.sim.hardware.obstacles import parse_obstacle
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

SCENE = Path(__file__).resolve().parents[2] / 'examples' / 'scenarios' / 'person_in_aisle.yaml'


def first_robot_alone(camera):
    scene = load_scenario(SCENE).to_dict()
    return run_scenario(load_scenario({**scene, 'robots': 1, 'orders': scene['orders'][:1],
                                       'robot': {'camera': camera}, 'duration_s': 15}))


def test_with_its_camera_the_robot_stops_short_of_the_person():
    try:
        result = first_robot_alone(camera=True)
    except NoPicture as error:
        pytest.skip(str(error)[:200])
    assert not result.violations and result.encounters.gap_min_m > 0.1
    assert 'r001 stops' in result.summary() and 'synthetic images' in result.summary()


def test_without_its_camera_the_robot_hits_the_person():
    assert 'r001 touches person 1' in first_robot_alone(camera=False).violations[0]


def test_a_person_walks_out_when_a_robot_approaches_and_back_later():
    person = parse_obstacle('0 2.4 0.3 person walks 0 0 5 10').moved(1.0, [(6.0, 0.0)])
    person = person.moved(3.0, [(4.0, 0.0)])
    assert [person.moved(time_s, []).y_m for time_s in (3.0, 4.0, 14.0, 16.0, 99.0)] == (
        pytest.approx([2.4, 1.2, 0.0, 1.2, 2.4]))
    with pytest.raises(ConfigError, match='walks x y trigger stay'):
        parse_obstacle('0 2 0.3 person walks 0 0')
