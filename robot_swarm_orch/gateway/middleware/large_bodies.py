# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses and validates large request bodies off the event loop, which also serves emergency stops.

One thread does it for all requests, so the loop competes with one thread for the interpreter
lock. That lock changes hands between Python calls only; the limits here keep each call into C
short. A parsed body takes up to 30 times its size, so only a few exist at a time.
"""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from traceback import clear_frames
from typing import AsyncIterator, Optional

from fastapi.exceptions import RequestValidationError
from pydantic import TypeAdapter, ValidationError
from robot_swarm_orch.gateway.error_budget import ErrorBudget
from robot_swarm_orch.gateway.middleware.strict_json import BadJson, parse
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.precedence import PRECEDENCE

LARGE_BYTES = 2048
"""Up to this size, parsing a body costs about as much as the rest of its request."""

WAIT_S = 30.0
_MEMBERS_MAX = 1000  # of an object in a body that has a schema
_PARSER = ThreadPoolExecutor(1, 'gateway-parser', PRECEDENCE.mark_bulk_thread)


class Lane:
    """Admits requests while their bodies fit into a budget; a larger one is admitted alone."""

    def __init__(self, bytes_max: int):
        """Start empty."""
        self._bytes_max, self._bytes = bytes_max, 0
        self._first, self._freed = asyncio.Lock(), asyncio.Event()

    @asynccontextmanager
    async def holding(self, size: int) -> AsyncIterator[None]:
        """Wait in order of arrival for room for a body; raise Problem after WAIT_S."""
        turn = asyncio.ensure_future(self._take(size))
        try:
            await asyncio.wait([turn], timeout=WAIT_S)
            if not turn.done():
                raise Problem('too-many-requests', 'other large requests are still being '
                              'processed: retry later', 5.0)
            yield
        finally:
            if not turn.cancel():  # it has taken its room
                self._bytes -= size
                self._freed.set()

    async def _take(self, size: int) -> None:
        async with self._first:
            while self._bytes and self._bytes + size > self._bytes_max:
                self._freed.clear()
                await self._freed.wait()
            self._bytes += size


def forget_locals(error: Optional[BaseException]) -> None:
    """Free the body in the frames of a rejection, which are cyclic garbage that lives for long."""
    while error is not None:
        clear_frames(error.__traceback__)
        error = error.__context__


def json_of(body: bytes) -> Json:
    """Return the value of a JSON body; raise Problem."""
    try:
        return parse(body)
    except BadJson as error:
        raise Problem('malformed', f'the body is not valid JSON: {error}') from error


async def validated(body: bytes, schema: Optional[TypeAdapter], has_tables: bool) -> object:
    """
    Return a body as the model of its route; raise Problem or RequestValidationError.

    schema: None for a route without a body. has_tables: whether objects below the top level may
    have any number of members, as the nodes of a site do.
    """
    return await asyncio.get_running_loop().run_in_executor(
        _PARSER, _validated, body, schema, has_tables)


def _validated(body: bytes, schema: Optional[TypeAdapter], has_tables: bool) -> object:
    value = json_of(body)
    _check_members(value, not has_tables)
    if schema is None or value is None:
        return value
    try:
        return schema.validate_python(value, context=ErrorBudget())
    except ValidationError as error:
        ErrorBudget().spend(error)  # with those outside of long lists
        errors = error.errors(include_url=False, include_input=False)
    raise RequestValidationError([{**one, 'loc': ('body', *one['loc'])} for one in errors])


def _check_members(value: object, is_recursive: bool) -> None:
    """Raise Problem for an object with far more members than any schema has."""
    if isinstance(value, dict):
        if len(value) > _MEMBERS_MAX:
            raise Problem('invalid', f'an object in the body has {len(value)} fields; the limit '
                          f'is {_MEMBERS_MAX}')
        value = list(value.values())
    if is_recursive and isinstance(value, list):
        PRECEDENCE.give_way()
        for item in value:
            if isinstance(item, (dict, list)):
                _check_members(item, True)
