# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the upkeep check of a whole site on what its nodes publish on /diagnostics."""

from contextlib import suppress
import random
import time
from typing import Any, Optional, Sequence

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import site_statuses
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.operations.upkeep.finding import Finding
from robot_swarm_orch.operations.upkeep.findings import check
from robot_swarm_orch.operations.upkeep.survey import Surveyor

# This thread also publishes emergency stops, so it decodes only a random sample in each turn.
_DECODED_MAX = 8
_CHECK_S = 2.0


class UpkeepFeed:
    """The ROS thread calls `turn`; any thread may read `findings`, None until the first check."""

    def __init__(self, node: Node, endpoints: Endpoints, site_id: str, machine: str):
        """Subscribe, best effort. machine: the name of this one."""
        self._inbox: Any = endpoints.tap(node, topics.DIAGNOSTICS)
        self._site_id, self._machine = site_id, machine
        self._surveyor = Surveyor()
        self._due_s = time.monotonic() + _CHECK_S
        self.findings: Optional[Sequence[Finding]] = None

    def turn(self, now_s: float) -> None:
        """Receive, and check when that is due [s, steady]."""
        arrived = self._inbox.all_with_times()
        for data, _, arrived_ns in random.sample(arrived, min(len(arrived), _DECODED_MAX)):
            arrived_s = 1e-9 * arrived_ns or time.time()
            with suppress(RuntimeError):  # no such message
                for status, values in site_statuses(
                        message_of(data, topics.DIAGNOSTICS.message), self._site_id):
                    self._surveyor.receive(status.name, values, arrived_s, now_s)
        if now_s >= self._due_s:
            self._due_s = now_s + _CHECK_S
            self.findings = check(self._surveyor.survey(now_s, self._machine))
