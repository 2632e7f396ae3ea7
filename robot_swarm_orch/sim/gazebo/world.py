# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A site as a world of Gazebo (SDFormat): floor, racks, places, and robots that the simulation moves.

Gazebo goes through all models and links of a world for each model that moves, and through every
part of it in each step. So what stands still is three models, however large the hall, all places
of a kind are one shape, and all robots are links of one model (`ROBOTS`), which never moves
itself. A robot is one link without gravity. Its collision shape is a sphere of the
footprint's radius with its middle as high as all others': so hulls meet where the circles of the
footprints meet on the floor, and nothing ever tips. They slide along each other without friction,
and the floor does not touch them.
"""

from typing import Iterable, Mapping, NamedTuple, Optional, Sequence, Tuple
import xml.etree.ElementTree as ElementTree

import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.gazebo.server import ROBOTS
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.viz.roadmap import PLACES
from robot_swarm_orch.viz.shapes import Color, IDLE, INK, WARNING, WHITE
from scipy.spatial import cKDTree

RACK_HEIGHT_M = 3.0
_MARGIN_M = 2.0  # of the floor, around the site
_FLOOR: Color = (0.78, 0.79, 0.80, 1.0)
_RACK: Color = (0.33, 0.42, 0.55, 1.0)
_WALL: Color = (0.60, 0.58, 0.55, 1.0)
# Who touches whom: two bodies do if their numbers have a bit in common.
_TOUCHES_ALL, _TOUCHES_SOLID, _TOUCHES_FLOOR, _TOUCHES_BODIES = 0xFFFF, 0x0003, 0x0002, 0x0001
_SYSTEMS = (('physics', 'Physics'), ('user-commands', 'UserCommands'),
            ('scene-broadcaster', 'SceneBroadcaster'))


class Wheels(NamedTuple):
    """The two driven wheels of robots; the inertia is that of turning, motor included."""

    track_m: float
    mass_kg: float
    inertia_kgm2: float
    caster_share: float  # of the weight
    grip: float
    radii_m: Mapping[str, Sequence[float]]  # left and right, by robot


class Hull(NamedTuple):
    """What the physics has to know of a robot; the inertia is that about the vertical."""

    radius_m: float
    mass_kg: float
    inertia_kgm2: float
    wheels: Optional[Wheels] = None  # without any, forces move it


def world_sdf(site: Site, robots: Mapping[str, Sequence[float]], hull: Hull, step_s: float,
              walls: Iterable[Sequence[float]] = (), pace: float = 1.0, more: str = '') -> str:
    """
    Return the text of a world file.

    robots: pose (x, y, yaw) [m, m, rad] by name. step_s: of the physics. walls: boxes as middle x,
    y, yaw, length and width. pace: how much faster than real time Gazebo lets time run; 0: it
    never waits. more: models and systems of your own, as SDF text.
    """
    systems = ''.join(f'<plugin filename="gz-sim-{name}-system" name="gz::sim::systems::{kind}"/>'
                      for name, kind in _SYSTEMS)
    return (
        '<?xml version="1.0"?>\n<sdf version="1.9">\n<world name="hall">\n'
        f'<physics name="steps" type="dart"><max_step_size>{step_s}</max_step_size>'
        f'<real_time_factor>{pace}</real_time_factor>'
        '<dart><collision_detector>bullet</collision_detector></dart></physics>\n'  # the quickest
        f'{systems}\n'
        '<scene><ambient>0.6 0.6 0.6 1</ambient><background>0.9 0.92 0.94 1</background>'
        '<grid>false</grid><shadows>false</shadows></scene>\n'
        '<light name="sun" type="directional"><cast_shadows>false</cast_shadows>'
        '<diffuse>0.7 0.7 0.7 1</diffuse><specular>0.1 0.1 0.1 1</specular>'
        '<direction>-0.4 0.3 -0.9</direction></light>\n'
        + _floor(site) + _racks(site) + _walls(walls) + _places(site)
        + _robots(robots, hull) + more + '</world>\n</sdf>\n')


def models_of(text: str) -> str:
    """Return the models and systems of an SDF file, as text; ConfigError if it has none."""
    try:
        root = ElementTree.fromstring(text)
    except ElementTree.ParseError as error:
        raise ConfigError(f'it is not an SDF file: {error}') from error
    parts = [*root.iterfind('./world/plugin'), *root.iterfind('./world/model'),
             *root.iterfind('./model')]
    check(bool(parts), 'it contains no models')
    return ''.join(ElementTree.tostring(part, encoding='unicode') for part in parts)


def thing_sdf(name: str, x: float, y: float, radius: float, height: float) -> str:
    """Return something that stands about, as a model of its own; robots of the site pass it."""
    shape, middle = _cylinder(radius, height), (0.0, 0.0, 0.5 * height)
    return (f'<sdf version="1.9"><model name="{name}"><static>true</static>{_at((x, y, 0.0))}'
            f'<link name="base"><collision name="body">{_at(middle)}<geometry>{shape}</geometry>'
            f'{_touches(_TOUCHES_FLOOR)}</collision>{_visual("thing", shape, middle, WARNING)}'
            '</link></model></sdf>')


def oil_sdf(spots: Iterable[Sequence[float]], radius: float, grip: float) -> str:
    """Return slippery patches as a model: discs that lie a millimetre high; '' without any."""
    return _still('oil', [
        f'<collision name="oil{number}">{_at((x, y, 0.0))}<geometry>{_cylinder(radius, 0.002)}'
        f'</geometry>{_touches(_TOUCHES_FLOOR, grip)}</collision>'
        for number, (x, y) in enumerate(spots)])


def _floor(site: Site) -> str:
    """Return the floor, which carries other people's robots."""
    x0, y0, x1, y1 = site.bounds
    size = x1 - x0 + 2.0 * _MARGIN_M, y1 - y0 + 2.0 * _MARGIN_M, 0.02
    middle = 0.5 * (x0 + x1), 0.5 * (y0 + y1), -0.01
    plane = '<plane><normal>0 0 1</normal><size>1 1</size></plane>'
    return _still('floor', [
        f'<collision name="floor_body"><geometry>{plane}</geometry>{_touches(_TOUCHES_FLOOR)}'
        '</collision>', _visual('floor', _box(size), middle, _FLOOR)])


def _racks(site: Site) -> str:
    """Return all racks as one model; '' if there are none."""
    return _still('racks', [
        _block(f'rack{number}', (0.5 * (x0 + x1), 0.5 * (y0 + y1), 0.0, x1 - x0, y1 - y0), _RACK)
        for number, (x0, y0, x1, y1) in enumerate(site.racks.tolist())])


def _walls(boxes: Iterable[Sequence[float]]) -> str:
    """Return the walls of a floor plan as one model; '' if there are none."""
    return _still('walls', [_block(f'wall{number}', box, _WALL)
                            for number, box in enumerate(boxes)])


def _block(name: str, box: Sequence[float], color: Color) -> str:
    """Return a box that reaches to the height of racks and touches everybody."""
    x, y, yaw, length, width = box
    shape, middle = _box((length, width, RACK_HEIGHT_M)), (x, y, 0.5 * RACK_HEIGHT_M)
    return (f'<collision name="{name}_body">{_at(middle, yaw)}<geometry>{shape}</geometry>'
            f'{_touches(_TOUCHES_ALL)}</collision>' + _visual(name, shape, middle, color, yaw))


def _places(site: Site) -> str:
    """Return stations, chargers and the other places as marks on the floor; '' without any."""
    parts = []
    for kind in PlaceKind:
        nodes = {site.places[name].node for name in site.names_of(kind)}
        if nodes:
            width_m, color, _ = PLACES[kind]
            marks = _squares(site.xy[sorted(nodes)], width_m)
            parts.append(_visual(kind.name.lower(), marks, (0.0, 0.0, 0.0), (*color[:3], 1.0)))
    return _still('places', parts)


def _robots(robots: Mapping[str, Sequence[float]], hull: Hull) -> str:
    """Return all robots, as one model that a link holds where it is; '' without any."""
    if hull.wheels:
        return ''.join(_rolling(name, pose, hull, hull.wheels) for name, pose in robots.items())
    return (f'<model name="{ROBOTS}" canonical_link="origin"><self_collide>true</self_collide>'
            '<link name="origin"><gravity>false</gravity></link>\n'
            + ''.join(_robot(name, pose, hull) for name, pose in robots.items())
            + '</model>\n' if robots else '')


def _robot(name: str, pose: Sequence[float], hull: Hull) -> str:
    """Return a robot that forces move, as a link."""
    radius, mass, inertia, _ = hull
    return (
        f'<link name="{name}">{_at((*pose[:2], radius), pose[2])}<gravity>false</gravity>'
        + _weight(mass, inertia, inertia) + _ball('hull_body', (0.0, 0.0, 0.0), radius,
                                                  _touches(_TOUCHES_BODIES))
        + _looks(radius, radius) + '</link>\n')


def _rolling(name: str, pose: Sequence[float], hull: Hull, wheels: Wheels) -> str:
    """
    Return a robot on two driven wheels and a caster that slides, as a model.

    It stands on three points, so that each carries its share however the floor is.
    """
    radius, half, height = hull.radius_m, 0.5 * wheels.track_m, 0.15
    caster = 0.6 * radius
    mass, middle = hull.mass_kg - 2.0 * wheels.mass_kg, wheels.caster_share * caster
    inertia = (hull.inertia_kgm2 - mass * middle ** 2
               - 2.0 * (wheels.mass_kg * half ** 2 + 0.55 * wheels.inertia_kgm2))
    slides, rolls = _touches(_TOUCHES_SOLID, 0.0), _touches(_TOUCHES_SOLID, wheels.grip)
    parts = [
        f'<link name="base">{_at((0.0, 0.0, height))}' + _weight(mass, inertia, inertia, middle)
        + f'<collision name="hull_body"><geometry>{_cylinder(radius, 0.2)}</geometry>{slides}'
        '</collision>' + _ball('caster', (caster, 0.0, 0.05 - height), 0.05, slides)
        + _looks(radius, height) + '</link>']
    for side, y, size in zip(('left', 'right'), (half, -half), wheels.radii_m[name]):
        parts.append(
            f'<link name="{side}_wheel">{_at((0.0, y, size))}'
            + _weight(wheels.mass_kg, 0.55 * wheels.inertia_kgm2, wheels.inertia_kgm2)
            + _ball('tyre', (0.0, 0.0, 0.0), size, rolls)
            + f'</link><joint name="{side}" type="revolute"><parent>base</parent>'
            f'<child>{side}_wheel</child><axis><xyz>0 1 0</xyz></axis></joint>')
    return f'<model name="{name}">{_at((*pose[:2], 0.0), pose[2])}{"".join(parts)}</model>\n'


def _looks(radius: float, height: float) -> str:
    """Return what one sees of a robot: hull, a lid in its state's colour, its load, its nose."""
    def part(kind: str, shape: str, at: Tuple[float, float, float], color: Color) -> str:
        return _visual(kind, shape, (at[0], at[1], at[2] - height), color)

    return (
        part('hull', _cylinder(radius, 0.25), (0.0, 0.0, 0.175), INK)
        + part('lid', _cylinder(0.9 * radius, 0.04), (0.0, 0.0, 0.32), IDLE)
        + part('load', _box((radius, radius, 0.3)), (-0.1 * radius, 0.0, 0.47), INK)
        + part('nose', _box((0.3 * radius, 0.2 * radius, 0.05)), (0.75 * radius, 0.0, 0.33),
               WHITE))


# The words of SDFormat

def _still(name: str, parts: Iterable[str]) -> str:
    """Return a model that never moves; '' without parts."""
    inside = ''.join(parts)
    return (f'<model name="{name}"><static>true</static><link name="parts">{inside}</link>'
            '</model>\n' if inside else '')


def _visual(name: str, shape: str, middle: Sequence[float], color: Color, yaw: float = 0.0
            ) -> str:
    """Return something to look at."""
    words = ' '.join(f'{part:g}' for part in color)
    return (f'<visual name="{name}">{_at(middle, yaw)}<geometry>{shape}</geometry><material>'
            f'<ambient>{words}</ambient><diffuse>{words}</diffuse></material></visual>')


def _at(middle: Sequence[float], yaw: float = 0.0) -> str:
    """Return a pose."""
    return f'<pose>{" ".join(f"{part:.6g}" for part in (*middle, 0.0, 0.0, yaw))}</pose>'


def _box(size: Sequence[float]) -> str:
    """Return a box."""
    return f'<box><size>{" ".join(f"{part:.6g}" for part in size)}</size></box>'


def _squares(middles: np.ndarray, width: float) -> str:
    """Return flat squares as one shape; they are smaller where they would touch each other."""
    if len(middles) > 1:
        width = min(width, 0.9 * cKDTree(middles).query(middles, 2, p=np.inf)[0][:, 1].min())
    corners = 0.5 * width * np.array([(-1, -1), (1, -1), (1, 1), (-1, 1), (-1, -1)])
    return ''.join(
        '<polyline>' + ''.join(f'<point>{x:.6g} {y:.6g}</point>' for x, y in middle + corners)
        + '<height>0.02</height></polyline>' for middle in middles)


def _cylinder(radius: float, length: float) -> str:
    """Return an upright cylinder."""
    return f'<cylinder><radius>{radius:.6g}</radius><length>{length}</length></cylinder>'


def _weight(mass: float, aside: float, turning: float, middle: float = 0.0) -> str:
    """Return an inertial, so far ahead [m]: about the axis y as given, else `aside` [kg m^2]."""
    return (f'<inertial>{_at((middle, 0.0, 0.0))}<mass>{mass}</mass><inertia>'
            f'<ixx>{aside:.6g}</ixx><iyy>{turning:.6g}</iyy><izz>{aside:.6g}</izz>'
            '</inertia></inertial>')


def _ball(name: str, middle: Sequence[float], radius: float, surface: str) -> str:
    """Return a sphere that touches."""
    return (f'<collision name="{name}">{_at(middle)}<geometry><sphere><radius>{radius:.6g}'
            f'</radius></sphere></geometry>{surface}</collision>')


def _touches(bits: int, grip: Optional[float] = None) -> str:
    """Return a surface with a friction, and whom it touches."""
    if bits == _TOUCHES_BODIES:
        grip = 0.0
    friction = ('' if grip is None
                else f'<friction><ode><mu>{grip}</mu><mu2>{grip}</mu2></ode></friction>')
    return (f'<surface>{friction}<contact><collide_bitmask>{bits}</collide_bitmask></contact>'
            '</surface>')
