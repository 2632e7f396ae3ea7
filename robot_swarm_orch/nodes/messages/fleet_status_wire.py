# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts FleetStatus between messages and values; a part of `wire.Wire`."""

from array import array
from dataclasses import replace
from typing import Any, Tuple

from robot_swarm_orch.domain.alarm_text import alarms_in, lacks_escape_routes
from robot_swarm_orch.msg import FleetStatus
from robot_swarm_orch.nodes.messages.layout import (
    between, Columns, CUT_TEXT, each, ID, layout, NODES, one_of, Part, ROBOT, Rule, TEXT)
from robot_swarm_orch.nodes.messages.wire_checks import LIST_MAX, member, pairs_up, refuse
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import (
    FleetView, LastPlace, Mode, WAY_NODES_MAX, WAY_START_MAX_S, Ways)

_FAR, _ROBOTS = each(between(-FAR_M, FAR_M)), each(ROBOT)
_BYTES = Rule(lambda wire, msg, name, values: bytes(values), lambda values: array('B', values))
_LANES = Rule(lambda wire, *where: wire._edges(*where),
              lambda edges: [node for edge in edges for node in edge])


def _read_modes(wire: Any, msg: FleetStatus, name: str, modes: Any) -> Tuple[Mode, ...]:
    pairs_up(msg, 'robots', msg.robots, modes)
    return tuple(member(msg, name, Mode, mode) for mode in modes)


def _read_way_nodes(wire: Any, msg: FleetStatus, name: str, nodes: Any) -> Tuple[int, ...]:
    counts = msg.way_counts
    pairs_up(msg, 'way_starts', msg.way_starts, counts)
    if counts:
        pairs_up(msg, 'way_counts', counts, msg.robots)
    if sum(counts) != len(nodes) or max(counts, default=0) > WAY_NODES_MAX:
        refuse(msg, name, f'{len(nodes)} nodes, but the route lengths add up to {sum(counts)}; a '
               f'route has at most {WAY_NODES_MAX} nodes')
    return wire._nodes(msg, name, nodes, len(nodes))


class ViewWire:
    """Reads and writes what the leader tells all of the fleet."""

    write_view, _read_view = layout(
        FleetView, FleetStatus, coordinators=each(ID, 64, 'coordinators'), robots=_ROBOTS,
        modes=each(one_of(Mode))._replace(read=_read_modes), blocked=NODES, drained=_ROBOTS,
        blocked_edges=_LANES, vehicle_lanes=_LANES, vehicle_delays=_BYTES,
        in_zones=Columns({'zone_robots': _ROBOTS, 'zone_spots': NODES}),
        silent=Columns({'silent': _ROBOTS, 'silent_nodes': NODES, 'silent_x': _FAR,
                        'silent_y': _FAR}, LastPlace),
        paused=each(TEXT, LIST_MAX), alarm=CUT_TEXT, in_escape_routes=_ROBOTS, street_loads=_BYTES,
        alarms=Columns({'alarm_texts': each(CUT_TEXT, LIST_MAX),
                        'alarm_sources': each(CUT_TEXT, LIST_MAX)}),
        obstructed=NODES,
        lane_dividers=_LANES._replace(read=lambda wire, *where: wire._edges(*where, 2 * LIST_MAX)),
        ways=Part(Ways, {
            'nodes': Rule(_read_way_nodes, lambda nodes: array('I', nodes), 'way_nodes'),
            'counts': _BYTES._replace(name='way_counts'),
            'starts_s': each(between(-WAY_START_MAX_S, WAY_START_MAX_S))._replace(
                name='way_starts')}))

    def read_view(self, msg: FleetStatus) -> FleetView:
        """Return the fleet's status; a leader of an earlier release has its alarms in one text."""
        view = self._read_view(msg)
        pairs_up(msg, 'vehicle_lanes', view.vehicle_lanes, view.vehicle_delays)
        if view.alarms or not view.alarm:
            return view
        return replace(view, alarms=alarms_in(view.alarm),
                       no_escape_routes=view.no_escape_routes or lacks_escape_routes(view.alarm))
