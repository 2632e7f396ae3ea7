# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
A folder that stands for the root of an Ubuntu 24.04 with ROS 2 Jazzy.

Its `usr/` has a Python that is no virtual environment, so pip treats it as the system's: it needs
`--break-system-packages`, and `--user` packages hide the system's. The libraries in there are
PyPI's builds of Ubuntu's versions, and the ROS wheels.
"""

import hashlib
import os
from pathlib import Path
import platform
import shlex
import shutil
import subprocess
from typing import Iterable, Iterator, List

from bootstrap import fast_install
from bootstrap.environment import chosen_domain, DISCOVERY, Environment, install_environment
from bootstrap.package_modules import util_module
from bootstrap.packages import BUILD, groups, requirements
from bootstrap.steps import SetupError, Step

ROOT = Path(__file__).resolve().parents[2]
STAND_INS = ROOT / 'test' / 'platforms' / 'stand_ins'
PINS = ROOT / 'requirements' / 'ubuntu.txt'
SYSTEM_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
TEST_DOMAIN_ID = '78'
ROS_SETUP = """\
export ROS_DISTRO=jazzy ROS_VERSION=2 ROS_PYTHON_VERSION=3
export AMENT_PREFIX_PATH={usr} CMAKE_PREFIX_PATH={usr}
LD_LIBRARY_PATH={usr}/lib
for folder in {packages}/ros_*.libs; do LD_LIBRARY_PATH+=:$folder; done
export LD_LIBRARY_PATH _ROS_WHEELS_BOOTSTRAP_COMPLETE=1
"""
# Prints the real program, standard library and headers of a Python, also through a shim.
LOCATE = """
import os, sys, sysconfig
print(os.path.realpath(sys._base_executable))
print(sysconfig.get_path('stdlib'), sysconfig.get_path('include'), sep='\\n')
"""
COMPILE = 'import compileall, sys; compileall.compile_dir(sys.argv[1], quiet=2, workers=0)'


def pip_requirements(debian_packages: Iterable[str]) -> List[str]:
    """Return the requirements that stand for ROS 2 and for some packages of apt."""
    ubuntu, ros = groups(PINS), groups(ROOT / 'requirements' / 'ros-jazzy.txt')
    pins = {pin.partition('==')[0]: pin for group in ubuntu.values() for pin in group}
    projects = {one.debian: one.project for one in util_module('dependencies').DEPENDENCIES}
    wanted = [*ubuntu['Installed with the system'], *ubuntu['Installed with ROS 2'],
              *(pin for group in ros.values() for pin in group)]
    for name in sorted(set(debian_packages)):
        project = projects.get(name, name.removeprefix('python3-'))
        if name == 'ros-dev-tools':
            build_tools = groups(ROOT / 'requirements' / 'python.txt')['Used to build']
            wanted += [pins.get(pin.partition('==')[0], pin) for pin in build_tools]
        elif project in pins:
            wanted.append(pins[project])
        elif not name.startswith('ros-jazzy-'):
            raise SetupError(f'{PINS} has no version of {name}: add that of Ubuntu 24.04')
    return wanted


class Machine:
    """The folders of the machine, which are kept between runs."""

    def __init__(self, python: str, version: str, cache: Path) -> None:
        """Name the folders; `version` is that of `python`, such as 3.12."""
        self.base_python, self._name, self._cache = python, f'python{version}', cache
        self.root = cache / 'platforms' / 'ubuntu'
        self.usr = self.root / 'usr'
        self.python = self.usr / 'bin' / 'python3'
        self.packages = self.usr / 'lib' / self._name / 'site-packages'
        self.ros_setup = self.root / 'opt' / 'ros' / 'jazzy' / 'setup.bash'
        self.log = self.root.with_suffix('.log')

    def environment(self) -> Environment:
        """Return the environment of a new terminal, whose user has installed nothing with pip."""
        inherited = {name: value for name, value in install_environment().items()
                     if name not in DISCOVERY and not name.startswith(('COLCON_', 'SWARM_'))}
        wheels = repr((requirements(ROOT, 'jazzy', BUILD), platform.machine()))
        messages = self._cache / 'messages' / hashlib.sha256(wheels.encode()).hexdigest()
        return dict(
            inherited, PATH=f'{self.python.parent}:{SYSTEM_PATH}',
            PYTHONUSERBASE=str(self.root / 'no_user_packages'),
            ROS_AUTOMATIC_DISCOVERY_RANGE='LOCALHOST', ROS_DOMAIN_ID=chosen_domain(TEST_DOMAIN_ID),
            _SWARM_MESSAGE_CACHE=str(messages))

    def script(self, *lines: str) -> List[str]:
        """Return the command that runs lines in bash, in this machine's /opt, until one fails."""
        # `set -e` would ignore a failure before `&&`.
        text = '\n'.join(f'{{ {line}\n}} || exit' for line in lines)
        for path in ('opt/ros/jazzy/setup.bash', 'opt/fleet/pip'):
            text = text.replace(f' /{path}', f' {shlex.quote(str(self.root / path))}')
        return ['bash', '-c', text]

    def write_ros_setup(self) -> None:
        """Write the script that the manual sources."""
        self.ros_setup.parent.mkdir(parents=True, exist_ok=True)
        self.ros_setup.write_text(ROS_SETUP.format(
            usr=shlex.quote(str(self.usr)), packages=shlex.quote(str(self.packages))))

    def install_steps(self, debian_packages: Iterable[str]) -> Iterator[Step]:
        """Yield the steps that make the machine with these packages, unless it has just those."""
        wanted = pip_requirements(debian_packages)
        inputs = repr([self.base_python, str(self.root), wanted, PINS.read_text(encoding='utf-8'),
                       Path(__file__).read_text(encoding='utf-8')])
        stamp = self.root / 'made_from'
        if not stamp.is_file() or stamp.read_text(encoding='utf-8') != inputs:
            shutil.rmtree(self.root)
            self.write_ros_setup()
            yield from self._python_steps(wanted)
            stamp.write_text(inputs, encoding='utf-8')
        shutil.copytree(STAND_INS / 'pytest_plugins', self.packages, dirs_exist_ok=True)
        tf_messages = shlex.join(['python3', str(ROOT / 'bootstrap' / 'tf_messages.py'),
                                  str(self.root / 'tf2_msgs'), str(self.usr)])
        yield Step('tf2_msgs', self.script('source /opt/ros/jazzy/setup.bash', tf_messages),
                   self.log, self.environment())

    def _python_steps(self, wanted: List[str]) -> Iterator[Step]:
        # msgpack 1.0.3 has no wheel for Python 3.12, and its C source does not compile there.
        environment = dict(install_environment(), MSGPACK_PUREPYTHON='1')
        yield Step('Python', [self.base_python, '-m', 'venv', str(self.usr)], self.log,
                   environment)
        yield Step("Ubuntu's packages",
                   [str(self.python), fast_install.__file__, '-c', str(PINS), *wanted],
                   self.log, environment)
        self._make_system_python()
        # apt does this too, and under `colcon test` Python writes no bytecode.
        yield Step('bytecode', [str(self.python), '-c', COMPILE, str(self.packages)], self.log,
                   environment)

    def _make_system_python(self) -> None:
        """Turn the virtual environment into an installation that belongs to a distribution."""
        program, library, headers = map(Path, subprocess.check_output(
            [self.base_python, '-c', LOCATE], env=install_environment(), text=True).splitlines())
        (self.usr / 'pyvenv.cfg').unlink()
        # Python looks for its library beside the real path of its program, so this is a copy.
        for name in ('python', 'python3', self._name):
            (self.python.parent / name).unlink()
        shutil.copy(program, self.python)
        for name in ('python', self._name):
            (self.python.parent / name).symlink_to(self.python.name)
        own_library = self.packages.parent
        (own_library / 'EXTERNALLY-MANAGED').write_text('[externally-managed]\n')
        links = {own_library / path.name: path for path in library.iterdir()}
        links.update({self.usr / 'lib' / path.name: path
                      for path in library.parent.glob('libpython3*')})
        links[self.usr / 'lib' / 'python3' / 'dist-packages'] = self.packages  # Debian's Python
        shutil.rmtree(self.usr / 'include' / self._name, ignore_errors=True)
        links[self.usr / 'include' / self._name] = headers
        for link, target in links.items():
            if not os.path.lexists(link):
                link.parent.mkdir(parents=True, exist_ok=True)
                link.symlink_to(target)
