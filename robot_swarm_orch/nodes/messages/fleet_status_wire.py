# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts FleetStatus between messages and values; a part of `wire.Wire`."""

from array import array
from typing import Any, Callable, Tuple

from robot_swarm_orch.msg import FleetStatus
from robot_swarm_orch.nodes.messages.wire_checks import (
    an_id, count, LIST_MAX, member, pairs_up, refuse, robot_name, short_text, short_texts, told,
    within)
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import (
    FleetView, LastPlace, Mode, WAY_NODES_MAX, WAY_START_MAX_S, Ways)
from std_msgs.msg import Header


class ViewWire:
    """Reads and writes what the leader tells all of the fleet."""

    site_id: str
    group_id: int
    _node_limit: int
    _header: Header
    _site: Callable[[Any], None]
    _nodes: Callable[..., Tuple[int, ...]]
    _edges: Callable[..., Tuple[Tuple[int, int], ...]]

    def write_view(self, value: FleetView) -> FleetStatus:
        """Return the message of the fleet's status."""
        return FleetStatus(
            header=self._header, site_id=self.site_id, term=value.term,
            leader_id=value.leader_id, commit_index=value.commit_index,
            site_hash=value.site_hash, coordinators=list(value.coordinators),
            robots=list(value.robots), modes=[int(mode) for mode in value.modes],
            blocked=value.blocked, orders_waiting=value.orders_waiting,
            orders_open=value.orders_open, orders_done=value.orders_done,
            emergency_stop=value.emergency_stop,
            blocked_edges=[node for edge in value.blocked_edges for node in edge],
            zone_robots=[robot for robot, _ in value.in_zones],
            zone_spots=array('I', [spot for _, spot in value.in_zones]),
            paused=list(value.paused), drained=list(value.drained), queue_bound=value.queue_bound,
            silent=[last.robot for last in value.silent],
            silent_nodes=[last.node for last in value.silent],
            silent_x=[last.x_m for last in value.silent],
            silent_y=[last.y_m for last in value.silent], group_id=self.group_id,
            alarm=told(value.alarm), in_escape_routes=list(value.in_escape_routes),
            street_loads=array('B', value.street_loads), way_nodes=array('I', value.ways.nodes),
            way_counts=array('B', value.ways.counts), way_starts=array('f', value.ways.starts_s))

    def read_view(self, msg: FleetStatus) -> FleetView:
        """Return the fleet's status."""
        self._site(msg)
        pairs_up(msg, 'robots', msg.robots, msg.modes)
        pairs_up(msg, 'zone_robots', msg.zone_robots, msg.zone_spots)
        if len(msg.coordinators) > 64:
            refuse(msg, 'coordinators', f'{len(msg.coordinators)}; at most 64 are allowed')
        return FleetView(
            count(msg, 'term', msg.term), an_id(msg, 'leader_id', msg.leader_id),
            count(msg, 'commit_index', msg.commit_index), msg.site_hash,
            tuple(an_id(msg, 'coordinators', c) for c in msg.coordinators),
            tuple(robot_name(msg, robot) for robot in msg.robots),
            tuple(member(msg, 'modes', Mode, mode) for mode in msg.modes),
            self._nodes(msg, 'blocked', msg.blocked), msg.orders_waiting, msg.orders_open,
            count(msg, 'orders_done', msg.orders_done), msg.emergency_stop,
            self._edges(msg, 'blocked_edges', msg.blocked_edges),
            tuple(zip((robot_name(msg, robot) for robot in msg.zone_robots),
                      self._nodes(msg, 'zone_spots', msg.zone_spots))),
            short_texts(msg, 'paused', msg.paused, LIST_MAX),
            tuple(robot_name(msg, robot) for robot in msg.drained), msg.queue_bound,
            self._last_places(msg), count(msg, 'group_id', msg.group_id),
            short_text(msg, 'alarm', msg.alarm),
            tuple(robot_name(msg, robot) for robot in msg.in_escape_routes),
            bytes(msg.street_loads), self._ways(msg))

    def _ways(self, msg: FleetStatus) -> Ways:
        """Return where robots go next."""
        nodes, counts, starts_s = msg.way_nodes, msg.way_counts, msg.way_starts
        pairs_up(msg, 'way_starts', starts_s, counts)
        if counts:
            pairs_up(msg, 'way_counts', counts, msg.robots)
        if sum(counts) != len(nodes) or max(counts, default=0) > WAY_NODES_MAX:
            refuse(msg, 'way_nodes', f'{len(nodes)} nodes, but the route lengths add up to '
                   f'{sum(counts)}; a route has at most {WAY_NODES_MAX} nodes')
        if nodes and max(nodes) >= self._node_limit:
            refuse(msg, 'way_nodes',
                   f'node index {max(nodes)} is out of range for a roadmap of {self._node_limit} '
                   'nodes')
        return Ways(tuple(nodes), bytes(counts), tuple([
            within(msg, 'way_starts', start_s, -WAY_START_MAX_S, WAY_START_MAX_S)
            for start_s in starts_s]))

    def _last_places(self, msg: FleetStatus) -> Tuple[LastPlace, ...]:
        """Return where robots were last that the leader does not hear."""
        for values in (msg.silent_nodes, msg.silent_x, msg.silent_y):
            pairs_up(msg, 'silent', msg.silent, values)
        return tuple(
            LastPlace(robot_name(msg, robot), node, within(msg, 'silent_x', x_m, -FAR_M, FAR_M),
                      within(msg, 'silent_y', y_m, -FAR_M, FAR_M))
            for robot, node, x_m, y_m in zip(
                msg.silent, self._nodes(msg, 'silent_nodes', msg.silent_nodes), msg.silent_x,
                msg.silent_y))
