# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks passwords: rate-limited, and one at a time in a thread of their own."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

from robot_swarm_orch.gateway.login.users import is_password
from robot_swarm_orch.gateway.middleware.limits import Buckets, Slots
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.util.precedence import PRECEDENCE

# Failed attempts as (sustained [1/s], burst). One address cannot use up a name's allowance, so it
# cannot lock that user out elsewhere.
PER_ADDRESS_AND_NAME, PER_ADDRESS, PER_NAME = (1 / 30, 5), (1 / 3, 20), (1 / 5, 30)
_WAITING_PER_ADDRESS, _WAITING = 8, 32


class PasswordChecker:
    """The limits and the thread."""

    def __init__(self, clock: Callable[[], float]) -> None:
        """Start without attempts. clock: steady [s]."""
        self._clock = clock
        self._limits = [Buckets(*limit) for limit in (PER_ADDRESS_AND_NAME, PER_ADDRESS, PER_NAME)]
        self._waiting = Slots(_WAITING_PER_ADDRESS, _WAITING)
        self._thread = ThreadPoolExecutor(1, 'passwords', PRECEDENCE.mark_bulk_thread)

    async def matches(self, address: str, name: str, password: str, password_hash: str) -> bool:
        """Return whether a password is right; raise Problem after too many wrong ones."""
        if not self._waiting.take(address):
            raise Problem('too-many-requests', 'too many sign-ins are in progress', 1.0)
        try:
            limits = list(zip(self._limits, (f'{address} {name}', address, name)))
            for buckets, key in limits:
                wait_s = buckets.wait_s(self._clock(), key)
                if wait_s:
                    raise Problem('too-many-requests', 'too many failed sign-ins: try again in '
                                  f'{wait_s + 0.5:.0f} seconds', wait_s)
            is_right = await asyncio.get_running_loop().run_in_executor(
                self._thread, _check, password, password_hash)
        finally:
            self._waiting.give_back(address)
        if is_right:
            for buckets, key in limits:
                buckets.refund(key)
        return is_right

    def close(self) -> None:
        """Drop the attempts that wait."""
        self._thread.shutdown(wait=False, cancel_futures=True)


def _check(password: str, password_hash: str) -> bool:
    PRECEDENCE.give_way()
    return is_password(password, password_hash)
