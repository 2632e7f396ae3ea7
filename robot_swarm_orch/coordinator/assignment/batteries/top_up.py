# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Opportunity charging: while demand is low, idle robots use the chargers that nobody needs.

They stay available for orders. The emptiest goes first and robots take turns, so that the whole
fleet is nearly full when the next peak comes.
"""

from typing import List, Sequence

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.state.fleet_state import FleetState

LOW_LOAD = 0.4
"""Demand is low while less than this share of the fleet works."""

_LEAST_LEAD = 0.1
_SWAPS_PER_TURN = 8.0  # a turn lasts this many times as long as a change of robots


def should_yield(forecast: Forecast, holder: str, robot: str) -> bool:
    """Return whether a robot that tops up has so much more than another that a swap pays."""
    lead = max(_LEAST_LEAD,
               _SWAPS_PER_TURN * forecast.swap_s(robot) * forecast.charge_rate(robot))
    return forecast.is_full(holder) or forecast.battery(holder) >= forecast.battery(robot) + lead


def may_top_up(state: FleetState, config: CoordinatorConfig, now_ms: int, load: float,
               idle: Sequence[Candidate]) -> List[str]:
    """Return the robots that have time to top up; load: share of the fleet that works."""
    if load >= LOW_LOAD or not config.top_up_below:
        return []
    due_ms = now_ms - 1000.0 * config.park_after_s
    return [robot.name for robot in idle if state.robots[robot.name].idle_ms <= due_ms]
