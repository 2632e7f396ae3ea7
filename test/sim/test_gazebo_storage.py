# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads at their levels, read back from the models that Gazebo is sent."""

from pathlib import Path
from unittest.mock import Mock
import xml.etree.ElementTree as ElementTree

import numpy as np
from robot_swarm_orch.operations.viz.roadmap import place_names
from robot_swarm_orch.sim.gazebo.display import Display
from robot_swarm_orch.sim.gazebo.shown import Transfer
from robot_swarm_orch.sim.gazebo.visuals.storage import shelves
from robot_swarm_orch.site import load_site, PlaceKind

SITE = load_site(Path(__file__).resolve().parents[2] / 'examples/pallet_warehouse/site.yaml')
AT_BAY_1 = np.array([[4.0, 3.0, 1.57]])


def display_with(camera):
    engine = Mock(camera=lambda: camera)
    return engine, Display(engine, SITE, {'r001': 0.9})


def stored(engine):
    taken = [call.args[0] for call in engine.take.call_args_list]
    models = [ElementTree.fromstring(call.args[0])[0] for call in engine.bring.call_args_list]
    return sorted(tuple(round(2 * float(word)) / 2 for word in pose.text.split()[:3])
                  for model in models if model.get('name') not in taken
                  for pose in model.iterfind('link/visual/pose'))


def test_simulated_pallets_are_shown_on_their_side_and_level_but_only_in_a_window():
    for camera, expected in (([0, 0, 2, 1, 0, 0], [(2.5, 3, 3), (5.5, 9, 1.5), (21, 4, 0)]),
                             (None, [])):
        engine, display = display_with(camera)
        display.show_loads(0.0, AT_BAY_1, [0.0], {}, ['A1-2', 'B4-1', 'C3'])
        assert stored(engine) == expected


def test_a_dropped_load_rises_to_its_level_and_stays_until_it_is_picked():
    engine, display = display_with([0, 3, 1, 1, 0, 0])
    for share in (0.0, 1.0):
        display.show_loads(share, AT_BAY_1, [99.0], {0: Transfer('B1-2', False, share)})
    assert [z for _, _, z, *_ in engine.move.call_args.args[0].values()] == [3.0]
    for time_s in (2.0, 60.0):
        display.show_loads(time_s, AT_BAY_1, [0.0], {})
        assert stored(engine) == [(5.5, 3, 3)]
    display.show_loads(61.0, AT_BAY_1, [0.0], {0: Transfer('B1-2', True, 0.5)})
    assert stored(engine) == []
    display.show_loads(62.0, AT_BAY_1, [99.0], {})
    assert stored(engine) == []


def test_shelves_stay_inside_the_rectangles_of_their_racks():
    points = np.concatenate(list(shelves(SITE, 0.02).faces().values()))[..., :3].reshape(-1, 1, 3)
    inside = (SITE.racks[:, :2] - 1e-6 < points[..., :2]) & (
        points[..., :2] < SITE.racks[:, 2:] + 1e-6)
    assert inside.all(axis=2).any(axis=1).all() and points[..., 2].max() > 3.0


def test_rviz_labels_a_node_with_several_places_once():
    assert len(place_names(SITE, PlaceKind.STORAGE)) == len(set(SITE.nodes_of(SITE.storage))) == 14
