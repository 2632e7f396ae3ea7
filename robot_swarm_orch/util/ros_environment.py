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
_SEARCH_PATHS = ('AMENT_PREFIX_PATH', 'CMAKE_PREFIX_PATH', 'LD_LIBRARY_PATH', 'PYTHONPATH')
NO_MIXING = 'the ROS wheels must not mix with another ROS or Python installation'


def surroundings(now: Mapping[str, str], packages: Path) -> Optional[Dict[str, str]]:
    """
    Return the environment to start in; None if it is the one that there is.

    packages: the folder that this package was installed into.
    """
    prefix = packages.parent.parent.parent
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
            **usable_with_wheels(now, prefix), **({} if now.get('ROS_DOMAIN_ID') else here),
            'AMENT_PREFIX_PATH': str(prefix), '_ROS_WHEELS_BOOTSTRAP_COMPLETE': '1',
            'LD_LIBRARY_PATH': os.pathsep.join(map(str, libraries))}


def usable_with_wheels(now: Mapping[str, str], prefix: Path) -> Dict[str, str]:
    """Return what of the caller's middleware and module path works with wheels in `prefix`."""
    # Folders with plugins, as opposed to those that packages were installed into.
    folders = [entry for entry in _entries(now, 'PYTHONPATH')
               if not Path(entry).name.endswith('-packages')
               and not any(Path(entry, name).exists() for name in ('rclpy', 'numpy', PACKAGE))]
    usable = {'PYTHONPATH': os.pathsep.join(folders)} if folders else {}
    if now.get('RMW_IMPLEMENTATION') in middlewares(prefix):
        usable['RMW_IMPLEMENTATION'] = now['RMW_IMPLEMENTATION']
    return usable


def middlewares(prefix: Path) -> List[str]:
    """Return the values of RMW_IMPLEMENTATION that are installed in a prefix."""
    index = prefix / 'share' / 'ament_index' / 'resource_index' / 'rmw_typesupport'
    return sorted(path.name for path in index.glob('*') if path.name != 'rmw_implementation')


def wheel_reasons(prefix: Path) -> Dict[str, str]:
    """Return why wheels in `prefix` ignore some variables; for the rest it is NO_MIXING."""
    return {'RMW_IMPLEMENTATION': f'the ROS wheels have only {", ".join(middlewares(prefix))}; '
            'another middleware needs an installed and sourced ROS 2 (docs/installation.md)',
            'ROS_AUTOMATIC_DISCOVERY_RANGE': 'without ROS_DOMAIN_ID, discovery stays on this '
            'machine'}


def ignored_variables(now: Mapping[str, str], then: Mapping[str, str],
                      reasons: Mapping[str, str], own: Path) -> List[str]:
    """
    Return a line for each reason why settings of the caller are not in the environment `then`.

    own: the folder of our installation; paths in there are not the caller's settings.
    """
    by_reason: Dict[str, List[str]] = {}
    for name in sorted(now):
        if name == 'PATH' or name.startswith('_'):
            continue
        is_list = name in _SEARCH_PATHS
        kept = _entries(then, name) if is_list else [then.get(name)]
        lost = [value for value in (_entries(now, name) if is_list else [now[name]])
                if value and value not in kept and not _is_below(value, own)]
        if lost:
            setting = f'{name}={lost[0]}{":..." if lost[1:] else ""}'
            by_reason.setdefault(reasons.get(name, NO_MIXING), []).append(setting)
    return [f'ignoring {", ".join(settings)}: {reason}' for reason, settings in by_reason.items()]


def _is_below(value: str, folder: Path) -> bool:
    return os.path.isabs(value) and any(
        Path(form(value)).is_relative_to(form(folder))
        for form in (os.path.abspath, os.path.realpath))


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
