# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Installs Gazebo with its window from conda-forge, for `./swarm demo`.

The tests use a smaller installation without a window: see `.ci/gazebo`.
"""

import os
from pathlib import Path
import shutil
from typing import Iterator, Optional, Sequence

from bootstrap.steps import SetupError, Step

# The default comes first.
RELEASES = {
    'jetty': ('gz-sim-python=10', 'gz-math-python', 'gz-transport-python', 'gz-msgs-python'),
    'ionic': ('gz-sim9-python', 'gz-math8-python', 'gz-transport14-python', 'gz-msgs11-python'),
    'harmonic': ('gz-sim8-python', 'gz-math7-python'),
}
DISK_NEEDED_GB = 5


class Gazebo:
    """The release that SWARM_GAZEBO selects, in the folder .swarm/ of a checkout."""

    def __init__(self, folder: Path) -> None:
        """Change nothing yet."""
        self._chosen = os.environ.get('SWARM_GAZEBO')
        self._release = self._chosen or next(iter(RELEASES))
        self.folder = folder / f'gazebo-{self._release}'
        self._prefix = self.folder / 'env'
        self._stamp = self._prefix / 'installed'
        self._test_python = folder / 'gazebo' / 'bin' / 'python'

    def python(self, with_window: bool) -> Optional[Path]:
        """Return the Python of an installed Gazebo: that of the tests, where it will do."""
        if self._stamp.exists() and (
                self._chosen or with_window or not self._test_python.exists()):
            return self._prefix / 'bin' / 'python'
        return self._test_python if self._test_python.exists() else None

    def users_python(self) -> Optional[str]:
        """Return SWARM_GAZEBO_PYTHON, unless it comes from an earlier `./swarm env`."""
        python = os.environ.get('SWARM_GAZEBO_PYTHON')
        return python if python and self.folder.parent not in Path(python).parents else None

    def is_needed(self, arguments: Sequence[str], sourced: bool) -> bool:
        """Return whether to install it for a command; raise SetupError if that is of no use."""
        words = {part for argument in arguments for part in argument.split('=')}
        if (list(arguments[:1]) != ['demo'] or words & {'-h', '--help'} or self._stamp.exists()
                or self.users_python()):
            return False
        if self._release not in RELEASES:
            raise SetupError(f'SWARM_GAZEBO={self._release}: must be one of {", ".join(RELEASES)}')
        if '--gazebo-window' not in words:
            needed = bool(self._chosen) and {'--physics', 'gazebo'} <= words
        elif os.environ.get('DISPLAY') or os.environ.get('WAYLAND_DISPLAY'):
            needed = bool(self._chosen) or not (sourced and shutil.which('gz'))
        else:
            raise SetupError('--gazebo-window needs a display, but neither DISPLAY nor '
                             f'WAYLAND_DISPLAY is set; without one, use: SWARM_GAZEBO='
                             f'{self._release} ./swarm demo --physics gazebo')
        if needed and not shutil.which('micromamba'):
            raise SetupError('installing Gazebo needs micromamba (https://mamba.readthedocs.io); '
                             'for other ways, see docs/how_to/simulate.md#gazebo')
        return needed

    def install(self) -> Iterator[Step]:
        """Yield the step that installs it, unless that is done."""
        if self._stamp.exists():
            return
        shutil.rmtree(self._prefix, ignore_errors=True)
        if shutil.disk_usage(self.folder).free < DISK_NEEDED_GB * 1e9:
            raise SetupError(f'Gazebo needs {DISK_NEEDED_GB} GB of free disk in {self.folder}')
        yield Step(f'Gazebo {self._release.title()}', [
            'micromamba', 'create', '--yes', '--no-pyc', '--override-channels', '--channel',
            'conda-forge', '--prefix', str(self._prefix), *RELEASES[self._release]],
            self.folder / 'setup.log', dict(os.environ))
        self._stamp.touch()
