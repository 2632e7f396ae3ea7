# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the places of running orders, and chooses again when one can no longer be used.

A drop place is also unusable when the robot has failed there several times in a row. The order
then takes an alternate or another place of its group, or is held (`order_places.py`). A load that
cannot be put back where it was goes to the cheapest free slot (`place_choice.py`).
"""

from dataclasses import dataclass, field
from math import inf
from typing import Dict, List, Set

from robot_swarm_orch.coordinator.assignment.availability import why_none
from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.order_places import why_failed
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.order_book import MISSES
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind

_PAUSE_S = 60.0  # between attempts to put a load back, once two slots have failed


@dataclass
class _Failures:
    """When each slot last failed for a load that is put back, and the last cause."""

    slots_s: Dict[str, float] = field(default_factory=dict)
    why: str = ''

    def is_paused(self, now_s: float) -> bool:
        """Return whether the robot waits out of the way before it tries again."""
        return len(self.slots_s) > 1 and now_s < max(self.slots_s.values()) + _PAUSE_S


class Places(Phase):
    """Claims the places that it chooses, and the loaded robots that must wait."""

    def __init__(self, fleet: Fleet):
        """Start without failures."""
        super().__init__(fleet)
        self._failed: Dict[str, _Failures] = {}  # by order id

    def propose(self, round_: Round) -> Proposals:
        """Return events about the orders whose place is unusable, or still open."""
        if self.view.site.place_groups:
            self.fleet.groups.refresh()
        self._failed = {name: one for name, one in self._failed.items() if name in self.state.live
                        and self.state.live[name].state in saga.SETTING_DOWN}
        found = self.each(self.view.running(), lambda order: self._check(order, round_.claims))
        round_.not_put_back = {name: one.why for name, one in self._failed.items()}
        return found

    def _check(self, order: OrderRecord, claims: Claims) -> Proposals:
        if not self.view.is_working(order.robot):
            return self._give_back(order)
        if self.view.may_interrupt:
            self._detain(order, claims)
        if order.state in (State.TO_DROP, State.AT_DROP):
            return self._free_pick(order) + self._drop_place(order, claims.places)
        if order.state in (State.TO_PICK, State.AT_PICK) and (
                why_not := self.view.why_out_of_reach(order.robot, order.place('pick'))
                or self.view.deep_lanes.why_not_approach(order)):
            return [events.OrderReleased(order.order_id, order.robot, why_not)]
        if order.state == State.TO_PICK:
            return self._first_place(order, 'pick', claims.places)
        if order.state in (State.GOING, State.TO_WORK) and order.place_group('drop'):
            return self._first_place(order, 'visit', claims.places)
        if order.state in (State.GOING, State.TO_WORK) and (
                why_not := self.view.deep_lanes.why_no_visit(order, order.place('drop'))):
            return [events.OrderReleased(order.order_id, order.robot, why_not)]
        if order.state in saga.CARRYING:
            return self._put_back(order, claims)
        if (order.state == State.TO_WORK and order.leg_kind == OrderKind.CHARGE
                and not order.present.drop):
            return self._charger(order, claims.places)
        return []

    def _charger(self, order: OrderRecord, chosen: Set[str]) -> Proposals:
        """Choose a charger for an order that names none, and another if it is out of reach."""
        view, place = self.view, order.place('drop')
        why_not = place and view.why_unreachable(order.robot, place)
        if place and not why_not:
            return []
        free = [other for other in self.fleet.forecast.chargers_of(order.robot)
                if other != place
                and not self.fleet.charging.why_no_charging(order, other, chosen)]
        if not (free or place) and (why := self._why_no_charger(order)):
            return [events.OrderReleased(order.order_id, order.robot, why)]
        return self._redirect(order, free, chosen, why_not)

    def _why_no_charger(self, order: OrderRecord) -> str:
        """Return what keeps a robot from all chargers; '' if they are only in use."""
        if not self.view.may_interrupt or self.fleet.forecast.chargers_of(order.robot):
            return ''
        return why_none(self.view.why_unreachable(order.robot, charger)
                        for charger in self.fleet.forecast.chargers) or ''

    def _detain(self, order: OrderRecord, claims: Claims) -> None:
        """Let a loaded robot wait if it is cut off from its place, or early for an appointment."""
        robot = order.robot
        if why_not := self.view.deep_lanes.why_wait_outside(order):
            claims.detained[robot] = why_not
        elif order.state == State.TO_SET_DOWN or order.held_ms and order.state == State.TO_DROP:
            if why_not := self.fleet.places.why_cut_off(order, robot):
                claims.detained[robot] = OrderReason.NO_PLACE(why=why_not)
        elif wait := self.fleet.appointments.wait(robot, order):
            claims.detained[robot] = OrderReason.EARLY(robot=robot)
            claims.early[robot] = order.order_id, wait

    def _give_back(self, order: OrderRecord) -> Proposals:
        """Free a group's place that a failed robot keeps from others."""
        is_due = (order.robot in self.view.out_of_service and order.state == State.TO_DROP
                  and order.place_group('drop') and self.fleet.groups.is_wanted(order.target))
        return [events.OrderRedirected(order.order_id, '', '')] if is_due else []

    def _free_pick(self, order: OrderRecord) -> Proposals:
        """Let other loads into the deep lane that an order's load has left."""
        is_due = self.state.has_reason_codes and self.view.deep_lanes.has_left(order)
        return [events.PickPlaceFreed(order.order_id, order.leg)] if is_due else []

    def _first_place(self, order: OrderRecord, step: str, chosen: Set[str]) -> Proposals:
        """Give an empty robot a place of a group, or release its order."""
        place, choice = order.place(step), None
        if not order.place_group(step):  # a later leg begins without the match phase
            why_not = order.leg and self.view.may_interrupt and self.view.graph.why_load_waits(
                order, {}) or self.view.deep_lanes.why_no_pick(order, place)
        else:
            why_not = place and self.fleet.groups.why_unusable(order, order.robot, step, place)
            if place and not why_not:
                return self._avoid_wait(order, step, chosen)
            choice, why_not = self.fleet.groups.choose(order, step, chosen, why_not)
        return [choice] if choice else (
            [events.OrderReleased(order.order_id, order.robot, why_not)] if why_not else [])

    def _avoid_wait(self, order: OrderRecord, step: str, chosen: Set[str]) -> Proposals:
        """Choose another place of a group, if a robot waits for a person at this order's."""
        view, place = self.view, order.place(step)
        if not view.awaits_person(place, order.robot):
            return []
        why = OrderReason.PLACE_BUSY(place=place)
        choice, _ = self.fleet.groups.choose(order, step, set(chosen), why)
        # It leaves a queue only for a place without one, or queues would trade robots.
        if not choice or choice.place in chosen or self.state.slots.why_reserved(choice.place):
            return []
        if (view.soonest(order.robot, [place, choice.place])[0] == place
                or view.awaits_person(choice.place, order.robot)):
            return []
        chosen.add(choice.place)
        return [choice]

    def _avoid_burying(self, order: OrderRecord, chosen: Set[str]) -> Proposals:
        """Choose another place of a group, if an order has come that needs one behind this."""
        lanes = self.view.deep_lanes
        why = order.state == State.TO_DROP and lanes.why_better_later(order, order.place('drop'))
        if not why:
            return []
        choice, _ = self.fleet.groups.choose(order, 'drop', set(chosen), why)
        if not choice or lanes.why_better_later(order, choice.place) or not all(
                map(self.state.slots.aims_at, lanes.free_behind(choice.place))):
            return []
        chosen.add(choice.place)
        return [choice]

    def _drop_place(self, order: OrderRecord, chosen: Set[str]) -> Proposals:
        """Keep, change or wait for the drop place of a load that is on its way."""
        view, place = self.view, order.place('drop')
        why_not = place and (view.why_no_drop(order, place) or why_failed(order)
                             or self.fleet.choice.why_needed(order.order_id, place)) or ''
        if place and not why_not:
            if deeper := view.deeper_place(order):
                return self._go_deeper(order, deeper, chosen)
            return [events.OrderHeld(order.order_id, '')] if order.held_ms else (
                self._avoid_wait(order, 'drop', chosen) or self._avoid_burying(order, chosen)
                if order.place_group('drop') else [])
        choice: events.PlaceChosen | events.OrderRedirected | None
        if order.place_group('drop'):
            choice, why_no_other = self.fleet.groups.choose(order, 'drop', chosen, why_not)
        else:
            others = {other: view.why_no_drop(order, other)
                      or self.fleet.choice.why_needed(order.order_id, other, chosen)
                      for other in self.fleet.places.options(order)
                      if other != place and other not in chosen}
            choice = next((events.OrderRedirected(order.order_id, other, why_not)
                           for other, reason in others.items() if not reason), None)
            why_no_other = why_none([why_not, *filter(None, others.values())])
        if choice is None:
            return self.fleet.places.hold(order, why_no_other)
        if order.misses >= MISSES:  # going back and forth does not start the time-out again
            left = {place: order.held_ms or view.now_ms, **dict(order.left_places)}
            if choice.place in left and (
                    view.now_ms - min(left.values()) >= int(1000.0 * view.config.drop_wait_s)):
                return [events.OrderGivenUp(order.order_id, why_not)]
        chosen.add(choice.place)
        return [choice]

    def _go_deeper(self, order: OrderRecord, place: str, chosen: Set[str]) -> Proposals:
        """Move a drop further into its deep lane; an order that had that place chooses again."""
        if place in chosen:
            return []
        chosen.add(place)
        return [*(events.OrderRedirected(one, '', '') for one in self.state.slots.aims_at(place)),
                events.PlaceChosen(order.order_id, order.leg, 'drop', place, '')
                if order.place_group('drop')
                else events.OrderRedirected(order.order_id, place, '')]

    def _put_back(self, order: OrderRecord, claims: Claims) -> Proposals:
        """Choose another slot for a load that cannot be set down where it was to be."""
        view, place = self.view, order.refuge
        if place and order.misses < MISSES and not view.why_no_drop(order, place):
            return []
        failures = self._failures(order)
        if view.may_interrupt and failures.is_paused(view.now_s):
            claims.detained[order.robot] = failures.why
            return [events.OrderRedirected(order.order_id, '', failures.why)] if place else []
        for other in sorted(self.fleet.choice.to_set_down(order, claims.places),
                            key=lambda slot: failures.slots_s.get(slot, -inf)):
            if other != place and not view.why_no_drop(order, other):
                return self._redirect(order, [other], claims.places,
                                      failures.why or OrderReason.NEAREST_FREE())
        if place and view.may_interrupt and (
                why := self.state.slots.why_taken(place, order.order_id)):
            return [events.OrderRedirected(order.order_id, '', why)]
        if not place and view.may_interrupt:
            claims.detained.setdefault(order.robot, OrderReason.NO_PLACE(
                why=OrderReason.STORAGE_FULL(load=order.load)))
        return []

    def _failures(self, order: OrderRecord) -> _Failures:
        """Return where an order's load could not be put back, including its present slot."""
        failures = self._failed.get(order.order_id) or _Failures()
        if order.refuge and (why := why_failed(order)):
            failures.slots_s[order.refuge], failures.why = self.view.now_s, why
            self._failed[order.order_id] = failures
        return failures

    def _redirect(self, order: OrderRecord, places: List[str], chosen: Set[str],
                  reason: str) -> Proposals:
        """Send an order to the place that its robot can use soonest."""
        best = self.view.soonest(order.robot, places)[:1]
        chosen.update(best)
        return [events.OrderRedirected(order.order_id, place, reason) for place in best]
