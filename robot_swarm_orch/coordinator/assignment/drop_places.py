# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the places of orders, and chooses again when one can no longer be used.

`availability.py` says which places a robot can use. For an order under way, a drop place is also
unusable when its robot has failed there several times in a row. Then:

1. the first usable alternate is taken instead, or another place of its group (`place_groups.py`);
2. else the order waits, and its status says for what (OrderHeld);
3. after `drop_wait_s` it is given up: before the pick it fails; after it, the load is put back
   first. No order fails for what will pass: other orders, a charger in use, an alarm, or a
   robot that a person has to recover.

A load that is to be set down and cannot go back to where it was goes to the nearest free slot.
"""

from collections import Counter

from robot_swarm_orch.coordinator.assignment.availability import why_none
from robot_swarm_orch.coordinator.assignment.place_groups import open_choices
from robot_swarm_orch.coordinator.assignment.stays import places_left
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import BY_ALARM, NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.site.workflow.place_groups import places_for
from robot_swarm_orch.types import OrderKind

MISSES = 3
"""Failures in a row after which a place counts as out of reach."""

_PASSING = (OrderReason.GROUP_RESERVED, OrderReason.LOAD_CLAIMED, OrderReason.ORDER_IN_REFUGE,
            *NEEDS_RECOVERY, *BY_ALARM)


class Round:
    """
    One decision on which orders begin.

    claimed: places that orders which begin in it will use; loads: their claims on loads. drops:
    alternate drop by order id. waiting: ids of orders that could have had a robot, but for their
    places. decided: events about them. promises: how many of the orders that begin will choose
    from each place group.
    """

    __slots__ = ('claimed', 'loads', 'drops', 'waiting', 'decided', 'promises')

    def __init__(self):
        """Begin with nothing claimed."""
        self.claimed, self.loads, self.drops = set(), {}, {}
        self.waiting, self.decided, self.promises = set(), [], Counter()


class DropPlaces:
    """Decides on places for one leadership."""

    def __init__(self, view, rules, groups, loads, charging):
        """Take the Availability, Eligibility, PlaceGroups, LoadClaims and EnergyManager."""
        self._view, self._state, self._rules = view, view.state, rules
        self._groups, self._loads, self._charging = groups, loads, charging
        self._wait_ms = int(view.config.drop_wait_s * 1000.0)
        self._failures = {}  # order id -> (misses, cause) of its last failure after the pick
        self._left = {}      # order id -> {drop place that its load was sent away from: log time}

    def applied(self, order_id):
        """Note why an order has just failed at its drop place; its next step erases the reason."""
        order = self._state.live.get(order_id)
        if order is None or order.state not in (State.TO_DROP, State.AT_DROP, State.DROPPING):
            self._left.pop(order_id, None)
        if order is None or not order.misses:
            self._failures.pop(order_id, None)
        elif order.misses != self._failures.get(order_id, (0,))[0]:
            is_fresh = (order.state == State.AT_DROP
                        and OrderReason.read(order.reason).code is not OrderReason.NO_PLACE)
            self._failures[order_id] = order.misses, order.reason if is_fresh else ''

    # Before the pick

    def begin(self, order, round_):
        """
        Return whether a waiting order (OrderRecord) can begin.

        Its places are claimed in the Round; one that can't begin waits, and is told for what.
        """
        drop, why_not = self._drop_for(order, round_)
        if why_not:
            round_.waiting.add(order.order_id)
            round_.decided += self._wait(order, why_not)
            return False
        if order.leg_kind == OrderKind.MOVE and drop != order.place('drop'):
            round_.drops[order.order_id] = drop
        if drop in self._state.slots.places and order.leg_kind == OrderKind.MOVE or (
                order.leg_kind == OrderKind.CHARGE):
            round_.claimed.add(drop)
        round_.loads.update(dict.fromkeys(self._loads.claims_of(order), order.order_id))
        round_.promises.update(open_choices(order))
        return True

    def why_not(self, order) -> str:
        """Return why a waiting order (OrderRecord) could not begin now, whoever took it, or ''."""
        return self._with_cause(self._drop_for(order, Round())[1])

    def unable(self, order, round_) -> frozenset:
        """Return the robots that cannot use the places of a waiting order, although others can."""
        if self._view.is_uniform or order.only_robot in self._view.out_of_service:
            return frozenset()
        drop, why_not = self._drop_for(order, round_)
        first = order.place('pick') if order.leg_kind == OrderKind.MOVE else drop
        return frozenset(name for names in self._view.regions() if not why_not and (
            first and not self._view.has_route(names[0], first)
            or self._why_not_with(order, names[0], drop, round_)) for name in names)

    def look_again(self, orders, in_time=iter):
        """
        Return (those that could begin now, events about the others) of orders that are held.

        in_time(orders): yields those that there is time for.
        """
        free, round_ = [], Round()
        if orders and not self._view.is_uniform and not self._view.regions():
            return [], []  # nothing is known of what robots can reach
        # Only as many are let go as a place group has places, so the most urgent come first.
        for order in in_time(sorted(
                orders, key=lambda order: -order.priority * bool(order.place_groups))):
            why_not = self._drop_for(order, round_)[1]
            if why_not:
                round_.decided += self._wait(order, why_not)
            else:
                free.append(order)
                round_.promises.update(open_choices(order))
        return free, round_.decided

    def _drop_for(self, order, round_):
        """Return (the first last place of a waiting order that a robot can use, why none)."""
        if order.only_robot in self._view.out_of_service:  # it waits for that robot first
            return '', ''
        self._view.parts.show_life()
        robots = not self._view.is_uniform and self._rules.equipped(order) or ['']
        reasons = []
        for place in self._drops(order):
            for robot in robots:
                reasons.append(self._why_not_with(order, robot, place, round_))
                if not reasons[-1]:
                    return place, ''
        if order.leg_kind == OrderKind.CHARGE and not order.place('drop'):
            return '', OrderReason.NO_CHARGER()
        return '', why_none(reasons)

    def _drops(self, order):
        """Return where the present leg could end, by preference; '' stands for a place group."""
        if order.leg_kind == OrderKind.CHARGE:
            return self._charging.chargers_for(order)
        leg = order if order.kind == OrderKind.MOVE else order.present
        return ('',) if order.place_group('drop') else (leg.drop, *leg.alternates)

    def _why_not_with(self, order, robot, drop, round_):
        """Return why a robot cannot begin an order that is to end at a place."""
        view, pick = self._view, order.place('pick')
        if order.leg_kind != OrderKind.MOVE and order.place_group('drop'):
            return self._groups.why_not_begin(order, robot, round_.promises)
        if order.leg_kind != OrderKind.MOVE:
            return view.why_unreachable(robot, drop) or (
                self._charging.why_no_charging(order, drop, round_.claimed)
                if order.leg_kind == OrderKind.CHARGE else '')
        return (pick and view.why_closed(robot, pick)
                or order.place_groups and self._groups.why_not_begin(order, robot, round_.promises)
                or self._loads.why_not(order, round_.loads)
                or self._state.why_not_ready(order, drop)
                or drop and view.why_closed(robot, drop, pick)
                or (OrderReason.PLACE_CLAIMED(place=drop) if drop in round_.claimed else ''))

    def _with_cause(self, why_not):
        """Return a reason, with the robot to recover if it is about that robot's order."""
        robot = self._view.failed_robot_of(why_not)
        if robot and not self._view.has_failed(robot):
            return OrderReason.ORDER_IN_REFUGE(why=why_not, robot=robot)
        return OrderReason.ORDER_IS_STUCK(why=why_not, robot=robot) if robot else why_not

    def _wait(self, order, why_not):
        """Return the events of an order that waits for its place."""
        reason = OrderReason.NO_PLACE(why=self._with_cause(why_not))
        if not order.held_ms:
            return [events.OrderHeld(order.order_id, reason)]
        is_passing = reason.part(*_PASSING) or order.leg_kind == OrderKind.CHARGE
        if not is_passing and OrderReason.read(order.reason).part(*_PASSING):  # time runs from now
            return [events.OrderHeld(order.order_id, ''), events.OrderHeld(order.order_id, reason)]
        if not is_passing and self._view.now_ms - order.held_ms >= self._wait_ms:
            return [events.OrderGivenUp(order.order_id, why_not)]
        return [] if order.reason == reason else [events.OrderHeld(order.order_id, reason)]

    # Under way

    def why_cut_off(self, order, robot):
        """Return what keeps a robot from finishing the leg of an order until somebody acts."""
        pick, view = order.place('pick'), self._view
        if view.is_uniform:
            return ''
        if order.state in saga.CARRYING:
            pick, drops = '', places_left(order)
        else:
            drops = places_for(view.site, order.place_group('drop'), order.leg_kind) or (
                self._drops(order) if order.leg_kind == OrderKind.MOVE else places_left(order))
        return pick and view.why_unreachable(robot, pick, sightings=False) or why_none(
            drop and view.why_unreachable(robot, drop, pick, sightings=False) for drop in drops)

    def decide(self):
        """Return events about the orders under way whose place can't be used, or is still open."""
        decided, chosen = [], set()
        if self._view.site.place_groups:
            self._groups.refresh()
        for name, record in self._state.robots.items():
            order = self._state.live.get(record.order_id)
            if order is None:
                continue
            if not self._view.is_working(name):
                decided += self._give_back(order)
            elif order.state in (State.TO_DROP, State.AT_DROP):
                decided += self._drop_place(order, chosen)
            elif order.state == State.TO_PICK:
                decided += self._first_place(order, 'pick', chosen)
            elif order.state in (State.GOING, State.TO_WORK) and order.place_group('drop'):
                decided += self._first_place(order, 'visit', chosen)
            elif order.state in saga.CARRYING:
                decided += self._refuge(order, chosen)
            elif order.state == State.TO_WORK and not order.place('drop'):
                free = [place for place in self._drops(order)
                        if not self._charging.why_no_charging(order, place, chosen)]
                decided += self._redirect(order, free, chosen, '')
        return decided

    def _give_back(self, order):
        """Return the event that frees a group's place which a failed robot keeps from others."""
        is_due = (order.robot in self._view.out_of_service and order.state == State.TO_DROP
                  and order.place_group('drop') and self._groups.is_wanted(order.target))
        return [events.OrderRedirected(order.order_id, '', '')] if is_due else []

    def _first_place(self, order, step, chosen):
        """Return the events that give an empty robot a place of a group, or free it again."""
        place, choice = order.place(step), None
        if not order.place_group(step):  # a later leg begins without being asked
            why_not = order.leg and self._view.may_interrupt and self._loads.why_not(order, {})
        else:
            why_not = place and self._groups.why_unusable(order, order.robot, step, place)
            if not place or why_not:
                choice, why_not = self._groups.choose(order, step, chosen, why_not)
            else:
                return self._avoid_wait(order, step, chosen)
        return [choice] if choice else (
            [events.OrderReleased(order.order_id, order.robot, why_not)] if why_not else [])

    def _avoid_wait(self, order, step, chosen):
        """Return the choice of another place of a group, if a robot waits for a person at ours."""
        place, trial = order.place(step), set(chosen)
        if not self._view.awaits_person(place, order.robot):
            return []
        choice, _ = self._groups.choose(order, step, trial, OrderReason.PLACE_BUSY(place=place))
        if not choice or self._view.soonest(order.robot, [place, choice.place])[0] == place or (
                self._view.awaits_person(choice.place, order.robot)):
            return []
        chosen.add(choice.place)
        return [choice]

    def _drop_place(self, order, chosen):
        """Return what becomes of an order whose load is on its way."""
        view, place = self._view, order.place('drop')
        why_not = place and (view.why_no_drop(order, place) or self._why_failed(order, place))
        if place and not why_not:
            return [events.OrderHeld(order.order_id, '')] if order.held_ms else (
                self._avoid_wait(order, 'drop', chosen) if order.place_group('drop') else [])
        if order.place_group('drop'):
            choice, why_no_other = self._groups.choose(order, 'drop', chosen, why_not)
        else:
            others = {other: view.why_no_drop(order, other) for other in self._drops(order)
                      if other != place and other not in chosen}
            choice = next((events.OrderRedirected(order.order_id, other, why_not)
                           for other, reason in others.items() if not reason), None)
            why_no_other = why_none([why_not, *filter(None, others.values())])
        if choice is None:
            return self._wait(order, why_no_other)
        if order.misses >= MISSES:  # going back and forth does not start the time-out again
            left = self._left.setdefault(order.order_id, {})
            left.setdefault(place, order.held_ms or view.now_ms)
            if choice.place in left and view.now_ms - min(left.values()) >= self._wait_ms:
                return [events.OrderGivenUp(order.order_id, why_not)]
        chosen.add(choice.place)
        return [choice]

    def _why_failed(self, order, place):
        """Return how a robot has failed at a place, if it has too often."""
        if order.misses < MISSES:
            return ''
        cause = self._failures.get(order.order_id, (0, ''))[1]
        code = (OrderReason.DROP_FAILED_FOR if cause else OrderReason.DROP_FAILED
                if order.state == State.AT_DROP else OrderReason.DRIVE_FAILED)
        return code(robot=order.robot, misses=order.misses, place=place, why=cause)

    def _refuge(self, order, chosen):
        """Return where a load is set down that is to be, if its place can't be used."""
        place = order.refuge
        if place and order.misses < MISSES and not self._view.why_no_drop(order, place):
            return []
        free = [name for name in sorted(set(self._view.slots()) - {place, *chosen})
                if not self._view.why_no_drop(order, name)]
        return self._redirect(order, free, chosen, OrderReason.NEAREST_FREE())

    def _redirect(self, order, places, chosen, reason):
        """Return the event that sends an order to the place that its robot can use soonest."""
        best = self._view.soonest(order.robot, places)[:1]
        chosen.update(best)
        return [events.OrderRedirected(order.order_id, place, reason) for place in best]
