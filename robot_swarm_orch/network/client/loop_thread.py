# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An asyncio event loop in a thread of its own, for callers that block."""

import asyncio
import concurrent.futures
import threading
from typing import Any, Awaitable, Callable, Coroutine, TypeVar

from robot_swarm_orch.network.client.errors import ClientError

CLOSED = 'the client is closed: create a new one'
_T = TypeVar('_T')


class LoopThread:
    """Runs coroutines for any number of other threads."""

    def __init__(self, name: str):
        """Start the thread."""
        self.loop = asyncio.new_event_loop()
        self._lock, self._is_closed = threading.Lock(), False
        self._thread = threading.Thread(target=self.loop.run_forever, name=name, daemon=True)
        self._thread.start()

    def run(self, coroutine: Coroutine[Any, Any, _T]) -> _T:
        """Return the result of a coroutine. Ctrl-C cancels it; after `close`, ClientError."""
        with self._lock:
            if self._is_closed:
                coroutine.close()
                raise ClientError(CLOSED)
            future = asyncio.run_coroutine_threadsafe(coroutine, self.loop)
        try:
            return future.result()
        except concurrent.futures.CancelledError:
            raise ClientError(CLOSED) from None
        finally:
            future.cancel()

    def close(self, cleanup: Callable[[], Awaitable[None]]) -> None:
        """Cancel all tasks, run `cleanup`, and end the thread. A second call does nothing."""
        async def finish() -> None:
            while tasks := asyncio.all_tasks() - {asyncio.current_task()}:
                for task in tasks:
                    task.cancel()
                await asyncio.wait(tasks, timeout=0.1)
            await self.loop.shutdown_asyncgens()
            await cleanup()
        with self._lock:
            if self._is_closed:
                return
            self._is_closed = True
        try:
            asyncio.run_coroutine_threadsafe(finish(), self.loop).result()
        finally:
            self.loop.call_soon_threadsafe(self.loop.stop)
            self._thread.join()
            self.loop.close()
