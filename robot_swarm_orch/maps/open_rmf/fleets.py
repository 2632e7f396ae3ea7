# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the size and the names of robots from the configuration of an Open-RMF fleet adapter."""

from dataclasses import replace
from pathlib import Path

from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.graph.rules import RobotType
from robot_swarm_orch.maps.graph.values import finite, flag
from robot_swarm_orch.maps.open_rmf.document import as_mapping
from robot_swarm_orch.util.yaml_files import read_yaml


def configured(robot_type: RobotType, path: Path) -> RobotType:
    """Return a type with the footprint, the robots and the reversibility that a file gives."""
    content = as_mapping(str(path), read_yaml(path, 'fleet configuration', {
        'rmf_fleet': {'robots': {}}, 'robots': {}}))
    fleet = as_mapping(f'{path}: rmf_fleet', content.get('rmf_fleet'))
    where = f'{path}: rmf_fleet.profile'
    radius_m = finite(f'{where}.footprint',
                      as_mapping(where, fleet.get('profile')).get('footprint'))
    need(radius_m > 0.0, f'{where}.footprint must be above 0')
    robots = as_mapping(f'{path}: robots', fleet.get('robots') or content.get('robots'))
    is_reversible = flag(f'{path}: reversible', fleet.get('reversible', True))
    return replace(robot_type, names=tuple(dict.fromkeys((*map(str, robots), *robot_type.names))),
                   radius_m=radius_m, footprint=(), backwards_mps=None if is_reversible else 0.0)
