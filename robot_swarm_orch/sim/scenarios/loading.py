# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a scenario file, or a mapping of its form, and validates it against its site."""

from dataclasses import replace
import json
from os import PathLike
from pathlib import Path
from typing import Mapping, Union

import numpy as np
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.sim.relays import relay_names
from robot_swarm_orch.sim.scenarios.model import CAMERA_MODEL, Scenario, Script
from robot_swarm_orch.sim.scenarios.parse_actors import with_verification
from robot_swarm_orch.sim.scenarios.parse_events import (
    EVENT_FORM, event_sections, Names, parse_events)
from robot_swarm_orch.sim.scenarios.parse_expectations import parse_expectations
from robot_swarm_orch.sim.scenarios.parse_fleet import check_vehicles, parse_fleet
from robot_swarm_orch.sim.scenarios.parse_lidars import LIDAR_FORM, LIDAR_KEYS
from robot_swarm_orch.sim.scenarios.parse_obstacles import parse_obstacles
from robot_swarm_orch.sim.scenarios.parse_orders import parse_orders
from robot_swarm_orch.sim.scenarios.parse_pallets import PALLETS_FORM, parse_pallets
from robot_swarm_orch.sim.scenarios.parse_people import parse_people
from robot_swarm_orch.sim.scenarios.parse_sites import parse_changes, parse_site
from robot_swarm_orch.sim.third_party_vehicles import maps_of
from robot_swarm_orch.site.loading import SITE_FORM
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.graphs import adjacency
from robot_swarm_orch.util.sections import Section
from robot_swarm_orch.util.yaml_files import read_yaml

SEED_MAX = 2 ** 63 - 1
_DURATION_S = 600.0
_KEYS = ('name', 'description', 'site', 'seed', 'duration_s', 'robots', 'orders', 'events',
         'expect', 'robot', 'coordinators', 'coordinator', 'world', 'network', 'lidar', 'step_s',
         'people', 'camera_model', 'authentication', 'confirm_every_s', 'pallets', 'check_log',
         'relays', 'ordinary_day', *LIDAR_KEYS, 'coordinator_network', 'broker', 'disks',
         'drift_ratio', 'epoch_s', 'watchdog_from_stamp', 'actors', 'faults', 'checks',
         'obstacles')

# Where a scenario file has names, which stay as written; see util/yaml_files.py.
_LEG_FORM = {**dict.fromkeys(('kind', 'pick', 'drop', 'place', 'alternates', 'places', 'load_id',
                              'action'), str),
             'parameters': {}, 'pick_parameters': {}, 'drop_parameters': {}}
_FORM = {
    'name': str, 'description': str, 'site': SITE_FORM, 'robot': {'tools': str},
    'camera_model': str, 'pallets': PALLETS_FORM, **LIDAR_FORM,
    'robots': {...: {'at': str, 'tools': str, 'liberties': {'version': str}, **LIDAR_FORM}},
    'orders': [{**_LEG_FORM, 'legs': [_LEG_FORM],
                **dict.fromkeys(('order_id', 'robot', 'tools', 'group', 'after', 'repeat'), str)}],
    'events': [EVENT_FORM],
    'expect': [dict.fromkeys(('order', 'robot', 'pallet', 'state', 'at', 'why_contains'), str)]}


def load_scenario(source: Union[str, PathLike, Mapping[str, object]]) -> Scenario:
    """
    Return the scenario in a YAML file or in a mapping; raise ConfigError if it is invalid.

    Paths in it are relative to the file, or for a mapping to the working directory.
    """
    if isinstance(source, Mapping):
        return _scenario(source, Path(), 'scenario')
    path = Path(source)
    document = read_yaml(path, 'scenario file', _FORM)
    with located(f'the scenario file {path}'):
        return _scenario(document, path.parent, path.stem)


def _scenario(document: Json, folder: Path, name: str) -> Scenario:
    if not isinstance(document, Mapping):
        raise ConfigError('it must contain a mapping such as `site: ..., robots: ...`')
    if 'site' not in document and {'nodes', 'warehouse'} & set(document):
        raise ConfigError('this is a site file: name it in a scenario, as `site: FILE`')
    rest = _as_json({key: value for key, value in document.items() if key != 'site'})
    top = Section(rest, '', _KEYS)
    site = parse_site('site', document.get('site'), folder)
    top.text('description', '')
    duration_s = top.number('duration_s', _DURATION_S, 1.0)
    options, robots = parse_fleet(top, site)
    robot_names = tuple(robot.name for robot in robots)
    sites = parse_changes(site, event_sections(top), folder, duration_s, robot_names)
    versions = [site, *(changed for _, changed in sites.changes)]
    check_vehicles(top, robots, versions)
    orders = parse_orders(top, sites, robot_names, duration_s,
                          options.coordinator.inspect_places_max)
    names = Names(sites, robot_names, options.coordinator.voters,
                  {timed.order.order_id: timed.at_s for timed in orders},
                  adjacency((one.order.group, one.order.order_id) for one in orders
                            if one.order.group), relay_names(options.relays), dict(options.lidars))
    events = parse_events(top, names, duration_s)
    camera_model = top.text('camera_model', CAMERA_MODEL)
    if camera_model.lower().endswith('.onnx'):
        camera_model = rest['camera_model'] = str(
            (folder / camera_model.replace('\\', '/')).absolute())
    pallets, recover_every_s = parse_pallets(top, site, robot_names)
    vehicles = replace(options.vehicles, options=VehicleOptions(
        maps=maps_of(versions), full_after_s=3600.0 * options.world.charge_hours))
    script = with_verification(top, site, Script(
        replace(options, pallets=pallets, vehicles=vehicles), robots, orders, events,
        parse_expectations(top, names, events, duration_s), parse_people(top, site), camera_model,
        top.number('confirm_every_s', 0.0), recover_every_s, top.flag('check_log'),
        obstacles=parse_obstacles(top)))
    source = json.dumps({key: value for key, value in rest.items() if key not in ('name', 'seed')})
    return Scenario(top.text('name', name), top.integer('seed', 1, 0, SEED_MAX), duration_s, site,
                    script, source)


def _as_json(value: Json) -> Json:
    """Return a copy with plain types only; a date becomes text, which the parsers reject."""
    if isinstance(value, Mapping):
        return {str(key): _as_json(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_as_json(item) for item in value]
    if isinstance(value, (np.generic, np.ndarray)):
        return value.tolist()
    return value if value is None or isinstance(value, (bool, int, float)) else str(value)
