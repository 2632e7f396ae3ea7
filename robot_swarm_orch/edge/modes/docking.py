# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Docking, being docked and undocking. `docking/supervisor.py` runs the maneuvers."""

from robot_swarm_orch.edge.docking.supervisor import DockingSupervisor
from robot_swarm_orch.edge.modes.lane import RoutedMode
from robot_swarm_orch.edge.modes.mode import DrivingMode
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.types import Motion, Reason

# A maneuver runs only while nothing else limits the robot.
_MAY_DOCK = frozenset((Reason.NONE, Reason.PAYLOAD))


class DockingMode(RoutedMode):
    """Keeps the dock's node, and requests no other until the robot has undocked."""

    def __init__(self, on_lanes: DrivingMode):
        """Set the mode in which the robot will leave."""
        self._on_lanes = on_lanes

    def stays_long(self, agent: AgentState) -> bool:
        """Return whether a maneuver or a long stop keeps the robot here."""
        return agent.docks.holds_robot or super().stays_long(agent)

    def drive(self, agent: AgentState, tick: Tick) -> Motion:
        """Run the limiter and hold a plugin at the node; `supervise` adds the maneuver."""
        return self._on_lanes.drive(agent, tick)


def supervise(agent: AgentState, supervisor: DockingSupervisor, inputs: Inputs,
              outputs: Outputs) -> Outputs:
    """Start, continue or cancel a maneuver. This runs in every mode, since any may cancel one."""
    node = agent.where.standing_at
    may_move = (agent.gate.is_open and agent.safety.reason in _MAY_DOCK
                and inputs.now_s < agent.clock.until_s and node not in agent.book.vows.bound)
    supervisor.step(inputs.now_s, agent.site,
                    node if supervisor.is_engaged else agent.steering.ready_at,
                    agent.docks.wants_to_leave, may_move)
    return supervisor.say(inputs.now_s, outputs)
