# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads a user's SDF, URDF or xacro file as one SDF tree with includes inlined and absolute paths.

`model://` and `package://` are searched in GZ_SIM_RESOURCE_PATH, SDF_PATH, the ROS packages of
AMENT_PREFIX_PATH, and around the file. Fuel URLs are looked up in Gazebo's cache. Nothing is
downloaded.
"""

import os
from pathlib import Path
import re
import shutil
import subprocess
import tempfile
from typing import List, Optional
from urllib.parse import unquote
from xml.etree.ElementTree import Element, ParseError, SubElement, tostring

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site.description.files import find_mesh, parse_xml, xml_in
from robot_swarm_orch.util.error_messages import explained

_INCLUDE_DEPTH_MAX = 16
_TEXTURES = ('albedo_map', 'normal_map', 'roughness_map', 'metalness_map', 'emissive_map',
             'environment_map', 'light_map')
_FILES = ('mesh/uri', 'heightmap/uri', 'skin/filename', 'animation/filename')
_FUEL = re.compile(
    r'https?://[^/]+/[\d.]+/([^/]+)/models/([^/]+)(?:/(\d+|tip))?(?:/files/(.+)|/)?')
_CONVERT_S = 60.0


def read_sdf(path: Path, *kinds: str, depth: int = 0) -> Element:
    """Return the first element of a kind, such as model, in a file; raises ConfigError."""
    check(depth < _INCLUDE_DEPTH_MAX, f'{path} includes itself: remove that <include>')
    if path.is_dir():
        path = _model_file(path)
    root = _xml(path)
    if root.tag == 'robot':
        root = _from_urdf(root, path)
    found = next((child for child in root if child.tag in kinds), None)
    if found is None:
        raise ConfigError(f'{path} contains no <{kinds[0]}>: pass a file that describes one')
    _upgrade(found)
    for element in (element for tags in _FILES for element in found.iterfind(f'.//{tags}')):
        element.text = str(resolve(element.text or '', path))
    for parent in list(found.iter()):
        for texture in [child for child in parent if child.tag in _TEXTURES]:
            texture.text = str(_find(texture.text or '', path) or '')  # Gazebo does without, too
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
    uri = uri.strip()
    if found := _find(uri, source):
        return found
    check(not uri.startswith(('http://', 'https://')), f'{source} refers to {uri}, which is not '
          "in Gazebo's Fuel cache: open the file once with `gz sim`, which downloads its models")
    raise ConfigError(f'{source} refers to {uri}, which was not found: source its workspace, or '
                      'add its parent folder to GZ_SIM_RESOURCE_PATH')


def set_text(parent: Element, path: str, text: object) -> None:
    """Set the text of a descendant such as `a/b`, which is created if it is missing."""
    for tag in path.split('/'):
        child = parent.find(tag)
        parent = SubElement(parent, tag) if child is None else child
    parent.text = str(text)


def _find(uri: str, source: Path) -> Optional[Path]:
    """Return the file or folder that a URI in the file `source` names, None if there is none."""
    uri, folder = uri.strip(), source.absolute().parent
    scheme, _, name = uri.rpartition('://')
    if scheme in ('http', 'https'):
        return _in_fuel_cache(uri)
    bases = _search_path(folder) if scheme in ('model', 'package') else [folder]
    return next((base / name for base in bases if name and os.path.exists(base / name)),
                None) or find_mesh(uri, folder)


def _in_fuel_cache(url: str) -> Optional[Path]:
    """Return a model's folder or file that Gazebo has downloaded; by default the newest."""
    match = _FUEL.fullmatch(url)
    if match is None:
        return None
    owner, name, version, file = (unquote(part or '') for part in match.groups())
    cache = Path(os.environ.get('GZ_FUEL_CACHE_PATH') or Path.home() / '.gz' / 'fuel')
    # Releases of Gazebo differ in case and escaping, and Fuel has had several host names.
    wanted = owner.lower(), name.lower()
    found = [folder for folder in cache.glob('*/*/models/*/*')
             if (unquote(folder.parts[-4]).lower(), unquote(folder.parts[-2]).lower()) == wanted
             and folder.name.isdecimal() and version in ('', 'tip', folder.name)
             and (folder / file).exists()]
    return max(found, key=lambda folder: int(folder.name)) / file if found else None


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
    with explained(f'cannot read {path} as SDF, URDF or xacro', ParseError):
        return parse_xml(xml_in(path, 'Gazebo file'))


def _from_urdf(robot: Element, path: Path) -> Element:
    """Return a URDF as SDF, converted by Gazebo."""
    check(shutil.which('gz') is not None, f"{path} is URDF, which needs Gazebo's command gz: "
          'apt install ros-$ROS_DISTRO-gz-sim-vendor, or pass an SDF file')
    with tempfile.NamedTemporaryFile(suffix='.urdf') as file:
        file.write(tostring(robot))
        file.flush()
        try:
            done = subprocess.run(['gz', 'sdf', '-p', file.name], capture_output=True, text=True,
                                  timeout=_CONVERT_S)
        except (OSError, subprocess.TimeoutExpired) as error:
            raise ConfigError(f'cannot run `gz sdf -p` for {path} ({error}): convert the file '
                              'yourself, and pass the SDF') from error
    sdf = re.search('<sdf.*</sdf>', done.stdout, re.DOTALL)
    if sdf is None:
        said = re.sub(r'\x1b\[[\d;]*m', '', done.stderr or done.stdout)
        raise ConfigError(f'`gz sdf -p` cannot convert {path}; correct what it reports: '
                          f'{" ".join(said.split())[:600]}')
    return parse_xml(sdf[0])


def _model_file(folder: Path) -> Path:
    """Return the newest SDF file of a model's folder."""
    config = folder / 'model.config'
    files = _xml(config).findall('sdf') if config.is_file() else []
    files.sort(key=lambda file: [part.zfill(3) for part in file.get('version', '').split('.')])
    return folder / ((files[-1].text or '').strip() if files else 'model.sdf')


def _included(include: Element, source: Path, depth: int) -> Element:
    """Return the model, light or actor that an <include> stands for."""
    uri = include.findtext('uri', '')
    check(include.get('merge', 'false') in ('false', '0'), f'{source} merges {uri}, which is not '
          'supported: expand the file with `gz sdf -p` first')
    model = read_sdf(resolve(uri, source), 'model', 'light', 'actor', depth=depth + 1)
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
