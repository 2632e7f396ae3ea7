# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the control ticks that a lockstep simulation can leave out.

A robot at rest with nowhere to go would only command standstill again between two reports.
Cruising robots keep all their ticks, since they release nodes in them.
"""

from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.types import Reason, STANDSTILL

_RESTING_REASONS = (Reason.NONE, Reason.PAYLOAD)


def is_steady(agent: RobotAgent, inputs: Inputs, outputs: Outputs) -> bool:
    """Return whether a robot has just reported, and will rest for two ticks."""
    report, config = outputs.report, agent.config
    return (report is not None and report.goal < 0 and report.safety in _RESTING_REASONS
            and len(outputs.route) == 1 and outputs.motion == STANDSTILL
            and not (report.speed_mps or inputs.grants or inputs.commands)
            and agent.docking is None and agent.floor is None and agent.guide is None
            and min(config.report_period_s, config.watchdog_s) >= 2.0 * config.tick_s)
