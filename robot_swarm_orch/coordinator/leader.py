# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What only the leader does: hear robots and people, decide, and tell what was committed.

A Leader is born when the first entry of its replica's term is applied, so it knows every decision
ever committed, and is dropped when the replica stops leading. It keeps nothing that must survive.
It never changes the fleet state: it proposes batches, and speaks after they are applied.

One batch of decisions is in flight at a time, so each decision sees the outcome of the one before.
Orders that come in are facts, not decisions: they are proposed at once.

Its parts refer back to it only weakly, so that the state of a term is freed when the term ends.
"""

from dataclasses import replace
from itertools import chain
from math import inf
from weakref import proxy

from robot_swarm_orch.coordinator import amendments
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.battery_monitor import BatteryMonitor
from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.assignment.diversions import give_back_chargers
from robot_swarm_orch.coordinator.assignment.evacuation import Evacuation, name_at
from robot_swarm_orch.coordinator.back_pressure import BackPressure
from robot_swarm_orch.coordinator.buttons import Buttons
from robot_swarm_orch.coordinator.confirmation_timeouts import ConfirmationTimeouts
from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.deep_lane_guard import DeepLaneGuard
from robot_swarm_orch.coordinator.fire_panels import FirePanels
from robot_swarm_orch.coordinator.grant_sending import GrantSending
from robot_swarm_orch.coordinator.intake import (
    of_its_kind, place_groups_of, refusal, visits_group, why_another, why_none, why_not_after,
    why_not_located, why_refused)
from robot_swarm_orch.coordinator.itineraries import ExpectedWaits, itinerary_of
from robot_swarm_orch.coordinator.mileage import Mileage
from robot_swarm_orch.coordinator.obstacle_clearing import ObstacleClearing
from robot_swarm_orch.coordinator.outputs import Outbox
from robot_swarm_orch.coordinator.overview import in_zones, view_of
from robot_swarm_orch.coordinator.questions import Questions
from robot_swarm_orch.coordinator.recovery.lost_work import LostWork
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.requests import Requests
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.handovers import Handovers
from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.right_of_way.scheduling import ScheduleInputs
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.robot_commands import RobotCommands
from robot_swarm_orch.coordinator.site_changes import SiteChanges
from robot_swarm_orch.coordinator.splitting import parts_of
from robot_swarm_orch.coordinator.stalls.monitor import StallMonitor
from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.derived_orders import first_of
from robot_swarm_orch.coordinator.state.earlier_rules import affected_orders
from robot_swarm_orch.coordinator.state.fleet_state import DIGEST_EVERY
from robot_swarm_orch.coordinator.state.id_retention import IdRetention
from robot_swarm_orch.coordinator.state.order_dependencies import successor
from robot_swarm_orch.coordinator.state.order_forms import order_placed
from robot_swarm_orch.coordinator.tally import Tally
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.restore_points import restore_point
from robot_swarm_orch.site.node_names import lane_name
from robot_swarm_orch.types import (
    ButtonPress, content_digest, Grant, GrantStatus, Lease, Mode, NO_PAYLOAD, OrderKind,
    OrderState)
from robot_swarm_orch.util.weak_methods import weakly
from robot_swarm_orch.util.wording import first_few

# Robots wait at a door until all have heard of them, so that is told so often, for so long [s].
_ZONES_PERIOD_S, _ZONES_AGAIN_S = 0.2, 2.0
_INTAKE = 'order intake'


class Leader:
    """One term of leading, from the first committed entry to the loss of the lead."""

    def __init__(self, parts, state, term, now_s):
        """
        Begin to lead.

        parts: the replica's fixed parts (`parts.Parts`). state: the FleetState that it folds.
        """
        self._parts, self.state = parts, state
        self.keeper, self._containment = state.keeper, parts.containment
        self.term = term
        self.outbox = Outbox()
        self.reports = ReportBook(state, parts.config, parts.robot, term, now_s,
                                  parts.site)
        self.devices = Devices(parts.site, term, parts.robot, parts.config, now_s, parts.units)
        self.handovers = Handovers(parts.site, term, parts.config, now_s)
        self.traffic = self._new_traffic()
        self.commanding = RobotCommands(parts, state, self.reports, self.handovers,
                                        weakly(self._is_paused), term, now_s,
                                        weakly(self._is_out_of_turn))
        self._watch_stalls()
        self.questions = Questions(state, term)
        self.back_pressure = BackPressure(parts.robot.report_period_s,
                                          parts.config.traffic_period_s, parts.config.lease_s)
        self._tally = Tally(parts, state)
        self._config, self.ros_time = parts.config, parts.ros_time
        self.node_id, self.voters = parts.config.node_id, parts.config.voters
        self.has_group_id = False  # whether all members are of a release that knows such ids
        self.is_upgraded = False   # whether all can read the events of state/recalls.py
        self._site = parts.site
        self._since_s, self._since_ms, self.since_index = now_s, state.time_ms, state.index
        self._orders_in = {}
        self._orders_proposed = {}
        self._in_flight = 0
        self._stranding = 0  # the entry that last proposed to strand a load
        self._grants = GrantSending(weakly(self._is_lossy))
        self._digest_due = 0
        self._memory = IdRetention(parts.config, state)
        self._lost_work = LostWork(state)
        self._mileage = Mileage(state.time_ms)
        self._traffic_s = self._allocation_s = self._view_s = now_s
        self._zones_told, self._zones_s = None, -inf
        self._lease_s = -inf
        self._lease_seq = 0
        self.changing = SiteChanges(state, parts.site, parts.workshop)
        self.batteries = BatteryMonitor(state, parts.site, parts.robot, now_s)
        self._begin_dispatch()
        self.panels = FirePanels(state, self.node_id, term, now_s)
        self._clearing = ObstacleClearing(parts.floor, term)
        self.requests = Requests(parts, state, self.reports, self.changing, self.panels,
                                 self.questions, self.commanding.to_place, weakly(self._is_coming),
                                 weakly(self._lane_guard))
        self.buttons = Buttons(parts, state, term, weakly(self.submit), weakly(self.operate))
        self._timeouts = ConfirmationTimeouts(state)
        self._take_over()

    def _new_traffic(self):
        parts, state = self._parts, self.state
        schedule = parts.timed_moves and ScheduleInputs(
            parts.timed_moves, weakly(self._itinerary), parts.config.schedule_robots_max,
            parts.plan_runner, lambda: bool(state.alarms), parts.show_life)
        self.lane_access = LaneAccess(parts.site, self.state)
        return Traffic(parts.site, parts.robot, parts.config, self.keeper, travel=parts.travel,
                       pauses=self.state.pauses, devices=self.devices, units=parts.units,
                       obstacles=parts.floor, schedule=schedule, containment=parts.containment,
                       lane_access=self.lane_access if parts.site.deep_lanes else None)

    def _itinerary(self, number):
        return itinerary_of(self.availability, self.dispatch.fleet.charging.plan, number)

    def _watch_stalls(self):
        parts = self._parts
        self.stall_monitor = StallMonitor(proxy(self), parts.planner, parts.floor,
                                          parts.config.obstacle_alert_s)

    def _begin_dispatch(self):
        self.availability = Availability(self._parts, self.state, self.reports, self.batteries,
                                         self.commanding.why_not_begin)
        self.availability.waits = ExpectedWaits(proxy(self.availability), self.traffic.scheduling)
        self.dispatch = Dispatch(self.availability, self.commanding.to_place, self.term)
        self.evacuation = Evacuation(self.availability)
        self._needs_new_dispatch = False

    def _drop_dispatch(self):
        """Have the next round start from the replicated state, as a new leader does."""
        self._needs_new_dispatch = True

    def _take_over(self):
        """Lay the site in an empty log, and tell what was decided last."""
        state, parts = self.state, self._parts
        if self.keeper.site_hash == 0:
            self.requests.add(events.SiteLaid(self._site.hash, self._site.node_count))
            for robot, node in parts.placement:
                self.requests.add(events.Enrolled(robot, node, 'initial placement'))
        if (lost := state.lost_period) and not lost.is_announced:
            self.requests.add(events.FleetRestored(
                lost.backup_index, lost.backup_s, parts.ros_time()))
        self._lay_slots()
        told = [order for order in state.live.values() if order.state != saga.State.WAITING]
        told += [order for order in state.ended.newest()
                 if order.index >= restore_point(state.index)]
        self.outbox.statuses += [state.status_of(order, self.term) for order in told]

    def _lay_slots(self):
        """Let the log know the storage places, unless some of them are about to go."""
        state = self.state
        if not state.versions.is_told and state.slots.places != frozenset(self._site.storage):
            self.requests.add(events.SlotsLaid(self._site.storage))

    def change_site(self):
        """Go by the site that the replica's parts have now; what was heard of robots stays."""
        parts, before = self._parts, self.traffic
        self._site = parts.site
        self.reports.change_site(parts.site)
        self.devices.change_site(parts.site, parts.units)
        self.handovers.change_site(parts.site)
        self.batteries.change_site(parts.site)
        self.traffic = self._new_traffic()
        self.traffic.take_over(before)
        self._watch_stalls()
        self._begin_dispatch()
        self._lay_slots()

    # What comes in

    def hear_report(self, now_s, report):
        """Take in a robot's report (types.Report)."""
        number = self.reports.hear(now_s, report)
        if number is None:
            return
        self.changing.hear(report)
        self._containment.call('statistics', None, self._mileage.hear, now_s, report)
        self._containment.call('battery monitoring', None, self.batteries.receive, now_s, report)
        if report.mode == Mode.AUTOMATIC:
            record = self.state.robots[report.robot]
            order = self.state.live.get(record.order_id)
            self.traffic.hear(now_s, number, report, 0 if order is None else order.priority,
                              order is not None and report.goal < 0
                              and self.commanding.awaits_work(now_s, order, report.held))
            self.commanding.hear_report(now_s, report)
        elif report.mode == Mode.MANUAL:
            self.traffic.hear_by_hand(number, report)
        if self.reports.is_uninformed(number) or (
                report.mode == Mode.MANUAL) != (report.robot in self.state.pauses.manual):
            self._grants.add(number)

    def hear_ack(self, now_s, ack):
        """Take in a robot's answer to a command (types.Ack)."""
        self._lost_work.receive(ack)
        if self.commanding.hear_ack(now_s, ack) and ack.reason == NO_PAYLOAD:
            self.dispatch.fleet.rules.lacks_payload(now_s, ack.robot)

    def submit(self, now_s, order) -> str:
        """
        Take in an order (types.Order); the same id again is the same order. Return why not, or ''.

        One that `only_asks`: it is answered with the order's state, or UNKNOWN.
        """
        try:
            reason = self._admit(now_s, order)
        except Exception as error:
            reason = coded(Refusal.INVALID, self._containment.contain(_INTAKE, error).rejection)
        if reason:
            self._reject(order, reason)
        return reason

    def _reject(self, order, reason):
        self._tally.refused(order)
        self.outbox.statuses.append(refusal(order, self.term, reason))

    def _admit(self, now_s, order):
        known = self.state.order(order.order_id)
        coming = self._coming(order.order_id)
        reason = (why_another(order, known.content) if known is not None else
                  why_another(order, content_digest(coming)) if coming is not None else '')
        if not reason:
            if coming is not None:
                return ''
            if order.only_asks or known is not None:
                self.questions.ask(order)
                return ''
            waiting = len(self.state.waiting) + len(self._orders_in) + len(self._orders_proposed)
            reason = self.changing.why_not(order) or why_refused(
                order, self._site, self.state.known_robots() if order.robot else None,
                self._config.inspect_places_max)
            reason = reason or why_not_after(order, self._state_of) or self._memory.why_too_old(
                order, self.log_time_ms(now_s), self._parts.ros_time())
            reason = reason or why_not_located(
                order, self.state.ledger, self._site, self._all_coming) or ''
            if not reason and self.requests.earlier_members and visits_group(order, self._site):
                reason = coded(Refusal.INVALID, self.requests.why_too_early(
                    'place groups in go, park and act orders'))
            if not reason and waiting >= self._config.queue_bound:
                reason = coded(Refusal.QUEUE_FULL,
                               f'queue full: {waiting} orders are waiting; try again later')
        if not reason:
            self._orders_in[order.order_id] = order
        return reason

    def submit_together(self, now_s, orders) -> None:
        """Take in orders (types.Order) of which either all are accepted, in one entry, or none."""
        before = self._orders_in.copy()
        refused = {order.order_id: why_not for order in orders
                   if (why_not := self.submit(now_s, order))}
        if not refused:
            return
        coming, self._orders_in = self._orders_in, before
        self.outbox.statuses += [
            refusal(order, self.term, why_none(*next(iter(refused.items()))))
            for order_id, order in coming.items() if order_id not in before]

    def _state_of(self, order_id):
        """Return the OrderState of an order that is known or about to be, or of its rescue."""
        order_id = successor(self.state, order_id)
        if not order_id:
            return OrderState.DONE
        known = self.state.order(order_id)
        if known is not None:
            return saga.PUBLIC[known.state]
        return OrderState.ACCEPTED if self._is_coming(order_id) else None

    def _coming(self, order_id):
        """Return an order that was handed in and is not committed yet, or None."""
        return self._orders_in.get(order_id) or self._orders_proposed.get(order_id)

    def _all_coming(self):
        return chain(self._orders_in.values(), self._orders_proposed.values())

    def _is_coming(self, order_id):
        return self._coming(order_id) is not None

    def operate(self, now_s, act, request_id):
        """Take in a person's act (see `acts`); answered after commit."""
        with self.requests.contained(request_id):
            if isinstance(act, ButtonPress):  # its order is proposed before the press is recorded
                self.requests.answer_after(
                    events.ButtonPressed(act.button, act.order_id, act.operator_id), request_id,
                    self.buttons.press(now_s, act))
            else:
                self.requests.take(now_s, act, request_id)

    # Deciding

    def decide(self, now_s, propose):
        """
        Propose what is to be decided now; return whether anything was.

        propose: function from a tuple of events to the index of their entry.
        """
        proposed = False
        # An order that depends on a stranded one must see its rescue.
        if self._orders_in and self._stranding <= self.state.index and (placed := self._accept()):
            proposed = True
            propose(placed)
            self._orders_proposed.update(self._orders_in)
            self._orders_in = {}
        if self._in_flight > self.state.index:
            return proposed
        amended = self.requests.take_destinations(now_s, self._check_destination)
        decided = self.requests.due(now_s)
        decided += self._lost_work.due()
        missed = self._containment.call('statistics', (), self._tally.missed)
        if missed:
            decided.append(events.DeadlinesMissed(missed))
        decided += self._containment.run('repetition', self._drop_dispatch, self._repeat) or ()
        decided += self.changing.due(lambda number: self.reports.is_quiet(now_s, number))
        acks = self.commanding.acks
        if acks:
            decided += [acks[robot] for robot in sorted(acks)]
        decided += self.commanding.due(now_s)
        # What is decided with a blockage does not know of it yet.
        if now_s >= self._traffic_s and not any(
                isinstance(event, events.WayBlocked) for event in decided):
            # Nor does dispatch know of a new destination, so it decides on that order next time.
            decided += [event for event in self._decide_by_the_clock(now_s)
                        if getattr(event, 'order_id', None) not in amended]
        if decided:
            acks.clear()
            self._in_flight = propose(tuple(decided))
            if any(isinstance(event, events.LoadStranded) for event in decided):
                self._stranding = self._in_flight
            self.requests.proposed(self._in_flight)
        return proposed or bool(decided)

    def _check_destination(self, now_s, event):
        self._look(now_s)
        return amendments.checked(event, self.availability, self.dispatch.fleet.groups)

    def _accept(self):
        """Return the events of the orders that came in: all or none, as they may be related."""
        placed = []
        for order in self._orders_in.values():
            try:
                placed += self._placed(order)
            except Exception as error:
                why = self._containment.contain(_INTAKE, error).rejection
                for other in self._orders_in.values():
                    self._reject(other, coded(Refusal.INVALID, why) if other is order else coded(
                        Refusal.QUEUE_FULL, f'it came with order {order.order_id}, which caused '
                        'an internal error: submit it again'))
                self._orders_in = {}
                return ()
        return tuple(placed)

    def _repeat(self):
        """Return the events that place the next orders of the series that are due."""
        decided = []
        for order, following in self.dispatch.fleet.queue.later.next_ones():
            with WorkingOn(order):
                decided += [following, events.OrderRepeated(order.order_id),
                            *(() if order.is_paused else self._split(order))]
        return decided

    def _placed(self, order):
        """Return the events that accept an order."""
        event = order_placed(order)
        spec = of_its_kind(event.spec, self._site)
        if order.after:
            spec = replace(spec, after=tuple(filter(None, (
                successor(self.state, other) for other in order.after))))
        event = events.OrderPlaced(spec, event.content, place_groups_of(order, self._site))
        if order.repeat:  # it is split when its moment comes
            return first_of(event, self._parts.ros_time()),
        return event, *self._split(order)

    def _split(self, order):
        """Return the event that splits an order, () unless it is too large for one robot."""
        parts = () if order.kind != OrderKind.INSPECT else parts_of(
            self._site, order.places, self._config.inspect_places_max)
        rules = events.EARLIER_RULES if self.requests.earlier_members else events.RULES
        return (events.OrderSplit(order.order_id, parts, rules),) if parts else ()

    def log_time_ms(self, now_s):
        """Return the log time of a batch proposed now."""
        return self._since_ms + int((now_s - self._since_s) * 1000.0)

    def _decide_by_the_clock(self, now_s):
        """Return the events of a traffic tick: boots, authority, now and then an allocation."""
        parts, started = self._parts, self._parts.perf()
        self._traffic_s = _next_due(self._traffic_s, self._config.traffic_period_s, now_s)
        if self.state.alarms and (covering := self.evacuation.cover()):
            return covering  # all else is decided at once when this is applied
        was_changed = self.state.versions.now is not None
        decided = [events.BootRegistered(robot, boot_id,
                                         self.reports.sites[robot] if was_changed else 0)
                   for robot, boot_id in sorted(self.reports.boots.items())]
        self.reports.boots.clear()
        heirs = self.traffic.heirs
        heirs.are_named = self.has_group_id  # else some member could not read it
        decided += self.lane_access.decide()
        rows = self.traffic.decide(now_s)
        if rows:
            decided.append(events.AuthorityChanged(rows, heirs.named, heirs.declining))
        parts.observe('traffic_s', parts.perf() - started)
        if self._site.panels:
            decided += self.panels.decide(
                now_s, self._site.panels, parts.ros_time(),
                None if self.requests.earlier_members else self._site.panel_areas)
        if self.state.alarms:
            decided += self._containment.call('evacuation', [], self._evacuate, now_s)
        if now_s >= self._allocation_s:
            self._allocation_s = _next_due(
                self._allocation_s, self._config.allocation_period_s, now_s)
            allocation_started = parts.perf()
            if self._needs_new_dispatch:
                self._containment.run('dispatch', self._drop_dispatch, self._begin_dispatch)
            self._containment.run('dispatch', self._drop_dispatch, self._look, now_s)
            decided += self.decide_tasks(now_s)
            parts.observe('allocation_s', parts.perf() - allocation_started)
        parts.observe('decide_s', parts.perf() - started)
        return decided

    def decide_tasks(self, now_s):
        """Return who is lost or found, who gets which order, who parks, what is forgotten."""
        lost, found = self.reports.silence(now_s)
        decided = self._containment.call('charging', [], give_back_chargers, self.availability,
                                         (*lost, *self.availability.out_of_service))
        decided += [events.RobotLost(name) for name in lost]
        decided += [events.RobotFound(name) for name in found]
        now_ms = self.log_time_ms(now_s)
        if self.is_upgraded:
            decided += self._containment.call('battery monitoring', [], self.batteries.due, now_s)
        # A new leader would send orders to conveyors that are out of order.
        if not self.state.alarms.is_site_wide and self.handovers.are_known(now_s):
            decided += self._containment.run('dispatch', self._drop_dispatch, lambda: (
                self.dispatch.is_due() and self.dispatch.decide(set(lost)))) or ()
        decided += self._containment.call('confirmations', [], self._timeouts.due, now_ms)
        return decided + self.housekeeping(now_ms)

    def _look(self, now_s):
        """Bring the view of what is usable up to date."""
        self.availability.update(now_s, self.log_time_ms(now_s), self.devices.closed,
                                 self.handovers.out_of_order(now_s), self.is_upgraded,
                                 self.lane_access.closed)

    def _evacuate(self, now_s):
        """Return the commands that send robots to refuges."""
        site = self._site
        self._look(now_s)
        return [self.commanding.to_node(robot, kind, node, name_at(site, node))
                for robot, kind, node in self.evacuation.decide()]

    def _is_paused(self, name):
        return self.traffic.is_paused(self.keeper.numbers[name])

    def _is_out_of_turn(self, order):
        return bool(self._site.deep_lanes) and self._containment.call(
            'deep lanes', False, self.availability.is_out_of_turn, order)

    def _lane_guard(self):
        return DeepLaneGuard(self._site, self.state, self.lane_access, lambda robot: (
            self._is_paused(robot) or self.availability.has_failed(robot)))

    def housekeeping(self, now_ms):
        """Return events that keep the state small and compared."""
        decided = []
        if self.has_group_id:  # else some member could not read it
            decided += self._containment.call('statistics', [], self._mileage.due, now_ms)
        if self._digest_due and self.requests.earlier_members and affected_orders(self.state):
            self._digest_due = 0  # those members may differ about such orders, and would exit
        if self._digest_due:
            decided.append(events.StateDigest(
                self._digest_due, self.state.digests[self._digest_due]))
            self._digest_due = 0
        return decided + self._memory.forget(now_ms)

    # What was applied

    def applied(self, now_s, effects):
        """Speak about an entry of this term that was just applied."""
        state = self.state
        self._containment.call('statistics', None, self._tally.applied, effects)
        try:
            self.dispatch.applied(effects)
        except Exception as error:  # it has missed a change
            self._containment.contain('dispatch', error)
            self._drop_dispatch()
        for number in effects.granted:
            if self.reports.is_uninformed(number):
                self._grants.add(number)
        for name in effects.freed:
            self._grants.add(self.keeper.numbers[name])
        for name in effects.booted:
            self.reports.registered(now_s, name)
            self._grants.add(self.keeper.numbers[name])
        self.commanding.applied(now_s, effects)
        for order_id in dict.fromkeys(effects.orders):
            order = state.order(order_id)
            self._orders_proposed.pop(order_id, None)
            self.outbox.statuses.append(self._status_of(order))
        if effects.ways:
            self._view_s = now_s
        if effects.alarm:
            self._traffic_s = now_s
        self._clear_obstacles(now_s, effects)
        self.requests.applied(effects)
        if state.index % DIGEST_EVERY == 0:
            self._digest_due = state.index

    def _clear_obstacles(self, now_s, effects):
        """Clear the obstacle reports on what was just unblocked, and say so in the answer."""
        for position, event in self.requests.just_applied():
            if isinstance(event, events.WayUnblocked) and (
                    lanes := self._clearing.clear(now_s, event.nodes, event.edges)):
                names = first_few([lane_name(self._site, *lane) for lane in lanes], 4)
                effects.notes.setdefault(position, f'unblocked; obstacle report cleared: {names}')

    # What goes out

    def speak(self, now_s):
        """Fill the outbox with what is to be said now."""
        outbox = self.outbox
        self._containment.run('stall detection', self._watch_stalls, self.stall_monitor.step,
                              now_s)
        for order in self._containment.take_set_aside(self.state.live):
            self._containment.call('dispatch', None, self.dispatch.fleet.queue.update,
                                   order.order_id)
            outbox.statuses.append(self._status_of(order))
        statuses, ready, acts = self.questions.answers(
            self._is_coming, lambda order: self._status_of(order, now=True))
        outbox.statuses += statuses
        outbox.reads += ready
        for event, request_id in acts:
            with self.requests.contained(request_id):
                self.requests.go_on(event, request_id)
        outbox.answers += self.requests.answers
        self.requests.answers.clear()
        bids = self.dispatch.fleet.bids
        outbox.call, bids.unsent = bids.unsent, None
        outbox.grants += map(self._grant, self._grants.take_due(now_s))
        for number, node in self.traffic.advise():
            outbox.grants.append(self._grant(number, node))
        for number in self.traffic.queues.to_tell(now_s):
            outbox.grants.append(replace(self._grant(number), queue_moves=True))
        if self.reports.refusals:
            outbox.grants += self.reports.refusals
            self.reports.refusals.clear()
        outbox.commands += self.commanding.copies(now_s)
        if self.reports.has_stranger:
            self.reports.has_stranger = False
            self.changing.ask(now_s)
        outbox.news += self._clearing.due(now_s)
        outbox.site = self.changing.word(now_s)
        outbox.devices = (self.devices.requests(now_s) + self.handovers.requests(now_s)
                          + self.panels.requests(now_s, self._site.panels)
                          + self.buttons.requests(now_s))
        if self._site.free_zones:
            self._tell_zones(now_s)
        if now_s >= self._view_s:
            self._view_s = _next_due(self._view_s, self._config.status_period_s, now_s)
            outbox.view = self._containment.call('the fleet status', None, self._full_view, now_s)

    def _full_view(self, now_s):
        """Renew the delays by tracked vehicles; return the status with all that routes need."""
        delays = self._parts.floor.vehicle_delays = self._parts.vehicles.delays(now_s, self._site)
        return replace(self.view(), street_loads=self.traffic.loads.word(now_s),
                       vehicle_lanes=tuple(delays), vehicle_delays=bytes(delays.values()))

    def _status_of(self, order, now=False):
        """Return an order's status, with the explanation of dispatch unless that fails."""
        try:
            return self.dispatch.status_of(order, now)
        except Exception as error:
            failure = self._containment.contain('an explanation', error, sets_aside=False)
        status = self.state.status_of(order, self.term)
        return replace(status, reason=status.reason or OrderReason.UNEXPLAINED(
            cause=failure.cause)) if order.state == saga.State.WAITING else status

    def _is_lossy(self, now_s, number):
        """Return whether a robot's reports get lost; under back pressure it omits some itself."""
        return not self.back_pressure.report_period_s and self.reports.has_losses(now_s, number)

    def _grant(self, number, advice=-1):
        keeper, pauses = self.keeper, self.state.pauses
        name = keeper.names[number]
        return Grant(name, keeper.boots[number], keeper.site_hash, self.term,
                     keeper.last_seq[number], self.reports.heard_seq(number),
                     keeper.nodes_of(number),
                     GrantStatus.MANUAL if name in pauses.manual else GrantStatus.VALID,
                     self.state.index, advice, stays=name in pauses.newcomers,
                     reason=str(self.changing.join_condition(number)),
                     successions=keeper.successions_of(number),
                     advice_route=self.traffic.route_of(number) if advice >= 0 else ())

    def is_lease_due(self, now_s):
        """Return whether the next lease is to be sent."""
        return now_s >= self._lease_s

    def lease(self, now_s, contact_age_s):
        """
        Return the Lease to send now, or None.

        contact_age_s: how long ago the newest word that a majority has answered was sent; None if
        there was none. The lease is shorter by that age, so it never outlives the leader's
        mandate: by then another leader may already give words of its own.
        """
        if not self.is_lease_due(now_s):
            return None
        if contact_age_s is None or contact_age_s > self._config.election_max_s:
            return None
        self._lease_s = _next_due(self._lease_s, self._config.lease_period_s, now_s)
        self._lease_seq += 1
        return Lease(self.term, self._config.node_id, self._lease_seq,
                     self._config.lease_s - contact_age_s, self.reports.lease_pairs(now_s),
                     self.back_pressure.report_period_s,
                     open_nodes=tuple(sorted(self.devices.open_nodes(now_s))))

    def view(self):
        """Return the fleet at a glance."""
        return view_of(self, self._site, self._config.queue_bound)

    def _tell_zones(self, now_s):
        """Tell at once, and for a while again and again, when who is in a free zone changed."""
        told = in_zones(self.keeper, self._site)
        if told != self._zones_told:
            self._zones_told, self._zones_s = told, now_s
            self._view_s = now_s
        elif now_s < self._zones_s + _ZONES_AGAIN_S:
            self._view_s = min(self._view_s, now_s + _ZONES_PERIOD_S)

    def abandoned(self):
        """Return answers to the requests that this leadership can no longer answer."""
        return self.requests.answers + self.requests.abandoned()


def _next_due(due_s, period_s, now_s):
    """Return the next time of a periodic act: on its grid, or from now when it fell behind."""
    following_s = due_s + period_s
    return following_s if following_s > now_s else now_s + period_s
