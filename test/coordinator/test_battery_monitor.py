# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the leader concludes from battery readings and speeds, and what routes cost."""

from math import floor, inf
from random import Random

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.assignment.batteries.charger_health import ChargerHealth
from robot_swarm_orch.coordinator.assignment.batteries.consumption import (
    configured, ConsumptionMeter)
from robot_swarm_orch.coordinator.assignment.route_costs import RouteCosts
from robot_swarm_orch.coordinator.replication.presence import marked_boot_id, Presence
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, Pose, Report

SITE = load_site({'name': 'loop', 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [4, 30], 'd': [0, 30]},
                  'edges': [[*lane, 'oneway'] for lane in ('ab', 'bc', 'cd', 'da')]})
HOUR = 3600


def coarse(battery):
    return floor(100 * battery + 1e-9) / 100


def failed_after_s(reading, for_s=3 * HOUR):
    """Return when a charger counts as failed; reading: from the time to the battery's reading."""
    health = ChargerHealth(0.0)
    for now_s in range(0, for_s, 2):
        health.receive(now_s, 'r', 'c', reading(now_s))
        if health.failed:
            return now_s
    return inf


@pytest.mark.parametrize('reading', [
    lambda s: coarse(0.2 + s / (12 * HOUR)),
    lambda s: coarse(0.2 + (s - s % 30) / HOUR) if s < HOUR / 2 else float('nan'),
    lambda s: 0.2 + s / (8 * HOUR) + Random(s).uniform(-0.01, 0.01),
    lambda s: min(0.8, 0.7 + s / HOUR),
    lambda s: 1.0 - 0.06 * (s % HOUR) / HOUR,
    lambda s: min(1.0, 0.2 + (abs(s - 30) - 30) / (10 * HOUR if s < 30 else HOUR)),
], ids=['slow', 'rare', 'noisy', 'charge limit', 'topping up', 'handshake'])
def test_a_working_charger_does_not_count_as_failed(reading):
    assert failed_after_s(reading) == inf


@pytest.mark.parametrize('reading, within_s', [
    (lambda s: 0.3 - s / (40 * HOUR), 60), (lambda s: coarse(0.3 - s / (40 * HOUR)), 1200),
    (lambda s: 0.3, 1200), (lambda s: coarse(0.5 - abs(s - 100) / 1000), 150),
], ids=['fine', 'coarse', 'constant', 'power cut'])
def test_a_charger_without_current_is_found(reading, within_s):
    assert failed_after_s(reading) <= within_s


def test_a_failed_charger_is_due_again_after_growing_delays_and_any_gain_clears_it():
    health = ChargerHealth(0.0, ['c'])
    assert health.usable(['c', 'd']) == ['d'] and not health.is_due(119.0, 'c')
    assert health.is_due(120.0, 'c')
    health.receive(120.0, 'r', 'c', 0.3)
    health.receive(130.0, 'r', 'c', 0.25)
    assert not health.is_due(369.0, 'c') and health.is_due(370.0, 'c')
    health.receive(140.0, 'r', 'c', 0.27)
    assert not health.failed and not health.is_failing('r')


@pytest.mark.parametrize('shown', [float, coarse])
@pytest.mark.parametrize('factor, speed_mps, pace', [(3.0, 1.5, 1.0), (1 / 3, 0.3, 5.0)])
def test_consumption_and_pace_are_learnt(shown, factor, speed_mps, pace):
    assumed = configured(RobotConfig(battery_drive_h=0.5))
    meter, battery = ConsumptionMeter(assumed, 1.5), 0.987
    for now_s in range(1500):
        drives = now_s % 60 < 40
        battery -= factor * (assumed.drive if drives else assumed.rest)
        if battery > 0.0:
            meter.receive(now_s, Report('r', 1, 1, Mode.AUTOMATIC, 0, (0, 1), (), Pose(0, 0, 0),
                                        speed_mps * drives, battery=shown(battery)), SITE, False)
    assert meter.consumption.is_measured and meter.consumption.pace == pytest.approx(pace)
    assert meter.consumption.drive == pytest.approx(factor * assumed.drive, rel=0.1)


def pace_after(site, speed_mps, yaw_rate_radps):
    meter = ConsumptionMeter(configured(RobotConfig()), 1.5)
    for tick in range(50):
        pose = Pose(0.0, 0.0, 0.2 * tick * yaw_rate_radps)
        meter.receive(0.2 * tick, Report('r', 1, 1, Mode.AUTOMATIC, 0, (0, 1, 2), (), pose,
                                         speed_mps, battery=0.9), site, False)
    return meter.consumption.pace


def test_a_steady_speed_in_corners_is_not_taken_for_the_top_speed():
    assert pace_after(SITE, 0.5, 0.0) == pytest.approx(3.0)
    assert pace_after(SITE, 0.5, 0.8) == 1.0


def test_a_speed_limit_ahead_does_not_make_a_robot_count_as_fast():
    site = load_site({'nodes': {'a': [0, 0], 'b': [9, 0], 'c': [12, 0]},
                      'edges': [['a', 'b'], ['b', 'c', 'both', 0.3]]})
    assert pace_after(site, 1.4, 0.0) == 1.0
    assert pace_after(site, 6.0, 0.0) == pytest.approx(0.5)


def test_a_route_costs_what_it_takes_to_drive_and_not_the_straight_line():
    planner = Planner(SITE, RobotConfig())
    routes, (a, b, c, d) = RouteCosts(planner), map(SITE.node_named, 'abcd')
    takes_s = drive_time_s(SITE, (b, c, d, a), 0.0, planner.robot)
    assert routes.to(a)[b] == pytest.approx(takes_s, rel=0.02)
    assert routes.from_node(b)[a] == pytest.approx(routes.to(a)[b])
    assert routes.route(b, a) == [c, d, a] and routes.at_most_s(b, a) >= routes.to(a)[b] - 1e-6
    assert RouteCosts(planner, frozenset([(b, c)])).to(a)[b] == inf


def test_a_coordinator_of_an_earlier_release_is_known_until_it_is_upgraded():
    own = Presence('site', 'demo', 'c1', marked_boot_id(1), 0.0)
    for boot_id, outdated in ((123 << 50, {'c2'}), (marked_boot_id(2), set())):
        own.hear(1.0, 'demo', 'c2', Presence('site', 'demo', 'c2', boot_id, 0.0).word(1.0))
        assert own.outdated == outdated
