# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The differential-drive base model that all physics engines share.

The base's controller ramps the velocity that it was told at the configured limits and turns each
wheel accordingly, by torques that accelerate what has to be accelerated (a base knows its load)
and correct what is missing. Torques are limited, and so is what the floor takes. What the wheels'
turning says of the way (`odom_x`, ...) therefore drifts: wheels slip, and no two of them are
exactly alike.

How slippery the floor is, and the wheels, follow from the seed alone.
"""

from dataclasses import dataclass, Field
import random
from typing import ClassVar, Dict, Iterable, List, Mapping, Optional, Protocol, Sequence, Tuple

import numpy as np
from numpy.typing import ArrayLike

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.hardware.bodies import clearances, LimitedBodies, towards, wrapped
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.footprints import Footprint, Polygon
from scipy.spatial import cKDTree

WHEEL_RADIUS_M = 0.1
BASE_KG = 150.0
# Of a geared motor, as the wheel feels it [kg m^2]: gear ratio squared times the rotor's.
ROTOR_KGM2 = 0.3
WHEEL_KG = 4.0
CASTER_SHARE = 0.4  # of the base's weight, load included
# Friction of rubber on clean concrete; what a slippery patch has is an option.
GRIP = 0.8
# A patch is as wide as to catch one wheel at a time, as a puddle of oil does.
PATCH_RADIUS_M = 0.25
# Torque for each rad/s that a wheel is too slow; most that a motor has [N m s, N m].
_GAIN = 30.0
_TORQUE_MAX_NM = 60.0
_TRACK_SHARE = 0.6 / 0.7  # of a polygon's width, as on the bundled forklift

Circle = Tuple[float, ...]  # x, y, radius, height [m]
Circles = Tuple[Circle, ...]


class PhysicsOptions(Protocol):
    """The fields of the dataclass `WorldOptions` that physics engines read."""

    __dataclass_fields__: ClassVar[Dict[str, Field]]

    @property
    def physics_step_s(self) -> float:
        """Return the engine's time step [s]."""

    @property
    def wheel_error_ratio(self) -> float:
        """Return the largest relative error of a wheel's radius."""

    @property
    def slippery_patches(self) -> int:
        """Return the number of slippery patches."""

    @property
    def slippery_friction(self) -> float:
        """Return the friction coefficient on a patch."""


@dataclass(frozen=True)
class Chassis:
    """The measures of a base, from its footprint; the inertia is that of a disc of 0.6 of it."""

    radius_m: float
    footprint: Optional[Footprint] = None  # None: it is round

    def polygon(self, carrying: bool = False) -> Polygon:
        """Return its body with or without a load; () if it is round."""
        return self.footprint.polygon(carrying) if self.footprint else ()

    @property
    def track_m(self) -> float:
        """Return the distance between the wheels."""
        if self.footprint is None:
            return 0.8 * self.radius_m
        return _TRACK_SHARE * float(np.ptp(self.footprint.empty, axis=0)[1])

    def inertia_kgm2(self, load_kg: float = 0.0) -> float:
        """Return the moment of inertia about the vertical, load included."""
        return 0.5 * (BASE_KG + load_kg) * (0.6 * self.radius_m) ** 2


class WheeledBodies(LimitedBodies):
    """The state of bases on wheels as `bodies.py` names it, their motors, and the floor's oil."""

    def __init__(self, site: Site, config: RobotConfig, options: PhysicsOptions, poses: ArrayLike,
                 seed: int, robots: Mapping[str, float]):
        """Stand at poses (n, 3) [m, m, rad]; robots: the footprint radius of each, by name."""
        poses = np.array(poses, dtype=float).reshape(-1, 3)
        count, rng = len(poses), random.Random(f'{seed} floor and wheels')
        error = options.wheel_error_ratio
        self._radii = np.array(
            [[WHEEL_RADIUS_M * (1.0 + rng.uniform(-error, error)) for _ in 'lr']
             for _ in range(count)]).reshape(count, 2)
        self._limits, self._slippery = config, options.slippery_friction
        self._robots = tuple(robots)
        self._chassis = [Chassis(robots[name], site.polygon_of(name)) for name in robots]
        self._sizes_m, self._tracks_m, self._inertias_m2 = np.array(  # inertia per mass
            [(one.radius_m, one.track_m, one.inertia_kgm2() / BASE_KG) for one in self._chassis]
        ).reshape(count, 3).T
        self._set_v: np.ndarray = np.zeros(count)
        self._set_w: np.ndarray = np.zeros(count)
        self._load_kg: np.ndarray = np.zeros(count)
        self._circles: Circles = ()  # what stands about
        self._pushes: List[list] = []  # seconds left, robot, force
        self.x, self.y, self.yaw = poses.T.copy()
        self.v, self.w = np.zeros(count), np.zeros(count)
        self.wheel_v, self.wheel_w = np.zeros(count), np.zeros(count)
        self.odom_x, self.odom_y, self.odom_yaw = poses.T.copy()
        self.spill(_patches(site, options.slippery_patches,
                            0.5 * float(self._tracks_m.max(initial=0.0)), rng))

    def spill(self, patches: np.ndarray) -> None:
        """Make the floor slippery around points (k, 2) [m], and nowhere else."""
        self._patches = cKDTree(patches) if len(patches) else None

    def push(self, robot: int, force_n: ArrayLike, for_s: float) -> None:
        """Push a robot at its middle with a force (x, y) [N; map frame] for a while."""
        self._pushes.append([for_s, robot, np.asarray(force_n, dtype=float)])

    def silence(self, robots: np.ndarray) -> None:
        """Show nobody that computers are silent: there are no lamps."""

    def _pushed(self, step_s: float) -> np.ndarray:
        """Return the forces (n, 2) [N; map frame] of the pushes under way, for one step."""
        forces = np.zeros((len(self.x), 2))
        for push in self._pushes:
            forces[push[1]] += push[2]
            push[0] -= step_s
        self._pushes = [push for push in self._pushes if push[0] > 1e-9]
        return forces

    def _in_the_way(self, circles: Iterable[Sequence[float]]) -> Circles:
        """Return the circles (k, 4) [m] that stand about, but for new ones where a robot is."""
        return tuple(circle for circle in map(tuple, circles)
                     if circle in self._circles or not self._is_taken(circle))

    def _is_taken(self, circle: Circle) -> bool:
        """Return whether a robot stands where a thing would."""
        poses = np.column_stack([self.x, self.y, self.yaw])
        return bool((clearances(poses, self._sizes_m, self._polygon, circle)[0] < 0.0).any())

    def _polygon(self, robot: int) -> Polygon:
        """Return a robot's body as it is loaded; () if it is round."""
        return self._chassis[robot].polygon(self._load_kg[robot] > 0.0)

    def _grip(self, wheels: np.ndarray) -> np.ndarray:
        """Return the friction that wheels have where they are, (m, 2) [m]."""
        if self._patches is None:
            return np.full(len(wheels), GRIP)
        away, _ = self._patches.query(wheels)
        return np.where(away < PATCH_RADIUS_M, self._slippery, GRIP)

    def _torques(self, step_s: float, target_v: np.ndarray, target_w: np.ndarray, spins: np.ndarray
                 ) -> np.ndarray:
        """Return the torques (n, 2) [N m] of wheels that turn so fast [rad/s], for one step."""
        limits, half = self._limits, 0.5 * self._tracks_m
        v = towards(self._set_v, target_v, limits.acceleration_mps2 * step_s,
                    limits.brake_mps2 * step_s)
        w = towards(self._set_w, target_w, limits.yaw_acceleration_radps2 * step_s,
                    limits.yaw_acceleration_radps2 * step_s)
        forward, turning = (v - self._set_v) / step_s, (w - self._set_w) / step_s
        self._set_v, self._set_w = v, w
        mass = BASE_KG + self._load_kg
        pull, twist = 0.5 * mass * forward, mass * self._inertias_m2 * turning / (2.0 * half)
        torque = np.empty((len(v), 2))
        for side, sign in enumerate((-1.0, 1.0)):
            spin = (v + sign * half * w) / WHEEL_RADIUS_M
            spin_up = (forward + sign * half * turning) / WHEEL_RADIUS_M
            torque[:, side] = (
                WHEEL_RADIUS_M * (pull + sign * twist) + ROTOR_KGM2 * spin_up
                + _GAIN * (spin - spins[:, side]))
        return np.clip(torque, -_TORQUE_MAX_NM, _TORQUE_MAX_NM)

    def _read_wheels(self, spins: np.ndarray, rolled: np.ndarray) -> None:
        """Take over how fast the wheels turn [rad/s], and how far they turned [rad], (n, 2)."""
        track, radius = self._tracks_m, WHEEL_RADIUS_M
        self.wheel_v = 0.5 * radius * spins.sum(axis=1)
        self.wheel_w = radius * (spins[:, 1] - spins[:, 0]) / track
        way = 0.5 * radius * rolled.sum(axis=1)
        turn = radius * (rolled[:, 1] - rolled[:, 0]) / track
        middle = self.odom_yaw + 0.5 * turn
        self.odom_x = self.odom_x + way * np.cos(middle)
        self.odom_y = self.odom_y + way * np.sin(middle)
        self.odom_yaw = wrapped(self.odom_yaw + turn)


def _patches(site: Site, count: int, aside_m: float, rng: random.Random) -> np.ndarray:
    """Return the middles of slippery patches (k, 2) [m], where one wheel runs on a lane."""
    edges = [(a, b) for a in range(site.real_count) for b in site.successors[a]]
    patches = []
    for _ in range(count if edges else 0):
        a, b = rng.choice(edges)
        way = site.xy[b] - site.xy[a]
        left = np.array([-way[1], way[0]]) / np.hypot(*way)
        patches.append(site.xy[a] + rng.random() * way + rng.choice((-aside_m, aside_m)) * left)
    return np.array(patches, dtype=float).reshape(-1, 2)
