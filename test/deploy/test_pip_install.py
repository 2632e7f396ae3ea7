# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The documented `pip install`: of a local repository, and with the packages of a robot only."""

from pathlib import Path
import re
import subprocess
import sys

import pytest
from robot_swarm_orch.util.dependencies import WITHOUT_ROSDEP_KEY
from setup_requirements import to_run

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / 'docs' / 'installation.md'
ROSDEP_KEYS = {'pyyaml': 'yaml', 'prometheus_client': 'prometheus-client', 'pyopenssl': 'openssl'}
LEFT_OUT = ('PIL', 'cv2', 'defusedxml', 'fastapi', 'httptools', 'httpx', 'jwt', 'matplotlib',
            'numba', 'onnxruntime', 'openpyxl', 'pydantic', 'starlette', 'uvicorn', 'uvloop',
            'websockets')


def test_pip_clones_the_local_repository_that_the_manual_names(tmp_path):
    """Before 24.1, pip rejects `name @ git+file:///path`: the address needs a host."""
    (tmp_path / 'setup.py').write_text(
        "from setuptools import setup\nsetup(name='robot_swarm_orch', version='9', "
        "extras_require={'ros': []})\n")
    for command in (['init'], ['add', '.'], ['commit', '--message=Empty package']):
        subprocess.run(['git', '-c', 'user.name=test', '-c', 'user.email=test@example.invalid',
                        *command], cwd=tmp_path, check=True, capture_output=True)
    address, = re.findall(r'(git\+file:\S*)/path/to/a/clone', PAGE.read_text())
    done = subprocess.run(
        [sys.executable, '-m', 'pip', 'install', '--dry-run', '--no-index', '--no-deps',
         '--no-build-isolation', '--ignore-installed',
         f'robot_swarm_orch[ros] @ {address}{tmp_path}'],
        capture_output=True, text=True, check=False)
    assert re.search(r'Would install robot.swarm.orch-9', done.stdout), done.stderr


def packages(monkeypatch, profile):
    """Return the names of the packages that pip installs for a profile."""
    monkeypatch.setenv('SWARM_PROFILE', profile)
    return {re.match(r'[\w-]+', line)[0] for line in to_run()}


def test_only_the_robot_profile_leaves_packages_out(monkeypatch):
    large = {'fastapi', 'matplotlib', 'opencv-python-headless', 'openpyxl', 'uvicorn'}
    assert large <= packages(monkeypatch, '') == packages(monkeypatch, 'full')
    assert large.isdisjoint(packages(monkeypatch, 'robot'))
    with pytest.raises(SystemExit, match='SWARM_PROFILE=robt: must be full or robot'):
        packages(monkeypatch, 'robt')


def test_the_documented_rosdep_command_installs_the_robot_profile(monkeypatch):
    skipped, = re.findall(r'--skip-keys "(.*)"', PAGE.read_text())
    declared = re.findall(r'>(python3-.*)</exec_depend>', (ROOT / 'package.xml').read_text())
    assert {*declared, *WITHOUT_ROSDEP_KEY} - set(skipped.split()) == {
        f'python3-{ROSDEP_KEYS.get(name, name)}' for name in packages(monkeypatch, 'robot')}


@pytest.mark.parametrize('module', ['nodes.edge_node', 'nodes.launch_checks'])
def test_what_a_robot_starts_imports_without_the_other_packages(module):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    done = subprocess.run(
        [sys.executable, '-c', f'import sys; sys.modules.update(dict.fromkeys({LEFT_OUT}))\n'
         f'import robot_swarm_orch.{module}'], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
