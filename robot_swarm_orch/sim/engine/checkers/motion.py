# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What several checkers need to know about the motion of a robot."""

from robot_swarm_orch.sim.engine.base import FleetBase

MOVING = 0.02
"""A slower body is at rest [m/s; rad/s]."""

TICK_SLACK_S = 0.05
"""What steps of 10 ms, and a tick that is one step late, add to a time limit."""


def is_driving(fleet: FleetBase, index: int) -> bool:
    """Return whether a robot really moves, and not because a person drives it."""
    bodies = fleet.world.bodies
    is_moving = abs(bodies.v.item(index)) > MOVING or abs(bodies.w.item(index)) > MOVING
    return is_moving and fleet.world.robots[index] not in fleet.joysticks


def finishes_base(fleet: FleetBase, robot: str) -> bool:
    """Return whether a robot may drive to the end of its reservation without a lease."""
    return robot in fleet.options.vehicles.names or fleet.config_of(robot).finish_base
