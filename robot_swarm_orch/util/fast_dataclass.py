# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Frozen dataclasses with fast construction: a robot creates about twenty per tick.

A frozen dataclass gets round its own frost with one call for each field. `@quick` sets all of them
by one call, in half the time. A class with a default of NaN also gets `nan_equal`.
"""

from dataclasses import fields, MISSING
from functools import update_wrapper
from typing import Any, Dict, TypeVar

from robot_swarm_orch.util.nan_equality import is_nan, nan_equal

Class = TypeVar('Class', bound=type)
Value = TypeVar('Value')


def quick(cls: Class) -> Class:
    """Give a frozen dataclass a quicker `__init__`; TypeError if its own does more than set."""
    kind: Any = cls
    if hasattr(kind, '__post_init__') or '__dict__' not in vars(kind) or any(
            not item.init or item.kw_only or item.default_factory is not MISSING
            for item in fields(kind)):
        raise TypeError(f'{cls.__name__} has more than plain fields: remove @quick')
    names = [item.name for item in fields(kind)]
    scope: Dict[str, Any] = {'_set': vars(kind)['__dict__'].__set__}
    pairs = ', '.join(f'{name!r}: {name}' for name in names)
    exec(f'def __init__(self, {", ".join(names)}): _set(self, {{{pairs}}})', scope)
    scope['__init__'].__defaults__ = kind.__init__.__defaults__
    kind.__init__ = update_wrapper(scope['__init__'], kind.__init__)
    return nan_equal(cls) if any(is_nan(item.default) for item in fields(kind)) else cls


def changed(value: Value, **changes: Any) -> Value:
    """Return a copy of a `quick` value with some fields changed: `replace`, without its loop."""
    return type(value)(*{**vars(value), **changes}.values())
