# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whatever a device driver plugin does wrong is a fault of its devices, or a clear error."""

import pytest
from robot_swarm_orch.devices.device_table import read_table
from robot_swarm_orch.devices.driver import link_of
from robot_swarm_orch.devices.plugins import DeviceSignal
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import OPEN, QUIET
import yaml

GOOD = {'gate': DeviceSignal(OPEN), 'panel': DeviceSignal(QUIET)}


class Scripted:
    """Returns `states`, and raises what `errors` has for a method."""

    def __init__(self, table):
        Scripted.last = self
        self.table, self.states, self.errors, self.calls = table, GOOD, {}, []

    def _call(self, name, *arguments):
        self.calls.append((name, *arguments))
        if name in self.errors:
            raise self.errors[name]

    def ask(self, door, opening):
        self._call('ask', door, opening)

    def look(self):
        self._call('look')
        return self.states

    def close(self):
        self._call('close')


def start(tmp_path, **table):
    (tmp_path / 'doors.yaml').write_text(yaml.safe_dump({
        'plugin': {'driver': f'{__name__}:Scripted', 'bus': 7}, 'doors': {'gate': {'id': 3}},
        'panels': {'panel': {}}, **table}))
    return link_of(read_table(str(tmp_path / 'doors.yaml')))


def test_a_plugin_gets_its_settings_and_the_requests_for_doors(tmp_path):
    link = start(tmp_path)
    assert (Scripted.last.table.server['bus'], Scripted.last.table.doors) == (
        7, {'gate': {'id': 3}})
    for name in GOOD:
        link.ask(name, OPEN)
    assert link.look() == GOOD
    link.close()
    assert Scripted.last.calls == [('ask', 'gate', OPEN), ('look',), ('close',)]


@pytest.mark.parametrize('method', ['ask', 'look'])
def test_an_exception_is_a_fault_until_the_call_works_again(tmp_path, method):
    link = start(tmp_path)
    Scripted.last.errors[method] = OSError('no bus')
    link.ask('gate', OPEN)
    assert link.look()['gate'] == DeviceSignal(
        fault=f"its driver failed in {method}(): OSError('no bus')")
    Scripted.last.errors.clear()
    link.ask('gate', OPEN)
    assert link.look() == GOOD


@pytest.mark.parametrize('states', [
    None, {}, {'gate': OPEN}, {'gate': DeviceSignal(True)}, {'gate': DeviceSignal(OPEN, None)},
    {'gate': DeviceSignal(OPEN, fault=None)}, {'gate': DeviceSignal('x' * 300)}])
def test_an_invalid_state_is_a_fault(tmp_path, states):
    link = start(tmp_path)
    Scripted.last.states = states
    state = link.look()['gate']
    assert not state.opening and 'look()' in state.fault


@pytest.mark.parametrize('table, text', [
    ({'plugin': {}}, 'it needs a driver'),
    ({'plugin': {'driver': 'no_such_module:Doors'}}, 'No module named'),
    ({'plugin': {'driver': 'builtins:repr'}}, "no attribute 'close'"),
    ({'doors': {'gate': 3}}, "gate: it is 3; it must be the plugin's settings"),
    ({'buttons': {'call': {}}}, 'a plugin cannot have buttons')])
def test_a_wrong_table_is_rejected_at_the_start(tmp_path, table, text):
    with pytest.raises(ConfigError) as raised:
        start(tmp_path, **table)
    assert text in str(raised.value)
