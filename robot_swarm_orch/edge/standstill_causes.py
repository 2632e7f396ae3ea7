# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Why a robot is stopped, as far as it knows itself. Reads the agent and changes nothing."""

from typing import Optional, Tuple

from robot_swarm_orch.domain.robot_reasons import BLIND, SafetyDetail
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.types import FleetView, Mode, Reason, Safety

Finding = Tuple[str, Optional[str]]
"""A key of `standstills.causes.CAUSES`, and a detail."""

_NONE_YET = SafetyDetail.NONE_YET()
_OF_REASON = {
    Reason.EMERGENCY: 'emergency_stop', Reason.STALE_ODOM: 'no_odometry',
    Reason.STALE_SCAN: 'no_scan', Reason.STALE_CAMERA: 'no_camera', Reason.POSE: 'localization',
    Reason.LEASE: 'no_lease', Reason.FENCED: 'fenced', Reason.RIVAL: 'second_controller',
    Reason.IN_DOUBT: 'load_in_doubt', Reason.INACTIVE: 'inactive', Reason.JOINING: 'starting',
    Reason.FIRST_ORDER: 'idle', Reason.PAYLOAD: 'handling', Reason.SCAN: 'obstacle',
    Reason.DETECTION: 'obstacle', Reason.PEER: 'traffic'}


def why_stopped(agent: RobotAgent, published: Optional[Safety],
                view: Optional[FleetView]) -> Finding:
    """Return the cause of a standstill; published: the last safety state, which has a detail."""
    reason, detail = agent.safety.reason, agent.safety.detail
    if not detail and published is not None and published.reason == reason:
        detail = published.detail
    cause = _OF_REASON.get(reason)
    if cause is None:
        return _why_waiting(agent, view)
    if cause == 'inactive' and agent.book.mode == Mode.MANUAL:
        return 'manual', None
    if cause == 'no_odometry' and detail == _NONE_YET:
        return 'starting', 'no position yet'
    if cause in ('obstacle', 'handling') and detail:
        code = SafetyDetail.read(detail).code
        cause = ('sensor_blind' if code in BLIND
                 else 'cannot_undock' if code is SafetyDetail.CANNOT_UNDOCK else cause)
    return cause, str(detail) or None


def _why_waiting(agent: RobotAgent, view: Optional[FleetView]) -> Finding:
    """Return the cause for a robot that nothing stops but the end of its reservation."""
    if view is not None and (agent.robot in view.paused or '*' in view.paused):
        return 'paused', 'the whole fleet' if '*' in view.paused else None
    if agent.runner.goal < 0 and agent.safety.reason != Reason.AUTHORITY:
        return 'idle', None
    if agent.passing.requested is not None:
        return 'obstacle', 'waiting to pass it'
    if agent.way.no_way:
        has_closures = view is not None and (view.blocked or view.blocked_edges)
        if agent.way.obstacles.edges and not has_closures:
            return 'obstacle', 'no other route'
        return 'no_route', None
    if agent.rides_m:
        return 'lift', None
    return 'traffic' if agent.safety.reason == Reason.AUTHORITY else 'unknown', None
