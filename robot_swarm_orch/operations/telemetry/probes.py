# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Liveness and readiness probes of a process.

Its loop says once a second how it is; a thread of the exporter passes that on. So a process whose
loop hangs does not live, though its threads go on answering.
"""

from http import HTTPStatus
from typing import Dict, Optional, Tuple

LIVE, READY = '/health/live', '/health/ready'
HANGS_S = 10.0
"""Who has said nothing for this long hangs: no tick and no write of a log takes so long."""


class Standing:
    """How a process is, as its loop said last."""

    def __init__(self) -> None:
        """Begin as who has yet to start."""
        self._said: Optional[Tuple[float, str]] = None

    def say(self, now_s: float, lacks: str) -> None:
        """Take the word of the loop; `lacks`: why others can't count on it, '' if they can."""
        self._said = now_s, lacks  # one assignment, since another thread reads it

    def answers(self, now_s: float) -> Dict[str, Tuple[HTTPStatus, str]]:
        """Return (status, words) for each path that a probe may ask for."""
        said_s, lacks = self._said or (None, '')
        hangs = ('starting' if said_s is None else '' if now_s - said_s <= HANGS_S
                 else f'the main loop has not responded for {now_s - said_s:.0f} s')
        return {path: (HTTPStatus.SERVICE_UNAVAILABLE, why) if why else (HTTPStatus.OK, fine)
                for path, why, fine in ((LIVE, hangs, 'alive'), (READY, hangs or lacks, 'ready'))}
