# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
The requirements that pip installs to run and to build the package.

Python packages and their minimum versions are in robot_swarm_orch/util/dependencies.py. The ROS
wheels and the build tools are pinned in requirements/. This module is also the build backend named
in pyproject.toml (PEP 517): that of setuptools, with its own build requirements.
"""

import os
from pathlib import Path
import platform
import runpy
from typing import Dict, List

from setuptools.build_meta import (  # noqa: F401
    build_sdist, build_wheel, get_requires_for_build_sdist, prepare_metadata_for_build_wheel)

ROOT = Path(__file__).resolve().parent
ROS_DISTROS = ('jazzy', 'kilted')
_table = runpy.run_path(str(ROOT / 'robot_swarm_orch' / 'util' / 'dependencies.py'))
# Extras can only add packages, so the environment variable SWARM_PROFILE selects the smaller set.
PROFILES = {'full': _table['FULL'], 'robot': _table['ROBOT']}


def ros_distro() -> str:
    """Return the ROS distribution whose wheels are used: as chosen, else as sourced."""
    chosen = os.environ.get('SWARM_ROS_DISTRO')
    if chosen and chosen not in ROS_DISTROS:
        raise SystemExit(f'error: SWARM_ROS_DISTRO={chosen}: must be one of '
                         f'{", ".join(ROS_DISTROS)}')
    sourced = os.environ.get('ROS_DISTRO')
    return chosen or (sourced if sourced in ROS_DISTROS else ROS_DISTROS[0])


def to_run() -> List[str]:
    """Return the Python packages of the selected profile, from the oldest tested version on."""
    profile = os.environ.get('SWARM_PROFILE') or 'full'
    if profile not in PROFILES:
        raise SystemExit(f'error: SWARM_PROFILE={profile}: must be full or robot')
    return [one.requirement for one in _table['needed_for'](*PROFILES[profile])]


def extras() -> Dict[str, List[str]]:
    """Return the Python packages of each optional feature."""
    return {feature: [one.requirement for one in _table['needed_for'](feature)]
            for feature in _table['extras']()}


def ros_to_run() -> List[str]:
    """Return the wheels of ROS 2 itself; later patches of the same distribution will do."""
    return [line.replace('==', '~=') for line in pinned(
        f'ros-{ros_distro()}.txt', 'Used by the package')]


def get_requires_for_build_wheel(config_settings=None) -> List[str]:
    """Return what generates and compiles the messages."""
    if platform.machine() != 'x86_64':
        raise SystemExit(
            'error: pip builds with the ROS 2 wheels, which exist only for x86-64, and this '
            f'machine is {platform.machine()}: build with colcon (docs/installation.md#arm)')
    ros = f'ros-{ros_distro()}.txt'
    python = pinned('python.txt', 'Used to build')
    return [*pinned(ros, 'Used by the package'), *pinned(ros, 'Used to build'),
            *(line for line in python if not line.startswith('colcon'))]


def pinned(file: str, heading: str) -> List[str]:
    """Return the lines below a heading of a file of requirements, up to a comment or a gap."""
    lines = (ROOT / 'requirements' / file).read_text(encoding='utf-8').splitlines()
    first, = (number for number, line in enumerate(lines, 1) if line.startswith(f'# {heading}'))
    last = next((number for number, line in enumerate(lines[first:], first)
                 if not line or line.startswith('#')), len(lines))
    return lines[first:last]
