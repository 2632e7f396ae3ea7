# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts robots' obstacle reports between messages and values."""

from typing import Any, Callable

from robot_swarm_orch.msg import FloorNews as NewsMsg, FloorSighting
from robot_swarm_orch.nodes.messages.wire_checks import (
    count, refuse, robot_name, short_text, told, within)
from robot_swarm_orch.routing.obstacle_reports import ANYWHERE, LASTS_S, SIGHTINGS_MAX
from robot_swarm_orch.types import FloorNews, Sighting
from std_msgs.msg import Header


class FloorWire:
    """The part of `wire.Wire` that reads and writes news of the floor."""

    site_id: str
    _header: Header
    _site: Callable[[Any], None]
    _node_limit: int

    def write_floor_news(self, value: FloorNews) -> NewsMsg:
        """Return the message of what a robot saw."""
        return NewsMsg(header=self._header, site_id=self.site_id, robot_id=value.robot,
                       seq=value.seq, asks=value.asks, sightings=[
                           FloorSighting(start=one.start, node=one.node, what=told(one.what),
                                         age=one.age_s)
                           for one in value.sightings])

    def read_floor_news(self, msg: NewsMsg) -> FloorNews:
        """Return what a robot saw."""
        self._site(msg)
        if len(msg.sightings) > SIGHTINGS_MAX:
            refuse(msg, 'sightings',
                   f'{len(msg.sightings)} sightings; at most {SIGHTINGS_MAX} are allowed')
        sightings = tuple(Sighting(
            within(msg, 'sightings', one.node, 0, self._node_limit - 1),
            short_text(msg, 'sightings', one.what),
            within(msg, 'sightings', one.age, 0.0, 10.0 * LASTS_S),
            within(msg, 'sightings', one.start, ANYWHERE, self._node_limit - 1))
                          for one in msg.sightings)
        return FloorNews(robot_name(msg, msg.robot_id), count(msg, 'seq', msg.seq), sightings,
                         msg.asks)
