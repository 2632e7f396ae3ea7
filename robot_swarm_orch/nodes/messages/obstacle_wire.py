# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts robots' obstacle reports between messages and values."""

from typing import Any

from robot_swarm_orch.msg import FloorNews as NewsMsg, FloorSighting
from robot_swarm_orch.nodes.messages.layout import each, layout, Rule
from robot_swarm_orch.nodes.messages.wire_checks import short_text, told, within
from robot_swarm_orch.routing.obstacle_reports import ANYWHERE, LASTS_S, SIGHTINGS_MAX
from robot_swarm_orch.types import FloorNews, Sighting


def _read_sighting(wire: Any, msg: NewsMsg, name: str, one: FloorSighting) -> Sighting:
    last = wire._node_limit - 1
    return Sighting(within(msg, name, one.node, 0, last), short_text(msg, name, one.what),
                    within(msg, name, one.age, 0.0, 10.0 * LASTS_S),
                    within(msg, name, one.start, ANYWHERE, last))


def _write_sighting(one: Sighting) -> FloorSighting:
    return FloorSighting(start=one.start, node=one.node, what=told(one.what), age=one.age_s)


class FloorWire:
    """The part of `wire.Wire` that reads and writes news of the floor."""

    write_floor_news, read_floor_news = layout(FloorNews, NewsMsg, sightings=each(
        Rule(_read_sighting, _write_sighting), SIGHTINGS_MAX, 'sightings'))
