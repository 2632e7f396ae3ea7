# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The rigid transform from a vehicle's map to site coordinates, and its fit to pairs of points.

Points are complex numbers here, so a rotation is a product. There is no scale: VDA 5050 positions
are in meters, and a scaled map would also distort speeds, footprints and deviations.
"""

from cmath import phase, rect
from dataclasses import dataclass
from math import sqrt
from typing import NamedTuple, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import Pose

# Points that are all nearer than this to one line fit their mirror image as well [m].
_OFF_LINE_M = 0.25
# A mirror, a scale or an outlier is blamed if it leaves no more than this share of the residual.
_EXPLAINS = 0.3
_UNITS = {'millimeters': 0.001, 'centimeters': 0.01, 'inches': 0.0254, 'feet': 0.3048}


@dataclass(frozen=True)
class MapTransform:
    """Where the origin of a vehicle's map lies on the site, and how far its x axis is turned."""

    x_m: float = 0.0
    y_m: float = 0.0
    yaw_rad: float = 0.0

    def to_site(self, pose: Pose) -> Pose:
        """Return a pose on the vehicle's map in site coordinates."""
        point = complex(pose.x_m, pose.y_m) * rect(1.0, self.yaw_rad) + complex(self.x_m, self.y_m)
        return Pose(point.real, point.imag, _turned(pose.yaw_rad, self.yaw_rad))

    def to_vehicle(self, pose: Pose) -> Pose:
        """Return a pose in site coordinates on the vehicle's map."""
        point = complex(pose.x_m - self.x_m, pose.y_m - self.y_m) * rect(1.0, -self.yaw_rad)
        return Pose(point.real, point.imag, _turned(pose.yaw_rad, -self.yaw_rad))


def _turned(yaw_rad: float, by_rad: float) -> float:
    return wrap_rad(yaw_rad + by_rad) if by_rad else yaw_rad


class PointPair(NamedTuple):
    """One spot on the floor in both frames [m]; name: what messages call it."""

    name: str
    site: complex
    vehicle: complex


@dataclass(frozen=True)
class Fit:
    """A least-squares transform, and how far it leaves each pair apart [m]."""

    transform: MapTransform
    pairs: Tuple[PointPair, ...]
    residuals_m: Tuple[float, ...]

    @property
    def rms_m(self) -> float:
        """Return the root mean square of the residuals."""
        return sqrt(sum(one ** 2 for one in self.residuals_m) / len(self.pairs))

    def expected_error_m(self, point: complex) -> float:
        """Return the standard error of the transform at a site point; it grows with distance."""
        count = len(self.pairs)
        center = sum(pair.site for pair in self.pairs) / count
        spread = sum(abs(pair.site - center) ** 2 for pair in self.pairs)
        variance = sum(one ** 2 for one in self.residuals_m) / (2 * count - 3)
        return sqrt(variance * (2.0 / count + abs(point - center) ** 2 / spread))


def fit_transform(pairs: Sequence[PointPair], allowed_m: float) -> Fit:
    """Return the best transform; ConfigError names the cause of a residual above `allowed_m`."""
    check(len(pairs) >= 3, f'at least 3 pairs of points are needed, not {len(pairs)}: measure '
          'spots that are far apart and not on one line')
    check(_off_line_m([pair.site for pair in pairs]) >= _OFF_LINE_M,
          'the site points lie on one line, so a mirrored map would go unnoticed: add a point at '
          'least 1 m to the side')
    check(len({pair.vehicle for pair in pairs}) > 1,
          'all vehicle points are the same: note the position that the vehicle reports at each '
          'spot')
    factor, shift, residuals_m = _solve(pairs)
    if max(residuals_m) > allowed_m:
        raise ConfigError(f'the residual is {max(residuals_m):.3f} m, but only {allowed_m:.3f} m '
                          f'fit the pose error. {_cause(pairs, allowed_m)}')
    return Fit(MapTransform(shift.real, shift.imag, phase(factor)), tuple(pairs), residuals_m)


def _solve(pairs: Sequence[PointPair],
           scales: bool = False) -> Tuple[complex, complex, Tuple[float, ...]]:
    """Return factor and shift of the best `site = factor * vehicle + shift`, and the residuals."""
    site = sum(pair.site for pair in pairs) / len(pairs)
    vehicle = sum(pair.vehicle for pair in pairs) / len(pairs)
    product = sum((pair.site - site) * (pair.vehicle - vehicle).conjugate() for pair in pairs)
    spread = sum(abs(pair.vehicle - vehicle) ** 2 for pair in pairs)
    factor = product / spread if scales and spread else rect(1.0, phase(product))
    shift = site - factor * vehicle
    return factor, shift, tuple(abs(factor * pair.vehicle + shift - pair.site) for pair in pairs)


def _off_line_m(points: Sequence[complex]) -> float:
    """Return the largest distance of some points from the line that fits them best."""
    center = sum(points) / len(points)
    axis = rect(1.0, 0.5 * phase(sum((point - center) ** 2 for point in points)))
    return max(abs(((point - center) / axis).imag) for point in points)


def _cause(pairs: Sequence[PointPair], allowed_m: float) -> str:
    """Return why pairs do not fit, and what to do."""
    residuals_m = _solve(pairs)[2]
    explained_m = _EXPLAINS * max(residuals_m)
    outlier = _outlier(pairs, min(allowed_m, explained_m))
    if outlier:
        return outlier
    factor, _, scaled_m = _solve(pairs, scales=True)
    mirrored = [pair._replace(vehicle=pair.vehicle.conjugate()) for pair in pairs]
    if max(_solve(mirrored, scales=True)[2]) < _EXPLAINS * max(scaled_m):
        return ('The vehicle points are a mirror image of the site points: check for swapped x '
                'and y, swapped pairs, or a y axis that points down as in an image')
    if max(scaled_m) < explained_m and abs(factor):
        return _wrong_scale(abs(factor))
    worst = pairs[residuals_m.index(max(residuals_m))]
    return (f'The pair {worst.name} is off most, but does not explain it alone: measure again '
            "with more points, correct the vehicle's map, or raise the site's pose_error_m")


def _outlier(pairs: Sequence[PointPair], within_m: float) -> str:
    """Return which single pair keeps the others from fitting, '' if there is none."""
    if len(pairs) < 4:
        return ''
    fits = [_solve([*pairs[:index], *pairs[index + 1:]]) for index in range(len(pairs))]
    (factor, shift, others_m), pair = min(zip(fits, pairs), key=lambda one: max(one[0][2]))
    others = [other.site for other in pairs if other is not pair]
    if max(others_m) > within_m or _off_line_m(others) < _OFF_LINE_M:
        return ''
    off_m = abs(factor * pair.vehicle + shift - pair.site)
    return (f'The pair {pair.name} is an outlier, {off_m:.3f} m off, while the others fit within '
            f'{max(others_m):.3f} m: measure it again, or remove it')


def _wrong_scale(scale: float) -> str:
    """Return the advice for vehicle points of which one unit is `scale` meters on the site."""
    unit = next((name for name, size in _UNITS.items() if abs(scale / size - 1.0) < 0.03), '')
    if unit:
        return f'The vehicle points seem to be in {unit}: give them in meters'
    return (f"The scale is wrong, 1 m on the vehicle's map is {scale:.4g} m on the site: correct "
            "the resolution of the vehicle's map, or the site's coordinates")
