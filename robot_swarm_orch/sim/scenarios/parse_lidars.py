# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the lidars of a scenario's robots."""

from dataclasses import replace
from typing import Tuple

from robot_swarm_orch.edge.ranging.model import SensorModel
from robot_swarm_orch.sim.hardware.lidars import LidarSetup, parse_lidars
from robot_swarm_orch.util.sections import parameter_names, Section

LIDAR_KEYS = ('lidars', 'lidar_parameters')
LIDAR_FORM = {'lidar_parameters': {'body_deg': str}}  # YAML would read 10:20 as a number


def has_lidars(top: Section) -> bool:
    """Return whether scans are simulated: with `lidar`, or if any robot has `lidars`."""
    robots = top.values.get('robots')
    mappings = [top.values, *(robots.values() if isinstance(robots, dict) else ())]
    has_profiles = any(isinstance(one, dict) and one.get('lidars') for one in mappings)
    if has_profiles and top.values.get('lidar') is False:
        raise top.error('`lidar: false` contradicts `lidars`: remove one of them')
    if 'lidar_parameters' in top and 'lidars' not in top:
        raise top.error('lidar_parameters belongs beside `lidars`, or in a robot: move it there')
    return top.flag('lidar') or has_profiles


def lidars_of(top: Section, robot: Section) -> Tuple[LidarSetup, ...]:
    """Return a robot's own lidars, or else those that the scenario gives to all robots."""
    if robot.flag('vda5050'):
        if any(key in robot for key in LIDAR_KEYS):
            raise robot.error('VDA 5050 carries no scans: remove `lidars` and `lidar_parameters`')
        return ()
    section = robot if 'lidars' in robot else top
    texts = section.texts('lidars')
    with section.locating():
        setups = parse_lidars(texts)
    if 'lidar_parameters' in robot:
        section = robot
    if 'lidar_parameters' not in section:
        return setups
    if not setups:
        raise section.error('lidar_parameters needs lidars, such as `lidars: lds02`')
    model = section.section('lidar_parameters', parameter_names(SensorModel())).applied_to(
        SensorModel())
    return tuple(replace(setup, model=model) for setup in setups)
