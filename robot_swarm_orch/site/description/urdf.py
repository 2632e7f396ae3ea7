# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses URDF into a `Description`."""

from math import isfinite
from pathlib import Path
from typing import Dict, List, Optional, Tuple
import xml.etree.ElementTree as ElementTree
from xml.etree.ElementTree import Element

import numpy as np
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.description.files import find_mesh, parse_xml
from robot_swarm_orch.site.description.model import Description
from robot_swarm_orch.site.description.parts import Color, Joint, Vector, Visual
from robot_swarm_orch.site.description.poses import matrix_of, rpy_of, xyz_of
from robot_swarm_orch.util.error_messages import located

_JOINT_KINDS = ('fixed', 'continuous', 'revolute', 'prismatic', 'floating', 'planar')
_GRAY: Color = (0.7, 0.7, 0.7, 1.0)


def parse_urdf(text: str, source: str, folder: Path) -> Description:
    """Return the description; `source` names it in errors, and meshes are sought from `folder`."""
    try:
        return _description(parse_xml(text), source, folder)
    except ElementTree.ParseError as error:
        raise ConfigError(f'the robot description {source} is not valid XML: {error}') from error
    except ConfigError as error:
        raise ConfigError(f'the robot description {source}: {error}') from error


def numbers_of(parent: Element, tag: str, key: str, count: int, default: str = ''
               ) -> Tuple[float, ...]:
    """Return the numbers in an attribute of the child `tag`; raises ConfigError."""
    element = parent.find(tag)
    text = default if element is None else element.get(key, default)
    try:
        values = tuple(map(float, text.split()))
    except ValueError:
        values = ()
    if len(values) != count or not all(map(isfinite, values)):
        amount = 'a number' if count == 1 else f'{count} numbers separated by spaces'
        raise ConfigError(f'{key} of <{tag}> is {text!r:.80}: it must be {amount}')
    return values


def _description(robot: Element, source: str, folder: Path) -> Description:
    if robot.tag != 'robot':
        raise ConfigError(f'its root element is <{robot.tag}>: give a URDF file, with <robot>')
    for mesh in robot.iterfind('link/*/geometry/mesh'):
        if path := find_mesh(mesh.get('filename', ''), folder):
            mesh.set('filename', f'file://{path}')
    links = {link.get('name', ''): link for link in robot.findall('link')}
    if not links or '' in links or len(links) < len(robot.findall('link')):
        raise ConfigError('it needs at least one <link>, and each link a name of its own')
    root, joints = _tree(list(links), [_joint(joint) for joint in robot.findall('joint')])
    poses = {root: np.eye(4)}
    for joint in joints:
        poses[joint.child] = poses[joint.parent] @ matrix_of(joint.xyz, joint.rpy)
    base = next(name for name in ('base_footprint', 'base_link', root) if name in links)
    materials = {material.get('name'): material for material in robot.iter('material')
                 if material.find('color') is not None}
    shapes: Dict[str, List[Visual]] = {'visual': [], 'collision': []}
    mass_kg = 0.0
    for name, link in links.items():
        pose = np.linalg.inv(poses[base]) @ poses[name]
        with located(f'link {name}'):
            mass_kg += numbers_of(link, 'inertial/mass', 'value', 1, '0')[0]
            for tag, found in shapes.items():
                found += [_shape(part, name, f'{name}_{tag}_{index}', pose, materials)
                          for index, part in enumerate(link.findall(tag))]
    urdf = '<?xml version="1.0"?>\n' + ElementTree.tostring(robot, encoding='unicode')
    return Description(robot.get('name', 'robot'), source, urdf, root, base, joints,
                       tuple(shapes['visual']), tuple(shapes['collision']), mass_kg)


def _vector(parent: Element, tag: str, key: str, default: str = '0 0 0') -> Vector:
    x, y, z = numbers_of(parent, tag, key, 3, default)
    return x, y, z


def _joint(joint: Element) -> Joint:
    name, kind = joint.get('name', ''), joint.get('type', '')
    parent, child = joint.find('parent'), joint.find('child')
    with located(f'joint {name}'):
        if kind not in _JOINT_KINDS:
            raise ConfigError(f'its type is {kind!r}: use one of {", ".join(_JOINT_KINDS)}')
        if parent is None or child is None:
            raise ConfigError('it needs <parent link="..."/> and <child link="..."/>')
        return Joint(name, kind, parent.get('link', ''), child.get('link', ''),
                     _vector(joint, 'origin', 'xyz'), _vector(joint, 'origin', 'rpy'),
                     _vector(joint, 'axis', 'xyz', '1 0 0'),
                     numbers_of(joint, 'limit', 'lower', 1, '0')[0],
                     numbers_of(joint, 'limit', 'upper', 1, '0')[0])


def _tree(links: List[str], joints: List[Joint]) -> Tuple[str, Tuple[Joint, ...]]:
    """Return the root link, and the joints with parents before their children."""
    below: Dict[str, List[Joint]] = {link: [] for link in links}
    for joint in joints:
        for link in (joint.parent, joint.child):
            if link not in below:
                raise ConfigError(f'joint {joint.name} names the link {link!r}, which does not '
                                  'exist: add the link, or correct the name')
        below[joint.parent].append(joint)
    roots = sorted(set(links) - {joint.child for joint in joints})
    if len(roots) > 1:
        raise ConfigError(f'the links {", ".join(roots[:8])} have no parent: connect all but one '
                          'by joints')
    ordered = list(below[roots[0]]) if roots and len(joints) == len(links) - 1 else []
    for joint in ordered:  # grows meanwhile
        ordered += below[joint.child]
    if len(ordered) != len(joints):
        raise ConfigError('its joints form a loop: give each link but the root exactly one parent')
    return roots[0], tuple(ordered)


def _shape(part: Element, link: str, default_name: str, link_pose: np.ndarray,
           materials: Dict[Optional[str], Element]) -> Visual:
    geometry = part.find('geometry')
    if geometry is None or not len(geometry):
        raise ConfigError(f'a <{part.tag}> has no geometry: add one, or remove it')
    shape = geometry[0].tag
    size: Tuple[float, ...]
    if shape == 'box':
        size = numbers_of(geometry, shape, 'size', 3)
    elif shape == 'mesh':
        size = numbers_of(geometry, shape, 'scale', 3, '1 1 1')
    elif shape in ('cylinder', 'sphere'):
        size = numbers_of(geometry, shape, 'radius', 1) + (
            numbers_of(geometry, shape, 'length', 1) if shape == 'cylinder' else ())
    else:
        raise ConfigError(f'<{shape}> is not supported: use box, cylinder, sphere or mesh')
    if shape != 'mesh' and min(size) < 0.0:
        raise ConfigError(f'a <{shape}> has the size {size}: it must not be negative')
    material = part.find('material')
    if material is not None and material.find('color') is None:
        material = materials.get(material.get('name'))
    pose = link_pose @ matrix_of(_vector(part, 'origin', 'xyz'), _vector(part, 'origin', 'rpy'))
    return Visual(link, part.get('name') or default_name, shape, size, xyz_of(pose), rpy_of(pose),
                  _GRAY if material is None else numbers_of(material, 'color', 'rgba', 4),
                  geometry[0].get('filename', '').removeprefix('file://'))
