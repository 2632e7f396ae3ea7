# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""What is listed as supported is what `.ci/platforms` tests, and its failures count."""

from importlib import import_module
from pathlib import Path
import re
import shlex
import shutil
import subprocess
import sys

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def platforms(monkeypatch):
    """Return the module behind `.ci/platforms`."""
    monkeypatch.syspath_prepend(ROOT)
    return import_module('bootstrap.platforms')


def test_the_manual_and_the_workflow_list_the_tested_platforms(platforms):
    tested = [(one.name, one.distro, '%d.%d' % one.python) for one in platforms.PLATFORMS]
    page = (ROOT / 'docs' / 'installation.md').read_text().lower()
    assert re.findall(r'(?m)^\| `(\w+)` \| (\w+) \| (3\.\d+) \|', page) == tested
    workflow = yaml.safe_load((ROOT / '.github' / 'workflows' / 'ci.yml').read_text())
    assert workflow['jobs']['platforms']['strategy']['matrix']['include'] == [
        {'platform': name, 'python': python} for name, _, python in tested]


def test_the_jobs_that_run_the_suite_have_the_history_and_the_packages_of_the_manual(platforms):
    jobs = yaml.safe_load((ROOT / '.github' / 'workflows' / 'ci.yml').read_text())['jobs']
    assert [jobs[name]['steps'][0]['with']['fetch-depth'] for name in ('ros', 'no_ros')] == [0, 0]
    installed = jobs['ros']['steps'][1]['run'].replace('"', '').split()
    commands = import_module('bootstrap.ubuntu.commands').read_commands(ROOT)
    assert {word for line in commands.user_pip if 'pyopenssl' not in line
            for word in shlex.split(line)} <= set(installed)


def test_the_workflow_runs_the_suite_with_each_supported_python(platforms):
    job = yaml.safe_load((ROOT / '.github' / 'workflows' / 'ci.yml').read_text())['jobs']['no_ros']
    assert job['strategy']['matrix']['python'] == [
        '%d.%d' % one for one in sorted(import_module('bootstrap.pythons').PYTHON_VERSIONS)]
    assert 'matrix.python' in job['env']['SWARM_PYTHON']


def test_the_preferred_python_is_the_one_that_version_managers_choose(platforms):
    preferred = import_module('bootstrap.pythons').PYTHON_VERSIONS[0]
    assert (ROOT / '.python-version').read_text() == '%d.%d\n' % preferred


def test_each_distribution_and_the_oldest_and_newest_python_have_a_platform(platforms):
    assert {f'ros-{one.distro}.txt' for one in platforms.PLATFORMS} == {
        path.name for path in (ROOT / 'requirements').glob('ros-*.txt')}
    versions = import_module('bootstrap.pythons').PYTHON_VERSIONS
    assert {min(versions), max(versions)} <= {one.python for one in platforms.PLATFORMS}


def test_all_platforms_run_and_one_failure_fails_the_run(platforms, monkeypatch, capsys):
    monkeypatch.setattr(platforms, 'passes', lambda platform, *tests: platform.name != 'oldest')
    assert platforms.main([]) == 1
    assert capsys.readouterr().out.splitlines()[-1].startswith('1 failed, 2 passed in ')
    assert platforms.main(['newest']) == 0


def test_ci_installs_on_ubuntu_in_every_turn_and_tests_each_platform_in_its_own(
        platforms, monkeypatch):
    short = ('ubuntu', platforms.SHORT_COLCON_TESTS)
    assert (ROOT / platforms.SHORT_COLCON_TESTS).is_file()
    for turn, expected in (('9', [short, ('oldest', None)]), ('10', [('ubuntu', None)]),
                           ('11', [short, ('newest', None)])):
        monkeypatch.setenv('SWARM_TURN', turn)
        chosen = platforms.named_platforms('ci')
        assert [(one.name, one.colcon_tests) for one in chosen] == expected


def run_ci(folder, scripts):
    """Run a copy of `.ci/run`, with shell scripts in place of the programs that it starts."""
    (folder / '.ci').mkdir()
    shutil.copy(ROOT / '.ci' / 'run', folder / '.ci')
    for name, script in {'.ci/platforms': '', 'swarm': 'echo suite', 'python3': '', 'c++': '',
                         'id': 'echo 0', 'apt-get': 'exit 1', **scripts}.items():
        (folder / name).write_text(f'#!/bin/sh\n{script}\n')
        (folder / name).chmod(0o755)
    return subprocess.run([folder / '.ci' / 'run'], env={'PATH': f'{folder}:/usr/bin:/bin'},
                          capture_output=True, text=True)


@pytest.mark.parametrize('status, last_line', [(0, 'suite'), (1, 'platforms')])
def test_ci_fails_with_a_platform(tmp_path, status, last_line):
    done = run_ci(tmp_path, {'.ci/platforms': f'echo platforms; exit {status}'})
    assert (done.returncode, done.stdout.split()[-1]) == (status, last_line)


@pytest.mark.parametrize('wanted, installed', [('a b', ['a b']), ('a lost b', ['a', 'b'])])
def test_ci_installs_packages_together_unless_one_is_not_available(tmp_path, wanted, installed):
    done = run_ci(tmp_path, {
        'python3': f'echo {wanted}',
        'apt-get': 'case "$*" in *lost*) exit 1;; install*) shift 5; echo "$@";; esac'})
    assert (done.returncode, done.stdout.splitlines()) == (0, [*installed, 'suite'])
    assert ('lost could not be installed' in done.stderr) == ('lost' in wanted)


def test_a_python_is_found_in_pyenv_or_its_absence_is_explained(platforms, tmp_path, monkeypatch):
    version, pythons = sys.version_info[:2], import_module('bootstrap.pythons')
    monkeypatch.setenv('PATH', str(tmp_path))
    monkeypatch.setenv('PYENV_ROOT', str(tmp_path))
    with pytest.raises(platforms.SetupError, match='was not found.*micromamba'):
        pythons.find_or_install(version, tmp_path)
    python = tmp_path / 'versions' / ('%d.%d.1' % version) / 'bin' / ('python%d.%d' % version)
    python.parent.mkdir(parents=True)
    python.write_text('#!/bin/sh\n')
    python.chmod(0o755)
    assert pythons.find_or_install(version, tmp_path) == str(python)
