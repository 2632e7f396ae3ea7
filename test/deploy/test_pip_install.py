# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The README's `pip install` of a local repository, with the pip that came with this Python."""

from pathlib import Path
import re
import subprocess
import sys

README = Path(__file__).resolve().parents[2] / 'README.md'


def test_pip_clones_the_local_repository_that_the_readme_names(tmp_path):
    """Before 24.1, pip rejects `name @ git+file:///path`: the address needs a host."""
    (tmp_path / 'setup.py').write_text(
        "from setuptools import setup\nsetup(name='robot_swarm_orch', version='9', "
        "extras_require={'ros': []})\n")
    for command in (['init'], ['add', '.'], ['commit', '--message=Empty package']):
        subprocess.run(['git', '-c', 'user.name=test', '-c', 'user.email=test@example.invalid',
                        *command], cwd=tmp_path, check=True, capture_output=True)
    address, = re.findall(r'(git\+file:\S*)/path/to/a/clone', README.read_text())
    done = subprocess.run(
        [sys.executable, '-m', 'pip', 'install', '--dry-run', '--no-index', '--no-deps',
         '--no-build-isolation', '--ignore-installed',
         f'robot_swarm_orch[ros] @ {address}{tmp_path}'],
        capture_output=True, text=True, check=False)
    assert re.search(r'Would install robot.swarm.orch-9', done.stdout), done.stderr
