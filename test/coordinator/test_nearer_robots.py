# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An order moves to a robot that becomes free much nearer to its first place."""

import pytest
from robot_swarm_orch.coordinator.assignment.plan import takeovers
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario

pytestmark = pytest.mark.tier('commit')

# A corridor of 60 m. Robots wait in side lanes, 60, 36 and 6 m from the pick.
SIDES = {'far': 0, 'middle': 4, 'near': 9, 'drop': 8}
SITE = {
    'nodes': {**{f'n{i}': [6 * i, 0] for i in range(11)},
              **{name: [6 * i, 3] for name, i in SIDES.items()}},
    'edges': [*([f'n{i}', f'n{i + 1}'] for i in range(10)),
              *([f'n{i}', name] for name, i in SIDES.items())],
    'places': {'pick': ['station', 'n10'], 'drop': ['station', 'drop'],
               **{name: ['parking', name] for name in ('far', 'middle', 'near')}}}
MOVE = {'order_id': 'o', 'kind': 'move', 'pick': 'pick', 'drop': 'drop', 'at_s': 2}


def robots_of(paused_until_s, order=MOVE, robot=(), **more):
    """Return the robots that had the order, in turn; each is named after its parking place."""
    result = run_scenario(load_scenario({
        'site': SITE, 'duration_s': 120, 'step_s': 0.05, 'orders': [order],
        'robots': {name: {'at': name, **dict(robot)} for name in ('far', *paused_until_s)},
        'events': [{'at_s': 1, 'for_s': until_s - 1, 'pause': name}
                   for name, until_s in paused_until_s.items()], **more}))
    assert result.passed, result.summary()
    return list(dict.fromkeys(name for _, _, name in result.orders[0].history if name))


@pytest.mark.tier('rotation', but='^scheduled')
@pytest.mark.parametrize('more', [
    {}, {'coordinator': {'schedule_robots_max': 0}}, {'robot': {'vda5050': True}},
    {'order': {'order_id': 'o', 'kind': 'go', 'drop': 'pick', 'at_s': 2}},
    {'network': {'loss_ratio': 0.3}}], ids=['scheduled', 'unscheduled', 'vda5050', 'go', 'loss'])
def test_the_order_moves_to_a_robot_that_becomes_free_nearby(more):
    assert robots_of({'near': 6}, **more) == ['far', 'near']


def test_it_stays_with_a_robot_that_has_almost_arrived():
    assert robots_of({'near': 36}) == ['far']


def test_it_stays_if_the_other_robot_needs_more_than_half_the_time():
    assert robots_of({'middle': 6}) == ['far']


@pytest.mark.parametrize('more', [
    {'order': {**MOVE, 'robot': 'far'}}, {'coordinator': {'look_ahead_s': 0}}],
    ids=['named_robot', 'no_look_ahead'])
def test_it_stays_where_the_user_has_said_so(more):
    assert robots_of({'near': 6}, **more) == ['far']


def test_it_stays_if_its_place_was_chosen_from_a_group_for_its_robot():
    site = {**SITE, 'place_groups': {'sources': ['pick']}}
    assert robots_of({'near': 6}, {**MOVE, 'pick': 'sources'}, site=site) == ['far']


def test_it_moves_only_once(monkeypatch):
    monkeypatch.setattr(takeovers, '_CHANGE_SHARE', 0.0)
    assert robots_of({'middle': 4, 'near': 8}) == ['far', 'middle']
