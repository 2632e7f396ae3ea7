# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The event log of a running fleet, read page by page from whoever leads."""

from robot_swarm_orch.coordinator.event_log.chronicle import LINES_MAX
from robot_swarm_orch.network.client.log_pages import index_at
from robot_swarm_orch.network.client.port import GetLog
from robot_swarm_orch.nodes.client.fleet_client import FleetClient


class FleetLog:
    """The leader's event log, as `cli.log` reads it."""

    def __init__(self, client: FleetClient, timeout_s: float):
        """Read through a client; each answer may take `timeout_s`."""
        self._client, self._timeout_s = client, timeout_s
        self.ask_stops = client.ask

    def now_ms(self) -> int:
        """Return the ROS time [ms]."""
        return int(1000.0 * self._client.fleet_time_s())

    def page(self, after: int, order_id: str = '', robot: str = '', limit: int = LINES_MAX):
        """Return (lines, next `after`)."""
        page = self._client.ask(GetLog(after, limit, order_id, robot))
        return list(page.lines), page.next

    def robots(self):
        """Return the robots of the fleet."""
        return self._client.view(self._timeout_s).robots

    def index_at(self, time_ms: int) -> int:
        """Return an index before which nothing was proposed after a ROS time [ms]."""
        return self._client.call(index_at(self._client.port.ask, time_ms))
