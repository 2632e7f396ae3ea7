# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides what robots do, in rounds of a few phases.

Each phase reads the same view and returns proposals for the log. The round's claims keep two
phases from promising the same thing. A phase that raises loses its proposals, claims and caches,
and the others go on (`coordinator/containment.py`).
"""

from dataclasses import replace
from typing import Collection, Dict, List, Optional, Sequence, Tuple, Type

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.backlog import Lane
from robot_swarm_orch.coordinator.assignment.order_places import why_keeps_failing
from robot_swarm_orch.coordinator.assignment.order_starts import Command
from robot_swarm_orch.coordinator.assignment.outlook import Outlook
from robot_swarm_orch.coordinator.assignment.pacing import Pacing
from robot_swarm_orch.coordinator.assignment.phases.dig import Dig
from robot_swarm_orch.coordinator.assignment.phases.energy import Charge, ChargeNearest, Estimate
from robot_swarm_orch.coordinator.assignment.phases.hand_over import HandOver
from robot_swarm_orch.coordinator.assignment.phases.match import Match, MatchNearest
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.assignment.phases.places import Places
from robot_swarm_orch.coordinator.assignment.phases.reassign import Reassign
from robot_swarm_orch.coordinator.assignment.phases.rest import Rest
from robot_swarm_orch.coordinator.assignment.phases.urgency import Inherit
from robot_swarm_orch.coordinator.assignment.resting_places import update_intents
from robot_swarm_orch.coordinator.state import bars, saga
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import OrderStatus

PHASES: Dict[str, Type[Phase]] = {
    'places': Places,       # choose and check the places of running orders
    'hand-over': HandOver,  # set down loads that their robots cannot deliver
    'urgency': Inherit,     # pass urgency to the orders that others wait for
    'energy': Charge,       # decide which robots charge
    'reassign': Reassign,   # take orders from robots that cannot go on
    'match': Match,         # give waiting orders to robots
    'dig': Dig,             # move loads out of the way of waiting orders
    'rest': Rest,           # send the other robots to charge, park or wait
    'estimate': Estimate,   # update the cost of waiting orders
}
FALLBACKS: Dict[str, Type[Phase]] = {'energy': ChargeNearest, 'match': MatchNearest}
"""Simple stand-ins for the phases that a fleet cannot do without."""


def _part(phase: str) -> str:
    return f'the {phase} phase'


class Dispatch:
    """The dispatch of one leader on one version of the site; `round` is the latest one."""

    def __init__(self, view: Availability, command: Command, term: int):
        """Start from the replicated state."""
        self._view, self._state, self._term = view, view.state, term
        self._containment, self._pacing = view.parts.containment, Pacing()
        self.fleet = Fleet(view, command, term)
        self.round, self._outlook = Round(self.fleet), Outlook(self.fleet)
        self._phases = {name: phase(self.fleet) for name, phase in PHASES.items()}
        self._phases.update((f'fallback {name}', phase(self.fleet))
                            for name, phase in FALLBACKS.items())

    def applied(self, effects: Effects) -> None:
        """Follow an entry of the log."""
        fleet = self.fleet
        if (effects.orders or effects.commands or effects.closed or effects.ways or effects.moves
                or effects.alarm):
            self._pacing.wake()
        if effects.alarm:  # no round is made during an alarm for the whole site
            self._view.intents.clear()
        for order in filter(None, map(self._state.order, effects.orders)):
            self._containment.call('statistics', None, self._view.stays.applied, order.order_id)
            self._containment.call('statistics', None, self._outlook.times.applied, order)
            fleet.queue.update(order.order_id)
            fleet.digging.note(order)
            if order.state in saga.ENDED:
                self._containment.call('appointments', None, fleet.appointments.ended, order)
                fleet.queue.ended(order.order_id, effects.orders)

    def is_due(self) -> bool:
        """Take in the orders whose time has come; return whether a round is worth making."""
        view, queue = self._view, self.fleet.queue
        queue.release_due()
        if queue.outdated or queue.urgencies.has_unchecked or self.round.claims.early:
            self._pacing.wake()
        robots = self._containment.each(self._state.keeper.names, lambda name: [
            self.fleet.rules.why_not_idle(name) or (view.has_idled(name), view.may_return(name))])
        return self._pacing.is_due(view.now_s, (queue.backlog.version, view.is_scheduled, robots))

    def idle(self, excluded: Collection[str]) -> List[Candidate]:
        """Return the robots that could start on something new now."""
        rules = self.fleet.rules
        return self._containment.each(self._state.keeper.names, lambda name: (
            () if name in excluded or rules.why_not_idle(name) else [rules.candidate(name)]))

    def decide(self, excluded: Collection[str] = ()) -> Proposals:
        """Make a round, without some robots; return the proposals of all phases."""
        fleet = self.fleet
        fleet.time.begin()
        self.round = Round(fleet, self.idle(excluded), self.round)
        self._containment.call('the energy forecast', None, fleet.forecast.update)
        self._containment.call('charging', None, update_intents, fleet.forecast,
                               fleet.charging.plan)
        fleet.plugins.begin_round()
        proposals = []
        for name in PHASES:
            proposals += self._run(name)
            if name in FALLBACKS and self._containment.suspension(_part(name)):
                proposals += self._run(f'fallback {name}')
        return proposals

    def _run(self, name: str) -> Proposals:
        phase, round_, claims = self._phases[name], self.round, self.round.claims.copy()

        def rebuild() -> None:
            round_.claims, self._phases[name] = claims, type(phase)(self.fleet)
            for order_id in tuple(self._containment.newly_set_aside):
                self.fleet.queue.update(order_id)
        proposals = self._containment.run(_part(name), rebuild, phase.propose, round_) or []
        round_.claims.orders.update(filter(None, (
            getattr(event, 'order_id', None) for event in proposals)))
        return proposals

    # Explanations

    def status_of(self, order: OrderRecord, now: bool = False) -> OrderStatus:
        """Return the status of an order with why it waits; `now` adds what takes time to find."""
        status = self._state.status_of(order, self._term)
        failure = self._containment.set_aside(order) or (
            order.state == saga.State.WAITING and self._containment.suspension('dispatch'))
        if failure and order.state not in saga.ENDED and not order.wait_ms:
            return replace(status, reason=OrderReason.SET_ASIDE(part=failure.part,
                                                                cause=failure.cause))
        if why := self.why_keeps_failing(order):
            return replace(status, reason=why)
        if order.state != saga.State.WAITING or (self.is_held(order) if now else order.held_ms):
            return status
        last_reason = '' if order.held_ms else status.reason
        return replace(status, reason=self._why_waits(order, last_reason, now))

    def why_keeps_failing(self, order: OrderRecord) -> Optional[str]:
        """Return how the robot of an order fails to put its load down at one place or another."""
        is_trying = order.state in saga.SETTING_DOWN and order.state not in saga.IN_DOUBT
        return why_keeps_failing(order) or (
            self.round.not_put_back.get(order.order_id) if is_trying else None)

    def estimates(self, order_ids: Sequence[str]) -> Tuple[OrderEstimate, ...]:
        """Return when orders are expected to start and to end, as far as that can be told."""
        match = self._phases['match']
        planned = match.planned if isinstance(match, Match) else {}
        return self._outlook.estimates(order_ids, planned)

    def is_held(self, order: OrderRecord) -> bool:
        """
        Return whether an order waits for the reason with which it was held.

        Held orders are not checked during an alarm for the whole site, or while no robot works.
        What would have passed then waits for that.
        """
        if not order.held_ms:
            return False
        is_unchecked = self._state.alarms.is_site_wide or self._view.is_reach_unknown
        return not is_unchecked or bool(as_reason(order.reason).needing_person())

    def _why_waits(self, order: OrderRecord, last_reason: str, now: bool) -> str:
        fleet, order_id, backlog = self.fleet, order.order_id, self.fleet.queue.backlog
        if not_yet := fleet.queue.later.why_not(order):
            return not_yet
        lane = fleet.starts.lane_of(order)
        if now and (why := fleet.places.why_not(order)) and not self._is_cleared(why, lane):
            return OrderReason.NO_PLACE(why=why)
        if now and (why := self._why_held_back(order)) and not fleet.rules.who_could(lane, False):
            return OrderReason.HELD_BACK(why=why)
        robots = fleet.rules.who_could(lane, now)
        if robots.code is OrderReason.CAN_TAKE and (
                why := self._phases['match'].why_waits(order_id)):
            return bars.shortened(OrderReason.HELD_BACK(why=why))
        ahead = backlog.ahead_of(order_id, self._state.time_ms, self._view.parts.ros_time()) if (
            now and order_id in backlog) else ()
        return bars.in_context(robots, last_reason, *ahead)

    def _is_cleared(self, why_no_place: str, lane: Lane) -> bool:
        """Return whether a place is made usable once the order has its turn and a robot."""
        reason = as_reason(why_no_place)
        if reason.part(OrderReason.NO_CHARGER, OrderReason.CHARGER_IN_USE):
            return self.fleet.rules.who_could(lane, True).code is not OrderReason.CAN_TAKE
        return bool(reason.part(OrderReason.DIG_PLANNED, OrderReason.DUG_AWAY))

    def _why_held_back(self, order: OrderRecord) -> Optional[str]:
        early = (OrderReason.EARLY(robot=name) for name, (order_id, _)
                 in self.round.claims.early.items() if order_id == order.order_id)
        return (self.fleet.queue.why_crowded(order) or self.round.trips.reasons.get(order.order_id)
                or next(early, None))
