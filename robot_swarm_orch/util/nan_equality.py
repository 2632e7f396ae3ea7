# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Equality for frozen dataclasses in which NaN means "unknown".

The generated `__eq__` depends on the interpreter: up to Python 3.12 a NaN equals itself if it is
the same object, and from 3.13 on it never does.
"""

from dataclasses import fields
from operator import attrgetter
from typing import Any, Tuple, TypeVar

Class = TypeVar('Class', bound=type)

_UNKNOWN = object()


def is_nan(value: object) -> bool:
    """Return whether a value of any type is NaN."""
    return isinstance(value, float) and value != value


def nan_equal(cls: Class) -> Class:
    """Make the fields of a frozen dataclass compare and hash as equal if both are NaN."""
    kind: Any = cls
    names = [item.name for item in fields(kind) if item.compare]
    values = attrgetter(*names)

    def key(self: object) -> Tuple[object, ...]:
        return tuple(_UNKNOWN if is_nan(value) else value
                     for value in (getattr(self, name) for name in names))

    def equals(self: object, other: object) -> Any:
        if type(other) is not type(self):
            return NotImplemented
        return values(self) == values(other) or key(self) == key(other)

    kind.__eq__ = equals
    kind.__hash__ = lambda self: hash(key(self))
    return cls
