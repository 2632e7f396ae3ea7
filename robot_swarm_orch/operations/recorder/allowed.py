# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The classes and functions that a recording may name.

A recording is untrusted input. It holds no code, but it decides which of these objects the agent
calls, so none of them may reach files, processes, the network or the interpreter.
"""

from enum import Enum
from functools import lru_cache
from importlib import import_module
from types import FunctionType, MethodType
from typing import Any

from robot_swarm_orch.about import PACKAGE
from robot_swarm_orch.errors import RecordingError
from robot_swarm_orch.moved import current_path

CLASS_MODULES = (
    'config', 'domain.bids', 'domain.stops', 'domain.work_history', 'edge', 'routing',
    'site.free_zones', 'site.passing', 'site.vehicles.dock', 'site.vehicles.driving_rules',
    'site.vehicles.footprints', 'site.vehicles.loaded_limits', 'types')
FUNCTION_MODULES = ('edge.free_zones.free_ways', 'edge.free_zones.orca')
DENIED = ('edge.journal:FileJournal', 'edge.site_versions:SiteVersions')
_ENUM_MODULES = ('domain', 'site')
_SINGLE_CLASSES = ('site.versions:Drawing', 'site.model:RobotKind', 'site.model:Place')


@lru_cache(maxsize=None)
def name_of(named: Any) -> str:
    """Return the name of a class or function in a recording; RecordingError if it has none."""
    name = f'{named.__module__.removeprefix(PACKAGE + ".")}:{named.__qualname__}'
    (class_named if isinstance(named, type) else function_named)(name)
    return name


@lru_cache(maxsize=None)
def class_named(name: str) -> Any:
    """Return an allowed class; raises RecordingError."""
    name = _current(name)
    found = _find(name, CLASS_MODULES + _ENUM_MODULES)
    if isinstance(found, type) and name not in DENIED and (
            _is_in(name, CLASS_MODULES) or name in _SINGLE_CLASSES or issubclass(found, Enum)):
        return found
    raise _rejected(name)


def function_named(name: str) -> Any:
    """Return an allowed function; raises RecordingError."""
    return _find(_current(name), FUNCTION_MODULES)


def method_of(owner: Any, name: str) -> Any:
    """Return an allowed bound method; raises RecordingError."""
    if type(owner) in (dict, frozenset) and name == '__contains__':
        return owner.__contains__
    kind, function = name_of(owner.__class__), getattr(type(owner), name, None)
    if (name.startswith('__') or not isinstance(function, FunctionType)
            or not function.__module__.startswith(PACKAGE)):
        raise _rejected(f'{kind}.{name}')
    return MethodType(function, owner)


def _current(name: str) -> str:
    """Return a name from a recording of any release with the module that it has now."""
    module, colon, inner = name.partition(':')
    return current_path(f'{PACKAGE}.{module}').removeprefix(f'{PACKAGE}.') + colon + inner


def _is_in(name: str, modules: tuple) -> bool:
    return '__' not in name and any(name.startswith((f'{one}:', f'{one}.')) for one in modules)


def _find(name: str, modules: tuple) -> Any:
    """Return what a module defines itself; what it only imports does not count."""
    module, _, inner = f'{PACKAGE}.{name}'.partition(':')
    try:
        found = vars(import_module(module)).get(inner) if _is_in(name, modules) else None
    except ImportError:
        found = None
    if [getattr(found, key, None) for key in ('__module__', '__qualname__')] != [module, inner]:
        raise _rejected(name)
    return found


def _rejected(name: str) -> RecordingError:
    return RecordingError(f'{name[:120]!r} is not allowed in a recording')
