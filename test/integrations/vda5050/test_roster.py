# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The file of vehicles says who they are; what is wrong in it is named with its vehicle."""

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.roster import read_roster


def read(tmp_path, text):
    """Return the vehicles of a file with this text."""
    path = tmp_path / 'vehicles.yaml'
    path.write_text(text)
    return read_roster(str(path))


def test_what_holds_for_all_can_be_said_once_and_otherwise_by_each(tmp_path):
    one, two = read(tmp_path, """
all: {manufacturer: KIT, version: 2.1, streets_ahead: 3}
vehicles:
  - {robot: agv1, serial_number: 0001}
  - {robot: agv2, serial_number: 0002, version: '3.0', streets_ahead: 1, repeat_s: 4,
     actions: [pick=liftLoad]}
""")
    assert one.address.topic('state') == 'uagv/v2/KIT/0001/state'
    assert one.options == VehicleOptions(streets_ahead=3)
    assert two.address.topic('order') == 'uagv/v3/KIT/0002/order'
    assert two.options == VehicleOptions(streets_ahead=1, repeat_s=4.0, actions=('pick=liftLoad',))


@pytest.mark.parametrize('line, words', [
    ('{robot: agv1, version: 2.1, serial_number: 1}', 'vehicle agv1: manufacturer is missing'),
    ('{robot: agv1, manufacturer: K, version: 9, serial_number: 1}', "'9' is not 2.0, 2.1 or 3.0"),
    ('{robot: a b, manufacturer: K, version: 2.1, serial_number: 1}', 'not a valid robot id'),
    ('{robot: agv1, manufacturer: K, version: 2.1, serial_number: a/b}', 'part of a topic'),
    ('{robot: agv1, manufacturer: K, version: 2.1, serial_number: 1, street_ahead: 1}',
     "unknown key 'street_ahead': did you mean 'streets_ahead'"),
    ('{robot: agv1, manufacturer: K, version: 2.1, serial_number: 1, repeat_s: soon}',
     "repeat_s is 'soon': it must be a number"),
    ('nonsense', 'vehicle 1: expected a mapping')])
def test_a_wrong_vehicle_is_named_with_what_is_wrong(tmp_path, line, words):
    with pytest.raises(ConfigError) as error:
        read(tmp_path, f'vehicles:\n  - {line}\n')
    assert words in str(error.value)


def test_two_robots_cannot_be_one_vehicle(tmp_path):
    with pytest.raises(ConfigError, match='lists a vehicle twice: uagv/v2/K/1/state'):
        read(tmp_path, 'all: {manufacturer: K, version: 2.1, serial_number: 1}\n'
                       'vehicles: [{robot: agv1}, {robot: agv2}]')


def test_a_file_without_vehicles_is_refused(tmp_path):
    with pytest.raises(ConfigError, match='must have a list `vehicles`'):
        read(tmp_path, 'vehicles: []')
