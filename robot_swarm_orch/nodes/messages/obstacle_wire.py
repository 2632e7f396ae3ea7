# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts robots' obstacle reports between messages and values."""

from robot_swarm_orch.msg import FloorNews as NewsMsg, FloorSighting
from robot_swarm_orch.nodes.messages.layout import (
    between, CUT_TEXT, each, layout, nested, NODE, Spread)
from robot_swarm_orch.routing.obstacle_reports import ANYWHERE, LASTS_S, SIGHTINGS_MAX
from robot_swarm_orch.types import FloorNews, Sighting

_SIGHTING = nested(
    Sighting, FloorSighting, node=NODE, what=CUT_TEXT, age_s=between(0.0, 10.0 * LASTS_S),
    start=NODE._replace(accepts=f'x == {ANYWHERE}'),
    **dict.fromkeys(('seen_for_s', 'remaining_s', 'passing_s', 'position'),
                    Spread(lambda wire, msg: None)))


class FloorWire:
    """The part of `wire.Wire` that reads and writes news of the floor."""

    write_floor_news, read_floor_news = layout(
        FloorNews, NewsMsg, sightings=each(_SIGHTING, SIGHTINGS_MAX, 'sightings'))
