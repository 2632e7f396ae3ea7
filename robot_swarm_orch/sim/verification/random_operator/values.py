# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Draws the values of fields and arguments, from small pools so that requests collide.

A value is drawn by the name of its field or the kind of its argument, and else by its type. So a
new field needs no entry here, unless only particular texts are valid for it.
"""

from random import Random
from typing import Any, Callable, Dict, Iterable, List, Optional, Sequence

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain import audit, confirmations, recovery, report_fields
from robot_swarm_orch.domain.command_descriptor import Argument, Descriptor, Kind
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.parse_requests import STATES
from robot_swarm_orch.sim.verification.random_operator.setups import LOADS, TOOLS
from robot_swarm_orch.sim.verification.random_operator.site_changes import (
    draw_patch, draw_valid_patch)
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import part_names
from robot_swarm_orch.util.documents import Document, Json

UNKNOWN = 'unknown'
_TEXTS = ('a', 'b', "it's {0} %s; ä: x")
_FOCUS_SHARE = 0.8
_POOLS: Dict[str, Sequence[Json]] = {
    'action': (*TOOLS, confirmations.TRIGGER), 'at': confirmations.STEPS,
    'button': ('call', 'done'), 'group': ('wave', 'wave', *report_fields.GROUPS),
    'load_is': recovery.LOAD_ANSWERS, 'on_timeout': confirmations.AFTER_TIMEOUT,
    'repeat': ('daily 00:01 UTC', 'thu 00:00,00:01,00:02 UTC'),  # virtual time begins in 1970
    'robot_is': recovery.ROBOT_ANSWERS}


class Values:
    """
    The pools of one run.

    focus: the robot that the operator is looking at; its name, order, load and places are
    preferred. step: if set, its order and that place of the order are always chosen.
    order_ids: those that were submitted. unused: the commands and arguments that only seeds with
    storage draw.
    """

    def __init__(self, rng: Random, fleet: ScenarioFleet, state: FleetState, site_file: Document):
        """Draw for a fleet, whose replicated state is read but never changed."""
        self.rng, self.fleet, self.state = rng, fleet, state
        self.focus: Optional[str] = None
        self.step: Optional[str] = None
        self.order_ids: List[str] = []
        self.unused = () if fleet.site.deep_lanes else ('amend_destination', 'drop')
        self._mistake_share = rng.choice((0.0, 0.02, 0.1))
        self._by_kind: Dict[Kind, Callable[[], Json]] = {
            Kind.ROBOT: self.robot, Kind.ORDER: self.order_id, Kind.PLACE: self.place,
            Kind.ROBOTS: lambda: self.robot() if rng.random() < 0.8 else self.several(self.robot),
            Kind.AREA: lambda: self.name(part_names(self.site)), Kind.LOAD_PLACE: self.load_place,
            Kind.NODE: self.node, Kind.NODES: lambda: self.several(self.node, rng.randint(0, 1)),
            Kind.LANES: lambda: self.several(self.lane, 0),
            Kind.GROUP: lambda: self.name(_POOLS['group']),
            Kind.COORDINATOR: lambda: self.name(fleet.hosts), Kind.DEADLINE: self.moment,
            Kind.PRIORITY: lambda: rng.choice((0, 101, 200, 255)),
            Kind.SITE_FILE: lambda: self._site_change(site_file)}
        self._by_name: Dict[str, Callable[[], Json]] = {
            'robot': self.robot, 'order_id': self.order_id, 'load_id': self.load,
            'area': self._by_kind[Kind.AREA], 'priority': self._by_kind[Kind.PRIORITY],
            'robot_at': self.node, 'load_at': self.load_place, 'place': self.load_place,
            'drop': self.place, 'order_ids': lambda: self.several(self.order_id),
            'alternates': lambda: self.several(self.load_place),
            'places': lambda: self.several(self.place),
            'tools': lambda: self.several(lambda: self.name(TOOLS)),
            'states': lambda: self.several(lambda: rng.choice(list(STATES))),
            'categories': lambda: rng.sample((*audit.COMMANDS, *audit.ROUTINE), 4)}

    @property
    def site(self) -> Site:
        """Return the version of the site that is in force."""
        return self.fleet.world.site

    def makes_mistake(self) -> bool:
        """Return whether the next choice is to be made without regard to sense."""
        return self.rng.random() < self._mistake_share

    def name(self, pool: Iterable[str], preferred: Iterable[Optional[str]] = ()) -> str:
        """Return one of some names, or by mistake one that nothing has."""
        names, favorites = list(pool), list(filter(None, preferred))
        if favorites and (self.step or self.rng.random() < _FOCUS_SHARE):
            return self.rng.choice(favorites)
        return UNKNOWN if not names or self.makes_mistake() else self.rng.choice(names)

    def several(self, draw: Callable[[], Json], least: int = 1) -> List[Json]:
        """Return a short list, whose items may repeat."""
        return [draw() for _ in range(least + self.rng.choice((0, 0, 0, 1, 1, 2)))]

    def _focused_orders(self) -> List[Any]:
        return [order for order in self.state.live.values() if order.robot == self.focus]

    def _focused_places(self) -> List[str]:
        return [order.place(step) for order in self._focused_orders() for step in ('pick', 'drop')
                if (step == self.step if self.step else self.rng.random() < 0.3)]

    def robot(self) -> str:
        """Return the name of a robot."""
        return self.name(self.fleet.robots, [self.focus])

    def order_id(self) -> str:
        """Return the id of an order: mostly an open one, which the fleet may have created."""
        return self.name([*self.order_ids, *self.fleet.statuses], [
            order.order_id for order in self._focused_orders()] or sorted(self.state.live))

    def load(self) -> str:
        """Return the name of a load."""
        return self.name(LOADS)

    def place(self) -> str:
        """Return a place of any kind or a place group, perhaps one that has been removed."""
        return self.name([*self.fleet.site.places, *self.site.places, *self.site.place_groups],
                         self._focused_places())

    def load_place(self) -> str:
        """Return a storage place or a station."""
        return self.place() if self.makes_mistake() else self.name(
            [*self.site.storage * 2, *self.site.stations], self._focused_places())

    def node(self) -> str:
        """Return the name of a node, or of the place on it."""
        return self.name((self.site.node_names[node] for node in self.site.points),
                         self._focused_places())

    def lane(self) -> str:
        """Return the name of a lane."""
        site = self.site
        return self.name(f'{site.node_names[start]}-{site.node_names[end]}'
                         for start in site.points for end in site.successors[start])

    def _site_change(self, site_file: Document) -> Json:
        empty = set(self.site.storage) - set(self.state.slots.loads)
        if self.makes_mistake():
            return self.rng.choice((self.name(_TEXTS), draw_patch(self.rng, site_file, empty)))
        return draw_valid_patch(self.rng, site_file, empty)

    def moment(self) -> float:
        """Return a time in the past, the near future or the far future [s]."""
        return max(0, round(self.fleet.now_s) + self.rng.choice((-30, -1, 2, 5, 10, 20, 100_000)))

    def argument(self, descriptor: Descriptor, argument: Argument) -> Json:
        """Return a value for an argument of an operator command."""
        if argument.kind in self._by_kind:
            return self._by_kind[argument.kind]()
        return self.field(argument.name, descriptor.example_of(argument), argument.low,
                          argument.high)

    def field(self, name: str, example: object, low: Optional[float] = None,
              high: Optional[float] = None) -> Json:
        """Return a value of the same type as an example; low, high: the range of a number."""
        rng = self.rng
        if name in self._by_name:
            return self._by_name[name]()
        if isinstance(example, str):
            return self.order_id() if name == 'after' else self.name(_POOLS.get(name, _TEXTS))
        if isinstance(example, bool):
            return rng.random() < 0.5
        if isinstance(example, (int, float)):
            low, high = low or 0, 10_000 if high is None else high
            return type(example)(min(high, low + rng.choice((0, 1, 1, 2, 5, 500, high - low))))
        if isinstance(example, tuple) and example:
            return [self.field(name, item) for item in example]
        raise TypeError(f'the random operator cannot draw the field {name}: add it to {__name__}')
