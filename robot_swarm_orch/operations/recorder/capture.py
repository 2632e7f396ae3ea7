# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Copies a graph of objects into a table of plain data; `restore.py` is the inverse.

Each row is a tag and its arguments. An argument is a scalar, bytes, a site, or `[n]` for the value
of row n, so shared objects and cycles stay as they are. Row 0 is the root.

What follows from the site alone (planner, roadmap, edges, corners) is named, not copied. So the
cost of a checkpoint does not grow with the caches of a robot that has run for days.
"""

from collections import Counter, deque, OrderedDict
from enum import Enum
from functools import lru_cache
from random import Random
from types import BuiltinMethodType, FunctionType, MethodType
from typing import Any, Callable, Dict, Iterable, List, Mapping, Tuple

import numpy as np
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.edge.track.corners import Corner, Corners
from robot_swarm_orch.edge.track.roadmap import Edge, Roadmap
from robot_swarm_orch.errors import RecordingError
from robot_swarm_orch.operations.recorder.allowed import method_of, name_of
from robot_swarm_orch.operations.recorder.attributes import attributes_of
from robot_swarm_orch.operations.recorder.taps import Tap
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import STANDSTILL
from robot_swarm_orch.util.bounded_dict import BoundedDict

Row = List[Any]
Table = List[Row]

MAPPINGS = {kind.__name__: kind for kind in (dict, OrderedDict, Counter)}
NUMERIC_KINDS = 'biufc'
_INLINE = frozenset((type(None), bool, int, float, str, bytes, Site))


def capture(root: object, outside: Iterable[Tuple[str, object]] = (),
            sites: Iterable[Site] = ()) -> Table:
    """
    Return the table of an object; RecordingError says where it holds what cannot be captured.

    outside: objects that are only named, such as the journal. sites: their parts are named, too.
    """
    named = {id(STANDSTILL): ['standstill']}
    for site in sites:
        named.update(_part_rows(site))
    named.update((id(one), ['outside', name]) for name, one in outside)
    return _Capture(named).table_of(root)


@lru_cache(maxsize=4)
def parts_of(site: Site) -> Dict[str, object]:
    """Return the parts of a site that agents keep, by name."""
    groups: Dict[str, Mapping[Any, object]] = {
        'dock': site.docks, 'driving': site.driving, 'yaws': site.body_yaws,
        'zone': dict(enumerate(site.free_zones))}
    return {'xy': site.xy, 'free_m': site.free_m, **{
        f'{group} {key}': part for group, parts in groups.items() for key, part in parts.items()}}


@lru_cache(maxsize=4)
def _part_rows(site: Site) -> Dict[int, Row]:
    return {id(part): ['part', site, name] for name, part in parts_of(site).items()}


class _Capture:
    """One walk over a graph."""

    def __init__(self, named: Mapping[int, Row]):
        self._named = named
        self._rows: Table = []
        self._values: List[Any] = []  # kept alive, so that no id is used twice
        self._references: Dict[int, List[int]] = {}
        self._owners: List[Any] = []
        self._owned: List[Tuple[Row, Any]] = []

    def table_of(self, root: object) -> Table:
        self._add(root)
        for row, value in self._owned:  # by now, all roadmaps are known
            nodes = value.nodes if isinstance(value, Corner) else (value.a, value.b)
            owner = next((one for one in self._owners if one.known(nodes) is value), None)
            row += (self.instance(value) if owner is None else
                    [type(value).__name__.lower(), *self.all((owner, *nodes))])
        return self._rows

    def all(self, values: Iterable[Any]) -> Row:  # noqa: A003
        known = self._references.get
        return [one if type(one) in _INLINE else known(id(one)) or self._add(one)
                for one in values]

    def _add(self, value: Any) -> List[int]:
        index = len(self._rows)
        reference = self._references[id(value)] = [index]
        self._values.append(value)
        self._rows.append(reference)
        self._rows[index] = self._named.get(id(value)) or _rule_for(value.__class__)(self, value)
        return reference

    def instance(self, value: Any) -> Row:
        name, found = name_of(value.__class__), attributes_of(value)
        if Tap in map(type, found.values()):
            found = {key: one for key, one in found.items() if type(one) is not Tap}
        try:
            return ['object', name, ' '.join(found), *self.all(found.values())]
        except RecordingError as error:
            raise RecordingError(f'{type(value).__name__} > {error}') from None

    def owner(self, value: Any, *row: object) -> Row:
        self._owners.append(value)
        return self.all(row)

    def owned(self, value: Any) -> Row:
        self._owned.append(([], value))
        return self._owned[-1][0]

    def array(self, value: Any) -> Row:
        if value.dtype.kind not in NUMERIC_KINDS:
            raise RecordingError(f'an array of {value.dtype} is not allowed in a recording')
        return ['array' if isinstance(value, np.ndarray) else 'number', value.dtype.str,
                value.tobytes(), *value.shape]

    def method(self, value: Any) -> Row:
        method_of(value.__self__, value.__name__)
        return self.all(('method', value.__self__, value.__name__))

    def other(self, value: Any) -> Row:
        """Capture an instance, or what it wraps if it only times, caches or compiles that."""
        if hasattr(value, '__wrapped__'):
            return self.all(('same', value.__wrapped__))
        return self.instance(value)


_Rule = Callable[[_Capture, Any], Row]
_RULES: Dict[type, _Rule] = {
    **dict.fromkeys((tuple, list, set, frozenset),
                    lambda walk, one: [type(one).__name__, *walk.all(one)]),
    **dict.fromkeys(MAPPINGS.values(), lambda walk, one: [
        type(one).__name__, *walk.all(one), *walk.all(one.values())]),
    BoundedDict: lambda walk, one: walk.all(('bounded', dict(one), one.most)),
    deque: lambda walk, one: ['deque', one.maxlen, *walk.all(one)],
    complex: lambda walk, one: ['complex', one.real, one.imag],
    memoryview: lambda walk, one: walk.all(('memoryview', one.obj, one.format)),
    Random: lambda walk, one: walk.all(('random', one.getstate())),
    Reason: lambda walk, one: ['same', str(one)],  # its code is read from the text
    FunctionType: lambda walk, one: ['function', name_of(one)],
    MethodType: _Capture.method,
    BuiltinMethodType: _Capture.method,
    Planner: lambda walk, one: walk.all(('planner', one.site, one.robot)),
    Roadmap: lambda walk, one: walk.owner(one, 'roadmap', one.site),
    Corners: lambda walk, one: walk.owner(one, 'corners', one.roadmap, one.config),
    Edge: _Capture.owned,
    Corner: _Capture.owned,
}


@lru_cache(maxsize=None)
def _rule_for(kind: Any) -> _Rule:
    if kind in _RULES:
        return _RULES[kind]
    if issubclass(kind, (np.ndarray, np.generic)):
        return _Capture.array
    if issubclass(kind, Enum):
        return lambda walk, one: ['enum', name_of(kind), one.name]
    if issubclass(kind, tuple):
        return lambda walk, one: ['record', name_of(kind), *walk.all(one)]
    if issubclass(kind, (dict, list, set, frozenset, deque, *_INLINE)):  # more than attributes
        raise RecordingError(f'{kind.__name__!r} is not allowed in a recording')
    return _Capture.other
