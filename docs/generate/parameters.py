# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of ROS parameters, from the configuration classes that the nodes declare."""

from dataclasses import Field, fields
import json
import re
from typing import Dict, Iterator, List, Tuple

from docs.generate.markdown import code, inline, sentence, table, wrapped
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.node_kinds import KINDS
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.nodes.robot.settings import STRICTER

INTRODUCTION = """
Every ROS parameter of every node, with its default. Set parameters in a `params_file`
([Launch nodes](../how_to/launch.md)); `config/` has a complete file for each kind of node. A node
rejects unknown names and values outside the range. Parameters are read-only while a node runs,
except those marked *live*. The type is that of the default, so write `1.0` and not `1` for a
floating-point parameter. QoS overrides are described under [Topics](topics.md).
"""
VEHICLES = """
These are not ROS parameters, but keys of a vehicle, or of `all`, in the `vehicles_file` of a
`vda5050_node` ([Connect VDA 5050 vehicles](../how_to/vda5050.md)).
"""
COLUMNS = ('Default', 'Unit', 'Range', 'Description')
# Sections of classes that several kinds of node share. Other classes are listed under their node.
SHARED = {'HostParams': 'Common', 'HealthParams': 'Diagnostics', 'RobotConfig': 'Robot',
          'EdgeParams': 'Edge node', 'DetectorOptions': 'Camera model',
          'EffortOptions': 'Camera inference', 'AvoidanceConfig': 'Collision avoidance'}
NODES = {'sim': 'Simulator', 'viz': 'Visualization', 'vda5050': 'VDA 5050 master control',
         'vda5050_robot': 'VDA 5050 vehicle'}
# The parameters that the page opens with, by kind of node.
USUAL = {'edge': ('footprint_radius_m', 'speed_mps', 'brake_mps2', 'watchdog_s',
                  'position_error_m', 'pose_source', 'driver', 'cmd_vel_stamped',
                  'battery_drive_h'),
         'coordinator': ('charge_below', 'metrics_port'), 'gateway': ('shifts',)}
ABOUT_USUAL = """
[`swarm init`](../how_to/deploy.md) sets the site, keys, relays, HTTPS and login, and
[`swarm robot check`](../how_to/commission.md) measures most of a robot's values.
"""
_UNIT = re.compile(r' ?\[([^][]{1,12})\]')


def row(owner: type, item: Field) -> List[str]:
    """Return the cells of one parameter."""
    about, low, high = item.metadata['doc'], item.metadata['low'], item.metadata['high']
    units = _UNIT.findall(about)
    unit = units[0] if len(units) == 1 else ''
    text = inline(sentence(_UNIT.sub('', about) if unit else about))
    if item.metadata['live']:
        text += ' *Live.*'
    elif owner is RobotConfig and item.name in STRICTER:
        text += f' *Live* on a robot: the start value or {STRICTER[item.name]}.'
    return [code(item.name), code(json.dumps(item.default)), inline(unit),
            '' if low is None else f'{low:,} to {high:,}', text]


def usual_rows() -> Iterator[List[str]]:
    """Yield the rows of USUAL."""
    for kind, names in USUAL.items():
        rows = {prefix + item.name: row(owner, item)
                for owner, prefix in KINDS[kind].classes() for item in fields(owner)}
        yield from ([*rows[name], kind] for name in names)


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Parameters'
    yield wrapped(INTRODUCTION)
    yield '## Parameters that most sites set'
    yield wrapped(ABOUT_USUAL)
    yield table(('Parameter', *COLUMNS, 'Node'), usual_rows())
    users: Dict[type, List[Tuple[str, str]]] = {}
    for name, kind in KINDS.items():
        for owner, prefix in kind.classes():
            users.setdefault(owner, []).append((name, prefix))
    sections: Dict[str, List[type]] = {}
    for owner, ((name, _), *_) in users.items():
        title = SHARED.get(owner.__name__) or NODES.get(name, name.capitalize())
        sections.setdefault(title, []).append(owner)
    for title, owners in sections.items():
        yield f'## {title} parameters'
        yield wrapped('Nodes: ' + ', '.join(
            code(f'{name}_node') + (f' (with the prefix `{prefix}`)' if prefix else '')
            for name, prefix in users[owners[0]]) + '.')
        yield table(('Parameter', *COLUMNS),
                    (row(owner, item) for owner in owners for item in fields(owner)))
    yield '## Keys of the vehicles file'
    yield wrapped(VEHICLES)
    yield table(('Key', *COLUMNS), (row(VehicleOptions, item) for item in fields(VehicleOptions)))
