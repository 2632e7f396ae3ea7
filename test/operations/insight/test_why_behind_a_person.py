# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm why` tells a lane that a person blocks from a goal that no route leads to."""

from dataclasses import replace
from unittest.mock import Mock

from insight_values import picture, report
import pytest
from robot_swarm_orch.domain.obstacle_list import ObstacleList, ReportedObstacle
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

CORRIDOR = {'nodes': {name: [4.0 * number, 0.0] for number, name in enumerate('abcd')},
            'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']],
            'places': {'home': ['parking', 'a'], 'desk': ['station', 'd']}}


@pytest.mark.tier('commit')
def test_a_person_in_the_only_lane_is_named():
    result = run_scenario(load_scenario({
        'site': CORRIDOR, 'robots': {'r1': {'at': 'home'}}, 'duration_s': 60, 'step_s': 0.05,
        'lidar': True, 'people': [{'at': [6.5, 0.0]}], 'orders': [{'kind': 'go', 'drop': 'desk'}],
        'expect': [{'order': 'order-1', 'state': 'any'}, {
            'robot': 'r1', 'why_contains': 'a person or an obstacle blocks the only route'}]}))
    assert result.passed, result.summary()


@pytest.mark.parametrize('edges, words', [
    ((), 'ask the person to step aside'), (((4, 5),), 'no route leads to desk')])
def test_a_blocked_lane_is_not_taken_for_a_person(edges, words):
    seen = picture(report('r1', goal=7, errors=('no_way',)))
    assert words in explain(replace(seen, view=replace(seen.view, blocked_edges=edges)), 'r1').text


def test_the_command_names_the_lane_of_a_new_obstacle_and_no_other(monkeypatch, capsys):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.cli.verbs import insight_verbs
    seen = picture(report('r1', goal=5, errors=('no_way',)))
    found = ObstacleList(tuple(ReportedObstacle(start, end, what, 'r1', 1.0, 2.0, 0.0, 0.0)
                               for start, end, what in ((6, 7, 'box'), (4, 5, 'person'))))
    monkeypatch.setattr(insight_verbs, '_lookout', lambda *_: Mock(picture=lambda: seen))
    insight_verbs.explain_subject(Mock(ask=lambda _: found),
                                  Mock(subject='r1', order=False, json=False))
    text, names = capsys.readouterr().out, seen.site.node_names
    assert f'person blocks the lane from {names[4]} to {names[5]}' in text and 'box' not in text
