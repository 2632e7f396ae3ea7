# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads a user's SDF, URDF or xacro file as one SDF tree with includes inlined and absolute paths.

`model://` and `package://` are searched in GZ_SIM_RESOURCE_PATH, SDF_PATH, the ROS packages of
AMENT_PREFIX_PATH, and the folders above the file with their `models` folders. Nothing is
downloaded.
"""

import os
from pathlib import Path
import shutil
import subprocess
import tempfile
from typing import List
from xml.etree.ElementTree import Element, fromstring, ParseError, SubElement, tostring

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError

_INCLUDE_DEPTH_MAX = 16
_TEXTURES = ('albedo_map', 'normal_map', 'roughness_map', 'metalness_map', 'emissive_map')


def read_sdf(path: Path, kind: str, depth: int = 0) -> Element:
    """Return the <world> or <model> of a file; ConfigError says what is wrong with it."""
    check(depth < _INCLUDE_DEPTH_MAX, f'{path} includes itself: remove that <include>')
    if path.is_dir():
        path = _model_file(path)
    root = _xml(path)
    if root.tag == 'robot':
        root = _from_urdf(root, path)
    found = root.find(kind)
    if found is None:
        raise ConfigError(f'{path} contains no <{kind}>: pass a file that describes one')
    _upgrade(found)
    for element in (*found.iterfind('.//mesh/uri'), *found.iterfind('.//heightmap/uri'),
                    *(texture for tag in _TEXTURES for texture in found.iter(tag))):
        element.text = str(resolve(element.text or '', path))
    for parent in list(found.iter()):
        for include in parent.findall('include'):
            parent.remove(include)
            parent.append(_included(include, path, depth))
    for plugin in found.iter('plugin'):
        name = plugin.get('filename', '')
        check(not name.startswith('libgazebo_'), f'{path} uses {name}, a plugin of Gazebo '
              'Classic: replace it with a gz-sim system, or remove it')
    return found


def resolve(uri: str, source: Path) -> Path:
    """Return the file or folder that a URI in the file `source` names; ConfigError."""
    scheme, _, name = uri.strip().rpartition('://')
    check(scheme not in ('http', 'https'), f'{source} refers to {uri}, which is not downloaded: '
          'fetch it with `gz fuel download` and refer to it with model://')
    folder = source.resolve().parent
    for base in _search_path(folder) if scheme in ('model', 'package') else [folder]:
        if name and (base / name).exists():
            return base / name
    raise ConfigError(f'{source} refers to {uri}, which was not found: source its workspace, or '
                      'add its parent folder to GZ_SIM_RESOURCE_PATH')


def set_text(parent: Element, path: str, text: object) -> None:
    """Set the text of a descendant such as `a/b`, which is created if it is missing."""
    for tag in path.split('/'):
        child = parent.find(tag)
        parent = SubElement(parent, tag) if child is None else child
    parent.text = str(text)


def _search_path(folder: Path) -> List[Path]:
    """Return the folders in which models and packages are searched."""
    def listed(variable: str) -> List[Path]:
        return [Path(part).absolute() for part in os.environ.get(variable, '').split(os.pathsep)
                if part]

    return [*listed('GZ_SIM_RESOURCE_PATH'), *listed('SDF_PATH'),
            *(prefix / 'share' for prefix in listed('AMENT_PREFIX_PATH')),
            *(above / sub for above in (folder, *folder.parents) for sub in ('', 'models'))]


def _xml(path: Path) -> Element:
    """Return the root element of a file, with xacro expanded."""
    try:
        data = path.read_bytes()
        return fromstring(_expanded(path) if path.suffix == '.xacro' else data.lstrip())
    except (OSError, ParseError) as error:
        raise ConfigError(f'cannot read {path} as SDF, URDF or xacro: {error}') from error


def _expanded(path: Path) -> str:
    """Return a xacro file with its default arguments."""
    try:
        import xacro
    except ImportError as error:
        raise ConfigError(f'{path} needs xacro: apt install ros-$ROS_DISTRO-xacro') from error
    try:
        return str(xacro.process_file(str(path)).toxml())
    except Exception as error:  # xacro passes on whatever an expression in the file raises
        raise ConfigError(f'xacro cannot expand {path}: {error}') from error


def _from_urdf(robot: Element, path: Path) -> Element:
    """Return a URDF as SDF, converted by Gazebo."""
    check(shutil.which('gz') is not None, f"{path} is URDF, which needs Gazebo's command gz: "
          'apt install ros-$ROS_DISTRO-gz-sim-vendor, or pass an SDF file')
    with tempfile.NamedTemporaryFile(suffix='.urdf') as file:
        file.write(tostring(robot))
        file.flush()
        done = subprocess.run(['gz', 'sdf', '-p', file.name], capture_output=True, text=True)
    start = done.stdout.find('<sdf')
    check(start >= 0, f'`gz sdf -p` cannot convert {path}: {done.stderr.strip()[-500:]}')
    return fromstring(done.stdout[start:])


def _model_file(folder: Path) -> Path:
    """Return the newest SDF file of a model's folder."""
    config = folder / 'model.config'
    files = _xml(config).findall('sdf') if config.is_file() else []
    files.sort(key=lambda file: [part.zfill(3) for part in file.get('version', '').split('.')])
    return folder / ((files[-1].text or '').strip() if files else 'model.sdf')


def _included(include: Element, source: Path, depth: int) -> Element:
    """Return the model that an <include> stands for."""
    uri = include.findtext('uri', '')
    check(include.get('merge', 'false') in ('false', '0'), f'{source} merges {uri}, which is not '
          'supported: expand the file with `gz sdf -p` first')
    model = read_sdf(resolve(uri, source), 'model', depth + 1)
    model.set('name', include.findtext('name', model.get('name', '')).strip())
    for child in include:
        if child.tag in ('pose', 'static'):
            model[:] = [own for own in model if own.tag != child.tag]
        if child.tag in ('pose', 'static', 'plugin'):
            model.append(child)
    return model


def _upgrade(root: Element) -> None:
    """Rewrite what SDFormat 1.7 renamed, since the file becomes part of a newer one."""
    for pose in root.iter('pose'):
        if frame := pose.attrib.pop('frame', ''):
            pose.set('relative_to', frame)
    for axis in root.iter('axis'):
        flag, xyz = axis.find('use_parent_model_frame'), axis.find('xyz')
        if flag is not None:
            axis.remove(flag)
            if xyz is not None and (flag.text or '').strip() in ('1', 'true'):
                xyz.set('expressed_in', '__model__')
