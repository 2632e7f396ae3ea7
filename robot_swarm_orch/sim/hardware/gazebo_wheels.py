# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bases whose wheels Gazebo rolls on the floor: joints with motors, a caster, and real contacts.

Motors get the torques that `wheels.py` computes for every engine. Gazebo cannot change masses, so
loads are seen and weigh nothing; and oil lies where it did at the start.
"""

from dataclasses import replace
from typing import Dict, List, Mapping, Optional, Sequence

import numpy as np
from numpy.typing import ArrayLike

from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.sim.gazebo.engine import Engine
from robot_swarm_orch.sim.gazebo.world import oil_sdf, Wheels, world_sdf
from robot_swarm_orch.sim.hardware.gazebo_bodies import GazeboBodies, hull_of, WHEEL_KGM2
from robot_swarm_orch.sim.hardware.wheels import (
    CASTER_SHARE, GRIP, PATCH_RADIUS_M, PhysicsOptions, WHEEL_KG)
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose

_STEP_S = 0.01  # longest step that motors and contacts take


class GazeboWheels(GazeboBodies):
    """Bases on wheels; see `bodies.py` for what they offer."""

    _DRIVE = 'wheels'

    def __init__(self, site: Site, config: RobotConfig, options: PhysicsOptions, poses: ArrayLike,
                 seed: int, robots: Mapping[str, float], engine: Optional[Engine] = None):
        """Stand at poses (n, 3) [m, m, rad]; raises NoGazebo where Gazebo is missing."""
        step_s = min(options.physics_step_s, _STEP_S)
        super().__init__(site, config, replace(options, physics_step_s=step_s), poses, seed,
                         robots, engine)

    def _sdf(self, robots: Dict[str, List[float]]) -> str:
        """Return the world file with robots, given by their poses."""
        hulls = {name: hull_of(chassis)._replace(wheels=Wheels(
            chassis.track_m, WHEEL_KG, WHEEL_KGM2, CASTER_SHARE, GRIP, radii_m))
            for name, chassis, radii_m in zip(self._robots, self._chassis, self._radii.tolist())}
        spots = [] if self._patches is None else self._patches.data.tolist()
        return world_sdf(self._site, robots, hulls, self._step_s, pace=0.0,
                         more=oil_sdf(spots, PATCH_RADIUS_M, self._slippery))

    def _step(self, target_v: np.ndarray, target_w: np.ndarray) -> None:
        """Let Gazebo make one step."""
        torques = self._torques(self._step_s, target_v, target_w, self._spins)
        there = self._gazebo.step(np.column_stack([
            self._pushed(self._step_s), np.zeros(len(self.x)), torques]))
        self._spins = there[:, 3:].copy()
        self._find_speeds(there[:, :3], self._moving)

    def spill(self, patches: np.ndarray) -> None:
        """Make the floor slippery around points (k, 2) [m]; only before Gazebo starts."""
        check(not hasattr(self, '_gazebo'), 'slippery patches cannot be added while Gazebo '
              'simulates the wheels: remove drive: wheels')
        super().spill(patches)

    def put(self, robot: int, pose: Pose) -> None:
        """Set a robot down elsewhere; it brakes there."""
        self._at[robot] = pose.x_m, pose.y_m, pose.yaw_rad
        self._gazebo.put(robot, *self._at[robot])
        self._set_v[robot] = self._set_w[robot] = 0.0
        self._stand(robot, tuple(self._at[robot]))

    def carry(self, masses_kg: Sequence[float]) -> None:
        """Take loads aboard: they weigh nothing here."""
