# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes site files: one line for each node, lane and place, and a comment on each key."""

import json
import re
from typing import Iterable, List

from robot_swarm_orch.util.documents import Json
import yaml

_WHAT = {
    'name': 'site ID in topic names, unless the parameter site_id is set',
    'footprint_radius_m': 'radius of the loaded robot, from its center of rotation [m]',
    'pose_error_m': 'maximum localization plus tracking error of any robot [m]',
    'zone_size_m': 'side of the squares in which neighboring robots exchange state [m]',
    'pass_cost_s': 'routing penalty for crossing a station [s]',
    'against_cost_s': 'routing penalty per edge against the direction of its lane [s]',
    'building': 'Nav2 map and masks, relative to this file, and keep-out areas [m]',
    'nodes': 'where robots stop and turn: [x, y] in the map frame [m]',
    'edges': 'lanes between two nodes; third item: both (default) or oneway',
    'places': 'name: [kind, node]; kinds: storage, station, charger, parking',
    'areas': 'name: its nodes or polygon, and how many robots may be in it at once',
    'free_zones': 'areas without lanes, and their entrance nodes (doors)',
    'devices': 'doors, gates and lifts by name, with the nodes in each doorway',
    'levels': "origin of each level's own map in site coordinates [m]",
    'escape': 'nodes of escape routes, and the places where robots wait during an alarm',
    'loads': 'load types by name: which robots carry them and which places accept them',
    'largest_loads': 'the largest load that each place accepts [m]',
    'place_groups': 'places from which the fleet chooses, for orders that name the group',
    'deep_lanes': 'storage places behind each other, from the entry inwards; lifo or fifo',
    'digging': 'whether the fleet moves loads out of the way of orders by itself',
    'assigned': 'chargers and parking places that only some robots or robot types use',
    'buttons': 'call buttons with their orders, and confirmation buttons with their places',
    'docking': 'places at which robots dock, and how far that moves them [m]',
    'headings': 'the direction in which robots face at places [degrees from the x axis]',
    'orientations': 'lanes that are driven forwards, backwards or sideways (left, right)',
    'no_turn': 'nodes and areas where robots must not turn',
    'empty_only': 'lanes that robots may drive only without a load',
    'narrow': 'lanes with their width [m], and places, where robots steer by their lidar',
    'passing': 'whether and where robots drive around obstacles',
    'racks': 'obstacles for simulated lidars and drawings: [x min, y min, x max, y max] [m]'}
_OTHER = 'see docs/reference/site_format.md'
_BARE = re.compile('[A-Za-z_][A-Za-z0-9_-]*').fullmatch
_NUMBER = re.compile(r'-?\d+(\.\d+)?').fullmatch
# What YAML takes for values; asking it for each name of a large site would take minutes.
_WORDS = {'y', 'n', 'yes', 'no', 'on', 'off', 'true', 'false', 'null'}


def site_text(mapping: dict, head: Iterable[str]) -> str:
    """Return the text of a site file, a comment on each key; `head`: comment lines at its top."""
    lines = ['# ' + ' '.join(line.split()) for line in head]
    for key, value in mapping.items():
        if isinstance(value, (dict, list)) and not value:
            continue
        if not isinstance(value, (dict, list)):
            lines.append(f'{key}: {plain(value)}  # {_WHAT.get(key, _OTHER)}')
            continue
        lines.append(f'{key}:  # {_WHAT.get(key, _OTHER)}')
        lines += _item_lines(value, depth=2 if key == 'narrow' else 1)
    return '\n'.join(lines) + '\n'


def _item_lines(value: Json, depth: int) -> List[str]:
    """Return an indented line for each item of a list or mapping, down to a depth."""
    if isinstance(value, list):
        return [f'  - {plain(item)}' for item in value]
    lines = []
    for name, item in value.items():
        if depth > 1 and item and isinstance(item, (dict, list)):
            lines += [f'  {plain(name)}:', *(f'  {line}' for line in _item_lines(item, depth - 1))]
        else:
            lines.append(f'  {plain(name)}: {plain(item)}')
    return lines


def plain(value: Json) -> str:
    """Return a value as YAML in one line, whatever letters it holds."""
    if isinstance(value, list):
        return f'[{", ".join(map(plain, value))}]'
    if isinstance(value, dict):
        pairs = (f'{plain(name)}: {plain(item)}' for name, item in value.items())
        return f'{{{", ".join(pairs)}}}'
    if isinstance(value, str):
        if not value.isprintable():
            return json.dumps(value)
        if _BARE(value) and value.lower() not in _WORDS:
            return value
        return "'" + value.replace("'", "''") + "'"
    if _NUMBER(repr(value)):
        return repr(value)
    text = yaml.safe_dump(value, default_flow_style=True, width=10 ** 9, allow_unicode=True)
    return text.split('\n')[0]
