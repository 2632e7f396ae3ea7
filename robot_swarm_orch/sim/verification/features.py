# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Says which features a scenario has, so that a summary shows what a run has left out."""

from typing import Callable, Dict, Tuple

from robot_swarm_orch.sim.scenarios import Scenario

_TESTS: Dict[str, Callable[[Scenario], object]] = {
    'five coordinators': lambda one: len(one.script.options.coordinator.voters) == 5,
    'two robot sizes': lambda one: one.site.only,
    'driving backwards': lambda one: one.script.options.robot.backwards_mps,
    'ideal lidars': lambda one: one.script.options.scans,
    'VDA 5050 vehicles': lambda one: one.script.options.vehicles.names,
    'emergency stops': lambda one: one.script.actors.stops_from_s is not None,
    'groups, confirmations and buttons': lambda one: one.script.actors.workers,
    'plugins': lambda one: one.script.actors.plugins,
    'people and boxes': lambda one: one.script.options.world.ordinary_day}
FEATURES = tuple(_TESTS)
"""What the scenarios of plain `swarm verify` may have."""

ELSEWHERE = {
    '--sites': 'other roadmaps, doors, lifts, low batteries',
    '--combinations': 'polygons, free zones, docking, authentication',
    '--operator': 'relays, real bases, lidar profiles, walls, passing, tracked vehicles, storage',
    '--vehicles': 'VDA 5050 vehicles with the limits and omissions that the standard allows'}
"""What they never have, by the mode that does."""


def features_in(scenario: Scenario) -> Tuple[str, ...]:
    """Return those of FEATURES that a scenario has."""
    return tuple(name for name, test in _TESTS.items() if test(scenario))
