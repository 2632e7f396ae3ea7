# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The platform `ubuntu` takes its commands from the manual, and fails where a user would."""

from pathlib import Path
import shlex
import subprocess
import sys

from bootstrap.steps import SetupError
from bootstrap.ubuntu.commands import read_commands
from bootstrap.ubuntu.installation import check_test_result, debian_packages
from bootstrap.ubuntu.machine import Machine, pip_requirements
import pytest
from robot_swarm_orch.util.dependencies import needed_for, ROBOT

ROOT = Path(__file__).resolve().parents[2]
COMMANDS = read_commands(ROOT)


@pytest.fixture
def resolve(tmp_path):
    """Return a function from commands to Debian packages, for a workspace with our manifest."""
    def packages(lines, added=''):
        manifest = tmp_path / 'src' / 'ours' / 'package.xml'
        manifest.parent.mkdir(parents=True, exist_ok=True)
        manifest.write_text(
            (ROOT / 'package.xml').read_text().replace('<export>', f'{added}<export>'))
        return debian_packages(Machine(sys.executable, '3.12', tmp_path), tmp_path, lines)
    return packages


@pytest.mark.tier('commit')
def test_the_full_commands_install_what_ubuntu_has_and_nothing_from_pip(resolve):
    projects = {pin.partition('==')[0] for pin in pip_requirements(resolve(COMMANDS.dependencies))}
    assert {one.project for one in needed_for(*ROBOT, 'tools')} <= projects
    assert {'pip', 'colcon-ros', 'pytest-xdist'} <= projects
    assert projects.isdisjoint({'fastapi', 'mypy', 'numba', 'onnxruntime', 'paho-mqtt', 'ruff'})


@pytest.mark.tier('commit')
def test_the_commands_for_a_robot_install_just_its_libraries(resolve):
    libraries = {name for name in resolve(COMMANDS.robot_dependencies) if 'python3-' in name}
    assert libraries == {'python3-pip', *(one.debian for one in needed_for(*ROBOT))}


@pytest.mark.tier('commit')
def test_a_key_that_rosdep_lacks_fails(resolve):
    with pytest.raises(SetupError, match='cannot resolve python3-openssl'):
        resolve(COMMANDS.dependencies, '<exec_depend>python3-openssl</exec_depend>')


def test_a_program_without_a_stand_in_is_not_started(resolve):
    with pytest.raises(SetupError, match='touch'):
        resolve(['sudo touch file'])


def test_a_library_without_a_version_for_ubuntu_fails():
    with pytest.raises(SetupError, match='no version of python3-serial'):
        pip_requirements(['python3-serial'])


def test_a_script_ends_at_the_first_failure_and_stays_below_the_machine(tmp_path):
    machine = Machine(sys.executable, '3.12', tmp_path)
    script = machine.script('echo /opt/fleet/pip  # comment', 'false && true', 'echo too far')
    done = subprocess.run(script, capture_output=True, text=True)
    assert (done.returncode, done.stdout) == (1, f'{machine.root}/opt/fleet/pip\n')


def test_the_pip_commands_install_the_camera_the_gateway_and_the_planner():
    user = {word for line in COMMANDS.user_pip for word in shlex.split(line)}
    assert {'onnxruntime', *(one.requirement for one in needed_for('gateway'))} <= user
    target = {word for line in COMMANDS.target_pip for word in shlex.split(line)}
    features = needed_for('brokers', 'camera', 'doors', 'oidc', 'planner')
    assert {one.name for one in features} <= target
    assert 'fastapi' in target and 'numba' in ' '.join(COMMANDS.system_pip)


@pytest.mark.parametrize('output', [
    '', 'Summary: 0 tests, 0 errors, 0 failures, 0 skipped',
    'Summary: 1 test, 0 errors, 0 failures, 1 skipped',
    'Summary: 9500 tests, 0 errors, 0 failures, 9000 skipped'])
def test_a_colcon_test_that_runs_too_few_tests_fails(output):
    with pytest.raises(SetupError):
        check_test_result(output, 9000)


def test_the_summary_of_the_tests_counts_and_not_that_of_the_packages():
    summary = 'Summary: 9500 tests, 0 errors, 0 failures, 400 skipped'
    assert check_test_result(f'Summary: 1 package finished [9min]\n{summary}\n', 9000) == summary
