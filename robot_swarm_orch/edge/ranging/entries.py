# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the parameter `range_sensors`: each sensor's topic, and its own `laser_*` values."""

from dataclasses import replace
import re
from typing import Any, List, NamedTuple

from robot_swarm_orch.config import check, check_choice
from robot_swarm_orch.edge.ranging.model import SensorModel
from robot_swarm_orch.errors import ConfigError

_PREFIX = 'laser_'
_TOPIC = re.compile(r'(?!.*__)/?[A-Za-z]\w*(/[A-Za-z]\w*)*', re.ASCII)
_OF_ONE_SENSOR = ('x_m', 'y_m', 'z_m', 'yaw_rad', 'upside_down', 'body_deg')


class SensorEntry(NamedTuple):
    """One range sensor; `options` are the edge node's parameters with its own `laser_*`."""

    topic: str
    is_cloud: bool
    options: Any


def sensor_model(options: Any) -> SensorModel:
    """Return the model that the `laser_*` parameters state."""
    return SensorModel(**{name: getattr(options, _PREFIX + name) for name in vars(SensorModel())})


def sensor_entries(options: Any) -> List[SensorEntry]:
    """Return the range sensors of a robot; raise ConfigError for a wrong entry."""
    entries = []
    for text in options.range_sensors:
        try:
            entries.append(_entry(text, options))
        except ConfigError as error:
            raise ConfigError(f'range_sensors {text[:80]!r}: {error}') from error
    check(len({entry.topic for entry in entries}) == len(entries),
          'range_sensors names a topic twice')
    for name in _OF_ONE_SENSOR if len(entries) > 1 else ():
        check(not getattr(options, _PREFIX + name), f'{_PREFIX}{name} cannot hold for several '
              f'sensors: write {name}=VALUE into one entry of range_sensors')
    return entries or [SensorEntry('scan', False, options)]


def _entry(text: str, options: Any) -> SensorEntry:
    topic, *settings = text.split() or [text]
    check(bool(_TOPIC.fullmatch(topic)), 'it must begin with a topic name, such as scan_rear')
    names = [name.removeprefix(_PREFIX) for name in vars(options) if name.startswith(_PREFIX)]
    kind, values = 'scan', {}
    for setting in settings:
        name, equals, value = setting.partition('=')
        check(bool(equals), f'expected NAME=VALUE without spaces, not {setting!r}')
        check_choice('the setting', name, ['type', *names])
        if name == 'type':
            check_choice(name, kind := value, ('scan', 'cloud'))
        else:
            values[_PREFIX + name] = _value(name, value, getattr(type(options), _PREFIX + name))
    return SensorEntry(topic, kind == 'cloud', replace(options, range_sensors=(), **values))


def _value(name: str, text: str, default: object) -> Any:
    if isinstance(default, tuple):
        return tuple(filter(None, text.split(',')))
    if isinstance(default, bool):
        check_choice(name, text.lower(), ('true', 'false'))
        return text.lower() == 'true'
    try:
        return float(text)
    except ValueError:
        raise ConfigError(f'{name} must be a number, not {text!r}') from None
