# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The appearance of robots, people and dropped objects in simulated camera images."""

from math import cos, dist, sin

import numpy as np

from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.scene_shapes import Stage
from robot_swarm_orch.site.vehicles.outlines import Outline
from robot_swarm_orch.types import Pose

# What people wear over their shirts where robots drive, or anything else.
_VESTS = ((0.95, 0.9, 0.1), (0.95, 0.45, 0.05))
_BAND = (0.8, 0.8, 0.82)
_STRIDE_RAD_PER_M = 4.5  # steps of 0.7 m
DEFAULT_ROBOT = Outline(0.75)
# Of that robot: height of the middle, radius, half height [m], and color.
_LAYERS = ((0.09, 0.62, 0.07, (0.08, 0.08, 0.09)), (0.25, 0.60, 0.09, (0.05, 0.55, 0.55)),
           (0.36, 0.55, 0.02, (0.9, 0.95, 0.95)))


def draw_robot(stage: Stage, pose: Pose, loaded: bool, body: Outline = DEFAULT_ROBOT) -> None:
    """Add a robot of the fleet at its size: a dark skirt, a teal body, a white lamp ring."""
    c, s, yaw = cos(pose.yaw_rad), sin(pose.yaw_rad), pose.yaw_rad
    x, y = pose.x_m, pose.y_m
    long = wide = body.radius_m / DEFAULT_ROBOT.radius_m
    if body.polygon:  # drawn as the rectangle around it
        low, high = np.min(body.polygon, axis=0), np.max(body.polygon, axis=0)
        (ahead, left), (long, wide) = 0.5 * (low + high), 0.5 * (high - low) / _LAYERS[0][1]
        x, y = x + ahead * c - left * s, y + ahead * s + left * c
    for z, radius, half_height, color in _LAYERS:
        if body.polygon:
            stage.box(x, y, z, (radius * long, radius * wide, half_height), color, yaw)
        else:
            stage.disc(x, y, z, radius * long, half_height, color)
    stage.box(x + 0.5 * long * c, y + 0.5 * long * s, 0.45, (0.05, 0.12, 0.1), (0.05, 0.05, 0.05),
              yaw)
    if loaded:
        stage.box(x, y, 0.45, (0.5 * long, 0.4 * wide, 0.07), (0.55, 0.4, 0.22), yaw)
        stage.box(x, y, 0.82, (0.45 * long, 0.38 * wide, 0.3), (0.6, 0.48, 0.3), yaw)


def draw_obstacle(stage: Stage, thing: Obstacle, seed: int) -> None:
    """Add an obstacle; its colours are drawn from its first place, so that they stay."""
    x_m, y_m = thing.walk.start if thing.walk else (thing.x_m, thing.y_m)
    key = [thing.visit] if thing.visit else [int(x_m * 97.0) & 0xffff, int(y_m * 89.0) & 0xffff]
    rng = np.random.default_rng([seed, *key])
    _DRAW[thing.kind](stage, thing, rng)


def _draw_pallet(stage: Stage, thing: Obstacle, rng: np.random.Generator) -> None:
    """Add a wooden pallet: three skids and a deck of boards."""
    wood = rng.uniform(0.45, 0.95) * np.array([0.85, 0.65, 0.4]) \
        if rng.random() < 0.8 else rng.uniform(0.1, 0.8, 3)
    along, across = 0.83 * thing.radius_m, 0.55 * thing.radius_m
    c, s = cos(thing.yaw_rad), sin(thing.yaw_rad)
    for off in (-0.85, 0.0, 0.85):
        stage.box(thing.x_m - off * across * s, thing.y_m + off * across * c, 0.05,
                  (along, 0.12 * across, 0.05), 0.6 * wood, thing.yaw_rad)
    for off in (-0.85, -0.42, 0.0, 0.42, 0.85):
        stage.box(thing.x_m + off * along * c, thing.y_m + off * along * s, 0.122,
                  (0.16 * along, across, 0.022), wood, thing.yaw_rad)


def _draw_forks(stage: Stage, thing: Obstacle, rng: np.random.Generator) -> None:
    """Add the two forks of a stacker that somebody left lowered in the lane."""
    steel = rng.choice([np.array([0.2, 0.2, 0.22]), np.array([0.8, 0.35, 0.05]),
                        np.array([0.55, 0.1, 0.1])]) * rng.uniform(0.7, 1.2)
    steel = np.clip(steel, 0.0, 1.0)
    along, off = 0.92 * thing.radius_m, 0.35 * thing.radius_m
    c, s = cos(thing.yaw_rad), sin(thing.yaw_rad)
    for side in (-off, off):
        stage.box(thing.x_m - side * s, thing.y_m + side * c, 0.03,
                  (along, 0.16 * thing.radius_m, 0.03), steel, thing.yaw_rad)


def _draw_box(stage: Stage, thing: Obstacle, rng: np.random.Generator) -> None:
    """Add a carton or a crate."""
    colour = rng.uniform(0.4, 0.95) * np.array([0.75, 0.58, 0.38]) \
        if rng.random() < 0.6 else rng.uniform(0.05, 0.9, 3)
    half = 0.7 * thing.radius_m
    height = 0.5 * thing.height_m * rng.uniform(0.8, 1.3)
    stage.box(thing.x_m, thing.y_m, height, (half, half * rng.uniform(0.7, 1.0), height),
              colour, thing.yaw_rad)


def _draw_person(stage: Stage, thing: Obstacle, rng: np.random.Generator) -> None:
    """Add somebody who stands, walks or kneels; legs, arms, a vest or a coat, a head."""
    wide, facing = 0.75 * thing.radius_m, np.array([cos(thing.yaw_rad), sin(thing.yaw_rad), 0.0])
    side = np.array([-facing[1], facing[0], 0.0])
    trousers, skin = rng.uniform(0.05, 0.5, 3), rng.uniform(0.3, 0.9) * np.array([1.0, 0.8, 0.7])
    wears_vest, kneels = rng.random() < 0.5, rng.random() < 0.15 and thing.walk is None
    coat = np.array(_VESTS[rng.integers(2)]) if wears_vest else rng.uniform(0.1, 0.95, 3)
    hip = np.array([thing.x_m, thing.y_m, 0.45 if kneels else rng.uniform(0.82, 0.92)])
    chest = hip + (0.0, 0.0, 0.45) + facing * (0.12 if kneels else 0.0)
    stride = rng.uniform(-0.8, 0.8) * thing.radius_m
    if thing.walk is not None:
        walked_m = dist(thing.walk.start, (thing.x_m, thing.y_m))
        stride = 0.8 * thing.radius_m * sin(_STRIDE_RAD_PER_M * walked_m)
    for sign in (-1.0, 1.0):
        foot = hip + sign * (0.5 * wide * side + stride * facing)
        foot[2] = 0.07
        stage.limb(hip + sign * 0.45 * wide * side, foot, 0.07, trousers)
        hand = chest + sign * 1.15 * wide * side + rng.uniform(-0.1, 0.3) * facing
        hand[2] = hip[2] + rng.uniform(-0.1, 0.5)
        stage.limb(chest + sign * wide * side + (0.0, 0.0, 0.1), hand, 0.05, coat)
    stage.egg(0.5 * (hip + chest) + (0.0, 0.0, 0.05), (0.65 * wide, wide, 0.36), coat,
              thing.yaw_rad)
    if wears_vest:
        x, y, z = hip + 0.35 * (chest - hip)
        stage.disc(x, y, z, 0.98 * wide, 0.03, _BAND)
    head = chest + (0.0, 0.0, 0.33)
    stage.egg(head, (0.1, 0.09, 0.13), skin, thing.yaw_rad)
    stage.egg(head + (0.0, 0.0, 0.06), (0.12, 0.11, 0.1), rng.uniform(0.05, 0.95, 3),
              thing.yaw_rad)


def _draw_forklift(stage: Stage, thing: Obstacle, rng: np.random.Generator) -> None:
    """Add a stacker: forks, a body behind them, and a mast."""
    _draw_forks(stage, thing, rng)
    size, yaw, half_height = thing.radius_m, thing.yaw_rad, 0.5 * thing.height_m
    stage.box(thing.x_m - 0.4 * size * cos(yaw), thing.y_m - 0.4 * size * sin(yaw), 0.55,
              (0.4 * size, 0.6 * size, 0.5), _VESTS[1], yaw)
    stage.box(thing.x_m, thing.y_m, half_height, (0.08 * size, 0.45 * size, half_height),
              (0.1, 0.1, 0.1), yaw)


_DRAW = {'pallet': _draw_pallet, 'forks': _draw_forks, 'box': _draw_box, 'person': _draw_person,
         'forklift': _draw_forklift}
