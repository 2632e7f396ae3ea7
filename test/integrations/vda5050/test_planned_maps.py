# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A vehicle's map of a level that a site change will add."""

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import read_maps
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.site import load_site
from test_vehicles_in_scenarios import TWO_FLOORS

FLAT = load_site({'nodes': {'a0': [0, 0], 'lobby0': [3, 0]}, 'edges': [['a0', 'lobby0']]})
LIFTED = load_site({**TWO_FLOORS, 'levels': {'upper': {'at': [0, 20]}}})
CABIN = LIFTED.node_named('cab1')


def maps_on(site, **upper):
    return VehicleMaps(site, VehicleOptions(maps=read_maps([
        {'level': 'ground', 'map_id': 'hall'}, {'level': 'upper', **upper}])), 0.1)


def test_a_planned_map_takes_its_origin_from_the_version_that_adds_its_level():
    maps = maps_on(FLAT, planned=True)
    assert maps.at(FLAT, 0).map_id == 'hall' and maps.has_level_of(LIFTED, CABIN)
    assert list(maps.by_id) == ['hall'], 'that version may never come'
    maps.follow(LIFTED)
    assert maps.at(LIFTED, CABIN).transform.y_m == 20.0
    assert maps.by_id == maps_on(LIFTED, planned=True).by_id


def test_a_planned_map_that_does_not_fit_keeps_the_vehicle_from_that_version():
    points = [{'site': name, 'vehicle': [0, 0]} for name in ('a1', 'p1', 'nowhere')]
    maps = maps_on(FLAT, planned=True, points=points)
    maps.follow(LIFTED)
    assert not maps.has_level_of(LIFTED, CABIN)
    with pytest.raises(ConfigError, match="no place or node 'nowhere'"):
        maps_on(LIFTED, planned=True, points=points)


def test_an_unknown_level_must_be_marked():
    with pytest.raises(ConfigError, match='`planned: true`'):
        maps_on(FLAT)
