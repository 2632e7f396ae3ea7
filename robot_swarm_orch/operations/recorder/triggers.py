# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides which stops are unusual enough to be recorded."""

from math import inf
from typing import Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.types import LOAD_UNKNOWN, Reason, Safety

ERROR, HALTED = 'error', 'halted'
"""Causes besides the limiter's reasons: the robot reports an error, or its tick has raised."""

# How long a stop for a reason is normal [s]; any other reason is unusual at once.
_USUAL_S = {
    Reason.NONE: inf, Reason.PAYLOAD: inf, Reason.FIRST_ORDER: inf, Reason.AUTHORITY: 25.0,
    Reason.JOINING: 25.0, Reason.PEER: 10.0, Reason.SCAN: 1.0, Reason.DETECTION: 1.0}
# A robot that has just started waits for its sensors and its lease [s].
_START_S = 25.0


class StopTrigger:
    """Watches the decisions of one robot."""

    def __init__(self) -> None:
        """Start with a robot that has not been allowed to drive yet."""
        self._reason: Optional[Reason] = None
        self._due_s, self._least_s = inf, _START_S
        self._errors: Tuple[str, ...] = ()

    def cause(self, now_s: float, safety: Safety, outputs: Outputs) -> Optional[str]:
        """Return the cause of a stop, in the one tick in which it becomes unusual."""
        reason = safety.reason if abs(outputs.motion.speed_mps) < STILL_MPS else Reason.NONE
        if reason is not self._reason:
            if not safety.stopped:
                self._least_s = 0.0
            self._reason = reason
            self._due_s = now_s + max(self._least_s, _USUAL_S.get(reason, 0.0))
        if now_s >= self._due_s:
            self._due_s = inf
            return reason.name.lower()
        if outputs.report is not None and outputs.report.errors != self._errors:
            known, self._errors = (*self._errors, LOAD_UNKNOWN), outputs.report.errors
            if set(outputs.report.faults).difference(known):
                return ERROR
        return None
