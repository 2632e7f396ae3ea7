# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Reads the installation commands from the manual's pages."""

from pathlib import Path
import re
from typing import List, NamedTuple

from bootstrap.steps import SetupError

INSTALLATION = 'docs/installation.md'
INSTALLED_FILES = 'docs/reference/installed_files.md'


class Commands(NamedTuple):
    """Lines for a shell, in the order of the manual."""

    dependencies: List[str]  # apt and rosdep
    robot_dependencies: List[str]  # the same for a minimal robot
    build: str
    test: str
    user_pip: List[str]  # into the home folder
    system_pip: List[str]  # beside the system's packages
    target_pip: List[str]  # into the folder of the Debian package


def read_commands(root: Path) -> Commands:
    """Return the commands of a checkout's manual; raise SetupError if some are missing."""
    installation = (root / INSTALLATION).read_text(encoding='utf-8')
    installed_files = (root / INSTALLED_FILES).read_text(encoding='utf-8')
    colcon = _section(installation, 'Install with colcon')
    build, test = _lines(colcon, 'colcon build')[0], _lines(colcon, 'colcon test')[0]
    lines = _lines(colcon, '')
    dependencies = lines[:lines.index(build)]
    minimal, = _lines(_section(installation, 'Minimal install on a robot'), 'rosdep install')
    return Commands(
        dependencies=dependencies,
        robot_dependencies=[minimal if line.startswith('rosdep install') else line
                            for line in dependencies],
        build=build, test=test,
        user_pip=_lines(installation, 'python3 -m pip install --user'),
        system_pip=re.findall(r'`(sudo python3 -m pip install [^`]*)`', installation),
        target_pip=_lines(installed_files, 'sudo python3 -m pip install --target /opt/fleet/pip '))


def _section(page: str, heading: str) -> str:
    """Return the text below a heading, up to the next heading."""
    found = re.search(rf'(?ms)^##+ {heading}\n(.*?)(?=^##|\Z)', page)
    if not found:
        raise SetupError(f'{INSTALLATION} has no section "{heading}"')
    return found[1]


def _lines(text: str, start: str) -> List[str]:
    """Return the commands in the text's bash blocks that begin with `start`."""
    blocks = re.findall(r'(?ms)^```bash\n(.*?)^```', text)
    lines = re.sub(r' *\\\n *', ' ', ''.join(blocks)).splitlines()
    found = [line for line in lines if line.startswith(start) and line[:1] not in ('', '#')]
    if not found:
        raise SetupError(f'the manual has no bash command that begins with "{start}"')
    return found
