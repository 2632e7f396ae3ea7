# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The leader role of a replica: it receives inputs, decides, and publishes what was committed.

A Leader is created when the first entry of its replica's term is applied, so it knows every
committed decision. It is dropped when the replica stops leading, and keeps nothing that must
survive. It never changes the fleet state: it proposes events, and publishes their effects once
they are applied.

`Replica.poll` calls `decide` for each batch, `applied` for each committed entry, and then
`publish`. One batch of decisions is in flight at a time, so each sees the outcome of the last.

Parts refer back to the leader only weakly, so that the memory of a term is freed when it ends.
"""

from dataclasses import replace
from typing import List, Optional, Sequence, Set, Tuple
from weakref import proxy

from robot_swarm_orch.coordinator import amendments
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.batteries.battery_monitor import BatteryMonitor
from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.assignment.diversions import give_back_chargers
from robot_swarm_orch.coordinator.assignment.evacuation import Evacuation, name_at
from robot_swarm_orch.coordinator.assignment.pacing import round_period_s
from robot_swarm_orch.coordinator.back_pressure import BackPressure
from robot_swarm_orch.coordinator.buttons import Buttons
from robot_swarm_orch.coordinator.confirmation_timeouts import ConfirmationTimeouts
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.deep_lane_guard import DeepLaneGuard
from robot_swarm_orch.coordinator.fire_panels import FirePanels
from robot_swarm_orch.coordinator.itineraries import ExpectedWaits, itinerary_of
from robot_swarm_orch.coordinator.leadership.grants import Grants
from robot_swarm_orch.coordinator.leadership.housekeeping import Housekeeping
from robot_swarm_orch.coordinator.leadership.leases import Leases
from robot_swarm_orch.coordinator.leadership.order_intake import (
    OrderIntake, PendingOrders, Propose)
from robot_swarm_orch.coordinator.leadership.order_statuses import OrderStatuses
from robot_swarm_orch.coordinator.leadership.periodic import Periodic, TrafficTick
from robot_swarm_orch.coordinator.leadership.status_timer import StatusTimer
from robot_swarm_orch.coordinator.needs.survey import NeedsSurvey
from robot_swarm_orch.coordinator.obstacle_clearing import ObstacleClearing
from robot_swarm_orch.coordinator.order_group_commands import Answer
from robot_swarm_orch.coordinator.outputs import Outbox
from robot_swarm_orch.coordinator.overview import view_of
from robot_swarm_orch.coordinator.questions import Questions
from robot_swarm_orch.coordinator.recovery.lost_work import LostWork
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.requests import Requests
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.handovers import Handovers
from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.right_of_way.robot_errands import Itinerary
from robot_swarm_orch.coordinator.right_of_way.scheduling import ScheduleInputs
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.robot_commands import RobotCommands
from robot_swarm_orch.coordinator.site_changes import SiteChanges
from robot_swarm_orch.coordinator.stalls.monitor import StallMonitor
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.tally import Tally
from robot_swarm_orch.domain.ack_reasons import AckCode
from robot_swarm_orch.site.node_names import lane_name
from robot_swarm_orch.types import Ack, ButtonPress, FleetView, Mode, Order, OrderStatus, Report
from robot_swarm_orch.util.weak_methods import weakly
from robot_swarm_orch.util.wording import first_few

Events = Sequence[object]


class Leader:
    """
    One term of leading, from its first committed entry to the loss of the lead.

    The replica keeps `voters` up to date, and what the oldest release among the members can read:
    with `has_group_id`, next holders and mileage; with `is_upgraded`, the events of
    `state/recalls.py`; with `may_store_codes`, the reasons of `state/stored_reasons.py`; with
    `may_bind_sequences`, the event of `state/sequence_binding.py`.
    """

    def __init__(self, parts: Context, state: FleetState, term: int, now_s: float):
        """Create the parts of a term, and take over from the previous leader."""
        config, site = parts.config, parts.site
        self._parts, self._containment = parts, parts.containment
        self.state, self.keeper, self.term = state, state.keeper, term
        self.node_id, self.voters, self.ros_time = config.node_id, config.voters, parts.ros_time
        self.has_group_id = self.is_upgraded = self.may_store_codes = False
        self.may_bind_sequences = False
        self.since_index, self._since_ms, self._since_s = state.index, state.time_ms, now_s
        self._in_flight = 0  # the index of the last batch of decisions
        self.traffic_tick = TrafficTick(config.traffic_period_s, now_s)
        self._allocation_round = Periodic(config.allocation_period_s, now_s)

        # Robots and devices
        self.reports = ReportBook(state, config, parts.robot, term, now_s, site)
        self.back_pressure = BackPressure(parts.robot.report_period_s, config.traffic_period_s,
                                          config.lease_s)
        self.batteries = BatteryMonitor(state, site, parts.robot, now_s)
        self.devices = Devices(site, term, parts.robot, config, now_s, parts.units)
        self.handovers = Handovers(site, term, config, now_s)
        self.panels = FirePanels(state, self.node_id, term, now_s)
        self.buttons = Buttons(parts, state, term, weakly(self.submit), weakly(self.operate))
        self.commanding = RobotCommands(parts, state, self.reports, self.handovers,
                                        weakly(self._is_paused), term, now_s,
                                        weakly(self._is_out_of_turn))
        self._lost_work = LostWork(state)

        # Parts that are created again for a new version of the site
        self._start_traffic()
        self._start_stall_monitor()
        self._start_dispatch()

        # Orders and operator commands
        pending = PendingOrders()
        self._tally = Tally(parts, state)
        self._housekeeping = Housekeeping(config, state, parts.containment)
        self._timeouts = ConfirmationTimeouts(state)
        self.questions = Questions(state, term)
        self.changing = SiteChanges(state, site, parts.workshop)
        self.requests = Requests(parts, state, self.reports, self.changing, self.panels,
                                 self.questions, self.commanding.to_place, pending.has,
                                 weakly(self._lane_guard))
        self.intake = OrderIntake(
            parts, state, term, pending, questions=self.questions, requests=self.requests,
            site_changes=self.changing, retention=self._housekeeping.retention, tally=self._tally,
            publish=weakly(self._publish_status))

        # Outputs
        self.outbox = Outbox()
        self.leases = Leases(config, term, self.reports, self.devices, self.back_pressure)
        self._grants = Grants(state, term, self.reports, self.changing, self.back_pressure)
        self._statuses = OrderStatuses(state, term, parts.containment)
        self._status_timer = StatusTimer(config.status_period_s, state.keeper, now_s)
        self._clearing = ObstacleClearing(parts.floor, term)
        self.survey = NeedsSurvey(proxy(self))
        self._take_over()

    # The step

    def decide(self, now_s: float, propose: Propose) -> bool:
        """Propose new orders, and the next batch of decisions; return whether there were any."""
        has_new_orders = self.intake.propose(propose)
        if self._in_flight > self.state.index:
            return has_new_orders
        batch = self._next_batch(now_s)
        if batch:
            self.commanding.acks.clear()
            self._in_flight = propose(batch)
            self.intake.note_proposal(self._in_flight, batch)
            self.requests.proposed(self._in_flight)
        return has_new_orders or bool(batch)

    def _next_batch(self, now_s: float) -> Tuple[object, ...]:
        """Return the events that react to inputs, and then those of a traffic tick."""
        amended = self.requests.take_destinations(now_s, self._check_destination)
        batch = (*self.requests.due(now_s),  # operator commands
                 *self._lost_work.due(),
                 *self._missed_deadlines(),
                 *self._repeat_orders(now_s),
                 *self._advance_site_change(now_s),
                 *self._command_results(),
                 *self.commanding.due(now_s))  # the next steps of running orders
        # A tick would not know of a blockage or a new destination in its own batch.
        has_blockage = any(isinstance(event, events.WayBlocked) for event in batch)
        if has_blockage or not self.traffic_tick.take(now_s):
            return batch
        return (*batch, *(event for event in self._tick(now_s)
                          if getattr(event, 'order_id', None) not in amended))

    def _tick(self, now_s: float) -> Events:
        """Return the events of a traffic tick."""
        started = self._parts.perf()
        if self.state.alarms and (covered := self.evacuation.cover()):
            return covered  # applying this makes the next tick due at once
        decided = [*self._register_boots(),
                   *self.lane_access.decide(),
                   *self._grant_authority(now_s)]
        self._observe('traffic_s', started)
        decided += self._watch_fire_panels(now_s)
        decided += self._evacuate(now_s)
        self._allocation_round.period_s = round_period_s(self._parts.config.allocation_period_s,
                                                         len(self.state.robots))
        if self._allocation_round.take(now_s):
            decided += self._allocate(now_s)
        self._observe('decide_s', started)
        return decided

    def decide_tasks(self, now_s: float) -> Events:
        """Return the events of an allocation round."""
        now_ms = self.log_time_ms(now_s)
        lost, found = self.reports.silence(now_s)
        return [*self._release_chargers(lost),
                *map(events.RobotLost, lost),
                *map(events.RobotFound, found),
                *self._measure_batteries(now_s),
                *self._dispatch(now_s, set(lost)),
                *self._time_out_confirmations(now_ms),
                *self.housekeeping(now_ms)]

    # Its phases

    def _missed_deadlines(self) -> Events:
        missed = self._containment.call('statistics', (), self._tally.missed)
        return [events.DeadlinesMissed(missed)] if missed else ()

    def _repeat_orders(self, now_s: float) -> Events:
        def repeat() -> Events:
            later = self.dispatch.fleet.queue.later
            return [*self.intake.repetitions(later.next_ones(now_s)), *later.corrections()]
        return self._containment.run('repetition', self._drop_dispatch, repeat) or ()

    def _advance_site_change(self, now_s: float) -> Events:
        return self.changing.due(lambda number: self.reports.is_quiet(now_s, number))

    def _command_results(self) -> Events:
        acks = self.commanding.acks
        return [acks[robot] for robot in sorted(acks)] if acks else ()

    def _register_boots(self) -> Events:
        has_versions = self.state.versions.now is not None
        boots = [events.BootRegistered(robot, boot_id,
                                       self.reports.sites[robot] if has_versions else 0)
                 for robot, boot_id in sorted(self.reports.boots.items())]
        self.reports.boots.clear()
        return boots

    def _grant_authority(self, now_s: float) -> Events:
        heirs = self.traffic.next_holders
        heirs.are_named = self.has_group_id
        rows = self.traffic.decide(now_s)
        return [events.AuthorityChanged(rows, heirs.named, heirs.declining)] if rows else ()

    def _watch_fire_panels(self, now_s: float) -> Events:
        site = self._parts.site
        if not site.panels:
            return ()
        areas = None if self.requests.earlier_members else site.panel_areas
        return self.panels.decide(now_s, site.panels, self._parts.ros_time(), areas)

    def _evacuate(self, now_s: float) -> Events:
        if not self.state.alarms:
            return ()
        return self._containment.call('evacuation', (), self._commands_to_refuges, now_s)

    def _commands_to_refuges(self, now_s: float) -> Events:
        self._update_availability(now_s)
        return [self.commanding.to_node(robot, kind, node, name_at(self._parts.site, node))
                for robot, kind, node in self.evacuation.decide()]

    def _allocate(self, now_s: float) -> Events:
        started = self._parts.perf()
        if self._needs_new_dispatch:
            self._containment.run('dispatch', self._drop_dispatch, self._start_dispatch)
        self._containment.run('dispatch', self._drop_dispatch, self._update_availability, now_s)
        decided = self.decide_tasks(now_s)
        self._observe('allocation_s', started)
        return decided

    def _release_chargers(self, lost: Sequence[str]) -> Events:
        failed = (*lost, *self.availability.out_of_service)
        return self._containment.call('charging', (), give_back_chargers, self.availability,
                                      failed)

    def _measure_batteries(self, now_s: float) -> Events:
        if not self.is_upgraded:
            return ()
        return self._containment.call('battery monitoring', (), self.batteries.due, now_s)

    def _dispatch(self, now_s: float, lost: Set[str]) -> Events:
        # Until the conveyors have reported, a new leader would send orders to broken ones.
        if self.state.alarms.is_site_wide or not self.handovers.are_known(now_s):
            return ()
        return self._containment.run('dispatch', self._drop_dispatch, lambda: (
            self.dispatch.decide(lost) if self.dispatch.is_due() else [])) or ()

    def _time_out_confirmations(self, now_ms: int) -> Events:
        return self._containment.call('confirmations', (), self._timeouts.due, now_ms)

    def housekeeping(self, now_ms: int) -> List[object]:
        """Return the events that keep the state small, and have it compared."""
        return self._housekeeping.due(now_ms, may_log_mileage=self.has_group_id,
                                      may_store_codes=self.may_store_codes,
                                      has_earlier_rules=bool(self.requests.earlier_members),
                                      may_bind_sequences=self.may_bind_sequences)

    def log_time_ms(self, now_s: float) -> int:
        """Return the log time of a batch that is proposed now."""
        return self._since_ms + int((now_s - self._since_s) * 1000.0)

    def _observe(self, name: str, started: float) -> None:
        self._parts.observe(name, self._parts.perf() - started)

    # Inputs

    def receive_report(self, now_s: float, report: Report) -> None:
        """Take in a robot's report."""
        number = self.reports.hear(now_s, report)
        if number is None:
            return
        self.changing.hear(report)
        self._containment.call('statistics', None, self._housekeeping.mileage.hear, now_s, report)
        self._containment.call('battery monitoring', None, self.batteries.receive, now_s, report)
        if report.mode == Mode.AUTOMATIC:
            order = self.state.live.get(self.state.robots[report.robot].order_id)
            inherited = self.dispatch.fleet.queue.urgencies.inherited
            priority = 0 if order is None else max(
                order.priority, inherited.get(order.order_id, order).priority)
            awaits_work = (order is not None and report.goal < 0
                           and self.commanding.awaits_work(now_s, order, report.held))
            estimated = self._containment.call(
                'battery monitoring', report, self.batteries.with_estimate, report)
            self.traffic.receive(now_s, number, estimated, priority, awaits_work)
            self.commanding.hear_report(now_s, report)
        elif report.mode == Mode.MANUAL:
            self.traffic.receive_manual(number, report)
        self._grants.receive(number, report)

    def receive_ack(self, now_s: float, ack: Ack) -> None:
        """Take in a robot's answer to a command."""
        self._lost_work.receive(ack)
        result = self.commanding.hear_ack(now_s, ack)
        if result is not None and result.reason.code is AckCode.NO_PAYLOAD:
            self.dispatch.fleet.rules.lacks_payload(now_s, ack.robot)

    def submit(self, now_s: float, order: Order) -> str:
        """Take in an order; return why it is rejected, or ''."""
        return self.intake.submit(order, self.log_time_ms(now_s))

    def submit_together(self, now_s: float, orders: Sequence[Order]) -> None:
        """Take in orders of which either all are accepted, in one entry, or none."""
        self.intake.submit_together(orders, self.log_time_ms(now_s))

    def operate(self, now_s: float, act: object, request_id: object) -> None:
        """Take in an operator command, which is answered once it is committed."""
        with self.requests.contained(request_id):
            if isinstance(act, ButtonPress):  # its order is proposed before the press is recorded
                self.requests.answer_after(
                    events.ButtonPressed(act.button, act.order_id, act.operator_id), request_id,
                    self.buttons.press(now_s, act))
            else:
                self.requests.take(now_s, act, request_id)

    # Committed entries, and outputs

    def applied(self, now_s: float, effects: Effects) -> None:
        """Let the parts follow an entry of this term that was just applied."""
        self._containment.call('statistics', None, self._tally.applied, effects)
        try:
            self.dispatch.applied(effects)
        except Exception as error:  # it has missed a change
            self._containment.contain('dispatch', error)
            self._drop_dispatch()
        self._grants.applied(effects)
        for name in effects.booted:
            self.reports.registered(now_s, name)
        self.commanding.applied(now_s, effects)
        self.intake.applied(effects)
        self.outbox.statuses += self._statuses.changed(effects, self.dispatch)
        if effects.ways:
            self._status_timer.trigger(now_s)
        if effects.alarm:
            self.traffic_tick.trigger(now_s)
        self._clear_obstacles(now_s, effects)
        self._warn_of_full_destinations(effects)
        self.requests.applied(effects)
        self._housekeeping.applied()

    def _clear_obstacles(self, now_s: float, effects: Effects) -> None:
        """Clear the obstacle reports on what was just unblocked, and say so in the answer."""
        for position, event in self.requests.just_applied():
            if not isinstance(event, events.WayUnblocked):
                continue
            if lanes := self._clearing.clear(now_s, event.nodes, event.edges):
                names = first_few([lane_name(self._parts.site, *lane) for lane in lanes], 4)
                effects.notes.setdefault(position, f'unblocked; obstacle report cleared: {names}')

    def _warn_of_full_destinations(self, effects: Effects) -> None:
        for position, event in self.requests.just_applied():
            if not isinstance(event, events.DestinationChanged):
                continue
            if warning := self._containment.call('an explanation', None, amendments.warning,
                                                 event.order_id, self.availability):
                effects.notes[position] = warning

    def publish(self, now_s: float) -> None:
        """Fill the outbox with the messages that are due."""
        outbox, site = self.outbox, self._parts.site
        self._containment.run('stall detection', self._start_stall_monitor,
                              self.stall_monitor.step, now_s)
        outbox.statuses += self._statuses.newly_set_aside(self.dispatch)
        self._answer_clients()
        bids = self.dispatch.fleet.bids
        outbox.call, bids.unsent = bids.unsent, None
        outbox.grants += self._grants.due(now_s, self.traffic)
        outbox.commands += self.commanding.copies(now_s)
        outbox.news += self._clearing.due(now_s)
        if self.reports.has_stranger:  # a robot with another version of the site needs this one
            self.reports.has_stranger = False
            self.changing.ask(now_s)
        outbox.site = self.changing.word(now_s)
        outbox.devices = (*self.devices.requests(now_s), *self.handovers.requests(now_s),
                          *self.panels.requests(now_s, site.panels), *self.buttons.requests(now_s))
        if self._status_timer.take(now_s, site):
            outbox.view = self._containment.call('the fleet status', None, self._full_view, now_s)

    def _answer_clients(self) -> None:
        """Answer the queries that a majority has confirmed, and the settled operator commands."""
        statuses, reads, commands = self.questions.answers(
            self.intake.pending.has, lambda order: self._statuses.of(order, self.dispatch, True))
        self.outbox.statuses += statuses
        self.outbox.reads += reads
        for event, request_id in commands:
            with self.requests.contained(request_id):
                self.requests.go_on(event, request_id)
        self.outbox.answers += self.requests.answers
        self.requests.answers.clear()

    def _publish_status(self, status: OrderStatus) -> None:
        self.outbox.statuses.append(status)

    def view(self) -> FleetView:
        """Return the fleet status."""
        return view_of(self, self._parts.site, self._parts.config.queue_bound)

    def _full_view(self, now_s: float) -> FleetView:
        """Renew the delays by tracked vehicles; return the status with all that routes need."""
        parts = self._parts
        delays = parts.floor.vehicle_delays = parts.vehicles.delays(now_s, parts.site)
        return replace(self.view(), street_loads=self.traffic.congestion.word(now_s),
                       vehicle_lanes=tuple(delays), vehicle_delays=bytes(delays.values()))

    def abandoned(self) -> List[Answer]:
        """Return answers to the requests that are open when the lead is lost."""
        return self.requests.answers + self.requests.abandoned()

    # The start of a term, or of a version of the site

    def _take_over(self) -> None:
        """Initialize an empty or restored log, and publish the latest decisions again."""
        parts = self._parts
        if self.keeper.site_hash == 0:
            self.requests.add(events.SiteLaid(parts.site.hash, parts.site.node_count))
            for robot, node in parts.placement:
                self.requests.add(events.Enrolled(robot, node, 'initial placement'))
        if (lost := self.state.lost_period) and not lost.is_announced:
            self.requests.add(events.FleetRestored(
                lost.backup_index, lost.backup_s, parts.ros_time()))
        self._log_storage_places()
        self.outbox.statuses += self._statuses.at_takeover()

    def change_site(self) -> None:
        """Switch to the site that the replica has now, and keep what robots have reported."""
        parts, previous = self._parts, self.traffic
        self.reports.change_site(parts.site)
        self.devices.change_site(parts.site, parts.units)
        self.handovers.change_site(parts.site)
        self.batteries.change_site(parts.site)
        self._start_traffic()
        self.traffic.take_over(previous)
        self._start_stall_monitor()
        self._start_dispatch()
        self._log_storage_places()

    def _log_storage_places(self) -> None:
        """Propose the site's storage places, unless a change of the site is about to end some."""
        state, storage = self.state, self._parts.site.storage
        if not state.versions.is_told and state.slots.places != frozenset(storage):
            self.requests.add(events.SlotsLaid(storage))

    def _start_traffic(self) -> None:
        parts, state = self._parts, self.state
        schedule: Optional[ScheduleInputs] = None
        if parts.timed_moves:
            schedule = ScheduleInputs(
                parts.timed_moves, weakly(self._itinerary), parts.config.schedule_robots_max,
                parts.plan_runner, lambda: bool(state.alarms), parts.show_life)
        self.lane_access = LaneAccess(parts.site, state)
        self.traffic = Traffic(
            parts.site, parts.robot, parts.config, self.keeper, travel=parts.travel,
            pauses=state.pauses, devices=self.devices, units=parts.units, obstacles=parts.floor,
            schedule=schedule, containment=parts.containment,
            lane_access=self.lane_access if parts.site.deep_lanes else None)

    def _start_stall_monitor(self) -> None:
        parts = self._parts
        self.stall_monitor = StallMonitor(proxy(self), parts.planner, parts.floor,
                                          parts.config.obstacle_alert_s)

    def _start_dispatch(self) -> None:
        self.availability = Availability(self._parts, self.state, self.reports, self.batteries,
                                         self.commanding)
        self.availability.waits = ExpectedWaits(proxy(self.availability), self.traffic.scheduling)
        self.availability.intents = self.traffic.intents
        self.dispatch = Dispatch(self.availability, self.commanding.to_place, self.term)
        self.evacuation = Evacuation(self.availability)
        self._needs_new_dispatch = False

    def _drop_dispatch(self) -> None:
        """Have the next round start from the replicated state, as a new leader does."""
        self._needs_new_dispatch = True

    # What one part asks of another that may be replaced during the term

    def _update_availability(self, now_s: float) -> None:
        self.availability.update(now_s, self.log_time_ms(now_s), self.devices.closed,
                                 self.handovers.out_of_order(now_s), self.is_upgraded,
                                 self.lane_access.closed)

    def _check_destination(self, now_s: float, event: events.DestinationChanged) -> object:
        self._update_availability(now_s)
        return amendments.checked(event, self.availability, self.dispatch.fleet.groups)

    def _itinerary(self, number: int) -> Itinerary:
        fleet = self.dispatch.fleet
        return itinerary_of(fleet.forecast, fleet.charging.plan, number)

    def _is_paused(self, robot: str) -> bool:
        return self.traffic.is_paused(self.keeper.numbers[robot])

    def _is_out_of_turn(self, order: OrderRecord) -> bool:
        return bool(self._parts.site.deep_lanes) and self._containment.call(
            'deep lanes', False, self.availability.is_out_of_turn, order)

    def _lane_guard(self) -> DeepLaneGuard:
        return DeepLaneGuard(self._parts.site, self.state, self.lane_access, lambda robot: (
            self._is_paused(robot) or self.availability.has_failed(robot)))
