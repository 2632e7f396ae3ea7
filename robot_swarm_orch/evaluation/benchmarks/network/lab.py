# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A client on the wired network that keeps a laboratory's fleet busy, stops it and measures it."""

from contextlib import contextmanager, ExitStack
import os
from pathlib import Path
import time
from typing import Callable, Collection, Dict, Iterator, Optional

from diagnostic_msgs.msg import DiagnosticArray
import psutil
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.network.deployment import Deployment
from robot_swarm_orch.evaluation.benchmarks.network.loads import delivered, not_moved_once
from robot_swarm_orch.evaluation.benchmarks.network.plan import Trial
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.evaluation.demo.history import read_history
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.trials.demo_client import DemoClient
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.process.quiet_node import quiet_node
from robot_swarm_orch.operations.bringup.supervisor import idle_cores
from robot_swarm_orch.sim.orders import OrderStream, short_trips
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import EmergencyStop, Lease, Mode, Reason, Report
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.wording import first_few

PATIENCE_S, START_S = 60.0, 180.0
_POLL_S, _PROGRESS_S = 0.1, 15.0


class _Watch(Observation):
    def __init__(self, site: Site, robots: tuple):
        super().__init__(site, robots)
        self.made_s = dict.fromkeys(robots, 0.0)  # of each newest report [s, Unix time]
        self.lease_gap_s = 0.0  # the longest time between two leases on the wired network

    def hear_lease(self, now_s: float, lease: Lease) -> None:
        if self.lease_s is not None:
            self.lease_gap_s = max(self.lease_gap_s, now_s - self.lease_s)
        super().hear_lease(now_s, lease)

    def hear_report(self, now_s: float, made_s: float, report: Report) -> None:
        if made_s >= self.made_s[report.robot]:  # jitter reorders them
            self.made_s[report.robot] = made_s
            super().hear_report(now_s, made_s, report)


def has_joined(report: Report) -> bool:
    """Return whether the coordinators have accepted a robot, and it knows where it is."""
    return report.mode == Mode.AUTOMATIC


def works(report: Report) -> bool:
    """Return whether a robot takes part in the fleet, has a lease, and has no emergency stop."""
    return (has_joined(report) and not report.emergency_stop
            and report.safety not in (Reason.LEASE, Reason.INACTIVE, Reason.STALE_ODOM))


def is_stopped(report: Report) -> bool:
    """Return whether a robot stands with an emergency stop."""
    return bool(report.emergency_stop) and abs(report.speed_mps) < 0.01


class Lab(DemoClient):
    """A running fleet, as scenarios see it."""

    def __init__(self, trial: Trial, folder: Path, resources: ExitStack):
        """Start the fleet, which ends with `resources`."""
        self.trial, self.fleet = trial, Deployment(trial, folder, resources)
        site, self.robots = self.fleet.site, self.fleet.plan.robots
        self.watch = _Watch(site, self.robots)
        self.desk = OrderDesk(OrderStream(site, trial.seed, trial.robots,
                                          first=short_trips(site, trial.robots)))
        self.submits_orders = False
        self._began_s = self._told_s = time.monotonic()
        os.environ.clear()
        os.environ.update(self.fleet.on_network)
        super().__init__(site.name, site.node_count, self.watch, self.desk)
        resources.callback(self.close)

    def _read_diagnostics(self, now_s: float, msg: DiagnosticArray) -> None:
        """Skip the metrics of robots, which are many and not needed."""
        if not any(status.name.endswith('/edge') for status in msg.status):
            super()._read_diagnostics(now_s, msg)

    def tell(self, text: str) -> None:
        """Print progress."""
        self._told_s = time.monotonic()
        tell(f'{self.trial.name} {self._told_s - self._began_s:4.0f} s  {text}')

    def wait(self, for_s: float, until: Callable[[], object] = bool) -> Optional[float]:
        """Keep the fleet busy; return after how long `until` held, None if it did not."""
        began_s = time.monotonic()
        while not until():
            now_s = time.monotonic()
            if now_s > began_s + for_s:
                return None
            if self.submits_orders:
                self.desk.refill(now_s)
            self.send(self.desk.due(now_s))
            self._receive()
            if now_s > self._told_s + _PROGRESS_S:
                heard = [report for robot, report in self.watch.reports.items()
                         if self.watch.made_s[robot] > time.time() - 2.0]
                self.tell(f'{len(heard)} robots report, {sum(map(works, heard))} work, '
                          f'{len(self.desk.done_s)} orders done, term {self.watch.term}')
        return time.monotonic() - began_s

    def _receive(self) -> None:
        watch = self.watch
        term, stops = watch.term, len(watch.lease_stops)
        self.poll(_POLL_S)
        self.fleet.check()
        if watch.term != term:
            self.tell(f'{watch.leader} leads in term {watch.term}')
        if self.submits_orders and watch.lease_stops[stops:]:
            self.tell('no lease: ' + first_few([one for _, one in watch.lease_stops[stops:]], 5))

    def require(self, until: Callable[[], object], failure: str) -> None:
        """Wait for something without which a scenario cannot go on; raises BenchFailed."""
        limit_s = PATIENCE_S if self.submits_orders else START_S
        if self.wait(limit_s, until) is None:
            states = [f'{robot} is {report.mode.name} and limited by {report.safety.name}'
                      for robot, report in self.watch.reports.items() if not works(report)]
            raise BenchFailed('; '.join([f'{failure} within {limit_s:g} s', *states[:5]]))

    def have_reported(self, robots: Collection[str], state: Callable[[Report], bool]
                      ) -> Callable[[], bool]:
        """Return a condition: each of some robots has reported a state since now."""
        since_s, missing = time.time(), set(robots)

        def holds() -> bool:
            missing.difference_update([
                robot for robot in missing
                if self.watch.made_s[robot] > since_s and state(self.watch.reports[robot])])
            return not missing
        return holds

    def await_coordinators(self) -> None:
        """Wait until all coordinators have what is committed now, and all relays are up."""
        since_s, watch = time.monotonic(), self.watch
        names = [name for name in self.fleet.processes if not name.startswith('edge')]

        def committed() -> list:
            return [watch.metrics[name].counters.get('consensus_commit_index', 0)
                    for name in names if name.startswith('coordinator')]
        self.require(lambda: all(watch.metrics_s.get(name, 0.0) > since_s + 1.0 for name in names),
                     'not all coordinators and relays started')
        index = max(1, *committed())
        self.require(lambda: min(committed()) >= index, 'not all coordinators caught up')

    @contextmanager
    def measuring(self, robots: Collection[str]) -> Iterator[Document]:
        """Give a scenario's figures, and add the common ones; `lease_stops` are of `robots`."""
        figures: Document = {}
        before, term, done = self.fleet.totals(), self.watch.term, len(self.desk.done_s)
        cores, self.watch.lease_gap_s = psutil.cpu_times(), 0.0
        yield figures
        added = self.fleet.totals() - before
        figures.update(
            elections=self.watch.term - term, lease_stops=sum(added[robot] for robot in robots),
            real_lease_stops=sum(added[robot] for robot in robots if robot in self.fleet.real),
            longest_lease_gap_s=self.watch.lease_gap_s,
            orders_done=len(self.desk.done_s) - done, driven_m=added['driven_m'],
            late_stand_in_ticks=added['tick_overruns'] / max(1, added['ticks']),
            idle_cores=idle_cores(cores, psutil.cpu_times()))

    def link_rates(self, for_s: float) -> Dict[str, list]:
        """Wait, and return each host's `Host.counters` per second."""
        hosts = self.fleet.network.hosts
        before = {name: (time.monotonic(), host.counters()) for name, host in hosts.items()}
        self.wait(for_s)
        return {name: [(new - old) / (time.monotonic() - began_s)
                       for new, old in zip(hosts[name].counters(), counters)]
                for name, (began_s, counters) in before.items()}

    @contextmanager
    def _stop_topic(self, robot: str) -> Iterator[Outlet]:
        """Give a publisher that leaves again, so that only the fleet remembers a stop."""
        node = quiet_node(self._node, '_stop_panel', f'/{robot}')
        outlet = self._endpoints.outlet(
            node, topics.ROBOT_STOP if robot else topics.EMERGENCY_STOP, robot=robot)
        try:
            yield outlet
        finally:
            self._endpoints.drop(outlet)
            node.destroy_node()

    def _send_stop(self, outlet: Outlet, active: bool) -> None:
        outlet.send(self._wire.write_stop(EmergencyStop('lab', time.time_ns() // 1000, active)))

    def stop(self, expected: Collection[str], robot: str = '') -> bool:
        """Send one stop to the fleet, or to a robot; return whether the expected robots stand."""
        with self._stop_topic(robot) as outlet:
            self._send_stop(outlet, True)
            self.wait(2.0)  # for the coordinators, even if no robot is expected
            return self.wait(PATIENCE_S, self.have_reported(expected, is_stopped)) is not None

    def release(self, expected: Collection[str], robot: str = '') -> Optional[float]:
        """Release that stop; return after how long the expected robots work, None if never."""
        began_s, all_work = time.monotonic(), self.have_reported(expected, works)
        with self._stop_topic(robot) as outlet:
            while time.monotonic() < began_s + PATIENCE_S:
                self._send_stop(outlet, False)
                if self.wait(0.5, all_work) is not None:
                    return time.monotonic() - began_s
        return None

    def has_moved(self, robot: str, since_s: float) -> bool:
        """Return whether a robot's body has moved since a time on the steady clock."""
        return self.fleet.truth().first_move_s(robot, since_s) is not None

    def await_rest(self, robot: str) -> float:
        """Wait until a robot's body stands still; return the time on the steady clock."""
        self.require(lambda: not self.has_moved(robot, time.monotonic()), f'{robot} did not stop')
        return time.monotonic()

    def audit(self) -> Document:
        """Compare what the client was told with the bodies' ground truth and the event logs."""
        desk, self.submits_orders = self.desk, False
        desk.ask(desk.open())
        self.wait(PATIENCE_S, lambda: not desk.unanswered())
        truth = self.fleet.truth()
        unreported = delivered(truth, desk.drop_of(truth.started)) - desk.done_s.keys()
        desk.ask(unreported)
        self.wait(PATIENCE_S, lambda: unreported <= desk.done_s.keys())
        for node_id in self.fleet.plan.coordinators:
            self.fleet.end(f'coordinator_{node_id}')
        truth = self.fleet.truth()
        wrong = {**not_moved_once(truth, desk.drop_of(truth.started), desk.done_s),
                 **read_history(Path(self.fleet.plan.data_dir)).not_once(desk.accepted,
                                                                         desk.ended)}
        lost = {**dict.fromkeys(unreported - desk.done_s.keys(), 'delivered, but not done'),
                **desk.taken_back}
        for order, how in (*wrong.items(), *lost.items()):
            self.tell(f'order {order}: {how}')
        return {'orders_accepted': len(desk.accepted), 'orders_done': len(desk.done_s),
                'orders_failed': len(desk.ended) - len(desk.done_s),
                'orders_lost': len(lost) + desk.unanswered(), 'orders_not_once': len(wrong),
                'nodes_held_twice': len(self.watch.holds.violations)}
