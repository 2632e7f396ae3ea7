# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks a fleet with dead robots and closed places against what is still possible."""

from collections import defaultdict
from math import inf
import re
from typing import Callable, Dict, FrozenSet, Mapping, NamedTuple, Optional, Set

from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import INFO, Reason, ReasonTable
from robot_swarm_orch.domain.robot_reasons import StallCause
from robot_swarm_orch.operations.insight.why import Answer
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.feasibility import Floor, Job, Verdict
from robot_swarm_orch.sim.checkers.liveness_checks import LivenessLimits
from robot_swarm_orch.types import OrderState

NOTICE_S = 8.0
"""The time that a fleet gets to notice a fault: the default robot timeout, and a few rounds."""

_GIVEN_UP = (OrderState.FAILED, OrderState.CANCELLED, OrderState.REFUSED)
# Reasons that state a cause without naming the robot or the place.
_OF_DEAD_ROBOTS = (OrderReason.LOST, OrderReason.OFFLINE)
_OF_CLOSURES = (OrderReason.PLACE_CUT_OFF, StallCause.CLOSED)
_OF_VERDICT = {Verdict.LOW_BATTERY: (OrderReason.LOW_BATTERY, OrderReason.BEYOND_RANGE),
               Verdict.NO_ROOM: (StallCause.NO_ROOM,)}


class OrderFacts(NamedTuple):
    """The state and robot that the fleet reports for an order, and what is really left to do."""

    state: OrderState
    job: Job
    robot: str = ''


def explanation_flaw(answer: Answer, floor: Floor, job: Job) -> str:
    """Return what is wrong with the explanation of an order that is not done, '' if nothing."""
    parts = [(cause.who, part) for cause in answer.causes for part in cause.text.parts()
             if part.code.severity != INFO and part.code is not ReasonTable.OTHER]
    if any(part.code is OrderReason.PLACE_BLOCKED and part.args['place'] not in floor.closed
           for _, part in parts):
        return 'false_cause'
    if not any(cause.remedy for cause in answer.causes):
        return 'no_remedy'
    culprits = floor.culprits(job)
    codes = (*(_OF_CLOSURES if culprits & floor.closed else ()),
             *(_OF_DEAD_ROBOTS if culprits - floor.closed else ()),
             *_OF_VERDICT.get(floor.verdict(job), ()))
    return '' if any(part.code in codes or culprits & {who, *_names_in(part)}
                     for who, part in parts) else 'no_cause'


def _names_in(reason: Reason) -> Set[str]:
    return {name for value in reason.args.values()
            if getattr(value, 'code', None) is not ReasonTable.OTHER
            for name in re.findall(r'\w+', str(value))}


class BreakdownChecker(Checker):
    """
    Finds possible orders that are not done, missing explanations and avoidable empty batteries.

    For reading: `verdicts` of the orders that are not done, `charging` of the live robots, the
    number of `charges`, and `is_decided`, which is true once the run may end. Once no order is
    possible, `awaited` are the robots that have yet to charge.
    """

    def __init__(self, limits: LivenessLimits, calm_s: float, why: Callable[[str], Answer]):
        """calm_s: when the last order or fault comes. why: asks the fleet about an order."""
        self._limits, self._calm_s, self._why = limits, calm_s, why
        self.verdicts: Dict[str, Verdict] = {}
        self.charging: Dict[str, Verdict] = {}
        self.charges, self.is_decided = 0, False
        self.awaited: Set[str] = set()
        self.flagged_robots: Set[str] = set()  # whose battery is a violation
        self._before: Optional[Floor] = None
        self._fed_s = self._active_s = self._advanced_s = self._fault_s = 0.0
        self._asked_s = inf
        self._states: Dict[str, Set[OrderState]] = defaultdict(set)
        self._possible_s: Dict[str, float] = defaultdict(float)  # since any order advanced
        self._given_up: Set[str] = set()
        self._charged_s: Dict[str, float] = defaultdict(lambda: -inf)
        self._could_charge: Set[str] = set()  # at some time since the last fault was noticed
        self._could_share: FrozenSet[str] = frozenset()

    def feed(self, time_s: float, floor: Floor, orders: Mapping[str, OrderFacts]) -> None:
        """Judge the state at one time; call it about once a second."""
        self._check_batteries(time_s, floor, self._before or floor)
        self._check_orders(time_s, floor, orders)
        self._before, self._fed_s = floor, time_s
        waiting = {name: one for name, one in orders.items()
                   if name in self.verdicts and name not in self._given_up}
        self.awaited = set()
        if time_s >= max(self._calm_s, self._fault_s) + NOTICE_S and (
                Verdict.POSSIBLE not in self.verdicts.values()):
            self.awaited = self._yet_to_charge({one.robot for one in waiting.values()})
            if not self.awaited:
                self._check_explanations(time_s, floor, waiting)

    def _check_batteries(self, time_s: float, floor: Floor, before: Floor) -> None:
        for name in before.live:
            robot = floor.robots[name]
            if robot.battery <= 0.0 and self._must_last(name):
                self.flagged_robots.add(name)
                self.report(time_s, f'battery_empty: {name} could have reached a charger')
            is_gaining = robot.battery > before.robots[name].battery
            if is_gaining or robot.battery >= 1.0:
                self.charges += self._charged_s[name] < self._fed_s
                self._charged_s[name] = time_s
            if is_gaining or robot.node != before.robots[name].node:
                self._active_s = time_s
        if floor.faults != before.faults:
            self._fault_s, self._could_charge, self._could_share = time_s, set(), frozenset()
            self.charging = {}
        if time_s < self._fault_s + NOTICE_S:
            return
        self.charging = {name: floor.charging(name) for name in floor.live}
        able = [name for name, one in self.charging.items() if one is Verdict.POSSIBLE]
        if not self._could_charge.issuperset(able):
            self._could_charge.update(able)
            if floor.can_take_turns(able):
                self._could_share = self._could_share.union(able)
        for name in sorted(self._could_share):
            if self.charging[name] is Verdict.NO_ROUTE and len(floor.robots[name].reserved) == 1:
                self.flagged_robots.add(name)
                self.report(time_s, f'battery_trapped: {name} could reach a charger, but drove '
                            'to where it cannot', once=name)

    def _yet_to_charge(self, busy: Set[str]) -> Set[str]:
        """Return the robots that still have to show that they find a charger."""
        return {name for name in self._could_charge if self._must_last(name)
                and self._charged_s[name] < max(self._fault_s, self._advanced_s * (name in busy))}

    def _must_last(self, name: str) -> bool:
        return name in self._could_share or name in self._could_charge and (
            self.charging[name] in (Verdict.POSSIBLE, Verdict.LOW_BATTERY))

    def _check_orders(self, time_s: float, floor: Floor, orders: Mapping[str, OrderFacts]) -> None:
        for name, (state, job, _) in orders.items():
            if state not in self._states[name]:
                self._states[name].add(state)
                self._advanced_s = time_s
                self._possible_s.clear()
            if state == OrderState.DONE:
                self.verdicts.pop(name, None)
            elif state in _GIVEN_UP:
                if name not in self._given_up:
                    self._check_failure(time_s, floor, name, job)
            elif time_s >= self._calm_s:
                self.verdicts[name] = floor.verdict(job)
                if self.verdicts[name] is Verdict.POSSIBLE:
                    self._possible_s[name] += time_s - self._fed_s
                    if self._is_overdue(time_s, self._possible_s[name]):
                        self.report(time_s, f'order_stalled: {name} is possible, but no order '
                                    f'has advanced since {self._advanced_s:.0f} s', once=name)

    def _check_failure(self, time_s: float, floor: Floor, name: str, job: Job) -> None:
        self._given_up.add(name)
        self.verdicts[name] = floor.verdict(job)
        answer = self._why(name)
        flaw = 'order_failed' if self.verdicts[name] is Verdict.POSSIBLE else (
            explanation_flaw(answer, floor, job))
        if flaw:
            self._report_answer(time_s, flaw, name, answer)

    def _is_overdue(self, time_s: float, waited_s: float) -> bool:
        limits = self._limits
        return (min(waited_s, time_s - self._active_s) > limits.standstill_s
                or waited_s > limits.advance_s + limits.charging_s)

    def _check_explanations(self, time_s: float, floor: Floor,
                            waiting: Mapping[str, OrderFacts]) -> None:
        self._asked_s = min(self._asked_s, time_s)
        self.is_decided = not waiting or self._asked_s < time_s  # a first answer may be old
        for name, order in waiting.items():
            answer = self._why(name)
            if flaw := explanation_flaw(answer, floor, order.job):
                self.is_decided = False
                if self._is_overdue(time_s, time_s - max(self._asked_s, self._advanced_s)):
                    self._report_answer(time_s, flaw, name, answer)

    def _report_answer(self, time_s: float, kind: str, name: str, answer: Answer) -> None:
        self.report(time_s, f'{kind}: {name} ({self.verdicts[name].value}): {answer.text}',
                    once=name)
