# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A site as a world of Gazebo (SDFormat): floor, racks, places, and robots that the simulation moves.

Gazebo goes through all models and links of a world for each model that moves, and through every
part of it in each step. So what stands still is three models, however large the hall, their detail
is in meshes (`visuals/`), and all robots are links of one model (`ROBOTS`), which never moves
itself. A robot is one link without gravity. Its collision shape is a sphere of the footprint's
radius, or a prism of its polygon's convex hull, with its middle as high as all others': so hulls
meet where the footprints meet on the floor. They slide along each other without friction, and the
floor does not touch them.
"""

from functools import lru_cache
from math import pi
from typing import Dict, Iterable, Mapping, NamedTuple, Optional, Sequence, Tuple
import xml.etree.ElementTree as ElementTree

from robot_swarm_orch.config import check
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.wall_boxes import building_boxes
from robot_swarm_orch.sim.gazebo import sdf
from robot_swarm_orch.sim.gazebo.server import ROBOTS
from robot_swarm_orch.sim.gazebo.visuals import palette, props
from robot_swarm_orch.sim.gazebo.visuals.assets import Assets, temporary_assets
from robot_swarm_orch.sim.gazebo.visuals.building import building
from robot_swarm_orch.sim.gazebo.visuals.equipment import equipment
from robot_swarm_orch.sim.gazebo.visuals.layout import Layout
from robot_swarm_orch.sim.gazebo.visuals.markings import lane_markings, place_markings
from robot_swarm_orch.sim.gazebo.visuals.mesh import frame, Mesh
from robot_swarm_orch.sim.gazebo.visuals.racks import rack, RACK_HEIGHT_M, TRANSFER_Z_M
from robot_swarm_orch.sim.gazebo.visuals.robots import appearance_of, RobotVisuals
from robot_swarm_orch.sim.gazebo.visuals.storage import bays_of, shelves
from robot_swarm_orch.sim.gazebo.visuals.window import LIGHT, opening_camera, window
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.description.files import parse_xml
from robot_swarm_orch.site.vehicles.footprints import Polygon
from robot_swarm_orch.site.vehicles.outlines import convex_hull
from robot_swarm_orch.util.error_messages import explained

_RACK_VARIANTS = 5  # of each size, with different stock
_WALL_BOXES_MAX = 200  # more become one mesh: Gazebo takes minutes to load thousands of shapes
_BASE_Z_M = 0.15  # of the main link of a robot on wheels
_PRISM_Z_M, _PRISM_CLEARANCE_M = 0.3, 0.06  # of a hovering prism: its lowest middle, its underside
# Contacts at a prism's upper or lower edge would tip a hovering robot, and nothing would right it.
_NO_TIPPING_KGM2 = 1e9
# A polygon robot, or one with a narrower track, rocks from wheel to wheel at rest unless it has
# this inertia in roll and pitch.
_STEADY_TRACK_M, _ROCKING_KGM2 = 0.55, 100.0
# Who touches whom: two bodies do if their numbers have a bit in common.
_TOUCHES_ALL, _TOUCHES_SOLID, TOUCHES_FLOOR, _TOUCHES_BODIES = 0xFFFB, 0x0003, 0x0002, 0x0001
_TOUCHES_TYRES = 0x0004  # only the floor does: a tyre is a ball, wider than a wheel
_SYSTEMS = (('physics', 'Physics'), ('user-commands', 'UserCommands'),
            ('scene-broadcaster', 'SceneBroadcaster'))


class Wheels(NamedTuple):
    """The two driven wheels of a robot; the inertia is that of turning, motor included."""

    track_m: float
    mass_kg: float
    inertia_kgm2: float
    caster_share: float  # of the weight
    grip: float
    radii_m: Sequence[float]  # left and right


class Hull(NamedTuple):
    """What the physics has to know of a robot; the inertia is that about the vertical."""

    radius_m: float
    mass_kg: float
    inertia_kgm2: float
    polygon: Polygon = ()  # without one, it is round
    wheels: Optional[Wheels] = None  # without any, forces move it


def world_sdf(site: Site, robots: Mapping[str, Sequence[float]], hulls: Mapping[str, Hull],
              step_s: float, walls: Iterable[Sequence[float]] = (), pace: float = 1.0,
              more: str = '', assets: Optional[Assets] = None, has_lidars: bool = False) -> str:
    """
    Return the text of a world file. Without `walls`, it has those of the site's building.

    robots, hulls: pose (x, y, yaw) [m, m, rad] and body by name. step_s: of the physics. walls:
    boxes as middle x, y, yaw, length and width. pace: how much faster than real time Gazebo lets
    time run; 0: it never waits. more: models and systems of your own, as SDF text. assets: where
    the mesh files go; by default they last as long as this process. has_lidars: leave out the
    equipment, which rendered lidars would see although the site does not have it.
    """
    assets = assets or temporary_assets()
    walls = list(walls) or building_boxes(read_building(site).values())
    systems = ''.join(f'<plugin filename="gz-sim-{name}-system" name="gz::sim::systems::{kind}"/>'
                      for name, kind in _SYSTEMS)
    return (
        '<?xml version="1.0"?>\n<sdf version="1.9">\n<world name="hall">\n'
        f'<physics name="steps" type="dart"><max_step_size>{step_s}</max_step_size>'
        f'<real_time_factor>{pace}</real_time_factor>'
        '<dart><collision_detector>bullet</collision_detector></dart></physics>\n'  # the quickest
        f'{systems}\n'
        + LIGHT + window(opening_camera(site, list(robots.values())))
        + _scenery(site, assets, not walls, not has_lidars) + _walls(walls, assets)
        + _robots(site, robots, hulls, assets) + more + '</world>\n</sdf>\n')


def models_of(text: str) -> str:
    """Return the models and systems of an SDF file, as text; ConfigError if it has none."""
    with explained('it is not an SDF file', ElementTree.ParseError):
        root = parse_xml(text)
    parts = [*root.iterfind('./world/plugin'), *root.iterfind('./world/model'),
             *root.iterfind('./model')]
    check(bool(parts), 'it contains no models')
    return ''.join(ElementTree.tostring(part, encoding='unicode') for part in parts)


def thing_sdf(name: str, x: float, y: float, radius: float, height: float, kind: str = 'box',
              yaw: float = 0.0) -> str:
    """Return an obstacle as a model of its own; only robots on wheels collide with it."""
    looks = temporary_assets().mesh(kind, props.obstacle(kind, radius, height))
    return sdf.document(sdf.static_model(name, [
        sdf.collision('body', sdf.cylinder(radius, height), sdf.pose((0.0, 0.0, 0.5 * height)),
                      sdf.surface(TOUCHES_FLOOR)),
        sdf.visual('thing', looks)], sdf.pose((x, y, 0.0), yaw)))


def oil_sdf(spots: Iterable[Sequence[float]], radius: float, grip: float) -> str:
    """Return slippery patches as a model: discs that lie a millimetre high; '' without any."""
    return sdf.static_model('oil', [
        sdf.collision(f'oil{number}', sdf.cylinder(radius, 0.002), sdf.pose((x, y, 0.0)),
                      sdf.surface(TOUCHES_FLOOR | _TOUCHES_TYRES, grip))
        for number, (x, y) in enumerate(spots)])


@lru_cache(maxsize=2)  # a reset needs the same again
def _scenery(site: Site, assets: Assets, has_outer_walls: bool, has_equipment: bool) -> str:
    """Return the models of the floor, the racks and the places."""
    def visuals(shadows: bool, **meshes: Mesh) -> str:
        return ''.join(sdf.visual(name, assets.mesh(name, mesh), shadows=shadows)
                       for name, mesh in meshes.items() if mesh)

    layout, plane = Layout(site), '<plane><normal>0 0 1</normal><size>1 1</size></plane>'
    # Gazebo's physics makes a plane a square of about 2 km, so it must lie below the site. Its
    # offset adds noise to wheel contacts, so it stays at the origin for sites near there.
    x0, y0, x1, y1 = site.bounds
    x, y = (500.0 * round(0.5 * both / 500.0) for both in (x0 + x1, y0 + y1))
    floor = sdf.static_model('floor', [
        sdf.collision('floor_body', plane, sdf.pose((x, y, 0.0)),
                      sdf.surface(TOUCHES_FLOOR | _TOUCHES_TYRES)),
        visuals(False, floor=building(site, has_outer_walls), lanes=lane_markings(layout))])
    return floor + _racks(site, assets, not has_equipment) + sdf.static_model('places', [
        visuals(False, marks=place_markings(layout)),
        visuals(True, equipment=equipment(layout)) if has_equipment else ''])


def _racks(site: Site, assets: Assets, has_lidars: bool) -> str:
    """Return all racks as one model; '' if there are none."""
    meshes: Dict[Tuple[float, float, int], str] = {}
    parts, with_levels = [], {bay.rack for bay in bays_of(site)}
    # A rendered lidar needs a closed base to see what the computed one sees.
    if levels := shelves(site, TRANSFER_Z_M if has_lidars else 0.02):
        parts.append(sdf.visual('levels', assets.mesh('levels', levels)))
    for number, (x0, y0, x1, y1) in enumerate(site.racks.tolist()):
        x, y, size = 0.5 * (x0 + x1), 0.5 * (y0 + y1), (x1 - x0, y1 - y0)
        parts.append(_block(f'rack{number}', (x, y, 0.0, *size)))
        if number in with_levels:
            continue
        key = round(max(size), 2), round(min(size), 2), number % _RACK_VARIANTS
        if key not in meshes:
            meshes[key] = assets.mesh('rack', rack(*key))
        yaw = (0.0 if size[0] >= size[1] else 0.5 * pi) + pi * (number % 2)
        parts.append(sdf.visual(f'rack{number}', meshes[key], sdf.pose((x, y, 0.0), yaw)))
    return sdf.static_model('racks', parts)


def _walls(boxes: Sequence[Sequence[float]], assets: Assets) -> str:
    """Return the walls of a floor plan as one model; '' if there are none."""
    if not boxes:
        return ''
    mesh = Mesh()
    for x, y, yaw, length, width in boxes:
        mesh.box(palette.WALL, (0.0, 0.0, 0.5 * RACK_HEIGHT_M), (length, width, RACK_HEIGHT_M),
                 frame(x, y, 0.0, yaw))
    shape = assets.mesh('walls', mesh)
    bodies = ([sdf.collision('walls_body', shape, sdf.pose((0.0, 0.0, 0.0)),
                             sdf.surface(_TOUCHES_ALL))] if len(boxes) > _WALL_BOXES_MAX
              else [_block(f'wall{number}', box) for number, box in enumerate(boxes)])
    return sdf.static_model('walls', [*bodies, sdf.visual('walls', shape)])


def _block(name: str, box: Sequence[float]) -> str:
    """Return a collision box that reaches to the height of racks and touches everybody."""
    x, y, yaw, length, width = box
    return sdf.collision(f'{name}_body', sdf.box((length, width, RACK_HEIGHT_M)),
                         sdf.pose((x, y, 0.5 * RACK_HEIGHT_M), yaw), sdf.surface(_TOUCHES_ALL))


def _robots(site: Site, robots: Mapping[str, Sequence[float]], hulls: Mapping[str, Hull],
            assets: Assets) -> str:
    """Return the robots: models on wheels, and links of one model that a link holds in place."""
    visuals, models, links = RobotVisuals(assets), [], []
    z_m = max((_PRISM_Z_M if hull.polygon else hull.radius_m for hull in hulls.values()),
              default=0.0)
    for name, pose in robots.items():
        hull = hulls[name]
        looks = visuals.of(appearance_of(site, name, hull.radius_m),
                           _BASE_Z_M if hull.wheels else z_m)
        if hull.wheels:
            models.append(_rolling(name, pose, hull, hull.wheels, looks))
        else:
            links.append(_robot(name, pose, z_m, hull, looks))
    return ''.join(models) + (
        f'<model name="{ROBOTS}" canonical_link="origin"><self_collide>true</self_collide>'
        '<link name="origin"><gravity>false</gravity></link>\n'
        + ''.join(links) + '</model>\n' if links else '')


def _robot(name: str, pose: Sequence[float], z_m: float, hull: Hull, looks: str) -> str:
    """Return a robot that forces move, as a link that hovers at a height."""
    slides = sdf.surface(_TOUCHES_BODIES, 0.0)
    tipping = _NO_TIPPING_KGM2 if hull.polygon else hull.inertia_kgm2
    return (
        f'<link name="{name}">{sdf.pose((*pose[:2], z_m), pose[2])}<gravity>false</gravity>'
        + sdf.inertial(hull.mass_kg, tipping, tipping, hull.inertia_kgm2)
        + (_upright(hull, 2.0 * (z_m - _PRISM_CLEARANCE_M), slides) if hull.polygon
           else sdf.ball('hull_body', (0.0, 0.0, 0.0), hull.radius_m, slides))
        + looks + '</link>\n')


def _upright(hull: Hull, height: float, contact: str) -> str:
    """Return a collision prism or cylinder with its middle at the height of its link."""
    shape, z = ((sdf.prism(convex_hull(hull.polygon), height), -0.5 * height) if hull.polygon
                else (sdf.cylinder(hull.radius_m, height), 0.0))
    return sdf.collision('hull_body', shape, sdf.pose((0.0, 0.0, z)), contact)


def _rolling(name: str, pose: Sequence[float], hull: Hull, wheels: Wheels, looks: str) -> str:
    """
    Return a robot on two driven wheels and a caster that slides, as a model.

    It stands on three points, so that each carries its share however the floor is.
    """
    half, height = 0.5 * wheels.track_m, _BASE_Z_M
    caster = 0.6 * max((x for x, _ in hull.polygon), key=abs, default=hull.radius_m)
    mass, middle = hull.mass_kg - 2.0 * wheels.mass_kg, wheels.caster_share * caster
    inertia = (hull.inertia_kgm2 - mass * middle ** 2
               - 2.0 * (wheels.mass_kg * half ** 2 + 0.55 * wheels.inertia_kgm2))
    tipping = _ROCKING_KGM2 if hull.polygon or wheels.track_m < _STEADY_TRACK_M else inertia
    slides, rolls = sdf.surface(_TOUCHES_SOLID, 0.0), sdf.surface(_TOUCHES_TYRES, wheels.grip)
    parts = [
        f'<link name="base">{sdf.pose((0.0, 0.0, height))}'
        + sdf.inertial(mass, tipping, tipping, inertia, middle) + _upright(hull, 0.2, slides)
        + sdf.ball('caster', (caster, 0.0, 0.05 - height), 0.05, slides) + looks + '</link>']
    across = 0.55 * wheels.inertia_kgm2
    for side, y, size in zip(('left', 'right'), (half, -half), wheels.radii_m):
        parts.append(
            f'<link name="{side}_wheel">{sdf.pose((0.0, y, size))}'
            + sdf.inertial(wheels.mass_kg, across, wheels.inertia_kgm2, across)
            + sdf.ball('tyre', (0.0, 0.0, 0.0), size, rolls)
            + f'</link><joint name="{side}" type="revolute"><parent>base</parent>'
            f'<child>{side}_wheel</child><axis><xyz>0 1 0</xyz></axis></joint>')
    return (f'<model name="{name}">{sdf.pose((*pose[:2], 0.0), pose[2])}{"".join(parts)}'
            '</model>\n')
