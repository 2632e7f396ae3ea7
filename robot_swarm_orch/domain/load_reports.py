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

from robot_swarm_orch.domain.action_parameters import (
    Parameters, PARAMETERS_MAX, parameters_of, why_no_value)

EXPECTED_LOAD = 'loadId'
"""The parameter of a pick that holds the load id of the order. VDA 5050 uses the same name."""


class Finding(Enum):
    """The code of a report."""

    NO_LOAD = 'no_load'                # a pick or drop failed: the place, or robot, is empty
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


def with_expected_load(parameters: Parameters, load_id: str) -> Parameters:
    """Return the parameters of a pick with its load id, if robots accept it; the order's win."""
    if len(parameters) >= PARAMETERS_MAX or why_no_value(load_id):
        return parameters
    return parameters_of({EXPECTED_LOAD: load_id, **dict(parameters)})


def reason_of_pick(load_id: str, *echoes: str) -> Optional[str]:
    """Return the report of a completed pick; a device without a reader may echo other ids."""
    reason = LoadReport(Finding.LOAD_READ, load_id.strip()).reason
    return None if load_id.strip() in ('', *echoes) or why_no_value(reason) else reason
