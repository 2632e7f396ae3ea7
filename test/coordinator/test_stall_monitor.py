# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The stall monitor on scripted movements: livelocks, detours, slow robots and its cost."""

from dataclasses import replace
from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.right_of_way.reservation_request import Obstacle
from robot_swarm_orch.coordinator.stalls.monitor import FLOOR_S, StallMonitor
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, Pose, Reason, Report

COUNT = 40


class Ring:
    """A two-way ring of nodes, and a leader whose robots follow scripts."""

    def __init__(self, spacing_m=3.0):
        radius_m = spacing_m / (2.0 * np.sin(np.pi / COUNT))
        angles = 2.0 * np.pi * np.arange(COUNT) / COUNT
        self.site = load_site({
            'name': 'ring', 'places': {'dock': ['station', 'n0']},
            'nodes': {f'n{index}': [radius_m * float(np.cos(angle)),
                                    radius_m * float(np.sin(angle))]
                      for index, angle in enumerate(angles)},
            'edges': [[f'n{index}', f'n{(index + 1) % COUNT}'] for index in range(COUNT)]})
        self.spacing_m, self.now_s, self.scripts, self.obstacles = spacing_m, 0.0, [], {}
        self.keeper = SimpleNamespace(names=[], enrolled=[], owner={})
        self.state = SimpleNamespace(robots={}, live={})
        self.reports = SimpleNamespace(report_of=self._report)
        self.traffic = SimpleNamespace(is_paused=lambda _: False, obstacle=self.obstacles.get,
                                       is_pinned=lambda *_: False,
                                       waits=SimpleNamespace(waits_for=self._waits_for))
        self.planner = Planner(self.site, RobotConfig())
        self.monitor = StallMonitor(self, self.planner)

    def add(self, route, goal, speed_mps=1.5):
        """Add a robot that drives along some nodes, and stops at the last."""
        name = f'r{len(self.scripts) + 1:03d}'
        self.keeper.names.append(name)
        self.keeper.enrolled.append(True)
        self.state.robots[name] = SimpleNamespace(lost=False, order_id='')
        self.scripts.append(([node % COUNT for node in route], goal, speed_mps))

    def _waits_for(self, number):
        return [self.obstacles[number].holder] if number in self.obstacles else []

    def _report(self, number):
        route, goal, speed_mps = self.scripts[number]
        done, part = divmod(self.now_s * speed_mps / self.spacing_m, 1.0)
        a, b = (route[min(int(done) + more, len(route) - 1)] for more in (0, 1))
        x_m, y_m = ((1.0 - part) * self.site.xy[a] + part * self.site.xy[b]).tolist()
        held = (a, b) if part * self.spacing_m < self.site.clearance_m else (b,)
        return Report(self.keeper.names[number], 1, 1, Mode.AUTOMATIC, 0, held, (),
                      Pose(x_m, y_m, 0.0), speed_mps * (a != b), goal)

    def run(self, for_s, until=lambda stalls: stalls):
        """Let time pass until there is a stall, or something else holds; return the stalls."""
        end_s = self.now_s + for_s
        while self.now_s < end_s and not until(self.monitor.stalls):
            self.now_s += 0.101
            self.monitor.step(self.now_s)
        return self.monitor.stalls


@pytest.mark.parametrize('spacing_m, speed_mps', [(3.0, 1.5), (2.0, 0.3), (20.0, 2.0),
                                                  (20.0, 0.3)])
def test_a_livelock_is_reported_within_three_travel_times(spacing_m, speed_mps):
    ring = Ring(spacing_m)
    ring.add([1, 2, 3, 4, *[5, 4] * 200], 11, speed_mps)
    travel_s = 10 * spacing_m / speed_mps
    assert not ring.run(max(FLOOR_S, travel_s))
    (stall,) = ring.run(3.0 * travel_s - ring.now_s)
    assert stall.robots == ('r001',) and stall.places[0] in ('n4', 'n5')
    assert ring.run(60.0, until=lambda stalls: stalls[0].labels != stall.labels)[0].labels == (
        stall.labels), 'an alert keeps its identity'


def test_robots_that_shuttle_side_by_side_are_one_report_and_others_far_away_another():
    ring = Ring()
    ring.add([4, 5] * 99, 10)
    ring.add([6, 7] * 99, 1)
    ring.add([24, 25] * 99, 30)
    stalls = ring.run(60.0, until=lambda stalls: False)
    assert sorted((stall.robots, stall.cause) for stall in stalls) == [
        (('r001', 'r002'), 'no_room'), (('r003',), 'unknown')]


def test_the_report_ends_when_the_robot_gets_nearer_than_ever_and_not_before():
    ring = Ring()
    ring.add([*[4, 5] * 15, 4, 3, 4, 5, 6, 7], 10)
    assert ring.run(50.0)
    assert not ring.run(60.0, until=lambda stalls: not stalls)
    assert 66.0 < ring.now_s < 71.0, 'it heads for n6 from 66 s on'


@pytest.mark.parametrize('fault_s, causes', [(1.5, []), (6.0, ['fault'])])
def test_a_brief_fault_of_a_waiting_robot_is_no_stall(fault_s, causes):
    ring = Ring(20.0)
    ring.add([1], 11)
    assert not ring.run(FLOOR_S + 5.0)
    healthy = ring.reports.report_of
    ring.reports.report_of = lambda number: replace(healthy(number), safety=Reason.LEASE)
    assert [stall.cause for stall in ring.run(fault_s)] == causes


def test_a_very_low_robot_is_stalled_on_the_last_lane_to_its_charger():
    ring = Ring()
    ring.add([1], 2)
    healthy, ring.traffic.is_pinned = ring.reports.report_of, lambda *_: True
    ring.reports.report_of = lambda number: replace(healthy(number), safety=Reason.LEASE)
    assert [stall.cause for stall in ring.run(FLOOR_S + 5.0)] == ['fault']


def test_a_long_detour_is_no_stall():
    ring = Ring()
    ring.add([3, 4, 5, *range(4, 7 - COUNT, -1)], 8)
    assert not ring.run(80.0)


def test_a_robot_that_gives_way_on_a_detour_is_stalled_only_if_that_goes_on():
    ring = Ring()
    ring.add([*range(3, -12, -1), *[-10, -11] * 99], 8)
    detour_s = 28.0
    assert not ring.run(detour_s + FLOOR_S - 3.0)
    assert ring.run(6.0)


def test_a_detour_that_is_closed_in_turn_is_no_stall():
    ring = Ring()
    ring.add([*range(3, -22, -1), *range(-20, 9)], 8)
    assert not ring.run(104.0)


def test_a_slow_robot_on_long_lanes_is_not_stalled_and_costs_no_route_search():
    ring = Ring(20.0)
    ring.add([1, 2, 3, 4], 4, 0.3)
    assert not ring.run(200.0)
    assert not ring.planner.has_whole(4)


@pytest.mark.tier('rotation')
def test_a_gridlock_of_600_robots_is_one_report_and_no_step_searches_two_route_tables():
    ring = Ring()
    for number in range(600):
        ring.add([number], (number + 5) % COUNT)
        ring.obstacles[number] = Obstacle(0, 'held', (number + 1) % 600)
    tables = [0]

    def count(stalls):
        tables.append(sum(map(ring.planner.has_whole, range(COUNT))))
        return stalls
    (stall,) = ring.run(FLOOR_S + 3.0, until=count)
    assert len(stall.robots) == 600 and 'r006 and 594 more' in stall.text
    assert np.diff(tables).max() == 1
