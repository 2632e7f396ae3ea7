# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates the scenarios of measurements: sizing, the editor's trial, and the benchmarks."""

from math import inf
from typing import Optional, Sequence

from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.engine.base import Placement
from robot_swarm_orch.sim.engine.checkers.basic import BASIC_CHECKERS
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerClass
from robot_swarm_orch.sim.engine.coordinators import LeaderFactory
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.injection.process_faults import LEADER
from robot_swarm_orch.sim.scenarios.model import Event, RobotSetup, Scenario, Script
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import Site


def measured_run(site: Site, robots: int, seed: int, options: FleetOptions = FleetOptions(), *,
                 placement: Placement = (), events: Sequence[Event] = (),
                 checkers: Sequence[CheckerClass] = BASIC_CHECKERS,
                 leader: LeaderFactory = Leader, planner: Optional[Planner] = None) -> Run:
    """
    Return the run of an endless scenario without expectations, before its first step.

    It has only the cheap checkers, by default. Its options can hold what no file can, such as
    functions, so it cannot be saved.
    """
    setups = tuple(
        RobotSetup(name, node, battery=None, config=options.own.get(name, options.robot),
                   is_vda5050=name in options.vehicles.names)
        for name, node in placement or site.place_robots(robots))
    script = Script(options, setups, orders=(), events=tuple(events), expectations=(),
                    leader=leader, planner=planner)
    return Run(Scenario(site.name, seed, inf, site, script, '{}'), checkers=checkers)


def leader_dies(at_s: float) -> Event:
    """Return the event in which the leader is killed for good."""
    return Event(at_s, None, 'kill', LEADER)
