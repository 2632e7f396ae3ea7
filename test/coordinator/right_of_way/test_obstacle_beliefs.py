# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fleets wait for obstacles, take detours, and use a lane again soon after it has become free."""

from pathlib import Path

from obstacle_rig import corridor, TRAFFIC, Trial
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.edge.routes.obstacles import Obstacles
from robot_swarm_orch.edge.routes.way_finder import WayFinder
from robot_swarm_orch.routing.obstacle_reports import OBJECT, SOMETHING
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import FloorNews, Sighting
import yaml

pytestmark = pytest.mark.tier('commit')

SCENARIOS = Path(__file__).parent / 'obstacle_scenarios'
UNSCHEDULED = {'coordinator': {'schedule_robots_max': 0}}
MIDDLE = 13.9, 0.0  # between b4 and b5


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.tier('rotation'))


def announce(trial, what, lane=('b4', 'b5'), position=MIDDLE):
    """Let a robot that is then switched off report an obstacle that it saw for ten minutes."""
    fleet = trial.fleet
    start, end = map(fleet.world.site.node_names.index, lane)
    trial.until(1.0)
    for name in (*fleet.robots, *fleet.hosts):
        fleet.delivery.deliver(name, 'news', FloorNews('gone', 1, (
            Sighting(end, what, 0.0, start, 600.0, position=position),)))


@pytest.mark.parametrize('name, order, keys', [
    ('corridor_closed_after_person_left', 'a', {}), ('stopped_at_release_point', 'a', {}),
    ('dead_in_lift', 'b', {}), ('dead_in_lift', 'b', UNSCHEDULED)])
def test_the_order_of_a_scenario_is_done(name, order, keys):
    run = Run(load_scenario({**yaml.safe_load((SCENARIOS / f'{name}.yaml').read_text()), **keys}))

    def is_done():
        return any(state.name == 'DONE' for _, state, _ in run.fleet.history.get(order, ()))
    assert not run.finish(full=True, until=is_done).violations and is_done()


@pytest.mark.parametrize('keys', [{}, UNSCHEDULED])
@pytest.mark.parametrize('ignores_pause', [False, True])
def test_a_robot_that_is_paused_in_a_lift_leaves_it_and_stops(keys, ignores_pause, monkeypatch):
    if ignores_pause:
        monkeypatch.setattr(Restrictions, 'is_paused', lambda *_, **__: False)
    scenario = yaml.safe_load((SCENARIOS / 'dead_in_lift.yaml').read_text())
    run = Run(load_scenario({**scenario, **keys, 'duration_s': 50,
                             'events': [{'at_s': 24, 'pause': 'r1'}]}))
    violations, world = run.finish(full=True).violations, run.fleet.world
    if ignores_pause:
        assert 'which is paused' in violations[0] and 'grants u3' not in ''.join(violations)
    else:
        assert not violations and world.y[0] == pytest.approx(20.0, abs=0.2) and world.x[0] > 7.0


def test_a_queue_waits_for_a_person_and_the_schedule_stays_in_force():
    trial = Trial(corridor('ring', detour_m=20), 'queue', MIDDLE, free_s=22.0)
    assert trial.until(20.0, lambda: trial.fleet.now_s > 2.0 and trial.reports('r2'))
    assert not trial.until(26.0, lambda: not trial.is_scheduled or trial.fleet.world.y.max() > 4.0)
    assert not trial.reports('r2')


def test_a_robot_takes_a_short_detour_sooner_than_a_long_one():
    short, long = (Trial(corridor('ring', detour_m), 'alone', MIDDLE) for detour_m in (5, 30))
    for trial in (short, long):
        world = trial.fleet.world
        assert trial.until(70.0, lambda: world.y[0] > 4.0)
    assert short.fleet.now_s + 5.0 < long.fleet.now_s


@pytest.mark.parametrize('layout, kind', [('single', 'go'), ('charger', 'charge'), ('lift', 'go')])
def test_a_robot_goes_to_look_when_work_depends_on_an_old_report(layout, kind):
    trial = Trial(corridor(layout), 'alone', (10.5, 0.0), free_s=1.0,
                  robots={'r0': {'at': 'PW0', 'battery': 0.15 if kind == 'charge' else 0.9}},
                  orders=[{'kind': 'go', 'drop': 'E0', 'at_s': 2}] * (kind == 'go'))
    announce(trial, OBJECT, ('b3', 'b4'), None)
    assert trial.is_reused_in_time()


@pytest.mark.parametrize('what, free_s, is_cleared', [
    (SOMETHING, 0.5, True), (SOMETHING, 99.0, False), (OBJECT, 0.5, False)])
def test_a_passing_robot_clears_only_what_its_lidar_would_have_seen(what, free_s, is_cleared):
    trial = Trial(corridor('ring'), 'alone', (18.0, 3.0), free_s)
    announce(trial, what, ('d2', 'b6'), (18.0, 3.3))
    assert trial.until(40.0, trial.is_done)
    assert bool(trial.reports('r0')) != is_cleared


@pytest.mark.parametrize('named, keys', [
    ('b5-b4', {}), ('b4', {'authentication': True}), ('b4-b5', {'relays': 1}),
    ('b4-b5', {'coordinators': 3})])
def test_unblock_clears_a_report_for_all_robots_and_coordinators(named, keys):
    if 'relays' in keys:
        pytest.importorskip('rclpy', reason='relays need ROS 2')
    trial = Trial(corridor(), 'alone', MIDDLE, 0.5, orders=[], step_s=0.01,
                  events=[{'at_s': 3, 'unblock': named}], **keys)
    announce(trial, OBJECT)
    assert not trial.until(2.9, lambda: not trial.reports('r0'))
    trial.until(4.0)
    fleet = trial.fleet
    assert not trial.reports('r0') and not any(
        replica.floor.reports(fleet.hosts[name].clock.at(fleet.now_s))
        for name, replica in fleet.replicas.items())


def test_a_robot_that_cannot_watch_from_a_node_stays_in_front_of_the_obstacle(monkeypatch):
    monkeypatch.setattr(Obstacles, 'survey', lambda *_: None)
    trial = Trial(corridor(), 'alone', MIDDLE, free_s=75.0)
    trial.until(45.0)
    assert not trial.until(75.0, lambda: trial.nearest_m() > 1.3)
    assert trial.is_reused_in_time()


@pytest.mark.parametrize('layout, traffic, keys', [
    ('ring', 'queue', {}), slow('ring', 'both_sides', {}), slow('one_way', 'queue', {}),
    slow('ring', 'both_sides', UNSCHEDULED), slow('one_way', 'queue', UNSCHEDULED)])
def test_all_robots_get_round_an_obstacle_that_stays(layout, traffic, keys):
    trial = Trial(corridor(layout), traffic, (12.6, 0.0), **keys)
    assert trial.until(130.0, trial.is_done)


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('stop_m', [0.0, 0.1, 0.7, 1.28, 1.3, 1.7, 1.72, 2.9, 2.96])
def test_a_robot_turns_back_wherever_in_the_lane_it_has_stopped(stop_m):
    trial = Trial(corridor('ring', 5), 'alone', (10.2 + stop_m, 0.0))
    assert trial.until(80.0, trial.is_done)


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('layout, traffic, at, keys', [
    *(('single', traffic, MIDDLE, UNSCHEDULED) for traffic in TRAFFIC),
    ('single', 'both_sides', MIDDLE, {}), ('door', 'both_sides', (12.0, 0.0), {}),
    ('lift', 'queue', (12.0, 0.0), {}), ('lift', 'queue', (17.0, 0.0), {}),
    ('single', 'queue', (24.0, -2.5), {}),
    ('single', 'alone', MIDDLE, {'relays': 1, 'step_s': 0.01}),
    ('single', 'queue', MIDDLE, {'coordinators': 3, 'step_s': 0.01,
                                 'events': [{'at_s': 48, 'kill': 'leader'}]})])
def test_the_only_lane_is_in_use_soon_after_it_has_become_free(layout, traffic, at, keys):
    trial = Trial(corridor(layout), traffic, at, free_s=50.0, **keys)
    assert trial.is_reused_in_time() and trial.until(220.0, trial.is_done)


def test_a_lidar_may_still_clear_an_obstacle_that_an_operator_has_cleared_too_early():
    trial = Trial(corridor(), 'alone', (4.9, 0.0), events=[{'at_s': 30, 'unblock': 'b1-b2'}])
    assert trial.until(33.0, lambda: trial.fleet.now_s > 30.0 and not trial.reports('r0'))
    assert trial.until(45.0, lambda: trial.reports('r0'))
    assert trial.reports('r0')[0].what == SOMETHING


@pytest.mark.parametrize('radius_m, is_confirmed', [(8.0, True), (4.0, False)])
def test_what_may_be_an_unheard_robot_confirms_no_report(radius_m, is_confirmed):
    trial = Trial(corridor(), 'alone', (4.9, 0.0), orders=[], robot={'peer_radius_m': radius_m})
    announce(trial, SOMETHING, ('b1', 'b2'), (4.6, 0.0))
    assert trial.until(6.0, lambda: trial.reports('r0')[0].source == 'r0') == is_confirmed


def test_route_tables_for_changing_delays_do_not_displace_the_others():
    planner = Planner(load_site(corridor()), RobotConfig(), keep=100)
    plain, delayed = planner.table(8), planner.table(8, None, {(0, 1): 0.5})
    assert planner.table(8, None, {(0, 1): 0.5}) is delayed
    for delay_s in range(1, 101):
        planner.table(8, None, {(0, 1): delay_s})
    assert planner.table(8) is plain and planner.table(8, None, {(0, 1): 0.5}) is not delayed


def test_the_robot_that_has_watched_an_obstacle_drives_first():
    trial = Trial(corridor(), 'oncoming', (12.0, 0.0), 40.0, 0.6, **UNSCHEDULED)
    assert trial.until(48.0, lambda: trial.fleet.world.x[0] > 12.0)


def test_a_robot_that_yields_after_an_obstacle_calls_nobody(monkeypatch):
    trial = Trial(corridor(), 'oncoming', (12.0, 0.0), 40.0, 0.6, **UNSCHEDULED)
    fleet = trial.fleet
    in_the_way = WayFinder._in_the_way  # robots notice the free lane late, the distant one first
    monkeypatch.setattr(WayFinder, '_in_the_way',
                        lambda way: way._planned_around if way.no_way else in_the_way(way))
    trial.until(40.0)
    assert trial.until(55.0, lambda: fleet.world.x[0] < 4.0)
    assert not trial.until(85.0, fleet.replicas[fleet.leader()].stalls)
