# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures every container that can be reached from some objects, whatever their classes."""

from collections import Counter, deque
from dataclasses import dataclass, field
from enum import Enum
import gc
import sys
from types import FunctionType, ModuleType
from typing import Any, Dict, Iterator, List, Mapping, Sequence, Tuple

import numpy as np
from robot_swarm_orch.util.bounded_dict import BoundedDict

_COLLECTIONS = (dict, list, tuple, set, frozenset, deque)
_BYTES_PER_ENTRY = 512  # coarse, because encoded indexes and times slowly get longer
_NOISE_ENTRIES = 10


@dataclass
class Sizes:
    """
    The size of an object graph.

    entries: by `Class.attribute`, summed over all instances; `[]` stands for a container's items.
    It leaves out containers that enforce a capacity, and their items. total_bytes includes them.
    """

    entries: Counter[str] = field(default_factory=Counter)
    total_bytes: int = 0


def sizes_of(roots: Mapping[str, object]) -> Sizes:
    """Return the size of everything that some named objects refer to."""
    sizes = Sizes()
    seen: Dict[int, object] = {}  # holds each object, so that its address is not reused
    counted = deque(roots.items())
    bounded: deque[Tuple[str, object]] = deque()
    for queue in (counted, bounded):
        while queue:
            name, value = queue.popleft()
            if id(value) in seen or isinstance(value, (type, ModuleType, Enum)):
                continue
            if queue is counted and _has_capacity(value):
                bounded.append((name, value))
                continue
            seen[id(value)] = value
            sizes.total_bytes += sys.getsizeof(value)
            if queue is counted and (entries := _entries(value)):
                sizes.entries[name] += entries
            queue.extend(_references(name, value))
    return sizes


def _has_capacity(value: Any) -> bool:
    if hasattr(type(value), 'cache_info'):
        return value.cache_info().maxsize is not None
    return isinstance(value, BoundedDict) or isinstance(value, deque) and value.maxlen is not None


def _entries(value: object) -> int:
    """Return the length of a container. Any other object is one entry, so that chains count."""
    if isinstance(value, (str, bytes, bytearray)):
        return len(value) // _BYTES_PER_ENTRY
    if isinstance(value, np.ndarray):
        return value.size
    return len(value) if isinstance(value, _COLLECTIONS) else int(gc.is_tracked(value))


def _references(name: str, value: object) -> Iterator[Tuple[str, object]]:
    """Yield what an object refers to, with names."""
    if isinstance(value, FunctionType):  # without its globals, which lead to every library
        yield from ((value.__qualname__, one) for one in (value.__closure__, value.__defaults__))
        return
    kind = type(value)
    if kind.__module__.startswith('numba'):  # a compiled function leads to the whole compiler
        return
    attributes = getattr(value, '__dict__', {})
    yield from ((f'{kind.__name__}.{key}', one) for key, one in attributes.items())
    for slot in getattr(kind, '__slots__', ()):
        yield f'{kind.__name__}.{slot}', getattr(value, slot, None)
    keys = value if isinstance(value, dict) else ()  # the collector omits keys that are strings
    item = name.removesuffix('[]') + '[]'
    yield from ((item, one) for one in (*keys, *gc.get_referents(value)) if one is not attributes)


def global_variables(packages: Tuple[str, ...]) -> Dict[str, object]:
    """Return the module and class variables of the loaded modules of some packages."""
    found = {}
    for name, module in sorted(sys.modules.items()):
        if f'{name}.'.startswith(tuple(f'{package}.' for package in packages)):
            classes = {f'{name}.{key}': one for key, one in vars(module).items()
                       if isinstance(one, type) and one.__module__ == name}
            for prefix, owner in {name: module, **classes}.items():
                found.update({f'{prefix}.{key}': value for key, value in vars(owner).items()
                              if not key.startswith('__')})
    return found


def growing(samples: Sequence[Sizes]) -> Dict[str, List[int]]:
    """Return the containers that are larger in each third of the samples than ever before."""
    third, found = len(samples) // 3, {}
    for name in sorted(samples[-1].entries):
        series = [sample.entries[name] for sample in samples]
        first, middle, last = series[:third], series[third:-third], series[-third:]
        if max(first) < max(middle) < max(last) and min(last) > max(first) + _NOISE_ENTRIES:
            found[name] = series
    return found
