# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets with an alarm in one area or on one floor, while the rest works on."""

import pytest
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import ALARM, Alarm, AlarmEnd, QUIET


def comb(prefix, count, x_m=0.0):
    """Return the nodes and lanes of a corridor with a pocket at each node."""
    nodes = {f'{prefix}{row}{column}': [x_m + 3.0 * column, y_m]
             for row, y_m in (('a', 0.0), ('b', 2.0)) for column in range(count)}
    return nodes, [*([f'{prefix}a{column}', f'{prefix}a{column + 1}']
                     for column in range(count - 1)),
                   *([f'{prefix}a{column}', f'{prefix}b{column}'] for column in range(count))]


def hall(**more):
    nodes, edges = comb('', 8)
    return {'name': 'hall', 'nodes': nodes, 'edges': edges, 'places': {
        'p1': ['parking', 'b0'], 'A': ['station', 'b1'], 'B': ['station', 'b2'],
        'p3': ['parking', 'b3'], 'M': ['station', 'b4'], 'C': ['station', 'b5'],
        'D': ['station', 'b6'], 'p2': ['parking', 'b7']},
        'areas': {'east': {'nodes': ['a5', 'a6', 'a7', 'b5', 'b6', 'b7']},
                  'middle': {'nodes': ['a4', 'b4']}},
        'place_groups': {'docks': ['C', 'B']}, **more}


def house():
    (ground, lanes), (upper, upper_lanes) = comb('g', 4), comb('u', 3, 30.0)
    return {'name': 'house', 'nodes': {**ground, **upper, 'l0': [12.0, 0.0], 'l1': [27.0, 0.0]},
            'edges': [*lanes, *upper_lanes, ['ga3', 'l0'], ['l1', 'ua0']],
            'places': {'p1': ['parking', 'gb0'], 'A': ['station', 'gb1'], 'B': ['station', 'gb2'],
                       'p3': ['parking', 'gb3'], 'C': ['station', 'ub0'], 'D': ['station', 'ub1'],
                       'p2': ['parking', 'ub2']},
            'devices': {'lift': {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l1'},
                                 'opens_s': 1, 'rides_s': 2},
                        'panel': {'kind': 'alarm', 'area': 'upper'}}}


def move(name, pick, drop, at_s=0, **more):
    return {'order_id': name, 'kind': 'move', 'pick': pick, 'drop': drop, 'at_s': at_s, **more}


def smoke(at_s, area, **more):
    return {'at_s': at_s, 'alarm': {'text': 'smoke', 'area': area}, **more}


def run_of(site, orders=(), events=(), **keys):
    return Run(load_scenario({
        'site': site, 'duration_s': 240, 'step_s': 0.05, 'world': {'pick_s': 1, 'drop_s': 1},
        'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}}, 'coordinator': {'drop_wait_s': 5},
        'orders': list(orders), 'events': list(events), **keys}))


def ends_s(run):
    """Return when each order ended, in a run that passes."""
    result = run.finish()
    assert result.passed and not any(one.rejection for one in result.events), result.summary()
    return {one.order_id: one.ended_s for one in result.orders}


def alarms_of(run):
    return run.fleet.replicas[run.fleet.leader()].state.alarms


def until(run, time_s):
    run.finish(True, until=lambda: run.fleet.now_s >= time_s)


def told(run, command):
    """Return why a command was rejected, '' if it was not."""
    answers = []
    run.fleet.command(command, answers.append)
    until(run, run.fleet.now_s + 1.0)
    return answers[0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('site, area', [(hall(), 'east'), (house(), 'upper')],
                         ids=['east', 'upper'])
def test_work_goes_on_outside_and_waits_inside_without_a_time_out(site, area):
    ended_s = ends_s(run_of(
        site, [move('inside', 'D', 'C'), move('outside', 'A', 'B', 14), move('in', 'A', 'D', 14)],
        [smoke(12, area, for_s=48)], expect=[
            {'order': 'in', 'why_contains': f'D is closed by the alarm in {area}', 'by_s': 59},
            {'order': 'in', 'why_contains': f'swarm alarm end --area {area}', 'by_s': 59},
            {'robot': 'r2', 'why_contains': f'in "{area}": smoke', 'from_s': 30, 'by_s': 59},
            {'robot': 'r1', 'why_contains': 'idle', 'from_s': 30, 'by_s': 59}]))
    assert ended_s['outside'] < 60 < min(ended_s['inside'], ended_s['in'])


@pytest.mark.tier('commit')
def test_a_loaded_robot_keeps_out_and_takes_another_place_of_its_group():
    site = hall(place_groups={'docks': ['C', 'A']})
    run = run_of(site, [move('o', 'M', 'docks', robot='r1')], [smoke(20, 'east')], duration_s=60,
                 expect=[{'order': 'o', 'why_contains': 'drop at A instead: C is closed'}])
    assert ends_s(run)['o'] and alarms_of(run).robots == {'r2'}


@pytest.mark.tier('commit')
def test_an_order_whose_route_crosses_the_area_waits_with_its_robot_parked():
    ended_s = ends_s(run_of(
        hall(), [move('across', 'A', 'C', robot='r1'), move('beyond', 'D', 'C', 16)],
        [smoke(14, 'middle', for_s=50)], expect=[
            {'order': 'across', 'why_contains': 'cut off by the alarm in middle', 'by_s': 60},
            {'robot': 'r1', 'why_contains': 'end --area middle', 'from_s': 25, 'by_s': 64}]))
    assert ended_s['beyond'] < 64 < ended_s['across']


@pytest.mark.tier('commit')
def test_a_robot_whose_refuge_is_outside_works_on():
    site = hall(escape={'refuges': ['p1', 'p3', 'p2']})
    run = run_of(site, [move('o', 'A', 'B', 3)], [smoke(1, 'middle')], robots={'r1': {'at': 'M'}})
    until(run, 4)
    assert alarms_of(run).robots == {'r1'}
    assert run.fleet.replicas['c1'].state.robots['r1'].parking == 'p3'
    assert ends_s(run)['o'] and not alarms_of(run).robots


@pytest.mark.tier('commit')
def test_two_alarms_outlast_their_leader_and_end_one_by_one():
    ended_s = ends_s(run_of(
        hall(), [move('middle', 'A', 'M', 3), move('east', 'D', 'C', 3)],
        [smoke(2, 'middle', for_s=18), smoke(2, 'east', for_s=68),
         {'at_s': 5, 'kill': 'leader', 'for_s': 5}], coordinators=3, step_s=0.01))
    assert 20 < ended_s['middle'] < 70 < ended_s['east']


@pytest.mark.tier('commit')
def test_the_alarm_follows_site_changes_and_covers_all_if_its_area_is_gone():
    wider = hall(areas={'east': {'nodes': ['a4', 'b4', 'a5', 'a6', 'a7', 'b5', 'b6', 'b7']}})
    run = run_of(hall(), events=[smoke(1, 'east'), {'at_s': 3, 'change_site': wider},
                                 {'at_s': 10, 'change_site': hall(areas={})}])
    until(run, 9)
    names = run.fleet.replicas['c1'].site.node_names
    assert [(names[a], names[b]) for a, b in alarms_of(run).lanes] == [('a3', 'a4')]
    assert len(run.fleet.replicas['c1'].state.keeper.shut_edges) == 1
    until(run, 16)
    assert alarms_of(run).holds('r1')
    assert 'no longer has the area east' in alarms_of(run).in_words(0.0)
    assert told(run, AlarmEnd()) == '' and not run.fleet.replicas['c1'].state.keeper.shut_edges


def test_a_panel_raises_the_alarm_of_its_floor_and_keeps_only_that_from_ending():
    run = run_of(house())
    until(run, 2)
    run.fleet.doors.panels.says['panel'] = ALARM
    until(run, 4)
    assert (alarms_of(run).areas, alarms_of(run).robots) == ({'upper'}, {'r2'})
    assert told(run, Alarm('smoke', area='ground')) == told(run, AlarmEnd(area='ground')) == ''
    assert 'reset the panel' in told(run, AlarmEnd(area='upper'))
    run.fleet.doors.panels.says['panel'] = QUIET
    until(run, run.fleet.now_s + 1.0)
    assert told(run, AlarmEnd(area='upper')) == '' and not alarms_of(run)


def test_an_alarm_on_the_topic_is_not_taken_for_the_one_in_an_area():
    run = run_of(hall(), events=[smoke(1, 'east')])
    until(run, 2)
    run.fleet.replicas['c1'].hear_alarm(Alarm('hall B', '', 'a program'))
    until(run, 3)
    assert alarms_of(run).is_site_wide


def test_with_a_coordinator_of_an_earlier_release_the_alarm_covers_the_whole_site():
    run = run_of(house())
    until(run, 1)
    run.fleet.replicas['c1'].note_releases(frozenset(), frozenset({'c1'}))
    run.fleet.doors.panels.says['panel'] = ALARM
    assert told(run, Alarm('smoke', source='anna', area='ground')) == ''
    until(run, 3)
    assert list(alarms_of(run).standing) == ['anna', 'panel']
    assert 'earlier release' in told(run, AlarmEnd(area='ground'))


def test_files_with_an_unknown_area_are_rejected():
    with pytest.raises(ConfigError, match="did you mean 'east'"):
        run_of(hall(), events=[smoke(1, 'eats')])
    with pytest.raises(SiteError, match="panel has the unknown area 'eats'"):
        load_site(hall(devices={'panel': {'kind': 'alarm', 'area': 'eats'}}))
