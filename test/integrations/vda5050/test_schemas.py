# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Every message is valid by the official JSON schemas.

Those of version 2.1 come with a package. Nothing on the registries has others: for them name a
folder in VDA5050_SCHEMAS that holds `2.0`, `3.0` and so on, each with the files of the standard.
"""

from importlib.util import find_spec
import json
import os
from pathlib import Path

from edge_rig import corner_site
import pytest
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import read_maps
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, EmergencyStop, Outcome
from test_order_headings import SITE
from vda_rig import VdaRig

jsonschema = pytest.importorskip('jsonschema_rs', reason='jsonschema-rs is not installed')


def schema(version, kind):
    """Return the validator of a kind of messages; skips if its schema is not here."""
    found = [Path(os.environ.get('VDA5050_SCHEMAS', '/nowhere')) / version / f'{kind}.schema']
    package = find_spec('vda5050')  # it is not imported
    if version == '2.1' and package is not None:
        found.append(Path(package.origin).parent / 'validation' / 'schemas' / f'{kind}.json')
    for path in found:
        if path.exists():
            return jsonschema.validator_for(json.loads(path.read_text()))
    return pytest.skip(f'no schemas of version {version}: name their folder in VDA5050_SCHEMAS')


@pytest.fixture(scope='module', params=['2.0', '2.1', '3.0'])
def letters(request):
    """Return the version, and all that was said on a trip with a stop and a pick."""
    rig = VdaRig(corner_site(), version=request.param, visualization_s=1.0)
    rig.run(1.0)
    rig.send(CommandKind.GO, 2)
    rig.run(2.0)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    rig.run(2.0)
    rig.tick(stops=(EmergencyStop('panel', 2, False),))
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0
    rig.send(CommandKind.PICK, 2, place='rack_1')
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0
    rig.send(CommandKind.ACT, 2, action_name='detectObject', parameters=(
        ('code', 'ean13'), ('height_m', 1.2), ('light', True), ('tries', 3)))
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0
    return request.param, [*rig.to_robot.sent, *rig.to_fleet.sent,
                           rig.robot_side.last_will(rig.utc)]


@pytest.mark.parametrize('kind', ['order', 'instantActions', 'state', 'connection',
                                  'visualization', 'factsheet'])
def test_messages_are_valid_by_the_official_schemas(letters, kind):
    version, sent = letters
    validator = schema(version, kind)
    said = [json.loads(letter.payload) for letter in sent if letter.topic.endswith(f'/{kind}')]
    assert said
    for message in said:
        assert not [f'{error.instance_path}: {error.message}'
                    for error in validator.iter_errors(message)], message


@pytest.mark.parametrize('is_global', [False, True])
@pytest.mark.parametrize('version', ['2.0', '2.1', '3.0'])
def test_orders_with_headings_and_a_horizon_are_valid(version, is_global):
    validator = schema(version, 'order')
    rig = VdaRig(load_site(SITE), 2, version, VehicleOptions(
        always_send_headings=True, global_orientation=is_global,
        maps=read_maps([{'transform': {'x': 8, 'y': 0, 'degrees': 180}}])))
    rig.keeper.enrol('other', (0,))  # so the goal stays in the horizon
    rig.run(1.0)
    rig.send(CommandKind.GO, 0)
    assert rig.run(5.0, lambda: rig.told('order')) < 5.0
    order = rig.told('order')[0]
    goal = order['nodes'][-1]
    assert not goal['released'] and {'theta', 'allowedDeviationTheta'} <= set(goal['nodePosition'])
    assert order['edges'][0]['orientationType'] == ('GLOBAL' if is_global else 'TANGENTIAL')
    assert not [f'{error.instance_path}: {error.message}'
                for error in validator.iter_errors(order)], order
