# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The permissions that a file with a secret may have."""

import grp
import os
from pathlib import Path
import stat

from robot_swarm_orch.errors import ConfigError


def is_private(path: Path) -> bool:
    """
    Return whether only the owner of a file has access to it, or a group that root chose.

    Root may let a service read a secret through its group, as Kubernetes does with `fsGroup`:
    root:GROUP with mode 0640 or 0440. The group root is what a file has when nobody chose one.
    """
    found = path.stat()
    forbidden = stat.S_IRWXG | stat.S_IRWXO
    if found.st_uid == 0 and found.st_gid != 0:
        forbidden &= ~stat.S_IRGRP
    return not found.st_mode & forbidden


def how_to_protect(path: Path) -> str:
    """Return the command after which this process can read a secret, and other users cannot."""
    if os.geteuid() in (0, path.stat().st_uid):
        return f'chmod 600 {path}'
    try:
        group = grp.getgrgid(os.getegid()).gr_name
    except KeyError:  # as in a container
        group = str(os.getegid())
    return f'sudo chown root:{group} {path} && sudo chmod 640 {path}'


def check_readable(path: Path, what: str) -> None:
    """Raise ConfigError for a secret that is closed to this process, as root's 0600 is."""
    if os.path.exists(path) and not os.access(path, os.R_OK):
        raise ConfigError(f'this process may not read {what} {path}: {how_to_protect(path)}')
