# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Gives waiting orders to robots.

The plans (`plan/`), or another allocator (`matching.py`), pair idle robots with orders. Each pair
is then checked, since its order may have to wait for a place, a dead end, traffic or its
appointment. The robots of such orders are offered others.
Last, urgent orders that are left take the robots of less urgent ones.
"""

from functools import cache
from math import inf
from typing import Collection, Dict, List, Mapping, Optional, Sequence, Set, Tuple, Union

from robot_swarm_orch.config import PLAN
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.backlog import Lane, NO_QUEUES, Queues
from robot_swarm_orch.coordinator.assignment.batteries.charge_targets import charge_targets
from robot_swarm_orch.coordinator.assignment.claims import Claims
from robot_swarm_orch.coordinator.assignment.dead_ends import is_advancing
from robot_swarm_orch.coordinator.assignment.matching import Matching
from robot_swarm_orch.coordinator.assignment.phases.phase import Fleet, Phase, Proposals, Round
from robot_swarm_orch.coordinator.assignment.place_groups import open_choices
from robot_swarm_orch.coordinator.assignment.plan.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.plan.planner import Planned, Planner
from robot_swarm_orch.coordinator.assignment.preemption import own_priority, takeovers
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import OrderKind

_URGENT = 32    # orders that may preempt others in one round
_DEMANDING = 8  # the most urgent lanes, for which robots charge more than usual or stay near
_OFFERS = 3     # allocations in one round
_FALLBACK_ORDERS = 256
_ONE_ORDER = 'the start of an order'  # a part that is contained for each order by itself

_Pairs = Mapping[str, Tuple[str, str]]
"""An idle robot, and why that one, by order id."""


class _Offers:
    """The orders that one round offers to robots, and what becomes of them."""

    def __init__(self, fleet: Fleet, round_: Round):
        self._fleet, self._queue, self._places = fleet, fleet.queue, fleet.places
        self._claims, self._trips = round_.claims, round_.trips
        self.given: Dict[str, OrderRecord] = {}  # by robot
        self.whys: Dict[str, str] = {}           # why each of these got its robot, by order id
        self.drops: Dict[str, str] = {}          # those that take an alternate, by order id
        self.holds: Proposals = []               # events of orders that wait for a place
        self.without_place: Set[str] = set()     # ids of those that could have had a robot
        self.unheld: List[str] = []              # ids of held orders whose places are usable again
        self.asked = set(fleet.queue.held)       # ids of orders that are not offered any more

    def check_held(self) -> Proposals:
        """Offer the held orders that could begin now; return events about the others."""
        view, orders, trial = self._fleet.view, self._queue.held_to_check(), Claims()
        if orders and view.is_reach_unknown:  # without any robot, that is the reason
            return [] if any(view.state.keeper.enrolled) else [
                events.OrderHeld(order.order_id, '') for order in orders]
        # Only as many are let go as a place group has places, so the most urgent come first.
        orders.sort(key=lambda order: -self._queue.urgency_s(order) if order.place_groups else 0.0)
        proposals = []
        for order in self._fleet.time.in_rotation(orders):
            if why_not := self._places.destination(order, trial).why_not:
                proposals += self._places.hold(order, why_not)
            else:
                self.unheld.append(order.order_id)
                trial.groups.update(open_choices(order))
        self.asked.difference_update(self.unheld)
        return proposals

    def queues(self) -> Queues:
        """Return the orders that can still be offered."""
        view, dead_ends = self._fleet.view, self._fleet.starts.dead_ends
        return self._queue.backlog.look(view.now_ms, view.parts.ros_time(), self.asked,
                                        dead_ends.floor_s if dead_ends.is_any_full else None)

    def claim_places(self, order: OrderRecord) -> bool:
        """Return whether an order gets its places; if not, it is held."""
        drop, why_not = self._places.destination(order, self._claims)
        if why_not:
            self.without_place.add(order.order_id)
            self.holds += self._places.hold(order, why_not)
            return False
        if drop and order.leg_kind == OrderKind.MOVE and drop != order.place('drop'):
            self.drops[order.order_id] = drop
        self._places.claim(order, drop, self._claims)
        return True

    def hold_if_unusable(self, order: OrderRecord) -> None:
        """Hold an order without a robot, if it waits for a place rather than for a robot."""
        if self._places.why_not(order):
            self.claim_places(order)
            self.asked.add(order.order_id)

    def accept(self, pairs: _Pairs, is_last: bool) -> bool:
        """Start those of some pairs that can start; return whether to allocate once more."""
        self.asked.update(pairs)
        held_back: Set[str] = set()
        orders, time = self._cheapest_first(pairs), self._fleet.time
        has_time = time.grace()
        for index, order in enumerate(orders):
            if self.given and not has_time():
                return False
            robot, why = pairs[order.order_id]
            if not is_last and (rival := self._held_back_rival(why, held_back)):
                self.asked -= {one.order_id for one in orders[index:]} - {rival}
                return True
            with WorkingOn(order):
                if not self._offer(robot, order, why):
                    held_back.add(order.order_id)
        return bool(held_back) and not (self.given and time.is_overdue)

    def _offer(self, robot: str, order: OrderRecord, why: str) -> bool:
        """Start, hold or time an order; return False if its robot should be offered another."""
        fleet = self._fleet
        wait = fleet.appointments.wait(robot, order)
        if robot in (unable := self._places.unable(order, self._claims)):
            fleet.starts.exclude(order.order_id, unable)
            self._queue.estimate(order)
            return False
        if wait and not self._places.why_not(order):
            self._claims.early[robot] = order.order_id, wait
        elif self._queue.why_crowded(order) or (
                not fleet.time.is_overdue and self._trips.holds_back(robot, order)):
            return False
        elif self.claim_places(order):
            fleet.starts.dead_ends.add(order, self._queue.urgency_s(order))
            self._trips.add(robot, order)
            self.given[robot], self.whys[order.order_id] = order, why
        return True

    def offer_to_nearest(self, order: OrderRecord, idle: Collection[str]) -> None:
        """Give an order to the nearest of some robots, whatever traffic it will meet."""
        containment, ways = self._fleet.view.parts.containment, []
        with WorkingOn(order):
            robots = set(idle).difference(self.given, self._places.unable(order, self._claims))
            errors: Dict[str, Exception] = {}
            for name in sorted(robots):
                try:
                    if (way_s := self._fleet.rules.way_s(name, order)) is not None:
                        ways.append((way_s, name))
                except Exception as error:
                    errors[name] = error
            for name, raised in errors.items():
                if len(errors) == len(robots):  # so it is the order's fault
                    raise raised
                WorkingOn(name).mark(raised)
                containment.contain(_ONE_ORDER, raised)
            if ways and self.claim_places(order):
                way_s, robot = min(ways)
                self.given[robot] = order
                self.whys[order.order_id] = OrderReason.RANKED(
                    rank=1, idle=len(ways), away_s=way_s)

    def _held_back_rival(self, why: str, held_back: Collection[str]) -> Optional[str]:
        """Return the order for which a nearer robot was passed over, if that does not begin."""
        taken = as_reason(why).part(OrderReason.NEAREST_TAKEN)
        if taken is None or taken.args['other'] in self.given:
            return None
        rival = self._fleet.view.state.live[taken.args['order']]
        is_held_back = rival.order_id in held_back or self._queue.why_crowded(rival)
        return rival.order_id if is_held_back else None

    def _cheapest_first(self, pairs: _Pairs) -> List[OrderRecord]:
        """Sort orders by cost; of those to one place that may become taken, the oldest leads."""
        fleet, orders, costs_s = self._fleet, self._queue.oldest_first(pairs), {}
        latest_s: Dict[str, float] = {}
        for order in orders:
            cost_s = (fleet.rules.to_goal_s(pairs[order.order_id][0], fleet.starts.lane_of(order))
                      - self._queue.urgency_s(order))
            if (drop := order.place('drop')) not in fleet.view.site.stations:
                cost_s = latest_s[drop] = max(cost_s, latest_s.get(drop, -inf))
            costs_s[order.order_id] = cost_s
        return sorted(orders, key=lambda order: costs_s[order.order_id])

    def preempt(self, idle: Collection[str]) -> Proposals:
        """Give orders that none of the `idle` robots can take the robots of less urgent ones."""
        view, live = self._fleet.view, self._fleet.view.state.live
        unable = cache(lambda order_id: self._places.unable(live[order_id], self._claims))

        def way_s(robot: str, order: OrderRecord) -> Optional[float]:
            with WorkingOn(order):
                is_able = (robot not in unable(order.order_id)
                           and view.state.robots[robot].order_id not in self._claims.orders)
                return self._fleet.rules.way_s(robot, order) if is_able else None
        gap, priority = view.config.preempt_priority_gap, self._queue.urgencies.priority
        if not view.may_interrupt:  # the log knows only the orders' own priorities
            priority = own_priority
        least = gap + min(map(priority, (*view.running(), *self.given.values())), default=inf)
        takers = [order for order in self._queue.top(_URGENT, self.asked)
                  if priority(order) >= least and all(way_s(one, order) is None for one in idle)]
        proposals: Proposals = []
        for robot, loser, order in takeovers(view.state, takers, gap, way_s, self.given,
                                             self.claim_places, self._queue.level_s, priority):
            code = OrderReason.AHEAD_OF if robot in self.given else OrderReason.TAKEN_FROM
            if robot not in self.given:
                proposals.append(
                    events.TaskPreempted(loser.order_id, robot, order.order_id)
                    if order.priority > loser.priority else events.OrderReleased(
                        loser.order_id, robot,
                        OrderReason.PREEMPTED(robot=robot, order=order.order_id)))
            self.given[robot], self.whys[order.order_id] = order, code(order=loser.order_id)
        return proposals


class Match(Phase):
    """Claims robots, places and loads for the orders that begin."""

    def __init__(self, fleet: Fleet):
        """Start without predictions and plans."""
        super().__init__(fleet)
        self._busy = BusyRobots(fleet.forecast, fleet.rules)
        self._allocator: Union[Planner, Matching] = (
            Planner if fleet.view.config.allocator == PLAN else Matching)(fleet, self._busy)

    @property
    def planned(self) -> Dict[str, Planned]:
        """Return the place of each order in a plan; other allocators make none."""
        return self._allocator.planned if isinstance(self._allocator, Planner) else {}

    def why_waits(self, order_id: str) -> Optional[str]:
        """Return for which busy robot an order is planned, or that a plugin has declined it."""
        return self._allocator.why_waits(order_id)

    def propose(self, round_: Round) -> Proposals:
        """Return the events that start, hold and preempt orders."""
        round_.charge_targets = {}
        if len(self.fleet.queue.backlog) or self.state.engaged and round_.idle:
            self._busy.keep_fresh()
            return self._match(round_)
        return []

    def _match(self, round_: Round) -> Proposals:
        fleet, queue, available = self.fleet, self.fleet.queue, self.available(round_)
        offers = _Offers(fleet, round_)
        proposals = offers.check_held()
        held = set(offers.asked)
        free = [robot for robot in round_.unclaimed if not fleet.rules.why_no_order(robot.name)]
        fleet.starts.dead_ends.count(queue.urgency_s, fleet.charging.plan.first,
                                     self._exempt(held, free))
        bidders = self._bidders(available) if len(queue.backlog) else []
        is_due = self._allocator.is_due(free) or bool(offers.unheld)
        queues = offers.queues() if round_.unclaimed or bidders or is_due else NO_QUEUES
        if bidders and not fleet.bids.unsent:
            fleet.bids.unsent = fleet.bids.call(self.view.now_s, bidders, queues.urgent_goals())
        if is_due:
            proposals += self._allocate(round_, offers, list(map(fleet.rules.for_orders, free)),
                                        queues)
        available = [name for name in available if name not in round_.claims.robots]
        round_.trips.has_queue = fleet.starts.dead_ends.is_any_full and any(
            map(queue.why_crowded, queue.top(_DEMANDING, held.union(offers.whys))))
        if self.view.config.preempt_priority_gap:
            proposals += offers.preempt([name for name in available if name not in offers.given])
        if offers.without_place and not self.view.is_uniform:  # a closure seldom cuts off only one
            for one in fleet.time.within(queue.top(_URGENT, offers.asked | offers.without_place)):
                if fleet.places.why_cut_off(one, None):
                    offers.hold_if_unusable(one)
        proposals += _outcome(self, round_, offers)
        round_.charge_targets = self._charge_targets(
            round_, queues, [robot for robot in free if robot.name not in round_.claims.robots])
        return proposals

    def _exempt(self, held: Collection[str],
                free: Sequence[Candidate]) -> Optional[Tuple[str, Lane]]:
        """
        Return the one order that may begin during a long queue at the chargers.

        It is the most urgent of those that a free robot can do, also if it is a little early for
        its appointment. None may while another advances.
        """
        fleet, view, live = self.fleet, self.view, self.state.live
        if not fleet.charging.plan.allows_one or any(
                is_advancing(view, live[order_id]) for order_id in self.state.engaged):
            return None
        queues = fleet.queue.backlog.look(view.now_ms, view.parts.ros_time(), held)
        heads = [queues.order_ids(lane, 1)[0] for lane in range(len(queues.lanes))]
        robots = list(map(fleet.rules.for_orders, free))
        for order_id in fleet.time.within(
                fleet.queue.backlog.most_urgent_first(heads, view.now_ms, view.parts.ros_time())):
            order, lane = live[order_id], fleet.queue.backlog.lane(order_id)
            with WorkingOn(order):
                if any((way_s := fleet.rules.way_s(one.name, order)) is not None
                       and one.lasts(way_s, lane) for one in robots):
                    return order_id, lane
        return None

    def _allocate(self, round_: Round, offers: _Offers, robots: Sequence[Candidate],
                  queues: Queues) -> Proposals:
        """Offer orders to idle robots; return the events that move running orders to them."""
        fleet, claims, has_time = self.fleet, round_.claims, self.fleet.time.allocation_box()
        proposals: Proposals = []
        for offers_left in reversed(range(_OFFERS)):
            matches = self._allocator.match(robots, queues, round_, has_time)
            for order, robot, why in matches.moves:
                if not fleet.places.why_cut_off(order, robot):
                    claims.orders.add(order.order_id)
                    proposals += self.transfer(round_, order, why, robot)
            for order in fleet.time.within(fleet.queue.oldest_first(matches.awaited)):
                offers.hold_if_unusable(order)
            if not offers.accept(matches.starts, is_last=not offers_left):
                break
            busy = {*offers.given, *claims.early, *claims.robots}
            robots, queues = [robot for robot in robots if robot.name not in busy], offers.queues()
        return proposals

    def _bidders(self, idle: Collection[str]) -> List[str]:
        """Return the robots to ask for bids now: those that are idle, or at their last drop."""
        return sorted({*idle, *(
            order.robot for order in self.view.running() if order.state == saga.State.DROPPING)}
        ) if self.fleet.bids.is_due(self.view.now_s) else []

    def _charge_targets(self, round_: Round, queues: Queues,
                        idle: Sequence[Candidate]) -> Dict[str, float]:
        """Return the charge that idle robots need for the most urgent orders that are left."""
        view, low = self.view, self.view.config.charge_below  # low robots charge anyway
        if not view.site.chargers or all(view.battery(robot.name) < low for robot in idle):
            return {}
        lanes = [queues.lanes[lane] for lane in (-queues.heads_s()).argsort()[:_DEMANDING].tolist()
                 if queues.order_ids(lane, 1)[0] not in round_.claims.robots.values()]
        # A battery that lasts for one place of a group lasts for the nearest.
        return charge_targets(self.fleet.forecast, [
            lane._replace(goal=goals[0], pick=None)
            if lane.pick and (goals := self.fleet.groups.pick_nodes(lane.pick)) else lane
            for lane in lanes], idle)


class MatchNearest(Phase):
    """Stands in while `Match` is suspended: each order gets the nearest robot that can do it."""

    def propose(self, round_: Round) -> Proposals:
        """Return the events that start and hold orders; an exception costs only its order."""
        fleet, offers, idle = self.fleet, _Offers(self.fleet, round_), self.available(round_)
        contained = self.view.parts.containment.call
        proposals: Proposals = contained(_ONE_ORDER, [], offers.check_held)
        orders = fleet.queue.top(_FALLBACK_ORDERS if idle else 0, offers.asked)
        orders.sort(key=lambda order: -fleet.queue.urgencies.priority(order))
        for order in fleet.time.within(orders):
            contained(_ONE_ORDER, None, offers.offer_to_nearest, order, idle)
        return proposals + _outcome(self, round_, offers)


def _outcome(phase: Phase, round_: Round, offers: _Offers) -> Proposals:
    """Return the events that hold and start the offered orders."""
    proposals = list(offers.holds)
    phase.fleet.queue.note_starts(order.order_id for order in offers.given.values())
    for robot, order in offers.given.items():
        why = offers.whys[order.order_id]
        if order.only_robot:
            why = OrderReason.NAMED_ROBOT() if order.spec.robot else OrderReason.BOUND_ROBOT()
        proposals += phase.view.parts.containment.call(
            _ONE_ORDER, [], phase.assign, round_, robot, order, why,
            offers.drops.get(order.order_id))
    # No time-out runs against orders that now wait only for a robot.
    decided = offers.without_place.union(round_.claims.robots.values())
    return proposals + [events.OrderHeld(one, '') for one in offers.unheld if one not in decided]
