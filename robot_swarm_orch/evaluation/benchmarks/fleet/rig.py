# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A fleet's processes on this machine, and a client that keeps its robots at work.

Needs an environment that keeps DDS on this machine (`bringup.one_host_environment`).
"""

from contextlib import AbstractContextManager, ExitStack
from dataclasses import replace
import json
import os
from pathlib import Path
import shutil
import time
from typing import Any, Callable, Dict, Optional, Sequence, Tuple
from urllib.request import Request, urlopen

from robot_swarm_orch.evaluation.benchmarks.harness import (
    Child, free_ports, HOST, tell, wait_until)
from robot_swarm_orch.evaluation.benchmarks.services.audience import Audience
from robot_swarm_orch.evaluation.benchmarks.services.gateway import GatewayBenchOptions, send_load
from robot_swarm_orch.evaluation.demo.keys import with_keys
from robot_swarm_orch.evaluation.demo.observation import Observation
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.trials.demo_client import DemoClient
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key
from robot_swarm_orch.gateway.middleware.tokens import issue
from robot_swarm_orch.operations.bringup import (
    default_site_file, FleetPlan, gateway_process, processes, simulated_fleet)
from robot_swarm_orch.operations.bringup.supervisor import Supervisor
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Order
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.metrics import Metrics

PER_CLIENT = 10  # streams that a gateway allows one client by default
ENOUGH = 1_000_000  # the benchmark's orders must wait, not be refused
START_S = 300.0
UNLIMITED = {
    'requests_per_s': 1e6, 'requests_burst': ENOUGH, 'in_flight_max': 10_000,
    'connections_max': 10_000, 'connections_per_address_max': 10_000,
    'orders_pending_max': 100_000}
_POLL_S = 0.05


class Rig(Supervisor, AbstractContextManager):
    """The processes run during a `with` block, with their data and logs in `folder/run`."""

    def __init__(self, folder: Path, robots: int = 0, gateways: Sequence[Document] = (),
                 coordinator: Optional[Document] = None, signed: bool = False, **options: Any):
        """
        Write parameters and keys for so many simulated robots; options: of the `FleetPlan`.

        gateways: the parameters of `gateway`, `gateway_2`, ... coordinator: those of coordinators.
        """
        self.run = folder / 'run'
        shutil.rmtree(self.run, ignore_errors=True)
        site_file = options.pop('site_file', default_site_file())
        self.site = load_site(site_file, options.get('site_id', ''))
        options.update(data_dir=str(self.run / 'data'), site_id=self.site.name, cluster_id='bench',
                       coordinator_parameters={'queue_bound': ENOUGH, **(coordinator or {})})
        self.plan = (simulated_fleet(site_file, robots, **options) if robots
                     else FleetPlan(site_file, **options))
        if signed:
            self.run.mkdir(parents=True)
            self.plan = with_keys(self.plan, self.run / 'keys')
        super().__init__(processes(self.plan), self.run, dict(os.environ))
        self.ports = free_ports(len(gateways))
        if gateways:
            self._key = make_key('bench', 'EdDSA')
            add_to_set(self.run / 'keys.json', self._key)
        for number, (port, parameters) in enumerate(zip(self.ports, gateways), 1):
            spec = gateway_process(replace(self.plan, gateway_parameters={
                'port': port, 'keys_file': str(self.run / 'keys.json'), **parameters}))
            self.add(replace(spec, name='gateway' if number == 1 else f'gateway_{number}'))

    def __enter__(self) -> 'Rig':
        """Start all processes, and wait until all gateways know a leader."""
        with ExitStack() as stack:
            stack.callback(self.stop)
            self.start()
            self.until(lambda: all(get(port, '/health/ready')[0] == 200 for port in self.ports),
                       'the gateways were not ready')
            stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        """Stop them."""
        self.stop()

    def until(self, holds: Callable[[], object], failure: str, for_s: float = START_S,
              step: Callable[[], object] = lambda: time.sleep(0.1)) -> None:
        """Repeat a step until something holds; raises BenchFailed, or ProcessDied."""
        def checked_step() -> None:
            step()
            self.check()
        wait_until(holds, for_s, f'{failure} (logs: {self.run / "logs"})', checked_step)

    def token(self, subject: str = 'bench', role: str = 'operator') -> str:
        """Return a token that is good for the whole benchmark: it is checked but once."""
        return issue(self._key, subject, role, 'swarm', self.plan.site_id, 3600.0, time.time())

    def audience(self, websockets: int, server_sent: int = 0) -> Audience:
        """Return clients that begin to listen to the first gateway's streams."""
        return Audience(HOST, self.ports[0], [
            (number < websockets, self.token(f'screen{number // PER_CLIENT}', 'viewer'))
            for number in range(websockets + server_sent)])

    def load(self, gateway: int, requests: Sequence[Tuple[str, object]], rate_per_s: float
             ) -> Child:
        """Return a process that sends requests to a gateway; see `send_load`."""
        options = GatewayBenchOptions(rate_per_s, len(requests) / rate_per_s, connections=8)
        return Child('load generator', send_load, self.ports[gateway], self.token(), requests,
                     options)

    def meter(self) -> Callable[[], Dict[str, float]]:
        """Return a function that tells how many cores each process has used since now."""
        before, began_s = self.usage(), time.monotonic()
        return lambda: {
            name: round((used.cpu_s - before[name].cpu_s) / (time.monotonic() - began_s), 3)
            for name, used in self.usage().items()}


class FleetClient(DemoClient, AbstractContextManager):
    """Observes a rig's fleet during a `with` block, and submits what `orders` returns."""

    def __init__(self, rig: Rig, watch: Optional[Observation] = None, seed: int = 1):
        """Join ROS."""
        self.rig, self.watch = rig, watch or Observation(rig.site, rig.plan.robots)
        self.desk = OrderDesk(OrderStream(rig.site, seed, len(self.watch.robots)))
        super().__init__(rig.plan.site_id, rig.site.node_count, self.watch, self.desk)

    def __exit__(self, *_: object) -> None:
        """Leave ROS."""
        self.close()

    def orders(self, now_s: float) -> Sequence[Order]:
        """Return as many orders as the robots need."""
        self.desk.refill(now_s)
        return self.desk.due(now_s)

    def go_on(self, for_s: float) -> float:
        """Submit orders for a while; return the average share of robots that moved."""
        end_s, moving = time.monotonic() + for_s, []
        while time.monotonic() < end_s:
            self.poll(_POLL_S)
            self.send(self.orders(time.monotonic()))
            self.rig.check()
            moving.append(self.watch.moving())
        return sum(moving) / max(1, len(moving) * len(self.watch.robots))

    def wait_until_ready(self) -> None:
        """Wait until all robots have joined; raises BenchFailed."""
        self.rig.until(lambda: self.watch.leader and not self.watch.missing(),
                       'not all robots were ready', step=lambda: self.poll(_POLL_S))
        tell('the fleet is ready')

    def metrics(self, process: str) -> Metrics:
        """Return what a process has last published of itself."""
        return self.watch.metrics.get(process, Metrics())


def get(port: int, path: str, token: str = '') -> Tuple[int, Json]:
    """Return (status, content) of a GET; (0, None) when nobody listens."""
    headers = {'Authorization': f'Bearer {token}'} if token else {}
    try:
        with urlopen(Request(f'http://{HOST}:{port}{path}', headers=headers), timeout=5.0) as told:
            return told.status, json.load(told)
    except OSError as error:
        return getattr(error, 'code', 0), None
