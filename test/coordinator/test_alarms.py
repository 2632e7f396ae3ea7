# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An alarm in the log: robots leave with what they have, and go on with it afterwards."""

from order_rig import Floor
import pytest
from robot_swarm_orch.coordinator.overview import alarm_in_words
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, OrderKind, Outcome

RAISED = ev.AlarmRaised('anna', 'hall B', 'smoke', 'anna', 1000.0)


def alarmed(state, kind=OrderKind.MOVE):
    """Return a floor whose order o was in a state when an alarm was raised."""
    floor = Floor()
    if kind == OrderKind.MOVE:
        floor.place()
    else:
        floor.place_kind(kind, places=('s0',))
    floor.assign()
    floor.until(state)
    floor.apply(RAISED)
    return floor


@pytest.mark.parametrize('state, then', (
    (State.TO_PICK, State.TO_PICK), (State.AT_PICK, State.TO_PICK),
    (State.TO_DROP, State.TO_DROP), (State.AT_DROP, State.TO_DROP)))
def test_a_robot_leaves_with_its_order_and_load_and_ends_it_once_after_the_alarm(state, then):
    floor = alarmed(state)
    loaded = dict(floor.loaded)
    assert floor.command() is None, 'orders are suspended'
    assert floor.flee() == ''
    floor.answer()
    assert (floor.at(), floor.loaded) == (then, loaded)
    assert floor.command() is None, 'it stands until a person ends the alarm'
    floor.apply(ev.AlarmEnded('', 'anna'))
    floor.until(State.DONE)
    assert (floor.picks, floor.drops) == ({'o': 1}, {'o': 1})


@pytest.mark.parametrize('state', (State.PICKING, State.DROPPING))
def test_a_load_is_picked_or_set_down_to_the_end_before_its_robot_leaves(state):
    floor = alarmed(state)
    assert 'cannot leave' in floor.flee()
    floor.answer()
    assert floor.flee() == ''


def test_work_that_can_be_done_anew_is_broken_off():
    floor = alarmed(State.WORKING, OrderKind.INSPECT)
    assert floor.flee() == ''
    assert floor.state.robots['r0'].open.kind == CommandKind.CANCEL
    floor.answer()
    assert floor.at() == State.TO_WORK and floor.flee() == ''
    floor.apply(ev.AlarmEnded())
    floor.until(State.DONE)


def test_a_robot_whose_load_is_in_doubt_is_told_nothing():
    floor = alarmed(State.PICKING)
    floor.answer(Outcome.IN_DOUBT, happened=True)
    assert 'cannot leave' in floor.flee()


def test_no_order_is_given_out_while_there_is_an_alarm():
    floor = Floor()
    floor.apply(RAISED)
    floor.place()
    assert floor.assign() == ['TaskAssigned: the robot is not idle']
    floor.apply(ev.AlarmEnded())
    assert floor.assign() == []


def test_an_alarm_names_who_has_no_refuge():
    site = load_site({
        'name': 'hall', 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [12, 0]},
        'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']], 'places': {'p': ['parking', 'a']},
        'escape': {'keep_clear': ['d'], 'refuges': ['p']}})
    floor = Floor(('r1', 'r2', 'r3', 'r4'))  # at the nodes 0 to 3
    floor.apply(RAISED)
    assert alarm_in_words(floor.state, site, 1000.0).endswith(
        '1 robot still in escape routes: r4; not in a refuge: r2, r3')


def test_two_robots_are_never_sent_to_one_refuge():
    floor = Floor()
    floor.apply(RAISED)
    one, two = (ev.CommandSent(robot, robot, int(CommandKind.PARK), 3, 'p') for robot in
                ('r0', 'r1'))
    assert (floor.why_not(one), floor.why_not(two)) == ('', 'another robot is going there')


def test_an_alarm_has_several_sources_and_one_end():
    floor = Floor()
    assert floor.why_not(ev.AlarmEnded()) == 'there is no alarm'
    floor.apply(RAISED, RAISED, ev.AlarmRaised('panel', 'fire'))
    assert list(floor.state.alarms.standing) == ['anna', 'panel']
    floor.apply(ev.AlarmEnded('', 'anna', ('panel',)))
    assert not floor.state.alarms and floor.state.alarms.excused == {'panel'}
    floor.apply(ev.PanelsHeard(('panel',)))
    assert not floor.state.alarms.excused


def test_time_in_an_alarm_does_not_count_against_an_order_that_waits_for_its_place():
    floor = Floor()
    floor.place()
    floor.apply(ev.OrderHeld('o', 'taken'))
    floor.apply(RAISED)
    before = floor.state.time_ms - floor.order().held_ms
    floor.state.apply(floor.state.index + 1, ev.Batch(floor.state.time_ms + 3_600_000, ()))
    floor.apply(ev.AlarmEnded())
    assert floor.state.time_ms - floor.order().held_ms == before


def test_an_alarm_survives_in_a_snapshot_and_leaves_no_trace_in_the_format_afterwards():
    floor = alarmed(State.TO_DROP)
    copy = FleetState.restore(floor.state.snapshot())
    assert copy.alarms.standing == {'anna': RAISED} and copy.snapshot() == floor.state.snapshot()
    for state in (copy, floor.state):
        state.apply(state.index + 1, ev.Batch(state.time_ms, (ev.AlarmEnded(),)))
    assert copy.digest() == floor.state.digest()
    assert copy.snapshot() == floor.state.snapshot()
    assert floor.state.snapshot()[1] == 2, 'releases that know no alarms read it'
