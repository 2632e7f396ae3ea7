# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads descriptions by name or path, and chooses the one of each robot in a site."""

from functools import lru_cache
import os
from pathlib import Path
from typing import Callable, Optional, Protocol, Set, Union

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.description.files import xml_in
from robot_swarm_orch.site.description.model import Description
from robot_swarm_orch.site.description.outline import fits_into
from robot_swarm_orch.site.description.parts import Polygon
from robot_swarm_orch.site.description.scaling import Scale, scaled_urdf
from robot_swarm_orch.site.description.urdf import parse_urdf
from robot_swarm_orch.util.spelling import did_you_mean

BUNDLED = ('default', 'forklift')
SUFFIXES = ('.urdf', '.xacro', '.xml')
_FOLDER = Path(__file__).resolve().parent
_ELONGATED = 1.7  # length over width, from which a robot is drawn as a forklift
_SCALE_MIN = 0.02
_CAMERA_M = 0.45  # ahead of the center, in the bundled files
_CAMERA_INSET_M = 0.25  # behind the front of a long robot, so that it sees the floor before that
_reported: Set[str] = set()


class _Footprint(Protocol):

    @property
    def empty(self) -> Polygon:
        """Return the body without a load."""


class _Site(Protocol):
    """What is needed of `site.Site`, which itself imports this package."""

    def polygon_of(self, robot: str) -> Optional[_Footprint]:
        """Return the polygon footprint of a robot, None if it is round."""

    def footprint_of(self, robot: str) -> float:
        """Return the largest footprint radius that the robot may have [m]."""

    def description_name_of(self, robot: str) -> str:
        """Return the `description` of the robot's type, '' if there is none."""


def check_name(name: str) -> None:
    """Raise ConfigError unless this is the name of a bundled robot or of a description file."""
    if name not in BUNDLED and not name.lower().endswith(SUFFIXES):
        raise ConfigError(f'unknown robot description {name!r:.200}: use {", ".join(BUNDLED)}, or '
                          'the path of a .urdf or .xacro file' + did_you_mean(name, BUNDLED))


def load_description(name_or_path: Union[str, Path]) -> Description:
    """
    Return a bundled robot ('default', 'forklift'), or the one in a URDF or xacro file.

    xacro evaluates the expressions in a file, so load only files that you trust. Raises
    ConfigError.
    """
    name = str(name_or_path)
    if name in BUNDLED:
        return _bundled(name)
    check_name(name)
    path = Path(os.path.abspath(os.path.expanduser(name)))
    return parse_urdf(xml_in(path), str(path), path.parent)


def description_of(site: _Site, robot_id: str, radius_m: float = 0.0,
                   warn: Optional[Callable[[str], object]] = None) -> Description:
    """
    Return the description of a robot; robots of one type and size share the object.

    A bundled robot is scaled to the polygon of the robot's type, or else to `radius_m`, but not
    beyond the radius that the site allows. A team's own file is never scaled.

    Raises ConfigError if that file is missing or invalid, as it may be on a machine that received
    the site from the fleet. A running node passes `warn`: it is then called with the problem, once
    per process, and a bundled robot is returned.
    """
    name, footprint = site.description_name_of(robot_id), site.polygon_of(robot_id)
    if name and name not in BUNDLED:
        own = _own(name) if os.path.isfile(name) else (
            f'the robot description {name} does not exist on this machine: copy it there, or '
            "correct or remove the robot type's `description` in the site file")
        if isinstance(own, Description):
            return own
        if warn is None:
            raise ConfigError(f'robot {robot_id}: {own}')
        if own not in _reported:
            _reported.add(own)
            warn(f'robot {robot_id} is shown as a bundled robot: {own}')
    if footprint is not None:
        return _in_polygon(name, footprint.empty)
    allowed_m = site.footprint_of(robot_id)
    return _in_circle(name if name in BUNDLED else 'default',
                      min(radius_m or allowed_m, allowed_m))


def camera_forward_m(polygon: Polygon) -> float:
    """Return how far ahead of its center a simulated polygon robot has its camera."""
    front_m = max(x for x, _ in polygon)
    return min(max(_CAMERA_M, front_m - _CAMERA_INSET_M), front_m)


@lru_cache(maxsize=None)
def _bundled(name: str) -> Description:
    return parse_urdf(xml_in(_FOLDER / f'{name}.urdf'), name, _FOLDER)


@lru_cache(maxsize=64)
def _own(path: str) -> Union[Description, str]:
    """Return the description in a file, or what is wrong with it."""
    try:
        return load_description(path)
    except ConfigError as error:
        return str(error)


def _scaled(name: str, scale: Scale, camera_m: float = _CAMERA_M) -> Description:
    if np.allclose((*scale, camera_m / _CAMERA_M), 1.0, rtol=0.0, atol=1e-9):
        return _bundled(name)
    return parse_urdf(scaled_urdf(_bundled(name).urdf, scale, camera_m), name, _FOLDER)


@lru_cache(maxsize=256)
def _in_circle(name: str, radius_m: float) -> Description:
    drawn_for_m = max(_bundled(name).radius_m, RobotConfig.footprint_radius_m)
    factor = max(radius_m / drawn_for_m, _SCALE_MIN)
    return _scaled(name, Scale(factor, factor, factor))


def _extents(polygon: Polygon) -> np.ndarray:
    """Return how far a polygon extends to the front, the rear and its nearer side."""
    x, y = np.array(polygon).T
    return np.array([x.max(), -x.min(), min(y.max(), -y.min())])


@lru_cache(maxsize=256)
def _in_polygon(name: str, polygon: Polygon) -> Description:
    if name not in BUNDLED:
        length_m, width_m = np.ptp(polygon, axis=0)
        name = 'forklift' if length_m >= _ELONGATED * width_m else 'default'
    factors = np.maximum(_extents(polygon) / _extents(_bundled(name).footprint), _SCALE_MIN)
    for _ in range(20):  # where the polygon is not a rectangle, the corners may stick out
        robot = _scaled(name, Scale(*factors.tolist()), camera_forward_m(polygon))
        if fits_into(robot.collisions, polygon):
            break
        factors *= 0.95
    return robot
