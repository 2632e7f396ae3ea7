# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adapts config/fleet.rviz, which shows the demo warehouse and r001, to a site and its robots."""

from typing import Sequence

from robot_swarm_orch.operations.viz.overview import Overview
from robot_swarm_orch.site import Site

MODELS_MAX = 20  # each costs RViz time; further robots are markers
_IN_FILE = 'r001'


def show_site(config: dict, site: Site) -> None:
    """Make a configuration look down on a whole site, with all place names if it is small."""
    overview = Overview(site.bounds)
    x, y = overview.center
    config['Visualization Manager']['Views']['Current'].update(
        X=round(x, 3), Y=round(y, 3), Scale=round(1.0 / overview.pixel_m, 3))
    if overview.is_close:
        roadmap = _displays(config)['Roadmap']
        roadmap['Namespaces'] = dict.fromkeys(roadmap['Namespaces'], True)


def show_camera(config: dict) -> None:
    """Add a panel with the camera image; call this before `show_robots`."""
    _displays(config)[f'Robot {_IN_FILE}']['Displays'].append({
        'Class': 'rviz_default_plugins/Image', 'Name': 'Camera', 'Enabled': True, 'Value': True,
        'Topic': {'Value': f'/{_IN_FILE}/camera/image_raw', 'Depth': 5,
                  'Durability Policy': 'Volatile', 'History Policy': 'Keep Last',
                  'Reliability Policy': 'Best Effort'}})


def show_robots(config: dict, robots: Sequence[str], chosen: str) -> None:
    """Make a configuration show `chosen` in detail, and models of simulated `robots`."""
    manager = config['Visualization Manager']
    displays = _displays(config)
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


def _displays(config: dict) -> dict:
    """Return the top-level displays of a configuration by name."""
    return {display['Name']: display for display in config['Visualization Manager']['Displays']}


def _renamed(part: dict, robot: str) -> dict:
    """Return a copy of a part of the configuration for another robot."""
    return {key: [_renamed(item, robot) for item in value] if isinstance(value, list)
            else _renamed(value, robot) if isinstance(value, dict)
            else value.replace(_IN_FILE, robot)
            if isinstance(value, str) and not value.startswith('/fleet/') else value
            for key, value in part.items()}
