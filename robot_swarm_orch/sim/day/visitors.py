# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Moves the people and forklifts of an ordinary day among the robots.

Nobody steps into a robot or its stopping distance, and nobody jumps out of a robot's way. So a
contact is always the robot's fault. Nobody appears or disappears near a robot either: visitors
walk in from farther away, and walk off again.
"""

from cmath import phase
from enum import auto, Enum
from math import inf
from random import Random
from typing import Callable, List, NamedTuple, Optional, Sequence, Tuple, Union

import numpy as np
from robot_swarm_orch.sim.day.floor_plan import FloorPlan
from robot_swarm_orch.sim.day.visits import draw_round, ROUND_MINUTES, Visit
from robot_swarm_orch.sim.hardware.obstacles import Obstacle

_MARGIN_M = 0.25   # that visitors keep from a robot's stopping distance
_SQUEEZE_M = 0.1   # the margin of a visitor that has no other way out
_PATIENCE_S = 2.0  # for a robot in the way, before a visitor turns back
_ENTRY_S = 5.0     # for a free path, before a visitor takes only the end of it
_RETRY_S = 1.0
_NEAR_M = 3.0      # from a robot's body; beyond that, visitors may appear and disappear
_CARRY_MPS = 1.2   # of a box that is taken away
_OUTWARD_RAD = 0.4  # a step at a wider angle could meet a corner of the robot
_TURNS_TRIED = 16   # by a visitor that has no straight way out
# Straight paths from a point, by direction: 12 m long, with a sample every 0.25 m.
_RAYS = np.outer(np.exp(2j * np.pi * np.arange(16) / 16), np.arange(0.25, 12.1, 0.25))


class RobotZones(NamedTuple):
    """
    For each robot: its center, the vector to where it could stop, and its radius [m].

    to_body_m(robot, point): the distance to its true body, if that is known.
    """

    centers: np.ndarray
    stops: np.ndarray
    radii_m: np.ndarray
    to_body_m: Optional[Callable[[int, complex], float]] = None
    margin_m: float = _MARGIN_M

    def touched_by(self, point: Union[complex, np.ndarray], radius_m: float) -> np.ndarray:
        """Return for each robot whether a circle is too near; round zones allow for bends."""
        return (np.abs(self.centers + 0.5 * self.stops - point)
                < 0.5 * np.abs(self.stops) + self.radii_m + (radius_m + self.margin_m))

    def allow_step(self, start: complex, end: complex, radius_m: float) -> bool:
        """Return whether a step stays out of all zones, or leads away from their robots' paths."""
        return not self._passes_corner(start, end, radius_m) and all(
            abs(end - point) >= abs(start - point)
            for index in self.touched_by(end, radius_m).nonzero()[0]
            for point in (self.centers[index], self.centers[index] + self.stops[index]))

    def _passes_corner(self, start: complex, end: complex, radius_m: float) -> bool:
        """Return whether a step within a robot's turning circle leads toward its body."""
        outward, to_body_m = start - self.centers, self.to_body_m
        is_inside = np.abs(outward) < self.radii_m + radius_m
        is_across = np.abs(np.angle((end - start) * outward.conj())) > _OUTWARD_RAD
        return any(to_body_m is None or to_body_m(robot, end) < to_body_m(robot, start)
                   for robot in (is_inside & is_across).nonzero()[0].tolist())

    def is_near(self, point: complex, radius_m: float) -> bool:
        """Return whether a circle is too near to a robot to appear or disappear."""
        return bool((np.abs(self.centers - point) < self.radii_m + radius_m + _NEAR_M).any())

    def exit_path(self, start: complex, radius_m: float, plan: FloorPlan) -> List[complex]:
        """
        Return the points of a short straight path away from all robots; none if they close it in.

        It is on free floor if possible. Otherwise it leads through a door that the map lacks.
        """
        points = start + _RAYS
        is_goal = self._reachable(start, radius_m) & (self._gaps_m(points) > radius_m + _NEAR_M)
        paths = sorted((ray[:goals.argmax() + 1].tolist()
                        for ray, goals in zip(points, is_goal) if goals.any()), key=len)
        on_floor = (path for path in paths if plan.farthest(start, path[-1], radius_m) == path[-1])
        return next(on_floor, paths[0] if paths else [])

    def way_out(self, start: complex, radius_m: float, plan: FloorPlan) -> List[complex]:
        """Return the ends of one or two straight paths away from all robots, or none."""
        if path := self.exit_path(start, radius_m, plan):
            return path[-1:]
        turns = (start + _RAYS)[:, 1::2][self._reachable(start, radius_m)[:, 1::2]]
        for turn in turns[np.argsort(-self._gaps_m(turns))][:_TURNS_TRIED].tolist():
            if path := self.exit_path(turn, radius_m, plan):
                return [turn, path[-1]]
        return []

    def _gaps_m(self, points: np.ndarray) -> np.ndarray:
        """Return how far each point is from the nearest robot's circle."""
        return np.asarray((np.abs(points[..., None] - self.centers) - self.radii_m).min(
            axis=-1, initial=inf))

    def _reachable(self, start: complex, radius_m: float) -> np.ndarray:
        """Return which samples of `_RAYS` somebody gets to without coming too near to a robot."""
        rays = _RAYS[:, :, None]
        # The point of each path that is nearest to each robot, also between two samples.
        share = np.clip(((self.centers - start) / rays).real, 0.0, 1.0)
        is_barred = ((share > 1e-9) & self.touched_by(start + share * rays, radius_m)).any(axis=2)
        is_barred[:, 0] |= [self._passes_corner(start, start + ray[0], radius_m) for ray in _RAYS]
        return np.asarray(~np.logical_or.accumulate(is_barred, axis=1))


class Phase(Enum):
    """How far a visit has come."""

    EXPECTED = auto()
    ARRIVING = auto()
    RETREATING = auto()  # a robot was in the way: the visitor will come again
    STAYING = auto()
    LEAVING = auto()
    RETURNING = auto()   # the visitor leaves the way it came, or straight away from the robots
    GONE = auto()


class Visitor:
    """One person, forklift or box. It does nothing until `until_s`."""

    def __init__(self, number: int, visit: Visit):
        """Wait off the floor until the visit is due."""
        self.number, self.visit = number, visit
        self.phase, self.until_s = Phase.EXPECTED, visit.due_s
        self._ahead: List[complex] = []
        self._behind: List[complex] = []
        self._blocked_s, self._margin_m = 0.0, _MARGIN_M
        self._place(visit.arrival[0], 0.0)

    @property
    def since_s(self) -> float:
        """Return when a visitor that stays has arrived."""
        return self.until_s - self.visit.stay_s

    def step(self, now_s: float, dt: float, zones: RobotZones, plan: FloorPlan) -> None:
        """Go on with the visit for `dt` seconds."""
        zones = zones._replace(margin_m=self._margin_m)
        if self.phase is Phase.EXPECTED:
            self._enter(now_s, zones, plan)
        elif self.phase is Phase.STAYING:
            self.leave()
        elif self._ahead and self._blocked_s < _PATIENCE_S:
            self._walk(dt, zones)
        else:
            self._end_path(now_s, zones, plan)

    def leave(self) -> None:
        """End the visit now, and begin to walk off."""
        self.until_s = 0.0
        if self.phase is Phase.EXPECTED:
            self.phase = Phase.GONE
        elif self.phase is Phase.STAYING:
            self.phase = Phase.LEAVING
            self._ahead += self.visit.departure[1:]
        elif self.phase is Phase.ARRIVING:
            self.phase, self._ahead = Phase.RETURNING, self._behind[::-1]
        elif self.phase is Phase.RETREATING:
            self.phase = Phase.RETURNING

    def stand_back(self, zones: RobotZones, plan: FloorPlan) -> None:
        """Stand beside a robot that was carried to this spot, and walk off from there."""
        radius_m = self.visit.radius_m
        path = zones.exit_path(self.at, radius_m, plan)
        beside = next((point for point in path if not zones.touched_by(point, radius_m).any()),
                      self.at)
        self._place(beside, phase(beside - self.at))
        self.phase, self.until_s, self._ahead = Phase.RETURNING, 0.0, path[-1:]

    def _enter(self, now_s: float, zones: RobotZones, plan: FloorPlan) -> None:
        path = self.visit.arrival
        taken = [index for index, point in enumerate(path)
                 if zones.touched_by(point, self.visit.radius_m).any()]
        if taken:  # a robot that rests on the path must not keep the visitor away for good
            path = path[taken[-1] + 1:] if now_s > self.visit.due_s + _ENTRY_S else ()
        if path and zones.is_near(path[0], self.visit.radius_m):
            # A box has no path to come along, so it is put down when the robots have gone.
            outside = self.visit.speed_mps and zones.exit_path(path[0], self.visit.radius_m, plan)
            path = (outside[-1], *path) if outside else ()
        if not path:
            self.until_s = now_s + _RETRY_S
        else:
            self.phase, self._behind, self._ahead = Phase.ARRIVING, [path[0]], list(path[1:])
            self._place(path[0], phase(path[-1] - path[0]))

    def _walk(self, dt: float, zones: RobotZones) -> None:
        vector, step_m = self._ahead[0] - self.at, (self.visit.speed_mps or _CARRY_MPS) * dt
        arrives = abs(vector) <= step_m
        end = self._ahead[0] if arrives else self.at + vector * step_m / abs(vector)
        if not zones.allow_step(self.at, end, self.visit.radius_m):
            self._blocked_s += dt
            return
        self._blocked_s = 0.0
        self._place(end, phase(vector))
        if arrives:
            self._behind.append(self._ahead.pop(0))

    def _end_path(self, now_s: float, zones: RobotZones, plan: FloorPlan) -> None:
        """Begin the next phase, at the end of a path or before a robot that stays in the way."""
        is_blocked, self._blocked_s = bool(self._ahead), 0.0
        if self.phase is Phase.ARRIVING:
            if not is_blocked or plan.within(self.at, self.visit.radius_m):
                self.phase, self.until_s = Phase.STAYING, now_s + self.visit.stay_s
            else:
                self.phase, self._ahead = Phase.RETREATING, self._behind[::-1]
        elif self.phase is Phase.LEAVING and is_blocked:
            self.phase, self._ahead = Phase.RETURNING, self._behind[::-1]
        elif zones.is_near(self.at, self.visit.radius_m):
            self._ahead = zones.way_out(self.at, self.visit.radius_m, plan)
            if not self._ahead:
                self.until_s, self._margin_m = now_s + _RETRY_S, _SQUEEZE_M
            if self.phase is Phase.LEAVING:
                self.phase = Phase.RETURNING
        elif self.phase is Phase.RETREATING:
            self.phase, self.until_s, self._margin_m = Phase.EXPECTED, now_s + _RETRY_S, _MARGIN_M
        else:
            self.phase, self.until_s = Phase.GONE, inf

    def _place(self, at: complex, yaw_rad: float) -> None:
        self.at = at
        self.obstacle = Obstacle(at.real, at.imag, self.visit.radius_m, self.visit.kind,
                                 yaw_rad=yaw_rad, visit=self.number)


class OrdinaryDay:
    """All visitors of a world. Replace `plan` when the site changes."""

    def __init__(self, plan: FloorPlan, per_minute: float, seed: int, half_width_m: float):
        """Begin with an empty floor; half_width_m: of the widest robot."""
        self.plan, self.half_width_m = plan, half_width_m
        self.obstacles: Tuple[Obstacle, ...] = ()
        self._rng, self._round_s = Random(f'day {seed}'), 60.0 * ROUND_MINUTES / per_minute
        self._visitors: List[Visitor] = []
        self._drawn, self._drawn_until_s, self._idle_until_s = 0, 0.0, 0.0

    @property
    def standing(self) -> Sequence[Visitor]:
        """Return the visitors that stand in a lane, each until its `until_s`."""
        return [one for one in self._visitors if one.phase is Phase.STAYING and one.visit.stay_s]

    def end(self) -> None:
        """Send everybody away, and let nobody else come."""
        if self._drawn_until_s < inf:
            self._drawn_until_s, self._idle_until_s = inf, 0.0
            for visitor in self._visitors:
                visitor.leave()
            self._update()

    def make_room(self, zones: RobotZones, robot: int) -> None:
        """Let those stand back who are in the zone of a robot that was just set down."""
        for one in self._on_floor():
            if zones.touched_by(one.at, one.visit.radius_m)[robot]:
                one.stand_back(zones, self.plan)
        self._update()

    def step(self, now_s: float, dt: float, robot_zones: Callable[[], RobotZones]) -> None:
        """Move everybody on by `dt` seconds."""
        if now_s < self._idle_until_s:
            return
        if now_s >= self._drawn_until_s:
            self._draw()
        zones = robot_zones()
        for visitor in self._visitors:
            if now_s >= visitor.until_s:
                visitor.step(now_s, dt, zones, self.plan)
        self._update()

    def _on_floor(self) -> List[Visitor]:
        return [one for one in self._visitors if one.phase is not Phase.EXPECTED]

    def _update(self) -> None:
        self._visitors = [one for one in self._visitors if one.phase is not Phase.GONE]
        self.obstacles = tuple(one.obstacle for one in self._on_floor())
        self._idle_until_s = min([self._drawn_until_s, *(one.until_s for one in self._visitors)])

    def _draw(self) -> None:
        """Add the next round, and drop those who have found no room for a whole round."""
        from_s = self._drawn_until_s
        self._visitors = [one for one in self._visitors if one.phase is not Phase.EXPECTED
                          or one.visit.due_s >= from_s - self._round_s]
        for visit in draw_round(self.plan, self._rng, from_s, self._round_s, self.half_width_m):
            self._drawn += 1
            self._visitors.append(Visitor(self._drawn, visit))
        self._drawn_until_s += self._round_s
