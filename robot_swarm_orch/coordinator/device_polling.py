# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Schedules requests to devices and tracks the age of their replies.

The age of an answer is counted from when the leader sent the request that it answers, so no clock
but the leader's counts. Numbers begin with the term: an answer to another leader is known by it.
"""

from math import inf
from typing import Optional

from robot_swarm_orch.util.bounded_dict import BoundedDict

FAULT_COUNTS_S = 10.0
"""A fault counts for this long after the device last told of it: a loose contact tells of one many
times a second, and would send robots to and fro, and hold and let go orders, as often [s]."""

_REMEMBERED = 256


class DevicePolling:
    """Numbers the requests of one leadership to one kind of device."""

    def __init__(self, term: int, period_s: float):
        """Have asked nothing yet."""
        self._seq, self._period_s, self._asked_s = term << 32, period_s, -inf
        self._sent: BoundedDict[int, float] = BoundedDict(_REMEMBERED)

    def hurry(self) -> None:
        """Let the next request be due at once."""
        self._asked_s = -inf

    def due(self, now_s: float) -> Optional[int]:
        """Return the number of the request that is due now, which counts as sent; None if none."""
        if now_s < self._asked_s + self._period_s:
            return None
        self._asked_s = now_s
        self._seq += 1
        self._sent[self._seq] = now_s
        return self._seq

    def sent_s(self, seq: int, newest: int = 0) -> Optional[float]:
        """
        Return when the request was sent that an answer is to.

        newest: the number of the newest answer so far. None: the answer is older than that one, or
        to another leader, and says nothing.
        """
        return self._sent.get(seq) if seq >= newest else None
