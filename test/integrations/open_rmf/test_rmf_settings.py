# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Device tables with the connection `open_rmf`."""

from pathlib import Path
import re

import pytest
from robot_swarm_orch.devices.device_table import read_table
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.open_rmf.settings import read_settings

PAGE = Path(__file__).resolve().parents[3] / 'docs' / 'how_to' / 'open_rmf.md'


def settings_of(folder, text):
    (folder / 'rmf.yaml').write_text(text)
    return read_settings(read_table(str(folder / 'rmf.yaml')), 'north')


def test_the_tables_of_the_guide_are_valid(tmp_path):
    devices, bridge = (settings_of(tmp_path, text) for text in re.findall(
        r'(?s)```yaml\n(.*?)```', PAGE.read_text('utf-8')))
    assert (devices.fleet, devices.doors, devices.lifts, devices.fleet_states) == (
        'north', {'gate_3': 'main_door'}, {'lift_1': 'Lift1'}, False)
    assert [devices.floor_of(level) for level in ('upper', 'roof')] == ['L2', 'roof']
    assert bridge.fleet_states and bridge.radius_m == {'tinyRobot': 0.3} and not bridge.doors


@pytest.mark.parametrize('text, error', [
    ('open_rmf: {}', 'it must have doors, or'), ('open_rmf:', 'must be a mapping'),
    ('open_rmf: {fleet_state: true}', 'unknown key .*fleet_states'),
    ('open_rmf: {max_age_s: unlimited}', 'max_age_s is'),
    ('open_rmf: {radius_m: {tiny: 9}}', 'radius_m: tiny is 9'),
    ('open_rmf: {maps: [{map_id: a}, {level: up}]}', 'each needs a level'),
    ('open_rmf: {maps: [{level: up}, {level: up}]}', 'the level up is listed 2 times'),
    ('{open_rmf: {}, doors: {gate: main}}', 'gate: .*must be a mapping'),
    ('{open_rmf: {}, doors: {gate: {}}}', 'gate: it is'),
    ('{open_rmf: {}, doors: {gate: {door: 3}}}', 'in quotes'),
    ('{open_rmf: {}, doors: {a: {lift: x}, b: {lift: x}}}', 'the lift x is listed 2 times'),
    ('{open_rmf: {}, panels: {hall: {}}}', 'only doors and lifts')])
def test_a_wrong_table_is_explained(tmp_path, text, error):
    with pytest.raises(ConfigError, match=error):
        settings_of(tmp_path, text)
