# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Passes the raw output of simulated lidars through the edge node's sensor model."""

from typing import List, Optional, Sequence

from robot_swarm_orch.edge.ranging.merge import merge
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.edge.ranging.sensor import RangeSensor
from robot_swarm_orch.sim.hardware.lidars import Cloud, Lidar
from robot_swarm_orch.types import Motion, Scan

_JUMP_M = 1.0  # between two ticks; no robot drives that far


class SimulatedRangeInput:
    """What one run of a robot's program knows of its lidars."""

    def __init__(self, lidars: Sequence[Lidar], stale_s: float):
        """Start without any scan, also not one that was meant for an earlier process."""
        for lidar in lidars:
            lidar.drop_pending()
        self._lidars, self._stale_s = lidars, stale_s
        self._sensors = [RangeSensor(lidar.setup.model, stale_s) for lidar in lidars]
        self.has_clouds = any(lidar.setup.profile.rings_deg for lidar in lidars)
        self._scans: List[Optional[Scan]] = [None] * len(lidars)
        self._at: Optional[complex] = None

    def scan(self, now_s: float, stamp_offset_s: float, motion: Motion,
             vantage: Optional[Vantage] = None) -> Optional[Scan]:
        """Read what is new, and return the limiter's input."""
        self._follow_jump()
        for number, (lidar, sensor) in enumerate(zip(self._lidars, self._sensors)):
            if (raw := lidar.poll()) is not None:
                taken_s = raw.taken_s + stamp_offset_s
                if isinstance(raw, Cloud):
                    self._scans[number] = sensor.read_cloud(
                        raw.points_m.reshape(-1, 3), lidar.transform, taken_s, motion, vantage)
                else:
                    self._scans[number] = sensor.read(
                        raw._replace(taken_s=taken_s), lidar.mount, motion)
        return merge(self._scans, now_s + stamp_offset_s, self._stale_s, motion)

    def _follow_jump(self) -> None:
        """
        Forget the last scans of 2D lidars if the simulator has put the robot elsewhere at once.

        A real robot is carried, or rides in a cabin, so its view never changes like under a cover.
        A lidar that was found frozen stays so.
        """
        before, self._at = self._at, self._lidars[0].robot_at
        if before is not None and abs(self._at - before) > _JUMP_M:
            for number, lidar in enumerate(self._lidars):
                if not lidar.setup.profile.rings_deg:
                    sensor = RangeSensor(lidar.setup.model, self._stale_s)
                    sensor.frozen_scans = self._sensors[number].frozen_scans
                    self._sensors[number] = sensor
                    lidar.drop_pending()
