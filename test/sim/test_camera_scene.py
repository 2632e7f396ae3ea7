# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""In the camera scene it is the camera that stops the robot: without it, the person is hit."""

from pathlib import Path

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.hardware.cameras import NoPicture
from robot_swarm_orch.sim.hardware.obstacles import parse_obstacle
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from suite_skips import skip_without

SCENE = Path(__file__).resolve().parents[2] / 'examples' / 'scenarios' / 'person_in_aisle.yaml'


def first_robot_alone(camera):
    scene = load_scenario(SCENE).to_dict()
    return run_scenario(load_scenario({**scene, 'robots': 1, 'orders': scene['orders'][:1],
                                       'robot': {'camera': camera}, 'duration_s': 15}))


def test_with_its_camera_the_robot_stops_short_of_the_person():
    skip_without('onnxruntime')
    try:
        result = first_robot_alone(camera=True)
    except NoPicture as error:
        pytest.skip(str(error)[:200])
    assert not result.violations and result.encounters.gap_min_m > 0.1
    assert 'r001 stops' in result.summary() and 'synthetic images' in result.summary()


@pytest.mark.tier('commit')
def test_without_its_camera_the_robot_hits_the_person():
    assert 'r001 touches person 1' in first_robot_alone(camera=False).violations[0]


@pytest.mark.parametrize('aside_m, gap_m', ((1.0, 0.35), (0.6, -0.05)))
def test_the_gap_to_a_forklift_is_that_to_its_polygon_anywhere_on_the_map(aside_m, gap_m):
    result = run_scenario(load_scenario({
        'site': {'nodes': {'a': [5e5, 0], 'b': [5e5, 8]}, 'edges': [['a', 'b']],
                 'places': {'p': ['parking', 'a']},
                 'robots': {'truck': {'names': '*', 'description': 'forklift'}}},
        'robots': 1, 'duration_s': 1, 'people': [{'at': [5e5 + aside_m, 0]}]}))
    assert result.encounters.gap_min_m == pytest.approx(gap_m)
    assert bool(result.violations) == (gap_m < 0.0)


def test_the_path_of_a_detector_is_relative_to_the_scenario_file(tmp_path):
    path = tmp_path / 'scene.yaml'
    path.write_text(repr({**load_scenario(SCENE).to_dict(), 'camera_model': 'own.onnx'}))
    scene = load_scenario(path)
    for loaded in (scene, load_scenario(scene.to_dict())):
        assert loaded.script.camera_model == str(tmp_path / 'own.onnx')


def test_a_person_walks_out_when_a_robot_approaches_and_back_later():
    person = parse_obstacle('0 2.4 0.3 person walks 0 0 5 10').moved(1.0, [(6.0, 0.0)])
    person = person.moved(3.0, [(4.0, 0.0)])
    assert [person.moved(time_s, []).y_m for time_s in (3.0, 4.0, 14.0, 16.0, 99.0)] == (
        pytest.approx([2.4, 1.2, 0.0, 1.2, 2.4]))
    with pytest.raises(ConfigError, match='walks x y trigger stay'):
        parse_obstacle('0 2 0.3 person walks 0 0')
