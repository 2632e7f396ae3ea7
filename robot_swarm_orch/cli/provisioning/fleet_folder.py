# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The output of `swarm init`. It holds every secret of the fleet, and stays off the fleet's machines.

    inventory.json, site/, params/    what was given, for the next run
    keys/, tls/, users.json           the key authority, certificates and first administrator
    ca.crt                            for browsers
    machines/NAME/                    install.sh, and that machine's files by their paths on it
"""

from datetime import datetime
from pathlib import Path
import shutil
from typing import Dict, List, Mapping, NamedTuple, Optional

from robot_swarm_orch.cli.provisioning import tls
from robot_swarm_orch.cli.provisioning.inventory import INVENTORY, Inventory, read_inventory
from robot_swarm_orch.cli.provisioning.machine import Files, machine_files
from robot_swarm_orch.cli.provisioning.parameters import FleetParameters, TLS_CERTIFICATE, TLS_KEY
from robot_swarm_orch.cli.provisioning.site_files import NAME, site_files
from robot_swarm_orch.config import check
from robot_swarm_orch.gateway.login.users import editing, FILE_NAME as USERS, User
from robot_swarm_orch.network.security.key_authority import AUTHORITY, found, KeyAuthority, ROSTER
from robot_swarm_orch.network.security.keys import SUFFIX
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.installation import GATEWAY_DATA, KEYS_DIR, SITE_FILE


class Plan:
    """A validated fleet. Making one writes nothing."""

    def __init__(self, inventory: Inventory, site_file: Path, parameter_files: Mapping[str, Path]):
        """Read and check all input; raises ConfigError."""
        inventory.validate()
        self.inventory, self.site = inventory, load_site(site_file)
        self.site_files = site_files(self.site, site_file)
        self.parameters = FleetParameters(inventory, self.site.name, parameter_files).values
        self.parameter_files = {Path(f'{target}.yaml'): path.read_bytes()
                                for target, path in parameter_files.items()}


class Written(NamedTuple):
    """The machines that must be installed, and the state of the HTTPS certificates."""

    changed: List[str]
    has_new_authority: bool
    expires: datetime


class FleetFolder:
    """The folder. `before`: the inventory of the last run, if there was one."""

    def __init__(self, path: Path):
        """Open a folder of an earlier run, or an empty or missing one; raises ConfigError."""
        self.path, self.machines, self.keys = path, path / 'machines', path / 'keys'
        self.site_file, self.users, self.ca = path / 'site' / NAME, path / USERS, path / 'ca.crt'
        self._inventory = path / INVENTORY
        self.before: Optional[Inventory] = None
        if self._inventory.exists():
            self.before = read_inventory(self._inventory)
        else:
            check(not path.exists() or not any(path.iterdir()), f'{path} is not empty, and has '
                  f'no {self._inventory.name} of an earlier run: choose another --out')

    def parameter_files(self) -> Dict[str, Path]:
        """Return the parameter files of earlier runs, by target."""
        return {path.stem: path for path in (self.path / 'params').glob('*.yaml')}

    def write(self, plan: Plan, users: Mapping[str, User], now: datetime) -> Written:
        """Bring the folder up to date with a plan; existing keys stay."""
        inventory = plan.inventory
        self.path.mkdir(parents=True, exist_ok=True)
        self.path.chmod(0o700)
        keys = self._update_keys(plan, now)
        _mirror(self.site_file.parent, plan.site_files)
        _mirror(self.path / 'params', plan.parameter_files)
        write_whole(self._inventory, inventory.to_json())
        _put(self.path / '.gitignore', b'*\n')
        with editing(self.users) as stored:
            stored.update(users)
        issuer = tls.authority(self.path / 'tls' / AUTHORITY, plan.site.name,
                               inventory.servers.values(), now)
        identities = {name: tls.server(self.path / 'tls' / f'{name}{SUFFIX}',
                                       inventory.servers[name], issuer, now)
                      for name in inventory.gateways}
        changed = [name for name in inventory.machines if _mirror(
            self.machines / name, self._files(plan, name, keys, identities.get(name), issuer))]
        for name in self.before.machines if self.before else ():
            if name not in inventory.machines:
                shutil.rmtree(self.machines / name, ignore_errors=True)
            if name not in inventory.gateways:
                (self.path / 'tls' / f'{name}{SUFFIX}').unlink(missing_ok=True)
        return Written(changed, _put(self.ca, issuer.certificate_pem()),
                       min(one.expires for one in identities.values()))

    def _update_keys(self, plan: Plan, now: datetime) -> KeyAuthority:
        keys = KeyAuthority(self.keys) if self.before else found(self.keys, plan.site.name)
        check(keys.roster.site == plan.site.name, f'{self.path} is for the site '
              f'{keys.roster.site}, not {plan.site.name}: choose another --out')
        had, wanted = self.before.members() if self.before else {}, plan.inventory.members()
        known = {member.name: member.role for member in keys.roster.members}
        for name, role in wanted.items():
            check(name in known or name not in had, f'the key of {name} was revoked: take its '
                  'machine out with --remove. Adding it again afterwards gives it new keys')
            check(known.get(name, role) == role,
                  f'{name} already has a key as {known.get(name)}: choose another name')
        if gone := [name for name in had if name in known and name not in wanted]:
            keys.revoke(gone, now.timestamp())
        for role in dict.fromkeys(wanted.values()):
            if new := [name for name in wanted if wanted[name] == role and name not in known]:
                keys.issue(role, new)
        return keys

    def _files(self, plan: Plan, machine: str, keys: KeyAuthority,
               gateway: Optional[tls.Identity], issuer: tls.Identity) -> Files:
        files = machine_files(plan.inventory, machine, keys.roster, plan.parameters[machine])
        files[KEYS_DIR / ROSTER] = (self.keys / ROSTER).read_bytes()
        for name, (member, _) in plan.inventory.keys_on(machine).items():
            files[KEYS_DIR / f'{name}{SUFFIX}'] = (self.keys / f'{member}{SUFFIX}').read_bytes()
        files.update({SITE_FILE.parent / path: data for path, data in plan.site_files.items()
                      if path == NAME or machine in plan.inventory.servers})
        if gateway:
            # With the authority in its chain, the gateway can warn before that expires, too.
            chain = gateway.certificate_pem() + issuer.certificate_pem()
            files.update({TLS_CERTIFICATE: chain, TLS_KEY: gateway.key_pem(),
                          GATEWAY_DATA / USERS: self.users.read_bytes()})
        return {path.relative_to('/'): data for path, data in files.items()}


def _mirror(folder: Path, files: Files) -> bool:
    """Make a folder hold exactly these files; return whether more than its roster changed."""
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    written = [path for path, data in files.items()
               if _put(folder / path, data) and Path('/', path) != KEYS_DIR / ROSTER]
    stale = [path for path in folder.rglob('*')
             if path.is_file() and path.relative_to(folder) not in files]
    for path in stale:
        path.unlink()
    return bool(written or stale)


def _put(path: Path, data: bytes) -> bool:
    """Write a file unless it has this content; return whether it was written."""
    if path.is_file() and path.read_bytes() == data:
        return False
    path.parent.mkdir(parents=True, exist_ok=True)
    write_whole(path, data, 0o600 if path.suffix == SUFFIX or path.name == USERS else 0o644)
    return True
