# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds objects from a table of `capture.py`, using only what `allowed.py` permits."""

from collections import deque
from functools import lru_cache
from random import Random
from typing import Any, Callable, Dict, Mapping

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.track.corners import Corners, corners_of
from robot_swarm_orch.edge.track.roadmap import Roadmap, roadmap_of
from robot_swarm_orch.errors import RecordingError
from robot_swarm_orch.operations.recorder.allowed import class_named, function_named, method_of
from robot_swarm_orch.operations.recorder.capture import (
    MAPPINGS, NUMERIC_KINDS, parts_of, Row, Table)
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import STANDSTILL
from robot_swarm_orch.util.bounded_dict import BoundedDict


def restore(table: Table, robot: str, outside: Mapping[str, object] = {},
            adjust: Callable[[Any], Any] = lambda value: value) -> Any:
    """
    Return the root of a robot's table; raises RecordingError.

    outside: stand-ins for the objects that were only named. adjust: may replace each instance.
    """
    builders: Dict[str, Callable[..., Any]] = {
        **_BUILDERS, 'outside': outside.__getitem__,
        'planner': lambda site, config: planner_of(site, config).for_robot(robot)}
    try:
        return _Restore(table, builders, adjust).value([0])
    except (ArithmeticError, AttributeError, LookupError, RecursionError, TypeError,
            ValueError) as error:
        raise RecordingError(f'its state cannot be restored: {error}') from error


@lru_cache(maxsize=8)
def planner_of(site: Site, config: RobotConfig) -> Planner:
    """Return a planner; its routes do not depend on what it was asked before."""
    return Planner(site, config)


def _array(dtype: str, data: bytes, *shape: int) -> np.ndarray:
    if np.dtype(dtype).kind not in NUMERIC_KINDS:
        raise RecordingError(f'an array of {dtype!r} is not allowed in a recording')
    return np.frombuffer(data, dtype).reshape(shape).copy()


def _bounded(items: dict, size: int) -> BoundedDict:
    made: BoundedDict = BoundedDict(size)
    made.update(items)
    return made


def _record(name: str, *items: Any) -> tuple:
    """Return a named tuple; fields that a later release has added get their defaults."""
    kind = class_named(name)
    added = getattr(kind, '_fields', ())[len(items):]
    return tuple.__new__(kind, (*items, *(kind._field_defaults[field] for field in added)))


def _method(owner: Any, name: str) -> Any:
    """Return a bound method, or what has replaced it since release 0.3.0."""
    if isinstance(owner, Limiter) and name == '_depth':
        return owner.low_obstacle_rule()
    return method_of(owner, name)


def _random(state: tuple) -> Random:
    generator = Random(0)
    generator.setstate(state)
    return generator


_BUILDERS: Dict[str, Callable[..., Any]] = {
    'tuple': lambda *items: items,
    'set': lambda *items: set(items),
    'frozenset': lambda *items: frozenset(items),
    'record': _record,
    'enum': lambda name, member: class_named(name).__members__[member],
    'bounded': _bounded,
    'complex': complex,
    'array': _array,
    'number': lambda dtype, data: _array(dtype, data)[()],
    'memoryview': lambda array, form: memoryview(array).cast(form),
    'random': _random,
    'function': function_named,
    'method': _method,
    'same': lambda value: value,
    'standstill': lambda: STANDSTILL,
    'part': lambda site, name: parts_of(site)[name],
    'roadmap': roadmap_of,
    'corners': corners_of,
    'edge': Roadmap.edge,
    'corner': Corners.at,
}


class _Restore:
    """One pass over a table. Mutable values exist before their content, which closes cycles."""

    def __init__(self, table: Table, builders: Mapping[str, Callable[..., Any]],
                 adjust: Callable[[Any], Any]):
        self._table, self._builders, self._adjust = table, builders, adjust
        self._made: Dict[int, Any] = {}

    def value(self, argument: Any) -> Any:
        if type(argument) is not list:
            return argument
        index, = argument
        if index not in self._made:
            self._build(index, self._table[index][0], self._table[index][1:])
        return self._made[index]

    def _build(self, index: int, tag: str, arguments: Row) -> None:
        made, values = self._made, map(self.value, arguments)
        if tag == 'object':
            made[index] = object.__new__(class_named(next(values)))
            for name, value in zip(next(values).split(), values, strict=True):
                if name.startswith('__'):
                    raise RecordingError(f'{name[:120]!r} is not allowed in a recording')
                object.__setattr__(made[index], name, value)
            made[index] = self._adjust(made[index])
        elif tag in ('list', 'deque'):
            made[index] = [] if tag == 'list' else deque(maxlen=next(values))
            made[index].extend(values)
        elif tag in MAPPINGS:
            made[index] = MAPPINGS[tag]()
            items = list(values)
            made[index].update(dict(zip(items, items[len(items) // 2:])))
        else:
            made.setdefault(index, self._builders[tag](*values))
