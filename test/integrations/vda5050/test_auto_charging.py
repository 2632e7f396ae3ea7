# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A VDA 5050 vehicle that rests on a charger is told to charge, and docks first."""

from dataclasses import replace

import pytest
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, EmergencyStop, Outcome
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


def test_start_charging_is_not_repeated_under_an_emergency_stop():
    rig = VdaRig(load_site({**DRAWING, 'places': {'here': ['parking', 'a']}}))
    rig.run(3.0)
    accept = rig.robot_side.instant_actions.accept
    rig.robot_side.instant_actions.accept = lambda action: (
        action.kind != 'startCharging' and accept(action))  # as if it were lost
    sheet = rig.vehicle.ears.sheet
    rig.vehicle.ears.sheet = replace(sheet, actions=sheet.actions - {'startCharging'})
    rig.send(CommandKind.CHARGE, 0, place='here')
    rig.run(1.0)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))

    def count():
        return sum(action['actionType'] == 'startCharging' for message in rig.told(
            'instantActions') for action in message['actions'])
    before = count()
    rig.run(5.0)
    assert count() == before > 0


def test_a_vehicle_docks_by_fine_positioning():
    ordered, instant = sent({'places': {'here': ['charger', 'a']}, 'docking': {'here': {}}})
    assert ordered == ['finePositioning'] and instant.count('startCharging') == 1


@pytest.mark.parametrize('is_listed, answers, count', [
    (False, True, 0), pytest.param(True, True, 3, marks=pytest.mark.tier('rotation')),
    (True, False, 3)])
def test_a_vehicle_that_does_not_take_start_charging_is_left_alone_and_works(
        is_listed, answers, count):
    rig = VdaRig(load_site({**DRAWING, 'places': {'here': ['charger', 'a']}}))
    vehicle, act = rig.robot_side, rig.robot_side.instant_actions.accept
    vehicle.start_charging = lambda: False
    vehicle.instant_actions.accept = lambda action: (
        answers or action.kind != 'startCharging') and act(action)
    if not is_listed:
        vehicle.also_instant = frozenset()
    rig.run(105.0 if count else 10.0)
    assert len({action['actionId'] for message in rig.told('instantActions')
                for action in message['actions']
                if action['actionType'] == 'startCharging'}) == count
    warnings = [(one.level, one.kind) for one in rig.vehicle.conditions()]
    assert warnings == [(1, '')] * (is_listed and answers)  # the error of its failed action
    rig.send(CommandKind.CHARGE, 0, place='here')
    assert rig.run(5.0, lambda: vehicle.charging) < 5.0
    vehicle.battery = 1.0
    assert rig.run(35.0, lambda: rig.has(Outcome.DONE)) < 35.0
    rig.send(CommandKind.GO, 1)
    assert rig.run(20.0, lambda: rig.has(Outcome.DONE)) < 20.0


def test_a_vehicle_that_could_not_undock_is_not_docked():
    rig = VdaRig(load_site({**DRAWING, 'places': {'here': ['station', 'a']},
                            'docking': {'here': {'distance_m': 0.5}}}))
    rig.run(3.0)
    rig.send(CommandKind.PICK, 0, place='here')
    rig.run(10.0, lambda: rig.has(Outcome.FAILED))
    assert 'lacks the action undock: add that, or set distance_m to 0' in rig.acks[-1].reason
    assert not rig.told('order')
    rig.send(CommandKind.GO, 1)
    assert rig.run(20.0, lambda: rig.has(Outcome.DONE)) < 20.0
