# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The hosts and processes of one fleet in the laboratory."""

from collections import Counter
from contextlib import closing, ExitStack
from dataclasses import replace
from http.client import HTTPConnection
import os
from pathlib import Path
import re
from typing import Dict, List, Optional

from robot_swarm_orch.evaluation.benchmarks.harness import Child, HOST
from robot_swarm_orch.evaluation.benchmarks.network.base import run_base
from robot_swarm_orch.evaluation.benchmarks.network.plan import Trial, write_site
from robot_swarm_orch.evaluation.benchmarks.network.stand_ins import run_stand_ins
from robot_swarm_orch.evaluation.benchmarks.network.wifi import Wifi
from robot_swarm_orch.evaluation.demo.keys import with_keys
from robot_swarm_orch.evaluation.demo.namespaces import Network
from robot_swarm_orch.evaluation.demo.truth import read_truth, Truth
from robot_swarm_orch.operations.bringup import one_host_environment, ProcessSpec, simulated_fleet
from robot_swarm_orch.operations.bringup.discovery import PROFILE_VARIABLES, with_few_peers
from robot_swarm_orch.operations.bringup.plan import (
    coordinator_process, edge_process, groups, relay_process)
from robot_swarm_orch.operations.bringup.supervisor import module_command, Supervisor

_STAND_INS_PER_PROCESS = 34
_METRICS_PORT = 9400
_LEASE_STOPS = re.compile(r'safe_stop_total\{[^}]*"lease"[^}]*\} (\S+)')


class Deployment:
    """Starts and ends processes on their hosts. Their names are `<kind>_<host>`."""

    def __init__(self, trial: Trial, folder: Path, resources: ExitStack):
        """Build the network and start the fleet, which ends with `resources`."""
        self._folder, self._resources = folder, resources
        self.site = write_site(trial.robots, folder / 'site.yaml')
        (folder / 'truth').mkdir()
        plan = simulated_fleet(str(folder / 'site.yaml'), trial.robots, frames=False,
                               data_dir=str(folder / 'data'), truth_path=str(folder / 'truth'),
                               seed=trial.seed)
        self.plan = plan = with_keys(plan, folder / 'keys') if trial.signed else plan
        self.real = plan.robots[:trial.real]
        self.network = resources.enter_context(Network(plan.coordinators))
        self.wifi = resources.enter_context(Wifi(self.network, plan.robots, trial.seed))
        self.wifi.set_conditions(trial.conditions)
        self._relays = list(self.network.addresses.values())
        self.on_network = one_host_environment(os.environ, 0, apart=True)
        self._on_robot = with_few_peers(one_host_environment(os.environ, 0), 2, folder)
        if trial.direct and 'fastrtps' not in os.environ.get('RMW_IMPLEMENTATION', 'fastrtps'):
            self._on_robot = self.on_network  # these use one interface only
        self.processes: Dict[str, Supervisor] = {}
        self._starts: Counter[str] = Counter()
        self._earlier_stops: Counter[str] = Counter()
        self._bodies: List[Child] = []
        self._start_all(trial)

    def _start_all(self, trial: Trial) -> None:
        plan, hosts, enter = self.plan, self.network.hosts, self._resources.enter_context
        for node_id in plan.coordinators:
            self.start_coordinator(node_id, trial.release)
            if not trial.direct:
                self.start_relay(node_id)
        for robot in self.real:
            self._bodies.append(enter(Child(
                f'base of {robot}', run_base, plan, robot, hosts[robot], self._on_robot)))
            self.start_edge(robot, trial.release, trial.direct)
        # Robots of one process wait for each other's route searches, as real ones do not. So those
        # use Numba, and the half that `unreachable` cuts off has processes of its own.
        os.environ['NUMBA_DISABLE_JIT'] = '0'
        for group in (group for first in (0, 1) for group in groups(
                plan.robots[trial.real + first::2], _STAND_INS_PER_PROCESS)):
            self._bodies.append(enter(Child('stand-in', run_stand_ins, plan, {
                robot: hosts[robot] for robot in group}, self._relays)))

    def start_coordinator(self, node_id: str, release: str = '') -> None:
        """Start a coordinator, of this version or from the sources in `release`."""
        self._start(coordinator_process(self.plan, node_id), node_id, self.on_network, release)

    def start_relay(self, node_id: str) -> None:
        """Start the relay on a coordinator's host."""
        self._start(relay_process(self.plan, node_id), node_id, self.on_network)

    def start_edge(self, robot: str, release: str = '', direct: bool = False) -> None:
        """Start an edge node as on a real robot."""
        plan = replace(self.plan, simulate=False, edge_parameters={
            'pose_source': 'odom', 'odom_is_map_pose': True, 'base_frame': f'{robot}/base_link',
            'metrics_port': _METRICS_PORT, **({} if direct else {'relays': self._relays})})
        self._start(edge_process(plan, (robot,)), robot,
                    self.on_network if direct else self._on_robot, release)

    def _start(self, spec: ProcessSpec, host: str, environment: Dict[str, str],
               release: str = '') -> None:
        def command(spec: ProcessSpec, parameter_file: str) -> List[str]:
            return self.network.hosts[host].command(  # `python -m` prefers the working directory
                ['env', '-C', release or '.', *module_command(spec, parameter_file)])
        if release:  # with the DDS profile that it shipped
            environment = {**environment, **{
                key: str(Path(release, 'config', Path(environment[key]).name))
                for key in PROFILE_VARIABLES if key in environment}}
        self._starts[spec.name] += 1
        name = f'{spec.name}.{self._starts[spec.name]}'  # each start has a log of its own
        supervisor = self.processes[spec.name] = Supervisor(
            [replace(spec, name=name, node=spec.node_name)], self._folder, environment, command)
        supervisor.start()
        self._resources.callback(supervisor.kill, name)

    def end(self, name: str, kill: bool = False) -> None:
        """End a process, if it runs."""
        kind, _, host = name.partition('_')
        if kind == 'edge':
            self._earlier_stops[host] += self.lease_stops_of(host) or 0
        if supervisor := self.processes.pop(name, None):
            if kill:
                supervisor.kill(*supervisor.names)
            supervisor.stop()

    def check(self) -> None:
        """Raise ProcessDied or BenchFailed if a process has ended by itself."""
        for supervisor in self.processes.values():
            supervisor.check()
        for child in (self.wifi, *self._bodies):
            if child.pipe.poll():
                child.receive()

    def lease_stops_of(self, robot: str) -> Optional[int]:
        """Return an edge node's own count, read on its host; None if it is not up."""
        with self.network.hosts[robot].inside(), closing(
                HTTPConnection(HOST, _METRICS_PORT, timeout=30.0)) as connection:
            try:
                connection.request('GET', '/metrics')
            except ConnectionRefusedError:
                return None
            found = _LEASE_STOPS.search(connection.getresponse().read().decode())
        return int(float(found[1])) if found else None

    def totals(self) -> Counter:
        """Return each robot's lease stops, and `driven_m`, `ticks` and `tick_overruns` so far."""
        totals = self._earlier_stops.copy()
        totals.update({robot: self.lease_stops_of(robot) or 0 for robot in self.real})
        for child in self._bodies:
            totals.update(child.ask(None))
        return totals

    def truth(self) -> Truth:
        """Return what all bodies have really done so far."""
        truth = read_truth(line for path in Path(self.plan.truth_path).iterdir()
                           for line in path.read_text(encoding='utf-8').split('\n')[:-1]
                           if '"positions"' not in line)
        truth.motions.sort()
        return truth
