# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs a user's device driver. Whatever it does wrong becomes a fault, so doors count as shut."""

from pkgutil import resolve_name
from typing import Dict

from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable
from robot_swarm_orch.devices.plugins import Driver
from robot_swarm_orch.errors import ConfigError

_OPENING_MAX = 64  # characters; so many fit into a message in any script


class PluginDriver:
    """The driver that a device table names under `plugin`."""

    def __init__(self, table: DeviceTable, data_dir: str = ''):
        """Import and build the plugin, which gets no data folder; raises ConfigError."""
        self._table, name = table, str(table.server['driver'])
        self._failed: Dict[str, DeviceSignal] = {}  # devices whose last request has raised
        try:
            self._driver: Driver = resolve_name(name)(table)
            self.close = self._driver.close
        except Exception as error:
            raise ConfigError(
                f'the device driver {name!r} cannot be started ({error!r}): it must be '
                'package.module:Class, installed where this node runs; see '
                'docs/how_to/write_a_plugin.md') from error

    def ask(self, door: str, opening: str) -> None:
        """Pass a request on, unless it is for a fire panel."""
        self._failed.pop(door, None)
        try:
            if door in self._table.doors:
                self._driver.ask(door, opening)
        except Exception as error:
            self._failed[door] = DeviceSignal(fault=f'its driver failed in ask(): {error!r}')

    def look(self) -> Dict[str, DeviceSignal]:
        """Return a valid state for each device of the table."""
        names = (*self._table.doors, *self._table.panels)
        try:
            states = dict(self._driver.look())
        except Exception as error:
            return dict.fromkeys(
                names, DeviceSignal(fault=f'its driver failed in look(): {error!r}'))
        return {name: self._failed.get(name) or _checked(states.get(name)) for name in names}


def _checked(state: object) -> DeviceSignal:
    if (isinstance(state, DeviceSignal) and tuple(map(type, state)) == (str, bool, str)
            and len(state.opening) <= _OPENING_MAX):
        return state
    return DeviceSignal(fault='its driver must return DeviceSignal(str, bool, str) from look(), '
                        f'not {state!r:.100}')
