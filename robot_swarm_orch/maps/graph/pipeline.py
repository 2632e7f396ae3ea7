# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The steps from a graph in the map frame to the mapping of a site file."""

from dataclasses import replace
from typing import List, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.curves import allow_tight_curves
from robot_swarm_orch.maps.drawing import Drawing
from robot_swarm_orch.maps.graph.crossings import join_graphs
from robot_swarm_orch.maps.graph.doors import (
    add_drawn_doorways, add_named_doorways, door_remarks)
from robot_swarm_orch.maps.graph.editor import GraphEditor
from robot_swarm_orch.maps.graph.levels import side_by_side
from robot_swarm_orch.maps.graph.long_lanes import (
    is_worth_splitting, LANE_LENGTH_M, split_long_lanes)
from robot_swarm_orch.maps.graph.reachability import drivable, lift_stops
from robot_swarm_orch.maps.graph.site_keys import site_keys
from robot_swarm_orch.maps.graph.spacing import repair_spacing
from robot_swarm_orch.maps.graph_repair import mended
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.curves import is_curved
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Document

_NO_TURN_RETRIES = 20


def site_mapping(drawing: Drawing, name: str, radius_m: float, pose_error_m: float,
                 repair: bool = True,
                 lane_length_m: Optional[float] = 0.0) -> Tuple[Document, List[str]]:
    """
    Return the site of a graph and all remarks.

    radius_m: of robots whose type has no size.
    lane_length_m: see `long_lanes.py`; 0: no split; None: the usual length, where that helps.
    """
    drawing = mended(side_by_side(drawing))
    if drawing.levels or any(rules.types for rules in drawing.lane_rules.values()):
        drawing = drivable(drawing)
    editor = GraphEditor(_without_places_in_devices(drawing), radius_m, pose_error_m)
    join_graphs(editor)
    add_named_doorways(editor)
    add_drawn_doorways(editor)
    if repair and editor.drawing.streets:
        repair_spacing(editor)
    whole = _written(editor, name, radius_m, repair)
    if lane_length_m is None and is_worth_splitting(editor):
        lane_length_m = LANE_LENGTH_M
    if not lane_length_m:
        return whole.mapping, whole.remarks + whole.concessions
    remark = split_long_lanes(editor, lane_length_m)
    split = _written(editor, name, radius_m, repair)
    if why := _why_worse(split, whole):
        split, remark = whole, f'no lane is split, because with the new nodes {why}'
    return split.mapping, [*split.remarks, *split.concessions, remark]


class _Written(NamedTuple):
    """A site; concessions: remarks on the rules that were given up to make it valid."""

    mapping: Document
    remarks: List[str]
    concessions: List[str]


def _written(editor: GraphEditor, name: str, radius_m: float, repair: bool) -> _Written:
    drawing = editor.drawing
    largest_m = max((one.radius_m or radius_m for one in drawing.robot_types.values()),
                    default=radius_m)
    keys, remarks = site_keys(drawing, radius_m)
    mapping = {**drawing.mapping(name, largest_m, editor.pose_error_m), **keys}
    remarks = [*drawing.remarks, *door_remarks(editor), *remarks, *allow_tight_curves(mapping)]
    concessions = _straighten_obstructing_curves(mapping) if repair and drawing.curves else []
    return _Written(mapping, remarks,
                    concessions + (_allow_needed_turns(mapping) if repair else []))


def _why_worse(changed: _Written, before: _Written) -> str:
    """Return how a change has made a site invalid, or cost it a rule; '' if it has not."""
    try:
        load_site(changed.mapping)
    except SiteError as error:
        return f'the site would be rejected: {error}'
    is_same = set(changed.concessions).issubset(before.concessions)
    return '' if is_same else 'a curve or a ban on turning would be lost'


def _straighten_obstructing_curves(mapping: Document) -> List[str]:
    """Remove the curves whose generated nodes the loader rejects, and name them."""
    names: List[str] = []
    while True:
        try:
            load_site(mapping)
            break
        except SiteError as error:
            owners = {node.rpartition('.')[0] for node in error.nodes
                      if node not in mapping['nodes']}
        edges = [edge for edge in mapping['edges'] if is_curved(edge)
                 and owners & {f'{edge[0]}_{edge[1]}', f'{edge[1]}_{edge[0]}'}]
        if not edges:
            break
        for edge in edges:
            edge.pop()
            names.append(f'{edge[0]} - {edge[1]}')
        allow_tight_curves(mapping)
    return [f'{len(names)} curves would obstruct other lanes and are driven straight; check that '
            f'the floor is free: {", ".join(names)}'] if names else []


def _without_places_in_devices(drawing: Drawing) -> Drawing:
    cabins = {node for stops in lift_stops(drawing).values() for node in stops}
    inside = [name for name, (_, node) in drawing.places.items()
              if node in cabins or drawing.at(node).door]
    if not inside:
        return drawing
    return replace(
        drawing, places={name: one for name, one in drawing.places.items() if name not in inside},
        remarks=[*drawing.remarks, f'{len(inside)} places are omitted, because robots must not '
                 f'stop in a lift or doorway: {some(inside)}'])


def _allow_needed_turns(mapping: Document) -> List[str]:
    """Remove the bans on turning that the loader rejects, if that makes the site valid."""
    entries = mapping.get('no_turn', [])
    freed: Set[str] = set()
    for _ in range(_NO_TURN_RETRIES if entries else 0):
        try:
            load_site({**mapping, 'no_turn': entries})
        except SiteError as error:
            named = set(error.nodes) & {node for entry in entries for node in entry['nodes']}
            if not named:
                break
            freed |= named
            entries = [{**entry, 'nodes': nodes} for entry in entries
                       if (nodes := [node for node in entry['nodes'] if node not in named])]
        else:
            mapping['no_turn'] = entries
            return [f'robots may TURN at {len(freed)} nodes where the source forbids it, because '
                    'their lanes do not agree on one heading; check that there is room: '
                    + ', '.join(sorted(freed))] if freed else []
    return []
