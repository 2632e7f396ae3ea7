# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The environment in which a package installed by pip finds ROS 2 and its own messages."""

import os
from pathlib import Path
from typing import Dict, List, Mapping, Optional

PACKAGE = 'robot_swarm_orch'
PACKAGES = Path(__file__).absolute().parents[2]
DEMO_DOMAIN = 77
_OF_OTHERS = ('PYTHONPATH', 'LD_LIBRARY_PATH', 'ROS_DISTRO', 'RMW_IMPLEMENTATION')


def surroundings(now: Mapping[str, str], packages: Path) -> Optional[Dict[str, str]]:
    """
    Return the environment to start in; None if it is the one that there is.

    packages: the folder that this package was installed into.
    """
    prefix = packages.parents[2]
    prefixes = _entries(now, 'AMENT_PREFIX_PATH')
    if not (prefix / 'lib' / f'lib{PACKAGE}__rosidl_generator_c.so').is_file():
        return None  # run from a checkout
    if not has_wheels(packages):
        if str(prefix) in prefixes:
            return None
        return {**now, 'AMENT_PREFIX_PATH': os.pathsep.join([str(prefix), *prefixes]),
                'LD_LIBRARY_PATH': os.pathsep.join(
                    [str(prefix / 'lib'), *_entries(now, 'LD_LIBRARY_PATH')])}
    if prefixes == [str(prefix)]:
        return None
    libraries = [prefix / 'lib', *sorted(packages.glob('ros_*.libs'))]
    here = {'ROS_DOMAIN_ID': now.get('SWARM_DOMAIN_ID') or str(DEMO_DOMAIN),
            'ROS_AUTOMATIC_DISCOVERY_RANGE': 'LOCALHOST'}
    return {**{name: value for name, value in now.items() if name not in _OF_OTHERS},
            **({} if now.get('ROS_DOMAIN_ID') else here),
            'AMENT_PREFIX_PATH': str(prefix), '_ROS_WHEELS_BOOTSTRAP_COMPLETE': '1',
            'LD_LIBRARY_PATH': os.pathsep.join(map(str, libraries))}


def how_to_get_ros(packages: Path = PACKAGES) -> str:
    """Return in words what to do where ROS or the messages are missing."""
    if any(packages.glob(f'{PACKAGE}-*.dist-info')):  # pip's; colcon leaves none
        return f'python3 -m pip install "{PACKAGE}[ros]"'
    return 'use ./swarm, or source install/setup.bash'


def has_wheels(packages: Path) -> bool:
    """Return whether wheels of ROS 2 were installed into a folder of packages."""
    return (packages / 'ros_wheels_bootstrapper').is_dir()


def _entries(environment: Mapping[str, str], name: str) -> List[str]:
    """Return the entries of a search path."""
    return [entry for entry in environment.get(name, '').split(os.pathsep) if entry]
