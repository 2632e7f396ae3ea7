# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Small real file systems: a tmpfs each, in a mount namespace that ends with the test."""

import errno
import os
from pathlib import Path
import shutil
import subprocess
from typing import List, Sequence

import pytest

_MOUNT = ('size=$1; shift; for one; do mount -t tmpfs -o size=$size none "$one" || exit; done; '
          'echo mounted; exec cat')


class SmallDisks:
    """File systems on some folders, seen only by processes that enter their namespace."""

    def __init__(self, folders: Sequence[Path], size_mib: int):
        """Mount them; skip the test where this user may not."""
        if not (shutil.which('unshare') and shutil.which('nsenter')):
            pytest.skip('no private tmpfs: unshare or nsenter (util-linux) is missing')
        for folder in folders:
            folder.mkdir(parents=True)
        as_root = ['--map-root-user'] if os.geteuid() else []
        self._holder = subprocess.Popen(
            ['unshare', *as_root, '--mount', 'sh', '-c', _MOUNT, 'sh', f'{size_mib}m', *folders],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        answer = self._holder.stdout.readline().strip()
        if answer != 'mounted':
            self.close()
            pytest.skip(f'no private tmpfs: {answer}')

    def inside(self, command: Sequence[str]) -> List[str]:
        """Return a command that runs where the file systems are mounted."""
        as_root = ['--user', '--preserve-credentials'] if os.geteuid() else []
        return ['nsenter', f'--target={self._holder.pid}', *as_root, '--mount', '--', *command]

    def path(self, folder: Path) -> Path:
        """Return how this process reaches a mounted folder; the path must not be resolved."""
        return Path(f'/proc/{self._holder.pid}/root{folder}')

    def close(self) -> None:
        """End the namespace, which frees the memory of its file systems."""
        self._holder.communicate()


def fill(folder: Path, leave_bytes: int = 0) -> None:
    """Take all free space of a small file system, except for some bytes."""
    with open(folder / 'filler', 'ab', buffering=0) as file:
        try:
            while True:
                file.write(bytes(1 << 20))
        except OSError as error:
            assert error.errno == errno.ENOSPC
        if leave_bytes:
            file.truncate(file.tell() - leave_bytes)


def free(folder: Path) -> None:
    """Give back what `fill` took."""
    (folder / 'filler').unlink()
