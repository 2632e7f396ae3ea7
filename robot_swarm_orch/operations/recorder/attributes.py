# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads all attributes of an object without slowing it down.

Since Python 3.11, an object gets its `__dict__` when that is first read, and from then on all its
attributes and methods are slower. So the names are taken from its constructors, and the garbage
collector's view of the object confirms that none is missing. Otherwise `__dict__` is read.
"""

from functools import lru_cache
from gc import get_referents
from types import MemberDescriptorType
from typing import Any, Dict, Tuple

_MISSING = object()
_NAMES: Dict[type, Tuple[str, ...]] = {}


def attributes_of(value: Any) -> Dict[str, Any]:
    """Return the attributes of an object, whether they are in slots or not."""
    kind = value.__class__
    if slots := _slots(kind):
        return {**getattr(value, '__dict__', {}),
                **{name: getattr(value, name) for name in slots if hasattr(value, name)}}
    if kind not in _NAMES:
        _NAMES[kind] = _usual_names(value)
    names, held = _NAMES[kind], get_referents(value)
    if len(held) == len(names) + 1:
        found = {name: getattr(value, name, _MISSING) for name in names}
        if sorted(map(id, held)) == sorted(map(id, (kind, *found.values()))):
            return found
    return getattr(value, '__dict__', {})


def _usual_names(value: Any) -> Tuple[str, ...]:
    """Return the attributes of an object that its constructors mention."""
    kind = type(value)
    if hasattr(kind, '__getattr__'):
        return ()
    codes = [getattr(vars(base).get('__init__'), '__code__', None) for base in kind.__mro__]
    own = (name for code in codes if code for name in code.co_names
           if not hasattr(kind, name) and hasattr(value, name))
    return tuple(dict.fromkeys((*getattr(kind, '__dataclass_fields__', ()), *own)))


@lru_cache(maxsize=None)
def _slots(kind: Any) -> Tuple[str, ...]:
    return tuple(name for base in kind.__mro__ for name, member in vars(base).items()
                 if isinstance(member, MemberDescriptorType))
