# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The path from the messages of all range sensors to the one scan that the limiter reads."""

from math import inf
from typing import Any, Callable, Dict, Iterator, List, Optional

import numpy as np
from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.ranging.blind_zone import LOW_OBSTACLE_REMEDY
from robot_swarm_orch.edge.ranging.entries import sensor_entries
from robot_swarm_orch.edge.ranging.merge import is_usable, merge
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes.messages.laser import Laser
from robot_swarm_orch.types import Motion, Scan

# Stands for the scans of an optional lidar that publishes, but has sent none that can be used.
_UNUSABLE = Scan(np.full(1, np.nan, np.float32), 0.0, 0.0, 0.0, -inf)
_NEAR_M = 0.1  # beyond the margin at which the robot stops


class RangeInput:
    """The range sensors of one robot. `rejected` says by topic why its latest message was."""

    def __init__(self, options: Any, config: RobotConfig, base_frame: str,
                 transforms: Callable[[], Any], robot: str = '',
                 warn: Callable[[str], None] = lambda text: None):
        """
        Set up the sensors of `EdgeParams`; `transforms()` returns the look-up of TF.

        warn: is told once what each point cloud misses; it must not block.
        """
        self._config, self._warn = config, warn
        clear_m = config.footprint_radius_m + config.scan_margin_m if config.scan_required else inf
        self.lasers = {
            entry.topic: Laser(entry.options, base_frame, config.scan_stale_s, transforms, robot,
                               clear_m, entry.is_cloud, config.footprint_radius_m)
            for entry in sensor_entries(options)}
        self.has_clouds = any(laser.is_cloud for laser in self.lasers.values())
        self.rejected: Dict[str, str] = {}
        self._scans: Dict[str, Scan] = {}
        self._stands = False
        self._merged: Optional[Scan] = None
        self._were_usable: List[bool] = []  # for each scan, when they were merged

    def receive(self, topic: str, data: bytes, motion: Motion, now_s: float,
                vantage: Optional[Vantage] = None) -> Optional[Scan]:
        """Take a serialized message; return its scan, or None while waiting for TF."""
        if not self._config.scan_required:
            self._scans.setdefault(topic, _UNUSABLE)
        laser = self.lasers[topic]
        has_warned = bool(laser.blind_zone)
        try:
            scan = laser.read(data, motion, now_s, vantage)
        except WireError as error:
            self.rejected[topic] = str(error)
            raise
        if laser.blind_zone and not has_warned:
            step_m = self._config.speed_mps * self._config.tick_s
            self._warn(f'{topic} {laser.blind_zone.warning(step_m)}; {LOW_OBSTACLE_REMEDY}')
        if scan is not None:
            self._scans[topic], self._merged = scan, None
            self.rejected.pop(topic, None)
        return scan

    def scan(self, control_s: float, motion: Motion) -> Optional[Scan]:
        """Return the merged scan for a tick; the same object until a sensor sends or fails."""
        scans, stale_s = self._scans.values(), self._config.scan_stale_s
        if not self._config.scan_required:  # the limiter would ignore what a failure leaves unseen
            for scan in scans:
                if not is_usable(scan, control_s, stale_s):
                    return scan
        self._stands = abs(motion.speed_mps) < STILL_MPS
        are_usable = [is_usable(scan, control_s, stale_s) for scan in scans]
        if self._merged is None or are_usable != self._were_usable:
            self._merged, self._were_usable = merge(scans, control_s, stale_s, motion), are_usable
        return self._merged

    def warnings(self, control_s: float) -> Iterator[str]:
        """Yield what is wrong with single sensors, since the robot may still be driving."""
        for topic, laser in self.lasers.items():
            scan, fault = self._scans.get(topic), laser.sensor.fault
            if len(self.lasers) > 1 and not (
                    scan and is_usable(scan, control_s, self._config.scan_stale_s)):
                fault = fault or 'it has sent nothing usable within scan_stale_s: check its driver'
            if fault:
                yield f'the lidar on {topic} is not trusted, because {fault}'
        if self._stands and self._merged is not None and self._is_held_by_memory(self._merged):
            yield ('it remembers a low obstacle that is too near to see: remove that, then drive '
                   'the robot back by hand, or restart its edge node')

    def _is_held_by_memory(self, scan: Scan) -> bool:
        near_m = self._config.footprint_radius_m + self._config.scan_margin_m + _NEAR_M
        return any((np.abs(source.returns()[~source.is_seen]) < near_m).any()
                   for source in scan.sources if source.is_seen is not None)
