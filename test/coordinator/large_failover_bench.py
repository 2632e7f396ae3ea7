# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How long a snapshot holds up the leader of a large fleet, and how soon a killed one is replaced.

    python test/coordinator/large_failover_bench.py 1000

What a fleet said in virtual time is said again over DDS to three coordinators; then all robots
repeat their last reports while leaders are killed. Nobody listens to grants and commands. The
snapshot is that of the state in the end, timed by the processor's clock.
"""

from dataclasses import replace
from itertools import count
import os
from pathlib import Path
import sys
import tempfile
import time

from large_fleet_bench import hall, overheard, SAID, SITE
import rclpy
from robot_swarm_orch.bringup import FleetPlan, one_host_environment, processes
from robot_swarm_orch.bringup.supervisor import Supervisor
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.raft import FileStore

KILLS, REPORT_S, BACK_S, PATIENCE_S = 3, 0.2, 15.0, 45.0


class Echo:
    """Says a fleet's words, and hears leases."""

    def __init__(self):
        """Join ROS."""
        node, self._wire = rclpy.create_node('fleet'), Wire(SITE)
        ends = Endpoints(node, SITE, Traffic())
        self._outlets = {kind: ends.outlet(node, topic) for kind, topic in SAID.items()}
        self._write = {'hear_report': self._wire.write_report, 'hear_ack': self._wire.write_ack,
                       'submit': self._wire.write_order}
        self._leases, self._due_s = ends.inbox(node, topics.LEASE), 0.0
        self.lease = None

    def say(self, words, until=lambda: False):
        """Say words, each after its pause, until something holds; return when that was."""
        self._due_s = time.monotonic()
        end_s = self._due_s + PATIENCE_S
        for pause_s, kind, value in words:
            self._due_s += pause_s
            if self._due_s > time.monotonic():
                time.sleep(max(0.002, pause_s))
            if kind:
                self._wire.set_time(time.time_ns())
                self._outlets[kind].send(self._write[kind](value))
            msg = self._leases.newest()
            if msg is not None:
                self.lease = self._wire.read_lease(msg)
            if until():
                break
            assert time.monotonic() < end_s, 'the coordinators did not get there'
        return time.monotonic()


def repeated(reports):
    """Return words for `Echo.say` without end: a report of each robot, again and again."""
    return ((REPORT_S / len(reports), 'hear_report', replace(report, seq=report.seq + more))
            for more in count(1) for report in reports.values())


def fail_over(supervisor, words, robots):
    """Kill leaders, and print what follows."""
    echo, last = Echo(), {one.robot: one for _, kind, one in words if kind == 'hear_report'}
    again = repeated(last)
    echo.say(((0.1, '', None) for _ in count()), lambda: echo.lease)
    first = {one.robot: one for _, kind, one in reversed(words) if kind == 'hear_report'}
    echo.say(repeated(first), lambda: len(echo.lease.heard) == robots)
    echo.say((word[0] - before[0], *word[1:]) for before, word in zip(words[:1] + words, words))
    for _ in range(KILLS):
        back_s = time.monotonic() + BACK_S
        echo.say(again, lambda: time.monotonic() > back_s and len(echo.lease.heard) == robots)
        name, term = f'coordinator_{echo.lease.leader_id}', echo.lease.term
        killed_s = supervisor.kill(name)
        first_s = echo.say(again, lambda: echo.lease.term > term)
        all_s = echo.say(again, lambda: len(echo.lease.heard) == robots)
        print(f'term {term} to {echo.lease.term}: a lease after {first_s - killed_s:.3f} s, one '
              f'for all {robots} robots after {all_s - killed_s:.3f} s', flush=True)
        supervisor.start(name)


def snapshot_pause_s(data_dir):
    """Return the longest slice of a snapshot of the state in a coordinator's newest one."""
    store = FileStore(data_dir)
    state = FleetState.restore(store.load()[1].data)
    store.close()
    times_s = [time.thread_time()]
    frozen = state.freeze()
    times_s.append(time.thread_time())
    while frozen.data is None:
        frozen.step()
        times_s.append(time.thread_time())
    return max(after - before for before, after in zip(times_s, times_s[1:]))


def main():
    """Drive the fleet, say its words again, and print the figures."""
    robots = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
    os.environ.update(one_host_environment(os.environ))
    with tempfile.TemporaryDirectory() as folder:
        site_file = hall(robots, folder)
        words = overheard(site_file, robots, 9.9)
        plan = FleetPlan(site_file=str(site_file), site_id=SITE, coordinators=('c1', 'c2', 'c3'),
                         data_dir=folder, coordinator_parameters={
                             'enrol_count': robots, 'snapshot_entries': 50})
        supervisor = Supervisor(processes(plan), Path(folder), dict(os.environ))
        rclpy.init()
        try:
            supervisor.start()
            fail_over(supervisor, words, robots)
        finally:
            supervisor.stop()
            rclpy.try_shutdown()
        pause_s = snapshot_pause_s(Path(folder) / 'coordinator_c1')
    print(f'the longest slice of a snapshot takes {1000 * pause_s:.1f} ms')


if __name__ == '__main__':
    main()
