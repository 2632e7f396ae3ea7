# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds one kind of event in the log file of a running process."""

import json
from pathlib import Path
from typing import List


class LogWatch:
    """Follows a log in text or JSON format; see `telemetry/event_log.py`."""

    def __init__(self, path: Path, event: str):
        """Start at the beginning of a file, which need not exist yet."""
        self._path, self._event = path, event
        self._offset, self._last = 0, ''

    def new_reasons(self) -> List[str]:
        """Return the `reason` of each new event, unless it repeats the one before."""
        try:
            with open(self._path, 'rb') as log:
                log.seek(self._offset)
                data = log.read()
        except OSError:
            return []
        whole = data[:data.rfind(b'\n') + 1]
        self._offset += len(whole)
        reasons = []
        for line in whole.decode(errors='replace').split('\n'):
            reason = self._reason_in(line) if self._event in line else ''
            if reason and reason != self._last:
                self._last = reason
                reasons.append(reason)
        return reasons

    def _reason_in(self, line: str) -> str:
        try:
            fields = json.loads(line)
            return str(fields['reason']) if fields['event'] == self._event else ''
        except (KeyError, TypeError, ValueError):
            return line.partition(f']: {self._event} reason=')[2]
