# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reports a lidar's mount, and measures it if a bag has no transform for it.

This is hand-eye calibration in the plane. If the base moves by a and turns by r, and a lidar at t
with the direction u moves by b in its own frame, then a = u b + (1 - r) t, in complex numbers.
"""

from cmath import phase
from dataclasses import replace
from math import degrees, inf
from typing import Tuple

import numpy as np
from robot_swarm_orch.edge.ranging.model import Mount
from robot_swarm_orch.operations.commissioning.motion_checks import (
    motion_between, motion_steps, sample)
from robot_swarm_orch.operations.commissioning.recording import Lidar, Recording
from robot_swarm_orch.operations.commissioning.report import Report
from robot_swarm_orch.types import Pose

_STEPS_MIN = 3  # of driving, and of turning
_STEP_M, _STEP_RAD = 0.2, 0.2
_ERROR_MAX_M = 0.02  # standard error of a position that is written


def check_mount(lidar: Lidar, recording: Recording, report: Report) -> None:
    """Add the finding on where a lidar is."""
    name, last = lidar.stream.name, lidar.scans[-1]
    if lidar.is_mounted:
        mount = Mount(last.mount.x_m, last.mount.y_m, last.mount.yaw_rad, last.is_upside_down)
        return report.ok('mount', f'the lidar on {name} is {_described(mount)}')
    mount, is_measured = _measure(replace(recording, scans=lidar.scans))
    lidar.scans[:] = [scan._replace(mount=Pose(*mount[:3]), is_upside_down=mount.upside_down)
                      for scan in lidar.scans]
    (lidar.settings if is_measured else lidar.assumed).update(from_tf=False, **mount._asdict())
    if is_measured:
        return report.warn(
            'mount', f'no transform for {name}; by its motion, the lidar is {_described(mount)}',
            'verify that with a ruler; if the robot has TF, record /tf_static and check again')
    return report.warn(
        'mount', f'no transform for {name}; this check assumes a lidar {_described(mount)}',
        'the edge node will need TF: record /tf_static, or more driving and turning')


def _described(mount: Mount) -> str:
    return (f'at ({mount.x_m:.2f}, {mount.y_m:.2f}), turned by {round(degrees(mount.yaw_rad))} '
            'degrees' + ', upside down' * mount.upside_down)


def _measure(recording: Recording) -> Tuple[Mount, bool]:
    """Return the best estimate of the mount, and whether the motion determines all of it."""
    base, own, base_rad, own_rad = _motions(recording).T
    is_turn = np.abs(base_rad) > 0.5 * _STEP_RAD
    has_turned = is_turn.sum() >= _STEPS_MIN
    is_flipped = bool(has_turned and np.median((base_rad * own_rad).real[is_turn]) < 0.0)
    if np.count_nonzero(np.abs(base) > 0.5 * _STEP_M) < _STEPS_MIN:
        return Mount(upside_down=is_flipped), False
    rows = np.column_stack((own, 1.0 - np.exp(1j * own_rad)))[:, :1 + has_turned]
    rows, weights = rows.conj() if is_flipped else rows, np.ones(len(rows))
    for _ in range(8):  # wrong matches lose their weight
        found = np.linalg.lstsq(rows * weights[:, None], base * weights, rcond=None)[0]
        errors_m = np.abs(rows @ found - base)
        weights = 1.0 / np.hypot(1.0, errors_m / _ERROR_MAX_M)
    # Driving in one circle cannot tell the direction from the position.
    weakest = np.linalg.svd(rows * weights[:, None], compute_uv=False)[-1]
    error_m = np.median(errors_m) / max(weakest, 1e-9) if has_turned else inf
    is_measured = bool(error_m < _ERROR_MAX_M and abs(abs(found[0]) - 1.0) < 0.2)
    at = complex(found[1]) if is_measured else 0j
    x_m, y_m, yaw_rad = (round(one, 2) + 0.0 for one in (at.real, at.imag, phase(found[0])))
    return Mount(x_m, y_m, yaw_rad, is_flipped), is_measured


def _motions(recording: Recording) -> np.ndarray:
    """Return rows of the base's and the lidar's translation, and of their rotations."""
    rows = []
    for before, after, moved in sample(list(motion_steps(recording, _STEP_M, _STEP_RAD)), 60):
        matches = (motion_between(recording, before, after, Pose(0.0, 0.0, yaw_rad))
                   for yaw_rad in (moved.yaw_rad, -moved.yaw_rad))
        if best := max(filter(None, matches), key=lambda match: match.share, default=None):
            rows.append((complex(moved.x_m, moved.y_m), complex(best.pose.x_m, best.pose.y_m),
                         moved.yaw_rad, best.pose.yaw_rad))
    return np.array(rows, complex).reshape(-1, 4)
