# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Messages of an ament_python package: setuptools commands that build and install them.

ament_python has no rule for messages and ament_cmake has none for a symlinked Python package, so
`build_interfaces` runs the CMakeLists.txt beside this file into the build folder, then adds every
file that it installed there to `data_files`. One mechanism thus serves `colcon build`,
`colcon build --symlink-install`, a plain `setup.py install` and the wheels that pip builds. The
generated Python modules go to the installed package; `robot_swarm_orch/__init__.py` makes them
visible next to symlinked sources.
"""

import collections
import contextlib
import hashlib
from importlib.metadata import distribution, PackageNotFoundError
import os
from pathlib import Path
import re
import shutil
import subprocess
import sys
import tempfile

from setuptools import Command, Distribution
from setuptools.command.build import build
from setuptools.command.develop import develop

ROOT = Path(__file__).resolve().parent
# CMake installs the Python modules here, apart from the rest.
PYTHON_FOLDER = 'python'
# Written by setup.py, colcon, or the Python package itself; never taken from CMake.
NOT_INSTALLED = (
    f'{PYTHON_FOLDER}/*/__init__.py',
    f'{PYTHON_FOLDER}/*.egg-info/*',
    f'{PYTHON_FOLDER}/*/*.c',
    '__pycache__/*',
    'share/*/environment/*',
    'share/*/local_setup.*',
    'share/*/package.*',
    'share/ament_index/resource_index/packages/*',
    'share/ament_index/resource_index/parent_prefix_path/*',
)
# The lines of package.xml that name test tools and Python libraries.
NOT_FOR_MESSAGES = re.compile(rb'(?m)^ *<(test_depend|exec_depend[^>]*>python3-).*\n')


class DistributionWithInterfaces(Distribution):
    """The package, which has compiled code although setuptools compiles none."""

    def has_ext_modules(self):
        """Return True for wheels: those with messages fit one Python on one kind of machine."""
        return self.makes_wheel() or super().has_ext_modules()

    def makes_wheel(self):
        """Return whether pip builds, not colcon."""
        return 'bdist_wheel' in self.commands


class BuildInterfaces(Command):
    """Generate and compile the files in `msg/`, `srv/` and `action/`, unless nothing changed."""

    description = 'generate and compile the messages, services and actions with CMake'
    user_options = []

    def initialize_options(self):
        """Take no options of its own."""
        self.build_folder = None

    def finalize_options(self):
        """Build beside whatever `build` builds, also when it comes from colcon."""
        build_base = self.get_finalized_command('build').build_base
        self.build_folder = Path(build_base).resolve() / 'interfaces'

    def run(self):
        """Build if needed, then announce the files to install."""
        stamp = self.build_folder / 'built_from'
        inputs = inputs_digest()
        installed = self.build_folder / 'install'
        if not stamp.is_file() or stamp.read_text() != inputs:
            build_or_copy(self.build_folder, installed)
            stamp.write_text(inputs)
        if self.distribution.makes_wheel():
            files = data_files(installed, PYTHON_FOLDER)
            self.distribution.data_files += self._add_modules(files)
            return
        install = self.get_finalized_command('install')
        python_folder = os.path.relpath(install.install_lib, install.install_data)
        self.distribution.data_files += data_files(installed, python_folder)

    def _add_modules(self, files):
        """Put the Python modules where the wheel's are gathered; return the other files."""
        modules = Path(self.get_finalized_command('build').build_lib)
        # What an earlier build left there would go into the wheel, too.
        shutil.rmtree(modules, ignore_errors=True)
        others = []
        for folder, names in files:
            if Path(folder).parts[0] != PYTHON_FOLDER:
                others.append((folder, names))
                continue
            target = modules.joinpath(*Path(folder).parts[1:])
            target.mkdir(parents=True, exist_ok=True)
            for name in names:
                shutil.copy2(name, target)
        return others


class BuildWithInterfaces(build):
    """`build`, messages first."""

    sub_commands = [('build_interfaces', None)] + build.sub_commands


class DevelopWithInterfaces(develop):
    """`develop`, which colcon runs for `--symlink-install`, messages first."""

    def run(self):
        """Build the messages unless the package is being removed."""
        if not self.uninstall:
            self.run_command('build_interfaces')
            self._make_targets()
        super().run()

    def _make_targets(self):
        """
        Make the files that `symlink_data --force` removes before it makes links.

        colcon adds --force where a linked install follows a copied one, and fails on each file
        that the copied one lacked.
        """
        if 'symlink_data' not in self.distribution.commands:
            return
        links = self.get_finalized_command('symlink_data')
        if not links.force:
            return
        for folder, files in self.distribution.data_files:
            for name in files:
                target = Path(links.install_dir, folder, Path(name).name)
                if not target.is_symlink():
                    target.parent.mkdir(parents=True, exist_ok=True)
                    target.touch()


def wants_cpp():
    """Return whether to build the messages for C++ too."""
    return os.environ.get('SWARM_CPP_MESSAGES') != '0'


def build_or_copy(build_folder, installed):
    """Build the package's messages, or take them from the cache."""
    cached_build(inputs_digest(with_ros_path=False), installed,
                 lambda: build_with_cmake(build_folder, installed))


def cached_build(key, installed, build):
    """Call `build`, unless the cache that ./swarm names for its ROS wheels has its result."""
    cache = os.environ.get('_SWARM_MESSAGE_CACHE')
    entry = Path(cache, key) if cache else None
    if entry and entry.is_dir():
        # A running node would crash if its libraries were overwritten in place.
        shutil.rmtree(installed, ignore_errors=True)
        shutil.copytree(entry, installed)
        return
    build()
    if entry:
        # A build that cannot be cached is still good. An entry appears whole or not at all.
        with contextlib.suppress(OSError):
            entry.parent.mkdir(parents=True, exist_ok=True)
            with tempfile.TemporaryDirectory(dir=cache) as folder:
                shutil.copytree(installed, Path(folder, 'entry')).rename(entry)


def inputs_digest(with_ros_path=True):
    """Return a digest of everything that decides what the build makes."""
    digest = hashlib.sha256()
    sources = [ROOT / 'CMakeLists.txt', ROOT / 'package.xml', Path(__file__),
               ROOT / 'bootstrap' / 'idl_cache.py']
    for kind in ('msg', 'srv', 'action'):
        sources += sorted(ROOT.glob(f'{kind}/*.{kind}'))
    for source in sources:
        text = NOT_FOR_MESSAGES.sub(b'', source.read_bytes())
        digest.update(f'{source.name} {len(text)}\n'.encode() + text)
    ros = os.environ.get('AMENT_PREFIX_PATH') if with_ros_path else None
    digest.update(f'{sys.version} {ros} {wants_cpp()}'.encode())
    return digest.hexdigest()


def build_with_cmake(build_folder, installed, source=ROOT):
    """Configure, compile and install the CMake project, into `installed`."""
    cmake = shutil.which('cmake')
    if cmake is None:
        raise SystemExit('error: cmake is missing (Debian and Ubuntu: apt install cmake)')
    configure = [
        cmake, '-S', str(source), '-B', str(build_folder),
        f'-DCMAKE_INSTALL_PREFIX={installed}',
        f'-DPYTHON_INSTALL_DIR={PYTHON_FOLDER}',
        f'-DPython3_EXECUTABLE={sys.executable}',
        f'-DPYTHON_EXECUTABLE={sys.executable}',
        f'-DCPP_MESSAGES={wants_cpp()}',
    ]
    if not (build_folder / 'CMakeCache.txt').exists() and shutil.which('ninja'):
        configure += ['-G', 'Ninja']
    environment = cmake_environment()
    run_checked(configure, environment)
    run_checked([cmake, '--build', str(build_folder), '--target', 'install'], environment)


def run_checked(command, environment):
    """Run a command; if it fails, repeat the end of its output where colcon shows it."""
    tail = collections.deque(maxlen=60)
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors='replace') as process:
        for line in process.stdout:
            print(line, end='', flush=True)
            tail.append(line)
    if process.returncode:
        raise SystemExit(f'{"".join(tail)}error: {" ".join(command)} failed')


def cmake_environment():
    """
    Return the environment that CMake needs.

    It lacks colcon's redirection of Python's prefix, and has the prefix of the ROS wheels, if any
    are there: pip installs them for this build alone, where nothing else looks for them.
    """
    environment = dict(os.environ)
    prefix = wheels_prefix()
    if prefix and str(prefix) not in environment.get('AMENT_PREFIX_PATH', '').split(os.pathsep):
        libraries = [prefix / 'lib', *prefix.glob('lib*/python*/site-packages/ros_*.libs')]
        environment['AMENT_PREFIX_PATH'] = environment['CMAKE_PREFIX_PATH'] = str(prefix)
        environment['LD_LIBRARY_PATH'] = os.pathsep.join(map(str, libraries))
    python_path = environment.get('PYTHONPATH', '').split(os.pathsep)
    environment['PYTHONPATH'] = os.pathsep.join(
        entry for entry in python_path if Path(entry).name != 'prefix_override')
    environment.setdefault('CMAKE_BUILD_PARALLEL_LEVEL', str(os.cpu_count() or 1))
    return environment


def wheels_prefix():
    """Return the folder that the wheels of the messages' generator lie in, None without them."""
    try:
        wheel = distribution('ros-rosidl-cmake')
    except PackageNotFoundError:
        return None
    packages = Path(wheel.locate_file(''))
    return next((folder for folder in packages.parents
                 if (folder / 'share' / 'rosidl_cmake').is_dir()), None)


def data_files(installed, python_folder):
    """Return `(target folder, [file])` pairs for everything under `installed` that we install."""
    entries = []
    for path in sorted(installed.rglob('*')):
        relative = path.relative_to(installed)
        if path.is_dir() or any(relative.match(pattern) for pattern in NOT_INSTALLED):
            continue
        folder = relative.parent
        if folder.parts[:1] == (PYTHON_FOLDER,):
            folder = Path(python_folder, *folder.parts[1:])
        entries.append((str(folder), [str(path)]))
    return entries
