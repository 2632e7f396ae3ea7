# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How soon one message from a default publisher stops a fleet whose robots each have a process.

Each trial starts a publisher that acts as `ros2 topic pub --once`. The time runs from its message
to the last robot's first stop state, which follows its zero speed. Trials run with three
coordinators and then without any, beside busy loops. Last, a robot that was off starts during a
stop.

DDS discovery is not symmetric: on a busy machine such a publisher may have found a robot, and left
before any robot has found it. That stop is counted as lost, which misses the limit.
"""

from contextlib import ExitStack
from dataclasses import replace
import json
from multiprocessing.connection import Connection
import os
from pathlib import Path
from statistics import median
import sys
import time
from typing import Callable, Dict, Optional

from robot_swarm_orch.domain.stops.relay import PERIOD_S
from robot_swarm_orch.evaluation.benchmarks.catalog import StopOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import FleetClient, Rig
from robot_swarm_orch.evaluation.benchmarks.harness import Child, running, tell
from robot_swarm_orch.evaluation.benchmarks.text import duration
from robot_swarm_orch.msg import EmergencyStop
from robot_swarm_orch.nodes.client.connection import client_node
from robot_swarm_orch.nodes.process.stop_topics import StopStates
from robot_swarm_orch.operations.bringup import processes
from robot_swarm_orch.util.documents import Document

LIMIT_S = 0.5
SITE = {'name': 'trial', 'warehouse': {'columns': 12, 'blocks': 2, 'block_cells': 8}}
_PATIENCE_S = 30.0
_LOST_S = 5.0


def publish_once(pipe: Connection, topic: str) -> None:
    """Be the publisher: wait for the first subscriber, send a stop, and leave 0.1 s later."""
    with client_node('publish_once') as node:
        publisher = node.create_publisher(EmergencyStop, topic, 10)
        while not publisher.get_subscription_count():
            time.sleep(0.001)
        pipe.send(time.time_ns())
        publisher.publish(EmergencyStop(active=True))
        time.sleep(0.1)


class StopPanel(FleetClient):
    """Stops and releases a fleet, and receives the robots' stop states."""

    def __init__(self, rig: Rig):
        """Join ROS."""
        super().__init__(rig)
        self._topic = f'/fleet/{rig.site.name}/emergency_stop'
        self._states = StopStates(self._node, self._endpoints, self._wire)
        self._publisher = self._node.create_publisher(EmergencyStop, self._topic, 10)

    def until(self, holds: Callable[[], object], failure: str) -> None:
        """Receive until something holds; raises BenchFailed."""
        self.rig.until(holds, failure, _PATIENCE_S, lambda: self.poll(0.02))

    def stop_once(self) -> Optional[float]:
        """Return the time in which a new publisher stops all robots [s]; None if it stops none."""
        first_ns: Dict[str, int] = {}

        def all_stopped() -> bool:
            for state in self._states.receive():
                for robot in state.holders if state.stops and not state.is_coordinator else ():
                    first_ns.setdefault(robot, state.sent_ns)
            return len(first_ns) >= len(self.watch.robots)
        self._states.receive()
        with Child('publisher', publish_once, self._topic) as publisher:
            sent_ns = publisher.receive()
            lost_s = time.monotonic() + _LOST_S
            self.until(lambda: all_stopped() or not first_ns and time.monotonic() > lost_s,
                       'a stop reached some robots, but not all')
        return 1e-9 * (max(first_ns.values()) - sent_ns) if first_ns else None

    def stop(self, robot: str) -> None:
        """Stop the fleet from this panel, which has no history, and wait for a robot's report."""
        self._publisher.publish(EmergencyStop(source='panel', active=True))
        self.until(lambda: self.watch.reports[robot].emergency_stop, f'{robot} did not stop')

    def release(self) -> None:
        """Release all robots, and wait until nobody publishes a stop state any more."""
        received_s = [time.monotonic()]

        def is_quiet() -> bool:
            received_s.extend(time.monotonic() for _ in self._states.receive())
            return time.monotonic() > received_s[-1] + 1.5 * PERIOD_S and not any(
                report.emergency_stop for report in self.watch.reports.values())
        self._publisher.publish(EmergencyStop(
            site_id=self.rig.site.name, source='panel', active=False, seq=time.time_ns() // 1000))
        self.until(is_quiet, 'not all robots were released')

    def series(self, trials: int) -> Document:
        """Stop and release the fleet several times."""
        times_s = []
        for _ in range(trials):
            if (time_s := self.stop_once()) is None:
                tell('the stop was lost: no robot received it before its publisher exited')
            else:
                times_s.append(time_s)
                tell(f'all robots stopped after {duration(time_s)}')
            self.release()
        return {'trials': trials, 'in_time': sum(one <= LIMIT_S for one in times_s),
                'lost': trials - len(times_s), 'median_s': median(times_s) if times_s else None,
                'worst_s': max(times_s, default=None)}


def build_report(options: StopOptions, folder: Path) -> Document:
    """Run both series."""
    (folder / 'site.yaml').write_text(json.dumps(SITE), encoding='utf-8')
    rig = Rig(folder, options.robots, site_file=str(folder / 'site.yaml'), robots_per_process=1)
    edges = [spec for spec in processes(rig.plan) if spec.executable == 'edge_node']
    for spec in edges:
        rig.add(replace(spec, parameters={**spec.parameters, 'nice': options.nice}))
    with rig, StopPanel(rig) as panel, ExitStack() as loops:
        panel.wait_until_ready()
        for _ in range(options.busy):
            loops.enter_context(running([sys.executable, '-c', 'while True: pass'],
                                        Path(os.devnull)))
        report = {'with coordinators': panel.series(options.trials)}
        rig.kill(*(name for name in rig.names if name.startswith('coordinator')))
        report['without'] = panel.series(options.trials)
        rig.kill(edges[-1].name)
        panel.stop(rig.plan.robots[0])
        late = rig.plan.robots[-1]
        rig.start(edges[-1].name)
        panel.until(lambda: panel.watch.reports[late].emergency_stop,
                    'a robot that started during a stop was not stopped')
    return {**report, 'broken': [line for name, one in report.items() for line in (
        above(f'lost stops, {name}', one['lost'])
        + above(f'the slowest stop, {name}', one['worst_s'] or 0.0, LIMIT_S, ' s'))]}
