# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The plans that the web UI gets from the building of a site."""

from base64 import b64decode
from dataclasses import replace
import json

import numpy as np
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.floor_plans import BuildingPlans
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.map_store import MapStore
from robot_swarm_orch.site.model import LevelFiles

cv2 = pytest.importorskip('cv2', reason='OpenCV is not installed')

LINE = {'nodes': {'a': [0, 0], 'b': [10, 0]}, 'edges': [['a', 'b']],
        'places': {'park': ['parking', 'a'], 'desk': ['station', 'b']}}


@pytest.fixture
def plans(tmp_path):
    """Return the plans of a gateway whose site file names one of two long, turned maps."""
    grid = np.full((100, 3000), 205, np.uint8)
    grid[10:80, 100:] = 254
    grid[10, 100:] = 0
    cv2.imwrite(str(tmp_path / 'map.png'), grid)
    for name in ('map.yaml', 'other.yaml'):
        (tmp_path / name).write_text('{image: map.png, resolution: 0.1, origin: [0, 0, 1.570796]}')
    (tmp_path / 'site.yaml').write_text(json.dumps({**LINE, 'building': {'map': 'map.yaml'}}))
    return BuildingPlans(MapStore(site_file=str(tmp_path / 'site.yaml')).path)


def test_keep_out_areas_stay_in_place_on_a_shifted_turned_and_reduced_level(plans, tmp_path):
    area = ((54.05, 20.05), (55.95, 20.05), (55.95, 29.95), (54.05, 29.95))
    site = replace(load_site(tmp_path / 'site.yaml'), origins={'upper': (60.0, 0.0)},
                   building={'upper': LevelFiles(tmp_path / 'map.yaml', keep_out_areas=(area,))})
    plan = plans.plan(site, 'upper')
    assert [plan['x'], plan['y'], plan['scale']] == pytest.approx([58.0, 10.0, 0.2])
    expected = np.full((35, 1450), 50)
    expected[0], expected[15:25, 50:100] = 200, 150
    cells = cv2.imdecode(np.frombuffer(b64decode(plan['cells']), np.uint8), cv2.IMREAD_UNCHANGED)
    assert (cells == expected).all()
    assert plans.plan(site, 'upper') is plan and plans.plan(site, 'ground') is None


@pytest.mark.parametrize('key', ['map', 'keepout', 'speed'])
def test_a_site_from_the_network_gets_only_the_maps_of_the_site_file(plans, tmp_path, key):
    def plan(path):
        return plans.plan(load_site({**LINE, 'building': {'map': 'map.yaml', key: path}}), '')
    assert plan('map.yaml')['width'] == 1450
    for path in ('other.yaml', f'{tmp_path}/other.yaml', f'../{tmp_path.name}/other.yaml'):
        with pytest.raises(SiteError, match='does not have other.yaml'):
            plan(path)


def test_the_grey_walls_that_simulated_robots_touch_are_shown_as_walls(plans, tmp_path):
    cv2.imwrite(str(tmp_path / 'map.png'), np.array([[0, 150, 205, 254]], np.uint8))
    plan = plans.plan(load_site(tmp_path / 'site.yaml'), '')
    cells = cv2.imdecode(np.frombuffer(b64decode(plan['cells']), np.uint8), cv2.IMREAD_UNCHANGED)
    assert cells.tolist() == [[200, 200, 0, 50]]
