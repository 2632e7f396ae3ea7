# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reports the exceptions that a coordinator has contained: log event, crash report and alert."""

from functools import partial
from typing import Dict

from robot_swarm_orch.coordinator.containment import Containment, Failure
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.operations.telemetry.event_log import ERROR

_REPORT_PERIOD_S = 60.0  # the same source line gets no second crash report sooner


class InternalErrors:
    """Turns containment on for a node."""

    def __init__(self, host: Host, node_id: str, containment: Containment):
        """Take the failures of a replica from now on."""
        self._host, self._node_id, self._containment = host, node_id, containment
        self._due_s: Dict[str, float] = {}  # by `Failure.cause`
        self._paths: Dict[str, str] = {}
        containment.on_failure = self._report

    def _report(self, failure: Failure, error: Exception) -> None:
        if failure.at_s < self._due_s.get(failure.cause, failure.at_s):
            return
        self._due_s[failure.cause] = failure.at_s + _REPORT_PERIOD_S
        self._host.event_log.event('internal_error', ERROR, reason=f'{failure.text}: {error!r}')
        if self._host.aftermath is not None:
            self._host.aftermath.faulted(error, partial(self._paths.__setitem__, failure.cause))

    def texts(self) -> Dict[str, str]:
        """Return each part's recent failure with its crash report, once that is written."""
        return {one.part: f'{one.text}; see {self._paths.get(one.cause) or "the log"} on '
                          f'{self._node_id}' for one in self._containment.failures}
