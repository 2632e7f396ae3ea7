# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The steps that create the virtual environment and add package sets to it."""

from pathlib import Path
import shutil
from typing import Iterator, List

from bootstrap import fast_install
from bootstrap.environment import install_environment
from bootstrap.packages import BUILD, FULL, groups, requirement_files, requirements
from bootstrap.steps import counted_progress, pip_progress, Step

TITLES = {'build': 'ROS 2 and build tools', 'demo': 'packages', 'full': 'remaining packages'}


class Installer:
    """Installs into the virtual environment `venv`, from the pins of the checkout `root`."""

    def __init__(self, root: Path, distro: str, venv: Path) -> None:
        """Change nothing yet."""
        self._root, self._distro, self._venv = root, distro, venv
        self._python = str(venv / 'bin' / 'python')
        self._log = venv.parent / 'setup.log'
        self._environment = install_environment()

    def create(self, python: str) -> Iterator[Step]:
        """Yield the steps that create the environment, with the packages for the build."""
        yield Step('virtual environment', [python, '-m', 'venv', str(self._venv)],
                   self._log, self._environment)
        # colcon takes a folder for a ROS 2 prefix only if it has such a script.
        (self._venv / 'local_setup.sh').touch()
        yield self._pip(BUILD)

    def add(self, name: str) -> Iterator[Step]:
        """Yield the steps that add a package set, unless it is installed."""
        stamp = self._venv / f'has_{name}'
        if stamp.exists():
            return
        yield self._pip(name)
        script = str(Path(__file__).with_name('bytecode.py'))
        yield Step('bytecode', [self._python, script, name], self._log, self._environment,
                   counted_progress)
        stamp.touch()

    def _pip(self, name: str) -> Step:
        """Return the step that installs a package set."""
        # After an interruption, pip would take a half-written package for an installed one.
        for folder in self._installed():
            if not (folder / 'INSTALLER').exists():
                shutil.rmtree(folder)
        command = [self._python, fast_install.__file__]
        if name == FULL:
            # With the resolver, which checks the pins and adds what is not pinned for this Python.
            path, _ = requirement_files(self._root, self._distro)
            wanted = sum(map(len, groups(path).values()))
        else:
            lines = requirements(self._root, self._distro, name)
            path, wanted = self._venv / f'{name}.txt', len(lines)
            path.write_text('\n'.join(lines) + '\n', encoding='utf-8')
            command.append('--no-deps')
        command += ['-r', str(path)]
        # What is not on the registry as a wheel is built, and that with pinned tools too. Older
        # pips take the first of the two, newer ones the second; a URL, as pip splits at spaces.
        tools = (self._root / 'requirements' / 'build.txt').as_uri()
        environment = dict(self._environment, PIP_CONSTRAINT=tools, PIP_BUILD_CONSTRAINT=tools)
        before = len(self._installed())
        return Step(TITLES[name], command, self._log, environment,
                    lambda output: pip_progress(output, wanted, len(self._installed()) - before))

    def _installed(self) -> List[Path]:
        """Return the metadata folders of the installed packages."""
        return list(self._venv.glob('lib/python*/site-packages/*.dist-info'))
