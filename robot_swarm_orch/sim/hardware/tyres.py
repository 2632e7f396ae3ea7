# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tire model: the forces between two driven wheels and the floor, for all bases at once.

A wheel touches the floor in one point. As long as the floor takes it, that point does not slide:
neither along the heading, where the wheel rolls, nor across it. What the floor takes is friction
times the weight on the wheel, in whichever direction (a disc, as Coulomb has it); beyond that the
wheel slips. The forces that follow are found by letting both wheels correct what slides, a few
times over: each takes what is its own along the heading, and half of what both share across it.
"""

from typing import NamedTuple, Tuple

import numpy as np
from robot_swarm_orch.util.compiled import compiled, each

# How often wheels correct what slides, unless they have little left to correct [N s].
_ROUNDS, _LITTLE_NS = 6, 1e-6


class Moving(NamedTuple):
    """Speeds of bases (n,) along and across their headings [m/s], and yaw rates [rad/s]."""

    along: np.ndarray
    across: np.ndarray
    turning: np.ndarray


class Bases(NamedTuple):
    """What wheels have to move: (n,) but for what each wheel has of its own, (n, 2)."""

    mass_kg: np.ndarray
    inertia_kgm2: np.ndarray
    half_track_m: np.ndarray
    wheel_inertia_kgm2: float
    radii_m: np.ndarray
    holds_n: np.ndarray  # the most that the floor takes of each wheel


_SIDES = np.array([-1.0, 1.0])  # left, right


def roll(bases: Bases, moving: Moving, spins: np.ndarray, step_s: float
         ) -> Tuple[Moving, np.ndarray]:
    """
    Return how bases and wheels (n, 2) [rad/s] move once the floor has had its say for a step.

    What they are given is how they would move without a floor: motors and pushes included.
    """
    arm, radii = bases.half_track_m[:, None] * _SIDES, bases.radii_m
    gives = 1.0 / (1.0 / bases.mass_kg[:, None] + arm ** 2 / bases.inertia_kgm2[:, None]
                   + radii ** 2 / bases.wheel_inertia_kgm2)
    speeds, spins = np.array(moving), spins.copy()
    pushed, more = np.zeros((2, 2, *spins.shape))  # impulses along and across [N s]
    most = np.ascontiguousarray(bases.holds_n * step_s)
    for _ in range(_ROUNDS):
        _correct(bases.mass_kg, bases.inertia_kgm2, bases.wheel_inertia_kgm2, arm, radii, gives,
                 most, speeds, spins, pushed, more)
        if np.abs(more).max(initial=0.0) < _LITTLE_NS:
            break
    return Moving(*speeds), spins


@compiled
def _correct(mass: np.ndarray, inertia: np.ndarray, wheel_inertia: float, arm: np.ndarray,
             radii: np.ndarray, gives: np.ndarray, most: np.ndarray, speeds: np.ndarray,
             spins: np.ndarray, pushed: np.ndarray, more: np.ndarray) -> None:
    """Let each wheel correct what slides, in place; `more` gets what that adds to `pushed`."""
    for i in each(len(mass)):
        for side in range(2):
            along = pushed[0, i, side] - gives[i, side] * (
                speeds[0, i] + arm[i, side] * speeds[2, i] - radii[i, side] * spins[i, side])
            across = pushed[1, i, side] - 0.5 * mass[i] * speeds[1, i]
            share = np.minimum(1.0, most[i, side] / np.maximum(np.hypot(along, across), 1e-12))
            along, across = along * share, across * share
            more[0, i, side] = along - pushed[0, i, side]
            more[1, i, side] = across - pushed[1, i, side]
            pushed[0, i, side], pushed[1, i, side] = along, across
            spins[i, side] -= radii[i, side] * more[0, i, side] / wheel_inertia
        speeds[0, i] += (more[0, i, 0] + more[0, i, 1]) / mass[i]
        speeds[1, i] += (more[1, i, 0] + more[1, i, 1]) / mass[i]
        speeds[2, i] += (arm[i, 0] * more[0, i, 0] + arm[i, 1] * more[0, i, 1]) / inertia[i]
