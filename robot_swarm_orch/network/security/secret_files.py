# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The permissions that a file with a secret may have."""

from pathlib import Path
import stat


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
