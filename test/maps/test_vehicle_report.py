# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm map` says and draws about footprints, headings and docks."""

import json

from matplotlib.figure import Figure
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps import report, vehicle_report
from robot_swarm_orch.maps.importer import ImportOptions, read_any
from robot_swarm_orch.maps.lif_export import lif_document, reimport_note
from robot_swarm_orch.maps.vehicle_picture import draw_vehicle_rules
from robot_swarm_orch.site import load_site

BOX = [[0.8, 0.4], [-0.8, 0.4], [-0.8, -0.4], [0.8, -0.4]]


def plant(footprint=BOX, **changes):
    return load_site({
        'footprint_radius_m': 0.35, 'nodes': {'a': [0, 0], 'b': [4, 0], 'r': [4, 4]},
        'edges': [['a', 'b'], ['b', 'r']], 'places': {'RACK': ['storage', 'r']},
        'robots': {'forklift': {'names': 'FL*', 'footprint': footprint}},
        'headings': [{'places': 'RACK', 'yaw_deg': 90}], 'docking': {'RACK': {'distance_m': 0.5}},
        'no_turn': [{'nodes': 'r', 'only': 'forklift'}], **changes})


def test_the_rules_are_counted_and_drawn():
    site, axes = plant(racks=[[3, 5.4, 5, 6]]), Figure().subplots()
    assert '1.60 x 0.80 m empty' in report.facts(site)[-2] and not vehicle_report.hints(site)
    assert report.facts(site)[-1].endswith('backwards or sideways: 1, docks: 1')
    draw_vehicle_rules(axes, site)
    assert axes.get_legend_handles_labels()[1] == [
        'heading', 'driven backwards', 'docking path', 'no turning']


@pytest.mark.parametrize('changes, text', (
    ({'headings': [{'places': 'RACK', 'yaw_deg': 1.5708}], 'no_turn': []}, 'looks like radians'),
    ({'racks': [[3, 5.2, 5, 6]]}, 'docking at RACK moves the robot into a rack'),
    ({'footprint': [*BOX, [0.1, 0]]}, 'forklift is concave')))
def test_a_likely_mistake_gets_a_hint(changes, text):
    assert text in report.hints(plant(**changes))[0]


@pytest.mark.parametrize('changes, text', (
    ({'footprint': [BOX[0], BOX[2], BOX[1], BOX[3]]}, 'sides cross each other'),
    ({'docking': {'RACK': {'distance': 1}}}, "did you mean 'distance_m'"),
    ({'docking': {'RACK': {'distance_m': 500}}}, 'from -10 to 10$'),
    ({'no_turn': [{'nodes': 'RACK'}]}, 'RACK is a place, and r is its node'),
    ({'headings': [{'places': 'RACK', 'yaw_deg': 0}]}, 'they face 0 degrees at r')))
def test_an_error_names_the_mistake(changes, text):
    with pytest.raises(SiteError, match=text):
        plant(**changes)


def test_the_rules_of_one_type_do_not_spread_to_other_robots_through_lif(tmp_path):
    (tmp_path / 'site.json').write_text(json.dumps(lif_document(plant(), '')))
    back = load_site(read_any(tmp_path / 'site.json', ImportOptions()).mapping)
    assert not back.driving_of('forklift_1').may_turn(2) and back.driving_of('r1').may_turn(2)
    assert '--footprint-radius 0.35' in reimport_note(plant())[0]
