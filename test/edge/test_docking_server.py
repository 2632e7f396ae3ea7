# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Docking with a server that keeps to the rules of Nav2's, and is interrupted at every step."""

from dataclasses import replace
from math import atan2, cos, hypot, inf, pi, sin

from edge_rig import joined_rig
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.ack_reasons import AckCode
from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIX
from robot_swarm_orch.edge.ports import DockingServerState
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import (
    CommandKind, LoadAction, LoadReading, LoadStatus, Motion, Outcome, Scan, STANDSTILL)

pytestmark = pytest.mark.tier('commit')

IDLE = LoadReading('', LoadStatus.IDLE, False)
STAGING_M, NEAR_M, SPEED_MPS = 0.7, 0.05, 0.15  # Nav2's defaults


class Server:
    """
    Nav2's docking server, as `Nav2Docking` presents it.

    It undocks by a fixed offset from wherever the robot is. From a charger it does not undock at
    all unless it takes the robot for docked, which it forgets in a restart.
    """

    def __init__(self, base, dock, is_charger):
        self._base, self._dock, self._is_charger = base, dock, is_charger
        self.restart()

    def restart(self):
        self.reading, self._knows_dock, self._goal = IDLE, False, None

    def off_m(self, point):
        return hypot(point[0] - self._base.x, point[1] - self._base.y)

    def request(self, request):
        base = self._base
        if request.action == LoadAction.CANCEL:
            if self.reading.status == LoadStatus.RUNNING:
                self.reading = replace(self.reading, status=LoadStatus.CANCELLED)
        elif request.action_id != self.reading.action_id:
            self.reading = LoadReading(request.action_id, LoadStatus.RUNNING, False)
            if request.action == LoadAction.DOCK:
                self._goal, self._knows_dock = self._dock, True
            elif self._is_charger and not (self._knows_dock and self.off_m(self._dock) < NEAR_M):
                self.reading = replace(self.reading, status=LoadStatus.DONE)
            else:
                self._goal = base.x - STAGING_M * cos(base.yaw), base.y - STAGING_M * sin(base.yaw)

    def state(self):
        motion, base = STANDSTILL, self._base
        if self.reading.status == LoadStatus.RUNNING and self.off_m(self._goal) < NEAR_M:
            self.reading = replace(self.reading, status=LoadStatus.DONE)
        elif self.reading.status == LoadStatus.RUNNING:
            bearing = atan2(self._goal[1] - base.y, self._goal[0] - base.x) - base.yaw
            way = 1.0 if cos(bearing) > 0.0 else -1.0
            motion = Motion(way * SPEED_MPS, way * sin(bearing))
        return DockingServerState(self.reading, motion)


class Visit:
    """A robot docks at its node, picks, and drives away. The dock is 4 cm off the site's line."""

    def __init__(self, distance_m, is_charger):
        site = load_site({'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                          'places': {'shelf': ['storage', 'b']},
                          'docking': {'shelf': {'distance_m': distance_m, 'margin_m': 0.05,
                                                'timeout_s': 20}}})
        self.rig = rig = joined_rig(site, RobotConfig(scan_required=False), 1)
        self.dock, self.has_picked = (3.0 + distance_m, 0.04), False
        self.server = Server(rig.base, self.dock, is_charger)
        rig.send(CommandKind.PICK, 1, place='shelf', order_id='o')

    def run(self, duration_s, until=bool, **inputs):
        rig, end_s = self.rig, self.rig.base.now_s + duration_s
        while rig.base.now_s < end_s and not until():
            request = rig.tick(docking=self.server.state(), **inputs).load_request
            if request is not None and request.action_id.startswith(ACTION_PREFIX):
                self.server.request(request)
            elif request is not None:
                assert self.server.off_m(self.dock) < 0.1
                rig.load = LoadReading(request.action_id, LoadStatus.DONE, True)
            if any(ack.reason == AckCode.HELD.value for ack in rig.outputs.acks):
                rig.send(CommandKind.PICK, 1, place='shelf', order_id='o')  # as a leader does
            if not self.has_picked and Outcome.DONE in [ack.outcome for ack in rig.acks]:
                self.has_picked = True
                rig.send(CommandKind.GO, 0)
            if rig.agent.docking.is_engaged:
                assert 2.9 < rig.base.x < self.dock[0] + 0.1 and abs(rig.base.y) < 0.15
        return until()

    def finish(self):
        assert self.run(120.0, lambda: self.rig.base.x < 2.0), self.rig.agent.docking.detail()
        assert self.has_picked


@pytest.mark.parametrize('is_charger', [False, True])
@pytest.mark.parametrize('distance_m', [0.4, 0.7, 1.0])
@pytest.mark.parametrize('trouble', ['lease gap', 'stop', 'server restart'])
def test_a_visit_ends_whenever_it_is_interrupted(trouble, distance_m, is_charger):
    for moment in range(10):
        visit = Visit(distance_m, is_charger)
        visit.run(0.1 * moment * (2.0 + 2.0 * distance_m / SPEED_MPS))
        if trouble == 'server restart':
            visit.server.restart()
        visit.rig.leading = trouble != 'lease gap'
        visit.run(2.0, active=trouble != 'stop')
        visit.rig.leading = True
        visit.finish()


@pytest.mark.parametrize('behind_m, view', [(0.85, None), (inf, (-2.0, 4.0))])
def test_the_edge_node_does_not_back_up_into_an_obstacle_or_a_blind_sector(behind_m, view):
    visit = Visit(1.0, True)
    visit.rig.agent.docking._lidar.config = replace(visit.rig.config, scan_required=True)
    visit.run(4.0)
    visit.run(2.0, active=False)
    stopped_m, ranges = visit.rig.base.x, np.full(360, inf)
    ranges[0] = behind_m
    for _ in range(50):
        visit.run(0.05, scan=Scan(ranges, -pi, pi / 180.0, 10.0, visit.rig.base.now_s, view))
    assert visit.rig.base.x == stopped_m > 3.3
    visit.finish()
