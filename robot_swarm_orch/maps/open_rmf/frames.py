# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts the coordinates of each level to meters in one frame.

Pixels are scaled by the mean of a level's measurements, and y is flipped. A level that shares two
fiducials with the reference level is instead fitted onto that one. Longitude and latitude are
projected onto the tangent plane at the south-west corner of the map.
"""

from math import cos, dist, radians, sin, sqrt
from statistics import mean
from typing import Callable, Dict, List, Mapping, Optional, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.graph.rules import Point
from robot_swarm_orch.maps.open_rmf.document import Level

Frame = Callable[[Point], Point]

_EQUATOR_M, _ECCENTRICITY_SQUARED = 6378137.0, 6.69437999014e-3  # WGS 84
_RESIDUAL_NOTED_M = 0.1


def frames_of(levels: Mapping[str, Level], system: str, reference: str,
              is_scaled: bool) -> Tuple[Dict[str, Frame], List[str]]:
    """Return the conversion of each level, and remarks; is_scaled: the user gives a scale."""
    if system == 'cartesian_meters':
        return dict.fromkeys(levels, _similarity(1.0, 0.0, False)), []
    if system == 'wgs84':
        return _projected(levels)
    need(system == 'reference_image', f'coordinate_system {system!r} is not supported: use '
         'reference_image, cartesian_meters or wgs84')
    frames = {reference: _measured(levels[reference], is_scaled)}
    remarks = []
    for name, level in levels.items():
        if name == reference:
            continue
        pairs = [(point, frames[reference](levels[reference].fiducials[mark]))
                 for mark, point in level.fiducials.items() if mark in levels[reference].fiducials]
        fitted = _fitted(pairs)
        frames[name] = fitted or _measured(level, is_scaled)
        residual_m = max((dist(frames[name](pixel), at) for pixel, at in pairs), default=0.0)
        if fitted is None:
            remarks.append(f'level {name} is not aligned with {reference}: they share fewer than '
                           'two fiducials')
        elif residual_m > _RESIDUAL_NOTED_M:
            remarks.append(f'the fiducials of level {name} are up to {residual_m:.2f} m off those '
                           f'of {reference}: check them')
    return frames, remarks


def _similarity(factor: complex, shift: complex, is_image: bool = True) -> Frame:
    def convert(point: Point) -> Point:
        result = factor * complex(point[0], -point[1] if is_image else point[1]) + shift
        return result.real, result.imag
    return convert


def _measured(level: Level, is_scaled: bool) -> Frame:
    scales = []
    for start, end, parameters in level.edges('measurements'):
        pixels = dist(level.vertices[start].point, level.vertices[end].point)
        need(pixels > 0.0 and parameters.number('distance') > 0.0,
             f'{parameters.where}: it needs two different points and a distance above 0')
        scales.append(parameters.number('distance') / pixels)
    if not scales and not is_scaled and level.content.get('lanes'):
        raise SiteError(f'{level.where} has no scale: add a measurement in the traffic editor, or '
                        'pass --transform 0,0,0,METERS_PER_PIXEL')
    return _similarity(mean(scales or [1.0]), 0.0)


def _fitted(pairs: List[Tuple[Point, Point]]) -> Optional[Frame]:
    """Return the least-squares similarity from pixels to meters; None without two points."""
    if len({pixel for pixel, _ in pairs}) < 2:
        return None
    pixels = [complex(x, -y) for (x, y), _ in pairs]
    meters = [complex(*point) for _, point in pairs]
    from_centre, to_centre = sum(pixels) / len(pairs), sum(meters) / len(pairs)
    factor = sum((to - to_centre) * (at - from_centre).conjugate()
                 for at, to in zip(pixels, meters)) / sum(
                     abs(at - from_centre) ** 2 for at in pixels)
    return _similarity(factor, to_centre - factor * from_centre)


def _projected(levels: Mapping[str, Level]) -> Tuple[Dict[str, Frame], List[str]]:
    points = [vertex.point for level in levels.values() for vertex in level.vertices]
    need(bool(points) and all(abs(east) <= 180.0 and abs(north) < 90.0 for east, north in points),
         'with coordinate_system wgs84, vertices must be longitude and latitude in degrees')
    west, south = (min(values) for values in zip(*points))
    flattening = 1.0 - _ECCENTRICITY_SQUARED * sin(radians(south)) ** 2
    east_m = _EQUATOR_M / sqrt(flattening) * cos(radians(south))
    north_m = _EQUATOR_M * (1.0 - _ECCENTRICITY_SQUARED) / flattening ** 1.5

    def convert(point: Point) -> Point:
        return east_m * radians(point[0] - west), north_m * radians(point[1] - south)
    return dict.fromkeys(levels, convert), [
        f'coordinates are meters east and north of longitude {west:.7f}, latitude {south:.7f}, '
        'not those of generate_crs: pass --transform for another map frame']
