# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters of the action node."""

from dataclasses import dataclass

from robot_swarm_orch.config import check_ranges, param


@dataclass(frozen=True)
class ActionParams:
    """Limits and access of the action `execute_order`."""

    goals_max: int = param(2000, 'open goals; further goals are rejected', 1, 20_000)
    accept_unsigned_goals: bool = param(
        False, 'with fleet_keys: sign orders and cancellations for any caller, with the operator '
        'key `action`. Goals cannot be signed, so enable it only where SROS2 restricts who may '
        'call; otherwise such a fleet aborts every goal')

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
