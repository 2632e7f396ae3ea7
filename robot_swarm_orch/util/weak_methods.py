# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Callbacks that do not keep their object alive.

A part that holds a bound method of its owner forms a reference cycle. Nodes hardly ever run a full
garbage collection, because it takes longer than a tick, so they would never free either object.
"""

from functools import partial
from typing import Any, Callable, TypeVar
from weakref import proxy

_Result = TypeVar('_Result')


def weakly(method: Callable[..., _Result]) -> Callable[..., _Result]:
    """Return a bound method as a callback that raises ReferenceError once its object is freed."""
    bound: Any = method
    return partial(bound.__func__, proxy(bound.__self__))
