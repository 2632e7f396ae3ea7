# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The gateway's side of the sensor view: status, reserved area and floor plans."""

from dataclasses import replace
from functools import partial
import json
from pathlib import Path

import gateway_rig
from matplotlib.path import Path as Outline
import pytest
from robot_swarm_orch.domain.sensor_views import LaserState, PoseState, Reception, SensorView
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.routes.sensor_views import SensorSources
from robot_swarm_orch.gateway.schemas.sensor_views import tell_sensor_view
from robot_swarm_orch.maps.floor_plans import read_floor_plans
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.editor_files import EditorFiles

VIEW = SensorView('r001', 0, PoseState.OK, 5.0, 0.0, 0.0, 0.0, 0.1, 0.5, False, (), (),
                  LaserState.OK, 0.2, ((150, -20),))
LINE = {'nodes': {'a': [0, 0], 'b': [10, 0], 'c': [20, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
        'places': {'park': ['parking', 'a'], 'desk': ['station', 'c']}}
TRUCK = [[1.5, 0.3], [-0.5, 0.3], [-0.5, -0.3], [1.5, -0.3]]


@pytest.fixture(scope='module')
def floors():
    site = load_site(Path(__file__).parents[2] / 'config' / 'two_floors_site.yaml')
    return replace(site, origins={'upper': (60.0, 0.0)})


def told(site, held, lane='', **fields):
    return tell_sensor_view(replace(
        VIEW, site_hash=site.hash, held=tuple(map(site.node_named, held)),
        lane=tuple(map(site.node_named, lane)), **fields), 0.0, site)


def assert_area(view, inside, outside):
    assert [point for point in inside + outside if any(
        Outline(part).contains_point(point) for part in view.reserved_area)] == inside


def test_the_status_says_why_there_is_no_live_view(tmp_path, monkeypatch):
    monkeypatch.setattr(gateway_rig, 'Gateway', partial(
        gateway_rig.Gateway, sensors=SensorSources(lambda robot: got)))
    rig = gateway_rig.GatewayRig(tmp_path)
    for got, status in ((Reception(), 'unsupported'), (Reception(is_subscribed=True), 'no_answer'),
                        (Reception(VIEW, 0.5, 9.0, True), 'live'),
                        (Reception(VIEW, 7.0, 9.0, True), 'no_answer')):
        body = rig.call('GET', '/robots/r001/sensors', 'viewer').json()
        assert body['status'] == status
    assert (body['view']['scan_age_s'], body['view']['points']) == (7.2, [[1.5, -0.2]])
    assert body['view']['reserved_area'] is None  # of another site version
    assert rig.call('GET', '/robots/r999/sensors', 'viewer').status_code == 404
    rig.close()


def test_the_area_covers_the_rest_of_the_lane_the_lanes_ahead_and_the_dock():
    site = load_site({**LINE, 'docking': {'desk': {'distance_m': 1.0, 'direction_deg': 90}}})
    assert_area(told(site, 'bc', 'ab'), [(4.5, 0), (7, 0.5), (15, -0.5), (20, 1.5)],
                [(3, 0), (15, 1), (20, -1.5)])


def test_a_polygon_robot_is_narrow_on_lanes_and_needs_its_circle_where_it_may_turn():
    site = load_site({**LINE, 'robots': {'truck': {'names': 'r*', 'footprint': TRUCK}}})
    view = told(site, 'ab', footprint_radius_m=site.footprint_of('r001'))
    assert sorted(view.footprint) == sorted(TRUCK)
    assert_area(view, [(5, 0.4), (10, 1.4)], [(5, 1.0)])


def test_a_lift_ride_covers_no_floor_between_the_levels(floors):
    view = told(floors, ['ground_lift_1', 'upper_lift_1'], x_m=100.0, y_m=4.0)
    assert view.level == 'upper'
    assert_area(view, [(40, 4), (100, 4)], [(70, 4)])


def test_a_level_has_its_own_map_or_else_the_plan_of_an_editor(floors, tmp_path):
    (tmp_path / 'map.pgm').write_bytes(b'P5 2 2 255\n\0\xfe\xfe\xfe')
    (tmp_path / 'map.yaml').write_text('{image: map.pgm, resolution: 0.1, origin: [-1, 2, 0.5]}')
    own, beside = EditorFiles(tmp_path / 'own'), EditorFiles(tmp_path / 'beside')
    sources = SensorSources(plans=read_floor_plans([f'upper={tmp_path}/map.yaml'], floors),
                            folders=(beside,))
    assert sources.plan(floors, 'ground', own) == b''
    for files, stored in ((beside, b'1'), (own, b'2')):
        files.set_plan(floors.name, stored)
        assert sources.plan(floors, 'ground', own) == stored
    plan = json.loads(sources.plan(floors, 'upper', own))
    assert [plan[key] for key in ('x', 'y', 'turn', 'scale')] == pytest.approx([59, 2, 0.5, 0.1])
    for entries, words in ((['attic=map.yaml'], 'use ground or upper'), (['no.yaml'], 'no.yaml'),
                           ([f'{tmp_path}/map.yaml'] * 2, 'two maps')):
        with pytest.raises(ConfigError, match=f'floor_plans.*{words}'):
            read_floor_plans(entries, floors)
