# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads URDF and xacro files, and finds the packages and meshes that they name."""

import os
from pathlib import Path
import re
from typing import Optional
from urllib.parse import unquote
from xml.etree.ElementTree import Element, ParseError, TreeBuilder
from xml.parsers import expat

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.missing_packages import pip_install
from robot_swarm_orch.util.text_files import read_text

_COMMENT = re.compile(r'<!--.*?-->', re.DOTALL)
_IGNORED = re.compile(rf'{_COMMENT.pattern}|<\?xml\s.*?\?>', re.DOTALL)


def xml_in(path: Path, kind: str = 'robot description') -> str:
    """Return the text of a URDF or SDF file; xacro is expanded with its default arguments."""
    text = read_text(path, kind)
    is_xacro = path.suffix.lower() == '.xacro' or '<xacro:' in _COMMENT.sub('', text)
    return _expanded(path) if is_xacro else text


def parse_xml(text: str) -> Element:
    """
    Return the root element, parsed as leniently as by ROS and Gazebo; raises ParseError.

    Their parser, TinyXML-2, allows `--` in comments and knows no namespaces: `gz:type` is a plain
    name that needs no declaration.
    """
    builder, parser = TreeBuilder(), expat.ParserCreate()
    parser.StartElementHandler, parser.EndElementHandler = builder.start, builder.end
    parser.CharacterDataHandler = builder.data
    try:  # line numbers stay those of the file
        parser.Parse(_IGNORED.sub(lambda found: '\n' * found[0].count('\n'), text), True)
    except expat.ExpatError as error:
        raise ParseError(str(error)) from error
    return builder.close()


def find_package(name: str, near: Path) -> Optional[Path]:
    """Return a ROS package: one around or beside the folder `near`, else an installed one."""
    for folder in (near, *near.parents):
        for candidate in (folder, folder / name):
            if _package_name(candidate) == name:
                return candidate
    installed = [Path(prefix, 'share', name)
                 for prefix in os.environ.get('AMENT_PREFIX_PATH', '').split(os.pathsep) if prefix]
    copied = [folder for folder in (near, *near.parents) if folder.name == name]
    return next((folder for folder in installed + copied if folder.is_dir()), None)


def find_mesh(uri: str, folder: Path) -> Optional[Path]:
    """Return the file that a description in `folder` names, None if there is none."""
    scheme, _, rest = uri.rpartition('://')
    base: Optional[Path] = folder
    if scheme in ('package', 'model'):
        package, _, rest = rest.partition('/')
        base = find_package(package, folder)
    elif scheme not in ('', 'file'):
        return None
    paths = [base / name for name in (rest, unquote(rest))] if base else []
    return next((Path(os.path.abspath(path)) for path in paths if os.path.isfile(path)), None)


def _package_name(folder: Path) -> str:
    try:
        found = re.search(rb'<name>\s*(\S+?)\s*</name>', (folder / 'package.xml').read_bytes())
    except OSError:
        return ''
    return found[1].decode(errors='replace') if found else ''


def _expanded(path: Path) -> str:
    try:
        import xacro
        import xacro.substitution_args
    except ImportError as error:
        raise ConfigError(f'reading {path} needs xacro: run `{pip_install("xacro")}` or install '
                          'ros-$ROS_DISTRO-xacro, or give an expanded file') from error

    def find(name: str) -> str:
        folder = find_package(name, path.parent)
        if folder is None:
            raise ConfigError(f'the package {name} was not found: source the workspace that has '
                              'it')
        return str(folder)

    from unittest.mock import patch  # loads asyncio, which slows the start of every node

    # xacro has no option for this, and by itself finds only installed packages.
    with patch.object(xacro.substitution_args, '_eval_find', find):
        try:
            return str(xacro.process_file(str(path)).toxml())
        except Exception as error:  # expressions in the file may raise anything
            cause = getattr(error, 'exc', None)
            reason = cause if isinstance(cause, ConfigError) else error
            raise ConfigError(f'xacro cannot expand {path}: {reason}') from error
