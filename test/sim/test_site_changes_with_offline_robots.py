# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An offline robot holds up only changes that affect it, and loads the site before it moves."""

import pytest
from robot_swarm_orch.coordinator.state.keeper import ABSENT
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

pytestmark = pytest.mark.tier('commit')

POCKETS = {'P1': ('parking', 0, -3), 'A': ('station', 4, -3), 'P2': ('parking', 0, 3),
           'B': ('station', 16, -3)}


def hall(**changed):
    """Return a lane with pockets. New ones come first in the file, which renumbers its nodes."""
    pockets = {name: one for name, one in {**changed, **POCKETS, **changed}.items() if one}
    return {
        'name': 'hall',
        'nodes': {**{f'at_{name}': [x, y] for name, (_, x, y) in pockets.items()},
                  **{f'n{x}': [x, 0] for x in range(0, 28, 4)}},
        'edges': [*([f'n{x}', f'n{x + 4}'] for x in range(0, 24, 4)),
                  *([f'n{x}', f'at_{name}'] for name, (_, x, _) in pockets.items())],
        'places': {name: [kind, f'at_{name}'] for name, (kind, _, _) in pockets.items()}}


FAR = ('station', 20, 3)


def start(events, orders=(), r2=(), **more):
    return Run(load_scenario({
        'site': hall(), 'robots': {'r1': {'at': 'P1'}, 'r2': {'at': 'P2', **dict(r2)}},
        'duration_s': 120, 'step_s': 0.05, 'events': events, 'orders': list(orders),
        'check_log': True, **more}))


def state_of(run):
    return run.fleet.replicas[run.fleet.leader()].state


def finish_watching_r2(run, away_s, back_s, version, freezes=False):
    """Check that the fleet reaches a version without r2, which then moves only on that version."""
    fleet, seen = run.fleet, []

    def watch():
        robot = fleet.robots['r2']
        if freezes and fleet.now_s >= away_s:
            robot.frozen_until_s = back_s
        if back_s - 1.0 < fleet.now_s < back_s:
            seen.append((state_of(run).versions.number, state_of(run).keeper.boots[1]))
        if fleet.now_s >= back_s and abs(fleet.world.v[robot.index]) > 0.0:
            assert robot.agent.site.source == state_of(run).versions.now.text
    result = run.finish(until=watch)
    assert set(seen) == {(version, ABSENT)} and not result.violations
    assert {(order.state, order.robot) for order in result.orders} == {('DONE', 'r2')}


@pytest.mark.parametrize('how, r2', [('kill', {}), ('disconnect', {}), ('freeze', {}),
                                     ('disconnect', {'vda5050': True})])
def test_a_parked_robot_misses_two_changes_and_then_drives_to_a_new_place(how, r2):
    run = start([*([{'at_s': 3, 'for_s': 13, how: 'r2'}] if how != 'freeze' else []),
                 {'at_s': 4, 'change_site': hall(C=FAR)},
                 {'at_s': 12, 'change_site': hall(D=('station', 8, 3), B=None)}],
                [{'order_id': 'go', 'kind': 'go', 'drop': 'D', 'robot': 'r2', 'at_s': 15}],
                r2)
    finish_watching_r2(run, 3, 16, 2, how == 'freeze')


@pytest.mark.parametrize('how', ['kill', 'disconnect'])
def test_a_loaded_robot_misses_a_change_and_two_failovers_and_then_delivers(how):
    run = start([{'at_s': 29, 'for_s': 17, how: 'r2'},
                 {'at_s': 30, 'change_site': hall(C=('station', 24, 3))},
                 {'at_s': 32, 'for_s': 2, 'kill': 'leader'},
                 {'at_s': 41, 'for_s': 2, 'kill': 'leader'}],
                [{'order_id': 'move', 'kind': 'move', 'pick': 'A', 'drop': 'B',
                  'robot': 'r2'}], coordinators=3, step_s=0.01,
                coordinator={'snapshot_entries': 10})
    run._advance(2900)
    assert run.fleet.robots['r2'].report.carrying and run.fleet.robots['r2'].report.speed_mps > 0.3
    finish_watching_r2(run, 29, 46, 1)


def test_a_robot_that_missed_a_speed_limit_waits_for_the_site_although_the_hash_is_the_same():
    def limited(speed_mps):
        return {**hall(), 'edges': [[*edge, 'both', speed_mps] for edge in hall()['edges']]}
    run = start([{'at_s': 1, 'change_site': limited(1.0)},
                 {'at_s': 4, 'for_s': 10, 'disconnect': 'r2'},
                 {'at_s': 5, 'change_site': limited(0.5)}],
                [{'order_id': 'go', 'kind': 'go', 'drop': 'A', 'robot': 'r2', 'at_s': 13}])
    run._advance(1200)
    fleet, agent = run.fleet, run.fleet.robots['r2'].agent
    assert agent.site.hash == state_of(run).keeper.site_hash
    outdated, sense = agent.charts, agent._sense

    def load_slowly(*args):
        if fleet.now_s < 20.0:
            agent.charts = outdated
        sense(*args)
    agent._sense = load_slowly
    finish_watching_r2(run, 4, 14, 2)


def test_a_robot_returns_after_the_goal_of_its_drive_was_removed():
    run = start([{'at_s': 9, 'for_s': 15, 'disconnect': 'r2'}, {'at_s': 15, 'cancel': 'old'},
                 {'at_s': 16, 'change_site': hall(B=None)},
                 {'at_s': 20, 'change_site': hall(B=None, C=FAR)}],
                [{'order_id': 'old', 'kind': 'go', 'drop': 'B', 'robot': 'r2'},
                 {'order_id': 'new', 'kind': 'go', 'drop': 'C', 'robot': 'r2', 'at_s': 30}],
                expect=[{'order': 'new', 'state': 'done'}])
    run._advance(2300)
    assert state_of(run).versions.number == 2 and run.fleet.robots['r2'].agent.runner.goal >= 0
    result = run.finish()
    assert not result.violations and result.orders[1].state == 'DONE'


def test_a_change_at_an_offline_robot_waits_for_it_and_says_why():
    run = start([{'at_s': 3, 'for_s': 14, 'disconnect': 'r2'},
                 {'at_s': 4, 'change_site': hall(C=FAR)},
                 {'at_s': 12, 'change_site': hall(P2=('parking', 0, 4))}])
    run._advance(1600)
    word = run.fleet.replicas[run.fleet.leader()]._leader.changing.word(float('inf'))
    assert word.number == 1 and word.in_the_way == (
        'r2 is offline, and the change removes, moves or restricts its node at_P2: start it, or '
        'switch it off and clear it',)
    result = run.finish(full=True, until=lambda: state_of(run).versions.number == 2)
    assert state_of(run).versions.number == 2 and not result.violations
