# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The launch files under the real `LaunchService`: respawn, and errors that start nothing."""

import os
from pathlib import Path
import signal
import subprocess
import sys
import time

import psutil
import pytest
from robot_swarm_orch.operations.bringup import one_host_environment

pytestmark = pytest.mark.tier('commit')

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('launch_ros', reason='launch comes with a ROS installation, not with the '
                    'wheels')

FOLDER = Path(__file__).resolve().parents[2] / 'launch'
PATIENCE_S = 90.0
# A user's launch file, which includes one of ours in a scope with settings of its own.
INCLUDING = """
import sys
from launch import LaunchDescription, LaunchService
from launch.actions import (
    GroupAction, IncludeLaunchDescription, SetEnvironmentVariable, SetLaunchConfiguration)
from launch.launch_description_sources import PythonLaunchDescriptionSource
from launch_ros.actions import SetParameter, SetRemap

service = LaunchService()
service.include_launch_description(LaunchDescription([GroupAction([
    SetRemap('cmd_vel', 'cmd_vel_fleet'), SetParameter('speed_mps', 0.5),
    SetEnvironmentVariable('SET_IN_SCOPE', 'yes'),
    SetLaunchConfiguration('launch-prefix', 'nice -n 1'),
    IncludeLaunchDescription(PythonLaunchDescriptionSource(sys.argv[1]),
                             launch_arguments=[word.split(':=') for word in sys.argv[2:]])])]))
sys.exit(service.run())
"""


@pytest.fixture
def launch(tmp_path):
    """Return a function that starts a launch; its output is in `launch.txt`."""
    started = []

    def start(name, *arguments, **variables):
        with open(tmp_path / 'launch.txt', 'w') as output:
            started.append(subprocess.Popen(
                [sys.executable, '-c', INCLUDING, FOLDER / name, *arguments], cwd=tmp_path,
                env={**one_host_environment(os.environ), 'ROS_HOME': str(tmp_path),
                     'ROS_LOG_DIR': str(tmp_path), 'TMPDIR': str(tmp_path), **variables},
                stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True))
        return started[-1]
    yield start
    for process in started:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()


def running_node(process, other_than=None):
    """Return the launch's node once it has loaded DDS: by then it has replaced its prefix."""
    deadline_s = time.monotonic() + PATIENCE_S
    while True:
        for child in psutil.Process(process.pid).children():
            try:
                if child != other_than and '__node:=edge' in child.cmdline() and any(
                        'librmw_fastrtps' in one.path for one in child.memory_maps()):
                    return child
            except psutil.Error:
                continue
        assert process.poll() is None and time.monotonic() < deadline_s
        time.sleep(0.1)


@pytest.mark.dds
@pytest.mark.real_time
def test_a_respawned_node_has_the_same_command_line_and_environment(launch, tmp_path):
    """Twice, the second time after the temporary folder was cleaned."""
    process = launch('robot.launch.py', 'robot_id:=r001', 'pose_source:=pose')
    node = running_node(process)
    first = node.cmdline(), node.environ(), node.nice()
    assert {'cmd_vel:=cmd_vel_fleet', 'speed_mps:=0.5'} <= set(first[0])
    assert first[1]['SET_IN_SCOPE'] == 'yes'
    generated, = tmp_path.glob('launch_params_*')
    content = generated.read_bytes()
    for is_cleaned in (False, True):
        if is_cleaned:
            generated.unlink()
        node.kill()
        node = running_node(process, other_than=node)
        assert (node.cmdline(), node.environ(), node.nice()) == first
        assert generated.read_bytes() == content
    process.send_signal(signal.SIGINT)
    os.kill(node.pid, signal.SIGINT)  # as a terminal does
    process.wait(PATIENCE_S)
    assert not node.is_running()


@pytest.mark.parametrize('name, arguments, reason', [
    ('gazebo.launch.py', (), "needs Gazebo's command gz"),
    ('gazebo.launch.py', ('gui:=false',), 'SWARM_GAZEBO_PYTHON'),
    ('robot.launch.py', ('robot_id:=r1', 'fleet_key:=keys'), "did you mean 'fleet_keys'"),
    ('vda5050.launch.py', (), 'vehicles_file is missing'),
    ('device.launch.py', (f'doors_file:={__file__}',), 'device table')])
def test_an_error_starts_no_process(launch, tmp_path, name, arguments, reason):
    (tmp_path / 'nice').symlink_to('/usr/bin/nice')
    process = launch(name, *arguments, PATH=str(tmp_path), SWARM_GAZEBO_PYTHON='/no/python')
    status = process.wait(PATIENCE_S)
    output = (tmp_path / 'launch.txt').read_text()
    assert status == 1 and reason in output and 'process started' not in output, output
