# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Ctrl-C while a node or a command imports its modules ends it without any output."""

import os
from pathlib import Path
import signal
import subprocess
import sys

import pytest
from robot_swarm_orch.domain.node_kinds import KINDS

pytestmark = pytest.mark.tier('commit')

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')

# Sends Ctrl-C when a module is first imported, and then fails as extension modules do.
HOOK = """
import os, signal, sys

class Interrupter:
    def find_spec(self, name, path=None, target=None):
        if name == os.environ['INTERRUPT_AT']:
            sys.meta_path.remove(self)
            try:
                signal.raise_signal(signal.SIGINT)
            except KeyboardInterrupt:
                raise RuntimeError('initialisation failed') from None

signal.signal(signal.SIGINT, signal.default_int_handler)
sys.meta_path.insert(0, Interrupter())
"""


def interrupted(folder, module, *arguments):
    """Return (exit status, output) of a Python program that gets Ctrl-C at an import."""
    (folder / 'sitecustomize.py').write_text(HOOK)
    done = subprocess.run(
        [sys.executable, *arguments], capture_output=True, text=True, timeout=120.0, cwd=folder,
        env={**os.environ, 'INTERRUPT_AT': module,
             'PYTHONPATH': os.pathsep.join((str(folder), os.environ.get('PYTHONPATH', '')))})
    return done.returncode, done.stdout + done.stderr


@pytest.mark.parametrize('kind', KINDS)
def test_a_node_ends_quietly(tmp_path, kind):
    assert interrupted(tmp_path, 'robot_swarm_orch.errors', '-m',
                       f'robot_swarm_orch.nodes.{kind}_node', '--ros-args') == (0, '')


def test_the_scripts_of_colcon_and_pip_end_quietly(tmp_path):
    (tmp_path / 'edge_node').write_text('from robot_swarm_orch.nodes.edge_node import main\n')
    installed = [Path(prefix) / 'lib' / 'robot_swarm_orch' / 'edge_node'
                 for prefix in os.environ.get('AMENT_PREFIX_PATH', '').split(os.pathsep)]
    for script in (tmp_path / 'edge_node', *filter(Path.is_file, installed)):
        assert interrupted(tmp_path, 'robot_swarm_orch.errors', str(script)) == (0, '')


@pytest.mark.parametrize('module', ['argparse', 'robot_swarm_orch.cli.operate.fleet', 'rclpy'])
def test_a_command_ends_quietly(tmp_path, module):
    assert interrupted(tmp_path, module, '-m', 'robot_swarm_orch.cli', 'leader', '--site',
                       'nowhere', '--timeout', '60') == (128 + signal.SIGINT, '')


def test_a_program_that_only_imports_the_package_keeps_its_handling(tmp_path):
    (tmp_path / 'edge_node').write_text('import robot_swarm_orch.config\n')
    status, output = interrupted(tmp_path, 'robot_swarm_orch.errors', 'edge_node')
    assert status == 1 and 'initialisation failed' in output
