# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the leader gives idle robots to do: a charger, then orders, then a place to park.

It follows the waiting orders from entry to entry (`applied`), so that a decision looks at none of
their records but those that it gives out, and those whose drop place could not be used when they
were to be given out: they are held back until it can.
"""

from dataclasses import replace
from itertools import islice
from math import inf

from robot_swarm_orch.coordinator.assignment.backlog import Backlog
from robot_swarm_orch.coordinator.assignment.batteries.charge_targets import charge_targets
from robot_swarm_orch.coordinator.assignment.batteries.energy import Energy
from robot_swarm_orch.coordinator.assignment.batteries.energy_manager import EnergyManager
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.batteries.top_up import may_top_up
from robot_swarm_orch.coordinator.assignment.bid_book import BidBook
from robot_swarm_orch.coordinator.assignment.busy_robots import BusyRobots
from robot_swarm_orch.coordinator.assignment.dead_ends import DeadEndLimits
from robot_swarm_orch.coordinator.assignment.drop_places import DropPlaces, Round
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.handing_over import hand_overs
from robot_swarm_orch.coordinator.assignment.matching import Matching
from robot_swarm_orch.coordinator.assignment.order_starts import OrderStarts
from robot_swarm_orch.coordinator.assignment.parking import places_to_park
from robot_swarm_orch.coordinator.assignment.plugin_calls import PluginCalls
from robot_swarm_orch.coordinator.assignment.preemption import takeovers
from robot_swarm_orch.coordinator.assignment.reassignment import Reassignment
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


class Tasking:
    """For one leadership: which robots are idle, and what each of them is given."""

    def __init__(self, parts, state, reports, command, why_not_begin, term, batteries):
        """
        Begin with what waits.

        parts: parts.Parts. state: FleetState. reports: ReportBook. command(robot, kind, place,
        order_id): makes an events.CommandSent. why_not_begin(now_s, robot): what keeps a robot
        from a command to do something new (Bar), or None. term: that it leads in. batteries:
        BatteryMonitor.
        """
        self._parts, self._state = parts, state
        self._term = term
        self._energy = Energy(parts.site, parts.robot, parts.config.battery_reserve,
                              parts.travel.routes)
        self._batteries = batteries
        self._forecast = Forecast(parts, state, reports, batteries)
        self.bids = BidBook(term, parts.config.bid_period_s)
        self.rules = Eligibility(parts, state, self._forecast, self.bids, why_not_begin,
                                 self._pick_nodes)
        self._plugins = PluginCalls(parts.plugins, parts.site, state, self._forecast.battery,
                                    self._forecast.routes)
        self.charging = EnergyManager(parts, state, self._forecast, command,
                                      lambda now_s, name: why_not_begin(now_s, name) is None,
                                      self._plugins)
        self._busy = BusyRobots(parts, state, self._forecast, self.rules)
        self._schedule = TripSchedule(
            parts, state, self._forecast, self.rules.gets_on, self._urgency_s,
            lambda now_s, name, order, way_s: self.rules.could_do(
                now_s, name, self._starts.lane_of(order), way_s))
        self._reassignment = Reassignment(parts, state, reports, self._way_s)
        self._targets = {}  # robot -> the charge that it needs for a waiting order
        self._outdated = {}  # ids of waiting orders whose cost is to be estimated anew
        self._adapt_s = -inf
        self._drop_places = DropPlaces(parts, state, self.rules.node_of,
                                       self._forecast.chargers_of)
        self._dead_ends = DeadEndLimits(parts.site, parts.units.single_lanes.dead_ends,
                                        parts.travel.routes, parts.robot.speed_mps)
        self._starts = OrderStarts(parts.site, self._energy, self._dead_ends, command)
        self._stations = frozenset(parts.site.stations)
        self._held = set()  # waiting orders whose drop place can't be used
        self._call = None
        self.later = ScheduledOrders(state, parts.travel.routes, batteries.slowest_pace,
                                     parts.ros_time, self._starts.nodes_of)
        self._backlog = Backlog(self._starts.lane_of, pick_nodes=self._pick_nodes)
        self._matching = Matching(parts, state, self._backlog, self._busy, self._plugins)
        for order_id in state.waiting:
            self._put(state.live[order_id])
            parts.show_life()

    def applied(self, effects) -> None:
        """Follow what an entry of the log did to orders (records.Effects)."""
        for order_id in effects.orders:
            self._busy.applied(order_id)
            self._drop_places.applied(order_id)
            if order_id in self._state.waiting:
                self._put(self._state.live[order_id])
            else:
                self._backlog.drop(order_id)
                self._held.discard(order_id)
                if order_id not in self._state.live:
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
        (self._held.add if order.held_ms else self._held.discard)(order.order_id)

    def _queue(self, order):
        """Let an order wait for a robot, as urgent as it is now."""
        rough = self._energy.rough
        self._backlog.put(order, self.later.since_ms(order), self.later.must_begin_s(order))
        if self._energy.rough != rough:
            self._outdated[order.order_id] = None

    def _regroup(self, now_s):
        """Estimate some waiting orders anew whose cost was rough, or has changed."""
        forecast = self._forecast
        if now_s >= self._adapt_s and self._state.robots:
            self._adapt_s = now_s + _ADAPT_S
            most = max(forecast.consumption(name).route for name in self._state.robots)
            if self._energy.adapt(forecast.health.usable(forecast.chargers), 1.0 / most):
                self._outdated = dict.fromkeys(self._backlog.order_ids())
        for order_id in list(islice(self._outdated, _REGROUPED)):
            del self._outdated[order_id]
            if order_id in self._backlog:
                self._queue(self._state.live[order_id])

    def idle(self, now_s, excluded) -> list:
        """Return the robots that could start on something new now, as Candidates."""
        return [self.rules.candidate(now_s, name) for name in self._state.keeper.names
                if name not in excluded and self.rules.why_not_idle(now_s, name) is None]

    def status_of(self, order, now_s=None):
        """
        Return what the world is told of an OrderRecord; with a time also who could take it now.

        An order whose drop place can't be used waits for that, and says so.
        """
        status = self._state.status_of(order, self._term)
        if order.state != saga.State.WAITING or order.held_ms:
            return status
        why_not = self.later.why_not(order)
        if why_not:
            return replace(status, reason=why_not)
        why_not = '' if now_s is None else self._drop_places.why_not(order)
        if why_not:
            return replace(status, reason=OrderReason.NO_PLACE(why=why_not))
        why_not = '' if now_s is None else (self._why_crowded(order, self._state.time_ms)
                                            or self._schedule.reasons.get(order.order_id))
        lane = self._starts.lane_of(order)
        if why_not and not self.rules.who_could(lane, None):
            return replace(status, reason=OrderReason.HELD_BACK(why=why_not))
        told = self.rules.who_could(lane, now_s)
        if told.code is OrderReason.CAN_TAKE and (
                why_not := self._matching.why_waits(order.order_id)):
            return replace(status, reason=bars.shortened(OrderReason.HELD_BACK(why=why_not)))
        ahead = () if now_s is None or order.order_id not in self._backlog else (
            self._backlog.ahead_of(order.order_id, self._state.time_ms, self._parts.ros_time()))
        return replace(status, reason=bars.in_context(told, status.reason, *ahead))

    def _urgency_s(self, order, now_ms):
        return self._backlog.urgency_s(order, now_ms, self._parts.ros_time())

    def _why_crowded(self, order, now_ms):
        """Return for which dead end a waiting order is held back, '' if for none."""
        if not self._dead_ends.is_any_full:
            return ''
        return self._dead_ends.why_not(order, self._starts.lane_of(order),
                                       self._urgency_s(order, now_ms))

    def decide(self, now_s, now_ms, idle, closed=frozenset(), out_of_order=()) -> list:
        """
        Return the events that give idle robots (Candidates) something to do.

        now_ms: log time. closed: nodes in doorways that are out of order. out_of_order: places
        whose conveyors or dispensers are, and what is wrong with them.
        """
        parts, state = self._parts, self._state
        nodes = frozenset(state.keeper.shut_nodes).union(state.keeper.blocked, closed)
        lanes = frozenset(parts.floor.barred(now_s, parts.site)).union(state.keeper.shut_edges)
        parts.reach.close(nodes, lanes, self._robots_at())
        self._forecast.update(now_s, nodes, lanes)
        self._schedule.begin(now_s, now_ms)
        self._plugins.begin_round()
        self._busy.count(now_s, len(idle))
        self._drop_places.out_of_order = dict(out_of_order)
        for order_id in self.later.due():
            if order_id in state.waiting:
                self._put(state.live[order_id])
        decided = self._drop_places.decide(now_ms)
        decided += hand_overs(state, parts.site, self._forecast, self.charging.may_interrupt,
                              self._drop_places.why_unusable)
        settled = [robot for robot in idle if robot.name not in state.pauses.newcomers]
        decided += self._plan_charging(now_s, now_ms, settled)
        given, about = self._reassign(now_s, idle)
        decided += about
        self._targets = {}
        if len(self._backlog):
            more, about = self._allocate(
                now_s, now_ms, [robot for robot in idle if robot.name not in given])
            given, decided = given.union(more), decided + about
        decided += self.charging.moves(now_s, given, self._parking(now_ms, settled, given))
        parts.travel.routes.renew_budget()
        self._regroup(now_s)
        return decided

    def _plan_charging(self, now_s, now_ms, idle):
        """Decide who charges; return the events that take robots off their orders for it."""
        health = self._forecast.health
        decided = self.charging.decide(
            now_s, [robot.name for robot in idle], self._targets,
            self._energy.charge_for(self._backlog.least_tail_s()),
            self._drop_places.chargers_wanted(self._in_turn(self._held)),
            may_top_up(self._state, self._parts.config, now_ms, self._busy.load, idle))
        plan = self.charging.plan
        self.rules.charging = frozenset(plan.busy)
        self._drop_places.no_charging = {
            **dict.fromkeys(self._forecast.chargers if plan.is_urgent else (),
                            OrderReason.CHARGER_NEEDED),
            **{name: OrderReason.CHARGER_DEAD for name in health.failed
               if not health.is_due(now_s, name)}}
        return decided

    def _reassign(self, now_s, idle):
        """Return (robots that take over an order, the events) where another robot cannot go on."""
        given, decided = set(), []
        if not self.charging.may_interrupt:
            return given, decided
        able = [robot.name for robot in idle
                if robot.name not in self.rules.charging
                and self.rules.why_no_order(robot.name) is None]
        for released, order, name in self._reassignment.decide(
                now_s, able, self._drop_places.out_of_order,
                lambda robot: self._has_other_work(now_s, robot, able)):
            decided.append(released)
            if name:
                given.add(name)
                decided += self._starts.begin(name, order, released.reason, order.target)
        return given, decided

    def _has_other_work(self, now_s, name, idle):
        """Return whether an urgent order waits that this robot could do, and no idle one."""
        orders = map(self._state.live.get, self._backlog.of_highest_priority(_TAKERS, self._held))
        return any(self._way_s(now_s, name, order) is not None
                   and not self._drop_places.why_not(order)
                   and all(self._way_s(now_s, other, order) is None for other in idle)
                   for order in orders)

    def _parking(self, now_ms, idle, given):
        """Return where robots park; also while orders wait, so that they are out of the way."""
        parts, state, plan = self._parts, self._state, self.charging.plan
        idle = [robot for robot in idle if robot.name not in given and (
            robot.name in plan.leaving or state.robots[robot.name].open is None and (
                robot.name not in plan.busy or robot.name in plan.waiting))]
        latest = state.ended.newest() if parts.config.park_near_demand else ()
        places = places_to_park(idle, state.robots, parts, state.keeper, now_ms,
                                frozenset(plan.leaving), state.versions.leaves, latest, plan.spare,
                                self._busy.load, self._plugins)
        return {name: place for name, place in places if name in plan.leaving
                or state.versions.leaves
                or not self._schedule.should_stay(name, parts.site.node_named(place))}

    def _allocate(self, now_s, now_ms, idle):
        """Return (names of robots that get an order, the events that give it and others)."""
        parts, rules = self._parts, self.rules
        free = [rules.for_orders(robot) for robot in idle if not rules.why_no_order(robot.name)]
        able = [robot for robot in free if robot.name not in rules.charging]
        again, decided = self._drop_places.look_again(self._in_turn(self._held), now_ms)
        held = self._held.difference(order.order_id for order in again)
        self._dead_ends.count(now_ms, map(self._state.live.get, self._state.engaged),
                              lambda order: self._urgency_s(order, now_ms))
        queues = self._queues(now_ms, held)
        self._call = self._call or self.bids.call(
            now_s, self._free_soon(able), queues.urgent_goals())
        round_, asked = Round(now_ms), set(held)
        given, whys = self._offer(now_s, now_ms, free, queues, asked, round_)
        if parts.config.preempt_priority_gap:
            left = [robot.name for robot in able if robot.name not in given]
            decided += self._take_over(now_s, given, whys, asked, left, round_)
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

    def _queues(self, now_ms, without):
        """Return the waiting orders that may begin (Queues), but for some ids."""
        dead_ends = self._dead_ends
        return self._backlog.look(now_ms, self._parts.ros_time(), without,
                                  dead_ends.floor_s if dead_ends.is_any_full else None)

    def _offer(self, now_s, now_ms, robots, queues, asked, round_):
        """
        Return (order by robot that gets one, why by order id).

        asked: ids of orders that are not offered; those that were are added to it.
        """
        has_time, given, whys = self._time_box(), {}, {}
        for _ in range(_OFFERS):
            robot_of = self._matching.match(now_s, now_ms, robots, queues,
                                            self.charging.plan.topping_up, has_time)
            asked.update(robot_of)
            is_held_back = False
            for order in self._in_turn(self._matching.planned):
                if self._drop_places.why_not(order):  # it waits for a place, not for that robot
                    self._drop_places.begin(order, round_)
                    asked.add(order.order_id)
            for order in self._cheapest_first(robot_of, now_ms):
                name, why = robot_of[order.order_id]
                if self._why_crowded(order, now_ms) or self._schedule.holds_back(name, order):
                    is_held_back = True
                elif self._drop_places.begin(order, round_):
                    self._dead_ends.add(order, self._urgency_s(order, now_ms))
                    self._schedule.add(name, order)
                    given[name], whys[order.order_id] = order, why
            if not is_held_back:
                break
            robots = [robot for robot in robots if robot.name not in given]
            queues = self._queues(now_ms, asked)
        return given, whys

    def _cheapest_first(self, robot_of, now_ms):
        """
        Return the OrderRecords of an allocation, in the order in which they may hold back others.

        Of those to one drop place that may become taken, the first that came is first.
        """
        orders, costs_s, latest_s = self._in_turn(robot_of), {}, {}
        for order in orders:
            node = self.rules.node_of(robot_of[order.order_id][0])
            cost_s = (self.rules.to_goal_s(node, self._starts.lane_of(order))
                      - self._urgency_s(order, now_ms))
            drop = order.place('drop')
            if drop not in self._stations:
                cost_s = latest_s[drop] = max(cost_s, latest_s.get(drop, -inf))
            costs_s[order.order_id] = cost_s
        return sorted(orders, key=lambda order: costs_s[order.order_id])

    def _charge_targets(self, queues, given, idle):
        """Return the charge that idle robots need for the most urgent orders that are left."""
        forecast, robots = self._forecast, self._state.robots
        idle = [robot for robot in idle if self.rules.why_no_order(robot.name) is None]
        low = self._parts.config.charge_below  # while all are low, they charge anyway
        if not forecast.chargers or all(forecast.battery(robot.name) < low for robot in idle):
            return {}
        begun = {order.order_id for order in given.values()}
        lanes = [queues.lanes[lane] for lane in (-queues.heads_s()).argsort()[:_DEMANDING].tolist()
                 if queues.order_ids(lane, 1)[0] not in begun]
        # A battery that lasts for one place of a group lasts for the nearest.
        lanes = [lane._replace(goal=goals[0], pick=None)
                 if lane.pick and (goals := self._pick_nodes(lane.pick)) else lane
                 for lane in lanes]
        return charge_targets(lanes, idle, forecast, self._parts.travel, self.rules.can_go,
                              lambda name: robots[name].parking in forecast.node_at)

    def _in_turn(self, order_ids):
        """Return waiting OrderRecords, the first that came first."""
        return sorted((self._state.live[order_id] for order_id in order_ids),
                      key=lambda order: (order.placed_ms, order.order_id))

    def _take_over(self, now_s, given, whys, others, left, round_):
        """
        Let orders that no idle robot can take have the robots of less urgent ones.

        given: order by robot that is about to get it, changed here; whys: why, by order id.
        others: ids of orders that are not asked. left: names of robots that stay idle. Returns the
        events that take robots from orders under way.
        """
        decided = []

        def way_s(name, order):
            return self._way_s(now_s, name, order)
        live = self._state.live
        least = self._parts.config.preempt_priority_gap + min(
            (order.priority for order in (*map(live.get, self._state.engaged), *given.values())),
            default=inf)
        takers = [order for order in map(live.get, self._backlog.of_highest_priority(
            _TAKERS, others)) if order.priority >= least
            and all(way_s(name, order) is None for name in left)]
        for name, loser, order in takeovers(
                self._state, takers, self._parts.config.preempt_priority_gap, way_s, given,
                lambda order: self._drop_places.begin(order, round_)):
            if name in given:
                whys[order.order_id] = OrderReason.AHEAD_OF(order=loser.order_id)
            else:
                whys[order.order_id] = OrderReason.TAKEN_FROM(order=loser.order_id)
                decided.append(events.TaskPreempted(loser.order_id, name, order.order_id))
            given[name] = order
        return decided

    def _way_s(self, now_s, name, order):
        return self.rules.way_s(now_s, name, self._starts.lane_of(order))

    def _pick_nodes(self, pick):
        return self._drop_places.groups.pick_nodes(pick)

    def _robots_at(self):
        """Return the nodes where the robots of the fleet are."""
        return filter(lambda node: node is not None, map(self.rules.node_of, self._state.robots))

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

    def _time_box(self):
        """Return what says whether there is time left to improve an allocation that begins now."""
        clock, end_s = self._parts.clock, self._parts.clock() + self._parts.config.allocation_box_s
        return lambda: clock() < end_s
