# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The quality of robots' links, as edge nodes and relays report it on /diagnostics."""

from enum import Enum
import json
from math import isfinite
from typing import Any, Dict, List, Mapping, NamedTuple, Optional, Tuple

ROBOT_KEY, RELAY_KEY = 'link', 'links'
"""The keys in the diagnostic status of an edge node, and of a relay."""

GAP_S = 0.5
"""A gap is a time of at least this length in which a robot receives from no relay [s]."""

_MALFORMED = (ArithmeticError, AttributeError, KeyError, RecursionError, TypeError, ValueError)


class LinkState(str, Enum):
    """What one end of a link knows of the other."""

    CONNECTED = 'connected'
    NO_LEADER = 'no_leader'  # the relay answers, but receives no leases
    SILENT = 'silent'  # nothing comes back: a network fault, or the host is off
    PORT_CLOSED = 'port_closed'  # the host answers by ICMP, but the process is gone
    NO_ROUTE = 'no_route'  # this machine has no address, or its interface is down
    UNKNOWN_HOST = 'unknown_host'
    WRONG_KEY = 'wrong_key'
    WRONG_SITE = 'wrong_site'
    FULL = 'full'
    UNENCRYPTED = 'unencrypted'  # the other end cannot encrypt, and this one requires it


RELAY_FAULTS: Mapping[LinkState, str] = {
    LinkState.NO_LEADER: 'the network works, but the relay receives no leases: run `swarm doctor` '
                         "on the relay's host",
    LinkState.SILENT: 'no answer: check Wi-Fi coverage, that the host is on, and that no firewall '
                      'blocks this UDP port',
    LinkState.PORT_CLOSED: 'the network works, but no relay listens on this port: start it',
    LinkState.NO_ROUTE: 'this robot has no route to it: check that Wi-Fi is connected and has an '
                        'address',
    LinkState.UNKNOWN_HOST: 'the name does not resolve: check Wi-Fi, DNS and the parameter '
                            '`relays`',
    LinkState.WRONG_KEY: 'the keys do not match: check `fleet_keys` and the roster on the robot '
                         'and on the relay. The key may be missing, revoked, or newer than the '
                         'roster',
    LinkState.WRONG_SITE: 'it serves another site: check the parameters `site_id` and `relays`',
    LinkState.FULL: 'it serves its maximum number of robots: use another relay',
    LinkState.UNENCRYPTED: 'it cannot encrypt, and this robot sends nothing in clear text: '
                           'upgrade the relay',
}
"""What each state of a relay means to a robot, and what to do."""


class Gap(NamedTuple):
    """Where a gap began [m; map frame], its length, and the time since its end [s]."""

    x_m: float
    y_m: float
    duration_s: float
    age_s: float


class RobotLinkStatus(NamedTuple):
    """
    A robot's view of its link.

    `loss` is the share of recent datagrams from `relay`, the one in use, that did not arrive.
    `gap_count` counts since the edge node started; `gaps` are the last ones with a position.
    """

    robot: str
    relay: str
    relays: Mapping[str, LinkState]
    loss: float
    round_trip_s: float
    silent_s: float
    gap_count: int
    gaps: Tuple[Gap, ...]

    def troubles(self) -> List[Tuple[int, str]]:
        """Return (level, sentence) for the relays that cannot be used, grouped by cause."""
        is_cut_off = LinkState.CONNECTED not in self.relays.values()
        return [(2, f'cannot reach the fleet through {names}: {advice}') if is_cut_off
                else (1, f'cannot use the relay {names}: {advice}')
                for fault, advice in RELAY_FAULTS.items()
                if (names := ', '.join(name for name, state in self.relays.items()
                                       if state == fault))]

    def to_json(self) -> str:
        """Return the value of `ROBOT_KEY`."""
        return json.dumps(_rounded(self), separators=(',', ':'))


class PeerStatus(NamedTuple):
    """A relay's view of a robot. `is_active`: the robot used this relay when last heard."""

    address: str
    state: LinkState
    is_active: bool
    loss: float  # of recent datagrams from the robot
    round_trip_s: float
    silent_s: float
    is_encrypted: bool = False


def peers_to_json(peers: Mapping[str, PeerStatus]) -> str:
    """Return the value of `RELAY_KEY`."""
    return json.dumps({robot: _rounded(one) for robot, one in peers.items()},
                      separators=(',', ':'))


def read_peers(text: str) -> Dict[str, PeerStatus]:
    """Return the robots in a value of `RELAY_KEY`; none if it is malformed."""
    try:
        return {robot: PeerStatus(str(one['address']), LinkState(one['state']),
                                  bool(one['is_active']), *_figures(one),
                                  bool(one.get('is_encrypted')))
                for robot, one in json.loads(text).items()}
    except _MALFORMED:
        return {}


def read_robot_link(text: str) -> Optional[RobotLinkStatus]:
    """Return the status in a value of `ROBOT_KEY`; None if it is malformed."""
    try:
        one = json.loads(text)
        return RobotLinkStatus(
            str(one['robot']), str(one['relay']),
            {name: LinkState(state) for name, state in one['relays'].items()}, *_figures(one),
            int(one['gap_count']), tuple(Gap(*map(_finite, gap)) for gap in one['gaps']))
    except _MALFORMED:
        return None


def _rounded(status: NamedTuple) -> Dict[str, Any]:
    return {name: round(value, 4) if isinstance(value, float) else value
            for name, value in status._asdict().items()}


def _figures(one: Mapping[str, float]) -> Tuple[float, float, float]:
    return _finite(one['loss']), _finite(one['round_trip_s']), _finite(one['silent_s'])


def _finite(value: float) -> float:
    if not isfinite(value):
        raise ValueError(value)
    return float(value)
