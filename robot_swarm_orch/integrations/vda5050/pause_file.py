# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps across restarts whether the fleet has paused a vehicle (`pause.py`)."""

from contextlib import suppress
from pathlib import Path
from typing import Optional

_OURS, _NOT_OURS = b'paused by the fleet\n', b'not paused by the fleet\n'


class PauseFile:
    """It is never synced, so it does not delay a stop. A damaged one leaves a vehicle paused."""

    def __init__(self, path: Path):
        """Read the file; `is_ours` is None if there is none."""
        self._path = path
        try:
            self.is_ours: Optional[bool] = path.read_bytes() == _OURS
        except OSError as error:
            self.is_ours = None if isinstance(error, FileNotFoundError) else False

    def keep(self, is_ours: Optional[bool]) -> None:
        """Write a change; the journal beside it reports a disk that fails."""
        if is_ours is not None and is_ours != self.is_ours:
            with suppress(OSError):
                self._path.write_bytes(_OURS if is_ours else _NOT_OURS)
                self.is_ours = is_ours
