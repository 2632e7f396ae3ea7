# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench vda5050`: virtual vehicles work for a fleet through a real broker.

Needs an environment that keeps DDS on this machine (`bringup.one_host_environment`).
"""

from contextlib import contextmanager
import os
from pathlib import Path
import shutil
import socket
import subprocess
import sys
import time
from typing import Callable, Iterator, List, Tuple

from robot_swarm_orch.benchmarks.services.vda5050 import vda_lines, vda_report, VdaOptions
from robot_swarm_orch.benchmarks.subjects import BenchFailed
from robot_swarm_orch.benchmarks.text import publish
from robot_swarm_orch.bringup import default_site_file, FleetPlan, processes
from robot_swarm_orch.bringup.supervisor import Supervisor
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.trials.demo_client import DemoClient
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.model import robot_ids
from robot_swarm_orch.util.metrics import Metrics
import yaml

_START_S, _WARM_S, _POLL_S = 300.0, 20.0, 0.05
_PROCESS = 'vda5050'
# Consensus is measured elsewhere: here the leader stays, however busy the machine is.
_PATIENT = {'election_min_s': 1.0, 'election_max_s': 2.0, 'lease_s': 8.0, 'robot_silent_s': 20.0}


class VdaBench(DemoClient):
    """Keeps vehicles in work."""

    def __init__(self, site: Site, robots: Tuple[str, ...], seed: int, supervisor: Supervisor):
        """Join ROS."""
        self.watch = Observation(site, robots)
        self.desk = OrderDesk(OrderStream(site, seed, len(robots)))
        self._supervisor = supervisor
        super().__init__(site.name, site.node_count, self.watch, self.desk)

    def go_on(self, for_s: float, holds: Callable[[], bool] = lambda: False) -> bool:
        """Keep orders coming for a while, or until `holds()`; return whether that held."""
        end_s = time.monotonic() + for_s
        while time.monotonic() < end_s and not holds():
            self.poll(_POLL_S)
            now_s = time.monotonic()
            self.desk.refill(now_s)
            self.send(self.desk.due(now_s))
            self._supervisor.check()
        return holds()

    @property
    def told(self) -> Metrics:
        """Return the figures of the process that drives the vehicles."""
        return self.watch.metrics.get(_PROCESS, Metrics())


def run_bench(options: VdaOptions, out: str, as_json: bool = False) -> int:
    """Measure, write report.json into `out`, print it; 0 if the bounds held, else 1."""
    mosquitto = shutil.which('mosquitto') or shutil.which('mosquitto', path='/usr/sbin')
    if mosquitto is None:
        raise BenchFailed('mosquitto is missing: apt install mosquitto')
    folder, site = Path(out).resolve(), load_site(default_site_file())
    shutil.rmtree(folder / 'run', ignore_errors=True)
    (folder / 'run').mkdir(parents=True)
    port, robots = _free_port(), robot_ids(options.vehicles)
    vehicles = folder / 'run' / 'vehicles.yaml'
    vehicles.write_text(yaml.safe_dump({
        'all': {'manufacturer': 'bench', 'version': '2.1'},
        'vehicles': [{'robot': robot, 'serial_number': robot} for robot in robots]}),
        encoding='utf-8')
    supervisor = Supervisor(processes(FleetPlan(
        default_site_file(), str(folder / 'run' / 'data'), coordinators=('c1',),
        cluster_id='bench', vda5050=True,
        coordinator_parameters={**_PATIENT, 'enrol_count': options.vehicles},
        vda5050_parameters={'vehicles_file': str(vehicles), 'broker_port': port})),
        folder / 'run', dict(os.environ))
    bench = VdaBench(site, robots, options.seed, supervisor)
    virtual = [sys.executable, '-m', 'robot_swarm_orch.nodes.vda5050.virtual_fleet', str(vehicles),
               '--broker-port', str(port)]
    try:
        with _running([mosquitto, '-p', str(port)], folder / 'run'), \
                _running(virtual, folder / 'run'):
            supervisor.start()
            figures = _measure(bench, options)
    finally:
        supervisor.stop()
        bench.close()
    return publish(figures, vda_lines(figures), folder, as_json)


def _measure(bench: VdaBench, options: VdaOptions) -> dict:
    """Return the figures of a span in which all vehicles are under way."""
    if not bench.go_on(_START_S, lambda: bool(bench.watch.leader) and not bench.watch.missing()):
        raise BenchFailed(f'{len(bench.watch.missing())} vehicles were not ready within '
                          f'{_START_S:g} s')
    bench.go_on(_WARM_S)
    before, done = bench.told, len(bench.desk.done_s)
    bench.go_on(options.span_s)
    return vda_report(bench.told.since(before), len(bench.desk.done_s) - done,
                      len(bench.watch.holds.violations), options)


@contextmanager
def _running(command: List[str], folder: Path) -> Iterator[None]:
    """Run a program for the time of a block."""
    with open(folder / f'{Path(command[-1]).stem}.log', 'w', encoding='utf-8') as log:
        process = subprocess.Popen(command, stdout=log, stderr=subprocess.STDOUT)
    try:
        yield
    finally:
        process.terminate()
        process.wait()


def _free_port() -> int:
    with socket.socket() as probe:
        probe.bind(('127.0.0.1', 0))
        return int(probe.getsockname()[1])
