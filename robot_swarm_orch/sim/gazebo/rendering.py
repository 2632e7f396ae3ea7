# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tests whether Gazebo can render a lidar here; where it cannot, its server crashes or hangs."""

import time

import numpy as np

from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.sim.gazebo.engine import Engine, find_gazebo, NoGazebo
from robot_swarm_orch.sim.gazebo.user_world import SENSORS

FIRST_SCAN_S, POLL_S = 60.0, 0.05  # wall time; shaders are compiled before the first scan
NO_RENDERING = (
    "Gazebo cannot render the model's lidar on this machine. It needs ogre2 and OpenGL 3.3, from "
    'a display or EGL: without a GPU, install Mesa and prefix the command with `xvfb-run -a`. '
    'model_lidar:=false computes the scans instead')
_WORLD = (
    f'<sdf version="1.9"><world name="hall">{SENSORS}<model name="probe"><static>true</static>'
    '<link name="link"><sensor name="lidar" type="gpu_lidar"><topic>/model/probe/scan</topic>'
    '<lidar><scan><horizontal><samples>8</samples><min_angle>-0.1</min_angle><max_angle>0.1'
    '</max_angle></horizontal></scan><range><min>0.1</min><max>1</max></range></lidar></sensor>'
    '</link></model></world></sdf>')


def check_rendering() -> None:
    """Raise ConfigError unless a server with nothing but a lidar delivers a scan."""
    try:
        engine = Engine(_WORLD, (), 'models')
    except NoGazebo as error:
        find_gazebo()
        raise ConfigError(NO_RENDERING) from error
    deadline = time.monotonic() + FIRST_SCAN_S
    try:
        while not engine.relay({'drive': {'probe': (0.0, 0.0)}})['scan']:
            if time.monotonic() > deadline:
                raise ConfigError(NO_RENDERING)
            engine.step(np.zeros((0, 3)))
            time.sleep(POLL_S)
    except InvariantError as error:
        raise ConfigError(NO_RENDERING) from error
    finally:
        engine.close()
