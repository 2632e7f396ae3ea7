# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders from RViz's 2D Goal Pose tool: one robot drives to the place nearest to the click."""

from math import dist
import time
from typing import Any, Optional
from uuid import uuid4

from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.viz_wire import MarkerWriter
from robot_swarm_orch.operations.viz.labels import text_width_m
from robot_swarm_orch.operations.viz.overview import Overview
from robot_swarm_orch.operations.viz.roadmap import name_gap_m
from robot_swarm_orch.operations.viz.shapes import Drawing, INK, text
from robot_swarm_orch.types import Order, OrderKind

REACH_M = 5.0  # from the click to the place
ANSWER_S = 5.0  # an order is repeated for so long
_TEXT_Z_M = 1.5


class GoalTool:
    """Submits an order for each goal, and shows its state at the place."""

    def __init__(self, host: Any, node: Any, robot: str, header: Any):
        """Open the topics on a node of the viz process `host`; `header` names the map frame."""
        self._host, self._robot, self._header = host, robot, header
        self._goals_in = host.endpoints.inbox(node, topics.GOAL_POSE)
        self._markers_out = host.endpoints.outlet(node, topics.GOAL_MARKERS)
        self._node = node
        self._order_out: Any = None
        self._status_in: Any = None
        self._order: Optional[Order] = None
        self._repeat_until_s: Optional[float] = None
        self._overview = Overview(host.site.bounds)
        self._at = (0.0, 0.0)

    def step(self) -> None:
        """Read a new goal, repeat its order until it is confirmed, and show its state."""
        goal, wire = self._goals_in.newest(), self._host.wire
        if goal is not None:
            self._submit(goal)
        for msg in self._status_in.all() if self._status_in is not None else ():
            if self._order is not None and msg.order_id == self._order.order_id:
                status = wire.hear(wire.read_status, msg)
                if status is not None:
                    self._repeat_until_s = None
                    has_reason = status.reason and (  # the user knows why this robot was chosen
                        OrderReason.read(status.reason).code != OrderReason.NAMED_ROBOT)
                    self._show(f'{self._robot} to {self._order.drop}: {status.state.name.lower()}'
                               + (f' ({words_of(status.reason)})' if has_reason else ''))
        if self._order is None or self._repeat_until_s is None:
            return
        if time.monotonic() < self._repeat_until_s:
            wire.set_time(self._host.ros_ns())
            self._order_out.send(wire.write_order(self._order))
        else:
            self._repeat_until_s = None
            self._show('goal not confirmed: check that the fleet has a leader')

    def _submit(self, goal: Any) -> None:
        """Make the order of a goal, or show why it is rejected."""
        site, point = self._host.site, (goal.pose.position.x, goal.pose.position.y)
        self._order, self._at = None, point
        gap_m, place = min(((dist(point, site.xy[place.node]), name)
                            for name, place in site.places.items()), default=(float('inf'), ''))
        if self._host.shared.fleet_keys:
            self._show('goal rejected: this fleet needs signed orders; use the CLI with a key')
        elif goal.header.frame_id != self._header.frame_id:
            self._show(f"goal rejected: set RViz's fixed frame to {self._header.frame_id}")
        elif not gap_m <= REACH_M:
            self._show(f'goal rejected: click within {REACH_M:g} m of a place')
        else:
            if self._order_out is None:
                self._order_out = self._host.endpoints.outlet(self._node, topics.ORDER)
                self._status_in = self._host.endpoints.inbox(self._node, topics.TASK_STATUS)
            x, y = site.xy[site.places[place].node].tolist()
            self._at = (x, y + name_gap_m(site, site.places[place].kind)  # above the place's name
                        + 1.2 * self._overview.name_m + 0.5 * self._overview.notice_m)
            self._order = Order(f'rviz-{uuid4().hex[:12]}', '', OrderKind.GO, '', place,
                                robot=self._robot, client='rviz')
            self._repeat_until_s = time.monotonic() + ANSWER_S

    def _show(self, words: str) -> None:
        """Log a line and draw it for some seconds."""
        self._host.get_logger().info(words)
        self._host.wire.set_time(self._host.ros_ns())
        height_m = self._overview.notice_m
        at = (*self._overview.within_view(self._at, text_width_m(words, height_m)), _TEXT_Z_M)
        self._markers_out.send(MarkerWriter(self._header, 15.0).write(
            Drawing((text('goal', 0, words, height_m, INK, at),))))
