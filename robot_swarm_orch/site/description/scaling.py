# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Scales a bundled robot to another footprint.

Length and width follow the footprint. Heights, the wheels' radius and the mass stay, as in the
simulated base; only very small robots get lower. The sensor frames are not scaled: they are where
the simulated sensors are.
"""

from typing import Iterable, NamedTuple
import xml.etree.ElementTree as ElementTree
from xml.etree.ElementTree import Element

import numpy as np
from robot_swarm_orch.site.description.urdf import numbers_of

_FULL_HEIGHT_FROM = 1.0 / 3.0  # of the horizontal scale


class Scale(NamedTuple):
    """Factors for what is ahead of, behind and beside the center of rotation."""

    front: float
    rear: float
    side: float

    @property
    def height(self) -> float:
        """Return the vertical factor."""
        return min(1.0, min(self) / _FULL_HEIGHT_FROM)

    def along(self, x_m: float) -> float:
        """Return where a position along the robot moves to."""
        return x_m * (self.front if x_m > 0.0 else self.rear)


def scaled_urdf(urdf: str, scale: Scale, camera_m: float) -> str:
    """Return the text of a bundled robot at another size, with its camera so far ahead."""
    robot = ElementTree.fromstring(urdf)
    for joint in robot.iterfind('joint'):
        if joint.get('name') == 'camera_joint':
            _set(joint, 'origin', 'xyz', (camera_m, *numbers_of(joint, 'origin', 'xyz', 3)[1:]))
        elif joint.get('name') != 'laser_joint':
            _move(joint, scale)
        if joint.find('limit') is not None:
            _set(joint, 'limit', 'upper', [numbers_of(joint, 'limit', 'upper', 1)[0]
                                           * scale.height])
    for part in (*robot.iterfind('link/visual'), *robot.iterfind('link/collision')):
        _resize(part, scale)
    for inertial in robot.iterfind('link/inertial'):
        _move(inertial, scale)
        _scale_inertia(inertial, scale)
    return ElementTree.tostring(robot, encoding='unicode')


def _set(parent: Element, tag: str, key: str, values: Iterable[float]) -> None:
    for element in parent.iterfind(tag):
        element.set(key, ' '.join(f'{value:.9g}' for value in values))


def _move(part: Element, scale: Scale) -> None:
    x, y, z = numbers_of(part, 'origin', 'xyz', 3)
    _set(part, 'origin', 'xyz', (scale.along(x), y * scale.side, z * scale.height))


def _resize(part: Element, scale: Scale) -> None:
    x, y, z = numbers_of(part, 'origin', 'xyz', 3)
    _move(part, scale)
    box, cylinder, sphere = 'geometry/box', 'geometry/cylinder', 'geometry/sphere'
    if part.find(box) is not None:
        length, width, height = numbers_of(part, box, 'size', 3)
        back, front = scale.along(x - 0.5 * length), scale.along(x + 0.5 * length)
        _set(part, box, 'size', (front - back, width * scale.side, height * scale.height))
        _set(part, 'origin', 'xyz', (0.5 * (back + front), y * scale.side, z * scale.height))
    elif part.find(sphere) is not None:
        _set(part, sphere, 'radius', [numbers_of(part, sphere, 'radius', 1)[0] * scale.height])
    else:
        is_wheel = any(numbers_of(part, 'origin', 'rpy', 3, '0 0 0'))
        across = min(scale.side, scale.along(x) / x) if x else min(scale)
        factors = (scale.height, scale.side) if is_wheel else (across, scale.height)
        for key, factor in zip(('radius', 'length'), factors):
            _set(part, cylinder, key, [numbers_of(part, cylinder, key, 1)[0] * factor])


def _scale_inertia(inertial: Element, scale: Scale) -> None:
    keys = 'ixx', 'iyy', 'izz'
    moments = np.array([numbers_of(inertial, 'inertia', key, 1)[0] for key in keys])
    factors = np.array([0.5 * (scale.front + scale.rear), scale.side, scale.height])
    spread = (0.5 * moments.sum() - moments) * factors ** 2  # the integrals of x^2, y^2 and z^2
    for key, moment in zip(keys, spread.sum() - spread):
        _set(inertial, 'inertia', key, [moment])
