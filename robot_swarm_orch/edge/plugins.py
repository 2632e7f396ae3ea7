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
    Follows the base; owns nothing, decides nothing about where the robot may go.

    The edge node sends the velocity that `drive` returns to `cmd_vel`, unless the driver has an
    attribute `uses_cmd_vel` that is False: then it moves the robot by other means, and `cmd_vel`
    is its own business.

    A robot that can't be stopped short of what it was told, since its computer drives on when it
    hears nothing more, has a driver with an attribute `committed`: the nodes of that way, from the
    last one that it passed. They stay the robot's until it has left them.
    """

    def drive(self, body: Odometry, base: Base, speed_limit_mps: float) -> Motion:
        """
        Follow the base from where the robot is, no faster than the limit; 0 means stop and stand.

        Called in every tick, after the safety limiter has judged, with the pose now [m, rad; map
        frame]. The base may have grown since, or been cut back to where the robot can still stop.
        While there is no way to follow, its `edges` are empty and the limit is 0; while the pose
        is not known, it is the last one. Return the velocity to command; a driver that moves the
        robot by other means returns what it is about to do.
        """

    def progress(self, body: Odometry, base: Base) -> Progress:
        """Return how far the robot is along the base, and whether it stands at a node."""


class PayloadDriver(Protocol):
    """Carries out one load action at a time and measures what is on board."""

    def request(self, request: LoadRequest) -> None:
        """Start an action; one whose `action_id` was started before is not started again."""

    def cancel(self, action_id: str) -> None:
        """Stop an action if that can still be done without leaving the load in between."""

    def reading(self) -> Optional[LoadReading]:
        """Return the newest state, None before the first; it names the newest action started."""
