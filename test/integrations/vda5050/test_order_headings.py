# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders carry the site's headings and lane orientations, and the virtual vehicle keeps them."""

from math import cos, pi

import pytest
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, Outcome
from test_vehicle import joined, words

SITE = {'name': 'aisle', 'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0]},
        'edges': [['a', 'b'], ['b', 'c']], 'places': {'desk': ['station', 'a']},
        'headings': [{'places': ['desk'], 'yaw_deg': 90}],
        'orientations': [{'along': ['b', 'c'], 'drive': 'forwards', 'back': 'backwards'}]}


def complete(rig, kind, node):
    """Run a command to its end."""
    rig.send(kind, node)
    assert rig.run(40.0, lambda: rig.has(Outcome.DONE)) < 40.0, words(rig)


@pytest.mark.parametrize('version', ['2.0', '3.0'])
def test_a_vehicle_turns_before_it_picks_and_reverses_where_it_must(version):
    rig = joined(load_site(SITE), version=version)
    complete(rig, CommandKind.GO, 0)
    assert rig.body.odometry.pose.yaw_rad == pytest.approx(pi / 2, abs=0.09)
    complete(rig, CommandKind.PICK, 0)
    complete(rig, CommandKind.GO, 2)
    rig.send(CommandKind.GO, 0)
    rig.run(4.0)
    assert rig.speed_mps < -0.2 and cos(rig.body.odometry.pose.yaw_rad) > 0.99
    assert rig.run(40.0, lambda: rig.has(Outcome.DONE)) < 40.0, words(rig)
    assert rig.body.odometry.pose.yaw_rad == pytest.approx(pi / 2, abs=0.09)


@pytest.mark.parametrize('always', [False, True])
def test_without_headings_on_the_site_they_are_sent_on_request_only(always):
    rig = joined(options=VehicleOptions(always_send_headings=always))
    complete(rig, CommandKind.GO, 1)
    order, = rig.told('order')
    assert {'theta' in node['nodePosition'] for node in order['nodes']} == {always}
    assert {'orientation' in edge for edge in order['edges']} == {always}
