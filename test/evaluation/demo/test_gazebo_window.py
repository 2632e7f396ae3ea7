# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The demo starts the window of a conda environment that is not activated, and ends it."""

import os

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.gazebo_window import gazebo_window


@pytest.fixture
def prefix(tmp_path, monkeypatch):
    """Return an environment whose `gz` and its child keep the pipe `screen` open."""
    for name in ('bin', 'conda-meta'):
        (tmp_path / name).mkdir()
    os.mkfifo(tmp_path / 'screen')
    (tmp_path / 'bin' / 'gz').write_text(
        f'#!/bin/sh\nexec >"{tmp_path}/screen"\n(/bin/sleep 60; echo survived) &\n'
        'echo "$* $GZ_PARTITION $OGRE2_RESOURCE_PATH"\nwait\n')
    (tmp_path / 'bin' / 'gz').chmod(0o755)
    for name, value in {'SWARM_GAZEBO_PYTHON': f'{tmp_path}/bin/python', 'PATH': str(tmp_path),
                        'DISPLAY': ':0', 'GZ_PARTITION': 'hall'}.items():
        monkeypatch.setenv(name, value)
    return tmp_path


def test_the_window_gets_its_variables_and_ends_with_the_demo(prefix):
    (prefix / 'bin' / 'ruby').touch()
    with gazebo_window(prefix / 'log'):
        screen = open(prefix / 'screen')
        assert screen.readline() == f'sim -g hall {prefix}/lib/OGRE-Next\n'
    with screen:
        assert screen.read() == ''


def test_an_installation_without_a_window_is_rejected(prefix):
    with pytest.raises(ConfigError, match='--physics gazebo runs without a window'):
        gazebo_window(prefix / 'log').__enter__()
