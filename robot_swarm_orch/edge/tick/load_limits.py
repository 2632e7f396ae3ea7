# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Makes a robot keep to the loaded speed and braking rate of its type, unless it is known empty.

The braking rate goes into the settings of every part that computes a stopping distance. The speed
is only a cap in the limiter, because `speed_mps` also says how fast other robots may be.
"""

from dataclasses import replace

from robot_swarm_orch.edge.tick.state import AgentState
from robot_swarm_orch.site.vehicles.loaded_limits import NO_LIMITS


def follow_load(agent: AgentState, is_empty: bool) -> None:
    """Apply the limits for the load state of this tick."""
    limits = NO_LIMITS if is_empty else agent.loaded_limits
    agent.body.limiter.loaded_mps = limits.speed_mps
    if agent.docks.supervisor is not None:
        agent.docks.supervisor.loaded_mps = limits.speed_mps
    brake_mps2 = min(agent.given_config.brake_mps2, limits.brake_mps2)
    if brake_mps2 != agent.config.brake_mps2:
        _brake_at(agent, brake_mps2)


def _brake_at(agent: AgentState, brake_mps2: float) -> None:
    config = agent.config = agent.reckoner.config = replace(agent.config, brake_mps2=brake_mps2)
    limiter = agent.body.limiter  # its other settings may have been made stricter
    limiter.config = replace(limiter.config, brake_mps2=brake_mps2)
    for part in (agent.follower, agent.where, agent.guide, agent.docks.supervisor):
        if part is not None:
            part.configure(config)
