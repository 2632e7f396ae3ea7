# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The warning labels shown above robots, and their severity.

What belongs to driving (waiting for a node, for a neighbour, for what the laser sees) is no alarm.
"""

from dataclasses import dataclass
from typing import Optional

from robot_swarm_orch.domain.robot_states import OF_REASON
from robot_swarm_orch.types import Mode, Reason, Report


@dataclass(frozen=True)
class Alarm:
    """What is wrong with a robot, in a few words."""

    words: str
    severe: bool


def alarm_of(report: Report, lost: bool, silent_s: float, same_site: bool,
             fleet_stopped: bool = False) -> Optional[Alarm]:
    """
    Return what is wrong with a robot, the worst first; None when all is well.

    lost: whether the leader lists the robot as lost. silent_s: time since its last report.
    same_site: whether it drives on our roadmap. fleet_stopped: whether the banner shows an
    emergency stop, which is then not repeated above every robot.
    """
    if report.emergency_stop:
        return Alarm('' if fleet_stopped else OF_REASON[Reason.EMERGENCY].marker, True)
    if report.mode == Mode.LOST:
        return Alarm('LOST: NO POSE', True)
    if lost:
        return Alarm(f'OFFLINE {silent_s:.0f} s', True)
    if not same_site:
        return Alarm('WRONG ROADMAP', True)
    state = OF_REASON.get(report.safety)
    return Alarm(state.marker, state.severity == 2) if state and state.marker else None
