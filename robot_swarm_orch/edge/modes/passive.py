# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The mode of a robot that does not drive by itself."""

from robot_swarm_orch.edge.modes.mode import DrivingMode
from robot_swarm_orch.edge.modes.plugin import command_plugin
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.types import Motion, STANDSTILL


class PassiveMode(DrivingMode):
    """Keeps route and nodes while a person drives, or while the robot has no valid position."""

    def plan(self, agent: AgentState, tick: Tick) -> None:
        """Keep the route."""

    def reserve(self, agent: AgentState, tick: Tick) -> None:
        """Keep the nodes, and give no base."""

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Command standstill; the limiter names the reason."""
        if agent.guide is not None:
            return command_plugin(agent, tick, agent.guide)
        limit(agent, tick, STANDSTILL)
        return STANDSTILL
