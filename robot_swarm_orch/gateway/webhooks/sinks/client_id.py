# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The MQTT client id of a gateway: the same after a restart, and unlike any other gateway's."""

import fcntl
from hashlib import blake2b
from itertools import count
import os
from pathlib import Path
import secrets
import socket
from typing import Optional

_DIGITS = 12


class ClientId:
    """An id from a file in `webhooks_dir`, which is locked while the id is in use."""

    def __init__(self, folder: str, name: str):
        """Take the first id of a receiver that no running gateway uses, or make one."""
        self._file: Optional[int] = None
        path = Path(folder)
        try:
            for number in count(1):
                path = Path(folder) / f'{name}.client-{number}'
                if self._lock(path):
                    break
            suffix = self._read_or_make()
        except OSError:  # a full disk must not stop order intake
            suffix = blake2b(f'{socket.gethostname()} {path.absolute()}'.encode(),
                             digest_size=_DIGITS // 2).hexdigest()
        self.text = f'orders-{name}-{suffix}'

    def _lock(self, path: Path) -> bool:
        self._file = os.open(path, os.O_RDWR | os.O_CREAT, 0o600)
        try:
            fcntl.flock(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            self.release()
        return self._file is not None

    def _read_or_make(self) -> str:
        assert self._file is not None
        suffix = os.pread(self._file, _DIGITS, 0)
        if len(suffix) < _DIGITS or not suffix.isalnum():
            suffix = secrets.token_hex(_DIGITS // 2).encode()
            os.pwrite(self._file, suffix, 0)
            os.fsync(self._file)
        return suffix.decode()

    def release(self) -> None:
        """Let the next gateway that starts use this id."""
        if self._file is not None:
            os.close(self._file)
            self._file = None
