# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bases with mass and wheels whose bodies Gazebo moves: they slip, push one another, and are pushed.

In Gazebo a robot is one body that hovers, since a hundred robots with wheels and joints of their
own would run at a twentieth of real time. Motors, wheels and oil are those of `wheels.py`, and
what the floor does to the wheels is `tyres.py`; together they say with which force a robot moves
on. Gazebo adds what robots, racks and whatever else is in its world do to each other. There all
robots are empty; so of the speed that a touch gives to a loaded one, or takes from it, it keeps
what the same push does to all that it weighs (`_felt`).

Speeds are kept as a body has them, along and across its heading, because Gazebo does so too: a
body that turns takes its speeds along. Things that stand about (`block`) hold robots here, so that
they do so where Gazebo cannot be told of new bodies, too; there they are for others to see.
"""

from math import ceil
from typing import Dict, Iterable, List, Mapping, Optional, Sequence, Tuple

import numpy as np
from numpy.typing import ArrayLike

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.gazebo.controls import Requests
from robot_swarm_orch.sim.gazebo.display import CHARGING, Display, DRIVING, OFFLINE, RESTING
from robot_swarm_orch.sim.gazebo.engine import Engine
from robot_swarm_orch.sim.gazebo.world import Hull, world_sdf
from robot_swarm_orch.sim.hardware.bodies import clearances, wrapped
from robot_swarm_orch.sim.hardware.tyres import Bases, Moving, roll
from robot_swarm_orch.sim.hardware.wheels import (
    BASE_KG, CASTER_SHARE, Chassis, PhysicsOptions, ROTOR_KGM2, WHEEL_KG, WHEEL_RADIUS_M,
    WheeledBodies)
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Pose
from scipy.spatial import cKDTree

# Longest step of motors and wheels [s]: they take several to one of Gazebo's.
_WHEEL_STEP_S = 0.01
_GRAVITY_MPS2 = 9.81
# How far a hull gives way to what stands about, so that whoever judges sees a touch.
_GIVES_M = 0.01
# Faster than this a robot shows that it drives [m/s, rad/s].
_MOVING = 0.05
# After a user's reset in Gazebo, bodies are frozen for this long [s]. If the simulation has not
# been reset by then, it ignores the request, and Gazebo gets the robots back where they were.
_RESET_GRACE_S = 1.0
# What turns with a wheel [kg m^2].
WHEEL_KGM2 = ROTOR_KGM2 + 0.5 * WHEEL_KG * WHEEL_RADIUS_M ** 2


def hull_of(chassis: Chassis) -> Hull:
    """Return what Gazebo has to know of a base; it is always empty there."""
    return Hull(chassis.radius_m, BASE_KG, chassis.inertia_kgm2(), chassis.polygon())


class GazeboBodies(WheeledBodies):
    """Bases on wheels; see `bodies.py` for what they offer."""

    _DRIVE = 'forces'
    _names: Sequence[str] = ()  # of the first robots, if those are a user's models
    _renders = False  # their lidars

    def __init__(self, site: Site, config: RobotConfig, options: PhysicsOptions, poses: ArrayLike,
                 seed: int, robots: Mapping[str, float], engine: Optional[Engine] = None):
        """
        Stand at poses (n, 3) [m, m, rad]; raises NoGazebo where Gazebo is missing.

        engine: a running server to reset and use, instead of starting one.
        """
        super().__init__(site, config, options, poses, seed, robots)
        count = len(self.x)
        self._step_s = options.physics_step_s
        self._wheel_steps = ceil(self._step_s / _WHEEL_STEP_S - 1e-9)
        self._at = np.column_stack([self.x, self.y, self.yaw])  # after Gazebo's newest step
        self._moving = self._felt = Moving(*np.zeros((3, count)))
        self._spins: np.ndarray = np.zeros((count, 2))
        self._behind_s = 0.0  # what the newest step is behind the time
        # Where robots that were put elsewhere go, and how many steps that takes.
        self._put: Dict[int, Tuple[Tuple[float, float, float], int]] = {}
        self._chargers = cKDTree(
            [site.xy[site.places[name].node] for name in site.chargers] or [(1e9, 1e9)])
        self._silent: np.ndarray = np.zeros(count, dtype=bool)
        self._site = site
        self._time_s = self._frozen_s = 0.0
        if engine:
            engine.reset(self._world())
        self._gazebo: Engine = engine or Engine(self._world(), self._robots, self._DRIVE)
        self.display = Display(self._gazebo, site, robots, len(self._names))

    def _world(self) -> str:
        """Return the world file with the robots where they are."""
        return self._sdf(dict(zip(self._robots, self._at.tolist())))

    def _sdf(self, robots: Dict[str, List[float]]) -> str:
        """Return the world file with robots, given by their poses."""
        hulls = dict(zip(self._robots, map(hull_of, self._chassis)))
        return world_sdf(self._site, robots, hulls, self._step_s, pace=0.0,
                         has_lidars=self._renders)

    # Gazebo's controls

    def poll_controls(self) -> Requests:
        """Return what a user did in Gazebo since the last call."""
        return self._gazebo.poll()

    def show_paused(self, paused: bool) -> None:
        """Display the simulation as paused or running."""
        self._gazebo.show_paused(paused)

    def renewed(self, site: Site, config: RobotConfig, options: PhysicsOptions, poses: ArrayLike,
                seed: int, robots: Mapping[str, float]) -> 'GazeboBodies':
        """Return new bodies that take over this Gazebo server."""
        return type(self)(site, config, options, poses, seed, robots, self._gazebo)

    def _freeze(self) -> None:
        """Keep the robots at rest for a step that Gazebo skipped because a user reset it."""
        count = len(self.x)
        self._moving = self._felt = Moving(*np.zeros((3, count)))
        self._set_v, self._set_w = np.zeros((2, count))
        self._spins = np.zeros((count, 2))
        self._frozen_s += self._step_s
        if self._frozen_s > _RESET_GRACE_S:
            for robot, (pose, _) in self._put.items():
                self._at[robot] = pose
            self._put.clear()
            self._gazebo.load(self._world(), self._time_s)
            self.display.forget()
            self._frozen_s = 0.0

    # Moving

    def advance(self, dt: float, target_v: np.ndarray, target_w: np.ndarray) -> np.ndarray:
        """Obey velocities for `dt` seconds; return how far each robot went [m]."""
        before, rolled = np.stack([self.x, self.y]), np.zeros_like(self._spins)
        self._behind_s += dt
        while self._behind_s > self._step_s - 1e-9:
            self._behind_s -= self._step_s
            self._time_s += self._step_s
            self._step(target_v, target_w)
            rolled += self._spins * self._step_s
        self._read(rolled)
        self._show()
        return np.hypot(*(np.stack([self.x, self.y]) - before))

    def _step(self, target_v: np.ndarray, target_w: np.ndarray) -> None:
        """Let Gazebo make one step."""
        yaw, after = self._at[:, 2], self._felt
        c, s = np.cos(yaw), np.sin(yaw)
        bases = self._bases(BASE_KG + self._load_kg, c, s)
        for _ in range(self._wheel_steps):
            after = self._drive(bases, after, target_v, target_w, c, s)
        self._hold(after)
        self._carry_over(after, c, s)
        along, across, turning = (
            BASE_KG / self._step_s * (then - coasting)
            for then, coasting in zip(after, _coasting(self._moving, self._step_s)))
        there = self._gazebo.step(np.column_stack([
            along * c - across * s, along * s + across * c, turning * self._inertias_m2]))
        self._find_speeds(there, after)

    def _drive(self, bases: Bases, now: Moving, target_v: np.ndarray, target_w: np.ndarray,
               c: np.ndarray, s: np.ndarray) -> Moving:
        """Return how bodies would move after a step of the wheels if nothing were in their way."""
        step_s = self._step_s / self._wheel_steps
        push_x, push_y = self._pushed(step_s).T * step_s / bases.mass_kg
        coasting = _coasting(now, step_s)
        pushed = Moving(coasting.along + push_x * c + push_y * s,
                        coasting.across - push_x * s + push_y * c, coasting.turning)
        torques = self._torques(step_s, target_v, target_w, self._spins)
        after, self._spins = roll(bases, pushed, self._spins + torques * step_s / WHEEL_KGM2,
                                  step_s)
        return after

    def _bases(self, mass: np.ndarray, c: np.ndarray, s: np.ndarray) -> Bases:
        """Return what the wheels have to move, and what the floor takes of each."""
        half = 0.5 * self._tracks_m
        left = np.column_stack([-s * half, c * half])
        middles = self._at[:, :2]
        grip = self._grip(np.concatenate([middles + left, middles - left])).reshape(2, -1).T
        weight = 0.5 * (1.0 - CASTER_SHARE) * mass + WHEEL_KG
        return Bases(mass, mass * self._inertias_m2, half, WHEEL_KGM2,
                     self._radii, grip * weight[:, None] * _GRAVITY_MPS2)

    def _hold(self, after: Moving) -> None:
        """Take from speeds what would lead into something that stands about."""
        for circle in self._circles:
            gaps_m, out, arms_m = clearances(self._at, self._sizes_m, self._polygon, circle)
            closing = out.real * after.along + out.imag * after.across + arms_m * after.turning
            too_fast = np.maximum(0.0, closing - np.maximum(0.0, gaps_m + _GIVES_M) / self._step_s)
            impulse = too_fast / (1.0 + arms_m ** 2 / self._inertias_m2)  # per mass
            after.along[:] -= impulse * out.real
            after.across[:] -= impulse * out.imag
            after.turning[:] -= impulse * arms_m / self._inertias_m2

    def _carry_over(self, after: Moving, c: np.ndarray, s: np.ndarray) -> None:
        """Let robots that were put elsewhere go there in a step, turn in the next, then stand."""
        for robot, (pose, steps) in list(self._put.items()):
            x, y, turn = pose - self._at[robot]
            speeds = {2: (x * c[robot] + y * s[robot], y * c[robot] - x * s[robot], 0.0),
                      1: (0.0, 0.0, float(wrapped(turn)))}.get(steps, (0.0, 0.0, 0.0))
            for now, speed in zip(after, speeds):
                now[robot] = speed / self._step_s
            self._spins[robot] = 0.0
            self._put[robot] = pose, steps - 1
            if not steps:
                del self._put[robot]

    def _find_speeds(self, there: np.ndarray, meant: Moving) -> None:
        """Take over where Gazebo has everybody; the speeds follow from the way of its step."""
        if np.isnan(there[:1]).any():
            self._freeze()
            return
        way, turn = there[:, :2] - self._at[:, :2], wrapped(there[:, 2] - self._at[:, 2])
        middle = self._at[:, 2] + 0.5 * turn
        c, s = np.cos(middle), np.sin(middle)
        self._moving = Moving(*np.stack([way[:, 0] * c + way[:, 1] * s,
                                         way[:, 1] * c - way[:, 0] * s, turn]) / self._step_s)
        share = BASE_KG / (BASE_KG + self._load_kg)
        self._felt = Moving(*(then + share * (now - then)
                              for then, now in zip(meant, self._moving)))
        self._at = there.copy()

    def _read(self, rolled: np.ndarray) -> None:
        """Show where everybody is by now, a little after the newest step."""
        now, yaw = self._moving, self._at[:, 2]
        c, s = np.cos(yaw), np.sin(yaw)
        self.x = self._at[:, 0] + self._behind_s * (now.along * c - now.across * s)
        self.y = self._at[:, 1] + self._behind_s * (now.along * s + now.across * c)
        self.yaw = wrapped(yaw + self._behind_s * now.turning)
        self.v, self.w = now.along.copy(), now.turning.copy()
        self._read_wheels(self._spins, rolled)
        for robot, (pose, _) in self._put.items():
            self._stand(robot, pose)

    def _show(self) -> None:
        """Set the status lights."""
        moving = (np.abs(self.v) > _MOVING) | (np.abs(self.w) > _MOVING)
        states = np.where(self._silent, OFFLINE, np.where(moving, DRIVING, RESTING))
        resting = np.flatnonzero(states == RESTING)
        if len(resting):
            away, _ = self._chargers.query(self._at[resting, :2])
            states[resting[away < self._sizes_m[resting]]] = CHARGING
        self.display.show_lights(states)

    # What others do to the robots

    def put(self, robot: int, pose: Pose) -> None:
        """Set a robot down elsewhere, at rest; its wheels do not notice."""
        self._put[robot] = (pose.x_m, pose.y_m, pose.yaw_rad), 2
        self._set_v[robot] = self._set_w[robot] = 0.0
        self._stand(robot, self._put[robot][0])

    def _stand(self, robot: int, pose: Tuple[float, float, float]) -> None:
        """Show a robot at rest where it was put."""
        self.x[robot], self.y[robot], self.yaw[robot] = pose
        self.v[robot] = self.w[robot] = 0.0

    def silence(self, robots: np.ndarray) -> None:
        """Show whose computer says nothing."""
        self._silent = robots

    def carry(self, masses_kg: Sequence[float]) -> None:
        """Take loads aboard."""
        self._load_kg = np.array(masses_kg, dtype=float)

    def block(self, circles: Iterable[Sequence[float]]) -> None:
        """
        Let things stand about, (k, 4) [m].

        What comes to stand where a robot is has no effect until the robot is gone.
        """
        self._circles = self._in_the_way(circles)


def _coasting(now: Moving, step_s: float) -> Moving:
    """Return how bodies move on that nothing holds or pushes: those that turn drift sideways."""
    return Moving(now.along + now.turning * now.across * step_s,
                  now.across - now.turning * now.along * step_s, now.turning)
