# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm init`: write a folder for each machine of a fleet."""

from argparse import Namespace
from copy import deepcopy
from datetime import datetime, timezone
from itertools import count
from pathlib import Path
import re
from typing import Dict, Iterator, Optional, TYPE_CHECKING

from robot_swarm_orch.cli.administer.users import new_password_hash
from robot_swarm_orch.cli.arguments import a_domain
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.cli.provisioning.inventory import DISCOVERY, GROUPS, Inventory
from robot_swarm_orch.config import check
from robot_swarm_orch.gateway.login.users import read_users, User
from robot_swarm_orch.gateway.middleware.claims import is_name, NAME_RULE
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.wording import joined

if TYPE_CHECKING:
    from robot_swarm_orch.cli.provisioning.fleet_folder import FleetFolder, Plan, Written

_HELP = """\
Write a folder for each machine of a fleet, with its keys, parameters, systemd
units and an installer. Message authentication, HTTPS and login are enabled.
The first run asks for the administrator's password, or reads it from standard
input. Later runs need only what changes, and keep existing keys. See
docs/how_to/deploy.md."""


def add_init(verbs: Subcommands) -> None:
    """Add `swarm init`."""
    add = add_command(verbs, 'init', _init, _HELP, raw=True).add_argument

    def add_list(option: str, metavar: str, text: str) -> None:
        add(option, nargs='+', action='extend', default=[], metavar=metavar, help=text)

    add('site_file', nargs='?', type=Path, metavar='SITE', help='site file, on the first run')
    add_list('--servers', 'HOST', 'servers to add, by IPv4 address or host name. They are named '
             'c1, c2 and so on; NAME=HOST chooses a name, or changes an address')
    add_list('--robots', 'ID', 'robots to add')
    add_list('--remove', 'NAME', 'machines to remove; their keys are revoked, and the running '
             'fleet is told so')
    add_list('--params', 'TARGET=YAML', 'parameter file for all `robots`, `coordinators` or '
             "`gateways`, or for one robot by its ID; it replaces that target's earlier file")
    add_list('--remap', 'FROM:=TO', 'topic remapping on all robots, such as pose:=amcl_pose')
    add_list('--env', 'NAME=VALUE', 'variable for the units on all machines, such as '
             'RMW_IMPLEMENTATION; NAME= removes it. All their users can read it: pass no secrets')
    add_list('--gateways', 'NAME', 'servers that serve the web UI, each with its own users '
             '(default: the first)')
    add('--admin', metavar='NAME', help='user name of the first administrator (default: admin)')
    add('--domain', type=a_domain, metavar='N', help=f'ROS domain (default: {Inventory.domain})')
    add('--discovery', choices=DISCOVERY, help='how servers find each other; `servers` runs Fast '
        f'DDS discovery servers on the first two (default: {Inventory.discovery})')
    add('--setup', metavar='FILE', help='script that sets up ROS and this package on the machines '
        f"(default: the Debian package's {Inventory.setup})")
    add('--out', type=Path, default=Path('fleet'), metavar='DIR',
        help='folder to write or update (default: %(default)s)')


def _init(options: Namespace) -> int:
    from robot_swarm_orch.cli.provisioning.fleet_folder import FleetFolder, Plan
    from robot_swarm_orch.site import load_site
    for word in (*options.servers, *options.robots):
        check(not word.endswith(('.yaml', '.yml')), f'put the site file {word} before the options')
        check(',' not in word, f'{word!r}: separate machines with spaces, not commas')
    folder = FleetFolder(options.out)
    check(bool(options.site_file or folder.before), f'{folder.path} holds no fleet yet: run '
          '`swarm init SITE --servers HOST ... --robots ID ...`, or name its folder with --out')
    inventory = _updated(folder.before, options)
    plan = Plan(inventory, options.site_file or folder.site_file,
                _parameter_files(folder, inventory, options))
    has_new_site = bool(options.site_file and folder.site_file.exists()
                        and load_site(folder.site_file).hash != plan.site.hash)
    written = folder.write(plan, _first_user(folder, options.admin), datetime.now(timezone.utc))
    print('\n'.join(_report(folder, plan, written)))
    if has_new_site:
        print('The site has changed. If the fleet has run, apply it with `swarm site apply` '
              'before you install these folders.')
    if options.remove:  # an added machine brings the roster along, but a removed one does not
        from robot_swarm_orch.cli.administer.roster_delivery import send_roster
        send_roster(folder.keys)
    return 0


def _updated(before: Optional[Inventory], options: Namespace) -> Inventory:
    """Return the last run's inventory with this run's changes."""
    inventory = deepcopy(before) or Inventory()
    servers = inventory.servers
    for entry in options.servers:
        name, _, host = entry.rpartition('=')
        check(options.servers.count(entry) == 1, f'--servers names {entry} twice')
        if name or host.lower() not in servers.values():
            name = name or next(f'c{n}' for n in count(len(servers) + 1) if f'c{n}' not in servers)
            servers[name] = host.lower()
    robots = dict.fromkeys([*inventory.robots, *options.robots])
    hosts = [entry.lower() for entry in options.servers]
    added = [*options.robots, *(entry.rpartition('=')[0] for entry in options.servers)]
    for name in options.remove:
        check(name in servers or name in robots, f'--remove: there is no machine {name!r}'
              + did_you_mean(name, [*servers, *robots]))
        check(name not in added and servers.get(name) not in hosts, f'{name} is both added and '
              'removed: to give it new keys, remove it and add it in two runs')
        servers.pop(name, None)
        robots.pop(name, None)
    inventory.robots = list(robots)
    inventory.gateways = options.gateways or [
        name for name in inventory.gateways or list(servers)[:1] if name in servers]
    if before and set(before.servers) != set(servers):
        inventory.bootstraps = False
    _take_settings(inventory, options)
    return inventory


def _take_settings(inventory: Inventory, options: Namespace) -> None:
    for entry in options.env:
        check('=' in entry, f'--env {entry!r} is not NAME=VALUE')
        inventory.variables.update([entry.split('=', 1)])
    inventory.variables = {name: value for name, value in inventory.variables.items() if value}
    for entry in options.remap:
        check(bool(re.fullmatch(r'[\w/~]+:=[\w/~]+', entry, re.ASCII)),
              f'--remap {entry!r} is not FROM:=TO with two topic names')
        inventory.remappings.update([entry.split(':=')])
    for name in ('domain', 'discovery', 'setup'):
        if getattr(options, name) is not None:
            setattr(inventory, name, getattr(options, name))


def _parameter_files(folder: 'FleetFolder', inventory: Inventory, options: Namespace
                     ) -> Dict[str, Path]:
    targets = [*GROUPS.values(), *inventory.robots]
    given: Dict[str, Path] = {}
    for entry in options.params:
        target, _, path = entry.partition('=')
        check(target in targets and bool(path), f'--params {entry!r} is not TARGET=YAML: the '
              f'target is {", ".join(GROUPS.values())} or the ID of one of the robots')
        check(target not in given, f'--params has two files for {target}: merge them')
        given[target] = Path(path).expanduser()
    return {target: path for target, path in {**folder.parameter_files(), **given}.items()
            if target in targets}


def _first_user(folder: 'FleetFolder', name: Optional[str]) -> Dict[str, User]:
    """Return the first administrator, unless an earlier run made one."""
    if users := read_users(folder.users):
        check(name is None or name in users, f'the first administrator is {joined(list(users))}: '
              "add others with `swarm user add` on the gateway's server")
        return {}
    name = name or 'admin'
    check(bool(is_name(name)), f'--admin {name[:80]!r} is not a user name: use {NAME_RULE}')
    with located(f'the password of {name}, from the terminal or standard input'):
        return {name: User('admin', new_password_hash(f'New password for {name}: '))}


def _report(folder: 'FleetFolder', plan: 'Plan', written: 'Written') -> Iterator[str]:
    """Yield what was written, and what to do next."""
    inventory, before = plan.inventory, folder.before
    if not written.changed:
        yield f'Nothing has changed that a machine in {folder.machines} must install.'
        return
    first = written.changed[0]
    host = inventory.servers.get(first, first)
    yield f'Wrote {joined(written.changed, 20)} in {folder.machines}. Install each on its machine:'
    yield f'  scp -r {folder.machines / first} {host}:'
    yield f"  ssh -t {host} 'sudo sh {first}/install.sh && rm -r {first}'"
    for name in inventory.gateways:
        port = plan.parameters[name]['gateway'].get('port', GatewayConfig.port)
        yield f'Web UI: https://{inventory.servers[name]}:{port}/'
    if written.has_new_authority:
        yield f'Import {folder.ca} into your browsers as a certificate authority.'
    yield f'To renew the HTTPS certificate, run `swarm init` before {written.expires:%Y-%m-%d}.'
    if before is None:
        yield f'{folder.path}/ holds all keys: back it up, and keep it off servers and robots.'
    elif set(before.servers) != set(inventory.servers):
        yield ('The servers have changed: finish with `swarm coordinators add` or `remove`. These '
               f'folders start no new cluster; if the fleet never ran, delete {folder.path} and '
               'start again.')
    for host in inventory.servers.values():
        if host == 'localhost' or host.startswith('127.'):
            yield f'Robots and browsers on other machines cannot reach a server at {host}.'
    if len(inventory.servers) < 3:
        yield 'With fewer than three servers, the fleet stops when one of them fails.'
