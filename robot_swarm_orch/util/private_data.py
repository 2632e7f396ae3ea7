# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps stored data from the other users of a machine. Its owner and its group keep access."""

from contextlib import suppress
import os
from pathlib import Path
import stat


def close_to_others(path: Path) -> None:
    """Remove the permissions of other users, where the path exists and that is allowed."""
    with suppress(OSError):
        mode = stat.S_IMODE(path.stat().st_mode)
        if mode & stat.S_IRWXO:
            path.chmod(mode & ~stat.S_IRWXO)


def close_data_dir(folder: Path) -> None:
    """Make a node's data_dir, and close it to others unless it serves them too."""
    with suppress(OSError):  # whoever writes there reports a failure
        folder.mkdir(0o770, parents=True, exist_ok=True)
        if not is_shared(folder.resolve()):
            close_to_others(folder)


def is_shared(folder: Path) -> bool:
    """Return whether all may write to a folder, it holds the home, or it is one like /var/lib."""
    home = Path(os.path.expanduser('~')).resolve()
    return (str(folder.parent) in ('/', '/usr', '/var') or home.is_relative_to(folder)
            or bool(folder.stat().st_mode & stat.S_IWOTH))
