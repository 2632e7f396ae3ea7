# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a robot gives as the reason of its answer to a command.

It is a token of the protocol, such as `seen` or `wrong_load:P7`, or the free text of a device. The
log stores it as it was sent.
"""

from enum import Enum
from typing import Optional

from robot_swarm_orch.domain.load_reports import LoadReport
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason, Reason


class AckCode(Enum):
    """The tokens that the coordinator acts on."""

    SEEN = 'seen'              # the robot has passed this command, and forgotten its outcome
    CANCELLED = 'cancelled'
    NO_PAYLOAD = 'no_payload'  # its payload device does not respond
    EXPIRED = 'expired'
    STALE_TERM = 'stale_term'
    WRONG_BOOT = 'wrong_boot'
    BUSY = 'busy'
    HELD = 'held back by a stop or pause'  # the action never began, and may be sent anew


ASKS_AGAIN = frozenset((AckCode.EXPIRED, AckCode.STALE_TERM, AckCode.WRONG_BOOT, AckCode.BUSY))
"""The codes with which a robot rejects one copy of a command, not the command."""

_CODES = {code.value: code for code in AckCode}


class AckReason(str):
    """The reason of an answer, decoded: it has a `code`, a `load_report`, or neither."""

    __slots__ = ('code', 'load_report')
    code: Optional[AckCode]
    load_report: Optional[LoadReport]

    def __new__(cls, text: str = '') -> 'AckReason':
        """Decode what a robot has sent."""
        reason = super().__new__(cls, text)
        reason.code, reason.load_report = _CODES.get(text), LoadReport.from_reason(text)
        return reason

    def __reduce__(self) -> tuple:
        """Copy and pickle the text only."""
        return str, (str(self),)

    def for_order(self) -> Reason:
        """Return it as the reason of an order. A device's text stays text, whatever it says."""
        return OrderReason.CANCELLED() if self.code is AckCode.CANCELLED else as_reason(str(self))
