# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the safety limiter on the motion that a driving mode wants."""

from math import inf
from typing import Iterable

from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.edge.task_runner import Phase
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.types import Mode, Motion, Peer, Pose, Safety

_AT_WORK = (Phase.DOCKING, Phase.WORKING, Phase.SETTLING)


def limit(agent: AgentState, tick: Tick, wanted: Motion, avoids_peers: bool = False,
          steers_freely: bool = False, margin_m: float = inf) -> Safety:
    """
    Return what the limiter allows, and keep it as `agent.safety`.

    avoids_peers: the driving mode has its own check against other robots.
    steers_freely: the corridor lies along the robot's heading, not along its lane.
    margin_m: to what the scan shows, if that is to be less than `scan_margin_m`.
    """
    s, inputs, runner = agent.situation, tick.inputs, agent.runner
    s.control_s, s.now_s = inputs.control_s, inputs.now_s
    s.active, s.emergency, s.mode = inputs.active, agent.latch.by, agent.book.mode
    s.fenced, s.rival = agent.is_fenced, inputs.rival
    s.inside = not agent.is_outside_grant if s.mode == Mode.JOINING else agent.where.is_inside
    s.lease_left_s = agent.clock.until_s - inputs.now_s
    s.in_doubt = runner.phase == Phase.IN_DOUBT
    s.stays = agent.awaits_first_order and runner.goal < 0
    s.working = runner.phase in _AT_WORK
    if agent.docks.supervisor is not None:
        s.working = s.working or agent.docks.holds_robot
        s.inside = s.inside and not agent.docks.supervisor.is_outside
    s.body, s.base, s.wanted = tick.estimate, tick.base, wanted
    s.steers_freely, s.margin_m = steers_freely, margin_m
    s.scan, s.sight, s.must_reverse = inputs.scan, inputs.sight, agent.steering.must_reverse
    plan = agent.passing.requested
    s.is_passing = agent.where.is_passing or (
        plan is not None and set(plan.nodes).issubset(agent.book.held))
    agent.people.look(inputs.now_s, inputs.sight, agent.site)
    s.people = agent.people.places(inputs.now_s, agent.site)
    if tick.estimate is not None and inputs.odometry is not None:
        s.odometry_age_s = inputs.control_s - inputs.odometry.taken_s
        s.peers = (_neighbors(agent, tick.estimate.pose, inputs.now_s)
                   if wanted.speed_mps > 0.0 and not avoids_peers else ())
    agent.body.locate(agent.where, agent.book.held, inputs.odometry, tick.front_yaw_rad,
                      tick.is_empty)
    agent.safety = agent.reckoner.dead_band.end_approach(agent.body.limiter.limit(s))
    return agent.safety


def _neighbors(agent: AgentState, pose: Pose, now_s: float) -> Iterable[Peer]:
    """Return the robots that this one could meet before both have stopped."""
    config = agent.config
    stop_m = stop_distance_m(config.speed_mps, config.react_s, config.brake_mps2)
    radius_m = min(config.peer_radius_m, 2.0 * stop_m + 2.0 * agent.body.neighbor_radius_m)
    return agent.peers.near(pose.x_m, pose.y_m, radius_m, now_s, agent.robot)
