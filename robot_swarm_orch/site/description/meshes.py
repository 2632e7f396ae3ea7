# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the vertices of collision meshes: STL, Wavefront OBJ and COLLADA."""

from math import radians
from pathlib import Path
import re
from typing import Dict, Iterator
import xml.etree.ElementTree as ElementTree

import numpy as np
from robot_swarm_orch.errors import ConfigError
from scipy.spatial.transform import Rotation

BYTES_MAX = 100_000_000
_TRIANGLE = np.dtype([('normal', '<f4', 3), ('corners', '<f4', (3, 3)), ('attribute', '<u2')])


def vertices_of(mesh: str) -> np.ndarray:
    """Return the vertices (n, 3) in a file, not scaled; raises ConfigError."""
    path = Path(mesh)
    reader = {'.stl': _stl, '.obj': _obj, '.dae': _collada}.get(path.suffix.lower())
    if reader is None:
        raise ConfigError(f'the collision mesh {mesh} is not STL, OBJ or DAE: convert it')
    if not path.is_file():
        raise ConfigError(f'the collision mesh {mesh} was not found: correct the path, source '
                          'the workspace that has it')
    try:
        if path.stat().st_size > BYTES_MAX:
            raise ValueError(f'it is larger than {BYTES_MAX // 10 ** 6} MB')
        vertices = reader(path.read_bytes())
        if not vertices.size or not np.isfinite(vertices).all():
            raise ValueError('it has no valid vertices')
    except (OSError, ValueError, LookupError, RecursionError, ElementTree.ParseError) as error:
        raise ConfigError(f'cannot read the collision mesh {mesh} ({error}): export it again as '
                          'a simple STL file') from error
    return vertices


def _stl(data: bytes) -> np.ndarray:
    # Binary files may begin with "solid" too, so the length decides.
    count = int.from_bytes(data[80:84], 'little')
    if count and len(data) >= 84 + count * _TRIANGLE.itemsize:
        return np.frombuffer(data, _TRIANGLE, count, 84)['corners'].reshape(-1, 3).astype(float)
    if b'endsolid' not in data.lower():
        raise ValueError('it is incomplete, or not STL')
    return _lines(b'vertex', data.lower())


def _obj(data: bytes) -> np.ndarray:
    return _lines(b'v', data.removeprefix(b'\xef\xbb\xbf'))


def _lines(keyword: bytes, data: bytes) -> np.ndarray:
    rows = re.findall(rb'(?m)^[ \t]*' + keyword + rb'[ \t]+(\S+)[ \t]+(\S+)[ \t]+(\S+)', data)
    return np.array(rows, dtype=float).reshape(-1, 3)


def _collada(data: bytes) -> np.ndarray:
    """Apply the unit and the scene's transforms. As in RViz and Gazebo, up_axis is ignored."""
    root = ElementTree.fromstring(data)
    for element in root.iter():
        element.tag = element.tag.rpartition('}')[2]
    by_url = {f'#{element.get("id")}': element for element in root.iterfind('.//*[@id]')}
    unit = root.find('asset/unit')
    meters = 1.0 if unit is None else float(unit.get('meter', 1.0))
    parts = [part for scene in root.iter('visual_scene')
             for part in _placed(scene, np.eye(4), by_url)]
    return meters * np.vstack([np.empty((0, 3)), *parts])


def _placed(node: ElementTree.Element, pose: np.ndarray, by_url: Dict[str, ElementTree.Element]
            ) -> Iterator[np.ndarray]:
    for child in node:
        if child.tag in ('matrix', 'translate', 'rotate', 'scale'):
            pose = pose @ _transform(child.tag, _numbers(child))
        elif child.tag in ('lookat', 'skew', 'instance_controller'):
            raise ValueError(f'<{child.tag}> is not supported')
    for child in node:
        if child.tag == 'node':
            yield from _placed(child, pose, by_url)
        elif child.tag == 'instance_node':
            yield from _placed(by_url[child.attrib['url']], pose, by_url)
        elif child.tag == 'instance_geometry':
            geometry = by_url[child.attrib['url']]
            for positions in geometry.iterfind('.//vertices/input[@semantic="POSITION"]'):
                for array in by_url[positions.attrib['source']].iter('float_array'):
                    yield _numbers(array).reshape(-1, 3) @ pose[:3, :3].T + pose[:3, 3]


def _numbers(element: ElementTree.Element) -> np.ndarray:
    return np.array((element.text or '').split(), dtype=float)


def _transform(kind: str, values: np.ndarray) -> np.ndarray:
    matrix = np.eye(4)
    if kind == 'matrix':
        return values.reshape(4, 4)
    if kind == 'translate':
        matrix[:3, 3] = values
    elif kind == 'scale':
        matrix[:3, :3] = np.diag(values)
    elif values[:3].any():
        axis = values[:3] / np.linalg.norm(values[:3])
        matrix[:3, :3] = Rotation.from_rotvec(radians(values[3]) * axis).as_matrix()
    return matrix
