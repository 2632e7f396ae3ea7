# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the leader gives idle robots to do: a charger, then orders, then a place to park.

It follows the waiting orders from entry to entry (`applied`), so that a decision looks at none of
their records but those that it gives out, and those whose drop place could not be used when they
were to be given out: they are held back until it can.
"""

from dataclasses import replace
from functools import cache
from itertools import islice
from math import inf

from robot_swarm_orch.coordinator.assignment import diversions
from robot_swarm_orch.coordinator.assignment.appointments import Appointments
from robot_swarm_orch.coordinator.assignment.backlog import Backlog, bonus_s, NO_QUEUES
from robot_swarm_orch.coordinator.assignment.batteries.charge_targets import charge_targets
from robot_swarm_orch.coordinator.assignment.batteries.energy import Energy
from robot_swarm_orch.coordinator.assignment.batteries.energy_manager import EnergyManager
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.bid_book import BidBook
from robot_swarm_orch.coordinator.assignment.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.dead_ends import DeadEndLimits
from robot_swarm_orch.coordinator.assignment.decision_time import DecisionTime
from robot_swarm_orch.coordinator.assignment.drop_places import DropPlaces, Round
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.handing_over import hand_overs
from robot_swarm_orch.coordinator.assignment.held_orders import HeldOrders
from robot_swarm_orch.coordinator.assignment.load_claims import LoadClaims
from robot_swarm_orch.coordinator.assignment.matching import Matching
from robot_swarm_orch.coordinator.assignment.nearer_robots import NearerRobots
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.pacing import Pacing
from robot_swarm_orch.coordinator.assignment.place_groups import PlaceGroups
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.assignment.preemption import takeovers
from robot_swarm_orch.coordinator.assignment.reassignment import Reassignment
from robot_swarm_orch.coordinator.assignment.resting import Resting
from robot_swarm_orch.coordinator.assignment.scheduled_orders import ScheduledOrders
from robot_swarm_orch.coordinator.assignment.trip_schedule import TripSchedule
from robot_swarm_orch.coordinator.state import bars, events, saga
from robot_swarm_orch.domain.order_reasons import OrderReason

# Orders that may take a robot from a less urgent one in one decision: those that matter most.
_TAKERS = 32
# The most urgent lanes for which robots charge more than usual.
_DEMANDING = 8
# Allocations in one decision: robots whose orders are held back are offered others.
_OFFERS = 3
# Waiting orders whose cost is estimated anew in one decision, and how often that is checked [s].
_REGROUPED, _ADAPT_S = 200, 1.0
# Idle robots top up their batteries while less than this share of the fleet works.
_LOW_LOAD = 0.4


class Tasking:
    """For one leadership: which robots are idle, and what each of them is given."""

    def __init__(self, view, command, term):
        """
        Begin with what waits.

        view: Availability. command(robot, kind, place, order_id): makes an events.CommandSent.
        term: that it leads in.
        """
        parts, state, routes = view.parts, view.state, view.parts.travel.routes
        self._view, self._parts, self._state = view, parts, state
        self._term, self._command = term, command
        self._energy = Energy(parts.site, parts.robot, parts.config.battery_reserve, routes)
        self._forecast, self._plugins = Forecast(view), PluginCalls(view)
        self.charging = EnergyManager(self._forecast, self._plugins)
        self.bids = BidBook(term, parts.config.bid_period_s)
        self._loads, self._dead_ends = LoadClaims(state), DeadEndLimits(view)
        self._groups = PlaceGroups(view, self._loads)
        self._starts = OrderStarts(view, self._energy, self._dead_ends, command)
        self._backlog = Backlog(self._starts.lane_of, pick_nodes=self._groups.pick_nodes)
        self._appointments = Appointments(view, self._starts)
        self.rules = Eligibility(self._forecast, self.charging, self.bids, self._starts,
                                 self._groups, self._appointments)
        self._drop_places = DropPlaces(view, self.rules, self._groups, self._loads, self.charging)
        self._busy = BusyRobots(self._forecast, self.rules)
        self._schedule = TripSchedule(view, self.rules, self._urgency_s)
        self._reassignment = Reassignment(view, self.rules, self._drop_places)
        self._nearer = NearerRobots(view, self.rules, self._drop_places)
        self._matching = Matching(view, self._backlog, self._busy, self._plugins)
        self.resting = Resting(view, self.rules, self.charging, self._appointments, self._schedule,
                               self._plugins)
        self.later = ScheduledOrders(state, routes, view.batteries.slowest_pace, parts.ros_time,
                                     self._starts.nodes_of)
        self._targets = {}  # robot -> the charge that it needs for a waiting order
        self._outdated = {}  # ids of waiting orders whose cost is to be estimated anew
        self._adapt_s, self._time = -inf, DecisionTime(parts)
        self._stations = frozenset(parts.site.stations)
        self._held = HeldOrders(state)
        self._call, self._pacing = None, Pacing()
        for order_id in state.waiting:
            self._put(state.live[order_id])
            parts.show_life()

    def applied(self, effects) -> None:
        """Follow what an entry of the log did to orders (records.Effects)."""
        self._loads.applied(effects)
        if (effects.orders or effects.commands or effects.closed or effects.ways or effects.moves
                or effects.alarm):
            self._pacing.wake()
        for order_id in effects.orders:
            self._view.stays.applied(order_id)
            self._drop_places.applied(order_id)
            if order_id in self._state.waiting:
                self._put(self._state.live[order_id])
            else:
                self._backlog.drop(order_id)
                self._held.note(self._state.order(order_id))
                self._starts.exclude(order_id, frozenset())
                if order_id not in self._state.live:
                    self._appointments.ended(self._state.order(order_id))
                    self.later.forget(order_id)
                    self._wake_followers(order_id, effects)

    def _wake_followers(self, order_id, effects):
        """Reconsider the waiting orders that name an ended one, if the log left them unchanged."""
        followers = self._state.ties.followers.get(order_id)
        for follower_id in sorted(followers.difference(effects.orders)) if followers else ():
            follower = self._state.live[follower_id]
            for one in (follower, *self._state.parts_of(follower)):
                if one.order_id in self._state.waiting:
                    self._put(one)

    def _put(self, order):
        """Take in an order that waits, or what was changed about it."""
        for order_id in self.later.press(order):
            if order_id in self._backlog:
                self._queue(self._state.live[order_id])
        if self.later.holds(order):
            self._backlog.drop(order.order_id)
            return
        self._queue(order)
        self._held.note(order)

    def _queue(self, order):
        """Let an order wait for a robot, as urgent as it is now."""
        rough = self._energy.rough
        self._backlog.put(order, self.later.since_ms(order), self.later.must_begin_s(order))
        if self._energy.rough != rough:
            self._outdated[order.order_id] = None

    def _regroup(self):
        """Estimate some waiting orders anew whose cost was rough, or may have changed."""
        view = self._view
        if view.now_s >= self._adapt_s and self._state.robots:
            self._adapt_s = view.now_s + _ADAPT_S
            most = max(view.consumption(name).route for name in self._state.robots)
            if self._energy.adapt(self._forecast.in_service(), 1.0 / most, view.routes('')):
                self._outdated.update(dict.fromkeys(self._backlog.order_ids()))
            self._outdated.update(dict.fromkeys(self._starts.unable))
        for order_id in self._time.within(list(islice(self._outdated, _REGROUPED))):
            del self._outdated[order_id]
            self._parts.show_life()
            if order_id in self._backlog:
                order = self._state.live[order_id]
                if order_id in self._starts.unable:
                    self._starts.exclude(order_id, self._drop_places.unable(order, Round()))
                self._queue(order)

    def idle(self, excluded) -> list:
        """Return the robots that could start on something new now, as Candidates."""
        return [self.rules.candidate(name) for name in self._state.keeper.names
                if name not in excluded and self.rules.why_not_idle(name) is None]

    def status_of(self, order, now=False):
        """
        Return what the world is told of an OrderRecord; with `now` also who could take it now.

        An order whose drop place can't be used waits for that, and says so.
        """
        status = self._state.status_of(order, self._term)
        if order.state != saga.State.WAITING or order.held_ms:
            return status
        why_not = self.later.why_not(order)
        if why_not:
            return replace(status, reason=why_not)
        why_not = now and self._drop_places.why_not(order)
        if why_not:
            return replace(status, reason=OrderReason.NO_PLACE(why=why_not))
        why_not = now and (self._why_crowded(order) or self._schedule.reasons.get(order.order_id)
                           or self.resting.why_waits(order.order_id))
        lane = self._starts.lane_of(order)
        if why_not and not self.rules.who_could(lane, False):
            return replace(status, reason=OrderReason.HELD_BACK(why=why_not))
        told = self.rules.who_could(lane, now)
        if told.code is OrderReason.CAN_TAKE and (
                why_not := self._matching.why_waits(order.order_id)):
            return replace(status, reason=bars.shortened(OrderReason.HELD_BACK(why=why_not)))
        ahead = () if not now or order.order_id not in self._backlog else (
            self._backlog.ahead_of(order.order_id, self._state.time_ms, self._parts.ros_time()))
        return replace(status, reason=bars.in_context(told, status.reason, *ahead))

    def _urgency_s(self, order):
        """Return the bonus of an OrderRecord, whether it waits or has a robot."""
        return float(bonus_s(self._view.now_ms, self._parts.ros_time(), self.later.since_ms(order),
                             order.priority, order.deadline_s, self.later.must_begin_s(order)))

    def _why_crowded(self, order):
        """Return for which dead end a waiting order is held back, '' if for none."""
        if not self._dead_ends.is_any_full:
            return ''
        return self._dead_ends.why_not(order, self._starts.lane_of(order), self._urgency_s(order))

    def is_due(self) -> bool:
        """Take in the orders whose time has come; return whether `decide` is worth a call."""
        self._release_due()
        if self._outdated or self.resting.early:
            self._pacing.wake()
        park_ms = self._view.now_ms - 1000.0 * self._parts.config.park_after_s
        return self._pacing.is_due(self._view.now_s, (
            self._backlog.version, self._view.is_scheduled,
            [self.rules.why_not_idle(name) or self._state.robots[name].idle_ms <= park_ms
             for name in self._state.keeper.names]))

    def _release_due(self):
        for order_id in self.later.due():
            if order_id in self._state.waiting:
                self._put(self._state.live[order_id])

    def decide(self, excluded=()) -> list:
        """Return the events that give robots something to do, by the view as it is now."""
        self._time.begin()
        state, idle = self._state, self.idle(excluded)
        self._forecast.update()
        self._schedule.begin()
        self._plugins.begin_round()
        self._busy.count(len(idle))
        self._release_due()
        decided = self._drop_places.decide()
        changing = {event.order_id for event in decided}
        decided += [event for event in hand_overs(self._forecast, self.rules)
                    if event.order_id not in changing]
        self.resting.begin(self._drop_places)
        detained = self.resting.detained
        settled = [robot for robot in idle if robot.name not in state.pauses.newcomers]
        decided += self._plan_charging(settled, detained)
        given, about = self._reassign(idle)
        decided += about
        self._targets = {}
        if len(self._backlog):
            more, about = self._allocate([robot for robot in idle if robot.name not in given])
            given, decided = given.union(more), decided + about
        more, about = self._use_spare(
            [robot for robot in idle if robot.name not in given], decided)
        given, decided = given.union(more), decided + about
        self._appointments.hurry(self.resting.early, lambda name: self._is_needed(name, decided))
        places = self.resting.places(settled, given, self._busy.load)
        decided += diversions.send(self._view, self._command, places, detained)
        decided += diversions.resume(self._view, {*places, *detained, *self.charging.loaded})
        self._busy.keep_fresh()
        self._parts.travel.routes.budget.renew()
        self._regroup()
        return decided

    def _is_needed(self, name, decided):
        """Return whether a robot could keep a due appointment that has no other robot."""
        unserved = self._backlog.due_appointments(self._parts.ros_time()).difference(
            self._held.ids, (order_id for order_id, _ in self.resting.early.values()),
            (event.order_id for event in decided if isinstance(event, events.TaskAssigned)))
        return self._view.is_working(name) and any(
            self.rules.could_do(name, self._state.live[order_id], 0.0)
            for order_id in sorted(unserved)[:_DEMANDING])

    def _plan_charging(self, idle, detained):
        """Decide who charges; return the events that take robots off their orders for it."""
        config, names = self._parts.config, [robot.name for robot in idle]
        due_ms = self._view.now_ms - 1000.0 * config.park_after_s
        may_top_up = [name for name in names if self._state.robots[name].idle_ms <= due_ms
                      and not self._appointments.stays(name)
                      ] if self._busy.load < _LOW_LOAD and config.top_up_below else []
        return self.charging.decide(
            names, self._targets, self._energy.charge_for(self._backlog.least_tail_s()),
            [self.charging.chargers_for(order) for order in self._in_turn(self._held.to_charge)],
            may_top_up, detained.keys() - self.resting.early)

    def _reassign(self, idle):
        """Return (robots that take over an order, the events) where another robot cannot go on."""
        if not self._view.may_interrupt:
            return set(), []
        able = self._able(idle)
        return self._carry_out(self._reassignment.decide(
            able, lambda robot: self._has_other_work(robot, able)))

    def _use_spare(self, idle, decided):
        """Return the same for robots that got no order; a plugin's choices are left alone."""
        if (self._plugins.has('allocator') or not self._parts.config.look_ahead_s
                or not self._state.engaged or self._time.is_overdue):
            return set(), []
        return self._carry_out(self._nearer.decide(
            [name for name in self._able(idle) if name not in self.resting.early],
            {getattr(event, 'order_id', '') for event in decided}))

    def _able(self, idle):
        """Return the names of the idle robots that may get an order."""
        return [robot.name for robot in idle
                if robot.name not in self.charging.plan.busy
                and self.rules.why_no_order(robot.name) is None]

    def _carry_out(self, moves):
        """Return (robots that take over an order, the events) of some `reassignment.Move`s."""
        given, decided = set(), []
        for released, order, name in moves:
            decided.append(released)
            if name:
                given.add(name)
                decided += self._starts.begin(name, order, released.reason, order.target)
        return given, decided

    def _has_other_work(self, name, idle):
        """Return whether an urgent order waits that this robot could do, and no idle one."""
        orders = map(self._state.live.get,
                     self._backlog.of_highest_priority(_TAKERS, self._held.ids))
        return any(self.rules.way_s(name, order) is not None
                   and not self._drop_places.why_not(order)
                   and all(self.rules.way_s(other, order) is None for other in idle)
                   for order in orders)

    def _allocate(self, idle):
        """Return (names of robots that get an order, the events that give it and others)."""
        parts, rules = self._parts, self.rules
        free = [rules.for_orders(robot) for robot in idle if not rules.why_no_order(robot.name)]
        able = [robot for robot in free if robot.name not in self.charging.plan.busy]
        again, decided = self._drop_places.look_again(self._in_turn(self._held.due()),
                                                      self._time.in_rotation)
        held = self._held.ids.difference(order.order_id for order in again)
        self._dead_ends.count(self._urgency_s)
        asks = self._free_soon(able) if self.bids.is_due(self._view.now_s) else ()
        queues = self._queues(held) if idle or asks else NO_QUEUES  # a busy fleet needs none
        if asks and not self._call:
            self._call = self.bids.call(self._view.now_s, asks, queues.urgent_goals())
        round_, asked = Round(), set(held)
        given, whys = self._offer(free, queues, asked, round_)
        self._schedule.has_queue = self._dead_ends.is_any_full and any(map(
            self._why_crowded, self._in_turn(self._backlog.of_highest_priority(
                _DEMANDING, held.union(order.order_id for order in given.values())))))
        if parts.config.preempt_priority_gap:
            left = [robot.name for robot in able if robot.name not in given]
            decided += self._take_over(given, whys, asked, left, round_)
        if round_.waiting and not self._view.is_uniform:  # a closure seldom cuts off only one
            for order in self._time.within(self._in_turn(self._backlog.of_highest_priority(
                    _TAKERS, asked | round_.waiting))):
                if self._drop_places.why_cut_off(order, '') and self._drop_places.why_not(order):
                    self._drop_places.begin(order, round_)
        decided += round_.decided
        for name, order in given.items():
            why = OrderReason.NAMED_ROBOT() if order.only_robot else whys[order.order_id]
            decided += self._starts.begin(name, order, why, round_.drops.get(order.order_id, ''))
        # Their places can be used again, so no time runs against them while they wait for a robot.
        told = round_.waiting.union(order.order_id for order in given.values())
        decided += [events.OrderHeld(order.order_id, '') for order in again
                    if order.order_id not in told]
        self._targets = self._charge_targets(
            queues, given, [robot for robot in idle if robot.name not in given])
        return given.keys(), decided

    def _queues(self, without):
        """Return the waiting orders that may begin (Queues), but for some ids."""
        dead_ends = self._dead_ends
        return self._backlog.look(self._view.now_ms, self._parts.ros_time(), without,
                                  dead_ends.floor_s if dead_ends.is_any_full else None)

    def _offer(self, robots, queues, asked, round_):
        """
        Return (order by robot that gets one, why by order id).

        asked: ids of orders that are not offered; those that were are added to it.
        """
        has_time, given, whys, plan = self._time.allocation_box(), {}, {}, self.charging.plan
        for offers_left in reversed(range(_OFFERS)):
            robot_of = self._matching.match(robots, queues,
                                            plan.topping_up.union(plan.waiting), has_time)
            asked.update(robot_of)
            held_back = set()
            for order in self._time.within(self._in_turn(self._matching.planned)):
                if self._drop_places.why_not(order):  # it waits for a place, not for that robot
                    self._drop_places.begin(order, round_)
                    asked.add(order.order_id)
            orders = self._cheapest_first(robot_of)
            for index, order in enumerate(orders):
                if given and self._time.is_overdue:
                    break
                name, why = robot_of[order.order_id]
                if offers_left and (rival := self._held_back_rival(why, held_back, given)):
                    held_back.add(rival)
                    asked.difference_update({one.order_id for one in orders[index:]} - {rival})
                    break
                wait = self._appointments.wait(name, order)
                if self._is_unable(name, order, round_):
                    held_back.add(order.order_id)
                elif wait and not self._drop_places.why_not(order):
                    self.resting.let_wait(name, order.order_id, wait)
                elif self._why_crowded(order) or (
                        not self._time.is_overdue and self._schedule.holds_back(name, order)):
                    held_back.add(order.order_id)
                elif self._drop_places.begin(order, round_):
                    self._dead_ends.add(order, self._urgency_s(order))
                    self._schedule.add(name, order)
                    given[name], whys[order.order_id] = order, why
            if not held_back or given and self._time.is_overdue:
                break
            robots = [robot for robot in robots
                      if robot.name not in given and robot.name not in self.resting.early]
            queues = self._queues(asked)
        return given, whys

    def _held_back_rival(self, why, held_back, given):
        """Return the order for which a nearer robot was passed over, if that does not begin."""
        taken = why.part(OrderReason.NEAREST_TAKEN)
        if taken is None or taken.args['other'] in given:
            return ''
        rival = taken.args['order']
        return rival if rival in held_back or self._why_crowded(self._state.live[rival]) else ''

    def _is_unable(self, name, order, round_):
        """Return whether only other robots can use an order's places; then it waits for those."""
        unable = self._drop_places.unable(order, round_)
        if name in unable:
            self._starts.exclude(order.order_id, unable)
            self._queue(order)
        return name in unable

    def _cheapest_first(self, robot_of):
        """
        Return the OrderRecords of an allocation, in the order in which they may hold back others.

        Of those to one drop place that may become taken, the first that came is first.
        """
        orders, costs_s, latest_s = self._in_turn(robot_of), {}, {}
        for order in orders:
            name, lane = robot_of[order.order_id][0], self._starts.lane_of(order)
            cost_s = self.rules.to_goal_s(name, lane) - self._urgency_s(order)
            drop = order.place('drop')
            if drop not in self._stations:
                cost_s = latest_s[drop] = max(cost_s, latest_s.get(drop, -inf))
            costs_s[order.order_id] = cost_s
        return sorted(orders, key=lambda order: costs_s[order.order_id])

    def _charge_targets(self, queues, given, idle):
        """Return the charge that idle robots need for the most urgent orders that are left."""
        forecast, view = self._forecast, self._view
        idle = [robot for robot in idle if self.rules.why_no_order(robot.name) is None]
        low = self._parts.config.charge_below  # while all are low, they charge anyway
        if not forecast.chargers or all(view.battery(robot.name) < low for robot in idle):
            return {}
        begun = {order.order_id for order in given.values()}
        lanes = [queues.lanes[lane] for lane in (-queues.heads_s()).argsort()[:_DEMANDING].tolist()
                 if queues.order_ids(lane, 1)[0] not in begun]
        # A battery that lasts for one place of a group lasts for the nearest.
        lanes = [lane._replace(goal=goals[0], pick=None)
                 if lane.pick and (goals := self._groups.pick_nodes(lane.pick)) else lane
                 for lane in lanes]
        return charge_targets(forecast, lanes, idle)

    def _in_turn(self, order_ids):
        """Return waiting OrderRecords, the first that came first."""
        return sorted((self._state.live[order_id] for order_id in order_ids),
                      key=lambda order: (order.placed_ms, order.order_id))

    def _take_over(self, given, whys, others, left, round_):
        """
        Let orders that no idle robot can take have the robots of less urgent ones.

        given: order by robot that is about to get it, changed here; whys: why, by order id.
        others: ids of orders that are not asked. left: names of robots that stay idle. Returns the
        events that take robots from orders under way.
        """
        decided, live = [], self._state.live
        unable = cache(lambda order_id: self._drop_places.unable(live[order_id], round_))

        def way_s(name, order):
            return None if name in unable(order.order_id) else self.rules.way_s(name, order)
        least = self._parts.config.preempt_priority_gap + min(
            (order.priority for order in (*map(live.get, self._state.engaged), *given.values())),
            default=inf)
        takers = [order for order in map(live.get, self._backlog.of_highest_priority(
            _TAKERS, others)) if order.priority >= least
            and all(way_s(name, order) is None for name in left)]
        for name, loser, order in takeovers(
                self._state, takers, self._parts.config.preempt_priority_gap, way_s, given,
                lambda order: self._drop_places.begin(order, round_), self._urgency_s):
            if name in given:
                whys[order.order_id] = OrderReason.AHEAD_OF(order=loser.order_id)
            else:
                whys[order.order_id] = OrderReason.TAKEN_FROM(order=loser.order_id)
                decided.append(events.TaskPreempted(loser.order_id, name, order.order_id))
            given[name] = order
        return decided

    def take_call(self):
        """Return the CallForBids to send now, or None, and forget it."""
        call, self._call = self._call, None
        return call

    def _free_soon(self, idle):
        """Return the names of robots that are idle, or at their last drop."""
        state = self._state
        return sorted({robot.name for robot in idle}.union(
            order.robot for order in map(state.live.get, state.engaged)
            if order.state == saga.State.DROPPING))
