# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A vehicle with a polygon footprint is paused outside its yaw envelope; mutants are caught."""

from dataclasses import replace
from pathlib import Path

import pytest
from robot_swarm_orch.edge import polygon_safety
from robot_swarm_orch.integrations.vda5050 import order_dispatch
from robot_swarm_orch.integrations.vda5050.virtual import VirtualVehicle
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.types import CommandKind
from test_vehicle import joined
from vda_rig import CONFIG

SIZE_M = (1.2, 0.8)
SITE = load_site({
    'name': 'aisle', 'robots': {'forklift': {'names': '*', 'footprint': rectangle(*SIZE_M)}},
    'nodes': {'a': [0, 0], 'b': [20, 0]}, 'edges': [['a', 'b']],
    'places': {'desk': ['station', 'a']}})


@pytest.fixture(autouse=True)
def a_factsheet_that_fits(monkeypatch):
    monkeypatch.setattr(VirtualVehicle, 'size_m', SIZE_M)


def is_paused_at(yaw_rad):
    """Return whether a vehicle that is held at a yaw between two nodes gets paused."""
    rig = joined(SITE, config=replace(CONFIG, footprint_radius_m=SITE.footprint_of('r1')),
                 visualization_s=0.1)
    rig.send(CommandKind.GO, 1)
    assert rig.run(5.0, lambda: rig.body.odometry.pose.x_m > 0.5) < 5.0, rig.vehicle.troubles()
    for _ in range(round(1.5 / CONFIG.tick_s)):
        body = rig.body.odometry
        rig.body.odometry = replace(body, pose=replace(body.pose, y_m=0.0, yaw_rad=yaw_rad),
                                    motion=replace(body.motion, yaw_rate_radps=0.0))
        rig.tick()
    kinds = [action['actionType'] for told in rig.told('instantActions')
             for action in told['actions']]
    assert 'stopPause' not in kinds
    return rig.robot_side.paused


def test_a_vehicle_is_paused_only_outside_its_yaw_envelope():
    assert is_paused_at(0.13) and is_paused_at(-0.13) and not is_paused_at(0.05)


@pytest.mark.parametrize('module, owner, method, rule, mutant', (
    (polygon_safety, 'PolygonLimiter', '_fits', 'share * self._error_rad for', 'pi for'),
    (order_dispatch, 'OrderDispatch', 'drive', ' or not goes and left > 0', '')))
def test_a_mutant_that_does_not_pause_is_caught(monkeypatch, module, owner, method, rule, mutant):
    assert is_paused_at(0.13)
    source, mutated = Path(module.__file__).read_text(), {'__name__': module.__name__}
    assert source.count(rule) == 1
    exec(source.replace(rule, mutant), mutated)
    monkeypatch.setattr(getattr(module, owner), method, getattr(mutated[owner], method))
    assert not is_paused_at(0.13)
