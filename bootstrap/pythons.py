# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Finds Python interpreters that can make virtual environments and compile the messages."""

import os
from pathlib import Path
import shutil
import subprocess
from typing import Optional, Sequence, Tuple

from bootstrap.steps import run_steps, SetupError, Step

Version = Tuple[int, int]
# By preference; the first is that of .python-version. ROS 2 and ONNX Runtime have no wheels for
# 3.15, and robots with Jazzy have Ubuntu 24.04's 3.12.
PYTHON_VERSIONS = ((3, 14), (3, 13), (3, 12))
PYTHON_RANGE = 'Python %d.%d to %d.%d' % (*min(PYTHON_VERSIONS), *max(PYTHON_VERSIONS))
CAN_BUILD = """
import ensurepip, os, sys, sysconfig, venv
headers = os.path.join(sysconfig.get_path('include'), 'Python.h')
sys.exit(not (sys.version_info[:2] in {versions} and os.path.isfile(headers)))
"""


def able_to_build(name: str, versions: Sequence[Version] = PYTHON_VERSIONS) -> Optional[str]:
    """Return the path of the program `name` if it is such a Python, of one of the versions."""
    path = shutil.which(name)
    # A shim of a version manager may lie on the path and still start nothing.
    if path and subprocess.call([path, '-c', CAN_BUILD.format(versions=versions)],
                                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) == 0:
        return path
    return None


def find(version: Version) -> Optional[str]:
    """Return a Python of a version that can build, from the path or from pyenv."""
    number = '%d.%d' % version
    name = f'python{number}'
    pyenv = Path(os.environ.get('PYENV_ROOT') or Path.home() / '.pyenv')
    candidates = (name, *sorted(pyenv.glob(f'versions/{number}.*/bin/{name}')))
    return next(filter(None, (able_to_build(str(one), [version]) for one in candidates)), None)


def find_or_install(version: Version, folder: Path) -> str:
    """Return a Python from the path or from pyenv; else install conda-forge's below `folder`."""
    number = '%d.%d' % version
    name = f'python{number}'
    installed = folder / name / 'bin' / name
    if path := find(version) or able_to_build(str(installed), [version]):
        return path
    if not shutil.which('micromamba'):
        raise SetupError(f'Python {number} with venv and headers was not found on the path or in '
                         'pyenv: install it, or install micromamba, which can download it')
    shutil.rmtree(folder / name, ignore_errors=True)
    folder.mkdir(parents=True, exist_ok=True)
    run_steps([Step(f'Python {number}', [
        'micromamba', 'create', '--yes', '--quiet', '--override-channels', '--channel',
        'conda-forge', '--prefix', str(folder / name), f'python={number}'],
        folder / f'{name}.log', dict(os.environ))])
    return str(installed)
