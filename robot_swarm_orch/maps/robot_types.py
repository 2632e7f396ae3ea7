# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The options that choose and size the robot types of a graph."""

from dataclasses import replace
from pathlib import Path
from typing import Sequence, Tuple

from robot_swarm_orch.maps.drawing import Drawing, need
from robot_swarm_orch.maps.graph.reachability import drivable
from robot_swarm_orch.maps.graph.rules import RobotType
from robot_swarm_orch.maps.graph.values import finite
from robot_swarm_orch.maps.open_rmf.fleets import configured
from robot_swarm_orch.util.spelling import did_you_mean


def read_fleet(text: str) -> Tuple[str, str]:
    """Read `TYPE=RADIUS` or `TYPE=FILE`; raises ValueError for anything else."""
    name, _, size = text.partition('=')
    if not name or not size:
        raise ValueError('it must be TYPE=RADIUS or TYPE=FILE.yaml')
    return name, size


def with_fleets(drawing: Drawing, fleets: Sequence[Tuple[str, str]]) -> Drawing:
    """Return the drawing with the sizes of `--fleet`; raises SiteError."""
    types = dict(drawing.robot_types)
    for name, size in fleets:
        known = _type_named(drawing, name)
        if size.lower().endswith(('.yaml', '.yml')):
            types[name] = configured(known, Path(size))
            continue
        radius_m = finite(f'the radius in --fleet {name}', size)
        need(radius_m > 0.0, f'the radius in --fleet {name} must be above 0')
        types[name] = replace(known, radius_m=radius_m, footprint=())
    return replace(drawing, robot_types=types)


def only_for(drawing: Drawing, name: str) -> Drawing:
    """Return the part of a drawing that one robot type uses; raises SiteError."""
    return drivable(replace(drawing, robot_types={name: _type_named(drawing, name)}))


def _type_named(drawing: Drawing, name: str) -> RobotType:
    known = list(drawing.robot_types)
    need(name in known, f'there is no vehicle type {name!r}; available: '
         f'{", ".join(known) or "none"}{did_you_mean(name, known)}')
    return drawing.robot_types[name]
