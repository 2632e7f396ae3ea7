# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A vehicle drives around an obstacle by itself, within a corridor that is reserved for it.

The nodes are kept until it has no order and is back on its lane, whatever messages are lost.
"""

from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.edge.modes.lane import position
from robot_swarm_orch.edge.modes.mode import DrivingMode
from robot_swarm_orch.edge.modes.vehicle import report_obstruction, vehicle_of
from robot_swarm_orch.edge.passing.corridor import CorridorPlan
from robot_swarm_orch.edge.passing.path_following import base_ahead, point_of
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.passing import is_inside, usable_nodes
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.routing.obstacle_reports import SOMETHING
from robot_swarm_orch.types import Motion, Odometry, Reason, STANDSTILL

_FAILED_PAUSE_S = 60.0  # after a vehicle found no path
_PASSING_S = 20.0       # about what a pass costs, with the stop and two changes of order


class CorridorMode(DrivingMode):
    """Sends the vehicle to the end of its corridor, or to the other end while it is stuck."""

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """End the pass when the vehicle is idle at its goal, or a person has moved it away."""
        corridor, plan, vehicle = agent.corridor, _plan(agent), vehicle_of(agent)
        if vehicle.vehicle_status.has_order:
            return
        here, has_failed = point_of(odometry.pose), corridor.phase == Passing.RETURNING
        goal = complex(*(plan.leg.start if has_failed else plan.leg.end))
        if not vehicle.vehicle_status.takes_corridors:  # it has rejected this one
            on_lane = plan.lane.point_at(plan.lane.station_of(here))
            goal, has_failed = on_lane, True
        if not _is_in_corridor(agent, odometry):
            agent.where.is_passing = False
            track = agent.where.find_place(track, odometry, agent.runner.goal)
        elif abs(here - goal) <= agent.config.position_error_m:
            track = agent.where.begin(track.nodes[plan.lane.index_at(plan.lane.station_of(here)):])
        else:
            return
        vehicle.set_corridor(None)
        corridor.end(corridor.unhindered_s + _FAILED_PAUSE_S * has_failed)
        super().localize(agent, track, odometry, estimate)

    def plan(self, agent: AgentState, tick: Tick) -> None:
        """Choose the leg to drive. The route stays as it is."""
        (track, odometry, _), now_s = position(agent, tick), tick.inputs.now_s
        corridor, plan, vehicle = agent.corridor, _plan(agent), vehicle_of(agent)
        where, nodes, status = agent.where, plan.lane.nodes, vehicle.vehicle_status
        is_in_corridor = _is_in_corridor(agent, odometry)
        if is_in_corridor and not where.is_passing:
            where.leave_lane(track.nodes if track.nodes[:len(nodes)] == nodes else nodes,
                             len(nodes) - 1)
            corridor.unhindered_s = now_s
        where.is_inside = is_in_corridor
        if agent.safety.stopped or status.has_order and not status.is_obstructed:
            corridor.unhindered_s = now_s
        if not is_in_corridor:
            vehicle.recall()
        elif now_s - corridor.unhindered_s >= agent.config.replan_after_s:
            is_returning, corridor.unhindered_s = corridor.phase == Passing.RETURNING, now_s
            corridor.phase = Passing.DRIVING if is_returning else Passing.RETURNING
        if not status.has_order:
            vehicle.set_corridor(plan.leg_from(odometry.pose, corridor.phase == Passing.RETURNING))
            corridor.sent_for = corridor.phase
        elif corridor.sent_for != corridor.phase:
            vehicle.recall()
        is_stuck = corridor.phase == Passing.RETURNING or agent.safety.reason == Reason.SCAN
        agent.notes.report(now_s, (nodes[0], nodes[1]), SOMETHING,
                           passing_s=None if is_stuck else _PASSING_S)

    def reserve(self, agent: AgentState, tick: Tick) -> Base:
        """Keep all nodes of the corridor."""
        (track, _, estimate), plan = position(agent, tick), _plan(agent)
        if agent.where.is_inside:
            agent.reserved.hold_beside(track, plan.lane.locked_from(0.0), plan.request)
        return base_ahead(plan.lane, estimate.pose, plan.lane.length_m)

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Let the vehicle drive, or pause it if the limiter says stop."""
        assert agent.guide is not None
        safety = limit(agent, tick, Motion(_plan(agent).leg.speed_mps, 0.0), avoids_peers=True)
        if tick.inputs.is_hushed:
            return STANDSTILL
        motion = agent.guide.drive(tick.estimate, tick.base, safety)
        report_obstruction(agent)
        return motion


def _plan(agent: AgentState) -> CorridorPlan:
    assert agent.corridor.plan is not None
    return agent.corridor.plan


def _is_in_corridor(agent: AgentState, odometry: Odometry) -> bool:
    """Return whether the whole corridor is still reserved, and the vehicle is on that floor."""
    plan, held = _plan(agent), usable_nodes(agent)
    return (plan.lane.roadmap is agent.where.roadmap and held.issuperset(plan.nodes)
            and is_inside(agent, plan.lane, held, odometry))
