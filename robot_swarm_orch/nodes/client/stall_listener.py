# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Receives the leader's stalls, needs, internal errors and offline coordinators from /diagnostics.

A gateway asks for them continually. A `Lookout` would read the reports of all robots for
that, on the thread that also publishes emergency stops.
"""

from math import inf
import time
from typing import Mapping, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import NEEDS, statuses_with, WAITS
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.operations.insight.group import offline_voters, read_word
from robot_swarm_orch.operations.insight.picture import errors_from_json, Wait, waits_from_json

_FRESH_S = 3.0


class StallListener:
    """Listens to one site on a node that no executor serves."""

    def __init__(self, node: Node, site_id: str):
        """Subscribe, best effort, so that nobody in the fleet waits for this listener."""
        self._node, self._site_id = node, site_id
        self._inbox = Endpoints(node, site_id, Traffic()).tap(node, topics.DIAGNOSTICS)
        self._text, self._group, self._received_s = '', '', -inf
        self._errors, self._needs = '{}', ''

    def look(self) -> None:
        """Take in all that has arrived."""
        for _, values in statuses_with((WAITS,), self._inbox, self._site_id):
            if WAITS in values:
                self._text, self._group = values[WAITS], values.get('group', '')
                self._errors = values.get('internal_errors', '{}')
                self._needs = values.get(NEEDS, '')
                self._received_s = time.monotonic()  # diagnostics come in real time

    def waits(self) -> Optional[Mapping[str, Wait]]:
        """Return the leader's waits, stalls among them; None if it has sent none lately."""
        is_fresh = time.monotonic() - self._received_s < _FRESH_S
        return waits_from_json(self._text) if is_fresh else None

    def offline_coordinators(self) -> Tuple[str, ...]:
        """Return the voters that did not answer the leader when it sent its waits."""
        word = read_word(self._group)
        return offline_voters(word) if word is not None and word['role'] == 'leader' else ()

    def internal_errors(self) -> Tuple[Tuple[str, str], ...]:
        """Return (part, description) of the exceptions that the leader has contained lately."""
        return errors_from_json(self._errors)

    def words(self) -> Mapping[str, str]:
        """Return the leader's waits and needs as it has sent them."""
        return {WAITS: self._text, NEEDS: self._needs}

    def close(self) -> None:
        """Unsubscribe."""
        self._inbox.close(self._node)
