# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Requests sensor views from the robots that somebody looks at, and keeps the latest of each."""

from dataclasses import dataclass
from math import inf
from typing import Dict, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.sensor_views import PERIOD_S, Reception, SensorView
from robot_swarm_orch.msg import SensorViewRequest
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.sensor_view_wire import read_sensor_view
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet

LINGER_S = 2.0
"""Requests go on for this long after the last look."""

PUBLISHER_KEPT_S = 600.0
"""An unused publisher stays this long, because every robot discovers each new one."""

_REQUEST_PERIOD_S = 0.45 * PERIOD_S  # one lost request does not cost an answer


@dataclass
class _Watch:
    """One robot. `look` writes the first two fields, and `turn` the others."""

    looked_s: float = -inf
    since_s: float = -inf
    requested_s: float = -inf
    outlet: Optional[Outlet] = None
    is_subscribed: bool = False
    latest: Tuple[Optional[SensorView], float] = (None, -inf)


class SensorViewFeed:
    """The web thread calls `look`, and the ROS thread `turn`, both with the steady clock [s]."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire):
        """Subscribe to the answers."""
        self._node, self._endpoints, self._wire = node, endpoints, wire
        self._views = endpoints.inbox(node, topics.SENSOR_VIEW)
        self._request = SensorViewRequest(header=wire.header(''), site_id=wire.site_id)
        self._watches: Dict[str, _Watch] = {}

    def look(self, robot: str, now_s: float) -> Reception:
        """Return what was received from a robot of the fleet, and keep asking it for a while."""
        watch = self._watches.setdefault(robot, _Watch())
        if now_s - watch.looked_s > LINGER_S:
            watch.since_s = now_s
        watch.looked_s = now_s
        view, received_s = watch.latest
        return Reception(view, max(0.0, now_s - received_s), now_s - watch.since_s,
                         watch.is_subscribed)

    def turn(self, now_s: float) -> None:
        """Receive the answers, also those to other gateways, and send the due requests."""
        wire, watches = self._wire, self._watches.copy()
        for view in wire.hear_all(lambda msg: read_sensor_view(wire, msg), [
                msg for msg in self._views.all() if msg.robot_id in watches]):
            watches[view.robot].latest = view, now_s
        for robot, watch in watches.items():
            if now_s - watch.looked_s <= LINGER_S:
                self._ask(robot, watch, now_s)
            elif watch.outlet is not None and now_s - watch.looked_s > PUBLISHER_KEPT_S:
                self._endpoints.drop(watch.outlet)
                watch.outlet = None

    def _ask(self, robot: str, watch: _Watch, now_s: float) -> None:
        if watch.outlet is None:
            watch.outlet = self._endpoints.outlet(self._node, topics.SENSOR_VIEW_REQUEST,
                                                  robot=robot)
        if now_s - watch.requested_s >= _REQUEST_PERIOD_S:
            watch.requested_s, watch.is_subscribed = now_s, watch.outlet.listeners > 0
            watch.outlet.send(self._request)
