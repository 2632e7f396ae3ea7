# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driving in a free zone, where robots avoid each other without lanes."""

from math import hypot

from robot_swarm_orch.edge.free_zones.free_base import FreeBase
from robot_swarm_orch.edge.modes.lane import position, RoutedMode
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.types import Motion, STANDSTILL


class FreeZoneMode(RoutedMode):
    """Steers by reciprocal collision avoidance, front first, also on a robot with a plugin."""

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Return the velocity that avoidance chooses within the limiter's speed."""
        if agent.steering.is_back:
            agent.steering.lead_with_front()
            return STANDSTILL
        track, _, estimate = position(agent, tick)
        floor, now_s = agent.where.zone_floor, tick.inputs.now_s
        base = tick.base
        assert isinstance(base, FreeBase)
        wanted = Motion(hypot(*floor.wish(track, base, estimate)), 0.0)
        agent.safety = floor.unknown_to(track, agent.clock.until_s - now_s,
                                        limit(agent, tick, wanted, avoids_peers=True))
        motion = floor.drive(track, frozenset(agent.book.held), estimate, base, agent.safety,
                             now_s, agent.motion)
        agent.stand()
        return motion
