# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The docking core and its journal, with a crash at every step boundary and at every pair."""

from dataclasses import replace
from itertools import combinations

from edge_rig import joined_rig
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.docking.sequence import DockingSequence
from robot_swarm_orch.edge.journal import Accepted, Docking, DockState, FileJournal, MemoryJournal
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import (
    CommandKind, LoadAction, LoadReading, LoadStatus, Motion)

SITE = load_site({'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                  'places': {'shelf': ['storage', 'b']}, 'docking': {'shelf': {'distance_m': 1}}})
DOCKED_AT = 2  # steps from the node


class Crash(Exception):
    """The edge process dies."""


class Device:
    """Starts whatever it is asked for, also twice, and moves one step in each tick."""

    def __init__(self):
        self.position, self.goal, self.started, self.dockings = 0, 0, [], 0
        self.reading = LoadReading('', LoadStatus.IDLE, False)

    @property
    def is_running(self):
        return self.reading.status == LoadStatus.RUNNING

    def request(self, request):
        if request.action != LoadAction.CANCEL:
            docks = request.action == LoadAction.DOCK
            assert not self.is_running and request.action_id not in self.started
            assert self.position == 0 or not docks, 'docking must start at the node'
            self.started.append(request.action_id)
            self.goal = DOCKED_AT if docks else 0
            self.reading = LoadReading(request.action_id, LoadStatus.RUNNING, False)
        elif self.is_running:
            self.reading = replace(self.reading, status=LoadStatus.CANCELLED)

    def tick(self):
        if self.is_running:
            self.position += (self.goal > self.position) - (self.goal < self.position)
            if self.position == self.goal:
                self.reading = replace(self.reading, status=LoadStatus.DONE)
                self.dockings += self.goal == DOCKED_AT


class Visit(MemoryJournal):
    """Docks, works and undocks; crashes at the step boundaries with the given numbers."""

    def __init__(self, crashes, device_restarts):
        super().__init__()
        self.crashes, self.device_restarts = crashes, device_restarts
        self.device, self.boundaries, self.has_worked = Device(), 0, False

    def boundary(self):
        self.boundaries += 1
        if self.boundaries in self.crashes:
            raise Crash

    def write(self, record):
        self.boundary()
        super().write(record)
        self.boundary()

    def run(self):
        sequence = DockingSequence(self, SITE.docks, 0)
        for now_s in range(1, 60):
            try:
                self.tick(sequence, float(now_s))
            except Crash:
                if self.device_restarts:
                    self.device.reading = LoadReading('', LoadStatus.IDLE, False)
                sequence = DockingSequence(self, SITE.docks, now_s)
            self.device.tick()
            assert not sequence.failure and not sequence.stuck
            if sequence.dock is None:
                assert self.device.position == 0 and not self.device.is_running
                if self.has_worked:
                    return self
        raise AssertionError(f'no end after crashes at {self.crashes}')

    def tick(self, sequence, now_s):
        sequence.watch(now_s, self.device.reading, self.device.position == 0)
        if sequence.state == DockState.DOCKED:
            assert self.device.position == DOCKED_AT and not self.device.is_running
            self.has_worked = True
        sequence.advance(now_s, None if self.has_worked else SITE.docks['shelf'], self.has_worked)
        request = sequence.maneuver and sequence.maneuver.request(now_s)
        if request is not None:
            self.device.request(request)
        self.boundary()


@pytest.mark.parametrize('device_restarts', [False, True])
def test_a_visit_ends_undocked_whenever_the_robot_crashes(device_restarts):
    count = Visit((), False).run().boundaries
    assert count >= 12
    for crashes in (*combinations(range(1, count + 1), 1), *combinations(range(1, 3 * count), 2)):
        visit = Visit(crashes, device_restarts).run()
        # A device that forgets its result leaves no choice but to back out and dock again.
        assert visit.device.dockings == 1 or device_restarts, crashes


def test_the_journal_keeps_the_docking_state_across_commands(tmp_path):
    journal, docked = FileJournal(tmp_path / 'j'), Docking('shelf', DockState.DOCKED)
    journal.write(docked)
    journal.write(Accepted(1, 1, CommandKind.GO))
    journal.close()
    journal = FileJournal(tmp_path / 'j')
    assert journal.load().docking == docked
    journal.close()


def picking_rig(**options):
    rig = joined_rig(SITE, RobotConfig(scan_required=False), 1, **options)
    rig.send(CommandKind.PICK, 1, place='shelf', order_id='o')
    rig.run(1.0)
    return rig


def test_a_robot_that_was_pulled_off_the_dock_while_it_was_off_does_not_pick_there():
    journal = MemoryJournal()
    journal.write(Docking('shelf', DockState.DOCKED))
    assert {request.action_name for request in picking_rig(journal=journal).requests} == {'undock'}


def test_a_person_gets_the_base_only_when_the_maneuver_has_stopped():
    rig = picking_rig()
    assert rig.requests[-1].action == LoadAction.DOCK
    moving = replace(rig.base.odometry, motion=Motion(0.2, 0.0))
    assert not rig.tick(manual=True, odometry=moving).by_hand
    assert rig.requests[-1].action == LoadAction.CANCEL
    assert not rig.tick(manual=True, odometry=moving).by_hand
    assert rig.tick(manual=True).by_hand
