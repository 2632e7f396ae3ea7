# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How far robots drove and why they stopped: from their reports to the reports of a year."""

from dataclasses import replace

from coordinator_rig import Group, move
import pytest
from robot_swarm_orch.coordinator.mileage import Mileage, TOLD_EVERY_MS
from robot_swarm_orch.coordinator.state.events import RobotsDrove
from robot_swarm_orch.types import Mode, Pose, Reason, Report

REPORT = Report('r1', 1, 1, Mode.AUTOMATIC, 0, (), (), Pose(0.0, 0.0, 0.0))


def drive(mileage, *stretches, robot='r1'):
    """Let a robot report five times a second: (seconds, speed, what limits it) after another."""
    now_s = 0.0
    for for_s, speed_mps, safety in stretches:
        for _ in range(round(5 * for_s)):
            now_s += 0.2
            mileage.hear(now_s, replace(REPORT, robot=robot, speed_mps=speed_mps, safety=safety))


def test_metres_and_stops_by_reason_are_told_every_few_minutes_and_count_once():
    mileage = Mileage(0)
    drive(mileage, (10, 1.0, Reason.NONE), (5, 0.0, Reason.AUTHORITY), (1, -1.0, Reason.NONE),
          (5, 0.0, Reason.SCAN), (1, 0.5, Reason.LEASE), (2, 0.0, Reason.LEASE),
          (1, 1.0, Reason.NONE), (9, 0.0, Reason.PAYLOAD))
    drive(mileage, (60, 0.0, Reason.EMERGENCY), robot='r2')
    assert mileage.due(TOLD_EVERY_MS - 1) == []
    (event,) = mileage.due(TOLD_EVERY_MS)
    (name, metres, *stops), = event.robots
    assert (name, stops) == ('r1', [1, 1, 0, 1]) and metres == pytest.approx(12.5, abs=1.0)
    assert mileage.due(2 * TOLD_EVERY_MS) == []


@pytest.mark.parametrize('has_id', (True, False))
def test_a_leader_tells_it_only_where_all_members_can_read_it(has_id, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.coordinator.mileage.TOLD_EVERY_MS', 2_000)
    group = Group(robots=1)
    group.run(until=lambda: group.leader)
    replica, seen = group.replicas[group.leader], []
    replica._leader.has_group_id = has_id
    report = group.robots['r0'].report
    group.robots['r0'].report = lambda: replace(report(), speed_mps=1.0)
    apply = replica.state.apply
    replica.state.apply = lambda index, batch: seen.extend(batch.events) or apply(index, batch)
    group.submit(move('o'))
    group.run(seconds=7.0)
    assert any(isinstance(event, RobotsDrove) for event in seen) == has_id
