# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of a driving mode."""

from abc import ABC, abstractmethod
from math import nan
from typing import Optional

from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.types import Motion, Odometry


class DrivingMode(ABC):
    """One way to drive. In each tick the agent calls these methods in this order."""

    def localize(self, agent: AgentState, track: Track, odometry: Odometry,
                 estimate: Odometry) -> None:
        """Update `agent.where`. This runs before the transitions, which depend on it."""
        agent.where.sense(track, odometry, estimate, abs(agent.motion.speed_mps),
                          agent.runner.goal)

    @abstractmethod
    def plan(self, agent: AgentState, tick: Tick) -> None:
        """Update the route."""

    @abstractmethod
    def reserve(self, agent: AgentState, tick: Tick) -> Optional[Base]:
        """Release and request nodes; return where the robot may drive now."""

    @abstractmethod
    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Return the velocity to command, within what `limiting.limit` allows."""

    def stopping_room_m(self, agent: AgentState, estimate: Odometry, base: Base) -> float:
        """Return the distance ahead that limits a late command; NaN if there is no such bound."""
        return nan
