# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What monitoring a fleet costs in CPU time.

In turns every process is monitored (diagnostics once a second, a JSON line for each event, a
scrape of its metrics every five seconds) and left alone. Both kinds of window lie in one run, so
other load on the machine affects them alike.
"""

from pathlib import Path
from statistics import mean
from typing import Any, Dict, Iterable, List
from urllib.request import Request, urlopen

from rcl_interfaces.srv import SetParameters
import rclpy
from rclpy.executors import SingleThreadedExecutor
from rclpy.node import Node
from rclpy.parameter import Parameter
from robot_swarm_orch.evaluation.benchmarks.catalog import MonitoringOptions
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import FleetClient, Rig
from robot_swarm_orch.evaluation.benchmarks.harness import free_ports, wait_until
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.nodes.client.connection import client_node
from robot_swarm_orch.operations.bringup import processes
from robot_swarm_orch.operations.bringup.plan import scrape_targets
from robot_swarm_orch.util.documents import Document

SCRAPES, SCRAPE_S = 2, 5.0  # of a window
SETTLE_S, ANSWER_S = 30.0, 10.0


def switch(node: Node, clients: Dict[str, Any], on: bool) -> None:
    """Turn the monitoring of all processes on or off; raises BenchFailed."""
    request = SetParameters.Request(parameters=[
        Parameter('log_format', value='json' if on else 'text').to_parameter_msg(),
        Parameter('diagnostics', value=on).to_parameter_msg()])
    executor = SingleThreadedExecutor(context=node.context)
    for name, client in clients.items():
        wait_until(client.service_is_ready, ANSWER_S, f'{name} had no parameter service')
        call = client.call_async(request)
        rclpy.spin_until_future_complete(node, call, executor, ANSWER_S)
        if not call.done() or not all(item.successful for item in call.result().results):
            raise BenchFailed(f'{name} did not take its parameters')


def window(fleet: FleetClient, targets: Iterable[str]) -> float:
    """Return the cores that the fleet uses while some targets are scraped, as Prometheus does."""
    cores = fleet.rig.meter()
    for _ in range(SCRAPES):
        for target in targets:
            request = Request(f'http://{target}/metrics', headers={'Accept-Encoding': 'gzip'})
            with urlopen(request, timeout=ANSWER_S) as answer:
                answer.read()
        fleet.go_on(SCRAPE_S)
    return sum(cores().values())


def build_report(options: MonitoringOptions, folder: Path) -> Document:
    """Return the cores of both kinds of window, and the spread over pairs of them."""
    cores: Dict[bool, List[float]] = {False: [], True: []}
    with Rig(folder, options.robots, metrics_port=free_ports(1)[0]) as rig, \
            FleetClient(rig) as fleet, client_node('swarm_bench') as node:
        targets = {one['labels']['process']: one['targets'][0]
                   for one in scrape_targets(processes(rig.plan))}
        clients = {name: node.create_client(SetParameters, f'/{name}/set_parameters')
                   for name in targets}
        fleet.wait_until_ready()
        fleet.go_on(SETTLE_S)
        for number in range(options.windows):
            # Which comes first changes, so that a fleet that slows down favors neither.
            for on in ((False, True) if number % 2 else (True, False)):
                switch(node, clients, on)
                cores[on].append(window(fleet, targets.values() if on else ()))
    return {'cores_left_alone': mean(cores[False]), 'cores_monitored': mean(cores[True]),
            'ratios': sorted(on / off for on, off in zip(cores[True], cores[False])),
            'json_lines': sum(path.read_text(errors='replace').count('"event"')
                              for path in (rig.run / 'logs').iterdir())}
