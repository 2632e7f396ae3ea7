# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Passes the newest roster on over DDS.

Coordinators and relays publish theirs to all members. Any other member publishes only while its
own is newer than all of those, and only to them, so a robot receives a few copies at most.
"""

from contextlib import suppress
from typing import List, Optional, Set

from rclpy.node import Node
from robot_swarm_orch.network.security.newest_roster import NewestRoster
from robot_swarm_orch.network.security.roster import Roster
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import message_of
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from std_msgs.msg import String


class RosterTopics:
    """The roster topics of one process. `of_fleet`: the newest that coordinators publish."""

    def __init__(self, node: Node, endpoints: Endpoints, newest: NewestRoster,
                 is_coordinator: bool = False):
        """Subscribe."""
        self.of_fleet = Roster('', '', 0)
        self._node, self._endpoints, self._newest = node, endpoints, newest
        self._rosters = endpoints.inbox(node, topics.ROSTER)
        self._offers = endpoints.inbox(node, topics.ROSTER_OFFER) if is_coordinator else None
        self._outlet: Optional[Outlet] = None
        self._published = 0
        if is_coordinator:
            self._publish(topics.ROSTER)

    def exchange(self) -> None:
        """Take in the rosters that have arrived, and publish ours if others may lack it."""
        for text in _texts(self._rosters.all_raw()):
            roster = self._newest.offer(text)
            if roster is not None and roster.number > self.of_fleet.number:
                self.of_fleet = roster
        if self._offers is not None:
            for text in _texts(self._offers.all_raw()):
                self._newest.offer(text)
            self._publish(topics.ROSTER)
        elif 0 < self.of_fleet.number < self._newest.number:
            self._publish(topics.ROSTER_OFFER)
        elif self._outlet is not None:
            self._endpoints.drop(self._outlet)
            self._outlet = None

    def _publish(self, topic: topics.Topic) -> None:
        roster, text = self._newest.signed
        if roster.number > self._published:
            self._outlet = self._outlet or self._endpoints.outlet(self._node, topic)
            self._outlet.send(String(data=text))
            self._published = roster.number


def _texts(messages: List[bytes]) -> Set[str]:
    """Return the different texts in some serialized strings; anybody may publish them."""
    texts = set()
    for data in set(messages):
        with suppress(RuntimeError, UnicodeDecodeError):
            texts.add(message_of(data, String).data)
    return texts
