# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts robots' obstacle reports between messages and values."""

from dataclasses import replace
from math import isnan, nan
from typing import Any, Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.msg import FloorNews as NewsMsg, FloorSighting
from robot_swarm_orch.nodes.messages.layout import (
    between, CUT_TEXT, each, layout, nested, NODE, Spread)
from robot_swarm_orch.nodes.messages.wire_checks import or_nan, pairs_up
from robot_swarm_orch.routing.obstacle_reports import ANYWHERE, LASTS_S, SIGHTINGS_MAX
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import FloorNews, Sighting

_TIME, _PLACE = (0.0, 1e9), (-2.0 * FAR_M, 2.0 * FAR_M)
_DETAILS = {'seen_for': _TIME, 'remaining': _TIME, 'passing_delay': _TIME, 'x': _PLACE,
            'y': _PLACE}
"""The lists beside `sightings`, which earlier releases leave empty, with their limits."""

_SIGHTINGS: Any = each(nested(
    Sighting, FloorSighting, node=NODE, what=CUT_TEXT, age_s=between(0.0, 10.0 * LASTS_S),
    start=NODE._replace(accepts=f'x == {ANYWHERE}'),
    **dict.fromkeys(('seen_for_s', 'remaining_s', 'passing_s', 'position'),
                    Spread(lambda wire, msg: None))), SIGHTINGS_MAX, 'sightings')


def _read_list(msg: Any, name: str) -> List[Optional[float]]:
    values = getattr(msg, name) or [nan] * len(msg.sightings)
    pairs_up(msg, name, values, msg.sightings)
    return [None if isnan(value) else or_nan(msg, name, value, *_DETAILS[name])
            for value in values]


def _read_sightings(wire: Any, msg: Any) -> Tuple[Sighting, ...]:
    return tuple(
        replace(one, seen_for_s=seen_for_s, remaining_s=remaining_s, passing_s=passing_s,
                position=None if x_m is None or y_m is None else (x_m, y_m))
        for one, seen_for_s, remaining_s, passing_s, x_m, y_m in zip(
            _SIGHTINGS.read(wire, msg, 'sightings', msg.sightings),
            *(_read_list(msg, name) for name in _DETAILS)))


def _write_sightings(sightings: Sequence[Sighting]) -> Dict[str, Any]:
    rows = [(one.seen_for_s, one.remaining_s, one.passing_s, *(one.position or (None, None)))
            for one in sightings]
    return {'sightings': _SIGHTINGS.write(sightings), **{
        name: [nan if value is None else float(value) for value in values]
        for name, values in zip(_DETAILS, zip(*rows)) if any(one is not None for one in values)}}


class FloorWire:
    """The part of `wire.Wire` that reads and writes news of the floor."""

    write_floor_news, read_floor_news = layout(
        FloorNews, NewsMsg, sightings=Spread(_read_sightings, _write_sightings))
