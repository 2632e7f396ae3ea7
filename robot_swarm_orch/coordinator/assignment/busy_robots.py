# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts when and where busy robots will be free.

Only a robot on the last leg of its order is predicted, and only while it gets on as expected.
"""

from math import atan2, inf
from operator import itemgetter
from typing import Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.arrivals import stops_of, visits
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

_PREDICTABLE = HANDLING | {State.TO_PICK, State.AT_PICK, State.TO_DROP, State.AT_DROP, State.GOING}
_FRESH_S = 1.0       # how long a prediction is reused
_STALLED_S = 8.0     # a robot that gets no nearer to its end for this long is not predicted
_ADVANCE_S = 0.25    # a smaller gain may be noise of the pose
_AT_ONCE = 20        # predictions in one decision
_SOONEST_S = 0.1


class _Prediction(NamedTuple):
    step: Tuple[str, int]  # order id and state
    due_s: float       # when to predict again
    mark_s: float      # the time left when the robot last advanced, or more after a detour
    advanced_s: float
    robot: Optional[Candidate]


class BusyRobots:
    """Predictions of one leadership."""

    def __init__(self, forecast: Forecast, rules: Eligibility):
        """Start without measurements."""
        self._forecast, self._rules = forecast, rules
        self._view, self._state = forecast.view, forecast.view.state
        self._predictions: Dict[str, _Prediction] = {}
        self._before = {after: node for node, following in enumerate(self._view.site.successors)
                        for after in following}  # a guess of where a robot arrives from
        self._renewed_s = -inf

    def free_soon(self, most: int) -> List[Candidate]:
        """Return busy robots as they will be when they are free, the soonest first."""
        if most <= 0 or not self._view.config.look_ahead_s:
            return []
        self._renew(_AT_ONCE if len(self._state.engaged) <= _AT_ONCE else _AT_ONCE // 4)
        robots = [one.robot for one in self._predictions.values() if one.robot is not None]
        return sorted(robots, key=lambda robot: (robot.free_in_s, robot.name))[:most]

    def keep_fresh(self) -> None:
        """Spread the predictions of a large fleet over the decisions that needed none."""
        if (len(self._state.engaged) > _AT_ONCE and self._view.config.look_ahead_s
                and self._renewed_s < self._view.now_s):
            self._renew(_AT_ONCE)

    def _renew(self, most: int) -> None:
        """Predict some robots anew: first those at a new step, then the longest overdue."""
        now_s, known = self._view.now_s, self._predictions
        orders = [order for order in map(self._state.live.__getitem__, sorted(self._state.engaged))
                  if order.state in _PREDICTABLE and self._view.gets_on(order.robot)]
        self._renewed_s, self._predictions, due = now_s, {}, []
        for order in orders:
            last = known.get(order.robot)
            if last is not None and last.step == (order.order_id, order.state):
                self._predictions[order.robot] = last
                if now_s >= last.due_s:
                    due.append((last.due_s, order))
            else:
                due.append((-inf, order))
        for _, order in sorted(due, key=itemgetter(0))[:most]:
            self._predictions[order.robot] = self._predict(order)

    def between_orders(self, name: str) -> List[Candidate]:
        """Return a robot that is not idle, if it has just ended its order and soon will be."""
        if self._rules.why_not_idle(name) is not Bar.JUST_ENDED:
            return []
        return [self._rules.candidate(name)._replace(free_in_s=_SOONEST_S)]

    def _predict(self, order: OrderRecord) -> _Prediction:
        now_s = self._view.now_s
        step, last = (order.order_id, order.state), self._predictions.get(order.robot)
        left_s, node = self._rest_of(order)
        mark_s, advanced_s = left_s, now_s
        if last is not None and left_s > last.mark_s - _ADVANCE_S:
            mark_s, advanced_s = max(left_s, last.mark_s), last.advanced_s
        free_in_s = max(_SOONEST_S, left_s + now_s - advanced_s)
        is_soon = free_in_s <= self._view.config.look_ahead_s and now_s - advanced_s < _STALLED_S
        # Each prediction may need a route search, and a robot that is far away stays so a while.
        too_far_s = left_s - self._view.config.look_ahead_s if left_s < inf else 0.0
        due_s = now_s + max(_FRESH_S, too_far_s)
        return _Prediction(step, due_s, mark_s, advanced_s, self._then(
            order.robot, node, free_in_s) if is_soon else None)

    def _rest_of(self, order: OrderRecord) -> Tuple[float, int]:
        """Return how long an order will still take [s] and where it ends; inf if unknown."""
        name, view = order.robot, self._view
        if (order.confirm or order.leg + 1 < leg_count(order) or order.held_ms
                or order.is_cancelled or not order.place('drop') or open_choices(order)
                or name in self._state.pauses.drained or commands.is_diverted(self._state, name)
                or not (ahead := visits(view, name, stops_of(view, order)))):
            return inf, view.node(name)
        last = ahead[-1]
        return last.leave_s if order.leg_kind == OrderKind.MOVE else last.arrive_s, last.node

    def _then(self, name: str, node: int, free_in_s: float) -> Optional[Candidate]:
        """Return a robot at the end of its order, None if it will go to charge."""
        forecast, site = self._forecast, self._view.site
        battery = self._view.battery(name) - free_in_s * self._view.consumption(name).drive
        if forecast.chargers and battery < self._view.config.charge_below:
            return None
        x_m, y_m = site.xy[node] - site.xy[self._before.get(node, node)]
        return self._rules.candidate(name)._replace(
            node=node, yaw_rad=atan2(y_m, x_m), range_s=forecast.range_s(name, battery),
            bids_s=(), is_full=False, free_in_s=free_in_s)
