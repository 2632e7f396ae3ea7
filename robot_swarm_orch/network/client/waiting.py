# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Determine from robot reports which robots are waiting for others or for a clear route."""

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.types import Reason, Report

_WAITS = frozenset((Reason.AUTHORITY, Reason.PEER, Reason.SCAN, Reason.DETECTION))


def is_waiting(report: Report) -> bool:
    """Return whether a robot stands on its way and is not let on; it does so at `held[0]`."""
    return (bool(report.held) and report.goal >= 0 and abs(report.speed_mps) < STILL_MPS
            and report.safety in _WAITS)
