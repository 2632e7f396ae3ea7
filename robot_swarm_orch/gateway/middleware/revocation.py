# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Ends the open streams of a session that has ended.

The check runs before each message, so nothing is sent after a logout or the removal of a user.
"""

from typing import Any, AsyncIterable, AsyncIterator, Awaitable, Callable, Dict

Send = Callable[[Dict[str, Any]], Awaitable[None]]
STILL_VALID = 'is_session_valid'
"""The key in a request's state of a function that returns whether its session still holds."""
_EXPIRED = 4001  # the close code of an expired token


def guarded_send(scope: Dict[str, Any], send: Send) -> Send:
    """Return the `send` of a WebSocket, which closes it once its session has ended."""
    async def guarded(message: Dict[str, Any]) -> None:
        is_valid = scope['state'].get(STILL_VALID)
        if message['type'] == 'websocket.send' and is_valid and not is_valid():
            await send({'type': 'websocket.close', 'code': _EXPIRED,
                        'reason': 'the session has ended'})
            raise ConnectionAbortedError('the session has ended')  # as ASGI says: an OSError
        await send(message)
    return guarded


async def guarded_body(parts: AsyncIterable[Any], is_valid: Callable[[], bool]
                       ) -> AsyncIterator[Any]:
    """Yield the parts of a streamed response until its session has ended."""
    try:
        async for part in parts:
            if not is_valid():
                return
            yield part
    finally:
        if hasattr(parts, 'aclose'):
            await parts.aclose()
