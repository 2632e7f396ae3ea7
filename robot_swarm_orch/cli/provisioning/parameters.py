# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The parameters of each node: the user's and the installation's, without defaults."""

from dataclasses import fields
from pathlib import Path
from typing import Mapping

from robot_swarm_orch.cli.provisioning.inventory import GROUPS, Inventory
from robot_swarm_orch.config import check, check_fleet, CoordinatorConfig, RobotConfig
from robot_swarm_orch.domain.node_kinds import KINDS
from robot_swarm_orch.nodes.launch_checks import checked_settings, settings_of, values_of
from robot_swarm_orch.nodes.params import check_names
from robot_swarm_orch.operations.bringup import ProcessSpec
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.installation import CONFIG_DIR, KEYS_DIR, SITE_FILE, STATE_DIR

TLS_CERTIFICATE, TLS_KEY = CONFIG_DIR / 'tls/gateway.crt', CONFIG_DIR / 'tls/gateway.key'

_ANY_ROBOT = '_'  # only wildcards match it
_SECURITY = {'login': True, 'tls_cert_file': str(TLS_CERTIFICATE), 'tls_key_file': str(TLS_KEY),
             'require_encryption': True}
_ALSO_READ_BY = {'coordinator': ('relay', 'action')}
_MANAGED = ('site_file', 'site_id', 'fleet_keys', 'data_dir', 'default_data_dir', 'users_file',
            'node_id', 'cluster_id', 'voters', 'join', 'relays', 'relay_port', 'robots')


class FleetParameters:
    """The validated parameters of a fleet, in `values[machine][kind]`."""

    def __init__(self, inventory: Inventory, site_id: str, files: Mapping[str, Path]):
        """Read the user's files, by robot or name in GROUPS; raises ConfigError."""
        self._inventory, self._site_id, self._files = inventory, site_id, files
        self._coordinator = CoordinatorConfig()
        self.values = {machine: {kind: self._of(kind, machine)
                                 for kind in inventory.kinds_on(machine)}
                       for machine in inventory.machines}

    def _of(self, kind: str, machine: str) -> Document:
        values = _without_defaults(kind, {
            'site_file': str(SITE_FILE), 'fleet_keys': str(KEYS_DIR), **_SECURITY,
            **self._preset(kind), **self._given(kind, machine, GROUPS[kind]),
            **self._given(kind, machine, machine)})
        of_unit = {'node_id': machine, 'data_dir': str(STATE_DIR)}
        files = [str(self._files[one]) for one in (GROUPS[kind], machine) if one in self._files]
        with located(f'{" and ".join(files) or "the parameters"} for the {kind} node on '
                     f'{machine}'):
            made = checked_settings(self._spec(kind, machine), {**values, **of_unit},
                                    self._site_id)
            self._coordinator = made.get(CoordinatorConfig, self._coordinator)  # servers are first
            if kind == 'edge':
                check_fleet(made[RobotConfig], self._coordinator)
        return values

    def _preset(self, kind: str) -> Document:
        inventory = self._inventory
        if kind == 'gateway':
            return {'address': '0.0.0.0', 'port': 8443}
        if kind == 'edge':
            return {'relays': list(inventory.servers.values())}
        limits = self._given('edge', _ANY_ROBOT, GROUPS['edge'])
        return {'voters': list(inventory.servers), 'join': not inventory.bootstraps,
                **{f'robot.{name}': value for name, value in limits.items()}}

    def _given(self, kind: str, machine: str, target: str) -> Document:
        """Return what the file of a target sets for a node."""
        if target not in self._files:
            return {}
        path = str(self._files[target])
        values = values_of(self._spec(kind, machine, path))
        with located(path):
            check(bool(values) or machine == _ANY_ROBOT, f'nothing in it applies to the {kind} '
                  f'node on {machine}: write the parameters below `/**:`')
            check_names(values, self._site_id)
            if machine == _ANY_ROBOT:  # before the coordinators take these limits over
                settings_of(RobotConfig, values)
            changed = _without_defaults(kind, values)
            managed = [name for name in _MANAGED if name in changed]
            check(not managed, f'remove {", ".join(managed)}, which `swarm init` sets')
        # The defaults in a copy of config/gateway.yaml must not turn off keys, login or TLS.
        return {name: value for name, value in values.items()
                if name in changed or name not in (*_MANAGED, *_SECURITY)}

    def _spec(self, kind: str, machine: str, *files: str) -> ProcessSpec:
        """Return a node as its unit names it."""
        return ProcessSpec(f'coordinator_{machine}' if kind == 'coordinator' else kind,
                           f'{kind}_node', f'/{machine}' if kind == 'edge' else '/', {}, files,
                           remappings=tuple(self._inventory.remappings.items()))


def _without_defaults(kind: str, values: Document) -> Document:
    """Return the values that change something in the parameter file of a kind of node."""
    others = _ALSO_READ_BY.get(kind, ())
    defaults = {
        prefix + item.name: list(item.default) if isinstance(item.default, tuple) else item.default
        for reader in (*others, kind) for settings, prefix in KINDS[reader].classes()
        for item in fields(settings)}
    kept = ('qos_overrides.', 'use_sim_time', *(f'{other}.' for other in others))
    return {name: value for name, value in values.items()
            if value != defaults.get(name, value) or name.startswith(kept)}
