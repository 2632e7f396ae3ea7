# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a waiting order asks of a robot, and the events that start it."""

from dataclasses import replace
from itertools import takewhile
from math import inf
from typing import Callable, Dict, FrozenSet, Iterable, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.batteries.energy import Energy, STOP_S
from robot_swarm_orch.coordinator.assignment.dead_ends import DeadEndLimits
from robot_swarm_orch.coordinator.assignment.place_groups import group_pick
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.storage_racks import types_out_of_reach
from robot_swarm_orch.types import Leg, OrderKind

Command = Callable[..., events.CommandSent]
"""Makes the event of a command from the robot, the kind, the place and optionally an order id."""

_TRIED = 4  # places of a stop among which one is sought for an estimate


class _Stop(NamedTuple):
    """The places of which a robot uses one; for the rest, see `Lane`."""

    places: Tuple[str, ...]
    kinds: Optional[FrozenSet[str]]
    out_of_reach: FrozenSet[str]


def _stop_at(site: Site, names: Iterable[str]) -> _Stop:
    places = tuple(filter(site.places.__contains__, names))
    nodes = site.nodes_of(places) if site.only else ()
    return _Stop(places, frozenset().union(*(site.only[node] for node in nodes))
                 if nodes and all(node in site.only for node in nodes) else None,
                 types_out_of_reach(site, places) if site.has_reach_limits else frozenset())


class OrderStarts:
    """Translates orders for the allocator, and its choices into events."""

    def __init__(self, view: Availability, command: Command):
        """Start with no robot excluded from any order."""
        self._view, self._site, self._command, parts = view, view.site, command, view.parts
        self.energy = Energy(view.site, parts.robot, view.config.battery_reserve,
                             parts.travel.routes)
        self.dead_ends = DeadEndLimits(view)
        self.unable: Dict[str, FrozenSet[str]] = {}  # by order id; see `Lane.unable`
        self._groups: Dict[str, _Stop] = {}

    def exclude(self, order_id: str, robots: FrozenSet[str]) -> None:
        """Set the robots that cannot use the places of a waiting order."""
        self.unable.pop(order_id, None)
        if robots:
            self.unable[order_id] = robots

    def begin(self, name: str, order: OrderRecord, why: str, drop: Optional[str]) -> List[object]:
        """Return the events that give an order to a robot and send it on its way."""
        kind, which = saga.STEPS[saga.next_state(
            saga.State.WAITING, saga.assigned_event(order.leg_kind))]
        assert kind is not None  # every leg begins with a drive
        place = drop if which == 'drop' and drop else order.place(which)
        begun: List[object] = [events.TaskAssigned(order.order_id, name, why, drop or '')]
        return begun + [self._command(name, kind, place, order.order_id)] if place else begun

    def lane_of(self, order: OrderRecord) -> Lane:
        """Return the Lane of an order."""
        step = 'pick' if order.leg_kind == OrderKind.MOVE else 'drop'
        first = order.place(step)
        legs = self._route_legs(order)
        # A battery has to last until the robot charges, and no longer.
        once = list(takewhile(lambda leg: leg.kind != OrderKind.CHARGE, legs))
        nodes = self._nodes_along(once)
        goal = self._site.places[first].node if first else -1
        pick = group_pick(order, self._site) if order.place_group(step) and not first else None
        start = nodes[0] if once and nodes and not first else goal
        return Lane(goal, any(leg.kind == OrderKind.MOVE for leg in legs),
                    order.load_mass_kg, order.tools, order.only_robot,
                    self.energy.tail_s((start, *nodes[1:])) if once else -inf,
                    self._kinds(order),
                    self.energy.tail_s((start, *self._nodes_along(once[:1])[1:]))
                    if len(once) > 1 else inf,
                    () if order.only_robot else self.dead_ends.of(order), pick,
                    self.unable.get(order.order_id, frozenset()), self._out_of_reach(order),
                    self.energy.return_s(nodes) if len(once) == 1 else 0.0,
                    STOP_S * len(nodes) if len(once) == 1 and self._site.chargers else 0.0)

    def demands_of(self, order: OrderRecord) -> Lane:
        """Return the part of an order's Lane that says which robots may ever do it."""
        return Lane(-1, False, order.load_mass_kg, order.tools, order.only_robot,
                    kinds=self._kinds(order), out_of_reach=self._out_of_reach(order))

    def nodes_of(self, order: OrderRecord) -> List[int]:
        """Return the nodes to which the remaining legs of an order lead, in turn."""
        return self._nodes_along(self._route_legs(order))

    def _route_legs(self, order: OrderRecord) -> Tuple[Leg, ...]:
        return self._legs_left(order) if order.follows_load else legs_of(order)[order.leg:]

    def _nodes_along(self, legs: Iterable[Leg]) -> List[int]:
        """Return the nodes of some legs; of each stop, its first place that can be reached."""
        return [self._site.places[next((
            name for name in names[:_TRIED] if len(names) > 1
            and not self._view.why_unreachable(None, name)), names[0])].node
            for leg in legs for names, _, _ in self._stops(leg) if names]

    def _stops(self, leg: Leg) -> Tuple[_Stop, _Stop]:
        """Return a leg's pick and drop."""
        return self._stop(leg.pick), self._stop(leg.drop, *leg.alternates)

    def _stop(self, *names: str) -> _Stop:
        """Return the stop at one of some places; those of a group begin at its middle."""
        group = self._site.place_groups.get(names[0])
        if group and names[0] not in self._groups:
            middle = len(group) // 2
            self._groups[names[0]] = _stop_at(self._site, group[middle:] + group[:middle])
        return self._groups[names[0]] if group else _stop_at(self._site, names)

    def _legs_left(self, order: OrderRecord) -> Tuple[Leg, ...]:
        first, *later = legs_of(order)[order.leg:]
        return replace(first, pick=order.source or first.pick or order.place('pick')), *later

    def _kinds(self, order: OrderRecord) -> Optional[FrozenSet[str]]:
        """Return the kinds of robots that may be at one of the places of each stop."""
        if not self._site.only:
            return None
        allowed = [stop.kinds for leg in self._legs_left(order) for stop in self._stops(leg)
                   if stop.kinds is not None]
        return frozenset.intersection(*allowed) if allowed else None

    def _out_of_reach(self, order: OrderRecord) -> FrozenSet[str]:
        """Return the kinds of robots that reach no place of some pick or drop."""
        if not self._site.has_reach_limits:
            return frozenset()
        slot_of = self._view.state.ledger.slot_of
        return frozenset().union(*(
            stop.out_of_reach for leg in self._legs_left(order) if leg.kind == OrderKind.MOVE
            for stop in (self._stop(leg.pick not in self._site.places and slot_of(leg.load_id)
                                    or leg.pick), self._stop(leg.drop, *leg.alternates))))
