# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Installs the test tools: third-party programs that tests run and that need no root.

`./swarm test` installs those that the selected tests use. A tool that cannot be installed is
reported, and its tests are skipped. What only root can install is in `system_packages.py`.
"""

from dataclasses import dataclass
import hashlib
from importlib.util import find_spec
from pathlib import Path
import shutil
import sys
from typing import Dict, Iterable, List, Optional, Tuple

from bootstrap.environment import install_environment
from bootstrap.steps import run_steps, SetupError, Step
from bootstrap.system_packages import find_program

PIP, NPM, CONDA, SCRIPT = 'pip', 'npm', 'micromamba', 'bash'
# Without a network, give up in seconds instead of minutes.
IMPATIENT = {'PIP_RETRIES': '1', 'npm_config_fetch_retries': '1',
             'npm_config_fetch_timeout': '60000', 'npm_config_prefer_offline': 'true'}


@dataclass(frozen=True)
class Tool:
    """
    Something that tests need, and where it comes from.

    `inputs` are glob patterns in the checkout: a change of those files installs the tool again.
    The first is a requirements file for pip, else the script that installs into `.swarm/<name>`.
    A tool without inputs is the conda-forge package of a server, used if the system has none.
    """

    name: str
    installer: str
    size_mb: int
    tests: Tuple[str, ...]  # prefixes of the paths of the tests that use it
    inputs: Tuple[str, ...] = ()


TOOLS = (
    Tool('playwright', PIP, 150, ('test/gateway/desk', 'test/docs/test_built_manual.py'),
         ('requirements/browser.txt',)),
    Tool('desk', NPM, 50, ('test/gateway/desk',), ('.ci/desk', 'test/gateway/desk/tools/*')),
    Tool('clients', NPM, 150,
         ('test/gateway/test_generated_clients.py', 'test/gateway/test_examples.py'),
         ('.ci/clients', 'test/gateway/clients/package*.json', 'test/gateway/clients/*.txt')),
    Tool('vda5050', NPM, 10, ('test/integrations/vda5050',),
         ('.ci/vda5050', 'test/integrations/vda5050/bought/package*.json')),
    Tool('docs', SCRIPT, 120, ('test/docs/test_built_manual.py',),
         ('.ci/docs', 'requirements/docs.txt')),
    Tool('mermaid', NPM, 10, ('test/docs/test_built_manual.py',),
         ('.ci/mermaid', 'docs/extensions/diagrams.py')),
    Tool('ray', PIP, 250,
         ('test/util/test_ray_pool.py', 'test/nodes/test_offload_over_dds.py',
          'test/sim/test_verify.py'), ('requirements/ray.txt',)),
    Tool('mosquitto', CONDA, 50,
         ('test/integrations/vda5050', 'test/devices', 'test/gateway/test_broker')),
    Tool('etcd', CONDA, 50, ('test/evaluation/benchmarks/test_bench_etcd.py',)),
    Tool('deploy', CONDA, 1000, ('test/deploy',), ('.ci/deploy',)),
    Tool('gazebo', CONDA, 1600, ('test/sim/test_gazebo', 'test/sim/test_bodies.py',
                                 'test/sim/test_polygon_physics.py'),
         ('.ci/gazebo',)),
)


def named_tools(names: Iterable[str]) -> List[Tool]:
    """Return the tools with these names; `all` stands for every one."""
    wanted, known = set(names), [tool.name for tool in TOOLS]
    unknown = sorted(wanted - {'all', *known})
    if unknown:
        raise SetupError(f'there is no test tool {unknown[0]!r}: choose from all, '
                         f'{", ".join(known)}')
    return [tool for tool in TOOLS if {'all', tool.name} & wanted]


class Toolbox:
    """The test tools of the checkout `root`. With a sourced ROS 2 there is no `venv`."""

    def __init__(self, root: Path, venv: Optional[Path]) -> None:
        """Change nothing yet."""
        self._root, self._venv = root, venv
        self.folder = root / '.swarm' / 'tools'

    def missing(self, tools: Iterable[Tool]) -> List[Tool]:
        """Return those of the tools that are not installed, or are out of date."""
        return [tool for tool in tools if not self._is_installed(tool)]

    def has_installer(self, tool: Tool) -> bool:
        """Return whether the program that installs a tool is available."""
        return bool(self._venv if tool.installer == PIP else shutil.which(tool.installer))

    def install(self, tool: Tool) -> None:
        """Install a tool, showing progress; raise SetupError if that is not possible."""
        if not self.has_installer(tool):
            raise SetupError(f'cannot install {tool.name} here: {self.remedies([tool])[0]}')
        self.folder.mkdir(parents=True, exist_ok=True)
        # The download stays in a cache beside the installed copy.
        if shutil.disk_usage(self.folder).free < 2e6 * tool.size_mb:
            raise SetupError(f'{tool.name} needs {2 * tool.size_mb} MB of free disk')
        environment = install_environment()
        environment['SWARM_PYTHON'] = sys.executable
        self._stamp(tool).unlink(missing_ok=True)
        try:
            run_steps([Step(f'tool {tool.name} ({tool.size_mb} MB)', self._command(tool),
                            self.folder / f'{tool.name}.log', {**IMPATIENT, **environment},
                            shown_lines=3)])
        except SetupError:
            # Tests would take half an installation for a whole one, and fail instead of skipping.
            shutil.rmtree(self._root / '.swarm' / tool.name, ignore_errors=True)
            raise
        self._stamp(tool).write_text(self._digest(tool))

    def remedies(self, tools: Iterable[Tool]) -> List[str]:
        """Return the commands that install those of the tools that are missing."""
        by_hand: List[str] = []
        by_installer: Dict[str, List[str]] = {}
        for tool in self.missing(tools):
            if tool.installer == PIP and self._venv is None:
                by_hand.append(f'pip install -r {tool.inputs[0]}')
            else:
                note = '' if self.has_installer(tool) else f' (needs {tool.installer})'
                by_installer.setdefault(note, []).append(tool.name)
        return by_hand + [f'./swarm setup {" ".join(names)}{note}'
                          for note, names in sorted(by_installer.items())]

    def search_path(self) -> List[str]:
        """Return the folders with the programs of the installed servers."""
        return [str(self._root / '.swarm' / tool.name / folder) for tool in TOOLS
                if not tool.inputs and self._stamp(tool).exists() for folder in ('bin', 'sbin')]

    def _is_installed(self, tool: Tool) -> bool:
        """Return whether a tool is there as its inputs describe it."""
        if not tool.inputs and find_program(tool.name):
            return True
        if tool.installer == PIP and self._venv is None:
            return find_spec(tool.name) is not None
        stamp = self._stamp(tool)
        return stamp.is_file() and stamp.read_text() == self._digest(tool)

    def _stamp(self, tool: Tool) -> Path:
        """Return the record of a finished installation; it is deleted together with that."""
        in_venv = self._venv if tool.installer == PIP else None
        return (in_venv or self._root / '.swarm' / tool.name) / f'{tool.name}.installed'

    def _digest(self, tool: Tool) -> str:
        """Return a digest of a tool's inputs."""
        paths = [path for pattern in tool.inputs for path in sorted(self._root.glob(pattern))]
        return hashlib.sha256(repr([path.read_bytes() for path in paths]).encode()).hexdigest()

    def _command(self, tool: Tool) -> List[str]:
        """Return the command that installs a tool."""
        if not tool.inputs:
            return [CONDA, 'create', '--yes', '--quiet', '--override-channels', '--channel',
                    'conda-forge', '--prefix', str(self._root / '.swarm' / tool.name), tool.name]
        source = str(self._root / tool.inputs[0])
        if tool.installer != PIP:
            return ['bash', source]
        return [f'{self._venv}/bin/python', '-m', 'pip', 'install', '--no-input', '--no-user',
                '--disable-pip-version-check', '--progress-bar', 'off', '-r', source]
