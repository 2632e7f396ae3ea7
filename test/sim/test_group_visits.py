# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""GO, PARK and ACT orders that name a place group, and schedules that are paused."""

import pytest
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Order, OrderKind, OrderState

SITE = {
    'name': 'comb',
    'nodes': {f'{row}{column}': [3.0 * column, y] for row, y in (('a', 0.0), ('b', 2.0))
              for column in range(7)},
    'edges': [*([f'a{column}', f'a{column + 1}'] for column in range(6)),
              *([f'a{column}', f'b{column}'] for column in range(7))],
    'places': {'p0': ['parking', 'b0'], 'p1': ['parking', 'b1'], 'S': ['station', 'b2'],
               'T': ['station', 'b3'], 'p4': ['parking', 'b4'], 'p5': ['parking', 'b5'],
               'p6': ['parking', 'b6']},
    'place_groups': {'docks': ['T', 'S'], 'east': ['p6', 'p5', 'p4'], 'end': ['p6']}}


def run_of(orders, events=(), **keys):
    return Run(load_scenario({
        'site': SITE, 'duration_s': 120, 'step_s': 0.05, 'robot': {'tools': ['scan']},
        'robots': {'r1': {'at': 'p0'}, 'r2': {'at': 'p6'}}, 'events': list(events),
        'orders': [{'order_id': f'o{number}', **one} for number, one in enumerate(orders)],
        **keys}))


def visits(*script, **keys):
    """Return the robot and the last reason of each order, in a run that passes."""
    run = run_of(*script, **keys)
    result = run.finish()
    assert result.passed, result.summary()
    return [(one.robot, run.fleet.statuses[one.order_id].reason) for one in result.orders]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('order', [{'kind': 'go'}, {'kind': 'act', 'action': 'scan'}])
def test_the_nearest_robot_goes_to_the_nearest_place(order):
    assert visits([{**order, 'drop': 'docks'}], robots={'r2': {'at': 'p6'}, 'r1': {'at': 'p1'}}
                  ) == [('r1', 'visit at S')]


@pytest.mark.tier('rotation')
def test_orders_that_begin_together_spread_over_the_stations():
    found = visits([{'kind': 'go', 'drop': 'docks'}] * 3,
                   robots={'r1': {'at': 'p0'}, 'r2': {'at': 'p1'}})
    assert {reason for _, reason in found[:2]} == {'visit at S', 'visit at T'}


def states_at_one_station(order, knows_binding=True):
    """Return how two orders stand soon after both have named the group of one station."""
    run = run_of([{**order, 'at_s': 1}] * 2, site={**SITE, 'place_groups': {'dock': ['S']}})
    run.fleet.replicas['c1'].note_releases(
        frozenset(), frozenset(), {'c1': True}, {'c1': True}, {'c1': knows_binding})
    run.finish(True, until=lambda: run.fleet.now_s >= 4)
    assert not run.fleet.judges.violations()
    return sorted((one.state, one.place(step)) for step in ['pick' if 'pick' in order else 'drop']
                  for one in run.fleet.replicas['c1'].state.live.values())


@pytest.mark.parametrize('order, state', [
    ({'kind': 'go', 'drop': 'dock'}, State.GOING),
    ({'kind': 'move', 'pick': 'dock', 'drop': 'T'}, State.TO_PICK)], ids=['visit', 'pick'])
def test_a_station_has_a_queue_once_all_coordinators_know_that(order, state):
    assert states_at_one_station(order) == [(state, 'S')] * 2
    assert states_at_one_station(order, False) == [(State.WAITING, ''), (state, 'S')]


@pytest.mark.tier('commit')
def test_another_place_is_chosen_when_the_first_is_blocked():
    assert visits([{'kind': 'go', 'drop': 'docks', 'robot': 'r1'}], [{'at_s': 3, 'block': 'S'}]
                  ) == [('r1', 'visit at T')]


@pytest.mark.tier('rotation')
def test_an_order_waits_while_no_place_can_be_reached():
    assert visits([{'kind': 'go', 'drop': 'docks', 'robot': 'r1'}],
                  [{'at_s': 3, 'block': 'S'}, {'at_s': 3, 'block': 'T', 'for_s': 10}],
                  expect=[{'order': 'o0', 'why_contains': 'no place of docks is usable'}]
                  ) == [('r1', 'visit at T')]


@pytest.mark.tier('commit')
def test_a_sequence_parks_where_no_other_robot_is():
    legs = [{'kind': 'go', 'drop': 'docks'}, {'kind': 'park', 'drop': 'east'}]
    assert visits([{'kind': 'sequence', 'legs': legs, 'robot': 'r1'}],
                  robots={'r1': {'at': 'p1'}, 'r2': {'at': 'p4'}}) == [('r1', 'visit at p5')]


def test_a_full_group_takes_only_the_robot_that_parks_there():
    found = visits([{'kind': 'park', 'drop': 'end', 'robot': name} for name in ('r1', 'r2')],
                   coordinator={'drop_wait_s': 3}, expect=[{'order': 'o0', 'state': 'failed'}])
    assert found == [('', 'no place of end is free'), ('r2', 'visit at p6')]


@pytest.mark.parametrize('order, message', [
    ({'kind': 'park', 'drop': 'docks'}, "'docks' has no parking place"),
    ({'kind': 'move', 'pick': 'S', 'drop': 'east'}, "'east' has no storage place or station"),
    ({'kind': 'inspect', 'places': ['docks']}, 'only a move, go, park or act order')])
def test_a_group_that_does_not_suit_is_rejected(order, message):
    with pytest.raises(ConfigError, match=message):
        run_of([order])


def test_a_cluster_with_an_earlier_release_rejects_what_that_cannot_apply():
    run = run_of([{'kind': 'go', 'drop': 'S', 'repeat': 'daily 06:00 UTC'}],
                 [{'at_s': 2, 'pause_schedule': 'o0'}])
    run.finish(True, until=lambda: run.fleet.now_s >= 1)
    run.fleet.replicas['c1'].note_releases(frozenset(), frozenset({'c1'}))
    run.fleet.submit(Order('g', 'g', OrderKind.GO, '', 'docks'))
    result = run.finish(True, until=lambda: run.fleet.now_s >= 3)
    assert 'earlier release on c1' in result.events[0].rejection
    assert run.fleet.statuses['g'].state == OrderState.REFUSED


@pytest.mark.tier('commit')
@pytest.mark.parametrize('events', [
    [], [{'at_s': 50, 'alarm': 'smoke', 'for_s': 90}], [{'at_s': 55, 'kill': 'c1', 'for_s': 10}]])
def test_a_paused_schedule_skips_its_orders_and_does_not_make_them_up(events):
    run = run_of(
        [{'kind': 'go', 'drop': 'S', 'repeat': 'daily 00:01,00:02,00:03 UTC'}],
        [{'at_s': 5, 'pause_schedule': 'o0', 'for_s': 125}, *events], duration_s=200, step_s=0.1,
        robots={'r1': {'at': 'p1'}},
        expect=[{'order': 'o0', 'why_contains': 'swarm resume_schedule o0'},
                {'order': 'o0', 'state': 'cancelled', 'by_s': 70}])
    result = run.finish(full=True)
    assert result.passed, result.summary()
    state = run.fleet.replicas['c1'].state
    assert (state.cancelled, state.done, list(state.live)) == (2, 1, ['o0.19700102T0001'])
    assert state.order('o0.19700101T0002').reason == 'skipped, because its schedule is paused'


def test_only_a_repeating_order_has_a_schedule_to_pause():
    run = run_of([{'kind': 'go', 'drop': 'S'}], [{'at_s': 1, 'pause_schedule': 'o0'}])
    assert 'does not repeat' in run.finish().events[0].rejection
