# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks, from true positions, that robots stay out of doors and lifts that are not open."""

from collections import Counter
from typing import Iterable, Mapping, Sequence, Set, Tuple

import numpy as np
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.util.proximity import mark_within

Doorway = Tuple[str, np.ndarray, float]
"""A door's name, the points in its doorway (k, 2) [m], and how far it is open, 0 to 1."""

Cabin = Tuple[str, Mapping[str, np.ndarray], str, float]
"""A lift's name, the middle of its cabin at each level [m], where it is, and how far open."""

_IN_IT_M = 0.35
"""Whose middle is nearer than this to that of a cabin is clear of its door [m]."""


class DoorChecker(Checker):
    """Finds bodies that are in a doorway while its door is not all open."""

    def __init__(self, radii_m: np.ndarray):
        """Know the radius of each robot [m]."""
        self._radii = radii_m
        self._openings: Counter[str] = Counter()  # steps for which each door was open

    def feed(self, time_s: float, doors: Iterable[Doorway], robots: Sequence[str], x: np.ndarray,
             y: np.ndarray) -> None:
        """Judge true positions (n,) [m] of robots, given with their names."""
        for name, where, opened in doors:
            if opened >= 1.0:
                self._openings[name] += 1
                continue
            inside = np.zeros(len(x), dtype=bool)
            if not mark_within(where, x, y, self._radii, inside):
                continue
            for index in np.flatnonzero(inside).tolist():
                self.report(time_s, f'{robots[index]} is in the doorway of {name}, which is '
                            f'{100 * opened:.0f} % open', once=(name, index, self._openings[name]))


class LiftChecker(Checker):
    """Finds bodies in the door of a cabin that is not all open there, or in an empty shaft."""

    def __init__(self, radii_m: np.ndarray, pose_error_m: float = 0.0):
        """Know the radius of each robot, and the site's error, for which cabins have room [m]."""
        self._radii, self._in_it_m = radii_m, max(_IN_IT_M, pose_error_m)
        self._told: Set[Tuple[str, str, int]] = set()

    def feed(self, time_s: float, lifts: Iterable[Cabin], robots: Sequence[str], x: np.ndarray,
             y: np.ndarray) -> None:
        """Judge true positions (n,) [m] of robots, given with their names."""
        for name, stops, at, opened in lifts:
            for level, middle in stops.items():
                wrong = np.zeros(len(x), dtype=bool)  # a cabin is no smaller than a robot
                if not (mark_within(middle[None], x, y, 2.0 * self._radii, wrong) or self._told):
                    continue
                away = np.hypot(x - middle[0], y - middle[1])
                if level == at:
                    wrong &= (away >= self._in_it_m) & (opened < 1.0)
                found = {(name, level, index) for index in np.flatnonzero(wrong).tolist()}
                for index in sorted(index for _, _, index in found - self._told):
                    where = (f'the door of {name} at {level}, which is {100 * opened:.0f} % open'
                             if level == at else
                             f'the shaft of {name} at {level}, which is at {at}')
                    self.report(time_s, f'{robots[index]} is in {where}')
                self._told = found | {key for key in self._told if key[:2] != (name, level)}
