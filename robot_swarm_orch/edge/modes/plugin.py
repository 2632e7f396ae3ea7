# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driving along lanes with a motion plugin, such as Nav2 or a VDA 5050 vehicle."""

from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.modes.lane import follow, LaneMode, position
from robot_swarm_orch.edge.tick.limiting import limit
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.types import Motion, STANDSTILL


class PluginMode(LaneMode):
    """Lets the plugin drive. The built-in follower reverses, and turns the robot at a place."""

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Return the limited velocity of the plugin or of the follower."""
        track, _, estimate = position(agent, tick)
        guide, base = agent.guide, tick.base
        assert guide is not None and base is not None
        agent.steering.shape(base, track)
        if _is_muted(agent, tick) or not agent.steering.takes_over(estimate, base, track,
                                                                   tick.inputs.scan):
            return command_plugin(agent, tick, guide)
        guide.stand()
        return follow(agent, tick, agent.follower, track, estimate, base)


def command_plugin(agent: AgentState, tick: Tick, guide: DriverLimits) -> Motion:
    """Give a plugin its base and speed limit; return its velocity within that limit."""
    safety = limit(agent, tick, guide.wish(tick.estimate, tick.base))
    return STANDSTILL if _is_muted(agent, tick) else guide.drive(tick.estimate, tick.base, safety)


def inform_plugin(agent: AgentState, tick: Tick, guide: DriverLimits) -> None:
    """Show a plugin the route ahead, and the open doors of the lifts that the robot has."""
    track, clock = agent.where.track, agent.clock
    guide.preview(() if tick.base is None or track is None else track.nodes)
    if agent.site.rides:
        guide.see_open(clock.open_nodes.intersection(
            agent.book.held if tick.inputs.now_s < clock.until_s else ()))


def _is_muted(agent: AgentState, tick: Tick) -> bool:
    """Return whether the plugin must get no command, not even to stop."""
    return tick.inputs.is_hushed or agent.is_by_hand
