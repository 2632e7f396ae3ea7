# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Install packages into the environment that runs this file: `fast_install.py PIP_ARGUMENT ...`.

uv downloads and unpacks in parallel, several times faster than pip, but ignores pip's settings. So
pip does the work if it is configured for another index or a proxy, and whenever uv fails.
"""

import ast
import os
from pathlib import Path
import subprocess
import sys
from typing import Dict, List

PIP = [sys.executable, '-m', 'pip']
PIP_INSTALL = [*PIP, 'install', '--no-input', '--no-compile', '--no-user',
               '--disable-pip-version-check', '--progress-bar', 'off']
NEED_PIP = {'index-url', 'no-index', 'proxy', 'client-cert'}
TOOL_PINS = Path(__file__).resolve().parents[1] / 'requirements' / 'build.txt'


def pip_settings() -> Dict[str, str]:
    """Return pip's settings by name; those from environment variables take precedence."""
    lines = subprocess.check_output([*PIP, 'config', 'list'], text=True).splitlines()
    pairs = [line.split('=', 1) for line in sorted(lines, reverse=True) if '=' in line]
    return {key.rpartition('.')[2]: ast.literal_eval(value) for key, value in pairs}


def install_with_uv(arguments: List[str]) -> bool:
    """Install uv if needed, and then the packages; return whether that worked."""
    settings, uv = pip_settings(), Path(sys.executable).with_name('uv')
    if NEED_PIP & settings.keys():
        return False
    if not uv.exists() and subprocess.call(
            [*PIP_INSTALL, '--quiet', '--only-binary', 'uv', '-c', str(TOOL_PINS), 'uv']):
        return False
    certificates = {'SSL_CERT_FILE': settings['cert']} if 'cert' in settings else {}
    try:  # uv splits the path of constraints at spaces, so it gets a relative one
        return subprocess.call(
            [str(uv), 'pip', 'install', '--python', sys.executable, '--build-constraints',
             TOOL_PINS.name, *arguments],
            cwd=TOOL_PINS.parent, env={**os.environ, **certificates}) == 0
    except OSError:  # its own installation was interrupted
        return False


def main(arguments: List[str]) -> int:
    """Install the packages, and return the exit status. Paths must be absolute."""
    return 0 if install_with_uv(arguments) else subprocess.call([*PIP_INSTALL, *arguments])


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
