# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench overload`: a fleet drives, and its coordinators get less than they need."""

from dataclasses import replace
from math import hypot
from pathlib import Path
import time
from typing import Dict

from robot_swarm_orch.evaluation.benchmarks.catalog import OverloadOptions
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import FleetClient, Rig
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.services.overload import overload_report, Span
from robot_swarm_orch.evaluation.benchmarks.slowed import Slowed
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.types import EmergencyStop
from robot_swarm_orch.util.metrics import merged

_WARM_S = 30.0
_SETTLE_S = 10.0   # after a change of the load, until figures count
_OBEY_S = 10.0     # in which all robots are to obey
_UNDER_WAY_S = 20.0  # after a release, until all drive again
_RESEND_S = 0.1
_CORES_MIN = 0.01  # a process that gets less cannot even keep the time


class OverloadWatch(Observation):
    """Observes how far robots drive, and when each says that it obeys an emergency stop."""

    def __init__(self, site, robots):
        """Expect these robots on a site."""
        super().__init__(site, robots)
        self.driven_m = 0.0
        self.obeyed_s: Dict[str, float] = {}  # robot -> ROS time

    def hear_report(self, now_s, made_s, report):
        """Take a robot's report in."""
        before = self.reports.get(report.robot)
        if before is not None and before.seq < report.seq and before.boot_id == report.boot_id:
            self.driven_m += hypot(report.pose.x_m - before.pose.x_m,
                                   report.pose.y_m - before.pose.y_m)
        if report.emergency_stop:
            self.obeyed_s.setdefault(report.robot, made_s)
        else:
            self.obeyed_s.pop(report.robot, None)
        super().hear_report(now_s, made_s, report)


class Bench(FleetClient):
    """Drives a fleet's load and takes its figures."""

    def __init__(self, rig: Rig, options: OverloadOptions):
        """Join ROS."""
        super().__init__(rig, OverloadWatch(rig.site, rig.plan.robots))
        self._flood = OrderStream(rig.site, 2, options.robots)
        self._flooded_s, self._flood_per_s = 0.0, 0.0
        self._stops = self._endpoints.outlet(self._node, topics.EMERGENCY_STOP)
        self._options = options

    def orders(self, now_s):
        """In a flood, return the orders of a client that does not ask whether they are taken."""
        if not self._flood_per_s:
            return super().orders(now_s)
        count = int((now_s - self._flooded_s) * self._flood_per_s)
        self._flooded_s += count / self._flood_per_s
        orders = [self._flood.next() for _ in range(count)]
        return [replace(order, order_id=f'flood-{order.order_id}') for order in orders]

    def span(self, flood_per_s: float = 0.0) -> Span:
        """Measure a span, and at its end how soon an emergency stop is obeyed."""
        self._flood_per_s, self._flooded_s = flood_per_s, time.monotonic()
        self.go_on(_SETTLE_S)
        leader = f'coordinator_{self.watch.leader}'
        first, begun_s = self._counts(leader), time.monotonic()
        self.go_on(self._options.span_s)
        last, seconds = self._counts(leader), time.monotonic() - begun_s
        *sums, cpu_s = (after - before for after, before in zip(last[0], first[0]))
        span = Span(seconds, *sums, leader_cores=cpu_s / seconds,
                    asked_s=self.metrics(leader).counters.get('report_period_asked_s', 0.0),
                    metrics=last[1].since(first[1]), stop_s=self._stop())
        self._flood_per_s = 0.0
        return span

    def _counts(self, leader):
        """Return the counts so far, in the order of `Span`'s fields, and robots' metrics."""
        watch = self.watch
        robots = merged([metrics for process, metrics in watch.metrics.items()
                         if process.startswith('edge')])
        refused = sum(count for name, count in self.metrics(leader).counters.items()
                      if name.startswith('orders.refused'))
        return (watch.reports_heard, watch.driven_m, len(watch.lease_stops), watch.term, refused,
                self.rig.usage()[leader].cpu_s), robots

    def slowed(self, cores: float) -> Slowed:
        """
        Return what gives each coordinator a part of a core only.

        All of them: a leader alone that is slow loses its lead to one that is not.
        """
        return Slowed([self.rig.pid(name) for name in self.rig.names
                       if name.startswith('coordinator')], cores)

    def _stop(self):
        """Stop the fleet, and release it; return after how long each robot obeyed [s]."""
        watch, sent_s, seq = self.watch, time.time(), time.time_ns()
        self._say(EmergencyStop('bench', seq, True, 'benchmark'), 'obeyed an emergency stop',
                  lambda: len(watch.obeyed_s) == len(watch.robots))
        after_s = tuple(max(0.0, at_s - sent_s) for at_s in watch.obeyed_s.values())
        self._say(EmergencyStop('bench', seq + 1, False, 'benchmark'), 'were released',
                  lambda: not watch.obeyed_s)
        return after_s

    def _say(self, act, what, holds):
        """Say an act on the emergency stop until it is obeyed."""
        def step():
            self._wire.set_time(self._node.get_clock().now().nanoseconds)
            self._stops.send(self._wire.write_stop(act))
            self.poll(_RESEND_S)
        self.rig.until(holds, f'not all robots {what}', _OBEY_S, step)


def build_report(options: OverloadOptions, folder: Path) -> dict:
    """Let calm and slowed spans take turns."""
    spans = {'calm': [], 'slowed': []}
    settings = {'queue_bound': 200, 'lease_s': options.lease_s, 'robot_silent_s': 8.0}
    with Rig(folder, options.robots, coordinator=settings) as rig, Bench(rig, options) as bench:
        bench.wait_until_ready()
        bench.go_on(_WARM_S)
        for number in range(1, options.rounds + 1):
            calm = bench.span()
            spans['calm'].append(calm)
            bench.go_on(_UNDER_WAY_S)
            cores = max(_CORES_MIN, options.share * calm.leader_cores)
            with bench.slowed(cores):
                spans['slowed'].append(bench.span(options.flood_per_s))
            bench.go_on(_UNDER_WAY_S)
            tell(f'round {number} of {options.rounds} done: the leader used '
                 f'{calm.leader_cores:.2f} cores, then was limited to {cores:.2f}')
    return overload_report(spans, options)
