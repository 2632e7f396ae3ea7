# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks the files and programs that a node's parameters name, before a launch starts anything."""

import errno
import os
from pathlib import Path
import socket
from typing import Mapping

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.config import check
from robot_swarm_orch.devices.device_table import read_table
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.open_rmf.settings import read_settings
from robot_swarm_orch.integrations.vda5050.roster import read_roster
from robot_swarm_orch.nodes.robot.plugin_loader import driver_maker
from robot_swarm_orch.perception.onnx_runtime import model_file
from robot_swarm_orch.site import load_site, robot_ids
from robot_swarm_orch.site.description import description_of
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import located


def check_inputs(kind: str, values: Mapping[str, Json], may_inherit: bool = False) -> None:
    """
    Raise ConfigError if a node of a kind cannot use what its parameters name.

    may_inherit: an including launch file sets parameters too, which `values` lacks.
    """
    for name, value in values.items():
        if name.endswith('_file') and value:
            _check_file(name, value)
    if values.get('data_dir'):
        _check_folder('data_dir', values['data_dir'])
    if values.get('truth_path'):
        _check_folder('truth_path', os.path.dirname(values['truth_path']))
    if 'driver' in values and ':' not in values['driver']:  # only the node imports a plugin
        driver_maker(values['driver'])
    keys = values['fleet_keys']
    check(not keys or os.path.exists(os.path.expanduser(keys)),
          f'fleet_keys {keys}: there is no such folder; see docs/how_to/authentication.md')
    if kind == 'device' and (values['doors_file'] or not may_inherit):
        _check_device_table(_required(values, 'doors_file', 'docs/how_to/devices.md'))
    elif kind == 'vda5050':
        read_roster(_required(values, 'vehicles_file', 'docs/how_to/vda5050.md'))
    elif kind == 'perception':
        _check_file('model', str(model_file(values['model'])))
    elif kind == 'gateway':
        _check_gateway(values)
    elif kind == 'sim':
        _check_simulator(values)


def _check_device_table(path: str) -> None:
    table = read_table(path)
    if table.kind == 'open_rmf':
        with located(f'the device table {path}'):
            read_settings(table, '')


def _check_simulator(values: Mapping[str, Json]) -> None:
    site = load_site(values['site_file'] or default_site_file())
    for robot in robot_ids(values['robot_count']):
        description_of(site, robot)
    if values['physics'] == 'gazebo':
        from robot_swarm_orch.sim.gazebo.engine import find_gazebo
        find_gazebo()
        if values['gazebo_model'] and values['model_lidar']:
            from robot_swarm_orch.sim.gazebo.rendering import check_rendering
            check_rendering()


def _check_file(name: str, path: str) -> None:
    check(os.path.isfile(os.path.expanduser(path)), f'{name} {path}: there is no such file')


def _check_folder(name: str, folder: str) -> None:
    """Raise ConfigError unless a folder is writable, or can be created."""
    path = Path(folder).absolute()
    nearest = next(one for one in (path, *path.parents) if os.path.exists(one))
    check(nearest.is_dir() and os.access(nearest, os.W_OK),
          f'{name}: {nearest} is not a directory that this user can write to; choose another path')


def _required(values: Mapping[str, Json], name: str, page: str) -> str:
    check(bool(values[name]), f'{name} is missing: give {name}:=FILE; see {page} for an example')
    return values[name]


def _check_gateway(values: Mapping[str, Json]) -> None:
    from robot_swarm_orch.gateway import packages
    check(packages.are_installed(), packages.HOW_TO_GET)
    if values['keys_file']:
        from robot_swarm_orch.gateway.middleware.keys import load_keys
        load_keys(values['keys_file'])
    if values['webhooks_file']:
        from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
        load_receivers(values['webhooks_file'])
    _check_port(values['address'], values['port'])


def _check_port(address: str, port: int) -> None:
    try:
        family = socket.getaddrinfo(address, port, type=socket.SOCK_STREAM)[0][0]
        with socket.socket(family, socket.SOCK_STREAM) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind((address, port))
    except OSError as error:
        if error.errno == errno.EADDRINUSE:  # the node reports other errors itself
            raise ConfigError(f'port {port} on {address} is in use: stop the program that uses '
                              'it, or choose another with gateway_port:=PORT') from error
