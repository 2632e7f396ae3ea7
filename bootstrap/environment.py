# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The environment variables of what ./swarm builds and runs."""

import os
from pathlib import Path
import shlex
from typing import Dict, List

from bootstrap.gazebo import Gazebo
from bootstrap.package_modules import util_module
from bootstrap.steps import SetupError

Environment = Dict[str, str]
_wheels = util_module('ros_environment')
PACKAGE = _wheels.PACKAGE
DOMAIN_ID = str(_wheels.DEMO_DOMAIN)
# Settings that could lead DDS off this machine.
DISCOVERY = (
    'CYCLONEDDS_URI', 'FASTDDS_DEFAULT_PROFILES_FILE', 'FASTRTPS_DEFAULT_PROFILES_FILE',
    'ROS_AUTOMATIC_DISCOVERY_RANGE', 'ROS_DISCOVERY_SERVER', 'ROS_LOCALHOST_ONLY',
    'ROS_STATIC_PEERS', 'ROS_SUPER_CLIENT',
)
# Settings that could mix another Python or ROS with the wheels.
OF_OTHERS = ('PYTHONPATH', 'PYTHONHOME', 'LD_LIBRARY_PATH', 'ROS_DISTRO',
             '_ROS_WHEELS_BOOTSTRAP_COMPLETE', 'RMW_IMPLEMENTATION')
REASONS = {
    **dict.fromkeys(DISCOVERY, './swarm keeps discovery on this machine; for a fleet on a '
                    'network, use `ros2 run robot_swarm_orch swarm`'),
    'ROS_DOMAIN_ID': './swarm stays out of the domain of real robots; SWARM_DOMAIN_ID selects '
    'its own',
    'ROS_DISTRO': 'that ROS 2 is not sourced for this Python; SWARM_ROS_DISTRO selects the wheels',
    'PYTHONDONTWRITEBYTECODE': 'without bytecode, every node would compile its modules at start',
    'VIRTUAL_ENV': './swarm has a virtual environment of its own, in .swarm/',
}


class Folders:
    """The folders of one environment, whose name is like `jazzy-py3.12`."""

    def __init__(self, folder: Path) -> None:
        """Name the folders; make nothing yet."""
        self.folder = folder
        self.venv = folder / 'venv'
        self.build = folder / 'build'
        self.install = folder / 'install'
        self.log = folder / 'log'
        self.prefix = self.install / PACKAGE
        self.distro, _, self.python_version = folder.name.rpartition('-py')


def chosen_domain(default: str) -> str:
    """Return the ROS domain of what is started here, as text."""
    text = os.environ.get('SWARM_DOMAIN_ID', default)
    if not text.isdecimal() or int(text) > 101:
        raise SetupError(f'SWARM_DOMAIN_ID is {text!r}: it must be an integer from 0 to 101')
    return text


def install_environment() -> Environment:
    """Return the environment for installing: without any Python or ROS that is active."""
    return {key: value for key, value in os.environ.items() if key not in OF_OTHERS
            and not key.startswith(('AMENT_', 'PYTHON', 'VIRTUAL_ENV'))}


def base_environment(place: Folders, sourced: bool) -> Environment:
    """Return the environment for building: ROS, but not this package."""
    cleared = DISCOVERY if sourced else DISCOVERY + OF_OTHERS
    environment = {key: value for key, value in os.environ.items() if key not in cleared}
    environment['ROS_AUTOMATIC_DISCOVERY_RANGE'] = 'LOCALHOST'
    environment['ROS_DOMAIN_ID'] = chosen_domain(DOMAIN_ID)
    if not sourced:
        environment['VIRTUAL_ENV'] = str(place.venv)
        environment['AMENT_PREFIX_PATH'] = environment['CMAKE_PREFIX_PATH'] = str(place.venv)
        prepend(environment, 'PATH', place.venv / 'bin')
    return environment


def run_environment(place: Folders, environment: Environment,
                    gazebo_window: bool = False) -> Environment:
    """Return the environment for running: what install/setup.sh would set, without a shell."""
    environment = {**_wheels.usable_with_wheels(os.environ, place.venv), **environment}
    environment.pop('PYTHONDONTWRITEBYTECODE', None)
    site_packages = place.prefix / 'lib' / f'python{place.python_version}' / 'site-packages'
    prepend(environment, 'AMENT_PREFIX_PATH', place.prefix)
    prepend(environment, 'LD_LIBRARY_PATH', place.prefix / 'lib')
    prepend(environment, 'PYTHONPATH', site_packages)
    prepend(environment, 'PYTHONPATH', place.build / PACKAGE)
    if 'cyclonedds' in environment.get('RMW_IMPLEMENTATION', ''):
        # Cyclone DDS finds the demo, which is on loopback, only with the demo's profile.
        environment['CYCLONEDDS_URI'] = str(
            place.prefix / 'share' / PACKAGE / 'config' / 'cyclonedds_one_host.xml')
    gazebo = Gazebo(place.folder.parent)
    if python := gazebo.users_python() or gazebo.python(gazebo_window):
        environment['SWARM_GAZEBO_PYTHON'] = str(python)
    return environment


def ignored_settings(place: Folders, environment: Environment, sourced: bool,
                     in_full: bool = True) -> List[str]:
    """
    Return lines that name the caller's variables that `environment` lacks, and say why.

    in_full: include PYTHONDONTWRITEBYTECODE, which containers set and which changes no result.
    """
    in_effect = {('ROS_LOCALHOST_ONLY', '1'), ('ROS_DISTRO', place.distro)}
    if sourced:  # ROS's setup script sets this, not the caller
        in_effect.add(('ROS_AUTOMATIC_DISCOVERY_RANGE', 'SUBNET'))
    given = dict(os.environ.items() - in_effect)
    if not in_full:
        given.pop('PYTHONDONTWRITEBYTECODE', None)
    reasons = {**_wheels.wheel_reasons(place.venv), **REASONS}
    return _wheels.ignored_variables(given, environment, reasons, place.folder.parent)


def prepend(environment: Environment, key: str, entry: Path) -> None:
    """Put `entry` first in a search path."""
    rest = [part for part in environment.get(key, '').split(os.pathsep)
            if part and part != str(entry)]
    environment[key] = os.pathsep.join([str(entry), *rest])


def print_environment(environment: Environment) -> int:
    """Print shell commands that turn the caller's environment into `environment`."""
    for key in sorted(os.environ.keys() - environment.keys()):
        print(f'unset {key}')
    for key, value in sorted(environment.items()):
        if os.environ.get(key) != value:
            print(f'export {key}={shlex.quote(value)}')
    return 0
