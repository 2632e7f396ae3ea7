# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The settings and units of one machine."""

import json
from pathlib import Path
from typing import Dict, List, Mapping

from robot_swarm_orch.about import share_dir
from robot_swarm_orch.cli.provisioning.inventory import Inventory, ip_address_of
from robot_swarm_orch.domain.node_kinds import KINDS
from robot_swarm_orch.network.security.key_files import KEYS, SITE
from robot_swarm_orch.network.security.roster import Roster
from robot_swarm_orch.operations.bringup.middleware import PROFILE_VARIABLES, RANGE, TRANSPORTS
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.installation import CONFIG_DIR, KEYS_DIR

Files = Dict[Path, bytes]

_HEADER = '# Written by `swarm init`. To change it, run that and install.sh again.'
_UNIT_DIR = Path('/etc/systemd/system')
_STARTS = {'swarm-coordinator.service': 'swarm-action.service',
           'swarm-robot.service': 'swarm-watchdog.service',
           'swarm-backup.timer': 'swarm-backup.service'}
_PROFILES = {variable: CONFIG_DIR / f'{middleware}_one_host.xml'
             for middleware, variables in PROFILE_VARIABLES.items() for variable in variables}
_DISCOVERY_PORT = 11811  # as in swarm-discovery.service


def machine_files(inventory: Inventory, machine: str, roster: Roster,
                  parameters: Mapping[str, Document]) -> Files:
    """Return a machine's files by their paths on it, except for the site and the secrets."""
    source, units = share_dir() / 'deploy' / 'systemd', _enabled_units(inventory, machine)
    copies = {Path('/install.sh'): source / 'install.sh',
              Path('/etc/sysusers.d/fleet.conf'): source / 'sysusers.conf',
              Path('/etc/sysctl.d/60-fleet.conf'): source / '60-fleet.conf'}
    for unit in (*units, *filter(None, map(_STARTS.get, units))):
        copies[_UNIT_DIR / unit] = source / unit
    settings = {'MACHINE': machine, 'FLEET_ID': roster.fleet, 'UNITS': ' '.join(units),
                SITE: roster.site, 'ROS_SETUP': inventory.setup, 'ROS_DOMAIN_ID': inventory.domain}
    if machine in inventory.robots:
        settings.update(_robot_settings(inventory, machine))
        copies.update({path: share_dir() / 'config' / path.name for path in _PROFILES.values()})
    else:
        settings.update(_server_settings(inventory, machine))
    settings.update(inventory.variables)
    return {**{path: original.read_bytes() for path, original in copies.items()},
            CONFIG_DIR / 'fleet.env': _text([f'{name}="{value}"'
                                             for name, value in settings.items()]),
            **{CONFIG_DIR / KINDS[kind].page: _parameter_file(values)
               for kind, values in parameters.items()}}


def _enabled_units(inventory: Inventory, machine: str) -> List[str]:
    if machine in inventory.robots:
        return ['swarm-robot.service']
    timers = sorted(path.name for path in share_dir().glob('deploy/systemd/*.timer'))
    units = ['swarm-coordinator.service', 'swarm-relay.service', *timers]
    if machine in inventory.gateways:
        units.append('swarm-gateway.service')
    if machine in _discovery_servers(inventory):
        units.append('swarm-discovery.service')
    return units


def _discovery_servers(inventory: Inventory) -> List[str]:
    return list(inventory.servers)[:2] if inventory.discovery == 'servers' else []


def _robot_settings(inventory: Inventory, machine: str) -> Document:
    remappings = (f'--remap {ours}:={theirs}' for ours, theirs in inventory.remappings.items())
    return {'ROBOT_ID': machine, 'ROBOT_ARGS': ' '.join(remappings), RANGE: 'SYSTEM_DEFAULT',
            **_PROFILES}


def _server_settings(inventory: Inventory, machine: str) -> Document:
    settings = {'NODE_ID': machine, 'CLUSTER_ID': 'main', KEYS: KEYS_DIR / 'operator.key',
                TRANSPORTS: 'UDPv4?non_blocking=true'}
    servers = _discovery_servers(inventory)
    if servers:
        settings.update(ROS_SUPER_CLIENT='TRUE', ROS_DISCOVERY_SERVER=';'.join(
            f'{inventory.servers[name]}:{_DISCOVERY_PORT}' for name in servers))
    if machine in servers:
        # Debian and Ubuntu resolve a machine's own name to a loopback address.
        settings.update(DISCOVERY_ID=servers.index(machine),
                        DISCOVERY_ADDRESS=ip_address_of(inventory.servers[machine]) or '0.0.0.0')
    return settings


def _parameter_file(values: Document) -> bytes:
    # Every text is quoted, because ROS reads more bare words as booleans or numbers than YAML.
    return _text(['/**:', '  ros__parameters:', *(
        f'    {name}: {json.dumps(value, ensure_ascii=False)}' for name, value in values.items())])


def _text(lines: List[str]) -> bytes:
    return '\n'.join([_HEADER, *lines, '']).encode()
