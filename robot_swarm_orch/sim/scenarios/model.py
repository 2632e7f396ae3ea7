# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A validated scenario. All times are seconds of virtual time since the start."""

from dataclasses import dataclass, field
from enum import Enum
import json
from math import inf
from typing import FrozenSet, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.actors.cast import ActorSetup
from robot_swarm_orch.sim.engine.coordinators import LeaderFactory
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.hardware.lidars import LidarSetup
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.pallets import Spot
from robot_swarm_orch.sim.injection.injector import Fault
from robot_swarm_orch.sim.injection.ranges import FaultRanges
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.loading import content_of
from robot_swarm_orch.site.writing import plain
from robot_swarm_orch.types import Order, OrderState
from robot_swarm_orch.util.documents import Document, Json

CAMERA_MODEL = 'floor'
"""The detector of robots with a camera, unless the scenario names another."""

FINAL_STATES = frozenset((OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED,
                          OrderState.REFUSED))

Command = object
"""A value of `domain/operator_commands.py`."""


@dataclass(frozen=True)
class RobotSetup:
    """A robot at the start; `battery` is its state of charge, 0 to 1, or None for any."""

    name: str
    node: int
    battery: Optional[float]
    config: RobotConfig
    is_vda5050: bool
    lidars: Tuple[LidarSetup, ...] = ()  # in the place of the ideal lidar
    is_path_follower: bool = False
    takes_corridors: bool = False
    liberties: Optional[Liberties] = None  # of a strict VDA 5050 vehicle


@dataclass(frozen=True)
class TimedOrder:
    """An order and the time of its submission."""

    at_s: float
    order: Order


@dataclass(frozen=True)
class PalletMove:
    """A person moves a pallet; None is off the site. load_id: its label, if that matters."""

    source: Optional[Spot]
    target: Optional[str]
    load_id: Optional[str] = None
    is_reported: bool = False

    def __str__(self) -> str:
        """Return the move as the list of events shows it."""
        return ' '.join(filter(None, (self.load_id, self.source and f'from {self.source.name}',
                                      self.target and f'to {self.target}')))


@dataclass(frozen=True)
class Event:
    """
    Something that happens at `at_s`; `until_s` is when it is undone, None for never.

    target: as written in the file. command: what is sent to the leader, if an operator acts.
    points: where a person moves a robot, (x, y) [m]. fault: of the action `inject`.
    """

    at_s: float
    until_s: Optional[float]
    action: str
    target: str
    command: Optional[Command] = None
    points: Tuple[Tuple[float, float], ...] = ()
    pallet: Optional[PalletMove] = None
    fault: Optional[Fault] = None


class Condition(Enum):
    """What an expectation checks; the values are the keys in the file."""

    STATE = 'state'
    AT = 'at'
    BATTERY_ABOVE = 'battery_above'
    BATTERY_NEVER_BELOW = 'battery_never_below'
    WHY_CONTAINS = 'why_contains'


@dataclass(frozen=True)
class Expectation:
    """
    A condition on a robot, order or pallet from `from_s` to `by_s`; None: the end of the run.

    BATTERY_NEVER_BELOW must hold throughout, every other condition at least once. Of `states`,
    `level` and `text` (a place, or part of an explanation) each condition uses one.
    """

    condition: Condition
    subject: str
    from_s: float = 0.0
    by_s: Optional[float] = None
    states: FrozenSet[OrderState] = frozenset()
    level: float = 0.0
    text: str = ''
    is_pallet: bool = False  # the subject of AT is the label of a pallet


@dataclass(frozen=True)
class Script:
    """What a scenario runs and checks; orders and events are sorted by time."""

    options: FleetOptions
    robots: Tuple[RobotSetup, ...]
    orders: Tuple[TimedOrder, ...]
    events: Tuple[Event, ...]
    expectations: Tuple[Expectation, ...]
    people: Tuple[Obstacle, ...] = ()
    camera_model: str = CAMERA_MODEL
    confirm_every_s: float = 0.0  # how often a person confirms all waits; 0: never
    recover_every_s: float = 0.0  # how often a person answers guided recovery; 0: never
    check_log: bool = False
    checks: FrozenSet[str] = frozenset()  # of `parse_actors.CHECKS`
    actors: ActorSetup = ActorSetup()
    fault_ranges: FaultRanges = FaultRanges()
    faults_end_s: float = inf
    # No file can set these.
    leader: LeaderFactory = Leader
    planner: Optional[Planner] = None  # for the site and `options.robot`, if one exists already
    obstacles: Tuple[Obstacle, ...] = ()  # those of the file's key


@dataclass(frozen=True, eq=False)
class Scenario:
    """A validated, immutable scenario; make one with `load_scenario`."""

    name: str
    seed: int
    duration_s: float  # limit of virtual time
    site: Site = field(repr=False)
    script: Script = field(repr=False)  # internal
    _source: str = field(repr=False)

    def to_dict(self) -> Document:
        """Return a new mapping that `load_scenario` accepts, with the site inline."""
        return {'name': self.name, 'seed': self.seed, **json.loads(self._source),
                'site': content_of(self.site)}

    def to_yaml(self) -> str:
        """Return the text of a scenario file that needs no other files but maps and models."""
        return ''.join(_block(key, value, '') for key, value in self.to_dict().items())


def _block(key: str, value: Json, indent: str) -> str:
    """Return a key and its value as YAML, with one line for each item."""
    head = f'{indent}{plain(key)}:'
    if not value or not isinstance(value, (dict, list)):
        return f'{head} {plain(value)}\n'
    if isinstance(value, list):
        lines = [f'{indent}  - {plain(item)}\n' for item in value]
    elif key == 'site' and not indent:
        lines = [_block(name, item, '  ') for name, item in value.items()]
    else:
        lines = [f'{indent}  {plain(name)}: {plain(item)}\n' for name, item in value.items()]
    return f'{head}\n{"".join(lines)}'
