# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The machines and options of a fleet, which `swarm init` remembers between runs."""

from dataclasses import asdict, dataclass, field
from ipaddress import IPv4Address
import json
from pathlib import Path
import re
from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import is_ros_name

INVENTORY, FORMAT = 'inventory.json', 1
GROUPS = {'edge': 'robots', 'coordinator': 'coordinators', 'gateway': 'gateways'}
"""By kind of node, the target of a parameter file that all nodes of that kind get."""
DISCOVERY = ('multicast', 'servers')

_RESERVED = ('authority', 'gateway', 'operator', *GROUPS.values())
_NAME_MAX = 56  # leaves room for the prefix of a key's name
_is_plain = re.compile(r'[^"$`\\\n]+').fullmatch  # means the same to systemd and to a shell
_is_managed = re.compile(r'(FLEET|NODE|ROBOT|ROS_DOMAIN|DISCOVERY)_ID|MACHINE|UNITS|ROS_SETUP'
                         r'|SWARM_(SITE|KEYS)|RELAY_PORT|ROBOT_ARGS').fullmatch
_is_not_text = re.compile(r'(?i)y|n|yes|no|on|off|true|false|inf|infinity|nan').fullmatch
_is_host_name = re.compile(r'([a-z0-9][a-z0-9-]{0,62}\.)*[a-z][a-z0-9-]{0,62}').fullmatch


@dataclass
class Inventory:
    """
    A fleet. `servers`: the address of each. `gateways`: the servers that also run a gateway.

    `bootstraps`: empty coordinators form a new cluster. That ends when the servers change, since
    empty disks could then form a second one.
    """

    servers: Dict[str, str] = field(default_factory=dict)
    robots: List[str] = field(default_factory=list)
    gateways: List[str] = field(default_factory=list)
    remappings: Dict[str, str] = field(default_factory=dict)
    variables: Dict[str, str] = field(default_factory=dict)
    domain: int = 0
    discovery: str = 'multicast'
    setup: str = '/opt/fleet/setup.bash'
    bootstraps: bool = True

    @property
    def machines(self) -> List[str]:
        """Return the names of the servers and robots."""
        return [*self.servers, *self.robots]

    def kinds_on(self, machine: str) -> List[str]:
        """Return the kinds of node that have a parameter file on a machine."""
        if machine in self.robots:
            return ['edge']
        return ['coordinator', 'gateway'] if machine in self.gateways else ['coordinator']

    def keys_on(self, machine: str) -> Dict[str, Tuple[str, str]]:
        """Return member and role of each key on a machine, by the name of its file there."""
        if machine in self.robots:
            return {machine: (machine, 'robot')}
        keys = {machine: (machine, 'coordinator'), 'operator': (f'console-{machine}', 'operator')}
        if machine in self.gateways:
            keys['gateway'] = (f'gateway-{machine}', 'operator')
        return keys

    def members(self) -> Dict[str, str]:
        """Return the role of each member that needs a key."""
        return dict(key for machine in self.machines for key in self.keys_on(machine).values())

    def validate(self) -> None:
        """Raise ConfigError unless the machines can form a fleet."""
        check(bool(self.servers), 'a fleet needs a server: give --servers with one address, or '
              'with three to tolerate a failure')
        for name in self.machines:
            check(is_ros_name(name) and len(name) <= _NAME_MAX,
                  f'{name!r} is not a valid machine name: use a letter, then letters, digits and '
                  f'single underscores, at most {_NAME_MAX} in all')
            check(name not in _RESERVED, f'the name {name} is reserved: choose another')
            check(self.machines.count(name) == 1, f'{name} names a server and a robot: rename one')
        for name, host in self.servers.items():
            check(not _is_not_text(name), f'--servers: ROS reads the name {name} as a boolean or '
                  'a number: choose another')
            check(bool(ip_address_of(host) or _is_host_name(host)),
                  f'--servers: {host!r} of {name} is not an IPv4 address or a host name')
            check(list(self.servers.values()).count(host) == 1,
                  f'--servers: two servers have the address {host}; each needs its own machine')
        check(bool(self.gateways) and set(self.gateways) <= set(self.servers),
              f'--gateways must name one or more of the servers {", ".join(self.servers)}')
        for name, value in self.variables.items():
            check(bool(re.fullmatch(r'[A-Z][A-Z0-9_]*', name) and _is_plain(value)),
                  f'--env {name}: use capitals in the name, and no quotes or $ in the value')
            check(not _is_managed(name), f'--env cannot set {name}, which `swarm init` chooses')
        check(self.setup.startswith('/') and bool(_is_plain(self.setup)),
              f'--setup {self.setup!r} must be an absolute path without quotes or variables')

    def to_json(self) -> bytes:
        """Return what `read_inventory` reads."""
        return json.dumps({'format': FORMAT, **asdict(self)}, indent=2).encode() + b'\n'


def read_inventory(path: Path) -> Inventory:
    """Return the inventory in a file; raises ConfigError."""
    with explained(f'{path} cannot be read; restore it from your copy of this folder',
                   ValueError, TypeError, KeyError, AttributeError):
        content = json.loads(path.read_bytes())
        check(content.pop('format') == FORMAT, f'{path} is from a later release: use that one')
        inventory = Inventory(**content)
        inventory.validate()
    return inventory


def ip_address_of(host: str) -> Optional[IPv4Address]:
    """Return the address that a text spells, or None for a host name."""
    try:
        return IPv4Address(host)
    except ValueError:
        return None
