# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bases with mass and wheels, moved by MuJoCo: they slip, push one another, and can be pushed.

Motors, wheels and oil are those of `wheels.py`; MuJoCo rolls the wheels on the floor. The same
seed and commands give the same run on the same machine.
"""

import numpy as np

from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.sim.hardware.bodies import wrapped
from robot_swarm_orch.sim.hardware.mujoco_model import AWAY_M, HULL, load_mujoco, model_xml
from robot_swarm_orch.sim.hardware.wheels import WHEEL_RADIUS_M, WheeledBodies

# Longest step of the integration [s].
STEP_S = 0.01
_THINGS = 32  # that may stand about at once
_DOFS = 6     # of each robot: x, y, z, yaw, left wheel, right wheel


class MujocoBodies(WheeledBodies):
    """Bases on wheels; see `bodies.py` for what they offer."""

    def __init__(self, site, config: RobotConfig, options, poses, seed: int, robots):
        """Stand at poses (n, 3) [m, m, rad]; raises NoPhysics where MuJoCo is missing."""
        self._mujoco = mujoco = load_mujoco()
        super().__init__(site, config, options, poses, seed, robots)
        count = len(self.x)
        self._model = mujoco.MjModel.from_xml_string(
            model_xml(site.racks, self._chassis, self._radii, _THINGS, STEP_S))
        self._data = mujoco.MjData(self._model)
        self._q = self._data.qpos.reshape(count, _DOFS)    # views of MuJoCo's own arrays
        self._qv = self._data.qvel.reshape(count, _DOFS)
        self._q[:, [0, 1, 3]] = np.column_stack([self.x, self.y, self.yaw])
        self._find_parts(count)
        for robot in range(count):
            self._set_outline(robot)
        mujoco.mj_forward(self._model, self._data)

    def _find_parts(self, count):
        """Look up where MuJoCo keeps bases, wheels and things."""
        model = self._model
        self._bases = np.array([model.body(f'base{i}').id for i in range(count)], dtype=int)
        self._wheels = np.array([[model.geom(f'{i}{side}').id for side in 'lr']
                                 for i in range(count)], dtype=int).reshape(count, 2)
        self._things = [model.body(f'thing{i}') for i in range(_THINGS)]

    def _set_outline(self, robot):
        """Let the outline of a polygon robot's load collide only while it has one."""
        if self._chassis[robot].footprint is not None:
            load = self._model.geom(f'load{robot}')
            load.contype = load.conaffinity = HULL if self._load_kg[robot] else 0

    # Moving

    def advance(self, dt: float, target_v, target_w):
        """Obey velocities for `dt` seconds; return how far each robot went [m]."""
        parts = max(1, int(np.ceil(dt / STEP_S - 1e-9)))
        step_s = self._model.opt.timestep = dt / parts
        before, turned = self._q[:, :2].copy(), self._q[:, 4:].copy()
        wheels = self._wheels.ravel()
        self._model.geom_friction[wheels, 0] = self._grip(self._data.geom_xpos[wheels, :2])
        for _ in range(parts):
            self._data.ctrl[:] = self._torques(step_s, target_v, target_w,
                                               self._qv[:, 4:]).ravel()
            self._data.xfrc_applied[self._bases, :2] = self._pushed(step_s)
            self._mujoco.mj_step(self._model, self._data)
        if not np.isfinite(self._data.qacc).all():
            raise InvariantError('the physics simulation diverged: a force, a load or the step '
                                 'size is too large for the model')
        self._read(self._q[:, 4:] - turned)
        return np.hypot(*(self._q[:, :2] - before).T)

    def _read(self, rolled):
        """Take over where everybody is; `rolled` is how far the wheels turned, (n, 2) [rad]."""
        self.x, self.y = self._q[:, 0].copy(), self._q[:, 1].copy()
        self.yaw = wrapped(self._q[:, 3])
        c, s = np.cos(self.yaw), np.sin(self.yaw)
        self.v, self.w = self._qv[:, 0] * c + self._qv[:, 1] * s, self._qv[:, 3].copy()
        self._read_wheels(self._qv[:, 4:], rolled)

    # What others do to the robots

    def put(self, robot: int, pose) -> None:
        """Set a robot down elsewhere, at rest; its wheels do not notice."""
        self._q[robot, [0, 1, 3]] = pose.x_m, pose.y_m, pose.yaw_rad
        self._q[robot, 2] = 0.0
        self._qv[robot] = 0.0
        self._set_v[robot] = self._set_w[robot] = 0.0
        self._mujoco.mj_forward(self._model, self._data)
        self._read(np.zeros((len(self.x), 2)))

    def carry(self, masses_kg) -> None:
        """Take loads aboard, low on the base."""
        model = self._model
        for robot in np.flatnonzero(self._load_kg != masses_kg):
            body, more = self._bases[robot], masses_kg[robot] - self._load_kg[robot]
            model.body_mass[body] += more
            model.body_inertia[body] = self._chassis[robot].inertia_kgm2(masses_kg[robot])
            model.body_subtreemass[[0, body]] += more
            self._load_kg[robot] = masses_kg[robot]
            self._set_outline(robot)

    def block(self, circles) -> None:
        """
        Let things stand about, (k, 4) [m]; ConfigError if they are too many.

        What comes to stand where a robot is has no effect until the robot is gone: two bodies in
        one place would be flung apart.
        """
        circles = self._in_the_way(circles)
        if circles == self._circles:
            return
        check(len(circles) <= _THINGS, f'{len(circles)} obstacles are present at once: physics '
              f'mujoco supports at most {_THINGS}')
        model, data = self._model, self._data
        for number, body in enumerate(self._things):
            there = number < len(circles)
            x, y, radius = circles[number][:3] if there else (float(number), 0.0, 0.1)
            data.mocap_pos[body.mocapid[0]] = (x, y, WHEEL_RADIUS_M if there else AWAY_M)
            geom = body.geomadr[0]
            model.geom_size[geom, 0] = model.geom_rbound[geom] = radius
            model.geom_aabb[geom, 3:] = radius
        self._circles = circles
