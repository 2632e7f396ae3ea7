# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Where a robot is sent that has to give up its charger, and has no parking place."""

import pytest
from robot_swarm_orch.coordinator.assignment.parking import aside
from robot_swarm_orch.site import load_site
from view_rig import View


@pytest.mark.parametrize('devices, place', [
    ({}, 'b'), ({'gate': {'kind': 'door', 'nodes': ['b']}}, '')])
def test_a_robot_that_is_boxed_in_stays_but_not_in_a_doorway(devices, place):
    """A VDA 5050 vehicle gets no order that ends there, so it would never arrive."""
    site = load_site({
        'nodes': {name: [3 * x, 0] for x, name in enumerate('abcd')},
        'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']], 'places': {'dock': ['charger', 'd']},
        'devices': devices})
    view = View(site, [site.node_named(name) for name in 'dac'])
    view.put(0, site.node_named('b'))
    view.state.robots['r0'].parking = 'dock'
    assert aside(view.at(1.0), 'r0') == place
