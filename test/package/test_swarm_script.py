# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The parts of ./swarm that decide: when to build, which environment, what to tell."""

import fcntl
from importlib.machinery import SourceFileLoader
from importlib.util import module_from_spec, spec_from_loader
import itertools
from pathlib import Path
import shutil
import subprocess
import sys
from types import SimpleNamespace

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def swarm(tmp_path, monkeypatch):
    """Return the script as a module that believes to lie in an empty checkout."""
    loader = SourceFileLoader('swarm_script', str(ROOT / 'swarm'))
    module = module_from_spec(spec_from_loader(loader.name, loader))
    monkeypatch.setattr(sys, 'dont_write_bytecode', True)
    monkeypatch.setattr(sys, 'path', list(sys.path))
    loader.exec_module(module)
    monkeypatch.setattr(module, 'ROOT', tmp_path)
    return module


@pytest.fixture
def checkout(tmp_path):
    """Return a checkout with the files that the build reads."""
    (tmp_path / 'bootstrap').mkdir()
    for name in ('CMakeLists.txt', 'bootstrap/idl_cache.py', 'bootstrap/tf_messages.py',
                 'package.xml', 'setup.cfg', 'setup.py', 'setup_interfaces.py'):
        (tmp_path / name).write_text(name)
    (tmp_path / 'msg').mkdir()
    (tmp_path / 'msg' / 'Lease.msg').write_text('uint64 term\n')
    return tmp_path


@pytest.mark.parametrize('name, text', [
    ('msg/Lease.msg', 'uint32 term\n'), ('msg/Order.msg', ''), ('setup.py', 'new')])
def test_a_changed_or_new_source_of_the_build_calls_for_a_build(swarm, checkout, name, text):
    """The digest that is stamped on a build changes with its inputs."""
    before = swarm.digest(swarm.build_inputs())
    assert swarm.digest(swarm.build_inputs()) == before
    (checkout / name).write_text(text)
    assert swarm.digest(swarm.build_inputs()) != before


def test_a_moved_line_between_two_files_changes_the_digest(swarm, tmp_path):
    """Contents are told apart by file, not run together."""
    first, second = tmp_path / 'a', tmp_path / 'b'
    first.write_text('xy')
    second.write_text('z')
    before = swarm.digest([first, second])
    first.write_text('x')
    second.write_text('yz')
    assert swarm.digest([first, second]) != before


def test_the_build_is_done_once_and_again_after_a_change(swarm, checkout):
    """A second use starts at once."""
    place = swarm.Workplace('jazzy-py3.12')
    place.install.mkdir(parents=True)
    environment = {'AMENT_PREFIX_PATH': '/opt/ros/jazzy'}
    assert len(list(swarm.build_steps(place, 'python3', environment))) == 1
    assert list(swarm.build_steps(place, 'python3', environment)) == []
    (checkout / 'setup.py').write_text('new')
    assert len(list(swarm.build_steps(place, 'python3', environment))) == 1


@pytest.fixture
def set_up(swarm, checkout, monkeypatch):
    """Return a function that runs ./swarm without any process and lists the set-up steps."""
    shutil.copytree(ROOT / 'requirements', checkout / 'requirements')
    titles = []

    def run_steps(*sequences):
        for step in itertools.chain(*sequences):
            titles.append(step.title)
            for name in ('venv', 'install', 'env'):
                (step.log.parent / name).mkdir(exist_ok=True)
            if step.title == 'messages' and step.environment.get('SWARM_CPP_MESSAGES') != '0':
                libraries = swarm.wheels_workplace()[0].prefix / 'lib'
                libraries.mkdir(parents=True, exist_ok=True)
                (libraries / 'librobot_swarm_orch__rosidl_typesupport_cpp.so').touch()

    def run(*arguments):
        titles.clear()
        swarm.main(list(arguments))
        return titles

    for name in ('SWARM_CPP_MESSAGES', 'SWARM_GAZEBO', 'SWARM_GAZEBO_PYTHON', 'WAYLAND_DISPLAY'):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(swarm, 'run_steps', run_steps)
    for name in ('choose_python', 'ros_is_sourced', 'check_machine'):
        monkeypatch.setattr(swarm, name, lambda *_: None)
    monkeypatch.setattr(swarm.os, 'execve', lambda *_: None)
    monkeypatch.setattr(swarm.signal, 'pthread_sigmask', lambda *_: None)  # would outlive the test
    return run


def test_the_remaining_packages_are_added_once_and_only_the_cpp_messages_are_built_later(set_up):
    """The demo installs its own set; the first command that needs more adds to it."""
    assert set_up('demo') == [
        'virtual environment', 'ROS 2 and build tools', 'messages', 'tf2_msgs', 'packages',
        'bytecode']
    assert set_up('top') == []
    assert set_up('demo', '--physics', 'mujoco') == ['remaining packages', 'bytecode']
    assert set_up('setup') == ['messages', 'tf2_msgs']
    assert set_up('demo') == []
    assert set_up('setup') == []


def test_the_message_cache_depends_only_on_the_pins_of_the_build(swarm, set_up, monkeypatch):
    set_up('demo')
    monkeypatch.setenv('SWARM_CACHE', 'cache')
    place, pins = swarm.wheels_workplace()[0], swarm.ROOT / 'requirements' / 'python.txt'

    def cache_with(old, new):
        pins.write_text(pins.read_text().replace(old, new))
        step = next(swarm.build_steps(place, 'python3', {'AMENT_PREFIX_PATH': ''}))
        return step.environment['_SWARM_MESSAGE_CACHE']
    assert cache_with('', '') == cache_with('mypy==', 'mypy==1') != cache_with('empy==', 'empy==1')


def test_gazebo_is_installed_once_for_its_window_or_when_chosen(swarm, set_up, monkeypatch):
    set_up('setup')
    monkeypatch.setattr('bootstrap.gazebo.DISK_NEEDED_GB', 0)
    monkeypatch.setattr(shutil, 'which', lambda name: name)
    monkeypatch.setenv('DISPLAY', ':0')
    assert set_up('demo', '--physics', 'gazebo') == []
    assert set_up('demo', '--gazebo-window') == ['Gazebo Jetty']
    assert set_up('demo', '--gazebo-window') == []
    monkeypatch.setenv('SWARM_GAZEBO', 'harmonic')
    monkeypatch.setenv('SWARM_GAZEBO_PYTHON', '/own/bin/python')
    assert set_up('demo', '--gazebo-window') == []
    monkeypatch.setenv('SWARM_GAZEBO_PYTHON', f'{swarm.ROOT}/.swarm/gazebo/bin/python')
    assert set_up('demo', '--physics=gazebo') == ['Gazebo Harmonic']
    environment = swarm.run_environment(swarm.wheels_workplace()[0], {})
    assert 'gazebo-harmonic' in environment['SWARM_GAZEBO_PYTHON']


@pytest.mark.parametrize('name, value, reason', [
    ('DISPLAY', '', 'needs a display'), ('PATH', '', 'needs micromamba'),
    ('SWARM_GAZEBO', 'garden', 'must be one of jetty')])
def test_a_window_that_cannot_open_is_reported_before_any_installation(
        set_up, monkeypatch, capsys, name, value, reason):
    monkeypatch.setenv('DISPLAY', ':0')
    monkeypatch.setenv(name, value)
    assert set_up('demo', '--gazebo-window') == []
    assert reason in capsys.readouterr().err


def test_an_emergency_stop_does_not_wait_for_another_commands_set_up(swarm, set_up):
    set_up('demo')
    with swarm.locked(swarm.wheels_workplace()[0].folder):
        assert set_up('estop') == []


def test_changed_pins_make_a_new_environment(set_up, checkout):
    """No set counts as installed after that."""
    first = list(set_up('setup'))
    assert 'remaining packages' in first
    with open(checkout / 'requirements' / 'python.txt', 'a') as pins:
        pins.write('more==1.0\n')
    assert set_up('setup') == first


def test_ros_stays_on_this_machine_whatever_the_caller_had_set(swarm, monkeypatch):
    """Neither discovery servers nor static peers nor another domain leak in."""
    monkeypatch.setenv('ROS_DOMAIN_ID', '0')
    monkeypatch.setenv('ROS_STATIC_PEERS', '192.0.2.1')
    monkeypatch.setenv('ROS_DISCOVERY_SERVER', '192.0.2.1:11811')
    monkeypatch.setenv('ROS_AUTOMATIC_DISCOVERY_RANGE', 'SUBNET')
    monkeypatch.delenv('SWARM_DOMAIN_ID', raising=False)
    environment = swarm.base_environment(swarm.Workplace('jazzy-py3.12'), sourced=False)
    assert environment['ROS_AUTOMATIC_DISCOVERY_RANGE'] == 'LOCALHOST'
    assert environment['ROS_DOMAIN_ID'] == swarm.DOMAIN_ID
    assert 'ROS_STATIC_PEERS' not in environment
    assert 'ROS_DISCOVERY_SERVER' not in environment


def test_a_sourced_ros_keeps_its_search_paths_behind_ours(swarm, monkeypatch):
    """The package comes first, the installation stays reachable."""
    monkeypatch.setenv('AMENT_PREFIX_PATH', '/opt/ros/jazzy')
    monkeypatch.setenv('PYTHONPATH', '/opt/ros/jazzy/lib')
    place = swarm.Workplace('sourced-jazzy-py3.12')
    environment = swarm.run_environment(place, swarm.base_environment(place, sourced=True))
    assert environment['AMENT_PREFIX_PATH'] == f'{place.prefix}:/opt/ros/jazzy'
    assert environment['PYTHONPATH'].split(':')[-1] == '/opt/ros/jazzy/lib'


def test_nodes_and_tests_may_cache_their_bytecode(swarm):
    """CI systems often forbid that, which slows down the start of every process."""
    assert 'PYTHONDONTWRITEBYTECODE' not in swarm.run_environment(
        swarm.Workplace('jazzy-py3.12'), {'PYTHONDONTWRITEBYTECODE': '1'})


def test_an_unknown_distribution_is_refused_in_one_line(swarm, monkeypatch):
    """A mistyped name must not end in a page of pip output."""
    monkeypatch.setenv('SWARM_ROS_DISTRO', 'jazy')
    with pytest.raises(swarm.SetupError, match='jazy.*jazzy, kilted'):
        swarm.wheels_workplace()


def test_missing_compiler_headers_and_disk_are_named_with_their_package(
        swarm, tmp_path, monkeypatch):
    """One line says what to install."""
    place = swarm.Workplace('jazzy-py3.12')
    place.folder.mkdir(parents=True)
    monkeypatch.setattr(swarm.platform, 'machine', lambda: 'x86_64')
    monkeypatch.setattr(swarm.sysconfig, 'get_path', lambda name: str(tmp_path))
    with pytest.raises(swarm.SetupError, match='apt install python3.*-dev'):
        swarm.check_machine(place)
    (tmp_path / 'Python.h').touch()
    monkeypatch.setenv('CXX', str(tmp_path / 'missing'))
    with pytest.raises(swarm.SetupError, match=r'apt install g\+\+'):
        swarm.check_machine(place)
    monkeypatch.setenv('CXX', sys.executable)
    monkeypatch.setattr(swarm, 'DISK_NEEDED_GB', 1e9)
    with pytest.raises(swarm.SetupError, match='GB of free disk'):
        swarm.check_machine(place)


def test_on_arm_without_ros_nothing_is_installed_and_the_way_out_is_named(
        swarm, monkeypatch, capsys):
    monkeypatch.setattr(swarm.platform, 'machine', lambda: 'aarch64')
    for name in ('choose_python', 'ros_is_sourced'):
        monkeypatch.setattr(swarm, name, lambda: None)
    monkeypatch.setattr(swarm, 'requirement_files', lambda *_: [])
    monkeypatch.setattr(swarm, 'run_steps', lambda *_: pytest.fail('the set-up began'))
    assert swarm.main(['demo']) == 1
    assert 'this machine is aarch64: install ROS 2' in capsys.readouterr().err
    with pytest.raises(SystemExit, match='aarch64: build with colcon'):
        pytest.importorskip('setup_requirements').get_requires_for_build_wheel()


@pytest.fixture
def chosen_python(swarm, monkeypatch):
    """Return a function that says which other Python the script would start, if any."""
    def choose(rclpy=None, has_headers=True):
        started = []
        monkeypatch.setattr(swarm.os, 'environ', {})
        monkeypatch.setattr(swarm.os, 'execv', lambda python, _: started.append(python))
        monkeypatch.setattr(swarm, 'ros_is_sourced', lambda: rclpy is not None)
        monkeypatch.setattr(swarm, 'has_headers', lambda: has_headers)
        with monkeypatch.context() as machine:
            machine.setattr(swarm.importlib.util, 'find_spec',
                            lambda _: SimpleNamespace(origin=rclpy))
            machine.setattr(swarm.shutil, 'which', lambda name, path: f'/usr/bin/{name}')
            swarm.choose_python()
        return next(iter(started), None)
    return choose


def test_a_sourced_ros_gets_the_python_that_it_was_built_for(swarm, chosen_python):
    rclpy = '/opt/ros/jazzy/lib/python{}/site-packages/rclpy/__init__.py'
    other = '3.13' if swarm.python_version() == '3.12' else '3.12'
    assert chosen_python(rclpy.format(other)) == f'/usr/bin/python{other}'
    assert chosen_python(rclpy.format(swarm.python_version())) is None


def test_a_python_without_headers_is_passed_over(swarm, chosen_python, monkeypatch):
    monkeypatch.setattr(swarm, 'PYTHON_VERSIONS', (sys.version_info[:2], (3, 0)))
    monkeypatch.setattr(swarm, 'find', {(3, 0): '/opt/python3.0'}.get)
    assert chosen_python() is None
    assert chosen_python(has_headers=False) == '/opt/python3.0'


def test_one_set_up_at_a_time(swarm, tmp_path):
    """While one process holds the lock, another cannot take it."""
    with swarm.locked(tmp_path / 'place'):
        with open(tmp_path / 'place' / 'lock') as lock, pytest.raises(BlockingIOError):
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)


@pytest.mark.parametrize('line', [
    '================== 3 passed, 1 skipped in 0.12s ==================',
    '=========== 1 failed, 2 passed, 1 warning in 61.20s (0:01:01) ===========',
    '3 passed in 0.01s', '============ no tests ran in 0.00s ============'])
def test_the_closing_line_of_pytest_is_recognised(swarm, line):
    """With and without rules, whatever it counts."""
    assert swarm.CLOSING_LINE.fullmatch(line)


@pytest.mark.parametrize('line', ['Summary: 1 package finished [3.0s]', 'it took 3 s', ''])
def test_other_lines_are_not_taken_for_the_closing_line(swarm, line):
    """The summary of colcon comes after that of pytest."""
    assert not swarm.CLOSING_LINE.fullmatch(line)


def test_the_printed_environment_is_shell_code_that_keeps_odd_values(swarm, capsys, monkeypatch):
    """`eval "$(./swarm env)"` survives spaces and quotes."""
    monkeypatch.delenv('SWARM_TRIAL', raising=False)
    swarm.print_environment({'SWARM_TRIAL': "it's a $trial"})
    exports = [line for line in capsys.readouterr().out.splitlines() if 'SWARM_TRIAL' in line]
    shown = subprocess.run(['sh', '-c', f'{exports[0]}\nprintf %s "$SWARM_TRIAL"'],
                           capture_output=True, text=True)
    assert shown.stdout == "it's a $trial"
