# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Subscriptions to fleet-wide topics, shared by all robots of a process."""

from dataclasses import dataclass, field
from typing import Dict, Iterable, Mapping, Optional, Tuple

from rclpy.node import Node
from robot_swarm_orch.domain.bids import CallForBids
from robot_swarm_orch.edge.cluster_binding import Leaders
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.site_versions import SiteVersions, VersionCache
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints, Zones
from robot_swarm_orch.nodes.robot.stop_link import StopLink
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.types import EmergencyStop, FleetView, Lease
from robot_swarm_orch.util.cpu_bound import CpuBound


@dataclass(slots=True)
class Shared:
    """What all robots of a process heard since the last tick; `leases` are by robot."""

    active: bool
    leases: Mapping[str, Tuple[Lease, ...]]
    stops: Tuple[EmergencyStop, ...]
    view: Optional[FleetView]
    call: Optional[CallForBids] = None
    cpu: CpuBound = field(default_factory=CpuBound, compare=False)  # times the robots' ticks


class FleetSubscriptions:
    """Hears leaders and neighbours for some robots."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire, robots: Iterable[str],
                 zones: Zones, peers: PeerTable, company: Optional[Company],
                 atlas: SiteVersions):
        """
        Open the subscriptions on a node.

        Neighbours speak in `zones`, and are noted in `peers` and `company`.
        """
        self._wire, self._of_us = wire, frozenset(robots)
        self._zones, self._peers, self._company, self._atlas = zones, peers, company, atlas
        self.leaders = Leaders()
        self._newest_lease: Dict[int, Tuple[int, int]] = {}
        self._leases_in = endpoints.inbox(node, topics.LEASE)
        self.stop_link = StopLink(node, endpoints, wire)
        self.stops_in = self.stop_link.inbox
        self._view_in = endpoints.inbox(node, topics.FLEET_STATUS)
        self._calls_in = endpoints.inbox(node, topics.CALL_FOR_BIDS)
        self._site_in = endpoints.inbox(node, topics.SITE)
        self._news_in = endpoints.inbox(node, topics.FLOOR_NEWS)

    def charts(self) -> VersionCache:
        """Return which site the fleet has, and which one it goes over to."""
        word = self._wire.hear_newest(self._wire.read_site, self._site_in)
        if word is not None:
            self._atlas.hear(word)
        return self._atlas.look()

    def hear(self, now_s: float, active: bool) -> Shared:
        """Take in what is meant for all robots, and the neighbours; `active`: they may move."""
        hear, wire = self._wire.hear, self._wire
        peers = self._peers
        for data in self._zones.received_bytes():
            peer = hear(wire.read_state_bytes, data, now_s)
            if peer is not None:
                peers.update(peer)
                if peer.roster and self._company is not None:
                    self._company.hear(peer)
        peers.forget(now_s)
        stops = self.stop_link.receive()
        view = wire.hear_newest(wire.read_view, self._view_in)
        if view is not None and view.term < self._newest_lease.get(view.group_id, (0, 0))[0]:
            view = None  # the latched word of a former leader
        call = wire.hear_newest(wire.read_call, self._calls_in)
        return Shared(active, self._leases(now_s), stops, view, call)

    def hear_news(self, now_s: float, board: ObstacleBoard) -> bool:
        """Note what lies on the floor; return whether a robot has come that wants to know it."""
        news = self._wire.hear_all(self._wire.read_floor_news, self._news_in.all())
        for one in news:
            board.hear(now_s, one)
        return any(one.asks and one.robot not in self._of_us for one in news)

    def _leases(self, now_s: float) -> Dict[str, Tuple[Lease, ...]]:
        """
        Return each robot's new lease, as a tuple of one, with that robot's own pair only.

        Two come between two ticks; the newer one names reports at least as new as the older one.
        Those that are no newer than one of an earlier tick came late: they are counted. While two
        groups lead, no lease counts.
        """
        fresh = []
        for msg in self._wire.lease_messages(self._leases_in):
            newest = self._newest_lease.get(msg.group_id, (0, 0))
            if not self.leaders.hear(msg.group_id, now_s):
                self._wire.counters.refuse('lease_two_groups')
            elif (msg.term, msg.seq) > newest:
                fresh.append(msg)
            else:
                self._wire.counters.refuse('lease_stale_term' if msg.term < newest[0]
                                           else 'lease_old')
        for msg in sorted(fresh, key=lambda msg: (msg.term, msg.seq), reverse=True):
            lease = self._wire.hear(self._wire.read_lease, msg)
            if lease is not None:
                self._newest_lease = {lease.group_id: (lease.term, lease.seq)}
                return {pair[0]: (Lease(lease.term, lease.leader_id, lease.seq, lease.duration_s,
                                        (pair,), lease.report_period_s, lease.group_id,
                                        lease.open_nodes),)
                        for pair in lease.heard if pair[0] in self._of_us}
        return {}
