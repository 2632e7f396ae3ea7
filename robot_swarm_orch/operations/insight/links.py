# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The link of each robot, merged from what the relays and the robots report on /diagnostics."""

from dataclasses import dataclass, field
from typing import Dict, List, Mapping, NamedTuple, Optional, Tuple

from robot_swarm_orch.network.link.quality import (
    Gap, LinkState, PeerStatus, read_peers, read_robot_link, RELAY_KEY, ROBOT_KEY, RobotLinkStatus)
from robot_swarm_orch.util.documents import Document

# From these on a link is poor. deploy/alerts.yml has the same limits.
POOR_LOSS, POOR_ROUND_TRIP_S = 0.05, 0.15

GONE = LinkState.SILENT, LinkState.PORT_CLOSED
"""The states that a relay remembers of a robot that it no longer hears."""

SAME_OUTAGE_S = 5.0
"""Two observers that last heard a robot within this time have seen the same outage [s]."""

_FRESH_S, _SENDERS_MAX = 5.0, 2048


class LinkRow(NamedTuple):
    """One robot's link. Up is from the robot; None: the end that measures it was not heard."""

    robot: str
    state: LinkState
    relay: str
    address: Optional[str]
    loss_up: Optional[float]
    loss_down: Optional[float]
    round_trip_s: float
    silent_s: float
    gap_count: Optional[int]
    gaps: Tuple[Gap, ...]
    is_encrypted: Optional[bool] = None

    @property
    def is_up(self) -> bool:
        return self.state in (LinkState.CONNECTED, LinkState.NO_LEADER)

    @property
    def loss(self) -> float:
        """Return the loss in the worse direction."""
        return max(self.loss_up or 0.0, self.loss_down or 0.0)

    @property
    def is_poor(self) -> bool:
        return self.is_up and (self.loss >= POOR_LOSS or self.round_trip_s >= POOR_ROUND_TRIP_S)

    def to_plain(self) -> Document:
        """Return the row as values for JSON."""
        return {**self._asdict(), 'state': self.state.value, 'is_poor': self.is_poor,
                'gaps': [gap._asdict() for gap in self.gaps]}


@dataclass(frozen=True)
class Links:
    """The robots of each running relay, by its node name, and each robot's last own status."""

    relays: Mapping[str, Mapping[str, PeerStatus]] = field(default_factory=dict)
    robots: Mapping[str, RobotLinkStatus] = field(default_factory=dict)

    def of(self, robot: str) -> Optional[LinkRow]:
        """Return the link of a robot; None if it is not known to use a relay."""
        own = self.robots.get(robot)
        loss, count, gaps = (own.loss, own.gap_count, own.gaps) if own else (None, None, ())
        peers = {relay: known[robot] for relay, known in self.relays.items() if robot in known}
        if not peers:
            return own and LinkRow(robot, own.relays.get(own.relay, LinkState.SILENT), own.relay,
                                   None, None, loss, own.round_trip_s, own.silent_s, count, gaps)
        silent_s = min(peer.silent_s for peer in peers.values())
        relay = min(peers, key=lambda name: _precedence(peers[name], silent_s))
        peer = peers[relay]
        return LinkRow(robot, peer.state, relay, peer.address, peer.loss, loss, peer.round_trip_s,
                       silent_s, count, gaps, peer.is_encrypted)

    def rows(self) -> List[LinkRow]:
        """Return all links, the worst first."""
        rows = filter(None, map(self.of, set(self.robots).union(*self.relays.values())))
        return sorted(rows, key=lambda row: (
            row.is_up, not row.is_poor, -round(row.loss, 2) * row.is_poor,
            -sum(gap.duration_s for gap in row.gaps), -round(row.loss, 2), row.robot))

    def to_plain(self) -> Document:
        """Return the relays and the links as values for JSON."""
        return {'relays': sorted(self.relays), 'robots': [row.to_plain() for row in self.rows()]}


def _precedence(peer: PeerStatus, least_silent_s: float) -> Tuple[float, ...]:
    """Rank the relays' views. Only a relay that was sending learns of a closed port."""
    return (peer.silent_s > least_silent_s + SAME_OUTAGE_S, peer.state != LinkState.CONNECTED,
            peer.state == LinkState.SILENT, not peer.is_active, peer.silent_s)


class LinkBook:
    """Keeps the newest reports as text. Another thread may call `links`, which parses them."""

    def __init__(self) -> None:
        """Know of no link."""
        self._texts: Dict[Tuple[str, str], Tuple[str, float]] = {}

    def receive(self, node: str, values: Mapping[str, str], now_s: float) -> None:
        """Take the values of a process's diagnostic status."""
        for key in values.keys() & (ROBOT_KEY, RELAY_KEY):
            self._texts[key, node] = values[key], now_s
            if len(self._texts) > _SENDERS_MAX:
                del self._texts[next(iter(self._texts))]

    def links(self, now_s: float) -> Links:
        """Return the links. A robot that has gone silent keeps its gaps."""
        relays, robots = {}, {}
        for (key, node), (text, received_s) in self._texts.copy().items():
            age_s = max(0.0, now_s - received_s)
            if key == RELAY_KEY and age_s < _FRESH_S:
                relays[node.lstrip('/')] = read_peers(text)
            elif key == ROBOT_KEY and (own := read_robot_link(text)):
                robots[own.robot] = _aged(own, age_s)
        return Links(relays, robots)


def _aged(own: RobotLinkStatus, age_s: float) -> RobotLinkStatus:
    own = own._replace(gaps=tuple(gap._replace(age_s=round(gap.age_s + age_s, 1))
                                  for gap in own.gaps))
    return own if age_s < _FRESH_S else own._replace(relays={}, silent_s=round(age_s, 1))
