# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm report`: read hourly totals from the leader."""

from typing import Sequence

from robot_swarm_orch.domain.report_fields import Report
from robot_swarm_orch.network.client.port import GetReport
from robot_swarm_orch.nodes.client.fleet_client import FleetClient


class FleetHours:
    """The leader's sums, as `cli.report` reads them."""

    def __init__(self, client: FleetClient):
        """Read through a client."""
        self._client = client

    def report(self, bounds: Sequence[int], group: str = '') -> Report:
        """Return the sums of the hours that begin between each two times [s]."""
        return self._client.ask(GetReport(tuple(bounds), group))
