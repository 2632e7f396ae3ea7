# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet keeps its leader and its leases while the traffic planner is frozen or dead."""

from contextlib import suppress

import psutil
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import VOTERS  # noqa: E402,I100
from robot_swarm_orch.nodes.coordinator import planner_worker  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind, Reason  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

CROSS = {'name': 'cross',
         'nodes': {'x': [0, 0], 'w': [-2, 0], 'e': [2, 0], 'n': [0, 2], 's': [0, -2]},
         'edges': [['x', end] for end in 'wens'],
         'places': {'west': ['parking', 'w'], 'south': ['parking', 's'],
                    'east': ['station', 'e'], 'north': ['station', 'n']}}
COMPILING_S = 300.0

# It prints the worker's answers. It has no time limits, so only the test ends a worker.
OBSERVED_COORDINATOR = """
from robot_swarm_orch.nodes.coordinator import planner_process
from robot_swarm_orch.nodes.coordinator_node import main
planner_process._START_S = planner_process._ANSWER_S = float('inf')
def take(self, take=planner_process.PlannerProcess.take):
    if plan := take(self):
        print('worker answered', 'with routes' * bool(len(plan.steps)), flush=True)
    return plan
planner_process.PlannerProcess.take = take
main()
"""


def workers_of(fleet):
    """Return (coordinator, process) for each planner process."""
    return [(name, child) for name, process in fleet.processes.items()
            for child in psutil.Process(process.pid).children()
            if planner_worker.__name__ in child.cmdline()]


def test_freezing_and_killing_the_planner_costs_no_election_no_lease_and_no_order(new_fleet):
    fleet = new_fleet(2, CROSS, coordinators=VOTERS)
    for spec in bringup.processes(fleet.plan):
        fleet.run_spec(spec, OBSERVED_COORDINATOR if spec.kind == 'coordinator' else None)
    watcher, limits = fleet.watcher.until_joined(), set()
    (leader, worker), = watcher.until(lambda: workers_of(fleet), 'the leader starts a worker')

    def orders(phase):
        return [Order(f'{phase}_{place}', '', OrderKind.MOVE, place, other)
                for place, other in (('east', 'north'), ('north', 'east'))]

    def until_answered(words):
        before = fleet.said(leader).count(words)
        watcher.until(lambda: fleet.said(leader).count(words) > before, words,
                      patience_s=COMPILING_S)

    class Recorded(dict):

        def __setitem__(self, robot, report):
            limits.add(report.safety)

    until_answered('worker answered')
    watcher.submit(*orders('frozen'))
    until_answered('worker answered with routes')
    watcher.until(lambda: all(one.safety != Reason.LEASE for one in watcher.reports.values()),
                  'the robots have leases')
    watcher.reports = Recorded()
    worker.suspend()
    watcher.carry_out(*orders('frozen'))
    assert worker.status() == psutil.STATUS_STOPPED and 'planner_failed' not in fleet.said(leader)

    def is_warned():
        return any('the traffic planner' in one.message for one in watcher.health.values())

    def kill_workers():
        with suppress(psutil.NoSuchProcess):
            for _, one in workers_of(fleet):
                one.kill()

    watcher.until(is_warned, 'the diagnostics warn', again=kill_workers)
    watcher.carry_out(Order('killed', '', OrderKind.MOVE, 'east', 'north'))
    until_answered('worker answered')
    assert 'the traffic planner has ended' in fleet.said(leader)
    watcher.until(lambda: not is_warned(), 'the warning ends')
    (parent, successor), = workers_of(fleet)
    assert parent == leader and successor != worker
    assert len({one.term for heard in watcher.statuses.values() for one in heard}) == 1
    assert limits and Reason.LEASE not in limits and not fleet.exits()

    successor.suspend()  # so it cannot notice that its connection ends
    fleet.processes.pop(leader).kill()
    fleet.until(lambda: has_ended(successor), 'the worker ends with its coordinator')


def has_ended(process):
    try:
        return process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True
