# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Puts the leader's questions to plugins, in the terms of their public interface."""

from math import inf
from typing import List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch import plugins
from robot_swarm_orch.coordinator.assignment.allocation import Problem
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.types import OrderKind

ORDERS_MAX = 200


class PluginCalls:
    """The calls of one leadership; without a host there are no plugins."""

    def __init__(self, view: Availability):
        """Use the host of the view's Context."""
        self._host, self._site, self._state = view.parts.plugins, view.site, view.state
        self._view = view

    def begin_round(self) -> None:
        """Renew the time of an allocation round."""
        if self._host is not None:
            self._host.begin_round()

    def has(self, role: str) -> bool:
        """Return whether a plugin is configured for a role."""
        return self._host is not None and self._host.has(role)

    def must_wait(self, role: str) -> bool:
        """Return whether a plugin should decide, but has to wait for the next round."""
        return self._host is not None and self._host.has(role) and not self._host.has_time

    def allocate(self, problem: Problem) -> Optional[List[Tuple[int, int, str]]]:
        """Return (row, column, order id) as the plugin allocates, or None for the default."""
        if self._host is None or not self._host.has('allocator'):
            return None
        offered = problem.most_urgent(ORDERS_MAX)
        if not offered:
            return []
        column_of = {order_id: column for order_id, column, _ in offered}
        robots = [
            self._robot(robot.name, robot.node, robot.free_in_s, {
                order_id: time_s for order_id, time_s in zip(column_of, times_s) if time_s < inf})
            for robot, times_s in zip(
                problem.robots, problem.able_s[:, list(column_of.values())].tolist())]
        answer = self._host.allocate(robots, [
            self._order(order_id, urgency_s) for order_id, _, urgency_s in offered])
        return None if answer is None else [
            (row, column_of[answer[robot.name]], answer[robot.name])
            for row, robot in enumerate(problem.robots) if robot.name in answer]

    def choose(self, role: str, name: str, places: Sequence[str]) -> str:
        """Return where a robot goes, given the places by preference; '' for not yet."""
        if len(places) < 2 or self._host is None or not self._host.has(role):
            return places[0] if places else ''
        if not self._host.has_time:
            return ''
        node = self._view.node(name)
        ways_s = self._view.routes(name).from_node(node)
        nodes = [self._site.places[place].node for place in places]
        return self._host.choose(role, self._robot(name, node, 0.0, {}), [
            plugins.Place(place, x_m, y_m, ways_s.item(at))
            for place, at, (x_m, y_m) in zip(places, nodes, self._site.xy[nodes].tolist())])

    def _robot(self, name: str, node: int, free_in_s: float,
               travel_s: Mapping[str, float]) -> plugins.Robot:
        x_m, y_m = self._site.xy[node].tolist()
        return plugins.Robot(name, self._view.kind(name), x_m, y_m, self._view.battery(name),
                             free_in_s, travel_s)

    def _order(self, order_id: str, urgency_s: float) -> plugins.Order:
        order = self._state.live[order_id]
        return plugins.Order(
            order_id, OrderKind(order.leg_kind).name,
            order.place('pick') or order.place_group('pick'),
            order.place('drop') or order.place_group('drop'),
            order.priority, 1e-3 * (self._view.now_ms - order.placed_ms), urgency_s)
