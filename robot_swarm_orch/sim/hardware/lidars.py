# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated lidars with a driver's profile: where they sit, when they scan, and how they fail."""

from dataclasses import dataclass, fields
from enum import Enum
from math import atan2, cos, hypot, inf, radians, sin
from typing import (
    Collection, Iterable, List, NamedTuple, Optional, Sequence, Tuple, TYPE_CHECKING, Union)

import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.domain.transforms import compose as mounted, planar, Transform
from robot_swarm_orch.edge.poses import compose
from robot_swarm_orch.edge.ranging.model import Mount, SensorModel, Sweep
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.hardware.cloud_rays import CloudRays
from robot_swarm_orch.sim.hardware.lidar_profiles import DEPTH_CAMERAS, LidarProfile, PROFILES
from robot_swarm_orch.sim.hardware.obstacles import LASER_HEIGHT_M
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.sections import shown, suggestion

if TYPE_CHECKING:
    from robot_swarm_orch.sim.world import World

CENTER = 'center'
POSITIONS = {CENTER: (0, 0), 'front': (1, 0), 'rear': (-1, 0), 'front_left': (1, 1),
             'front_right': (1, -1), 'rear_left': (-1, 1), 'rear_right': (-1, -1)}
_MOUNT_RANGES = {'height_m': (0.15, 3.0), 'pitch_deg': (-60.0, 60.0)}
_POLL_S = 0.1  # the control period of robots


class LidarFault(Enum):
    """A covered lidar gets no echo; a frozen one repeats its data with new stamps."""

    COVERED = 'covered'
    FROZEN = 'frozen'
    UNPLUGGED = 'unplugged'


class Cloud(NamedTuple):
    """Points (azimuths, rings, 3) in the lidar's frame [m]; NaN where there was no echo."""

    points_m: np.ndarray
    taken_s: float


Reading = Union[Sweep, Cloud]


@dataclass(frozen=True)
class LidarSetup:
    """One lidar of a robot; `model` is what the robot's parameters say about it."""

    profile: LidarProfile
    position: str
    model: SensorModel
    height_m: float = 0.5  # of a point cloud's sensor
    pitch_deg: float = 0.0  # downwards

    @property
    def topic(self) -> str:
        """Return its topic in the robot's namespace."""
        kind = 'points' if self.profile.rings_deg else 'scan'
        return kind if self.position == CENTER else f'{kind}_{self.position}'

    @property
    def range_sensor(self) -> str:
        """Return its item in the edge node's parameter `range_sensors`."""
        words = [self.topic, 'type=cloud'] if self.profile.rings_deg else [self.topic]
        for one in fields(self.model):
            if (value := getattr(self.model, one.name)) != one.default:
                text = ','.join(value) if isinstance(value, tuple) else value
                words.append(f'{one.name}={text}')
        return ' '.join(words)


def parse_lidars(texts: Iterable[str]) -> Tuple[LidarSetup, ...]:
    """Return lidars, each as `PROFILE [POSITION] [height_m=H] [pitch_deg=P]`, or ConfigError."""
    setups: List[LidarSetup] = []
    profiles = {**PROFILES, **DEPTH_CAMERAS}
    for text in texts:
        name, _, position = ' '.join(one for one in text.split() if '=' not in one).partition(' ')
        position = position or CENTER
        _check_known('lidars', 'profile', name, profiles)
        _check_known('lidars', 'position', position, POSITIONS)
        check(all(one.position != position for one in setups),
              f'lidars: two are at the {position}: give each its own position, as `{name} rear`')
        profile, mount = profiles[name], dict(_setting(one) for one in text.split() if '=' in one)
        check(bool(profile.rings_deg or not mount),
              f'lidars: {name} is a 2D lidar, whose mount is fixed: remove {" and ".join(mount)}')
        setups.append(LidarSetup(profile, position, profile.model, **mount))
    return tuple(setups)


def _setting(word: str) -> Tuple[str, float]:
    key, _, text = word.partition('=')
    _check_known('lidars', 'setting', key, _MOUNT_RANGES)
    low, high = _MOUNT_RANGES[key]
    problem = f'lidars: {shown(word)}: expected a number from {low:g} to {high:g}'
    with explained(problem, ValueError):
        value = float(text)
    check(low <= value <= high, problem)
    return key, value


class Outage(NamedTuple):
    """A time in which one lidar has a fault."""

    robot: str
    position: str
    fault: LidarFault
    from_s: float
    until_s: float


def parse_outages(texts: Iterable[str], setups: Sequence[LidarSetup],
                  robots: Sequence[str]) -> List[Outage]:
    """Return outages, each given as `ROBOT POSITION FAULT FROM UNTIL`; raise ConfigError."""
    outages = []
    for text in texts:
        where = f'lidar_faults: {shown(text)}'
        with explained(f'{where}: expected `ROBOT POSITION FAULT FROM UNTIL`', ValueError):
            robot, position, fault, *times = text.split()
            from_s, until_s = map(float, times)
        check(from_s < until_s, f'{where}: FROM must be less than UNTIL')
        _check_known(where, 'robot', robot, robots)
        _check_known(where, 'lidar position', position, [one.position for one in setups])
        _check_known(where, 'fault', fault, [one.value for one in LidarFault])
        outages.append(Outage(robot, position, LidarFault(fault), from_s, until_s))
    return outages


def _check_known(where: str, what: str, word: str, known: Collection[str]) -> None:
    if word not in known:
        raise ConfigError(f'{where}: unknown {what} {shown(word)}{suggestion(word, known)}')


def mount_at(position: str, radius_m: float, polygon: Sequence[Tuple[float, float]]) -> Mount:
    """Return a mount that faces outwards, on a robot's rim or on the box around its polygon."""
    ahead, left = signs = POSITIONS[position]
    if polygon:
        x_m, y_m = (sign * max(sign * corner[axis] for corner in polygon)
                    for axis, sign in enumerate(signs))
    else:
        x_m, y_m = (sign * radius_m / (hypot(*signs) or 1.0) for sign in signs)
    return Mount(x_m, y_m, atan2(left, ahead))


class Lidar:
    """One lidar on a robot of a world; set `fault` to make it fail."""

    def __init__(self, world: 'World', robot: int, setup: LidarSetup, seed: int):
        """Mount it on a robot that has no load yet."""
        self.setup, self._world, self._robot = setup, world, robot
        self.mount = mount = mount_at(setup.position, float(world.radii_m[robot]),
                                      world.polygon(robot))
        pitch_rad, is_cloud = radians(setup.pitch_deg), bool(setup.profile.rings_deg)
        self.transform: Transform = mounted(
            planar(mount.x_m, mount.y_m, mount.yaw_rad),
            (0.0, 0.0, setup.height_m if is_cloud else LASER_HEIGHT_M,
             0.0, sin(0.5 * pitch_rad), 0.0, cos(0.5 * pitch_rad)))
        self._rays = CloudRays(setup.profile, setup.height_m, pitch_rad) if is_cloud else None
        self.fault: Optional[LidarFault] = None
        self._rng = np.random.default_rng((seed, robot, list(POSITIONS).index(setup.position)))
        self._due_s = -inf
        self._last: Optional[Reading] = None

    @property
    def robot_at(self) -> complex:
        """Return where its robot really is [m]."""
        return complex(self._world.x[self._robot], self._world.y[self._robot])

    def drop_pending(self) -> None:
        """Lose the scan that was taken and is not sent yet."""
        if self.fault is not LidarFault.FROZEN:
            self._last = None

    def poll(self) -> Optional[Reading]:
        """
        Return the driver's newest message, if there is a new one.

        A scan shows the world as its turn began, and is sent when the turn ends. That delay is
        left out for a lidar that turns several times between two polls.
        """
        now_s, period_s = self._world.time_s, 1.0 / self.setup.profile.rate_hz
        if self.fault is LidarFault.UNPLUGGED:
            self._last = None
            return None
        if now_s < self._due_s - 1e-6:
            return None
        self._due_s = period_s + (self._due_s if now_s - self._due_s < period_s else now_s)
        last = self._last
        self._last = (last._replace(taken_s=now_s) if last and self.fault is LidarFault.FROZEN
                      else self._measure(now_s))
        return self._last if 2.0 * period_s <= _POLL_S else last

    def _measure(self, now_s: float) -> Reading:
        profile = self.setup.profile
        first_rad, count = profile.draw_beams(self._rng)
        if self._rays is None:
            ranges = profile.report(self._cast(first_rad, LASER_HEIGHT_M)[:count], self._rng)
            return Sweep(ranges, first_rad, profile.step_rad,
                         *(profile.claimed_range_m or profile.range_m), now_s)
        things = [one for one in self._world.obstacles
                  if one.is_there(now_s) and not one.is_hidden_from_lidar]
        ranges = profile.report(
            self._rays.lengths_m(self._origin(0.0), self._cast(0.0, inf), things), self._rng)
        return Cloud(self._rays.ways * ranges.reshape(count, -1, 1), now_s)

    def _origin(self, first_rad: float) -> Pose:
        world, robot, mount = self._world, self._robot, self.mount
        return compose(Pose(world.x[robot], world.y[robot], world.yaw[robot]),
                       Pose(mount.x_m, mount.y_m, mount.yaw_rad + first_rad))

    def _cast(self, first_rad: float, height_m: float) -> np.ndarray:
        """Return the true distances, all around, to what is at least so high."""
        profile = self.setup.profile
        if self.fault is LidarFault.COVERED:
            return np.zeros(profile.beams_per_turn)
        return self._world.cast_rays(self._robot, self._origin(first_rad), profile.beams_per_turn,
                                     profile.range_m[1], height_m)
