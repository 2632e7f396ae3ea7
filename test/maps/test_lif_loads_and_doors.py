# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lanes for empty robots and doors in LIF files."""

import json

from map_files import lif, square
import pytest
from robot_swarm_orch.maps.lif_export import lif_document
from robot_swarm_orch.site import load_site
from test_foreign_sites import imported
from test_lif import told_of

EMPTY = {'unloaded': True, 'loaded': False}
RING = {'nodes': {'w': [0, 0], 'gap': [4, 0], 'e': [8, 0], 'nw': [0, 6], 'ne': [8, 6]},
        'edges': [['w', 'gap'], ['gap', 'e'], ['w', 'nw'], ['nw', 'ne'], ['ne', 'e']],
        'places': {'W': ['station', 'w'], 'E': ['station', 'e']}}


def returned(tmp_path, site):
    (tmp_path / 'site.json').write_text(json.dumps(lif_document(site, '')))
    return imported(tmp_path / 'site.json')[0]


@pytest.mark.parametrize('keys', (
    {'empty_only': [{'along': ['w', 'gap', 'e']}]},
    {'empty_only': [{'along': ['w', 'gap', 'e'], 'only': ['big']}],
     'robots': {'big': {'names': 'big*'}, 'small': {'names': 'small*'}}}))
def test_lanes_for_empty_robots_return_from_lif(tmp_path, keys):
    site = load_site({**RING, **keys})
    back = returned(tmp_path, site)
    assert back.successors == site.successors and len(back.driving_of('big1').empty_only) == 4
    assert back.driving_of('small1').empty_only == site.driving_of('small1').empty_only


@pytest.mark.parametrize('action, is_kept', (('startCharging', True), ('pick', False)))
def test_only_places_without_loads_may_lie_behind_such_lanes(tmp_path, action, is_kept):
    hall = square()
    for lane in ('ab', 'ba', 'bc', 'cb'):
        told_of(hall, *lane)[0]['loadRestriction'] = EMPTY
    hall['nodes'][1]['vehicleTypeNodeProperties'][0]['actions'] = [{'actionType': action}]
    hall['stations'] = [{'stationId': name.upper(), 'interactionNodeIds': [name]} for name in 'bd']
    site, _ = imported(lif(tmp_path, hall))
    assert ('B' in site.places) == is_kept == bool(site.driving_of('r1').empty_only)


def test_doors_return_from_lif(tmp_path):
    site = load_site({**RING, 'devices': {'fire door': {'kind': 'door', 'nodes': ['gap']}}})
    back = returned(tmp_path, site)
    assert (back.devices, back.successors) == (site.devices, site.successors)
