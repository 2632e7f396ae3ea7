# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Robots stay inside their reservations while their processes are delayed at any point of a tick.

LATE_ROBOT_SECONDS sets how much the slow test simulates at least, and LATE_SEED its first seed.
Processes whose seeds are far apart can share a long run; `-s` shows the progress.
"""

from collections import Counter
from dataclasses import replace
from itertools import count
from math import pi
import os
from pathlib import Path
from random import Random
from time import process_time

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.edge.program import RobotProgram
from robot_swarm_orch.sim.checkers.checks import InsideJudge
from robot_swarm_orch.sim.checkers.overshoot_checks import OvershootChecker
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.process_delays import RandomDelays, TickPoint
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, Order, OrderKind, Pause

ROOT = Path(__file__).parents[2]
DEFAULT = RobotConfig(scan_required=False)
AGILE = replace(DEFAULT, speed_mps=2.0, acceleration_mps2=2.0, brake_mps2=2.0, watchdog_s=0.5)
HEAVY = replace(DEFAULT, acceleration_mps2=0.5, brake_mps2=0.6, actuation_delay_s=0.15)
LANE = load_site({
    'nodes': {f'n{number}': [2.0 * number, 0.0] for number in range(8)},
    'edges': [[f'n{number}', f'n{number + 1}'] for number in range(7)],
    'places': {'start': ['parking', 'n0'], 'goal': ['station', 'n5'], 'end': ['station', 'n7']}})


def without_the_fix(monkeypatch):
    """Publish each velocity as it was decided, however late."""
    monkeypatch.setattr(RobotProgram, 'velocities',
                        lambda self, outputs, clocks: iter([outputs.motion]))


def watch(cluster):
    """Check every moving robot's true position, also while its process is suspended."""
    judges, world, site = cluster.judges, cluster.world, cluster.site
    overshoot = OvershootChecker(site, cluster.options.robot.position_error_m)
    judges.add_rule('overshoot', overshoot)
    inside = judges[InsideJudge]
    moved, applies = judges.moved, not (site.free_zones or site.docks)

    def check(happenings):
        moved(happenings)
        if cluster.steps % 10:
            return
        for index in (abs(world.v) > 1e-3).nonzero()[0].tolist():
            robot = cluster.robots[world.robots[index]]
            if robot.agent is None or robot.agent.book.mode == Mode.JOINING:
                continue
            held = (*robot.agent.book.held, *robot.agent.book.heir_of)
            x_m, y_m = world.x.item(index), world.y.item(index)
            inside.feed(cluster.now_s, robot.name, x_m, y_m, held)
            if applies and robot.agent.uses_cmd_vel:
                overshoot.feed(cluster.now_s, robot.name, x_m, y_m,
                               world.yaw.item(index) + pi * (world.v[index] < 0.0), held)
    judges.moved = check


def fleet(site, robots, seed, config=DEFAULT, from_stamp=False, **options):
    """Return a watched fleet without lidars, which would hide an overshoot."""
    cluster = SimFleet(site, robots, seed, FleetOptions(
        robot=config, scans=False, coordinator=CoordinatorConfig(voters=('c1',)),
        watchdog_from_stamp=from_stamp, **options))
    watch(cluster)
    return cluster


def send_to_goal(cluster):
    cluster.run(2.0)
    cluster.network.send(cluster.now_s, 'client', 'c1', (
        'submit', Order('go', 'go', OrderKind.GO, '', 'goal')), True)


def overshoot_m(delays, from_stamp=False, config=DEFAULT):
    """Delay a robot once as it begins to brake for its last node, then let its process hang."""
    cluster = fleet(LANE, 1, 1, config, from_stamp, orders=False)
    send_to_goal(cluster)
    room_m = config.brake_distance_m + config.speed_mps * config.react_s
    cluster.run(30.0, until=lambda: cluster.world.x[0] > 10.0 - room_m - 0.1)
    assert cluster.world.v[0] == pytest.approx(config.speed_mps, abs=0.1)
    waiting = {**delays, TickPoint.FINISHED: 10.0}
    cluster.robots['r001'].delays = lambda point: waiting.pop(point, 0.0)
    cluster.run(6.0)
    assert cluster.world.v[0] == 0.0 and not waiting
    return cluster.world.x[0] - 10.0


@pytest.mark.tier('commit')
def test_without_the_fix_a_late_velocity_restarts_the_watchdog(monkeypatch):
    without_the_fix(monkeypatch)
    assert overshoot_m({}) < DEFAULT.position_error_m
    assert overshoot_m({TickPoint.DECIDED: 0.35}) > 0.35


@pytest.mark.tier('commit')
@pytest.mark.parametrize('config', [DEFAULT, AGILE, HEAVY], ids=['default', 'agile', 'heavy'])
@pytest.mark.parametrize('point', [TickPoint.READ, TickPoint.DECIDED, TickPoint.CHECKED,
                                   TickPoint.PUBLISHED])
def test_a_delay_at_any_point_leaves_the_stopping_distance(point, config):
    for delay_s in (0.04, 0.09, 0.2, 0.35, 2.0):
        assert overshoot_m({point: delay_s}, config=config) < config.position_error_m, delay_s


@pytest.mark.tier('commit')
@pytest.mark.parametrize('config', [DEFAULT, AGILE], ids=['default', 'agile'])
def test_a_watchdog_that_counts_from_the_stamp_bounds_the_harm_of_delays_around_a_publish(config):
    bound_m = overshoot_m({}, config=config) + config.brake_mps2 * config.watchdog_s ** 2 / 4.0
    for delay_s in (0.1, 0.2, 0.35, 1.0):
        delays = {TickPoint.CHECKED: delay_s, TickPoint.PUBLISHED: 2.0}
        assert overshoot_m(delays, True, config) <= bound_m, delay_s
    delays = {TickPoint.CHECKED: 0.35, TickPoint.PUBLISHED: 2.0}
    assert overshoot_m(delays, False, config) > 0.35


@pytest.mark.tier('commit')
def test_a_velocity_that_was_stuck_while_being_published_is_reported():
    cluster = fleet(LANE, 1, 1, orders=False)
    send_to_goal(cluster)
    cluster.run(3.0)
    robot, waiting = cluster.robots['r001'], {TickPoint.CHECKED: 0.4}
    assert not robot.program.troubles(cluster.now_s)
    robot.delays = lambda point: waiting.pop(point, 0.0)
    cluster.run(8.0)
    (level, text), = robot.program.troubles(cluster.now_s)
    assert level == 1 and 'publishing cmd_vel took 0.40 s' in text
    assert cluster.world.x[0] == pytest.approx(10.0, abs=0.05)


@pytest.mark.tier('commit')
def test_a_process_that_is_always_a_little_late_still_drives_at_full_speed():
    cluster = fleet(LANE, 1, 1, orders=False)
    cluster.robots['r001'].delays = lambda point: 0.06 * (point == TickPoint.DECIDED)
    send_to_goal(cluster)
    cluster.run(4.0)
    assert cluster.world.v[0] == pytest.approx(DEFAULT.speed_mps)
    cluster.run(8.0)
    assert cluster.world.x[0] == pytest.approx(10.0, abs=0.05)


def test_a_process_that_is_always_too_late_stops_and_says_why():
    cluster = fleet(LANE, 1, 1, orders=False)
    robot = cluster.robots['r001']
    robot.delays = lambda point: 0.12 * (point == TickPoint.DECIDED)
    send_to_goal(cluster)
    cluster.run(4.0)
    (level, text), = robot.program.troubles(cluster.now_s)
    assert cluster.world.x[0] == 0.0 and level == 2 and 'ticks take 0.12 s' in text
    robot.delays = None
    cluster.run(2.0)
    assert cluster.world.v[0] > 0.0 and not robot.program.troubles(cluster.now_s)


def test_the_checker_finds_a_robot_past_its_last_node_and_no_other():
    checker, nodes = OvershootChecker(LANE, 0.1), [LANE.places['start'].node]
    nodes += LANE.successors[nodes[0]]
    checker.feed(1.0, 'between', 0.9, 0.0, 0.0, nodes)
    checker.feed(1.0, 'returning', 2.3, 0.0, pi, nodes)
    checker.feed(1.0, 'within', 2.08, 0.0, 0.0, nodes)
    assert not checker.violations and checker.farthest_m == pytest.approx(0.08)
    checker.feed(2.0, 'past', 2.2, 0.0, 0.0, nodes)
    assert checker.violations == [
        '2.00 s: past is more than 0.1 m past n1, its last reserved node']


def _delay(cluster, seed):
    """Give each robot's process its own rate of delays; return what draws them."""
    options, drawn = cluster.options, []
    # Only with the default brakes and watchdog does the harm of these fit into the error bound.
    around_publish = options.watchdog_from_stamp and options.robot == DEFAULT
    for name, robot in cluster.robots.items():
        rng = Random(f'{seed} {name}')
        robot.delays = RandomDelays(rng, rng.choice((0.002, 0.005, 0.015)), 2.0, around_publish)
        drawn.append(robot.delays)
    return drawn


def _busy_episode(site, robots, seed, config, duration_s):
    """Run continuous orders; pauses make robots reach the end of their reservation at speed."""
    cluster = fleet(site, robots, seed, config, from_stamp=Random(seed).random() < 0.5)
    drawn = _delay(cluster, seed)
    for number in range(round(duration_s / 15.0)):
        cluster.run(12.0)
        cluster.act(number, Pause('', '', True, 'test'))
        cluster.run(3.0)
        cluster.act(number, Pause('', '', False, 'test'))
    return cluster, drawn


def _scenario_episode(source, seed, duration_s):
    run = Run(load_scenario(source), seed)
    watch(run.fleet)
    drawn = _delay(run.fleet, seed)
    fleet = run.fleet
    while fleet.now_s < duration_s and not (
            fleet.now_s > 30.0 and fleet.finished_orders == len(fleet.history)):
        if not run._advance(100):
            break
    run.close()
    return fleet, drawn


def episode(seed, duration_s=300.0):
    """Return a fleet after a run with delays, and what drew them; the seed chooses the site."""
    kind = seed % 10
    if kind < 5:
        site = load_site({'warehouse': {'columns': 10, 'blocks': 2, 'charger_every': 14}})
        return _busy_episode(site, 30, seed, (DEFAULT, DEFAULT, DEFAULT, AGILE, HEAVY)[kind],
                             duration_s)
    if kind == 5:
        return _busy_episode(load_site(ROOT / 'config' / 'free_zone_site.yaml'), 6, seed, DEFAULT,
                             duration_s)
    if kind == 6:
        return _scenario_episode(ROOT / 'examples' / 'scenarios' / 'forklift_warehouse.yaml',
                                 seed, duration_s)
    return _scenario_episode(generate(seed).scenario, seed, duration_s)


@pytest.mark.tier('commit')
def test_a_busy_fleet_stays_inside_under_random_delays_but_not_without_the_fix(monkeypatch):
    cluster, _ = episode(10, 45.0)
    assert not cluster.judges.violations() and cluster.world.truth.driven_m > 300.0
    without_the_fix(monkeypatch)
    cluster, _ = episode(10, 45.0)
    assert cluster.judges[OvershootChecker].violations


@pytest.mark.tier('rotation')
def test_no_robot_leaves_its_reservation_in_a_long_run():
    wanted_s, done_s = float(os.environ.get('LATE_ROBOT_SECONDS', 50_000)), 0.0
    delays, farthest_m, driven_m = Counter(), 0.0, 0.0
    for seed in count(int(os.environ.get('LATE_SEED', 0))):
        cluster, drawn = episode(seed)
        assert not cluster.judges.violations(), f'LATE_SEED={seed}'
        done_s += cluster.now_s * len(cluster.robots)
        delays += sum((one.counts for one in drawn), Counter())
        farthest_m = max(farthest_m, cluster.judges[OvershootChecker].farthest_m)
        driven_m += cluster.world.truth.driven_m
        print(f'seed {seed}: {done_s:.0f} robot-seconds, {driven_m / 1000:.0f} km, '
              f'{delays.total()} delays, at most {farthest_m:.3f} m past a node, '
              f'{process_time():.0f} s of CPU', flush=True)
        if done_s >= wanted_s:
            break
    assert set(delays) == set(TickPoint)


def test_a_delay_below_the_resolution_of_the_clock_starts_no_second_tick():
    cluster = fleet(LANE, 1, 1, orders=False, step_s=0.1)
    cluster.run(1.0)
    (robot,), delays_s = cluster.robots.values(), iter((0.05, 1e-20))
    robot.delays = lambda point: next(delays_s, 0.0)
    cluster.run(1.0)
    assert robot.suspended is None and not cluster.judges.violations()
