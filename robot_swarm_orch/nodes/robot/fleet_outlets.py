# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The publishers on which the robots of one process send to their fleet."""

from typing import Any, NamedTuple, Protocol

from robot_swarm_orch.nodes.process.endpoints import Zones


class Sender(Protocol):
    """A publisher, on DDS or on the link to a relay."""

    def send(self, message: Any, /) -> object:
        """Publish a message."""


class FleetOutlets(NamedTuple):
    """A robot under another master control has none of these."""

    report: Sender
    ack: Sender
    bid: Sender
    news: Sender
    zones: Zones
