# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets a replica of an earlier release work among the classes of this one."""

from dataclasses import fields, is_dataclass
from enum import Enum
from importlib import import_module


def converted(value, module_of):
    """Return a message as the classes of another release hold it."""
    cls = type(value)
    if cls in (tuple, list):
        return cls(converted(item, module_of) for item in value)
    if not (isinstance(value, Enum) or is_dataclass(value)):
        return value
    other = getattr(module_of(cls.__module__), cls.__name__)
    return other(value.value) if isinstance(value, Enum) else other(**{
        one.name: converted(getattr(value, one.name), module_of)
        for one in fields(other) if hasattr(value, one.name)})


class OldReplica:
    """A replica of the earlier release that takes and gives the messages of this one."""

    def __init__(self, replica, old):
        self._replica = replica
        self._modules = {module.__name__: module for module in vars(old).values()}

    def __getattr__(self, name):
        found = getattr(self._replica, name)
        return found if not callable(found) else lambda *values: converted(
            found(*converted(values, self._modules.__getitem__)), import_module)
