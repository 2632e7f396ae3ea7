# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""ROS parameters of the link, on a robot and on a relay."""

from dataclasses import dataclass
import re
from typing import Tuple

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.errors import ConfigError

PORT = 7350
RELAYS_MAX = 8

_ADDRESS = re.compile(r'(?:\[([\w:.%]+)\]|((?:[\w-]{1,63}\.)*[\w-]{1,63}\.?))(?::(\d{1,5}))?',
                      re.ASCII)


def split_address(text: str) -> Tuple[str, int]:
    """Return the host and port of a relay; raises ConfigError."""
    found = _ADDRESS.fullmatch(text)
    if found is None or not 0 < int(found[3] or PORT) < 65536:
        raise ConfigError(f'relays: {text!r} is not HOST or HOST:PORT. List each relay by itself, '
                          "as in ['10.0.0.11', 'fleet2:7350', '[fd00::13]']")
    return found[1] or found[2], int(found[3] or PORT)


@dataclass(frozen=True)
class LinkParams:
    """How a robot reaches the fleet."""

    relays: tuple = param(
        (), 'the relays through which a robot on Wi-Fi reaches the fleet, each as HOST or '
        'HOST:PORT; empty: use DDS directly (docs/how_to/network.md)')

    def __post_init__(self) -> None:
        """Check the addresses."""
        object.__setattr__(self, 'relays', tuple(str(one).strip() for one in self.relays if one))
        check(len(set(map(split_address, self.relays))) == len(self.relays),
              'relays names a relay twice')
        check(len(self.relays) <= RELAYS_MAX, f'relays: list at most {RELAYS_MAX}')


@dataclass(frozen=True)
class RelayParams:
    """The identity and address of a relay."""

    node_id: str = param('', 'id of the coordinator on this host, whose key the relay uses')
    relay_address: str = param(
        '0.0.0.0', 'address that robots send to; 0.0.0.0: any IPv4 address of this host')
    relay_port: int = param(PORT, 'UDP port that robots send to', 1, 65535)
    require_encryption: bool = param(
        False, 'reject robots of release 0.2.0, which cannot encrypt; needs `fleet_keys`')

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
