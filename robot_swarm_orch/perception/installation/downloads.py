# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gets the files of a catalog entry from their publisher or from a folder, and checks them."""

from hashlib import sha256
from http.client import HTTPException
import os
from pathlib import Path
from typing import Callable, IO, Optional
from urllib.request import urlopen

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.installation.catalog import Download, HUGGING_FACE
from robot_swarm_orch.util.error_messages import file_errors

Progress = Callable[[str, int, int], None]
"""Is told what is being done, how much of it is done, and how much there is."""

_PATIENCE_S, _CHUNK = 120.0, 1 << 20


def obtain(file: Download, folder: Optional[Path], progress: Progress) -> bytes:
    """Return a file, from a folder if one is given; ConfigError unless it has the pinned hash."""
    if folder is not None:
        where = str(folder / file.name)
        with file_errors(f'cannot read {where}, which is to be a copy of {file.url}'):
            with open(where, 'rb') as source:
                data = _read(source, file, progress)
    else:
        mirror = os.environ.get('HF_ENDPOINT', HUGGING_FACE).rstrip('/')
        where = file.url.replace(HUGGING_FACE, mirror, 1)
        try:
            with urlopen(where, timeout=_PATIENCE_S) as answer:
                data = _read(answer, file, progress)
        except (HTTPException, OSError, ValueError) as error:
            raise ConfigError(f'cannot download {where}: {error}. Without internet, copy the file '
                              'into a folder, and name that with --from') from error
    found = sha256(data).hexdigest()
    check(found == file.sha256 or len(data) >= file.size,
          f'{where} is incomplete: got {len(data):,} of {file.size:,} bytes. '
          + ('Check the connection, and run the command again' if folder is None
             else f'Download {file.url} again'))
    check(found == file.sha256,
          f'{where} is not the published file: its SHA-256 is {found}, not {file.sha256}. '
          f'Download {file.url} again, or install another file with `swarm model add`')
    return data


def _read(source: IO[bytes], file: Download, progress: Progress) -> bytes:
    data = bytearray()
    while len(data) <= file.size and (chunk := source.read(_CHUNK)):
        data += chunk
        progress(file.name, min(len(data), file.size), file.size)
    return bytes(data)
