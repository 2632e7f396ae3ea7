# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the breakdown checker calls possible, and violations that it must find."""

import ast
import inspect

import pytest
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.why import Answer
from robot_swarm_orch.sim.checkers import breakdown_checks, feasibility, remaining_roadmap
from robot_swarm_orch.sim.checkers.breakdown_checks import BreakdownChecker, OrderFacts
from robot_swarm_orch.sim.checkers.feasibility import Floor, Job, Robot, Verdict
from robot_swarm_orch.sim.checkers.liveness_checks import LivenessLimits
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import OrderState

#            f < e - far
#            v   ^
# plug - a - b > c - east        `bay` lies below a, and `west` above it
HALL = {
    'nodes': {'plug': [0, 0], 'a': [4, 0], 'b': [8, 0], 'c': [12, 0], 'east': [16, 0],
              'e': [12, 4], 'f': [8, 4], 'far': [16, 4], 'bay': [4, -4], 'west': [4, 4]},
    'edges': [['plug', 'a'], ['a', 'b'], ['a', 'bay'], ['a', 'west'], ['c', 'east'], ['e', 'far'],
              *([*lane, 'oneway'] for lane in ('bc', 'ce', 'ef', 'fb'))],
    'places': {'plug': ['charger', 'plug'], 'bay': ['parking', 'bay'],
               **{name: ['station', name] for name in ('east', 'west', 'far')}}}
SITE = load_site(HALL)
PICTURE = Picture('site', 3.0)


def nodes(names, site=SITE):
    return frozenset(map(site.node_named, names.split()))


def robot(at, battery=1.0, site=SITE, **more):
    return Robot(site.node_named(at.split()[0]), nodes(at, site), 1.0, battery, 400.0, **more)


def dead(at, site=SITE):
    return robot(at, site=site, is_dead=True)


def floor(closed='', site=SITE, **robots):
    return Floor(site, robots, frozenset(closed.split()))


def job(*stops, **more):
    return Job(tuple(map(nodes, stops)), **more)


def blocked(place):
    why = OrderReason.PLACE_BLOCKED(place=place)
    return Why.NO_PLACE.of(PICTURE, 'order o1', advice=why, why=why, command='')


def offline(name):
    return Why.SILENT.of(PICTURE, name, duration='9 s', last='')


def findings(floors, order=None, cause=Why.WAITS.of(PICTURE, 'order o1', again='', queue='')):
    """Feed each floor for 20 s; return the kinds of violation, and whether the run may end."""
    checker = BreakdownChecker(LivenessLimits(30.0, 60.0, 0.0, 0.0), 0.0,
                               lambda name: Answer(name, '', (cause,)))
    for time_s in range(20 * len(floors)):
        checker.feed(float(time_s), floors[time_s // 20], {'o1': order} if order else {})
    return [text.split(': ')[1] for text in checker.violations], checker.is_decided


@pytest.mark.parametrize('state, work, verdict', [
    (floor(r1=robot('bay'), r2=dead('far')), job('west', 'east'), Verdict.POSSIBLE),
    (floor(r1=robot('bay'), r2=dead('far e c')), job('west', 'east'), Verdict.NO_ROUTE),
    (floor(r1=robot('bay'), r2=dead('far e')), job('west', 'east'), Verdict.TRAP),
    (floor('east', r1=robot('bay')), job('west', 'east'), Verdict.NO_ROUTE),
    (floor('east', r1=robot('bay')), job('west', 'east far'), Verdict.POSSIBLE),
    (floor('bay', r1=robot('bay')), job('west'), Verdict.POSSIBLE),
    (floor(r1=robot('bay'), r2=dead('far')), job('west', robot='r2'), Verdict.DEAD),
    (floor(r1=robot('plug'), r2=robot('west'), r3=dead('b')), job('west', robot='r1'),
     Verdict.POSSIBLE),
    (floor('bay', r1=robot('plug'), r2=robot('west'), r3=dead('b')), job('west', robot='r1'),
     Verdict.NO_ROOM),
    (floor(r1=robot('bay', 0.1)), job('west', 'east'), Verdict.POSSIBLE),
    (floor('plug', r1=robot('bay', 0.1)), job('west', 'east'), Verdict.LOW_BATTERY),
    (floor('plug', r1=robot('bay')), job('west', 'east'), Verdict.POSSIBLE),
    (floor('plug', r1=robot('bay', 0.29, is_low=True)), job('west'), Verdict.LOW_BATTERY),
    (floor(r1=robot('bay', 0.29, is_low=True)), job('west'), Verdict.POSSIBLE),
    (floor('far', r1=robot('bay', unload=nodes('far'))), job('west', 'east'), Verdict.NO_ROUTE)])
def test_verdict(state, work, verdict):
    assert state.verdict(work) is verdict


@pytest.mark.parametrize('other, verdict', [('plug', Verdict.TRAP), ('far', Verdict.POSSIBLE)])
def test_an_order_must_not_shut_two_robots_in_a_corridor_with_one_charger(other, verdict):
    site = load_site({**HALL, 'places': {**HALL['places'], 'far': ['charger', 'far']}, 'edges': [
        ['plug', 'a'], ['a', 'west'], ['b', 'a', 'oneway'], ['a', 'bay', 'oneway'],
        ['bay', 'b', 'oneway'], ['b', 'c'], ['c', 'east'], ['c', 'e'], ['e', 'far'], ['e', 'f']]})
    state = floor(site=site, r1=robot('c', site=site), r2=robot(other, site=site),
                  r3=dead('bay', site))
    assert state.verdict(Job((nodes('a', site),), robot='r1')) is verdict


def test_a_dead_robot_blocks_the_lane_beside_it():
    site = load_site({**HALL, 'nodes': {**HALL['nodes'], 'side': [6, -1.3]},
                      'edges': [*HALL['edges'], ['bay', 'side']]})
    state = floor(site=site, r1=robot('west', site=site), r2=dead('side', site))
    assert state.verdict(Job((nodes('east', site),))) is Verdict.NO_ROUTE


def test_a_dead_robot_counts_in_an_area():
    site = load_site({**HALL, 'areas': {'end': {'nodes': ['east', 'far'], 'robots_max': 1}}})
    assert floor(site=site, r1=robot('bay'), r2=dead('far')).verdict(job('east')) is (
        Verdict.NO_ROUTE)


def test_a_place_for_another_type_needs_a_handover():
    site = load_site({**HALL, 'robots': {'small': {'names': 's*', 'footprint_radius_m': 0.3}},
                      'areas': {'nook': {'nodes': ['east'], 'only': 'small'}}})
    loaded, work = robot('a', unload=nodes('west')), job('east', robot='r1', is_on_board=True)
    assert floor(site=site, r1=loaded).verdict(work) is Verdict.NO_ROUTE
    assert floor(site=site, r1=loaded, s1=robot('bay')).verdict(work) is Verdict.HANDOVER


def test_a_search_that_is_cut_short_decides_nothing(monkeypatch):
    monkeypatch.setattr(remaining_roadmap, 'STATES_MAX', 2)
    assert floor(site=load_site(HALL), r1=robot('bay')).verdict(job('far')) is Verdict.TOO_LARGE


def test_a_possible_order_must_not_fail_wait_or_go_in_circles():
    here, there = floor(r1=robot('bay')), floor(r1=robot('a'))
    assert findings([here], OrderFacts(OrderState.DONE, job('east'))) == ([], True)
    assert findings([here], OrderFacts(OrderState.FAILED, job('east')))[0] == ['order_failed']
    waiting = OrderFacts(OrderState.ACCEPTED, job('east'))
    assert findings([here, here], waiting) == (['order_stalled'], False)
    assert findings([here, there], waiting) == ([], False)
    assert findings([here, there] * 2, waiting) == (['order_stalled'], False)


@pytest.mark.parametrize('state', [OrderState.ACCEPTED, OrderState.FAILED])
@pytest.mark.parametrize('place, cause, found', [
    ('east', blocked('east'), []), ('far', offline('r2'), []),
    ('east', offline('r2'), ['no_cause']), ('far', blocked('east'), ['no_cause']),
    ('far', blocked('far'), ['false_cause']),
    ('far', Why.FAILED.of(PICTURE, 'order o1', why=OrderReason.OTHER(text='r2')), ['no_cause']),
    ('far', Why.WAITS.of(PICTURE, 'order o1', again='', queue=''), ['no_remedy'])])
def test_an_impossible_order_needs_its_real_cause_and_a_remedy(state, place, cause, found):
    floors = [floor('east', r1=robot('bay'), r2=dead('far'))] * 3
    assert findings(floors, OrderFacts(state, job(place)), cause)[0] == found


@pytest.mark.parametrize('closed, battery, found', [
    ('', 0.3, ['battery_empty']), ('plug', 0.3, []), ('', 0.01, [])])
def test_a_battery_must_not_run_empty_within_reach_of_a_charger(closed, battery, found):
    assert findings([floor(closed, r1=robot('bay', left)) for left in (battery, 0.0)])[0] == found


def test_a_robot_must_not_drive_away_from_its_last_charger():
    assert findings([floor(r1=robot(at, 0.5), r2=dead('e')) for at in 'bc'])[0] == [
        'battery_trapped']


def test_a_run_lasts_until_the_robots_have_charged():
    waiting = floor(r1=robot('bay', 0.5))
    assert findings([waiting]) == ([], False)
    assert findings([waiting, floor(r1=robot('plug', 0.6))]) == ([], True)


@pytest.mark.parametrize('module', [breakdown_checks, feasibility, remaining_roadmap])
def test_the_checker_imports_no_planning_code(module):
    imported = {part for node in ast.walk(ast.parse(inspect.getsource(module)))
                if isinstance(node, ast.ImportFrom) for part in node.module.split('.')}
    assert imported.isdisjoint({'coordinator', 'routing', 'edge'})
