# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Names the defaults that stand in for facts about a real robot.

The edge node cannot measure braking or size. Such a parameter counts as stated once it differs
from its default or is listed in `confirmed_defaults`. Its presence in a file is not enough,
because users start from config/robot.yaml, which has them all.
"""

from dataclasses import fields
from typing import Any, Dict, Iterable

OF_BASE = ('brake_mps2', 'watchdog_s', 'actuation_delay_s', 'footprint_radius_m',
           'position_error_m', 'yaw_acceleration_radps2')
OF_LOCALIZATION = ('odom_drift', 'localisation_error_m')
OF_LIDAR = ('laser_x_m', 'laser_y_m', 'laser_yaw_rad', 'laser_upside_down')
OF_CAMERA_POSE = ('camera_forward_m', 'camera_height_m', 'camera_pitch_rad')
OF_CAMERA_LENS = ('camera_field_rad',)
OF_CAMERA = (*OF_CAMERA_POSE, *OF_CAMERA_LENS)
CONFIRMABLE = (*OF_BASE, *OF_LOCALIZATION, *OF_LIDAR, *OF_CAMERA)


def defaults_in(settings: Any, names: Iterable[str]) -> Dict[str, Any]:
    """Return those of some parameters of a settings object that are at their defaults."""
    defaults = {item.name: item.default for item in fields(settings)}
    return {name: defaults[name] for name in names if getattr(settings, name) == defaults[name]}


def unconfirmed_warning(defaults: Dict[str, Any], confirmed: Iterable[str]) -> str:
    """Return the warning about the defaults that nobody has confirmed, '' if there are none."""
    listed = ', '.join(f'{name}={str(value).lower()}' for name, value in defaults.items()
                       if name not in confirmed)
    return listed and (
        f'collision avoidance relies on UNCONFIRMED DEFAULTS: {listed}. Measure and set each, or '
        'list it in confirmed_defaults if the default is right for this robot '
        '(docs/reference/robot_requirements.md)')
