# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The result of a server's last backup, which `swarm backup` leaves for the upkeep check."""

from dataclasses import asdict, dataclass
import json
import os
from pathlib import Path
from typing import Optional

from robot_swarm_orch.util.atomic_files import write_whole

FILE_NAME, VERSION = 'last_backup.json', 1


@dataclass(frozen=True)
class BackupStatus:
    """The last archive that passed its check, and why a later attempt failed."""

    time_s: Optional[float] = None
    archive: Optional[str] = None
    size_bytes: Optional[int] = None
    failure: Optional[str] = None


def status_folder(gateway_data: Optional[Path], state_dir: Path) -> Path:
    """Return where a server keeps the status: with its gateway's data, if it has any."""
    return gateway_data if gateway_data and os.path.isdir(gateway_data) else state_dir


def read_status(folder: Path) -> BackupStatus:
    """Return the status in a `status_folder`."""
    try:
        content = json.loads((folder / FILE_NAME).read_bytes())
        if content['version'] != VERSION:
            raise ValueError('it is from another release')
        return BackupStatus(**content['status'])
    except FileNotFoundError:
        return BackupStatus()
    except (OSError, ValueError, KeyError, TypeError) as error:
        return BackupStatus(failure=f'cannot read {folder / FILE_NAME}: {error}')


def write_status(folder: Path, status: BackupStatus) -> Path:
    """Store the status, and return its file; raises OSError."""
    path = folder / FILE_NAME
    write_whole(path, json.dumps({'version': VERSION, 'status': asdict(status)}).encode())
    return path
