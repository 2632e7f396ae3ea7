# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps a node's upkeep facts current. A thread measures, so that a hung disk delays no tick."""

from dataclasses import replace
from math import inf
from pathlib import Path
from threading import Thread
import time
from typing import Any, List, Mapping, Optional, Sequence, Set, Tuple

from robot_swarm_orch.operations.upkeep.facts import Expiry, Facts, FLEET_KEY
from robot_swarm_orch.operations.upkeep.finding import Finding
from robot_swarm_orch.operations.upkeep.findings import check
from robot_swarm_orch.operations.upkeep.probe import Probe
from robot_swarm_orch.operations.upkeep.survey import Sighting, Survey
from robot_swarm_orch.util.installation import find_installation

MEASURE_S = 30.0
_OUTDATED_MAX = 16


class UpkeepWatch:
    """The upkeep of one process. `findings`: what the last `judge` found; any thread may read."""

    def __init__(self, data_dir: str, certificates: Mapping[str, object]):
        """Measure nothing yet. certificates: the settings that name them."""
        self._probe = Probe(find_installation(), Path(data_dir) if data_dir else None)
        self._certificates = certificates
        self._measured = Facts(self._probe.machine, time.time())
        self._thread: Optional[Thread] = None
        self._started_s, self._due_s = time.monotonic(), -inf
        self._serial: Optional[int] = None
        self._serial_since_s = self._started_s
        self._suspected: Set[str] = set()  # of an old roster, in the last period
        self._outdated: Tuple[str, ...] = ()  # and in the one before
        self.findings: Sequence[Finding] = ()

    def facts(self, guard: Any) -> Facts:
        """Return the facts, with those of the process's keys; start measuring when that is due."""
        now_s = time.monotonic()
        if now_s >= self._due_s and not (self._thread and self._thread.is_alive()):
            self._due_s = now_s + MEASURE_S
            self._thread = Thread(target=self._measure, name='upkeep', daemon=True)
            self._thread.start()
            if guard is not None:
                self._note_outdated(guard.files.ring)
        facts = replace(self._measured, time_s=time.time(), running_s=now_s - self._started_s)
        if guard is None:
            return facts
        ring = guard.files.ring
        if ring.roster.number != self._serial:
            self._serial, self._serial_since_s = ring.roster.number, now_s
        return replace(facts, expiries=(*facts.expiries, *key_expiries(ring)),
                       roster_serial=self._serial, roster_held_s=now_s - self._serial_since_s,
                       outdated=self._outdated)

    def _note_outdated(self, ring: Any) -> None:
        seen, ring.outdated = ring.outdated, set()
        self._outdated = tuple(sorted(seen & self._suspected))[:_OUTDATED_MAX]
        self._suspected = seen

    def _measure(self) -> None:
        self._measured = self._probe.measure(time.monotonic() - self._started_s,
                                             self._certificates)

    def judge(self, facts: Facts) -> List[Finding]:
        """Check this process's facts; return the findings that are new."""
        known: Set[Tuple[str, bool]] = {(one.title, one.is_critical) for one in self.findings}
        self.findings = check(Survey((Sighting(facts),)))
        return [one for one in self.findings if (one.title, one.is_critical) not in known]


def key_expiries(ring: Any) -> List[Expiry]:
    """Return when the first of a keyring's own keys ends, if any does."""
    end_s = ring.ends_s()
    if end_s == inf:
        return []
    own = {secret.id for secret in ring.own}
    return [next(Expiry(FLEET_KEY, member.name, end_s) for member in ring.roster.members
                 if member.id in own and member.until_s == end_s)]


def samples_of(findings: Sequence[Finding]) -> List[Tuple[str, Tuple[str, ...], float]]:
    """Return (metric, label values, value) of findings, for Prometheus."""
    return [('upkeep_finding', (one.kind, one.machine, one.title, one.remedy),
             2.0 if one.is_critical else 1.0) for one in findings]
