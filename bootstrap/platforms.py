# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Run a small fleet on each platform that docs/installation.md names as tested.

./swarm builds the messages for the platform's ROS 2 and Python. The tests then run in a second
virtual environment, which has the platform's library versions. Both are kept below .swarm/, or the
second in SWARM_CACHE.

The platform `ubuntu` instead runs the manual's own commands: rosdep, colcon build, colcon test,
pip, ros2 launch and ros2 run (bootstrap/ubuntu/).
"""

import argparse
from dataclasses import dataclass, replace
import os
from pathlib import Path
import shutil
import subprocess
import sys
import time
from typing import Callable, Iterator, List, Optional, Sequence

from bootstrap import fast_install
from bootstrap.environment import (
    base_environment, Environment, Folders, install_environment, run_environment)
from bootstrap.package_modules import util_module
from bootstrap.packages import groups
from bootstrap.pythons import find_or_install, Version
from bootstrap.rotation import current_turn
from bootstrap.steps import run_steps, SetupError, Step
from bootstrap.ubuntu import installation
from bootstrap.ubuntu.machine import Machine

ROOT = Path(__file__).resolve().parents[1]
CACHE = Path(os.environ.get('SWARM_CACHE') or ROOT / '.swarm').resolve()
REQUIREMENTS = ROOT / 'requirements'
TESTS = ('test/platforms/small_fleet.py', 'test/package/test_old_pyjwt.py',
         'test/network/link/test_sessions.py')
SHORT_COLCON_TESTS = 'test/nodes/test_smoke.py'  # when it is another platform's turn
_table = util_module('dependencies')
# All but Numba, Ray and training, which are large and run on no robot.
_PACKAGES = _table.needed_for(*_table.FULL, *set(_table.extras()) - {'planner', 'ray', 'training'})


def oldest_libraries() -> List[str]:
    """Return the stated minimum of each package."""
    others = {'cryptography': '',  # Authlib needs a newer one; `ubuntu` has the minimum
              'pyopenssl': '',  # each version needs the cryptography of its time
              'matplotlib': '==3.7.3',  # the oldest with a wheel for Python 3.12
              'xacro': '==2.1.0',  # the oldest of PyPI
              'opencv-python-headless': '==4.6.0.66'}  # with the number of the build
    pins = [one.name + others.get(one.name, f'=={one.minimum}') for one in _PACKAGES]
    return [*pins, *groups(REQUIREMENTS / 'ubuntu.txt')['Used to test']]


def newest_libraries() -> List[str]:
    """Return the versions of upper.txt."""
    return ['-r', str(REQUIREMENTS / 'upper.txt'), *(one.requirement for one in _PACKAGES)]


@dataclass(frozen=True)
class Platform:
    """A ROS 2 distribution, a Python and a set of library versions."""

    name: str
    distro: str
    python: Version
    libraries: Optional[Callable[[], List[str]]]  # arguments for pip; None: as the manual says
    more_tests: Sequence[str] = ()
    cpp_messages: bool = False  # they do not depend on Python, and the suite builds Jazzy's
    colcon_tests: Optional[str] = None  # on ubuntu: a path to which `colcon test` is narrowed

    def folders(self) -> Folders:
        """Return the folders of ./swarm's build, with the platform's virtual environment."""
        place = Folders(ROOT / '.swarm' / ('%s-py%d.%d' % (self.distro, *self.python)))
        place.venv = CACHE / 'platforms' / self.name
        return place


PLATFORMS = (
    Platform('oldest', 'jazzy', (3, 12), oldest_libraries),
    Platform('ubuntu', 'jazzy', (3, 12), None),
    Platform('newest', 'kilted', (3, 14), newest_libraries, ['test/platforms/grown_messages.py'],
             cpp_messages=True),
)


def install_steps(platform: Platform, python: str, environment: Environment) -> Iterator[Step]:
    """Yield the steps that create a platform's virtual environment, unless it is up to date."""
    assert platform.libraries
    venv, pins = platform.folders().venv, REQUIREMENTS / f'ros-{platform.distro}.txt'
    arguments = ['-c', str(pins), *groups(pins)['Used by the package'], *platform.libraries()]
    wanted = repr([python, str(venv), [
        Path(word).read_text(encoding='utf-8') if word.endswith('.txt') else word
        for word in arguments]])
    stamp, log = venv / 'made_from', venv.with_suffix('.log')
    if stamp.is_file() and stamp.read_text(encoding='utf-8') == wanted:
        return
    shutil.rmtree(venv, ignore_errors=True)
    venv.parent.mkdir(parents=True, exist_ok=True)
    yield Step('virtual environment', [python, '-m', 'venv', str(venv)], log, environment)
    yield Step('libraries', [str(venv / 'bin' / 'python'), fast_install.__file__, *arguments], log,
               dict(environment, MSGPACK_PUREPYTHON='1'))  # 1.0.3 may have no wheel
    stamp.write_text(wanted, encoding='utf-8')


def set_up(platform: Platform, python: str) -> None:
    """Build the messages and install the libraries, side by side; raise SetupError."""
    place = platform.folders()
    place.folder.mkdir(parents=True, exist_ok=True)
    environment = install_environment()
    build = Step('./swarm', [python, str(ROOT / 'swarm'), '--version'],
                 place.folder / 'swarm.log',
                 dict(environment, SWARM_PYTHON=python, SWARM_ROS_DISTRO=platform.distro,
                      SWARM_CPP_MESSAGES=str(int(platform.cpp_messages))))
    run_steps([build], install_steps(platform, python, environment))


def passes(platform: Platform, tests: Sequence[str], colcon_tests: Optional[str] = None) -> bool:
    """Set up a platform and run tests on it; return whether they pass."""
    version = '%d.%d' % platform.python
    print(f'=== platform {platform.name}: ROS 2 {platform.distro.title()}, Python {version}',
          flush=True)
    # A skipped test would hide a library that does not import.
    fleet_tests = ['--strict-skips', *TESTS, *platform.more_tests]
    place = platform.folders()
    try:
        python = find_or_install(platform.python, CACHE / 'pythons')
        if platform.libraries is None:
            return installation.passes(Machine(python, version, CACHE), fleet_tests, tests,
                                       colcon_tests or platform.colcon_tests)
        set_up(platform, python)
        environment = run_environment(place, base_environment(place, sourced=False))
    except SetupError as error:
        print(f'swarm: {error}', file=sys.stderr, flush=True)
        return False
    command = [str(place.venv / 'bin' / 'python'), '-m', 'pytest', '-q', '-p', 'no:cacheprovider']
    return subprocess.call([*command, *(tests or fleet_tests)], cwd=ROOT, env=environment) == 0


def named_platforms(name: str) -> List[Platform]:
    """Return one platform, `all`, or those of `ci`: the manual's, and the one whose turn it is."""
    if name != 'ci':
        return [platform for platform in PLATFORMS if name in ('all', platform.name)]
    ubuntu, = named_platforms('ubuntu')
    in_turn = PLATFORMS[current_turn(ROOT) % len(PLATFORMS)]
    if in_turn == ubuntu:
        return [ubuntu]
    return [replace(ubuntu, colcon_tests=SHORT_COLCON_TESTS), in_turn]


def main(arguments: Sequence[str]) -> int:
    """Test the chosen platforms, print a summary like pytest's, and return the exit status."""
    parser = argparse.ArgumentParser(prog='.ci/platforms', description=__doc__)
    parser.add_argument('--colcon-tests', metavar='PATH',
                        help='on ubuntu, narrow `colcon test` to a file or folder; '
                        f'{installation.NO_TESTS}: leave it out. Put this before the platform')
    parser.add_argument('platform', nargs='?', default='all',
                        choices=['all', 'ci', *(platform.name for platform in PLATFORMS)],
                        help='ci: the one whose turn it is, and ubuntu with a short `colcon test`')
    parser.add_argument('tests', nargs=argparse.REMAINDER,
                        help='arguments for pytest, to run other tests than the small fleet')
    options, began_s = parser.parse_args(arguments), time.monotonic()
    chosen = named_platforms(options.platform)
    failed = [platform.name for platform in chosen
              if not passes(platform, options.tests, options.colcon_tests)]
    print('=== platforms', *(f'FAILED platform {name}' for name in failed), sep='\n')
    print(f'{len(failed)} failed, ' * bool(failed)
          + f'{len(chosen) - len(failed)} passed in {time.monotonic() - began_s:.2f}s')
    return int(bool(failed))


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
