# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The mode of a robot that does not drive by itself."""

from robot_swarm_orch.edge.modes.mode import DrivingMode
from robot_swarm_orch.edge.modes.plugin import command_plugin
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.types import Motion, Odometry, STANDSTILL


class PassiveMode(DrivingMode):
    """Keeps route and nodes while a person drives, or while the robot has no valid position."""

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """Locate the robot on its track. A pass that goes on does that from the next tick."""
        if agent.where.is_passing:
            agent.where.is_inside = False
        else:
            super().localize(agent, track, odometry, estimate)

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
