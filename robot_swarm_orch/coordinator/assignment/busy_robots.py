# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Predicts when and where busy robots will be free, and measures how busy the fleet is.

Only a robot on the last leg of its order is predicted, and only while it gets on as expected. Stop
times are learnt from the picks and drops of this leadership.
"""

from math import atan2, exp, inf
from typing import Dict, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.batteries.forecast import Forecast
from robot_swarm_orch.coordinator.assignment.dead_ends import places_left
from robot_swarm_orch.coordinator.assignment.eligibility import Eligibility
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.place_groups import open_choices
from robot_swarm_orch.coordinator.state import commands
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.types import OrderKind

_HANDLING = frozenset((State.PICKING, State.DROPPING))
_PREDICTABLE = _HANDLING | {State.TO_PICK, State.AT_PICK, State.TO_DROP, State.AT_DROP,
                            State.GOING}
_FIRST_STOP_S = 5.0  # assumed for a pick or drop until one is measured
_FADING = 0.8        # weight of earlier stop times against a new one
_FRESH_S = 1.0       # how long a prediction is reused
_STALLED_S = 8.0     # a robot that gets no nearer to its end for this long is not predicted
_ADVANCE_S = 0.25    # a smaller gain may be noise of the pose
_SOONEST_S = 0.1
_LOAD_S = 60.0       # time constant of the fleet's load


class _Prediction(NamedTuple):
    step: Tuple[str, int]  # order id and state
    made_s: float
    mark_s: float      # the time left when the robot last advanced, or more after a detour
    advanced_s: float
    robot: Optional[Candidate]


class BusyRobots:
    """Predictions of one leadership; `load` is the smoothed share of robots that are not idle."""

    def __init__(self, parts: Context, state: FleetState, forecast: Forecast,
                 rules: Eligibility):
        """Start without measurements."""
        self._parts, self._state, self._forecast, self._rules = parts, state, forecast, rules
        self._predictions: Dict[str, _Prediction] = {}
        self._before = {after: node for node, following in enumerate(parts.site.successors)
                        for after in following}  # a guess of where a robot arrives from
        self._stop_s = _FIRST_STOP_S
        self._handling_ms: Dict[str, int] = {}  # order id -> when its pick or drop began
        self.load, self._load_s = 1.0, inf

    def applied(self, order_id: str) -> None:
        """Follow a change of an order, to measure its stops."""
        order, now_ms = self._state.live.get(order_id), self._state.time_ms
        if order is not None and order.state in _HANDLING:
            self._handling_ms.setdefault(order_id, now_ms)
        elif order_id in self._handling_ms:
            took_s = 1e-3 * (now_ms - self._handling_ms.pop(order_id))
            # One stop that hangs says little about the next.
            self._stop_s += (1.0 - _FADING) * min(took_s - self._stop_s, 2.0 * self._stop_s + 1.0)

    def count(self, now_s: float, idle: int) -> None:
        """Update `load`; a new leader assumes a busy fleet."""
        working = len(self._state.engaged)
        weight = 1.0 - exp(-max(0.0, now_s - self._load_s) / _LOAD_S)
        self.load += weight * (working / max(1, working + idle) - self.load)
        self._load_s = now_s

    def free_soon(self, now_s: float, now_ms: int, most: int) -> List[Candidate]:
        """Return busy robots as they will be when they are free, the soonest first."""
        if most <= 0 or not self._parts.config.look_ahead_s:
            return []
        self._predictions = {
            order.robot: self._predict(now_s, now_ms, order)
            for order in map(self._state.live.__getitem__, sorted(self._state.engaged))
            if order.state in _PREDICTABLE and self._rules.gets_on(now_s, order.robot)}
        robots = [one.robot for one in self._predictions.values() if one.robot is not None]
        return sorted(robots, key=lambda robot: (robot.free_in_s, robot.name))[:most]

    def between_orders(self, now_s: float, name: str) -> List[Candidate]:
        """Return a robot that is not idle, if it has just ended its order and soon will be."""
        if self._rules.why_not_idle(now_s, name) is not Bar.JUST_ENDED:
            return []
        return [self._rules.candidate(now_s, name)._replace(free_in_s=_SOONEST_S)]

    def _predict(self, now_s: float, now_ms: int, order: OrderRecord) -> _Prediction:
        step, last = (order.order_id, order.state), self._predictions.get(order.robot)
        if last is not None and last.step == step and now_s - last.made_s < _FRESH_S:
            return last
        left_s, node = self._rest_of(now_ms, order)
        mark_s, advanced_s = left_s, now_s
        if last is not None and last.step == step and left_s > last.mark_s - _ADVANCE_S:
            mark_s, advanced_s = max(left_s, last.mark_s), last.advanced_s
        free_in_s = max(_SOONEST_S, left_s + now_s - advanced_s)
        is_soon = free_in_s <= self._parts.config.look_ahead_s and now_s - advanced_s < _STALLED_S
        return _Prediction(step, now_s, mark_s, advanced_s, self._then(
            now_s, order.robot, node, free_in_s) if is_soon else None)

    def _rest_of(self, now_ms: int, order: OrderRecord) -> Tuple[float, int]:
        """Return how long an order will still take [s] and where it ends; inf if unknown."""
        name, forecast, places = order.robot, self._forecast, self._parts.site.places
        node, stops = forecast.node(name), places_left(order)
        if (order.confirm or order.leg + 1 < leg_count(order) or order.held_ms or node < 0
                or order.is_cancelled or not order.place('drop') or open_choices(order)
                or name in self._state.pauses.drained or commands.is_diverted(self._state, name)):
            return inf, node
        way_s = forecast.to_node_s(name)
        for goal in (places[stop].node for stop in stops):
            table = forecast.routes(name).within_budget(goal)
            if table is None:
                return inf, node
            way_s, node = way_s + table.item(node), goal
        stops_s = self._stop_s * len(stops) * (order.leg_kind == OrderKind.MOVE)
        if order.state in _HANDLING:
            stops_s -= min(self._stop_s, 1e-3 * (now_ms - order.changed_ms))
        return way_s * forecast.consumption(name).pace + stops_s, node

    def _then(self, now_s: float, name: str, node: int, free_in_s: float) -> Optional[Candidate]:
        """Return a robot at the end of its order, None if it will go to charge."""
        forecast, site = self._forecast, self._parts.site
        battery = forecast.battery(name) - free_in_s * forecast.consumption(name).drive
        if forecast.chargers and battery < self._parts.config.charge_below:
            return None
        x_m, y_m = site.xy[node] - site.xy[self._before.get(node, node)]
        return self._rules.candidate(now_s, name)._replace(
            node=node, yaw_rad=atan2(y_m, x_m), range_s=forecast.range_s(name, battery),
            bids_s=(), is_full=False, free_in_s=free_in_s)
