# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The benchmark `day`: its runs, its results file, and what its reference fleet knows."""

from dataclasses import replace
import json

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import DayOptions
from robot_swarm_orch.evaluation.benchmarks.driving.day import build_report
from robot_swarm_orch.evaluation.benchmarks.driving.day_run import DayRun, scenario_of, start

pytestmark = pytest.mark.tier('commit')

RUN = DayRun('loop', 'passing', 2, 1, 4, 5.0, 0.0, 0.0, True)


@pytest.mark.tier('rotation')
def test_results_are_kept_resumed_and_judged(tmp_path):
    path = tmp_path / 'days.jsonl'
    options = DayOptions(('loop',), ('passing',), (2,), 1, 4, late=0.001, results=str(path))
    totals = build_report(options)['totals']['passing']
    assert (totals['robot_seconds'], totals['violations']) == (240, 0)
    assert totals['lost_messages'] and totals['late_ticks']

    line = json.loads(path.read_text())
    day = {**line, 'run': {**line['run'], 'minutes': 2}, 'orders_by_minute': [3, 9],
           'violations': ['a contact'], 'needless_calls': ['a call'], 'late_reopenings': []}
    empty = {**day, 'run': {**line['run'], 'variant': 'empty'}, 'orders_by_minute': [4],
             'violations': [], 'needless_calls': []}
    path.write_text(f'{json.dumps(day)}\n{json.dumps(empty)}\n')
    report = build_report(replace(options, runs=('passing', 'empty')))
    assert report['ratios']['loop']['passing_of_empty'] == 0.75
    assert report['broken'] == ['loop, passing, seed 2: a contact',
                                'passing: 30.0 needless calls per hour, above 1']


def test_a_wrong_site_or_results_file_is_named(tmp_path):
    with pytest.raises(ConfigError, match='hal is no site file'):
        build_report(DayOptions(('hal',)))
    (tmp_path / 'other').write_text('{}\n')
    with pytest.raises(ConfigError, match='line 1 is no result'):
        build_report(DayOptions(('loop',), results=str(tmp_path / 'other')))


def test_the_fleet_has_circles_polygons_plugins_and_vehicles():
    scenario = scenario_of(RUN)
    assert len({(bool(scenario.site.polygon_of(one.name)), one.is_path_follower, one.is_vda5050)
                for one in scenario.script.robots}) == 4


@pytest.mark.parametrize('variant', ['passing_reference', 'narrow_reference'])
def test_the_reference_knows_an_unseen_obstacle_and_its_end_at_once(variant):
    fleet = start(replace(RUN, variant=variant, robots=1)).fleet
    day = fleet.world.day
    fleet.run(60.0, lambda: any(one.visit.kind == 'forklift' for one in day.standing))
    forklift, = (one for one in day.standing if one.visit.kind == 'forklift')
    lane = day.plan.within(forklift.at, 0.1)[0]
    boards = fleet.replicas['c1'].floor, fleet.robots['round_1'].agent.notes.board
    leader, robot = (board.report_on(fleet.now_s, lane) for board in boards)
    assert leader.ends_s == pytest.approx(forklift.until_s) and robot.ends_s <= leader.ends_s
    assert (robot.passing_s is None) == (variant == 'narrow_reference')
    day.end()
    fleet.step()
    assert not any(board.reports(fleet.now_s) for board in boards)
