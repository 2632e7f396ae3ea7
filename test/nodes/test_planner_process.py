# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The planner's real process: its plans, and what happens when it raises, freezes or dies."""

from contextlib import closing
from functools import cached_property
from pathlib import Path
import pickle
import threading
import time

import numpy as np
import psutil
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.nodes.coordinator import planner_worker
from robot_swarm_orch.nodes.coordinator.planner_process import PlannerError, PlannerProcess
from robot_swarm_orch.routing.schedule.errands import Errand, Snapshot, Stop
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.schedule import Schedule
from robot_swarm_orch.routing.schedule.timed_moves import TimedMoves
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, Ways

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]
PATIENCE_S = 300.0  # the first start may compile, on a busy machine


def corridor(length):
    return OpenMoves(TimedMoves(load_site({
        'nodes': {f'n{i}': [5 * i, 0] for i in range(length)},
        'edges': [[f'n{i}', f'n{i + 1}'] for i in range(length - 1)]}), RobotConfig()))


def trip_to(goal):
    """Return a snapshot that the first attempt solves, so the time budget does not matter."""
    return Snapshot({7: Errand(0, stops=(Stop(goal),))})


def until(holds):
    end_s = time.monotonic() + PATIENCE_S
    while not (found := holds()):
        assert time.monotonic() < end_s
        time.sleep(0.01)
    return found


class Rig:
    """A `PlannerProcess` on a clock that only the test advances."""

    def __init__(self):
        self.now_s, self.warnings, self.site = 0.0, [], corridor(3)
        self.runner = PlannerProcess(self.warnings.append, lambda: self.now_s)
        self._others = set(psutil.Process().children())

    def children(self):
        return set(psutil.Process().children()) - self._others

    def until_ready(self):
        self.warnings.clear()
        until(lambda: self.runner.take() or self.warnings or self.runner.is_ready(self.site))
        assert not self.warnings

    def answer_to(self, snapshot):
        self.runner.begin(self.site, snapshot)
        return until(lambda: self.runner.take() or self.warnings)

    def route_to(self, goal):
        self.until_ready()
        plan = self.answer_to(trip_to(goal))
        assert not self.warnings and not plan.without_route
        return [move.end for move in Schedule(self.site.moves, plan.steps).route(7)]

    def waits_to_restart(self, pause_s):
        """Let a pause pass, and check that nothing is started before its end."""
        until(lambda: not self.children())
        self.now_s += pause_s - 0.25
        assert not self.runner.is_ready(self.site) and self.runner._call is None
        self.now_s += 0.25


@pytest.fixture(scope='module')
def shared_rig():
    rig = Rig()
    with closing(rig.runner):
        yield rig


@pytest.fixture
def rig(shared_rig):
    shared_rig.until_ready()
    return shared_rig


def test_the_planner_process_answers_a_snapshot_once(rig):
    assert rig.route_to(2) == [1, 2]
    assert rig.runner.take() is None


def test_the_same_process_plans_on_a_second_site(rig):
    before, rig.site = rig.children(), corridor(5)
    assert not rig.runner.is_ready(rig.site)
    assert rig.route_to(4) == [1, 2, 3, 4] and rig.children() == before


def test_an_exception_in_the_planner_reaches_the_caller_and_the_process_goes_on(rig):
    before = rig.children()
    with pytest.raises(PlannerError, match=r'(?s)planner\.py.*ValueError'):
        rig.answer_to(Snapshot({}))
    assert rig.route_to(2) == [1, 2] and rig.children() == before


def test_a_frozen_and_then_a_killed_planner_are_replaced_after_a_pause_that_doubles(rig):
    rig.children().pop().suspend()
    rig.runner.begin(rig.site, trip_to(1)._replace(steps=np.zeros((100_000, 3))))  # fills the pipe
    rig.now_s += 9.0
    assert not (rig.runner.take() or rig.runner.is_ready(rig.site) or rig.warnings)
    rig.now_s += 1.0
    assert rig.runner.take() is None and 'does not answer' in rig.warnings[0]
    rig.waits_to_restart(1.0)

    assert not rig.runner.is_ready(rig.site)
    until(rig.children).pop().kill()
    until(lambda: rig.runner.take() or len(rig.warnings) == 2)
    assert 'the traffic planner has ended (killed by signal 9)' in rig.warnings[1]
    rig.waits_to_restart(2.0)
    rig.until_ready()
    assert 'has ended' in rig.runner.failure  # it may start, and yet die of every plan
    rig.now_s += 5.0
    assert not rig.runner.failure  # no plan is asked for
    assert rig.route_to(2) == [1, 2] and not rig.runner.failure


@pytest.mark.parametrize('is_frozen', [False, True])
def test_closing_a_starting_planner_leaves_no_process_and_no_thread(is_frozen):
    threads, rig = set(threading.enumerate()), Rig()
    with closing(rig.runner):
        assert not rig.children() and not rig.runner.is_ready(rig.site)
        if is_frozen:
            worker, = until(rig.children)
            until(lambda: planner_worker.__name__ in worker.cmdline())
            worker.suspend()
    assert not rig.children() and set(threading.enumerate()) <= threads and not rig.warnings


def assert_survives_pickling(site):
    moves = TimedMoves(site, RobotConfig())
    for name, member in vars(type(site)).items():
        if isinstance(member, cached_property):
            getattr(site, name)
    copy = TimedMoves(*pickle.loads(pickle.dumps((site, moves.robot))))
    assert moves.all and copy.all == moves.all  # plans name moves by their numbers


@pytest.mark.parametrize('path', [
    'config/free_zone_site.yaml', 'config/two_floors_site.yaml', 'examples/passing/site.yaml',
    'examples/pallet_warehouse/site.yaml', 'examples/two_floor_plant/site.yaml'])
def test_a_pickled_site_with_filled_caches_has_the_same_moves(path):
    assert_survives_pickling(load_site(ROOT / path))


def test_a_pickled_version_of_a_changed_site_has_the_same_moves():
    folder = ROOT / 'examples' / 'two_floor_plant'
    before = first_drawing(load_site(folder / 'site.yaml'))
    after = next_drawing(before, load_site(folder / 'site_extended.yaml').source)
    for ways in Ways:
        assert_survives_pickling(site_of(after, before, ways))
