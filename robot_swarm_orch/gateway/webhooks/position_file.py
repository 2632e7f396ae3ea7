# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A receiver's position in the fleet's log, kept on disk."""

import errno
import json
import os
from pathlib import Path
from typing import NamedTuple, Optional

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.atomic_files import locked

_FULL = errno.ENOSPC, errno.EDQUOT
_SIZE = 256  # always the same, and within one sector: an overwrite needs no space and is atomic


class Position(NamedTuple):
    """
    The log entry up to which everything is delivered.

    group: id of the coordinators that write the log, 0 if unknown. last_id: the last delivered
    event of the next entry, '' for none.
    """

    group: int
    after: int
    last_id: str = ''


class PositionFile:
    """The file of one receiver; it is complete or absent. Any thread may write."""

    def __init__(self, folder: str, name: str):
        """Use a folder, which is made; ConfigError if it cannot be, except on a full disk."""
        self._path = Path(folder) / f'{name}.json'
        self._written = 0
        try:
            self._path.parent.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            if error.errno not in _FULL:
                raise ConfigError(
                    f'cannot create webhooks_dir {folder}: {error.strerror}') from error

    def read(self) -> Optional[Position]:
        """Return the place, None for a receiver that is new; raise ConfigError."""
        try:
            content = json.loads(self._path.read_bytes())
            return Position(int(content['group'], 16), int(content['after']),
                            str(content.get('last_id', '')))
        except FileNotFoundError:
            return None
        except OSError as error:
            raise ConfigError(f'webhooks_dir: {self._path}: {error.strerror}') from error
        except (ValueError, KeyError, TypeError) as error:
            raise ConfigError(
                f'webhooks_dir: {self._path} is corrupt: delete it, and the receiver gets new '
                'events from then on') from error

    def write(self, place: Position, number: int = 0) -> None:
        """
        Store a place; OSError if the disk refuses.

        number: grows with each call, so that a write that was overtaken changes nothing.
        """
        data = json.dumps({'group': f'{place.group:x}', 'after': place.after,
                           'last_id': place.last_id}).ljust(_SIZE).encode()
        self._path.parent.mkdir(parents=True, exist_ok=True)
        with locked(self._path.parent) as folder:
            if number >= self._written:
                self._replace(data)
                self._written = number
                os.fsync(folder)

    def _replace(self, data: bytes) -> None:
        """Replace the file; on a full disk overwrite it in place."""
        new = self._path.with_suffix('.new')
        try:
            _store(new, 'wb', data)
            os.replace(new, self._path)
        except OSError as error:
            new.unlink(missing_ok=True)
            if error.errno not in _FULL or not self._path.exists():
                raise
            _store(self._path, 'r+b', data)


def _store(path: Path, mode: str, data: bytes) -> None:
    with open(path, mode) as file:
        file.write(data)
        file.flush()
        os.fsync(file.fileno())
