# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Lets mypy compare the coordinator's and gateway's interfaces with their implementations.

Most of these are put together in modules that mypy.toml exempts, where a missing member would go
unnoticed. This file is only type-checked, and never runs.
"""

from robot_swarm_orch.coordinator import (
    itineraries, leader, outputs, overview, plugin_host, robot_commands)
from robot_swarm_orch.coordinator.assignment import allocation, availability, robot_facts
from robot_swarm_orch.coordinator.needs import survey
from robot_swarm_orch.coordinator.right_of_way import traffic
from robot_swarm_orch.coordinator.state import (
    failures, fleet_state, lost_period, order_dependencies, recalls)
from robot_swarm_orch.evaluation.benchmarks.services import recorded_fleet
from robot_swarm_orch.gateway.login import authenticator
from robot_swarm_orch.gateway.middleware import gate
from robot_swarm_orch.network.client import desk, no_fleet, port
from robot_swarm_orch.nodes.client import radio
from robot_swarm_orch.nodes.coordinator import planner_process
from robot_swarm_orch.plugins import host
from robot_swarm_orch.raft import disk, interfaces, storage
from robot_swarm_orch.routing import route_search, search_interface
from robot_swarm_orch.routing.schedule import runner
from robot_swarm_orch.sim.disk import SimDisk


def log_stores(one: storage.MemoryStore | storage.FileStore) -> interfaces.LogStore:
    return one


def drafts(one: storage._NoDraft | storage._FileDraft) -> interfaces.Draft:
    return one


def disks(one: type[disk.OsDisk] | SimDisk) -> interfaces.Disk:
    return one


def searches(one: route_search.BucketSearch | route_search.WholeSearch
             ) -> search_interface.GoalSearch:
    return one


def plan_runners(one: runner.InlinePlanner | planner_process.PlannerProcess) -> runner.PlanRunner:
    return one


def plugin_hosts(one: host.PluginHost) -> plugin_host.Host:
    return one


def waits(one: itineraries.ExpectedWaits) -> availability.Waits:
    return one


def readiness(one: robot_commands.RobotCommands) -> robot_facts.Readiness:
    return one


def travel_times(one: allocation.TravelTimes) -> traffic.TravelTimes:
    return one


def leader_of_survey(one: leader.Leader) -> survey._Leader:
    return one


def leader_of_outputs(one: leader.Leader) -> outputs._Leader:
    return one


def leader_of_overview(one: leader.Leader) -> overview._Leader:
    return one


def state_of_recalls(one: fleet_state.FleetState) -> recalls._Fleet:
    return one


def state_of_failures(one: fleet_state.FleetState) -> failures._Fleet:
    return one


def state_of_lost_period(one: fleet_state.FleetState) -> lost_period.Fleet:
    return one


def state_of_dependencies(one: fleet_state.FleetState) -> order_dependencies.Fleet:
    return one


def ports(one: desk.Desk | no_fleet.NoFleet) -> port.FleetPort:
    return one


def radios(one: radio.Radio | recorded_fleet.RecordedRadio) -> desk.Radio:
    return one


def identities(one: authenticator.Authenticator) -> gate.Identities:
    return one
