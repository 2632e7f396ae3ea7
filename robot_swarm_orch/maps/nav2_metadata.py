# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads the metadata of a Nav2 route graph that goes beyond geometry.

Nav2 defines `speed_limit` and `abs_speed_limit`; the other keys are this project's convention.
"""

from typing import Dict

from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.graph.levels import add_lifts
from robot_swarm_orch.maps.graph.rules import (
    add_rules, DRIVE_OFFSETS_RAD, EVERY_TYPE, Lane, LaneRules, named_like, RobotType)
from robot_swarm_orch.maps.graph.values import finite, speed_limit
from robot_swarm_orch.maps.json_files import normal
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Document, Json

NODE_KEYS = ('name', 'kind', 'level', 'yaw')
LANE_KEYS = ('speed_limit', 'abs_speed_limit', 'vehicle_types', 'drive', 'door')


def add_node_metadata(drawing: Drawing, where: str, node: str, metadata: Json) -> None:
    """Take the level and the heading [rad] of a node."""
    given = _given(metadata)
    if 'level' in given:
        drawing.set_rules(node, level=normal(given['level']))
    if 'yaw' in given:
        drawing.set_rules(node, headings={EVERY_TYPE: finite(f'{where}: yaw', given['yaw'])})


def add_lane_metadata(drawing: Drawing, where: str, lane: Lane, metadata: Json,
                      max_speed_mps: float) -> None:
    """Take the rules of a lane; `speed_limit` is a percentage of max_speed_mps."""
    given = _given(metadata)
    speed_mps = min(
        speed_limit(f'{where}: {key}', unit * finite(f'{where}: {key}', given.get(key, 0)))
        for key, unit in (('abs_speed_limit', 1.0), ('speed_limit', max_speed_mps / 100.0)))
    drive = str(given.get('drive', ''))
    need(not drive or drive in DRIVE_OFFSETS_RAD,
         f'{where}: drive is {drive[:60]!r}: it must be one of {some(DRIVE_OFFSETS_RAD)}')
    names = given.get('vehicle_types', [])
    types = [normal(name) for name in (names if isinstance(names, list) else [names])]
    drawing.robot_types.update((name, named_like(name)) for name in types)
    add_rules(drawing.lane_rules, lane, LaneRules(
        speed_mps, frozenset(types) or None, {EVERY_TYPE: drive} if drive else {},
        door=normal(given.get('door', ''))))


def complete(drawing: Drawing) -> None:
    """Make lifts of the lanes between levels, and a type for robots that no lane names."""
    levels: Dict[str, str] = {node: drawing.at(node).level for node in drawing.nodes}
    if len(set(levels.values()) - {''}) > 1:
        missing = [node for node, level in levels.items() if not level]
        need(not missing, f'other nodes have a level in their metadata, but not {some(missing)}')
        add_lifts(drawing, levels)
    if len(drawing.robot_types) == 1 and not all(
            drawing.on(lane).types for lane in drawing.streets):
        drawing.robot_types.setdefault('other', RobotType(('*',)))


def _given(metadata: Json) -> Document:
    items = metadata.items() if isinstance(metadata, dict) else ()
    return {key: value for key, value in items if value is not None and value != ''}
