# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The port of a running fleet: says things until somebody answers, over a radio that may lose them.

Orders and their states are streams, not calls: an order is said again, after a wait drawn at
random, until a status names it. It does no harm said twice, nor by two gateways. Acts and
questions are calls, which a leader alone answers. All of it runs in one asyncio loop.
"""

import asyncio
from contextlib import contextmanager
from dataclasses import dataclass, replace
import random
import secrets
import time
from typing import Callable, Dict, List, Optional, Protocol, Tuple

from robot_swarm_orch.domain.audit import AuditQuery
from robot_swarm_orch.domain.error_codes import code_of, coded, Refusal, words_of
from robot_swarm_orch.domain.loads import LoadSearch
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.simtime.state import ClockState, Command, Control
from robot_swarm_orch.domain.stops.overview import HeldStop, naming, StopOverview
from robot_swarm_orch.domain.stops.stop_set import has_unique_seq, stop_id, unique_seq
from robot_swarm_orch.network.client.current_leader import CurrentLeader
from robot_swarm_orch.network.client.order_sequences import in_turn
from robot_swarm_orch.network.client.port import GetReport, NoConsensus
from robot_swarm_orch.network.client.replica_reads import ask_with_fallback
from robot_swarm_orch.network.client.retries import pause_s
from robot_swarm_orch.network.client.simulation import age_scale, confirms, is_paused, PAUSED
from robot_swarm_orch.types import Order, OrderState, OrderStatus
from robot_swarm_orch.util.breaker import Breaker

# The leader tells the fleet's state once a second; who is silent for so long leads no more [s].
VIEW_STALE_S = 3.0
# An act that went unanswered is called again after this long: its answer comes after commit [s].
ACT_AGAIN_S = 2.0
# Robots report five times a second, once it is known that somebody listens; those that have not
# spoken by then are not there, and what they said before is shown for a while [s].
REPORTS_S, REPORTS_FRESH_S, REPORTS_KEPT_S = 1.5, 1.0, 10.0
# For so long after the last who wanted reports they are heard all the same [s].
REPORTS_LINGER_S = 5.0
# A stop is repeated so often, checked for confirmations so often, and for at most so long [s].
STOP_AGAIN_S, STOP_LOOK_S, STOP_PATIENCE_S = 0.1, 0.01, 2.5
# A command to the simulator is repeated this often until it is confirmed [s].
CONTROL_AGAIN_S = 0.05
# Orders in one message, unless all or none are to be accepted: a leader reads so many in one go.
AT_ONCE = 100
# With so many more orders in a message it is said again later by one first pause.
_LONGER_EVERY = 20
# What is to be said of an order or act that nobody has answered.
_UNKNOWN = '; the outcome is unknown, and it is safe to retry'
# A status waits so long for the news that says what the order asks for; an earlier release says no
# news. After an act the leader is asked for loads, until the others know of it, too [s].
NEWS_S, ACT_KNOWN_S = 0.5, 1.0
# Acts that a second call would refuse although the first was carried out.
ONCE = tuple(one.type for one in DESCRIPTORS.values() if one.once)
_ESTIMATE_CALLS, _ESTIMATE_CALL_S = 3, 0.3
_NO_ESTIMATES_S = 20.0  # without asking, after a leader has answered none of those calls
STOP_HEARING_S = 1.0  # unused; kept for programs written against release 0.1


@dataclass(frozen=True)
class Patience:
    """
    How long a client waits for an answer, and how often it asks meanwhile; times in [s].

    So many requests in a row without an answer (breaker_failures), and others are refused at once
    for a while.
    """

    answer_s: float = 5.0
    repeat_first_s: float = 0.25
    repeat_max_s: float = 2.0
    breaker_failures: int = 20
    breaker_open_s: float = 1.0


class Radio(Protocol):
    """What carries words to the fleet; what comes back is handed to the desk's `hear_*`."""

    def send_order(self, order) -> None:
        """Say an order once."""

    def send_orders(self, orders, all_or_none: bool) -> None:
        """Say many orders once, in one message."""

    def call(self, number: int, question) -> None:
        """Call the leader with an act or a question; `hear_answer` gets the number back."""

    def send_stop(self, act, robot: str) -> None:
        """Publish a stop or release once; `hear_stop_states` gets the confirmations."""

    def want_reports(self, wanted: bool) -> None:
        """Begin or end to hear robots' reports."""

    def explain(self, number: int, robot: str, order_id: str) -> None:
        """Find out why something does not get on; `hear_answer` gets the number back."""

    def send_control(self, control: Control) -> None:
        """Publish a command to the simulator once; only a desk with a `simulation` does."""


def answers(status: OrderStatus, order: Order) -> bool:
    """
    Return whether a status answers the submission of an order.

    A refusal does only if it is about this very submission, not about another with the same id;
    that nothing is known of the id says nothing of an order on its way.
    """
    return (status.order_id == order.order_id and status.state != OrderState.UNKNOWN
            and (status.state != OrderState.REFUSED or status.trace_id == order.trace_id))


def _refused(order: Order, why_not: str) -> OrderStatus:
    """Return the status of an order that is refused before it is said."""
    return OrderStatus(order.order_id, order.trace_id, 0, 0, OrderState.REFUSED,
                       reason=coded(Refusal.INVALID, why_not, 'after'), priority=order.priority,
                       deadline_s=order.deadline_s)


class Desk:
    """A `port.FleetPort` over a radio. clock: steady or simulation time, for ages [s]."""

    def __init__(self, radio: Radio, config: Patience, clock: Callable[[], float],
                 rng: Optional[random.Random] = None, sleep=asyncio.sleep,
                 fleet_clock: Callable[[], float] = time.time, once: Tuple[type, ...] = ONCE,
                 news_s: float = 0.0, timeout_clock: Optional[Callable[[], float]] = None,
                 simulation: Callable[[], Optional[ClockState]] = lambda: None):
        """
        Wait for words; `sleep` waits as the clock goes. fleet_clock: ROS time [s].

        config: a Patience, or what has its fields, as a gateway's GatewayConfig. once: acts that
        are not said again while nobody answers. news_s: how long listeners wait for `hear_news`
        before they are told a status without facts. timeout_clock: for time-outs [s], `clock` by
        default; it must run during a pause. simulation: returns the simulator's state.
        """
        self.time_s, self.clock_s, self.simulation = fleet_clock, clock, simulation
        self._timeout_s = timeout_clock or clock
        self._once, self._news_s = once, news_s
        self._index, self._acted_s = 0, float('-inf')  # newest log index heard of; last own act
        self._sleep = sleep
        self._radio, self._config, self._clock = radio, config, clock
        self._rng = rng or random.Random()
        self._waiters = {}   # order id -> [(order, future of its status)]
        self._calls = {}     # number -> future
        self._number = 0
        self._no_estimates_until_s = float('-inf')
        self._reign = CurrentLeader()
        self._view, self._view_s = None, float('-inf')
        self._reports = {}   # robot -> (Report, when heard [s])
        self._stops = StopOverview()
        self._repeated: Dict[object, Tuple[str, str]] = {}  # call of `stop` -> (robot, stop id)
        self._wanted = 0
        self._wanted_since_s = self._unwanted_s = float('-inf')
        self._listeners = []
        self.breaker = Breaker(config.breaker_failures, config.breaker_open_s)

    # -- asking ---------------------------------------------------------------------------------

    @property
    def pending(self) -> int:
        """Return how many orders wait for their commit."""
        return len(self._waiters)

    async def submit(self, order):
        """Say an order until a status answers it."""
        with self._awaiting([order]) as ((_, future),):
            return await self._insist(lambda: self._radio.send_order(order), future,
                                      self._config.repeat_first_s)

    async def submit_all(self, orders, all_or_none=False):
        """Say orders, some at a time, until a status answers each; see FleetPort."""
        turns, circles = in_turn(orders)
        known = {id(order): _refused(order, circles[order.order_id]) for order in orders
                 if order.order_id in circles}
        if all_or_none:
            if circles:
                first, why_not = next(iter(circles.items()))
                return [known.get(id(order)) or _refused(
                    order, f'the batch is all or nothing, and order {first} is in {why_not}')
                    for order in orders]
            parts = [turns]
        else:
            parts = [turns[start:start + AT_ONCE] for start in range(0, len(turns), AT_ONCE)]
        for part in parts:
            known.update(zip(map(id, part), await self._submit_part(part, all_or_none)))
        return [known[id(order)] for order in orders]

    async def _submit_part(self, orders, all_or_none):
        """
        Say orders in one message until all are answered, then only those that are not.

        A leader that is behind takes few at a time: so it is waited for while some are answered.
        """
        before = 0  # how many were open the last time

        def say():
            nonlocal before
            open_ones = [order for order, future in waiters if not future.done()]
            if before in (0, len(open_ones)):  # else the leader is at it
                self._radio.send_orders(orders if all_or_none else open_ones, all_or_none)
            before = len(open_ones)
        # A message of many takes longer to read, and a copy that it did not need takes as long.
        again_s = min(self._config.repeat_first_s * (1.0 + len(orders) / _LONGER_EVERY),
                      self._config.answer_s / 4.0)
        with self._awaiting(orders) as waiters:
            everything = asyncio.gather(*(future for _, future in waiters))
            while True:
                answered = sum(future.done() for _, future in waiters)
                try:
                    return await self._insist(say, everything, again_s)
                except NoConsensus:
                    if sum(future.done() for _, future in waiters) == answered:
                        raise

    @contextmanager
    def _awaiting(self, orders):
        """Give (order, future of its status) of each order, which `hear_statuses` decides."""
        waiters = [(order, asyncio.get_running_loop().create_future()) for order in orders]
        for waiter in waiters:
            self._waiters.setdefault(waiter[0].order_id, []).append(waiter)
        try:
            yield waiters
        finally:
            for order, future in waiters:
                self._waiters[order.order_id].remove((order, future))
                if not self._waiters[order.order_id]:
                    del self._waiters[order.order_id]

    async def operate(self, act):
        """Call the leader with an act until it answers; see FleetPort."""
        done, reason = await self._call(act, None if isinstance(act, self._once) else ACT_AGAIN_S)
        self._acted_s = self._timeout_s()
        if not done and code_of(reason) is Refusal.UNDECIDED:
            reason = words_of(reason)
            raise self._nobody(f'{reason}; the outcome is unknown: check before you retry',
                               reason=reason)
        return done, reason

    async def ask(self, question):
        """Call the leader with a question until it answers; followers, if it lacks the answer."""
        if isinstance(question, GetEstimates):
            return await self._ask_estimates(question)
        return await ask_with_fallback(
            lambda asked: self._call(asked, self._config.repeat_first_s, ''), question,
            self.leader)

    async def _ask_estimates(self, question):
        """Return (), instead of failing or waiting long: earlier leaders never answer this."""
        if self._timeout_s() < self._no_estimates_until_s:
            return ()
        future, numbers = asyncio.get_running_loop().create_future(), []
        try:
            for _ in range(_ESTIMATE_CALLS):
                self._number += 1
                numbers.append(self._number)
                self._calls[self._number] = future
                self._radio.call(self._number, question)
                await asyncio.wait((future,), timeout=_ESTIMATE_CALL_S)
                if future.done():
                    return future.result()
        finally:
            for number in numbers:
                del self._calls[number]
        self._no_estimates_until_s = self._timeout_s() + _NO_ESTIMATES_S
        return ()

    async def explain(self, robot='', order_id=''):
        """Return why something does not get on; whoever leads, this is found out by listening."""
        future = asyncio.get_running_loop().create_future()
        self._number += 1
        number = self._number
        self._calls[number] = future
        self._radio.explain(number, robot, order_id)
        left_s = self._config.answer_s
        until_s = self._timeout_s() + left_s
        try:
            while left_s > 0.0:
                await asyncio.wait((future,), timeout=left_s)
                if future.done():
                    return future.result()
                left_s = 0.0 if self.simulation() is None else until_s - self._timeout_s()
            raise self._nobody('no message received from the fleet')
        finally:
            self._calls.pop(number, None)

    async def _call(self, question, again_s, unknown=_UNKNOWN):
        future, numbers = asyncio.get_running_loop().create_future(), []

        def say():
            self._number += 1
            asked = self._addressed(question, len(numbers))
            numbers.append(self._number)
            self._calls[self._number] = future
            self._radio.call(self._number, asked)
        try:
            return await self._insist(say, future, again_s, unknown)
        finally:
            for number in numbers:
                self._calls.pop(number, None)

    def _addressed(self, question, attempt):
        """Return a question with who is to answer it; where loads are, not only a leader knows."""
        if isinstance(question, AuditQuery) and attempt % 2:  # the leader may lack that service
            return GetReport((), question.to_text())
        if not isinstance(question, LoadSearch):
            return question
        is_fresh = self._timeout_s() - self._acted_s < ACT_KNOWN_S
        return replace(question, index=self._index, by_leader=is_fresh != bool(attempt % 2))

    async def _insist(self, say, future, again_s, unknown=_UNKNOWN):
        """
        Say something until a future is decided; NoConsensus when nobody decides it in time.

        unknown: what is not known then.
        """
        wait_s = self.breaker.wait_s(self._timeout_s())
        if wait_s > 0.0:
            raise self._nobody('recent requests got no response', wait_s)
        until_s, attempt = self._timeout_s() + self._config.answer_s, 0
        while not future.done():
            left_s = until_s - self._timeout_s()
            if left_s <= 0.0:
                if not is_paused(self.simulation()):
                    self.breaker.failed(self._timeout_s())
                raise self._nobody(
                    f'no response within {self._config.answer_s:g} s{unknown}')
            if attempt == 0 or again_s is not None:
                say()
            wait_s = left_s if again_s is None else pause_s(
                attempt, again_s, max(again_s, self._config.repeat_max_s), self._rng)
            attempt += 1
            await asyncio.wait((future,), timeout=min(left_s, wait_s))
        self.breaker.succeeded()
        return future.result()

    def _nobody(self, text, retry_s=1.0, reason=''):
        leader = self.leader()
        known = (f'The leader is {leader["leader"]}' if leader['leader']
                 else OrderReason.NO_LEADER(more=''))
        if leader['term'] is None:
            known += ', or the fleet may still be starting'
        if is_paused(self.simulation()):
            known = PAUSED
        return NoConsensus(f'{text}. {known}', leader, retry_s, reason)

    async def reports(self):
        """Return the newest reports; listen for a moment first if nobody did."""
        self.want_reports(True)
        try:
            until_s = self._wanted_since_s + REPORTS_S
            view = self.view()
            expected = set(view.robots) if view else {''}
            while self._timeout_s() < until_s and not all(
                    robot in self._reports
                    and self._is_recent(self._reports[robot][1], REPORTS_FRESH_S)
                    for robot in expected):
                await self._sleep(0.02)
        finally:
            self.want_reports(False)
        now_s, fresh = self._clock(), self._fresh_reports()
        known = self._view.robots if self._view else ()
        self._reports = {robot: heard for robot, heard in self._reports.items()
                         if robot in fresh or robot in known}
        return {robot: (report, now_s - heard_s) for robot, (report, heard_s) in fresh.items()}

    async def stops(self) -> List[HeldStop]:
        """Return the stops in force, once the leader and all stopped robots have listed theirs."""
        overview, until_s = self._stops, self._timeout_s() + STOP_PATIENCE_S
        self.want_reports(True)
        try:
            reports = await self.reports()
            while self._timeout_s() < until_s and not is_paused(self.simulation()) and (
                    any(overview.lacks_state(robot, self._clock()) for robot in reports)
                    or self.view() and not overview.knows_coordinator(self._view.leader_id)):
                await self._sleep(STOP_LOOK_S)
        finally:
            self.want_reports(False)
        return self.last_stops()

    def last_stops(self) -> List[HeldStop]:
        """Return the stops in force as far as they are known now."""
        return self._stops.held(self._clock())

    def older_robots(self) -> List[str]:
        """Return the stopped robots of release 0.1; see FleetPort."""
        return self._stops.older_robots()

    def enrolled(self) -> Optional[Tuple[str, ...]]:
        """Return the enrolled robots as last known, None if no coordinator has listed them."""
        return self._view.robots if self._view else self._stops.enrolled or None

    async def stop(self, act, robot, patience_s=STOP_PATIENCE_S):
        """
        Publish a stop or release until all robots confirm it; see FleetPort.

        Without a leader there may be robots that this client does not know of yet: it listens
        for longer then, and to the end if no coordinator has listed the robots. A release ends
        the repeats of the stops that it names, since a later copy would count as a new stop.
        """
        act = replace(act, is_fleet=not robot)
        if act.active and not has_unique_seq(act):
            act = replace(act, seq=unique_seq(time.time_ns(), self._rng))
        elif not act.active:
            if act.ends is None:
                act = naming(act, await self.stops(), robot)
            elif not robot:
                await self.stops()  # shows which robots run release 0.1
            act = self._stops.for_all_releases(act)
        await self._end_repeats({(robot, name) for name in act.ends or ()})
        call = object()
        if act.active:
            self._repeated[call] = robot, stop_id(act)
        self.want_reports(True)
        began_s = send_s = self._timeout_s()
        since_s, obeys = self._clock(), {}
        try:
            while self._timeout_s() < began_s + patience_s:
                if self._timeout_s() >= send_s:
                    send_s = self._timeout_s() + STOP_AGAIN_S
                    self._radio.send_stop(act, robot)
                await self._sleep(STOP_LOOK_S)
                if act.active and call not in self._repeated:
                    break
                obeys = self._obeys(act, robot, since_s)
                knows_all = robot or self.view() or self.enrolled() and (
                    self._timeout_s() >= began_s + REPORTS_S)
                if knows_all and obeys and all(obeys.values()) and not any(
                        one.coordinators and one.stop_id in (act.ends or ())
                        for one in self.last_stops()):
                    break
        finally:
            self._repeated.pop(call, None)
            self.want_reports(False)
        return obeys

    async def _end_repeats(self, released):
        """Stop repeating some stops, and let their last copies arrive before the release does."""
        kept = {call: stop for call, stop in self._repeated.items() if stop not in released}
        until_s = self._timeout_s() + STOP_AGAIN_S * (len(kept) < len(self._repeated))
        self._repeated = kept
        while self._timeout_s() < until_s:
            await self._sleep(STOP_LOOK_S)

    def _obeys(self, act, robot, since_s):
        """Return for each robot that is meant whether it confirms an act, None if unheard."""
        known = (robot,) if robot else (*(self.enrolled() or ()), *self._fresh_reports(),
                                        *self._stops.robots_since(since_s))
        if is_paused(self.simulation()) and self._clock() <= since_s:
            return dict.fromkeys(known)  # no robot has run since, so every report is older
        reports = {name: report for name, (report, heard_s) in self._reports.items()
                   if heard_s >= since_s}
        return {name: self._stops.confirms(name, act, reports.get(name), since_s, self._clock())
                for name in known}

    def _fresh_reports(self):
        """Return the reports, with when each was heard, that are not too old to be told."""
        return {robot: heard for robot, heard in self._reports.items()
                if self._is_recent(heard[1], REPORTS_KEPT_S)}

    def _is_recent(self, received_s: float, age_max_s: float) -> bool:
        return self._clock() - received_s <= age_max_s * age_scale(self.simulation())

    async def control_simulation(self, command: Command,
                                 value: float = 0.0) -> Optional[ClockState]:
        """Send a command to the simulator until it is confirmed; see FleetPort."""
        control = Control(command, value, secrets.randbits(63) + 1)
        before = state = self.simulation()
        until_s = self._timeout_s() + self._config.answer_s
        while before is not None and state is not None and self._timeout_s() < until_s:
            self._radio.send_control(control)
            await self._sleep(CONTROL_AGAIN_S)
            state = self.simulation()
            if state is not None and confirms(state, control, before.request_id):
                return state
        return None

    # -- what is known --------------------------------------------------------------------------

    def view(self):
        """Return the fleet at a glance, None if no leader was heard lately."""
        return self._view if self._is_recent(self._view_s, VIEW_STALE_S) else None

    def last_view(self):
        """Return the fleet as a leader told it last, however long ago; None if none ever did."""
        return self._view

    def last_report(self, robot):
        """Return the newest report that was heard of a robot, and its age [s]; (None, inf)."""
        report, heard_s = self._reports.get(robot, (None, float('-inf')))
        return report, self._clock() - heard_s

    def leader(self):
        """Return what is known of who leads."""
        view, age_s = self._view, self._clock() - self._view_s
        if view is None:
            return {'leader': None, 'term': None, 'heard_ago_s': None, 'coordinators': []}
        return {'leader': view.leader_id if self.view() else None, 'term': view.term,
                'heard_ago_s': round(max(0.0, age_s), 3), 'coordinators': list(view.coordinators)}

    def listen(self, listener):
        """Tell a listener what is heard from now on."""
        self._listeners.append(listener)

    def want_reports(self, wanted):
        """Count who wants reports; the radio listens while somebody does."""
        self._wanted += 1 if wanted else -1
        if wanted and self._wanted == 1:
            if self._timeout_s() - self._unwanted_s > REPORTS_LINGER_S - 1.0:
                self._wanted_since_s = self._timeout_s()
            self._radio.want_reports(True)
        elif not self._wanted:
            self._unwanted_s = self._timeout_s()
            self._radio.want_reports(False)

    # -- what comes in --------------------------------------------------------------------------

    def hear_statuses(self, statuses) -> None:
        """Take in what became of orders."""
        for status in statuses:
            for order, future in self._waiters.get(status.order_id, ()):
                if answers(status, order) and not future.done():
                    future.set_result(status)
            self._index = max(self._index, status.seq)
        if self._news_s:
            asyncio.get_running_loop().call_later(self._news_s, self.hear_news, statuses)
        else:
            self.hear_news(statuses)

    def hear_news(self, statuses) -> None:
        """Tell listeners what became of orders; what comes twice they tell apart by `seq`."""
        for status in statuses:
            for listener in self._listeners:
                listener.hear_status(status)

    def hear_view(self, view) -> None:
        """Take in the fleet at a glance; that of nobody who leads changes nothing."""
        self._reign.hear_view(view)
        self._look_up()

    def hear_lease(self, lease) -> None:
        """Take in that somebody leads."""
        self._reign.hear_lease(lease)
        self._look_up()

    def hear_pause(self) -> None:
        """Note that the simulation is paused, so no lease will confirm a view."""
        self._reign.presume()
        self._look_up()

    def _look_up(self):
        """Tell of the view that counts, if it is another one now."""
        view = self._reign.view
        if view is self._view:
            return
        self._view, self._view_s = view, self._clock()
        if view is not None:
            self._index = max(self._index, view.commit_index)
        for listener in self._listeners:
            listener.hear_view(view)

    def hear_reports(self, reports) -> None:
        """Take in robots' reports."""
        now_s = self._clock()
        for report in reports:
            self._reports[report.robot] = report, now_s
            self._stops.receive_report(report, now_s)
            for listener in self._listeners:
                listener.hear_report(report)

    def hear_stop_states(self, states) -> None:
        """Take in the stops that robots and coordinators keep."""
        for state in states:
            self._stops.receive(state, self._clock())

    def hear_answer(self, number: int, answer) -> None:
        """Take in the answer to a call; one that comes late changes nothing."""
        future = self._calls.get(number)
        if future is not None and not future.done():
            future.set_result(answer)
