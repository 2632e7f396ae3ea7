# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot type's lower speed and braking rate with a load, against the simulated body."""

from dataclasses import replace

import pytest
from robot_swarm_orch.coordinator.assignment import arrivals
from robot_swarm_orch.coordinator.assignment.plan import busy_robots
from robot_swarm_orch.edge import agent
from robot_swarm_orch.edge.tick import load_limits
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.integrations.vda5050.load_actions import LoadActions
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.checkers.overshoot import Overshoot
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Reason

pytestmark = pytest.mark.tier('commit')

LIMITS = {'loaded_speed_mps': 1.2, 'loaded_brake_mps2': 0.4}
MOVE = {'order_id': 'o', 'kind': 'move', 'pick': 'A', 'drop': 'B'}


def hall(**limits):
    nodes = {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [8, 4], 'e': [8, 8], 'p': [4, -3]}
    return {'name': 'hall', 'nodes': nodes, 'edges': [*map(list, ('ab', 'bc', 'cd', 'de', 'bp'))],
            'places': {'A': ['station', 'a'], 'B': ['station', 'e'], 'P': ['parking', 'p']},
            'robots': {'truck': {'names': 'r*', **limits}}}


def start(driver=None, **more):
    run = Run(load_scenario({
        'site': hall(**LIMITS), 'step_s': 0.05, 'duration_s': 70, 'orders': [MOVE],
        'robot': {'speed_mps': 2, 'acceleration_mps2': 2, 'brake_mps2': 2},
        'world': {'pick_s': 1, 'drop_s': 1},
        'robots': {'r1': {'at': 'A', **({driver: True} if driver else {})}}, **more}))
    run.fleet.judges.add(Overshoot(run.fleet, margin_m=0.1))
    return run


def top_speeds(run):
    """Return the highest true speed without and with a load."""
    world, top = run.fleet.world, [0.0, 0.0]

    def look():
        is_loaded = world.load(0).carrying
        top[is_loaded] = max(top[is_loaded], world.v[0])
        assert run.fleet.robots['r1'].agent.safety.reason not in (Reason.SCAN, Reason.PEER)
    result = run.finish(until=look)
    assert result.passed, result.summary()
    return top


@pytest.mark.parametrize('driver', [None, 'vda5050', 'path_follower'])
def test_a_robot_is_slow_with_its_load_and_fast_again_after_the_drop(driver):
    back = {'order_id': 'back', 'kind': 'go', 'drop': 'A', 'after': ['o']}
    assert top_speeds(start(driver, orders=[MOVE, back])) == pytest.approx([2, 1.2], abs=0.02)


def test_a_robot_whose_load_state_is_unknown_drives_as_if_loaded(monkeypatch):
    phases = agent.RobotAgent.phases
    monkeypatch.setattr(agent.RobotAgent, 'phases',
                        lambda self, inputs: phases(self, replace(inputs, load=None)))
    run = start(orders=[{'order_id': 'o', 'kind': 'go', 'drop': 'B'}])
    assert top_speeds(run) == pytest.approx([1.2, 0], abs=0.02)
    assert run.fleet.robots['r1'].agent.limiter.config.brake_mps2 == 0.4


@pytest.mark.parametrize('fault', [
    {'kill': 'r1', 'for_s': 1}, {'kill': 'leader', 'for_s': 7},
    {'change_site': hall(loaded_speed_mps=0.8, loaded_brake_mps2=0.3)}, {'change_site': hall()}])
def test_a_loaded_robot_stays_inside_its_reservation_when_disturbed_at_speed(fault):
    result = start(events=[{'at_s': 7, **fault}]).finish()
    assert result.passed, result.summary()


@pytest.mark.parametrize('owner, name, mutant, finding', [
    (load_limits, '_brake_at', lambda *_: None, 'its last reserved node'),
    (agent, 'follow_load', lambda *_: None, 'faster than its loaded_speed_mps'),
    (LoadActions, 'is_empty', True, 'faster than its loaded_speed_mps')])
def test_a_robot_that_ignores_its_load_is_caught(monkeypatch, owner, name, mutant, finding):
    monkeypatch.setattr(owner, name, mutant)
    run = start('vda5050' if owner is LoadActions else None)
    assert finding in ' '.join(run.finish().violations)


def test_the_leader_predicts_the_slower_trip_and_waits_for_the_longer_stop(monkeypatch):
    views, setup = [], busy_robots.BusyRobots.__init__
    monkeypatch.setattr(busy_robots.BusyRobots, '__init__', lambda self, forecast, rules: (
        views.append(forecast.view), setup(self, forecast, rules))[1])
    run, predicted = start(), []

    def predict():
        if not predicted and run.fleet.world.load(0).carrying:
            view = views[-1]
            ahead = arrivals.visits(view, 'r1', arrivals.stops_of(view, view.state.live['o'])[-1:])
            predicted.append(run.fleet.now_s + ahead[-1].arrive_s + 1.0)
    assert [run.finish(until=predict).orders[0].ended_s] == pytest.approx(predicted, rel=0.15)
    assert views[-1].consumption('r1').pace == 1.0  # the loaded trip is not its usual speed
    assert views[-1]._reports.quiet_s > 1.0 + 1.2 / 0.4


def test_loaded_limits_are_checked_and_part_of_the_site_hash():
    assert load_site(hall(**LIMITS)).hash != load_site(hall()).hash
    with pytest.raises(SiteError, match='robot type truck: loaded_brake_mps2 is 0: it must be'):
        load_site(hall(loaded_brake_mps2=0))
