# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Where orders can go: the leader's decisions about places that are taken, blocked or out of reach.

No robot is sent to a place whose node people have shut, or a robot that was cleared away blocks:
it would stand before the barrier. Nor is a load brought to or fetched from a conveyor that is out
of order (`handovers.py`). A place can't be used for a drop either while it is a slot that is taken
(`slots.py`), and for an order that is under way also when its robot has failed there several times
in a row. Then:

1. the first of the order's alternates that can be used is taken instead;
2. else the order waits, and its status says for what (OrderHeld). A robot that carries its load
   goes on trying, if trying makes sense;
3. after `drop_wait_s` of that it is given up: before the pick it fails; after it, the load is put
   back first.

An order that names a place group gets its place from `place_groups.py`, and another one when that
can't be used. No time runs against it while the group's places are only reserved for others.

A load that is to be set down and can't go back to where it was goes to the nearest slot that is
free. A robot that is to charge anywhere goes to the nearest charger that nobody uses, aims at or
is sent to (`charging.py`). An order to charge waits until there is such a one, however long.
"""

from collections import Counter

from robot_swarm_orch.coordinator.place_groups import open_choices, PlaceGroups
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind

MISSES = 3
"""Failures in a row after which a place counts as out of reach."""


class Round:
    """
    One decision on which orders begin.

    claimed: places that orders which begin in it will use. drops: alternate drop by order id.
    waiting: ids of orders that could have had a robot, but for their places. decided: events about
    them. promises: how many of the orders that begin will choose from each place group.
    """

    __slots__ = ('now_ms', 'claimed', 'drops', 'waiting', 'decided', 'promises')

    def __init__(self, now_ms):
        """Begin at a log time."""
        self.now_ms, self.claimed, self.drops = now_ms, set(), {}
        self.waiting, self.decided, self.promises = set(), [], Counter()


class DropPlaces:
    """Decides on places for one leadership."""

    def __init__(self, parts, state, node_of, chargers_of=None):
        """
        Take site, reach and settings from a parts.Parts; `state` is the FleetState.

        node_of: function from a robot's name to the node where it stands, None if unknown.
        chargers_of: function from a robot's name to the chargers that it may use; None: all.
        """
        self._chargers_of = chargers_of or (lambda robot: parts.site.chargers)
        self._site, self._reach, self._state = parts.site, parts.reach, state
        self._node_of, self._travel = node_of, parts.travel
        self.out_of_order = {}
        """Places whose conveyor or dispenser does not work, and what is wrong with it."""
        self.no_charging = {}
        """Chargers at which no order may charge now, and the Code of why not."""
        self._wait_ms = int(parts.config.drop_wait_s * 1000.0)
        self.groups = PlaceGroups(parts, state, self._why_closed)
        self._failures = {}  # order id -> (misses, cause) of its last failure after the pick

    def applied(self, order_id):
        """Note why an order has just failed at its drop place; its next step erases the reason."""
        order = self._state.live.get(order_id)
        if order is None or not order.misses:
            self._failures.pop(order_id, None)
        elif order.misses != self._failures.get(order_id, (0,))[0]:
            is_fresh = (order.state == State.AT_DROP
                        and OrderReason.read(order.reason).code is not OrderReason.NO_PLACE)
            self._failures[order_id] = order.misses, order.reason if is_fresh else ''

    # Before the pick

    def begin(self, order, round_):
        """
        Return whether a waiting order (OrderRecord) can begin, with a robot that it would get.

        Its places are claimed in the Round; one that can't begin waits, and is told for what.
        """
        drop, why_not = self._drop_for(order, round_.claimed, round_.promises)
        if why_not:
            round_.waiting.add(order.order_id)
            round_.decided += self._wait(order, why_not, round_.now_ms)
            return False
        if drop and drop != order.place('drop'):
            round_.drops[order.order_id] = drop
        if drop in self._state.slots.places:
            round_.claimed.add(drop)
        round_.promises.update(open_choices(order))
        return True

    def why_not(self, order) -> str:
        """Return why a waiting order (OrderRecord) could not begin now, whoever took it, or ''."""
        return self._drop_for(order, set(), {})[1]

    def look_again(self, orders, now_ms):
        """
        Return (those that could begin now, events about the others) of orders that are held.

        now_ms: log time.
        """
        free, decided, promises = [], [], Counter()
        # Only as many are let go as a place group has places, so the most urgent come first.
        for order in sorted(orders, key=lambda order: -order.priority * bool(order.place_groups)):
            why_not = self._drop_for(order, set(), promises)[1]
            if why_not:
                decided += self._wait(order, why_not, now_ms)
            else:
                free.append(order)
                promises.update(open_choices(order))
        return free, decided

    def _drop_for(self, order, aimed, promises):
        """Return (where a waiting order's load can go, why nowhere); ('', '') if it has none."""
        if order.leg_kind == OrderKind.CHARGE:
            return '', self._why_no_charger(order, aimed)
        if order.leg_kind != OrderKind.MOVE:
            return '', self._why_blocked(order.place('drop'))
        begin = order.place('pick')
        why_not = begin and self._why_closed(begin) or (
            self.groups.why_not_begin(order, promises) if order.place_groups else '')
        if why_not or order.place_group('drop'):
            return '', why_not or self._state.why_not_ready(order)
        first, begin = '', self._site.places[begin].node if begin else None
        leg = order if order.kind == OrderKind.MOVE else order.present
        for place in (leg.drop, *leg.alternates):
            why_not = (self._state.why_not_ready(order, place) or self._why_closed(place, begin)
                       or place in aimed and OrderReason.PLACE_CLAIMED(place=place))
            if not why_not:
                return place, ''
            first = first or why_not
        return '', first

    def _why_no_charger(self, order, aimed):
        """Return why a waiting order to charge can't begin, '' if it can; claim its charger."""
        place = order.place('drop')
        chargers = self._chargers_of(order.only_robot) if order.only_robot else self._site.chargers
        for name in (place,) if place else chargers:
            if name not in aimed and self._can_charge(name, order):
                aimed.add(name)
                return ''
        return (self.no_charging.get(place, OrderReason.CHARGER_IN_USE)(place=place) if place
                else OrderReason.NO_CHARGER())

    def _can_charge(self, name, order):
        """Return whether a waiting order could charge here; who stands here idle could do it."""
        node, state, keeper = self._site.places[name].node, self._state, self._state.keeper
        if (state.slots.aims_at(name, order.order_id) or self._is_sent_to(name, order.only_robot)
                or self._why_blocked(name) or name in self.no_charging):
            return False
        owner = keeper.owner.get(node)
        return owner is None or (
            keeper.names[owner] == order.only_robot if order.only_robot
            else state.is_idle(keeper.names[owner]))

    def _is_sent_to(self, place, robot):
        """Return whether a robot other than this one is on its way to a place to park there."""
        return any(record.parking == place and record.open is not None
                   for name, record in self._state.robots.items() if name != robot)

    def chargers_wanted(self, orders):
        """Return for each order (OrderRecord) to charge where it wants to, '' for anywhere."""
        return tuple(order.place('drop') for order in orders
                     if order.leg_kind == OrderKind.CHARGE)

    def _why_closed(self, place, begin=None):
        """Return why no load can be handled at a place; `begin`: see `_why_blocked`."""
        return self._why_blocked(place, begin) or self.out_of_order.get(place, '')

    def _why_blocked(self, place, begin=None):
        """Return why nobody can drive to a place, from the node `begin` if it is given, or ''."""
        node, keeper = self._site.places[place].node, self._state.keeper
        if node in keeper.shut_nodes:
            return OrderReason.PLACE_BLOCKED(place=place)
        if node in keeper.blocked:
            return OrderReason.PLACE_OBSTRUCTED(place=place,
                                                robot=keeper.names[keeper.blocked[node]])
        cut_off = self._reach.is_cut_off(node) or (
            begin is not None and not self._reach.leads(begin, node))
        return OrderReason.PLACE_CUT_OFF(place=place) if cut_off else ''

    def _wait(self, order, why_not, now_ms):
        """Return the events of an order that waits for its place."""
        reason = OrderReason.NO_PLACE(why=why_not)
        if not order.held_ms:
            return [events.OrderHeld(order.order_id, reason)]
        is_passing = reason.part(OrderReason.GROUP_RESERVED)
        was_passing = OrderReason.read(order.reason).part(OrderReason.GROUP_RESERVED)
        if was_passing and not is_passing:  # the time runs from now
            return [events.OrderHeld(order.order_id, ''), events.OrderHeld(order.order_id, reason)]
        if (now_ms - order.held_ms >= self._wait_ms and order.leg_kind != OrderKind.CHARGE
                and not is_passing):
            return [events.OrderGivenUp(order.order_id, why_not)]
        return [] if order.reason == reason else [events.OrderHeld(order.order_id, reason)]

    # Under way

    def decide(self, now_ms):
        """
        Return events about the orders under way whose place can't be used, or is still open.

        now_ms: log time.
        """
        decided, chosen = [], set()
        if self._site.place_groups:
            self.groups.refresh()
        for record in self._state.robots.values():
            order = self._state.live.get(record.order_id)
            if order is None:
                continue
            if order.state in (State.TO_DROP, State.AT_DROP):
                decided += self._detour(order, chosen, now_ms)
            elif order.state == State.TO_PICK and order.place_group('pick'):
                decided += self._pick_place(order, self._node_of(order.robot), chosen)
            elif order.state in saga.CARRYING:
                decided += self._refuge(order, self._node_of(order.robot), chosen)
            elif order.state == State.TO_WORK and not order.place('drop'):
                decided += self._charger(order, self._node_of(order.robot), chosen)
        return decided

    def _pick_place(self, order, node, chosen):
        """Return the events that give an order a pick place of its group, or let it wait again."""
        place = order.place('pick')
        reason = place and self.groups.why_unusable(order, 'pick', place, node)
        if node is None or place and not reason:
            return []
        choice, why_not = self.groups.choose(order, 'pick', node, chosen, reason)
        return [choice or events.OrderReleased(order.order_id, order.robot, why_not)]

    def _drop_place(self, order, reason, chosen, now_ms):
        """Return the events that give an order a drop place of its group, or let it wait."""
        node = self._node_of(order.robot)
        if node is None:
            return []
        choice, why_not = self.groups.choose(order, 'drop', node, chosen, reason)
        return [choice] if choice else self._wait(order, why_not, now_ms)

    def _detour(self, order, chosen, now_ms):
        """Return what becomes of an order whose load is on its way."""
        place = order.place('drop')
        if not place:
            return self._drop_place(order, '', chosen, now_ms)
        why_not = self.why_unusable(order, place)
        if not why_not and order.misses >= MISSES:
            cause = self._failures.get(order.order_id, (0, ''))[1]
            code = (OrderReason.DROP_FAILED_FOR if cause else OrderReason.DROP_FAILED
                    if order.state == State.AT_DROP else OrderReason.DRIVE_FAILED)
            why_not = code(robot=order.robot, misses=order.misses, place=place, why=cause)
        if not why_not:
            return [events.OrderHeld(order.order_id, '')] if order.held_ms else []
        if order.place_group('drop'):
            return self._drop_place(order, why_not, chosen, now_ms)
        leg = order.present
        for other in (leg.drop, *leg.alternates):
            if other != place and other not in chosen and not self.why_unusable(order, other):
                chosen.add(other)
                return [events.OrderRedirected(order.order_id, other, why_not)]
        return self._wait(order, why_not, now_ms)

    def why_unusable(self, order, place):
        """Return why an order's load can't be set down at a place, '' if it can."""
        if self._site.places[place].node in self._site.barred_to(order.robot):
            return OrderReason.PLACE_FORBIDDEN(robot=order.robot, place=place)
        return (self._state.slots.why_taken(place, order.order_id)
                or self._why_closed(place, self._node_of(order.robot))
                or ('' if self._site.takes_load(place, order.load_of_leg) else
                    OrderReason.LOAD_NOT_ACCEPTED(place=place)))

    def _refuge(self, order, node, chosen):
        """Return where a load is set down that is to be, if its place can't be used."""
        place = order.refuge
        if place and order.misses < MISSES and not self.why_unusable(order, place):
            return []
        free = [name for name in sorted(self._state.slots.places)
                if name not in (place, *chosen) and not self.why_unusable(order, name)]
        return self._redirect(order, node, free, chosen, OrderReason.NEAREST_FREE())

    def _charger(self, order, node, chosen):
        """Return where a robot charges that may do so anywhere."""
        keeper, slots = self._state.keeper, self._state.slots
        free = [name for name in self._chargers_of(order.robot)
                if name not in chosen and not slots.aims_at(name, order.order_id)
                and self._site.places[name].node not in self._site.barred_to(order.robot)
                and not self._is_sent_to(name, order.robot) and name not in self.no_charging
                and (keeper.is_free(self._site.places[name].node)
                     or self._site.places[name].node == node)]
        return self._redirect(order, node, free, chosen, '')

    def _redirect(self, order, node, places, chosen, reason):
        """Return the event that sends an order to the place nearest to a node."""
        places = [name for name in places if node is not None
                  and self._reach.leads(node, self._site.places[name].node)]
        if not places:
            return []
        ways_s = self._travel.routes.from_node(node)
        best = min(places, key=lambda name: (ways_s[self._site.places[name].node], name))
        chosen.add(best)
        return [events.OrderRedirected(order.order_id, best, reason)]
