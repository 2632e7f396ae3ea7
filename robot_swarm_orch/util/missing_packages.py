# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the pip command that installs a missing package into the running Python."""

from pathlib import Path
import sys
import sysconfig

BESIDE_THE_SYSTEM = '--user --break-system-packages'
"""
What pip wants to hear on Ubuntu 24.04 and the like, whose Python belongs to the distribution.

With `--user` nothing of the distribution's is touched, though the other flag sounds like it.
"""

MINIMUM_VERSIONS = {'aio-pika': '9.4', 'authlib': '1.9', 'nats-py': '2.9', 'paho-mqtt': '2.0',
                    'pymodbus': '3.10'}
"""As in setup.py. Without a version, pip accepts the distribution's older package as installed."""


def pip_install(packages: str) -> str:
    """Return the command that installs some packages (as pip names them) here."""
    is_own = sys.prefix != sys.base_prefix  # a virtual environment
    marker = Path(sysconfig.get_path('stdlib')) / 'EXTERNALLY-MANAGED'
    flags = '' if is_own or not marker.exists() else f' {BESIDE_THE_SYSTEM}'
    wanted = ' '.join(f'"{name}>={MINIMUM_VERSIONS[name]}"' if name in MINIMUM_VERSIONS else name
                      for name in packages.split())
    return f'python3 -m pip install {wanted}{flags}'
