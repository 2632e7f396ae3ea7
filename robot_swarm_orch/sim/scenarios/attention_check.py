# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Leaves the fleet alone before and after the clean-up, and checks the operator's list then."""

from typing import Callable, Dict, Optional, Sequence, Set

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.operations.attention.listing import rows_of
from robot_swarm_orch.sim.checkers.attention_checks import AttentionChecker, Body
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.stall_check import Ending
from robot_swarm_orch.types import OrderKind
from robot_swarm_orch.util.documents import Document

HANDS_OFF_MAX_S = 300.0
"""A fleet that is still busy after this long is left to the checkers of progress."""

_ROUND_S = 1.0


class HandsOff:
    """A time in which nobody acts. It is over when each order has ended or is on the list."""

    def __init__(self, fleet: ScenarioFleet, start_s: float):
        """Begin at some time."""
        self._fleet, self._start_s, self._round_s = fleet, start_s, start_s + _ROUND_S
        self.checker, self.is_over = AttentionChecker(start_s), False
        self._charges_s: Dict[str, float] = {}  # order -> since when its robot charges

    def observe(self) -> None:
        """Look at the list and the fleet, once a round."""
        fleet, leader = self._fleet, self._fleet.leading_replica()
        if fleet.now_s >= self._round_s and leader is not None:
            self._round_s = fleet.now_s + _ROUND_S
            world, state, later = fleet.world, leader.state, _for_later(leader, fleet.now_s)
            self.checker.feed(
                fleet.now_s, {name: (order.leg, order.state, order.robot)
                              for name, order in state.live.items()},
                {order for row in rows_of(fleet.picture()) for order in row.orders},
                [Body((world.x[robot.index], world.y[robot.index]), world.battery[robot.index],
                      state.robots[name].order_id if name in state.robots else '')
                 for name, robot in fleet.robots.items()], later, self._is_timed(leader))
            self.is_over = not self.checker.unlisted or bool(self.checker.violations)
        self.is_over |= fleet.now_s > self._start_s + HANDS_OFF_MAX_S

    def _is_timed(self, leader: Replica) -> bool:
        """
        Return whether a robot stays for an appointment, or has yet to charge for the usual time.

        A vehicle that reports only two levels counts as full after that time, even if it was.
        """
        now_s, state = self._fleet.now_s, leader.state
        self._charges_s = {
            name: self._charges_s.get(name, now_s) for name, order in state.live.items()
            if order.leg_kind == OrderKind.CHARGE and order.state == State.WORKING}
        charge_s = 3600.0 * self._fleet.options.world.charge_hours
        return any(now_s < since_s + charge_s for since_s in self._charges_s.values()) or any(
            order.state == State.DONE and now_s < order.appointment_s
            for order in state.ended.newest())


def _for_later(leader: Replica, now_s: float) -> Set[str]:
    """Return the orders whose time has not come, and those that by their terms depend on them."""
    live = leader.state.live
    later = {name for name, order in live.items()
             if order.is_paused or max(order.not_before_s, order.appointment_s) > now_s}
    size = 0
    while size < len(later):
        size, named = len(later), set().union(*(_names(live[name], leader) for name in later))
        later.update(name for name, order in live.items()
                     if not later.isdisjoint(order.after) or name in named
                     or not named.isdisjoint(_names(order, leader)))
    return later


def _names(order: OrderRecord, leader: Replica) -> Set[str]:
    """Return the storage places, lanes and loads that an order names, and its whole."""
    site, names = leader.site, {order.parent}
    for leg in legs_of(order):
        load = leader.state.ledger.loads.get(leg.load_id)
        for name in (leg.pick, leg.drop, *leg.alternates, load and load.place or ''):
            for place in site.place_groups.get(name, (name,)):
                lane = site.deep_lane_of(place)
                names.update(lane.places if lane else {place}.intersection(site.storage))
        names.add(leg.load_id)
    return names - {''}


class CheckedEnding(Observer):
    """The clean-up (`Ending`), between two times without any help."""

    name = 'stalls_and_attention'
    awaits = 'the orders had ended or were on the list of what needs a person'

    def __init__(self, fleet: ScenarioFleet, start_s: float, add: Callable[[Document], None]):
        """Take the arguments of `Ending`."""
        self._fleet, self._add = fleet, add
        self._hands_off = HandsOff(fleet, start_s)
        self._ending: Optional[Ending] = None
        self._is_cleaned_up = False

    def observe(self) -> None:
        """Go on with the part whose turn it is."""
        fleet, ending = self._fleet, self._ending
        if self.is_over:
            return
        if ending is None or self._is_cleaned_up:
            self._hands_off.observe()
            if self._hands_off.is_over and ending is None and not self.findings():
                self._ending = Ending(fleet, round(fleet.now_s, 2), self._add)
            else:
                self.is_over = self._hands_off.is_over
            return
        ending.observe()
        if ending.is_over:
            self._is_cleaned_up, self._hands_off = True, HandsOff(fleet, fleet.now_s)
            self.is_over = bool(ending.findings())

    def findings(self) -> Sequence[str]:
        """Return an order that is missing from the list, or the stall."""
        return (*self._hands_off.checker.violations,
                *(self._ending.findings() if self._ending else ()))
