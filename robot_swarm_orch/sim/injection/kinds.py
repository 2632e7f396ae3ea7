# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The two forms of a kind of fault: it draws its victim, or a scenario names its target."""

from dataclasses import dataclass, field
from typing import Callable, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.sim.hardware.lidars import LidarSetup
from robot_swarm_orch.sim.injection.injector import Inject, Injector
from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.sections import Section


@dataclass(frozen=True)
class DrawnFault:
    """
    A fault for the event `inject: NAME`. It ends by itself.

    lasts, size: the fields of `FaultRanges` from which these are drawn. is_mixed: the profile
    `mixed` has it. needs_clients: it works only beside the actor `clients`.
    """

    name: str
    description: str
    inject: Inject
    lasts: str = 'down_s'
    size: str = ''
    is_mixed: bool = True
    needs_clients: bool = False


def drawn(lasts: str = 'down_s', size: str = '',
          is_mixed: bool = True) -> Callable[[Inject], DrawnFault]:
    """Make a function a kind of fault, with its name and its docstring."""
    return lambda inject: DrawnFault(inject.__name__, inject.__doc__ or '', inject, lasts, size,
                                     is_mixed)


@dataclass(frozen=True)
class Targets:
    """What a scenario's faults can hit."""

    site: Site
    robots: Sequence[str]
    coordinators: Sequence[str]
    relays: Sequence[str] = ()
    lidars: Mapping[str, Tuple[LidarSetup, ...]] = field(default_factory=dict)


Switch = Callable[[Injector, str, bool], None]
"""Begins (True) or ends (False) a fault of a target."""

Choices = Callable[[Targets], Sequence[Json]]
Read = Callable[[Section, str, Targets], str]


@dataclass(frozen=True)
class TargetedFault:
    """
    A fault for the event `NAME: TARGET`. It lasts until the event `undone_by`, if it has one.

    target: what it hits, in words. choices: the values that the random operator draws from, and
    without `read` the only valid ones. read: checks an event's value and returns it as text.
    """

    name: str
    description: str
    switch: Switch
    undone_by: str
    target: str
    choices: Choices
    read: Optional[Read] = None


def targeted(undone_by: str, target: str, choices: Choices,
             read: Optional[Read] = None) -> Callable[[Switch], TargetedFault]:
    """Make a function a kind of fault, with its name and its docstring."""
    return lambda switch: TargetedFault(switch.__name__, switch.__doc__ or '', switch, undone_by,
                                        target, choices, read)
