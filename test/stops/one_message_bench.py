# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How soon one message from a default publisher stops a fleet whose robots each have a process.

    python test/stops/one_message_bench.py [--robots 20] [--trials 20] [--busy 2] [--nice 0]

Each trial starts a publisher that exits after its first match (`publish_once.py`). The time runs
from its publication to that of the last robot's first stop state, which follows its zero speed.
Trials run with three coordinators and then without any, beside busy loops. Last, a robot that was
off starts during a stop. The exit status is 1 if a trial misses the bound.

Edge nodes have the priority that they have on a robot. `--nice 5` is that of simulated ones, which
yield to every other process, the busy loops too.
"""

import argparse
from pathlib import Path
import signal
from statistics import median
import subprocess
import sys
import tempfile
import time

from stop_rig import StopFleet
from fleet_rig import running, Watcher  # noqa: I100
from robot_swarm_orch.bringup import plan
from robot_swarm_orch.msg import EmergencyStop
from robot_swarm_orch.nodes.process.stop_topics import StopStates
from robot_swarm_orch.stops.relay import PERIOD_S
from robot_swarm_orch.types import Mode

BOUND_S = 0.5
SITE = {'name': 'trial', 'warehouse': {'columns': 12, 'blocks': 2, 'block_cells': 8}}


def trial(fleet, watcher, states):
    """Return the time to the last robot's stop [s], and how many subscriptions had matched."""
    states.receive()
    sent_ns, matched = fleet.publish_once()
    first_ns = {}

    def all_stopped():
        for state in states.receive():
            for robot in state.holders if state.stops and not state.is_coordinator else ():
                first_ns.setdefault(robot, state.sent_ns)
        return len(first_ns) == len(fleet.robots)
    try:
        watcher.until(all_stopped, '', patience_s=5.0)
    except AssertionError:
        print(f'only {len(first_ns)} robots stopped')
        return float('inf'), matched
    print(' '.join(f'{1e-6 * (ns - sent_ns):.0f}' for ns in sorted(first_ns.values())), 'ms',
          file=sys.stderr)
    return 1e-9 * (max(first_ns.values()) - sent_ns), matched


def release(fleet, watcher, states, panel):
    """Release all robots, and wait until nobody publishes a stop state any more."""
    heard_s = time.monotonic()

    def is_quiet():
        nonlocal heard_s
        if states.receive():
            heard_s = time.monotonic()
        return time.monotonic() > heard_s + 1.5 * PERIOD_S and not any(
            report.emergency_stop for report in watcher.reports.values())
    watcher.hear()
    panel.publish(EmergencyStop(site_id=fleet.site.name, source='panel', active=False,
                                seq=time.time_ns() // 1000))
    watcher.until(is_quiet, 'all are released')


def series(title, fleet, watcher, states, trials):
    """Run and print trials; return how many missed the bound."""
    times_s, matches = [], []
    panel = watcher.node.create_publisher(
        EmergencyStop, f'/fleet/{fleet.site.name}/emergency_stop', 10)
    watcher.until(lambda: panel.get_subscription_count() >= len(fleet.robots), 'robots listen')
    for _ in range(trials):
        time_s, matched = trial(fleet, watcher, states)
        times_s.append(time_s)
        matches.append(matched)
        print(f'  {time_s:.3f} s, {matched} matched', file=sys.stderr, flush=True)
        release(fleet, watcher, states, panel)
    missed = sum(time_s > BOUND_S for time_s in times_s)
    print(f'{title}: {trials - missed} of {trials} within {BOUND_S} s; median '
          f'{median(times_s):.3f} s, worst {max(times_s):.3f} s; {min(matches)} to {max(matches)} '
          'subscriptions had matched', flush=True)
    return missed


def late_robot(fleet, watcher):
    """Start a robot during a stop that it has missed; fail unless it is stopped."""
    fleet.end(fleet.edge_names[-1], signal.SIGKILL)
    fleet.estop(timeout_s=3)
    watcher.hear()
    del watcher.reports[fleet.robots[-1]]
    fleet.start(fleet.edge_names[-1])
    watcher.until(lambda: getattr(watcher.reports.get(fleet.robots[-1]), 'emergency_stop', False),
                  'the robot that started later is stopped')
    print('a robot that started later, without any coordinator, is stopped')


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[1])
    for name, default in (('robots', 20), ('trials', 20), ('busy', 2), ('nice', 0)):
        parser.add_argument(f'--{name}', type=int, default=default)
    options, loops = parser.parse_args(), []
    plan.EDGE_NICE = options.nice
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # so that the fleet is stopped
    with tempfile.TemporaryDirectory() as folder, running(StopFleet(
            Path(folder), options.robots, ('c1', 'c2', 'c3'), drawing=SITE)) as fleet:
        watcher = Watcher(fleet)
        try:
            states = StopStates(watcher.node, watcher.endpoints, watcher.wire)
            watcher.until(lambda: [report.mode for report in watcher.reports.values()]
                          == [Mode.AUTOMATIC] * options.robots, 'all have joined',
                          patience_s=300.0)
            loops = [subprocess.Popen([sys.executable, '-c', 'while True: pass'])
                     for _ in range(options.busy)]
            missed = series('with a leader', fleet, watcher, states, options.trials)
            for name in fleet.coordinator_names:
                fleet.end(name)
            missed += series('without coordinators', fleet, watcher, states, options.trials)
            late_robot(fleet, watcher)
        finally:
            for loop in loops:
                loop.kill()
                loop.wait()
            watcher.close()
    return int(missed > 0)


if __name__ == '__main__':
    sys.exit(main())
