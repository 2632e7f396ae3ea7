# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Imports the code of an earlier release from Git, beside that of this one."""

from importlib import import_module
from pathlib import Path
import subprocess
import sys
from types import SimpleNamespace

import pytest

PACKAGE = 'robot_swarm_orch'


def check_out(commit, folder):
    """Write the package of an earlier commit into a folder."""
    archive = subprocess.run(['git', 'archive', commit, PACKAGE], capture_output=True,
                             cwd=Path(__file__).resolve().parents[3])
    if archive.returncode:
        pytest.skip(f'the Git history lacks {commit}')
    subprocess.run(['tar', '-x', '-C', str(folder)], input=archive.stdout, check=True)


def release_of(commit, folder, **modules):
    """Return modules of an earlier commit; they share only the generated messages with ours."""
    check_out(commit, folder)

    def take_out():
        return {name: sys.modules.pop(name) for name in list(sys.modules)
                if name.split('.')[0] == PACKAGE
                and name.split('.')[1:2] not in (['msg'], ['srv'], ['action'])}
    ours, finders = take_out(), sys.meta_path[:]
    sys.meta_path[:] = [one for one in finders if not type(one).__module__.startswith(PACKAGE)]
    sys.path.insert(0, str(folder))
    try:
        found = {key: import_module(f'{PACKAGE}.{name}') for key, name in modules.items()}
    finally:
        sys.path.remove(str(folder))
        take_out()
        sys.modules.update(ours)
        sys.meta_path[:] = finders
    assert all(str(folder) in module.__file__ for module in found.values())
    return SimpleNamespace(**found)
