# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stops pass in both directions between this release and one whose message has fewer fields.

`.ci/platforms` runs this file on Kilted. The earlier side is not configured for it.
"""

import os
from pathlib import Path
import shutil
import subprocess
import sys

from ament_index_python import get_package_prefix
from bootstrap.environment import base_environment, Folders
from fleet_rig import Fleet
import pytest

pytestmark = pytest.mark.dds

HERE = Path(__file__).resolve().parent
VARIABLES = ('FASTDDS_DEFAULT_PROFILES_FILE', 'FASTRTPS_DEFAULT_PROFILES_FILE')
LOCAL_FILE = 'DEFAULT_FASTDDS_PROFILES.xml'
EARLIER_PACKAGE = {
    'msg/EmergencyStop.msg': (
        'std_msgs/Header header\nstring site_id\nstring source\nuint64 seq\nbool active\n'
        'string reason\nstring key_id\nuint8[] signature\n'),
    'package.xml': (HERE.parents[1] / 'package.xml').read_text(),
    'CMakeLists.txt': """
        cmake_minimum_required(VERSION 3.20)
        project(robot_swarm_orch)
        foreach(package ament_cmake rosidl_default_generators std_msgs)
          find_package(${package} REQUIRED)
        endforeach()
        # The wheels name include folders of the machine that built them.
        foreach(package builtin_interfaces std_msgs)
          set_property(TARGET ${package}::${package}__rosidl_generator_py
                       PROPERTY INTERFACE_INCLUDE_DIRECTORIES "")
        endforeach()
        list(FILTER AMENT_EXTENSIONS_rosidl_generate_idl_interfaces EXCLUDE REGEX "_cpp:")
        rosidl_generate_interfaces(${PROJECT_NAME} msg/EmergencyStop.msg DEPENDENCIES std_msgs)
        ament_package()
        """}


@pytest.fixture(scope='module')
def earlier_install():
    """Build the earlier message in the platform's environment, once, and return its prefix."""
    place = Folders(Path(get_package_prefix('robot_swarm_orch')).parents[1])
    folder = Path(sys.prefix) / 'earlier_messages'
    stamp = folder / 'made_from'
    if not stamp.exists() or stamp.read_text() != repr(EARLIER_PACKAGE):
        shutil.rmtree(folder, ignore_errors=True)
        (folder / 'msg').mkdir(parents=True)
        for name, text in EARLIER_PACKAGE.items():
            (folder / name).write_text(text)
        for arguments in (
                ['-Bbuild', '-GNinja', '-DCMAKE_INSTALL_PREFIX=install', '-DBUILD_TESTING=OFF',
                 '-DPYTHON_INSTALL_DIR=python', f'-DPython3_EXECUTABLE={place.venv}/bin/python'],
                ['--build', 'build', '-j2', '--target', 'install']):
            subprocess.run(['cmake', *arguments], cwd=folder, check=True,
                           env=base_environment(place, sourced=False))
        stamp.write_text(repr(EARLIER_PACKAGE))
    return folder / 'install'


@pytest.fixture(scope='module')
def fleet(tmp_path_factory, earlier_install):
    with Fleet(tmp_path_factory.mktemp('mixed'), ['r001'], forked=False, coordinators=()) as made:
        made.run_python('earlier', HERE / 'earlier_peer.py', env=dict(
            made.environment, PYTHONPATH=str(earlier_install / 'python'),
            LD_LIBRARY_PATH=f'{earlier_install}/lib:{os.environ["LD_LIBRARY_PATH"]}'))
        yield made


def test_a_stop_of_an_earlier_release_stops_a_robot(fleet):
    fleet.start()
    fleet.until(lambda: 'earlier_panel' in fleet.swarm('estop', '--list', timeout_s=10)[1],
                'r001 is stopped')


@pytest.mark.parametrize('profile_in', ['nothing', *VARIABLES, LOCAL_FILE])
def test_a_stop_command_reaches_an_earlier_release(fleet, profile_in, tmp_path):
    profile = Path(fleet.environment[VARIABLES[0]])
    environment = {name: value for name, value in fleet.environment.items()
                   if name not in VARIABLES}
    if profile_in in VARIABLES:
        environment[profile_in] = str(profile)
    elif profile_in == LOCAL_FILE:
        (tmp_path / LOCAL_FILE).write_bytes(profile.read_bytes())
    else:
        environment['ROS_AUTOMATIC_DISCOVERY_RANGE'] = 'LOCALHOST'
    fleet.run_program('estop', [
        sys.executable, '-m', 'robot_swarm_orch.cli', 'estop', '--site', 'earlier', '--reason',
        profile_in, '--timeout', '600'], env=environment, cwd=tmp_path)
    try:
        fleet.until_said('earlier', f'received {profile_in}.')
        assert fleet.said('estop') == ''  # Fast DDS reports a profile that it cannot read
    finally:
        fleet.end('estop')
