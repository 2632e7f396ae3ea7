# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a payload device reports about the load at a place.

A report is a code, optionally followed by a colon and a load id: `no_load`, `wrong_load:P7`. It
travels as the `reason` of the device's state, and then of the robot's acknowledgment.
"""

from dataclasses import dataclass
from enum import Enum
from typing import Optional

EXPECTED_LOAD = 'loadId'
"""The parameter of a pick that holds the load id of the order. VDA 5050 uses the same name."""


class Finding(Enum):
    """The code of a report."""

    NO_LOAD = 'no_load'                # a pick failed: the place is empty
    PLACE_OCCUPIED = 'place_occupied'  # a drop failed: the place holds a load
    WRONG_LOAD = 'wrong_load'          # a pick failed: the load is not the expected one
    LOAD_READ = 'load_read'            # a pick succeeded; the robot adds this from `load_id`


@dataclass(frozen=True)
class LoadReport:
    """A finding, and the id of the load that the device found there, if it read one."""

    finding: Finding
    load_id: Optional[str] = None

    @property
    def reason(self) -> str:
        """Return the report as it is sent."""
        return self.finding.value + (f':{self.load_id}' if self.load_id else '')

    @classmethod
    def from_reason(cls, reason: str) -> Optional['LoadReport']:
        """Return the report in a reason, None if the reason is any other text."""
        code, _, load_id = reason.partition(':')
        try:
            return cls(Finding(code), load_id.strip() or None)
        except ValueError:
            return None
