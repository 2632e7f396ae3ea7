# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adapts config/fleet.rviz, which shows r001 in detail, to the robots of a fleet."""

from typing import Sequence

import yaml

MODELS_MAX = 20  # each costs RViz time; further robots are markers
_IN_FILE = 'r001'


def with_robots(layout: str, robots: Sequence[str], chosen: str) -> str:
    """Return a configuration that shows `chosen` in detail, and models of simulated `robots`."""
    config = yaml.safe_load(layout)
    manager = config['Visualization Manager']
    displays = {display['Name']: display for display in manager['Displays']}
    group = displays[f'Robot {_IN_FILE}']
    model = next(display for display in group['Displays'] if display['Name'] == 'Model')
    others = [robot for robot in robots if robot != chosen]
    models = [{**_renamed(model, robot), 'Name': robot} for robot in others[:MODELS_MAX - 1]]
    group.update(_renamed(group, chosen))
    manager['Views']['Saved'] = [_renamed(view, chosen) for view in manager['Views']['Saved']]
    if models:
        manager['Displays'].append({'Class': 'rviz_common/Group', 'Name': 'Other robots',
                                    'Enabled': True, 'Displays': models})
    if robots and len(models) == len(others):  # the discs would hide the models
        displays['Fleet']['Namespaces']['robot'] = False
    return yaml.safe_dump(config)


def _renamed(part: dict, robot: str) -> dict:
    """Return a copy of a part of the configuration for another robot."""
    return {key: [_renamed(item, robot) for item in value] if isinstance(value, list)
            else _renamed(value, robot) if isinstance(value, dict)
            else value.replace(_IN_FILE, robot)
            if isinstance(value, str) and not value.startswith('/fleet/') else value
            for key, value in part.items()}
