# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How an order's `trace_id` holds the trace of a client.

A gateway tells submissions of one order id apart by that field, so it must be unique. A client's
trace is not: retries and batches share it. So the field holds `TRACE~PARENT~SUBMISSION`, and only
TRACE is shown.
"""

import re
from typing import NamedTuple

TRACE_ID = r'^[A-Za-z0-9_.-]{1,64}$'
_STORED = re.compile(r'([A-Za-z0-9_.-]{1,64})~([0-9a-f]{16}|)~[0-9a-f.]+').fullmatch
# W3C Trace Context: no id is all zeros, version ff is invalid, and later versions may add fields.
_TRACEPARENT = re.compile(
    r'(?!ff)([0-9a-f]{2})-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-[0-9a-f]{2}(-.*)?'
).fullmatch


class Trace(NamedTuple):
    """A client's trace, and its span that submitted the order; '' for what is not known."""

    trace_id: str = ''
    parent_id: str = ''

    def stored(self, submission: str) -> str:
        """Return the `trace_id` of an order. submission: unique, of hex digits and dots."""
        return f'{self.trace_id}~{self.parent_id}~{submission}' if self.trace_id else submission


def trace_in(stored: str) -> Trace:
    """Return the trace that the `trace_id` of an order belongs to."""
    found = _STORED(stored) if '~' in stored else None
    return Trace(found[1], found[2]) if found else Trace(stored)


def of_traceparent(header: str) -> Trace:
    """Return the trace in a `traceparent` header; the standard says to ignore an invalid one."""
    found = _TRACEPARENT(header.strip())
    if found is None or found[1] == '00' and found[4]:
        return Trace()
    return Trace(found[2], found[3])
