# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns the robots of RMF's fleets into tracked vehicles.

A FleetState has no speeds, and RMF's own adapters leave the paths empty. The speed therefore comes
from a robot's last two positions.
"""

from dataclasses import replace
from math import cos, isfinite, sin
import re
from typing import Dict, Iterable, NamedTuple, Optional, Tuple
from zlib import crc32

from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.domain.tracked_vehicles import (
    DEFAULT_RADIUS_M, EXPIRY_S, SPEED_MAX_MPS, TrackedVehicle, VEHICLES_MAX)
from robot_swarm_orch.integrations.open_rmf.level_maps import LevelMaps
from robot_swarm_orch.integrations.open_rmf.messages import FleetState, Location
from robot_swarm_orch.integrations.open_rmf.settings import RmfSettings
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.spelling import is_id

_BASELINE_S = 0.3  # over a shorter time, noise would dominate the speed
_SPEED_LASTS_S = 2.0  # adapters repeat a location, with its stamp, until they have a new one


class _Fix(NamedTuple):
    """The position from which the next speed is measured, and the speed up to there."""

    pose: Pose
    stamp_ns: int
    received_s: float
    speed_mps: float


class _Track(NamedTuple):
    vehicle: TrackedVehicle
    received_s: float
    fix: _Fix


class ForeignRobots:
    """The robots of all fleets but ours. Times are of a steady clock."""

    def __init__(self, settings: RmfSettings):
        """Know no robot yet."""
        self._settings = settings
        self._tracks: Dict[str, _Track] = {}
        self._unknown_maps: Dict[str, float] = {}  # when a robot was last seen on each

    def receive(self, now_s: float, fleet: FleetState, maps: LevelMaps) -> None:
        """Take in a fleet's state. Robots on other levels, or beyond the limit, are left out."""
        if fleet.name == self._settings.fleet:
            return
        radius_m = self._settings.radius_m.get(fleet.name, DEFAULT_RADIUS_M)
        for robot in fleet.robots:
            name = vehicle_id(fleet.name, robot.name)
            pose = self._pose(now_s, robot.location, maps)
            known = self._tracks.get(name)
            if pose is None or known is None and len(self._tracks) >= VEHICLES_MAX:
                self._tracks.pop(name, None)
                continue
            fix = _Fix(pose, robot.location.stamp_ns, now_s, 0.0)
            fix = fix if known is None else _next_fix(known.fix, fix)
            self._tracks[name] = _Track(TrackedVehicle(
                name, pose.x_m, pose.y_m, wrap_rad(pose.yaw_rad), fix.speed_mps, radius_m),
                now_s, fix)

    def vehicles(self, now_s: float) -> Tuple[TrackedVehicle, ...]:
        """Forget what has expired, and return the other positions with their ages."""
        self._tracks = {name: track for name, track in self._tracks.items()
                        if now_s - track.received_s < EXPIRY_S}
        self._unknown_maps = {name: seen_s for name, seen_s in self._unknown_maps.items()
                              if now_s - seen_s < EXPIRY_S}
        return tuple(replace(track.vehicle, age_s=now_s - track.received_s)
                     for track in self._tracks.values())

    @property
    def unknown_maps(self) -> Iterable[str]:
        """Return the names of RMF's maps that have robots, but match no level of the site."""
        return sorted(self._unknown_maps)

    def _pose(self, now_s: float, location: Location, maps: LevelMaps) -> Optional[Pose]:
        if not isfinite(location.pose.yaw_rad):
            return None
        pose = maps.to_site(location)
        if pose is None:
            self._unknown_maps[location.map_name[:64]] = now_s
            return None
        return pose if abs(pose.x_m) < FAR_M and abs(pose.y_m) < FAR_M else None


def vehicle_id(fleet: str, robot: str) -> str:
    """Return `fleet.robot`; a name that is no valid ID is shortened, and gets a checksum."""
    name = f'{fleet}.{robot}'
    if is_id(name):
        return name
    return f'{re.sub(r"[^A-Za-z0-9_.-]", "_", name)[:55]}-{crc32(name.encode()):08x}'


def _next_fix(last: _Fix, new: _Fix) -> _Fix:
    """Return `new` with its speed along its heading, or `last` if it is too early to tell."""
    waited_s = new.received_s - last.received_s
    elapsed_s = 1e-9 * (new.stamp_ns - last.stamp_ns) if new.stamp_ns else waited_s
    if elapsed_s < _BASELINE_S:
        return last if waited_s < _SPEED_LASTS_S else new
    forward_m = ((new.pose.x_m - last.pose.x_m) * cos(new.pose.yaw_rad)
                 + (new.pose.y_m - last.pose.y_m) * sin(new.pose.yaw_rad))
    speed_mps = forward_m / elapsed_s
    # Anything faster is a jump: a lift ride, or a corrected localization.
    return new._replace(speed_mps=speed_mps) if abs(speed_mps) <= SPEED_MAX_MPS else new
