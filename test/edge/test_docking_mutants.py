# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Each safety rule of docking has a check, and a mutant that this check catches."""

from dataclasses import replace
from functools import reduce
from pathlib import Path

from edge_rig import joined_rig
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.docking import sequence, supervisor
from robot_swarm_orch.edge.journal import Docking, DockState, MemoryJournal
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site, loading
from robot_swarm_orch.site.vehicles import docks
from robot_swarm_orch.types import CommandKind, LoadAction, Motion, Pose

DRAWING = {'nodes': {'a': [0, 0], 'b': [3, 0], 'u': [5, -4], 'v': [5, 4]},
           'edges': [['a', 'b'], ['a', 'u'], ['u', 'v']], 'places': {'shelf': ['storage', 'b']},
           'docking': {'shelf': {'distance_m': 1}}}
SITE = load_site(DRAWING)


def docking_rig():
    rig = joined_rig(SITE, RobotConfig(scan_required=False), 1)
    rig.send(CommandKind.PICK, 1, place='shelf', order_id='o')
    rig.run(1.0)
    return rig


def is_cancelled_at(x_m, speed_mps):
    rig = docking_rig()
    rig.tick(odometry=replace(rig.base.odometry, pose=Pose(x_m, 0.0, 0.0),
                              motion=Motion(speed_mps, 0.0)))
    return rig.requests[-1].action == LoadAction.CANCEL


def is_rejected(dock, **more):
    try:
        load_site({**DRAWING, 'docking': {'shelf': dock}, **more})
    except SiteError as error:
        return 'at shelf' in str(error)
    return False


def lanes_near_the_space_lock_the_place():
    assert 1 in load_site(DRAWING).lock_set(2, 3)


def the_space_keeps_clear_of_nodes():
    assert is_rejected({'distance_m': -2})


def docking_needs_no_forbidden_turn():
    no_turn = [{'nodes': ['b']}]
    assert is_rejected({'distance_m': 0.3, 'direction_deg': 90}, no_turn=no_turn)
    assert not is_rejected({'distance_m': 0.3, 'direction_deg': 180}, no_turn=no_turn)


def work_waits_for_docking():
    assert {request.action for request in docking_rig().requests} == {LoadAction.DOCK}


def the_robot_can_stop_inside_the_space():
    assert is_cancelled_at(4.08, 0.3) and not is_cancelled_at(3.1, 0.3)


def speed_is_limited():
    assert is_cancelled_at(3.1, 0.5)


def a_lost_lease_cancels():
    rig = docking_rig()
    rig.leading = False
    rig.run(1.8)
    assert LoadAction.CANCEL in {request.action for request in rig.requests}


def a_maneuver_is_in_the_journal():
    assert getattr(docking_rig().journal.load().docking, 'state', None) == DockState.DOCKING


def a_restart_cancels():
    journal = MemoryJournal()
    journal.write(Docking('shelf', DockState.DOCKING, 'docking:1-1'))
    restarted = sequence.DockingSequence(journal, SITE.docks, 2)
    restarted.watch(1.0, None, False)
    assert restarted.maneuver.request(1.0).action == LoadAction.CANCEL


@pytest.mark.parametrize('check, module, function, rule, mutant', (
    (lanes_near_the_space_lock_the_place, docks, 'with_docking_space',
     '{*locks[lane], node}', '{*locks[lane]}'),
    (the_space_keeps_clear_of_nodes, docks, '_check_room', '    if near:', '    if False:'),
    (docking_needs_no_forbidden_turn, docks, '_check_direction', '> _STEERED_RAD', '> pi'),
    (work_waits_for_docking, supervisor, 'DockingSupervisor.__init__',
     'runner.docks_at = docks.__contains__', 'pass'),
    (the_robot_can_stop_inside_the_space, supervisor, 'DockingSupervisor._is_safe',
     'stop_m if speed_mps > 0.0 else -stop_m', '0.0'),
    (speed_is_limited, supervisor, 'DockingSupervisor._is_safe',
     '_OVERSPEED * dock.speed_mps', 'inf'),
    (a_lost_lease_cancels, supervisor, 'DockingSupervisor.step', 'elif not may_move or', 'elif'),
    (a_maneuver_is_in_the_journal, sequence, 'DockingSequence._enter',
     'if state != self.state:', 'if False:'),
    (a_restart_cancels, sequence, 'DockingSequence.watch', 'self.maneuver.cancel(now_s)', 'pass')))
def test_each_rule_holds_and_its_mutant_is_caught(monkeypatch, check, module, function, rule,
                                                  mutant):
    check()
    source, mutated = Path(module.__file__).read_text(), {'__name__': module.__name__}
    assert source.count(rule) == 1
    exec(source.replace(rule, mutant), mutated)
    first, *rest = function.split('.')
    owner = getattr(module, first) if rest else loading if hasattr(loading, first) else module
    monkeypatch.setattr(owner, function.rpartition('.')[2], reduce(getattr, rest, mutated[first]))
    with pytest.raises(AssertionError):
        check()
