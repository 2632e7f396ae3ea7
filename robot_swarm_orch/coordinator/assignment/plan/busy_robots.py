# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts when and where busy robots will be free.

A robot that is held up is expected to stay so, and the longer the more. Its orders that have not
begun therefore go elsewhere, whatever the cause. A lift ride is no hold-up.
"""

from math import inf
from operator import itemgetter
from typing import Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.arrivals import stops_of, Visit, visits
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.assignment.place_groups import open_choices
from robot_swarm_orch.coordinator.assignment.stays import HANDLING
from robot_swarm_orch.coordinator.state import commands
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.types import OrderKind

SOONEST_S = 0.1
"""No busy robot is free sooner; `Candidate.free_in_s` tells it from an idle one [s]."""

_PREDICTABLE = HANDLING | {State.TO_PICK, State.AT_PICK, State.TO_DROP, State.AT_DROP, State.GOING}
_FRESH_S, _FRESH_SHARE = 1.0, 0.1  # a prediction is reused for this time, or share of what is left
_DOUBLING_S = 4.0    # a hold-up of this length is expected to last twice as long again
_STUCK_S = 60.0      # with a longer expected delay, a robot is in no plan
_ADVANCE_S = 0.25    # a smaller gain may be noise of the pose
_AT_ONCE = 20        # predictions in one decision


class _Progress(NamedTuple):
    """How a robot gets on with one step of its order."""

    step: Tuple[str, int]  # order id and state
    late_s: float      # when the step has taken twice its time
    mark_s: float      # the time left when the robot last advanced, or more after a detour
    advanced_s: float

    def at(self, now_s: float, left_s: float) -> '_Progress':
        if left_s > self.mark_s - _ADVANCE_S:
            return self._replace(mark_s=max(left_s, self.mark_s))
        return self._replace(mark_s=left_s, advanced_s=now_s)

    def delay_s(self, now_s: float) -> float:
        """Return the further delay to expect; a robot may also drive without ever arriving."""
        held_s = now_s - self.advanced_s
        return max(held_s * (1.0 + held_s / _DOUBLING_S), now_s - self.late_s)


class _Prediction(NamedTuple):
    progress: _Progress
    due_s: float                # when to predict again
    next_stop_s: float          # when it gets to its next stop
    free_s: float
    robot: Optional[Candidate]  # as it will be when it is free


class BusyRobots:
    """Predictions of one leadership."""

    def __init__(self, forecast: Forecast, rules: Eligibility):
        """Start without predictions."""
        self._forecast, self._rules = forecast, rules
        self._view, self._state = forecast.view, forecast.view.state
        self._predictions: Dict[str, _Prediction] = {}
        self._ending: List[str] = []  # robots that were predicted, and have ended their orders
        self._renewed_s = -inf

    def free_soon(self, most: int) -> List[Candidate]:
        """Return busy robots as they will be when they are free, the soonest first."""
        self.keep_fresh()
        now_s, horizon_s = self._view.now_s, self._view.config.look_ahead_s
        soonest = sorted((one.free_s, name, one.robot) for name, one in self._predictions.items()
                         if one.robot is not None and one.free_s <= now_s + horizon_s)
        robots = [self._rules.candidate(name)._replace(free_in_s=SOONEST_S)
                  for name in self._ending]
        robots += [robot._replace(free_in_s=max(SOONEST_S, free_s - now_s))
                   for free_s, _, robot in soonest[:max(0, most)]]
        return robots[:max(0, most)]

    def to_next_stop_s(self, robot: str) -> float:
        """Return how long a robot will take to its next stop; 0 if that is not known."""
        one = self._predictions.get(robot)
        return 0.0 if one is None else max(0.0, one.next_stop_s - self._view.now_s)

    def keep_fresh(self) -> None:
        """Predict some robots anew: first those at a new step, then the longest overdue."""
        view, now_s, known = self._view, self._view.now_s, self._predictions
        if not view.config.look_ahead_s or self._renewed_s == now_s:
            return
        self._renewed_s, self._predictions, due = now_s, {}, []
        for order in view.running():
            if order.state not in _PREDICTABLE or not view.gets_on(order.robot):
                continue
            last = known.get(order.robot)
            if last is not None and last.progress.step[0] == order.order_id:
                self._predictions[order.robot] = last
            if last is None or last.progress.step != (order.order_id, order.state):
                due.append((-inf, order))
            elif now_s >= last.due_s:
                due.append((last.due_s, order))
        for _, order in sorted(due, key=itemgetter(0))[:_AT_ONCE]:
            self._predict(order)
        self._ending = [
            name for name in (*self._ending, *known) if not self._state.robots[name].order_id
            and self._rules.why_not_idle(name) is Bar.JUST_ENDED]

    def _predict(self, order: OrderRecord) -> None:
        name, view, now_s = order.robot, self._view, self._view.now_s
        last, stops = self._predictions.pop(name, None), stops_of(view, order)
        ahead = visits(view, name, stops) if stops else None
        if ahead is None:
            return
        step, left_s = (order.order_id, order.state), ahead[1].leave_s
        progress = (last.progress.at(now_s, left_s) if last and last.progress.step == step
                    else _Progress(step, now_s + 2.0 * left_s, left_s, now_s))
        if self._has_lift(name):  # it stands, but is being served; `late_s` bounds that
            progress = progress._replace(advanced_s=now_s)
        delay_s, end = progress.delay_s(now_s), ahead[-1]
        free_in_s = delay_s + (end.leave_s if order.leg_kind == OrderKind.MOVE else end.arrive_s)
        self._predictions[name] = _Prediction(
            progress, now_s + max(_FRESH_S, _FRESH_SHARE * left_s),
            now_s + delay_s + ahead[1].arrive_s, now_s + free_in_s,
            self._after(order, end) if delay_s < _STUCK_S else None)

    def _has_lift(self, robot: str) -> bool:
        """Return whether a robot has reserved the cabin of a lift."""
        report, guards = self._view.report(robot), self._view.site.guards
        return report is not None and any(
            node in guards and guards[node].is_lift for node in report.held)

    def _after(self, order: OrderRecord, end: Visit) -> Optional[Candidate]:
        """Return a robot after its last visit; None if it goes on, waits or charges then."""
        name, view = order.robot, self._view
        if (order.confirm or order.leg + 1 < leg_count(order) or order.held_ms
                or order.is_cancelled or order.appointment_s or not order.place('drop')
                or open_choices(order) or name in self._state.pauses.drained
                or commands.is_diverted(self._state, name)):
            return None
        battery = view.battery(name) - end.leave_s * view.consumption(name).drive
        if self._forecast.chargers and battery < view.config.charge_below:
            return None
        return self._rules.candidate(name)._replace(
            node=end.node, range_s=self._forecast.range_s(name, battery), bids_s=(), is_full=False)
