# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the outputs of a tick: the report, the state for neighbors, the bid, the safety state."""

from dataclasses import replace
from math import nan
from typing import Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.bids import Bid, CallForBids
from robot_swarm_orch.domain.robot_reasons import BLIND, SafetyDetail
from robot_swarm_orch.edge.bidding import bid_of
from robot_swarm_orch.edge.control.late_commands import StoppingRoom
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.reporting import ReportClock
from robot_swarm_orch.edge.task_runner import Phase
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.words import errors_of, explained
from robot_swarm_orch.site.storage_racks import with_position
from robot_swarm_orch.types import (
    Ack, LOAD_UNKNOWN, LoadAction, LoadRequest, Mode, Odometry, Peer, Reason, Report, Safety)

_SENSED = Reason.SCAN, Reason.DETECTION
# These come and go while the reason stays, and ask for another remedy than an obstacle does.
_OWN_CAUSES = (*BLIND, SafetyDetail.SCAN_REMEMBERED, SafetyDetail.SCAN_TOO_NARROW)


class Publisher:
    """Decides what one robot publishes in each tick."""

    def __init__(self, config: RobotConfig):
        """Start with nothing published."""
        self._reports = ReportClock(config)
        self._published_safety: Optional[tuple] = None

    def outputs(self, agent: AgentState, tick: Tick, acks: Tuple[Ack, ...],
                room: Optional[StoppingRoom]) -> Outputs:
        """Return the motion of this tick and the messages that are due."""
        inputs, estimate, track = tick.inputs, tick.estimate, agent.where.track
        now_s, safety = inputs.now_s, self._changed_safety(agent)
        report, state, vows = None, None, agent.following.take_vows()
        if estimate is not None and self._is_report_due(agent, inputs, estimate):
            report = _next_report(agent, inputs, estimate)
            state = Peer(agent.robot, report.boot_id, report.seq, report.mode, estimate.pose,
                         estimate.motion, agent.config.footprint_radius_m, report.held, now_s,
                         report.carrying, estimate.pose_error_m, now_s, agent.zone_roster(), vows,
                         agent.standstill_s(now_s))
            if not self._reports.is_for_leader(now_s, agent.clock):
                report = None
        return Outputs(agent.motion, report, state, acks, _load_request(agent, now_s), safety,
                       () if track is None else track.nodes,
                       None if inputs.call is None else _bid(agent, tick, inputs.call),
                       agent.is_by_hand, agent.notes.due(now_s, agent.book.incarnation), room)

    def _changed_safety(self, agent: AgentState) -> Optional[Safety]:
        """Return the safety state with its explanation, if it has changed."""
        safety, maneuver = agent.safety, ''
        if agent.docks.supervisor is not None and safety.reason == Reason.PAYLOAD:
            maneuver = agent.docks.supervisor.detail()
            safety = replace(safety, detail=maneuver)
        code = SafetyDetail.read(safety.detail).code if safety.reason in _SENSED else None
        current = (safety.reason, safety.stopped, agent.latch.by, maneuver,
                   code.name if code and code in _OWN_CAUSES else None)
        if current == self._published_safety:
            return None
        self._published_safety = current
        return explained(safety, agent.situation, agent.config, agent.clock, agent.runner)

    def _is_report_due(self, agent: AgentState, inputs: Inputs, estimate: Odometry) -> bool:
        book, reason = agent.book, agent.safety.reason
        urgent: tuple = (book.mode, book.held, book.wanted, agent.runner.command_seq, reason,
                         abs(estimate.motion.speed_mps) >= STILL_MPS,
                         inputs.load is not None and inputs.load.carrying, *book.vows.bound)
        if agent.zone_roster():
            urgent += (inputs.now_s,)  # neighbors in a free zone need every tick
        return self._reports.is_due(inputs.now_s, urgent, reason == Reason.AUTHORITY, agent.clock)


def error_codes(agent: AgentState, is_load_known: bool = True) -> Tuple[str, ...]:
    """Return the codes of what is wrong with the robot."""
    is_outside = agent.is_outside_grant or (agent.book.mode == Mode.AUTOMATIC
                                            and not agent.where.is_inside)
    errors = errors_of(agent.way.no_way, is_outside, agent.runner.phase == Phase.IN_DOUBT,
                       agent.latch.trouble or agent.runner.trouble)
    if agent.steering.is_misaligned:
        errors += ('misaligned',)
    if not is_load_known and agent.steering.empty_only:
        errors += (LOAD_UNKNOWN,)
    return errors if agent.docks.supervisor is None else errors + agent.docks.supervisor.errors()


def _load_request(agent: AgentState, now_s: float) -> Optional[LoadRequest]:
    request = agent.runner.load_request(now_s)
    if request is None or request.action not in (LoadAction.PICK, LoadAction.DROP):
        return request
    return replace(request,
                   parameters=with_position(agent.site, request.place, request.parameters))


def _next_report(agent: AgentState, inputs: Inputs, estimate: Odometry) -> Report:
    """Return the next report, and note when it was sent."""
    book, clock, runner, load = agent.book, agent.clock, agent.runner, inputs.load
    seq, mode, held, wanted = book.report()
    clock.sent(seq, inputs.now_s)
    return Report(
        agent.robot, book.boot_id, seq, mode, agent.site.hash, held, wanted, estimate.pose,
        estimate.motion.speed_mps, runner.goal, clock.term, clock.lease_seq, runner.command_seq,
        runner.order_id, load is not None and load.carrying,
        nan if load is None else load.load_mass_kg, inputs.battery, estimate.pose_error_m,
        agent.config.footprint_radius_m, agent.safety.reason, bool(agent.latch.by),
        error_codes(agent, load is not None), book.follows, tuple(sorted(book.heir_of)),
        tuple(book.vows.followed), agent.passing.phase or agent.corridor.phase,
        agent.reserved.passing_ahead, agent.reserved.passing_nodes)


def _bid(agent: AgentState, tick: Tick, call: CallForBids) -> Optional[Bid]:
    """Return the robot's answer to a call for bids, if it has one."""
    if tick.estimate is None or agent.track is None or agent.book.mode != Mode.AUTOMATIC:
        return None
    node, yaw_rad = agent.way.set_out(tick.estimate, agent.track, agent.where.committed)
    return bid_of(agent.robot, agent.book.boot_id, call, agent.clock.term, node,
                  lambda goal: agent.way.cost_s(node, yaw_rad, goal), tick.inputs.battery,
                  agent.config, tick.inputs.tools)
