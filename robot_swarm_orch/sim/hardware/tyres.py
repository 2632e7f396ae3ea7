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
    mass, inertia = bases.mass_kg[:, None], bases.inertia_kgm2[:, None]
    gives = 1.0 / (1.0 / mass + arm ** 2 / inertia + radii ** 2 / bases.wheel_inertia_kgm2)
    most = bases.holds_n * step_s
    along, across, turning = (speed[:, None] for speed in moving)
    spin = spins
    pushed = np.zeros((2, *spins.shape))  # impulses along and across, of each wheel [N s]
    for _ in range(_ROUNDS):
        wanted = pushed - np.stack([gives * (along + arm * turning - radii * spin),
                                    np.broadcast_to(0.5 * mass * across, spins.shape)])
        wanted *= np.minimum(1.0, most / np.maximum(np.hypot(*wanted), 1e-12))
        more, pushed = wanted - pushed, wanted
        along = along + more[0].sum(axis=1, keepdims=True) / mass
        across = across + more[1].sum(axis=1, keepdims=True) / mass
        turning = turning + (arm * more[0]).sum(axis=1, keepdims=True) / inertia
        spin = spin - radii * more[0] / bases.wheel_inertia_kgm2
        if np.abs(more).max(initial=0.0) < _LITTLE_NS:
            break
    return Moving(along[:, 0], across[:, 0], turning[:, 0]), spin
