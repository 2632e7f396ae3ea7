# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The programs that judge files of `deploy/`, and a wheel of what an image is built from."""

import os
from pathlib import Path
import shutil
import subprocess
import sys

import pytest

ROOT = Path(__file__).resolve().parents[2]
DEPLOY = ROOT / 'deploy'
TOOLS = ROOT / '.swarm' / 'deploy' / 'bin'
REMEDIES = {'promtool': 'apt install prometheus', 'systemd-analyze': 'apt install systemd'}


@pytest.fixture(scope='session')
def judge():
    """Return a function that runs a program and returns what it says; a skip where it lacks."""
    def run(*command, text=None, good=0):
        path = os.pathsep.join([os.environ['PATH'], str(TOOLS)])
        program = shutil.which(command[0], path=path)
        if program is None:
            pytest.skip(f'{command[0]} is not installed: {REMEDIES.get(command[0], ".ci/deploy")}')
        surroundings = {name: value for name, value in os.environ.items()
                        if name not in ('PYTHONPATH', 'LD_LIBRARY_PATH')}
        result = subprocess.run(
            [program, *map(str, command[1:])], input=text, text=True, capture_output=True,
            check=False, env={**surroundings, 'PATH': path})
        assert result.returncode == good, result.stdout + result.stderr
        return result.stdout
    return run


@pytest.fixture(scope='session')
def wheel(tmp_path_factory):
    """
    Return a wheel, built from the files that Docker would get to see.

    With the messages that colcon has compiled, if they are those of this source: else it would
    take minutes.
    """
    folder = tmp_path_factory.mktemp('wheel')
    context = folder / 'context'
    context.mkdir()
    for line in (DEPLOY / 'Dockerfile.dockerignore').read_text().splitlines():
        source = ROOT / line[1:]
        if line.startswith('!') and source.is_dir():
            shutil.copytree(source, context / source.name,
                            ignore=shutil.ignore_patterns('__pycache__'))
        elif line.startswith('!'):
            shutil.copy(source, context)
    for prefix in map(Path, os.environ.get('AMENT_PREFIX_PATH', '').split(os.pathsep)):
        made = prefix.parents[1] / 'build' / prefix.name / 'build' / 'interfaces'
        if (made / 'built_from').is_file():
            break
    else:
        pytest.skip('the messages are not built; ./swarm test builds them')
    base = os.environ['AMENT_PREFIX_PATH'].partition(os.pathsep)[2]
    environment = {**os.environ, 'AMENT_PREFIX_PATH': base}
    digest = subprocess.run(
        [sys.executable, '-c', 'import setup_interfaces; print(setup_interfaces.inputs_digest())'],
        cwd=context, env=environment, capture_output=True, text=True, check=True).stdout.strip()
    if digest != (made / 'built_from').read_text():
        pytest.skip('the messages are built of another source; ./swarm setup builds them')
    target = folder / 'build' / 'interfaces'
    shutil.copytree(made / 'install', target / 'install')
    shutil.copy(made / 'built_from', target)
    subprocess.run(
        [sys.executable, 'setup.py', '-q', 'build', '-b', folder / 'build',
         'bdist_wheel', '-d', folder], cwd=context, env=environment, capture_output=True,
        check=True)
    found, = folder.glob('*.whl')
    return found


@pytest.fixture(scope='session')
def debian_root():
    """Return a minimal Debian with Python and systemd; made once, and kept in `.swarm/`."""
    if os.geteuid() != 0 or shutil.which('debootstrap') is None:
        pytest.skip('a base system needs root and debootstrap: .ci/deploy --slow')
    root = ROOT / '.swarm' / 'debian-13-root'
    if not root.exists():
        partial = root.with_suffix('.partial')
        shutil.rmtree(partial, ignore_errors=True)
        subprocess.run(
            ['debootstrap', '--variant=minbase', '--include=ca-certificates,dbus,python3,'
             'python3-dev,python3-venv,python-is-python3,systemd,systemd-sysv', 'trixie',
             partial], check=True, env={'PATH': '/usr/sbin:/usr/bin:/sbin:/bin'})
        partial.rename(root)
    return root
