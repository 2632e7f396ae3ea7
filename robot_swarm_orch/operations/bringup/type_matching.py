# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Makes Fast DDS 3 match topics by the name of their type, as Fast DDS 2 does.

Fast DDS 3 compares the definitions if both sides announce one, so a message that has gained a
field never reaches another release. It is enough that one side announces none. Only an XML profile
can ask for that, so Fast DDS is given a copy of the user's profile with one more property.
"""

from contextlib import contextmanager, ExitStack
import os
from pathlib import Path
import sys
from tempfile import NamedTemporaryFile
import threading
from typing import Iterator, Mapping, Optional
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.bringup.middleware import FAST_DDS, PROFILE_VARIABLES

PROPERTY = 'fastdds.type_propagation'
_BY_NAME = ('registration_only', 'disabled')
_OLD_VARIABLE, _VARIABLE = PROFILE_VARIABLES[FAST_DDS]
# Fast DDS also reads this file in the working directory, unless the variable is 1.
_LOCAL_FILE, _SKIP_LOCAL_FILE = 'DEFAULT_FASTDDS_PROFILES.xml', 'SKIP_DEFAULT_XML_FILE'
_environment_lock = threading.Lock()


@contextmanager
def matching_by_type_name() -> Iterator[None]:
    """
    Wrap the creation of a process's first ROS node, which is when Fast DDS reads its profile.

    A problem is only a warning, because a stop must still reach the robots of this release.
    """
    with _environment_lock, ExitStack() as stack:
        try:
            if _is_fast_dds_3_loaded():
                profile = amended_profile(os.environ)
                copy = stack.enter_context(NamedTemporaryFile(prefix='swarm_', suffix='.xml'))
                Path(copy.name).write_bytes(profile)
                wanted = {_VARIABLE: copy.name, _OLD_VARIABLE: None, _SKIP_LOCAL_FILE: '1'}
                stack.callback(_set_variables, {name: os.environ.get(name) for name in wanted})
                _set_variables(wanted)
        except (ConfigError, OSError) as error:
            print('warning: messages to and from other releases may be lost, including emergency '
                  f'stops: {error}. See "Mixed releases" in '
                  + resolve_pages('docs/how_to/middleware.md'),
                  file=sys.stderr, flush=True)
        yield


def amended_profile(environment: Mapping[str, str]) -> bytes:
    """Return the user's profile, or an empty one, with the property; raise ConfigError."""
    if environment.get('ROS_SECURITY_ENABLE') == 'true':
        raise ConfigError(f'with SROS2, ROS discards the Fast DDS property {PROPERTY}')
    path = _users_profile(environment)
    root = Element('dds') if path is None else _read(path)
    profiles = root if root.tag == 'profiles' else _descend(root, 'profiles')
    for participant in profiles.findall('participant[@is_default_profile="true"]') or [SubElement(
            profiles, 'participant', profile_name='swarm_default', is_default_profile='true')]:
        properties = _descend(participant, 'rtps', 'propertiesPolicy', 'properties')
        value = properties.findtext(f'property[name="{PROPERTY}"]/value')
        if value is None:
            added = SubElement(properties, 'property')
            SubElement(added, 'name').text = PROPERTY
            SubElement(added, 'value').text = _BY_NAME[0]
        elif value not in _BY_NAME:
            raise ConfigError(f'{path} sets {PROPERTY} to {value} instead of {_BY_NAME[0]}')
    return ElementTree.tostring(root)


def _users_profile(environment: Mapping[str, str]) -> Optional[Path]:
    """Return the file that Fast DDS would read, if any."""
    names = [environment.get(name) for name in (_VARIABLE, _OLD_VARIABLE)]
    if environment.get(_SKIP_LOCAL_FILE) != '1' and os.path.isfile(_LOCAL_FILE):
        names.append(_LOCAL_FILE)
    paths = sorted({os.path.realpath(name) for name in names if name})
    if len(paths) > 1:
        raise ConfigError(f'Fast DDS has several profile files ({", ".join(paths)}); use one')
    return Path(paths[0]) if paths else None


def _read(path: Path) -> Element:
    """Return the root of a file without XML namespaces, which Fast DDS does not resolve."""
    try:
        root = ElementTree.fromstring(path.read_bytes().lstrip())
    except (ElementTree.ParseError, LookupError, OSError, ValueError) as error:
        raise ConfigError(f'the Fast DDS profile {path} cannot be read ({error})') from error
    for element in root.iter():
        element.tag = element.tag.rpartition('}')[2]
    return root


def _descend(element: Element, *tags: str) -> Element:
    """Return the element at a path of tags, and create those that are missing."""
    for tag in tags:
        child = element.find(tag)
        element = SubElement(element, tag) if child is None else child
    return element


def _is_fast_dds_3_loaded() -> bool:
    """Return whether ROS has loaded it; the library of Fast DDS 2 is called libfastrtps."""
    return b'/libfastdds.so' in Path('/proc/self/maps').read_bytes()


def _set_variables(values: Mapping[str, Optional[str]]) -> None:
    for name, value in values.items():
        if value is None:
            os.environ.pop(name, None)
        else:
            os.environ[name] = value
