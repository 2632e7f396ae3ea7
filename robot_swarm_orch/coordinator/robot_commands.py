# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides which commands are due for robots, and resends the open ones.

A command is decided by the log. What is kept here is only when one may be decided and when it goes
out, so a new leader begins without it.
"""

from typing import Callable, Dict, Iterator, List, Optional
from uuid import UUID

from robot_swarm_orch.coordinator.containment import WorkingOn
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.dispatcher import Dispatcher, is_last_word
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.right_of_way.handovers import Handovers
from robot_swarm_orch.coordinator.state import commands, events, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.domain.ack_reasons import AckReason
from robot_swarm_orch.domain.load_reports import with_expected_load
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.domain.reasons import Code
from robot_swarm_orch.types import Ack, Command, CommandKind, Nodes, Outcome, Report
from robot_swarm_orch.util.breaker import Breaker

_HANDOVERS = (CommandKind.PICK, CommandKind.DROP)
_WORK = (*_HANDOVERS, *saga.WORK.values(), CommandKind.REPEATABLE_ACT)
# Steps after a pick that fail so often in a row are not tried for a while, so many pauses at most.
_FAILURES, _LONGEST = 3, 20


class RobotCommands:
    """
    The commands of one leadership.

    For reading: `acks`, the last words on commands that are not in the log yet, by robot.
    """

    def __init__(self, parts: Context, state: FleetState, reports: ReportBook,
                 handovers: Handovers,
                 is_paused: Callable[[str], bool], term: int, now_s: float,
                 is_out_of_turn: Callable[[OrderRecord], bool] = lambda order: False):
        """Begin with the commands that are open; is_paused: whether people paused a robot."""
        self.acks: Dict[str, events.CommandAcked] = {}
        self._parts, self._config, self._state = parts, parts.config, state
        self._reports, self._handovers, self._is_paused = reports, handovers, is_paused
        self._term, self._is_out_of_turn = term, is_out_of_turn
        self._dispatcher = Dispatcher(parts.config, parts.rng)
        self._breakers: Dict[str, Breaker] = {}  # robot -> that of what it does after a pick
        self._not_before: Dict[str, float] = {}
        for name, record in state.robots.items():
            if record.open is not None:
                self._dispatcher.opened(now_s, name, record.open.seq)

    # What robots say

    def hear_report(self, now_s: float, report: Report) -> None:
        """Note that a robot has accepted its command, if it has."""
        command = self._state.robots[report.robot].open
        if command is not None and report.command_seq >= command.seq:
            self._dispatcher.accepted(now_s, report.robot, command.seq)

    def hear_ack(self, now_s: float, ack: Ack) -> Optional[events.CommandAcked]:
        """Take in an answer to a command; return its event, if it ends an open one."""
        number = self._state.keeper.numbers.get(ack.robot)
        record = self._state.robots.get(ack.robot)
        if (number is None or record is None or record.open is None
                or ack.boot_id != self._state.keeper.boots[number]
                or (record.open.seq, record.open.command_id) != (ack.seq, ack.command_id)):
            return None
        event = events.CommandAcked(ack.robot, ack.seq, int(ack.outcome), AckReason(ack.reason))
        if is_last_word(event):
            self.acks[ack.robot] = event
            return event
        if ack.outcome == Outcome.ACCEPTED:
            self._dispatcher.accepted(now_s, ack.robot, ack.seq)
        return None

    def awaits_work(self, now_s: float, order: OrderRecord, held: Nodes) -> bool:
        """
        Return whether a robot that holds some nodes is where its order has work for it soon.

        The command for that work may be under way already, while the robot still reports none.
        """
        if order.wait_ms:
            return True
        if order.state == saga.State.GOING or order.held_ms:
            return False
        command = self._state.robots[order.robot].open
        place = self._parts.site.places.get(
            order.place(saga.STEPS[saga.State(order.state)][1]) if order.state in saga.STEPS
            else command.place if command is not None and command.kind in _WORK else '')
        return (place is not None and place.node in held
                and place.name not in self._handovers.out_of_order(now_s))

    # Deciding

    def due(self, now_s: float) -> List[events.CommandSent]:
        """Return the commands that orders call for and that their robots can take."""
        state = self._state
        self._handovers.need(now_s, map(state.live.__getitem__, state.engaged))
        result = []
        for name in sorted(state.due):
            due = commands.due(state, name)
            if due is None or self.why_not(now_s, name) is not None:
                continue
            kind, place = due
            order = state.live.get(state.robots[name].order_id)
            if kind == CommandKind.CANCEL:  # it adds nothing, so a paused robot gets it too
                order = None
            elif self._is_paused(name) or not self._may_try(now_s, name, order) or (
                    kind in _HANDOVERS and (self._handovers.waits_for(now_s, place)
                                            or not self._parts.site.can_reach(name, place))):
                continue
            elif order and order.state == saga.State.AT_DROP and self._is_out_of_turn(order):
                continue
            self._not_before[name] = now_s + self._config.traffic_period_s
            try:
                with WorkingOn(order or name):
                    result.append(self.to_place(name, kind, place, '' if order is None
                                                else order.order_id))
            except Exception as error:
                failure = self._parts.containment.contain('a robot command', error)
                self._not_before[name] = now_s + failure.pause_s
        return result

    def _may_try(self, now_s: float, name: str, order: Optional[OrderRecord]) -> bool:
        """Return whether a robot may try its next step now: after the pick, failures add up."""
        breaker = self._breakers.get(name)
        return (breaker is None or order is None or order.state not in saga.CARRYING
                or breaker.allows(now_s))

    def to_place(self, robot: str, kind: int, place: str, order_id: str = ''
                 ) -> events.CommandSent:
        """Return the event of a new command to a place, or to a node by its name."""
        site = self._parts.site
        node = site.places[place].node if place in site.places else site.node_named(place)
        assert node is not None, place
        return self.to_node(robot, kind, node, place, order_id)

    def to_node(self, robot: str, kind: int, node: int, place: str, order_id: str = ''
                ) -> events.CommandSent:
        """Return the event of a new command; place: how its node is called."""
        command_id = str(UUID(int=self._parts.rng.getrandbits(128), version=4))
        return events.CommandSent(robot, command_id, int(kind), node, place, order_id)

    def why_not(self, now_s: float, name: str) -> Optional[Code]:
        """Return what keeps a robot from a command (Bar), such as an open word of it, or None."""
        if name in self.acks or now_s < self._not_before.get(name, now_s):
            return Bar.JUST_ENDED
        return self._reports.why_unfit(now_s, self._state.keeper.numbers[name])

    def why_not_begin(self, now_s: float, name: str) -> Optional[Code]:
        """Return what keeps a robot from a command to do something new (Bar), or None."""
        return self.why_not(now_s, name) or (Bar.PAUSED if self._is_paused(name) else None)

    def hindered(self, now_s: float) -> Dict[str, Code]:
        """Return `why_not_begin` of the robots that have a reason; in a working fleet few do."""
        robots, pauses = self._state.robots, self._state.pauses
        self._not_before = {name: at_s for name, at_s in self._not_before.items() if now_s < at_s}
        names = robots if pauses.is_fleet or pauses.areas else robots.keys() & {
            *self.acks, *self._not_before, *pauses.robots, *self._reports.unfit(now_s)}
        return {name: bar for name in names if (bar := self.why_not_begin(now_s, name))}

    def applied(self, now_s: float, effects: Effects) -> None:
        """Take in what an entry of the log has opened and closed."""
        robots, dispatcher = self._state.robots, self._dispatcher
        for name, failed in effects.closed:
            dispatcher.closed(name)
            if failed:
                self._not_before[name] = now_s + self._config.resend_max_s
            self._note_try(now_s, name, failed)
        # A later event of the same entry, such as a reboot, may have ended a new command.
        for name in (*effects.booted, *effects.commands):
            if command := robots[name].open:
                dispatcher.opened(now_s, name, command.seq)
            else:
                dispatcher.closed(name)

    def _note_try(self, now_s: float, name: str, failed: bool) -> None:
        """Let a robot's breaker know how its command ended; most robots need none."""
        if failed:
            if name not in self._breakers:
                pause_s = self._config.resend_max_s
                self._breakers[name] = Breaker(_FAILURES, 2.0 * pause_s, _LONGEST * pause_s,
                                               pause_s, self._parts.rng)
            self._breakers[name].failed(now_s)
        elif name in self._breakers:
            self._breakers[name].succeeded()

    # Sending

    def copies(self, now_s: float) -> Iterator[Command]:
        """Yield copies of the open commands that go out now."""
        for robot in self._dispatcher.due(now_s):
            command = self._copy(now_s, robot)
            if command is not None:
                yield command

    def _copy(self, now_s: float, robot: str) -> Optional[Command]:
        """Return a copy of a robot's open command; None while that would be stale or needless."""
        keeper, reports = self._state.keeper, self._reports
        number, command = keeper.numbers[robot], self._state.robots[robot].open
        if command is None or not reports.is_heard(now_s, number, self._config.command_ttl_s):
            return None
        report = reports.report_of(number)
        if report.command_seq == command.seq and report.goal >= 0:
            return None  # it is still driving there, so no result can have been lost
        if (command.kind in _HANDOVERS and report.command_seq < command.seq
                and self._handovers.waits_for(now_s, command.place)):
            return None  # the robot has not begun, and the device there is not ready any more
        order = self._state.live.get(command.order_id)
        trace_id, priority, deadline_s = (command.command_id, 100, 0.0) if order is None else (
            order.trace_id, order.priority, order.deadline_s)
        name, parameters = ('', ()) if order is None else order.said_of(command)
        if order is not None and command.kind == CommandKind.PICK and (
                load_id := order.named_load) and self._state.ledger.is_open and (
                not self._state.ledger.is_provisional(load_id)):
            parameters = with_expected_load(parameters, order.load_label or load_id)
        return Command(
            robot, keeper.boots[number], command.command_id, trace_id, self._term, command.seq,
            reports.heard_seq(number), self._config.command_ttl_s, CommandKind(command.kind),
            command.node, command.place, command.target_seq, command.order_id, command.step,
            priority, deadline_s, action_name=name, parameters=parameters)
