# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A VDA 5050 vehicle that rests on a charger is told to charge, and docks first."""

import pytest
from robot_swarm_orch.site import load_site
from vda_rig import VdaRig

DRAWING = {'name': 'hall', 'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']]}


def sent(drawing):
    """Return the actions in orders, and the instant actions, of a vehicle that rests at a."""
    rig = VdaRig(load_site({**DRAWING, **drawing}))
    rig.run(20.0)
    assert rig.robot_side.charging == bool(rig.site.chargers)
    return ([action['actionType'] for order in rig.told('order') for node in order['nodes']
             for action in node['actions']],
            [action['actionType'] for message in rig.told('instantActions')
             for action in message['actions']])


@pytest.mark.parametrize('kind, count', [('charger', 1), ('parking', 0)])
def test_start_charging_is_sent_once_and_only_on_a_charger(kind, count):
    _, instant = sent({'places': {'here': [kind, 'a']}})
    assert instant.count('startCharging') == count


def test_a_vehicle_docks_by_fine_positioning():
    ordered, instant = sent({'places': {'here': ['charger', 'a']}, 'docking': {'here': {}}})
    assert ordered == ['finePositioning'] and instant.count('startCharging') == 1
