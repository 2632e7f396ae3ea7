# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Lets several servers share one action name, with one reply to each request.

DDS delivers a request to every server that the client has discovered, and each of them follows the
goal. A server performs a step, such as a reply, at its turn: at once if it is first by name, later
otherwise. It then announces the step, and the others skip it. So the next server takes over,
without an election, when one dies or missed the request. A late announcement repeats a step, which
is harmless: orders are idempotent, and clients ignore a second reply.
"""

import asyncio
import json
import secrets
from typing import Awaitable, Callable, Dict, List, Optional, Tuple

from robot_swarm_orch.util.bounded_dict import BoundedDict

TURN_S = 0.5
"""The delay for each server that is ahead."""
_STEPS_KEPT, _TEXT_MAX = 50_000, 2048


class Peers:
    """The steps that other servers have announced. Use it in one event loop."""

    def __init__(self, publish: Callable[[str], None], position: Callable[[], Tuple[int, int]]):
        """Announce through `publish`. position: returns (servers ahead, all other servers)."""
        self._publish, self._position = publish, position
        self._sender = secrets.token_hex(8)
        # The version and the outcome of each step.
        self._done: BoundedDict[str, Tuple[int, str]] = BoundedDict(_STEPS_KEPT)
        self._waiting: Dict[str, List[Tuple[int, 'asyncio.Future[str]']]] = {}

    def receive(self, text: str) -> None:
        """Take an announcement; ignore this server's own, and anything malformed."""
        try:
            sender, key, version, outcome = json.loads(text if len(text) <= _TEXT_MAX else '')
        except (RecursionError, TypeError, ValueError):
            return
        if sender == self._sender or tuple(map(type, (key, version, outcome))) != (str, int, str):
            return
        self._done[key] = max(self._done.pop(key, (version, outcome)), (version, outcome))
        for wanted, future in self._waiting.get(key, ()):
            if version >= wanted and not future.done():
                future.set_result(outcome)

    def outcome(self, key: str, version: int = 0) -> Optional[str]:
        """Return the outcome of a step if another server has announced it."""
        done = self._done.get(key)
        return done[1] if done is not None and done[0] >= version else None

    def announce(self, key: str, outcome: str = '', version: int = 0) -> None:
        """Tell the other servers that a step is done."""
        if self._position()[1]:
            self._publish(json.dumps([self._sender, key, version, outcome]))

    async def once(self, key: str, step: Callable[[], Awaitable[str]], version: int = 0,
                   last: bool = False) -> str:
        """
        Return the outcome of a step, from this server or from whichever finishes it first.

        version: an announcement of the same or a higher one counts. last: wait until all others
        have had their turn; for refusals, because another server may know better.
        """
        if (known := self.outcome(key, version)) is not None:
            return known
        ahead, others = self._position()
        turns = ahead + (others + 1 if last and others else 0)

        async def at_turn() -> str:
            if turns:
                await asyncio.sleep(turns * TURN_S)
            outcome = await step()
            self.announce(key, outcome, version)
            return outcome
        heard: 'asyncio.Future[str]' = asyncio.get_running_loop().create_future()
        own = asyncio.create_task(at_turn())
        self._waiting.setdefault(key, []).append((version, heard))
        try:
            await asyncio.wait((heard, own), return_when=asyncio.FIRST_COMPLETED)
            return own.result() if own.done() else heard.result()
        finally:
            own.cancel()
            self._waiting[key].remove((version, heard))
            if not self._waiting[key]:
                del self._waiting[key]
