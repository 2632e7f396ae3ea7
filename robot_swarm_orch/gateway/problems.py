# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Refusals as problem documents (RFC 9457), the only shape of an error that a client meets.

`KINDS` names them all: a `type` is `/docs#<kind>`, where the page of the interface explains it.
"""

from json import dumps
from math import ceil
import random
from typing import Callable, Dict, Optional, Tuple

from fastapi.responses import Response
from robot_swarm_orch.domain.error_codes import code_of, faults_of, Refusal, words_of
from robot_swarm_orch.domain.order_reasons import FieldError, for_operator, OrderReason
from starlette.exceptions import HTTPException

MEDIA_TYPE = 'application/problem+json'
EVENTS_PATH, EVENTS_TYPE = '/events', 'text/event-stream'
COME_BACK = (429, 503)
"""Statuses that say: try again later."""
RETRY_QUEUE_S = 5.0
# kind -> (status, title)
KINDS: Dict[str, Tuple[int, str]] = {
    'malformed': (400, 'The request is malformed'),
    'no-idempotency-key': (400, 'An order requires an Idempotency-Key'),
    'unauthenticated': (401, 'A valid bearer token is required'),
    'token-used': (401, 'The token was already used'),
    'wrong-password': (401, 'Wrong user name or password'),
    'forbidden': (403, 'Your role does not allow this'),
    'csrf': (403, 'A request with a session cookie requires its CSRF token'),
    'foreign-origin': (403, 'Origin not allowed'),
    'not-found': (404, 'Not found'),
    'wrong-method': (405, 'Method not allowed'),
    'too-slow': (408, 'The request timed out'),
    'conflict': (409, 'Rejected in the current fleet state'),
    'key-reused': (409, 'The Idempotency-Key belongs to another order'),
    'confirmation-needed': (409, 'Confirmation required'),
    'no-versions': (412, 'If-Match is not supported'),
    'too-large': (413, 'The body is too large'),
    'address-too-long': (414, 'The URL is too long'),
    'wrong-media-type': (415, 'The body must be application/json'),
    'invalid': (422, 'Validation failed'),
    'too-old': (422, 'The order may already have been executed'),
    'too-many-requests': (429, 'Too many requests'),
    'queue-full': (429, 'The order queue is full'),
    'head-too-large': (431, 'The request headers are too large'),
    'fault': (500, 'Internal gateway error'),
    'no-consensus': (503, 'No response from the coordinators'),
    'not-heard': (503, 'No response from the robots'),
    'not-obeyed': (503, 'Not all robots confirmed'),
    'no-simulator': (503, 'No response from the simulator'),
    'closing': (503, 'The gateway is shutting down'),
}

OF_REFUSAL: Dict[Refusal, str] = {
    Refusal.MALFORMED: 'invalid', Refusal.INVALID: 'invalid', Refusal.ID_REUSED: 'key-reused',
    Refusal.TOO_OLD: 'too-old', Refusal.QUEUE_FULL: 'queue-full',
    Refusal.UNDECIDED: 'no-consensus'}
"""The kind of problem for each code with which a coordinator refuses."""


class Problem(HTTPException):
    """A refusal; `more` are further members of its document."""

    def __init__(self, kind: str, detail: str, retry_s: Optional[float] = None,
                 headers: Optional[dict] = None, **more):
        """Refuse with one of KINDS; `retry_s`: when it is worth trying again [s]."""
        status, title = KINDS[kind]
        headers = dict(headers or {})
        if status in COME_BACK or retry_s is not None:
            headers['Retry-After'] = str(max(1, ceil(retry_s or 0.0)))
        if status == 401:
            headers.setdefault('WWW-Authenticate', 'Bearer')
        super().__init__(status, detail, headers)
        self.kind = kind
        self.document = {'type': f'/docs#{kind}', 'title': title, 'status': status,
                         'detail': detail, **more}
        reason = OrderReason.read(detail)
        if reason.code is not OrderReason.OTHER:
            self.document['reason_code'] = reason.code.name
        if for_operator(detail) != detail:
            self.document['operator_detail'] = reason.operator_text

    def response(self) -> Response:
        """Return the answer that says so."""
        return Response(self.body(), self.status_code, self.headers, MEDIA_TYPE)

    def answer_to(self, scope: dict) -> Response:
        """
        Return the answer to an ASGI request, in a form that its client understands.

        An EventSource gives up for good on any status but 200. One that should come back later is
        told so by a stream that ends: it returns after `retry`, drawn so that not all do at once.
        """
        if (self.status_code not in COME_BACK or scope['path'] != EVENTS_PATH
                or EVENTS_TYPE.encode() not in dict(scope['headers']).get(b'accept', b'')):
            return self.response()
        wait_ms = int(1000 * int(self.headers['Retry-After']) * random.uniform(1.0, 2.0))
        return Response(b'retry: %d\nevent: refused\ndata: %b\n\n' % (wait_ms, self.body()), 200,
                        media_type=EVENTS_TYPE)

    def body(self) -> bytes:
        """Return the document as bytes."""
        return dumps(self.document, ensure_ascii=False).encode('utf-8', 'replace')


def of_status(status: int, detail: str, headers: Optional[dict] = None) -> Problem:
    """Return the problem for an error that the web framework found by itself."""
    kind = {404: 'not-found', 405: 'wrong-method', 413: 'too-large', 415: 'wrong-media-type',
            422: 'invalid'}.get(status, 'malformed' if 400 <= status < 500 else 'fault')
    return Problem(kind, detail, headers=headers)


def of_reason(reason: str, otherwise: str, **more) -> Problem:
    """
    Return the problem for the reason with which a coordinator refuses; see `refusals`.

    otherwise: the kind for a reason without a code.
    """
    reason = reason or OrderReason.REJECTED()
    code = code_of(reason)
    kind = otherwise if code is None else OF_REFUSAL[code]
    if kind == 'invalid':
        more['errors'] = [{'where': f'body/{fault.where}'.rstrip('/'), 'detail': fault.words,
                           'operator_detail': FieldError.read(fault.words).operator_text}
                          for fault in faults_of(reason)]
    return Problem(kind, words_of(reason), RETRY_QUEUE_S if kind == 'queue-full' else None, **more)


def of_errors(errors, words: Callable[[dict], str] = lambda error: error['msg']) -> Problem:
    """
    Return the problem for a content that does not fit its schema; names each place.

    words: says what is wrong at one.
    """
    found = [{'where': '/'.join(_told(error['loc']))[:200], 'detail': words(error)[:200]}
             for error in list(errors)[:20]]
    return Problem('invalid', '; '.join(f'{one["where"]}: {one["detail"]}' for one in found[:3]),
                   errors=found)


def _told(where):
    """Return the members of a place; where a body may be of several models, one is named there."""
    return [str(part) for part in where if not str(part).startswith('Given')]
