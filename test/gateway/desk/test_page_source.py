# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page's scripts: their types, which stand in comments, hold, and so does their style."""

from pathlib import Path
import shutil
import subprocess

import pytest
import robot_swarm_orch

pytestmark = pytest.mark.tier('commit')

PAGE = Path(robot_swarm_orch.__file__).parent / 'gateway' / 'desk'
TOOLS = Path(__file__).resolve().parents[3] / '.swarm' / 'desk'


@pytest.fixture
def checks(tmp_path):
    """Return a folder with the page and what checks it."""
    if not (TOOLS / 'node_modules').is_dir():
        pytest.skip('the checks of the page are not installed: run .ci/browser')
    (tmp_path / 'node_modules').symlink_to(TOOLS / 'node_modules')
    for name in ('package.json', 'tsconfig.json', 'eslint.config.js'):
        shutil.copy(Path(__file__).parent / 'tools' / name, tmp_path)
    shutil.copytree(PAGE, tmp_path / 'page')
    return tmp_path


@pytest.mark.parametrize('command', [['tsc', '-p', '.'], ['eslint', 'page']])
def test_the_scripts_of_the_page_are_sound(checks, command):
    done = subprocess.run([checks / 'node_modules' / '.bin' / command[0], *command[1:]],
                          cwd=checks, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.tier('rotation')
def test_a_wrong_type_is_found(checks):
    """A check that cannot fail is none."""
    for script in (checks / 'page').rglob('*.js'):
        script.unlink()  # the test above checks them
    (checks / 'page' / 'bad.js').write_text('/** @type {number} */\nexport const one = "one";\n')
    done = subprocess.run([checks / 'node_modules' / '.bin' / 'tsc', '-p', '.'], cwd=checks,
                          capture_output=True, text=True)
    assert 'bad.js' in done.stdout
