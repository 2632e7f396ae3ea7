# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""./swarm and the installed `swarm` use each variable of the caller, or say why they cannot."""

from importlib import import_module
import os
from pathlib import Path
import subprocess

import pytest

from robot_swarm_orch.util.ros_environment import ignored_variables, surroundings, wheel_reasons

ROOT = Path(__file__).resolve().parents[2]
SETTINGS = {
    'AMENT_PREFIX_PATH': '/opt/other', 'CMAKE_PREFIX_PATH': '/opt/other',
    'CYCLONEDDS_URI': 'cyclone.xml', 'FASTDDS_DEFAULT_PROFILES_FILE': 'fast.xml',
    'FASTRTPS_DEFAULT_PROFILES_FILE': 'fast.xml', 'LD_LIBRARY_PATH': '/opt/other/lib',
    'PYTHONDONTWRITEBYTECODE': '1', 'PYTHONHOME': '/opt/other',
    'PYTHONPATH': '/opt/other/lib/python3.12/site-packages',
    'RMW_IMPLEMENTATION': 'rmw_cyclonedds_cpp', 'ROS_AUTOMATIC_DISCOVERY_RANGE': 'SUBNET',
    'ROS_DISCOVERY_SERVER': 'server', 'ROS_DISTRO': 'humble', 'ROS_DOMAIN_ID': '0',
    'ROS_LOCALHOST_ONLY': '0', 'ROS_STATIC_PEERS': 'peer', 'ROS_SUPER_CLIENT': 'TRUE',
    'VIRTUAL_ENV': '/opt/venv'}


def with_fast_dds(prefix):
    """Register the middleware of the wheels in a prefix."""
    index = prefix / 'share' / 'ament_index' / 'resource_index' / 'rmw_typesupport'
    index.mkdir(parents=True)
    for name in ('rmw_fastrtps_cpp', 'rmw_implementation'):
        (index / name).touch()


@pytest.fixture
def prepared(tmp_path, monkeypatch):
    """Return a function from the caller's variables to ./swarm's environment and its messages."""
    monkeypatch.syspath_prepend(ROOT)
    module = import_module('bootstrap.environment')
    place = module.Folders(tmp_path / '.swarm' / 'jazzy-py3.12')
    with_fast_dds(place.venv)
    assert {name for name in module.DISCOVERY + module.OF_OTHERS if name[0] != '_'} <= {*SETTINGS}

    def prepare(variables, sourced=False):
        with monkeypatch.context() as patch:
            patch.setattr(os, 'environ', dict(variables))
            environment = module.run_environment(place, module.base_environment(place, sourced))
            return environment, module.ignored_settings(place, environment, sourced)
    return prepare


@pytest.mark.parametrize('name', SETTINGS)
def test_each_ignored_variable_is_named_with_a_reason(prepared, name):
    _, (line,) = prepared({name: SETTINGS[name]})
    assert line.startswith(f'ignoring {name}={SETTINGS[name]}: ')
    assert f'`{name}`' in (ROOT / 'docs' / 'installation.md').read_text()


def test_settings_that_hold_anyway_and_its_own_cause_no_message(prepared):
    environment, lines = prepared({'ROS_DISTRO': 'jazzy', 'ROS_LOCALHOST_ONLY': '1',
                                   'RMW_IMPLEMENTATION': '', 'PATH': '/bin'})
    assert lines == prepared(environment)[1] == []


@pytest.mark.parametrize('middleware, sourced', [
    ('rmw_fastrtps_cpp', False), ('rmw_cyclonedds_cpp', True)])
def test_a_middleware_that_is_installed_is_used(prepared, middleware, sourced):
    environment, lines = prepared({'RMW_IMPLEMENTATION': middleware}, sourced)
    assert (environment['RMW_IMPLEMENTATION'], lines) == (middleware, [])
    assert ('one_host' in environment.get('CYCLONEDDS_URI', '')) == ('cyclone' in middleware)


def test_a_folder_with_plugins_stays_on_the_module_path(prepared):
    environment, (line,) = prepared({'PYTHONPATH': f'/srv/plugins:{SETTINGS["PYTHONPATH"]}'})
    assert environment['PYTHONPATH'].endswith(':/srv/plugins') and 'plugins' not in line


def test_the_command_that_pip_installs_does_the_same(tmp_path):
    packages = tmp_path / 'lib' / 'python3.12' / 'site-packages'
    (packages / 'ros_wheels_bootstrapper').mkdir(parents=True)
    (tmp_path / 'lib' / 'librobot_swarm_orch__rosidl_generator_c.so').touch()
    with_fast_dds(tmp_path)
    usable = {'RMW_IMPLEMENTATION': 'rmw_fastrtps_cpp', 'PYTHONPATH': '/srv/plugins'}
    assert usable.items() <= surroundings(usable, packages).items()
    other = {'RMW_IMPLEMENTATION': 'rmw_zenoh_cpp', 'LD_LIBRARY_PATH': str(tmp_path / 'lib')}
    line, = ignored_variables(other, surroundings(other, packages), wheel_reasons(tmp_path),
                              tmp_path)
    assert 'rmw_zenoh_cpp: the ROS wheels have only rmw_fastrtps_cpp;' in line


def test_the_printed_environment_has_swarm_on_its_path(tmp_path):
    if not Path(os.environ.get('VIRTUAL_ENV', '/')).is_relative_to(ROOT / '.swarm'):
        pytest.skip('not the environment of ./swarm')
    path = [entry for entry in os.get_exec_path() if not Path(entry, 'swarm').is_file()]
    done = subprocess.run(['sh', '-c', 'eval "$("$0" env)" && swarm --version', ROOT / 'swarm'],
                          env={**os.environ, 'PATH': os.pathsep.join(path)}, cwd=tmp_path,
                          capture_output=True, text=True)
    assert done.stdout.startswith('robot_swarm_orch '), done.stderr
