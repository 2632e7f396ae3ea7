# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The names of digging orders, by which the fleet moves a load out of another order's way.

They are ordinary transports. The second one for the order `ship` has the id `ship.dig2` and the
client `digging for ship`. Its rescues keep that client. Nothing else about them is stored.
"""

import re
from typing import Optional
from zlib import crc32

from robot_swarm_orch.domain.orders import OrderSpec

DIGGING = 'digging'
"""The operator in whose name the fleet cancels and redirects its digging orders."""

DIGS_MAX = 999

_CLIENT = f'{DIGGING} for '
_STEM_MAX = 53  # with the suffixes of a dig and of its rescue, an id has at most 64 characters

has_dig_id = re.compile(r'(.+)\.dig[0-9]+(\.r[0-9]+)?').fullmatch
"""Whether an id ends as those of digging orders do."""


def _stem(cause: str) -> str:
    return cause if len(cause) <= _STEM_MAX else (
        f'{cause[:_STEM_MAX - 9]}-{crc32(cause.encode()):08x}')


def dig_id(cause: str, number: int) -> str:
    """Return the id of a digging order; numbers begin at 1."""
    return f'{_stem(cause)}.dig{number}'


def dig_client(cause: str) -> str:
    """Return the client of the digging orders for an order."""
    return _CLIENT + cause


def cause_of(spec: OrderSpec) -> Optional[str]:
    """Return the id of the order for which one digs, None if it is no digging order."""
    if not spec.client.startswith(_CLIENT):
        return None
    cause, match = spec.client.removeprefix(_CLIENT), has_dig_id(spec.order_id)
    return cause if match and match[1] == _stem(cause) else None
