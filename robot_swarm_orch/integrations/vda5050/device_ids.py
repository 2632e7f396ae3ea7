# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Maps the action IDs of a master control to the request IDs of the payload device.

A device never starts an id twice, and takes 1 to 64 plain characters. Master controls use any
text, and reuse it from order to order. The id here depends on the action, its order and its place
in that, so an order that is sent again after a restart of the robot does not pick twice.
"""

from hashlib import blake2b
import re
from typing import Optional, Tuple

from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIXES
from robot_swarm_orch.types import LoadAction, LoadReading, LoadStatus
from robot_swarm_orch.util.bounded_dict import BoundedDict

_REMEMBERED = 10_000
_CARRIES_AFTER = {LoadAction.PICK: True, LoadAction.DROP: False}


def master_id(device_id: str) -> str:
    """Return the part of a device's id that shows the master control's `actionId`."""
    return device_id.rpartition('.')[0]


class DeviceIds:
    """Makes the ids of one robot."""

    def __init__(self) -> None:
        """Start with none used."""
        self._used: BoundedDict[str, None] = BoundedDict(_REMEMBERED)

    def new(self, action_id: str, where: Tuple[object, ...], action: LoadAction,
            reading: Optional[LoadReading]) -> str:
        """Return the id for an action that starts; where: its order and its place in that."""
        stem, attempt = re.sub(r'[^A-Za-z0-9_.-]', '_', action_id[:51]), 0
        if f'{stem}.'.startswith(ACTION_PREFIXES):  # a stop would not pause it
            stem = f'_{stem[1:]}'
        while True:
            digest = blake2b(repr((action_id, where, attempt)).encode(), digest_size=6)
            made = f'{stem}.{digest.hexdigest()}'
            # Done before a restart, but the load says otherwise: the master reused its ids.
            is_outdated = (
                reading is not None and reading.action_id == made
                and reading.status == LoadStatus.DONE
                and reading.carrying != _CARRIES_AFTER.get(action, reading.carrying))
            if made not in self._used and not is_outdated:
                break
            attempt += 1
        self._used[made] = None
        return made
