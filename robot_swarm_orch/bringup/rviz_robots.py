# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""RViz displays of single robots: models for the fleet, and the sensors and frames of one."""

from typing import Sequence

import yaml

MODELS_MAX = 20  # each costs RViz and the simulator time; further robots are markers


def with_robots(layout: str, site_id: str, robots: Sequence[str], chosen: str) -> str:
    """Return an RViz configuration with robot models, the chosen robot and the goal tool."""
    config = yaml.safe_load(layout)
    manager = config['Visualization Manager']
    shown = list(dict.fromkeys([chosen, *robots]))[:MODELS_MAX]
    models = [_display('RobotModel', robot, {
        'Description Source': 'Topic', 'TF Prefix': robot, 'Visual Enabled': True,
        'Description Topic': _topic(f'/{robot}/robot_description', durability='Transient Local')})
        for robot in shown]
    if set(robots) <= set(shown):  # the discs would hide the models
        fleet = next(display for display in manager['Displays'] if display['Name'] == 'Fleet')
        fleet['Namespaces']['robot'] = False
    manager['Displays'] += [
        {'Class': 'rviz_common/Group', 'Name': 'Robot models', 'Enabled': True,
         'Displays': models},
        _display('TF', 'TF', {'Filter (whitelist)': f'^(map|{chosen}/.*)$', 'Show Names': False}),
        _display('LaserScan', 'Scan', {
            'Topic': _topic(f'/{chosen}/scan', 'Best Effort'), 'Size (m)': 0.08,
            'Color Transformer': 'FlatColor', 'Color': '220; 30; 30'}),
        _display('Image', 'Camera', {
            'Topic': _topic(f'/{chosen}/camera/image_raw', 'Best Effort')}),
        _display('MarkerArray', 'Goal', {'Topic': _topic(f'/fleet/{site_id}/goal_markers')})]
    manager['Tools'].append({'Class': 'rviz_default_plugins/SetGoal',
                             'Topic': _topic('/goal_pose')})
    return yaml.safe_dump(config)


def _display(kind: str, name: str, properties: dict) -> dict:
    return {'Class': f'rviz_default_plugins/{kind}', 'Name': name, 'Enabled': True, 'Value': True,
            **properties}


def _topic(name: str, reliability: str = 'Reliable', durability: str = 'Volatile') -> dict:
    return {'Value': name, 'Depth': 5, 'History Policy': 'Keep Last',
            'Reliability Policy': reliability, 'Durability Policy': durability}
