# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The base of a robot in a free zone, which has a target point instead of edges."""

from math import dist, inf
from typing import Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.track.track_geometry import Base

_FAR_M = 1000.0


class FreeBase(Base):
    """
    Where a robot in a free zone drives next. Its fence limits the speed, not this base.

    target: the point to steer for [m; map frame]; None to stay. waits: the robot is on its spot
    and has requested a node. is_lane: it is between a door and the room, where it cannot avoid
    other robots.
    """

    __slots__ = ('waits', 'target', 'is_lane')

    waits: bool

    def __init__(self, waits: bool, target: Optional[Tuple[float, float]], is_lane: bool = False):
        """Make a base without edges."""
        super().__init__(-1, (), None, 0.0)
        self.waits, self.target, self.is_lane = waits, target, is_lane

    @property
    def is_empty(self) -> bool:
        """Return whether the robot has to wait on its spot."""
        return self.waits

    def to_stop_m(self, x_m: float, y_m: float) -> float:
        """Return the distance to the target [m]; on a lane, the target moves with the robot."""
        if self.target is None:
            return 0.0
        return _FAR_M if self.is_lane else dist((x_m, y_m), self.target)

    def limit_mps(self, x_m: float, y_m: float, config: RobotConfig) -> float:
        """Return no limit."""
        return inf
