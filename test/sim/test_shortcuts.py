# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What makes the simulation fast changes no result: compiled code, and work that is skipped."""

from pathlib import Path

import numpy as np
import pytest
from robot_swarm_orch.edge.reservation.reserved_nodes import ReservedNodes
from robot_swarm_orch.edge.track.corners import Corner
from robot_swarm_orch.sim import world
from robot_swarm_orch.sim.engine.checkers.statistics import RunDigest
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.hardware import bodies, scanner
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.compiled import IS_COMPILED
from robot_swarm_orch.util.proximity import any_overlap

SITE = load_site(Path(__file__).parents[2] / 'examples' / 'tutorial_site.yaml')
BOX = ((1.0, 0.4), (-0.6, 0.4), (-0.6, -0.4), (1.0, -0.4))


def trace():
    """Return all that a small fleet with lidars does while it loses messages and a robot."""
    fleet = SimFleet(SITE, 3, 1, FleetOptions(network=NetworkOptions(loss_ratio=0.1)),
                     judges=[one for one in CHECKERS if '.engine.' in one.__module__])
    fleet.run(8.0)
    fleet.kill_robot('r001')
    fleet.run(1.0)
    fleet.restart_robot('r001')
    fleet.run(6.0)
    assert fleet.world.truth.driven_m > 5.0 and not fleet.judges.violations()
    return fleet.judges[RunDigest].digest, fleet.world.battery.tolist(), fleet.world.truth.driven_m


@pytest.mark.tier('commit')
def test_a_fleet_does_the_same_without_numba_and_without_shortcuts(monkeypatch):
    fast = trace()
    monkeypatch.setattr(scanner, 'IS_COMPILED', False)
    for module in (world, bodies):
        monkeypatch.setattr(module, 'each', lambda count: (slice(None),))
        for name, function in list(vars(module).items()):
            if hasattr(function, 'py_func'):
                monkeypatch.setattr(module, name, function.py_func)
    monkeypatch.setattr(ReservedNodes, '_settled', property(lambda self: None, lambda *_: None),
                        raising=False)
    monkeypatch.setattr(world.World, '_watch_s', property(lambda self: 0.0, lambda *_: None),
                        raising=False)
    monkeypatch.setattr(Corner, 'is_near', lambda *_: True)
    assert trace() == fast


@pytest.mark.skipif(not IS_COMPILED, reason='Numba is not installed')
@pytest.mark.parametrize('seed', range(20))
def test_compiled_scans_have_the_same_bits(seed, monkeypatch):
    rng = np.random.default_rng(seed)
    corners = rng.uniform(0.0, 20.0, (6, 2))
    laser = scanner.Scanner(np.hstack([corners, corners + rng.uniform(0.5, 4.0, (6, 2))]),
                            rng.uniform(0.3, 0.8, 8), 72, 8.0)
    x, y = rng.uniform(0.0, 20.0, (2, 8))
    yaw = rng.uniform(-3.0, 3.0, 8) * (seed % 2)  # without it some beams are parallel to boxes
    asked = x, y, yaw, [5, 0, 2], [(10.0, 10.0, 0.3)], [BOX, (), (), BOX] * 2 if seed % 3 else ()
    fast = laser.ranges(*asked)
    monkeypatch.setattr(scanner, 'IS_COMPILED', False)
    assert np.isfinite(fast).any() and fast.tobytes() == laser.ranges(*asked).tobytes()


@pytest.mark.parametrize('x_m, y_m, overlaps', [
    (1.0, 0.0, False), (0.99, 0.0, True), (0.71, 0.71, False), (0.7, 0.7, True),
    (np.nan, 0.0, True)])
def test_the_quick_look_misses_no_overlap(x_m, y_m, overlaps):
    assert any_overlap(np.array([0.0, 9.0, x_m]), np.array([0.0, 0.0, y_m]),
                       np.ones((3, 3))) == overlaps
