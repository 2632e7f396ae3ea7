# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The two plugin interfaces of a robot: the motion driver and the payload handler.

Each is a small contract. `motion.Follower` carries out the first by velocity commands; a driver
for Nav2 would hand the same base to a controller server and its limit to the speed filter. The
second stands for a fork, a conveyor or an arm behind `load_command` and `load_state`.

Both must be harmless to call often: the agent calls them every tick, and repeats itself.
docs/reference/robot_requirements.md shows a driver of one's own.
"""

from typing import Optional, Protocol

from robot_swarm_orch.edge.track.track_geometry import Base, Progress
from robot_swarm_orch.types import LoadReading, LoadRequest, Motion, Odometry

__all__ = [
    'Base', 'LoadReading', 'LoadRequest', 'Motion', 'MotionDriver', 'Odometry', 'PayloadDriver',
    'Progress', 'TURNING_MPS']

TURNING_MPS = 0.02
"""A limit above 0 and no higher than this says: turn on the spot towards the way, no more."""


class MotionDriver(Protocol):
    """
    Drives a robot along its base; it reserves nothing and does not decide where the robot may go.

    The edge node publishes the velocity that `drive` returns on `cmd_vel`, unless the driver has
    an attribute `uses_cmd_vel` that is False. Such a driver moves the robot by other means and is
    responsible for `cmd_vel` itself.

    Some robots cannot be stopped before the end of a commanded route, because their controller
    continues when messages stop. Their driver has an attribute `committed`: the nodes of that
    route, starting with the one passed last. They stay reserved until the robot has left them.

    A driver that cannot move the robot may say why, and what to do, in an attribute `fault`. That
    text is logged and shown in the diagnostics for as long as it is not empty.
    """

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """
        Follow the base from the current pose within the speed limit; 0 means stop and hold.

        Called on every tick, after the safety limiter, with the current pose [m, rad; map frame].
        Since the last call, the base may have grown, or been shortened to where the robot can
        still stop. Without a route, its `edges` are empty and the limit is 0. While the pose is
        unknown, the last known one is passed. Return the velocity to command; a driver that moves
        the robot by other means returns its intended velocity.
        """

    def progress(self, body: Odometry, base: Base) -> Progress:
        """Return the robot's progress along the base, and whether it is stopped at a node."""


class PayloadDriver(Protocol):
    """Executes one load action at a time and measures the load on board."""

    def request(self, request: LoadRequest) -> None:
        """Start an action, unless its `action_id` has already been started."""

    def cancel(self, action_id: str) -> None:
        """Stop an action, unless that would leave the load partly transferred."""

    def reading(self) -> Optional[LoadReading]:
        """Return the latest state, which names the last action started; None before the first."""
