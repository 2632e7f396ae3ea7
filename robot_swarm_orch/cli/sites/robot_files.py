# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`--robot-file`: size a site for the robots that `swarm robot check` has measured."""

import argparse
from pathlib import Path
from typing import Dict, Sequence

from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.yaml_files import read_yaml

_PARAMETERS = {'footprint_radius_m': 'footprint_radius_m', 'pose_error_m': 'position_error_m'}
"""For each key of a site, the robot's parameter that it must cover."""


def add_robot_files(command: argparse.ArgumentParser) -> None:
    """Add the option."""
    command.add_argument('--robot-file', action='append', default=[], metavar='YAML',
                         help='take the footprint radius and the pose error from this parameter '
                         'file of `swarm robot check`; if repeated, the largest of each')


def robot_size(files: Sequence[str]) -> Dict[str, float]:
    """Return the keys of a site that fits all these robots, if any; raises ConfigError."""
    robots = [_measurements(Path(file)) for file in files]
    if not robots:
        return {}
    return {key: max(robot[name] for robot in robots) for key, name in _PARAMETERS.items()}


def _measurements(path: Path) -> Dict[str, float]:
    content = read_yaml(path, 'robot file')
    section = content.get('/**') if isinstance(content, dict) else None
    parameters = section.get('ros__parameters') if isinstance(section, dict) else None
    if not isinstance(parameters, dict):
        raise ConfigError(f'{path} has no parameters for /**: give --robot-file the file that '
                          '`swarm robot check ROBOT` wrote')
    for name in _PARAMETERS.values():
        check(name in parameters, f'{path} has no {name}: measure it with `swarm robot check '
              f'ROBOT --drive --update --out {path}`')
        check(type(parameters[name]) in (int, float), f'{path}: {name} must be a number')
    measured = {name: parameters[name] for name in _PARAMETERS.values()}
    try:
        RobotConfig(**measured)  # checks their ranges
    except ConfigError as error:
        raise ConfigError(f'{path}: {error}') from error
    return measured
