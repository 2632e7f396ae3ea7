# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The errors of the Python client.

ClientError
    Rejected            the fleet refused the request; repeating it does not help
        OrderIdReused   another order has this id
    OrderNotFound       the fleet does not know this order id
    NotAuthorized       the token or key is missing, invalid or of the wrong role
    Unavailable         no answer despite retries; the request may have taken effect
        Overloaded      the order queue or a rate limit stayed full
    WaitTimeout         the order has not ended yet
    EventsLost          the fleet no longer stores the next events
"""

from typing import Optional, Sequence, Tuple

from robot_swarm_orch.domain.error_codes import code_of, Fault, faults_of, Refusal, words_of
from robot_swarm_orch.domain.orders import OrderStatus
from robot_swarm_orch.errors import SwarmError


class ClientError(SwarmError):
    """Base class of the errors that `Client` and `AsyncClient` raise."""


class Rejected(ClientError):
    """The fleet refused an order or command and changed nothing. Repeating it does not help."""

    code: Optional[Refusal]  # None: the order's state does not allow the command
    faults: Tuple[Fault, ...]  # each error, with the field of the order if it is known

    def __init__(self, text: str, code: Optional[Refusal] = None, faults: Sequence[Fault] = ()):
        """Keep the error code and the individual errors."""
        super().__init__(text)
        self.code, self.faults = code, tuple(faults) or (Fault(text),)


class OrderIdReused(Rejected):
    """An order with this id and different contents exists. Give a new order a new id."""


class OrderNotFound(ClientError):
    """The fleet has no order with this id: it was never accepted, or ended weeks ago."""


class NotAuthorized(ClientError):
    """The API token or fleet key is missing, invalid or expired, or its role is too low."""


class Unavailable(ClientError):
    """
    No answer within `retry_s`. The request may have taken effect, and it is safe to repeat it.

    An order must be repeated with the same id.
    """


class Overloaded(Unavailable):
    """The order queue or a rate limit stayed full for `retry_s`. Repeat the request later."""


class WaitTimeout(ClientError, TimeoutError):
    """The order did not end in time. It continues: wait again, or cancel it."""

    status: Optional[OrderStatus]  # the last known status; None if the fleet never answered

    def __init__(self, text: str, status: Optional[OrderStatus] = None):
        """Keep the last known status."""
        super().__init__(text)
        self.status = status


class EventsLost(ClientError):
    """The next events are no longer stored. Query your open orders, then follow from `resume`."""

    resume: str  # the cursor behind the missing events

    def __init__(self, text: str, resume: str = ''):
        """Keep the cursor to continue from."""
        super().__init__(text)
        self.resume = resume


def rejection(reason: str) -> Rejected:
    """Return the error for the reason with which a coordinator refuses."""
    code = code_of(reason)
    kind = OrderIdReused if code is Refusal.ID_REUSED else Rejected
    return kind(words_of(reason), code, faults_of(reason))


def not_found(order_id: str) -> OrderNotFound:
    """Return the error for an unknown order."""
    return OrderNotFound(f'there is no order {order_id[:80]!r}: check the id and the site, or '
                         'submit the order')
