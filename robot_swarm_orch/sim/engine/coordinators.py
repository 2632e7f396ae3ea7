# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the coordinators of a simulated fleet: processes that die, freeze and wait for disks."""

from dataclasses import replace
from random import Random
from time import perf_counter
from typing import Any, Callable, List, Tuple

from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.coordinator.outputs import NOTHING
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.errors import StorageError, SwarmError
from robot_swarm_orch.plugins.host import PluginHost
from robot_swarm_orch.routing.schedule.errands import Snapshot
from robot_swarm_orch.routing.schedule.open_moves import OpenMoves
from robot_swarm_orch.routing.schedule.runner import InlinePlanner
from robot_swarm_orch.sim.disk import PowerLost, SimDisk
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.publisher import CoordinatorPublisher
from robot_swarm_orch.sim.processes import Clock, CoordinatorHost, Crash

GROUP_ID = 2  # any number: there is one group

LeaderFactory = Callable[..., Leader]


class _TimedPlanner(InlinePlanner):
    """Reports the work of the traffic planner, which has its own process in a real fleet."""

    def __init__(self, clock: Callable[[], float], observe: Callable[[str, float], None]):
        super().__init__()
        self._clock, self._observe = clock, observe

    def begin(self, open_moves: OpenMoves, snapshot: Snapshot) -> None:
        started_s = self._clock()
        super().begin(open_moves, snapshot)
        self._observe('planner_s', self._clock() - started_s)


class Coordinators:
    """`plugin_failures` has the time [s] and text of each failure of a plugin."""

    def __init__(self, fleet: FleetBase, leader: LeaderFactory):
        """Start no process yet."""
        self._fleet, self._leader = fleet, leader
        self._publish = CoordinatorPublisher(fleet).publish
        self.plugin_failures: List[Tuple[float, str]] = []
        self.plugins = PluginHost(
            fleet.options.coordinator,
            lambda text: self.plugin_failures.append((fleet.now_s, text)),
            in_virtual_time=True, start=fleet.options.start_plugin)

    def add_host(self, name: str) -> None:
        """Set up the machine of a coordinator, with an empty disk."""
        fleet, options = self._fleet, self._fleet.options
        # The steady clocks of two machines have nothing to do with each other.
        reads_s = fleet.rng.uniform(0.0, 1e5) if options.drift_ratio else fleet.now_s
        host = CoordinatorHost(name, SimDisk() if options.disks else None,
                               Clock(fleet.now_s, reads_s, fleet.draw_drift()))
        host.ros_offset_s = options.epoch_s
        fleet.hosts[name] = host

    def start(self, name: str) -> None:
        """Start a coordinator on what its disk holds; raises StorageError if the disk fails."""
        fleet, host = self._fleet, self._fleet.hosts[name]
        witness: Callable[[str, Any], None] = fleet.judges.committed

        def send_early(message: Any) -> None:
            fleet.coordinator_network.send(fleet.now_s, name, message.to, message, True)
        fleet.replicas[name] = Replica(
            config=replace(fleet.options.coordinator, node_id=name, join=host.joins),
            site=fleet.site, robot=fleet.options.robot, store=host.open_store(),
            rng=Random(f'{fleet.seed} {name} {fleet.steps}'), planner=fleet.planner,
            placement=fleet.placement, witness=lambda entry: witness(name, entry),
            ros_time=lambda: fleet.now_s + host.ros_offset_s,
            observe=self._observe, perf=fleet.decision_clock, leader=self._leader,
            group_id=GROUP_ID, plugins=self.plugins,
            plan_runner=_TimedPlanner(fleet.decision_clock, self._observe),
            send_early=send_early)
        fleet.stops.start(name)
        if fleet.authentication is not None:
            fleet.authentication.start(name, fleet.now_s)

    def kill(self, name: str, power: bool = False) -> None:
        """Kill a coordinator. With the power, its disk also loses what was not synced."""
        fleet = self._fleet
        if fleet.replicas.pop(name, None) is None:
            return
        fleet.stops.kill(name)
        if fleet.relays is not None:
            fleet.relays.kill(name)
        fleet.hosts[name].lose_program(fleet.rng if power else None)

    def freeze(self, name: str, until_s: float) -> None:
        """Stop a process as SIGSTOP does, after it has decided and before it publishes."""
        fleet, host = self._fleet, self._fleet.hosts[name]
        if name in fleet.replicas and not host.is_stopped(fleet.now_s):
            self._run(host, fleet.replicas[name], self._decide_without_publishing)
        host.frozen_until_s = until_s

    def receive(self, name: str, kind: str, message: object) -> None:
        """Hand over one message; a stopped process gets it when it continues."""
        replica = self._fleet.replicas.get(name)
        if replica is None:
            return
        host = self._fleet.hosts[name]
        host.has_news = True
        if host.is_stopped(self._fleet.now_s) or host.unsent:
            host.inbox.append((kind, message))
        else:
            self._run(host, replica, self._handle, kind, message)

    def tick(self) -> None:
        """Tick each coordinator that runs."""
        fleet = self._fleet
        for name, replica in list(fleet.replicas.items()):
            host = fleet.hosts[name]
            if host.is_stopped(fleet.now_s):
                continue
            steady_s = host.clock.at(fleet.now_s)
            fleet.stops.tick_coordinator(fleet.now_s, steady_s, name)
            is_idle = (fleet.skips_ticks and replica.leads
                       and host.skips_tick(replica.raft.last_index))
            if not is_idle:
                self._run(host, replica, self._catch_up_and_tick, steady_s)

    def _run(self, host: CoordinatorHost, replica: Replica, work: Callable[..., None],
             *arguments: object) -> None:
        """Let a process work. An error ends it, and is a finding unless a fault caused it."""
        started_s = perf_counter()
        try:
            work(host, replica, *arguments)
        except (Crash, PowerLost):
            self.kill(host.name, power=True)
        except StorageError:
            self.kill(host.name)  # its supervisor starts it again
        except SwarmError as error:
            self._fleet.judges.failed(host.name, error)
            self.kill(host.name)
        spent_s, cpu_s = perf_counter() - started_s, self._fleet.cpu_s
        cpu_s['coordinators'] += spent_s
        if replica.leads:
            cpu_s['leader'] += spent_s

    def _handle(self, host: CoordinatorHost, replica: Replica, kind: str, message: Any) -> None:
        """Pass a message to the replica; `kind` mostly names its method."""
        steady_s = host.clock.at(self._fleet.now_s)
        if kind == 'call':
            host.desk.call(replica, steady_s, *message)
        elif kind == 'act':
            number, command = message
            if replica.leads:
                replica.operate(steady_s, command, ('customer', number))
        elif kind not in ('hear_report', 'hear_bid') or replica.leads:
            getattr(replica, kind)(steady_s, message)
        # Reports, and in lockstep all messages, are read in a batch before the next tick.
        if kind != 'hear_report' and not self._fleet.is_lockstep:
            self._decide(host, replica, steady_s)

    def _catch_up_and_tick(self, host: CoordinatorHost, replica: Replica,
                           steady_s: float) -> None:
        if host.unsent or host.inbox:
            unsent, host.unsent = host.unsent, []
            for outputs in unsent:
                self._publish(host.name, outputs)
            inbox, host.inbox = host.inbox, []
            for number, (kind, message) in enumerate(inbox):
                self._handle(host, replica, kind, message)
                if host.is_stopped(self._fleet.now_s):
                    host.inbox = inbox[number + 1:] + host.inbox
                    return
        replica.tick(steady_s)
        self._decide(host, replica, steady_s)

    def _decide(self, host: CoordinatorHost, replica: Replica, steady_s: float) -> None:
        outputs = replica.poll(steady_s)
        if host.wait_for_disk(self._fleet.now_s):
            host.unsent.append(outputs)
        # Without outputs, a coordinator that has lost the lead still drops its open calls.
        elif outputs is not NOTHING or self._fleet.customers is not None:
            self._publish(host.name, outputs)

    def _decide_without_publishing(self, host: CoordinatorHost, replica: Replica) -> None:
        host.unsent.append(replica.poll(host.clock.at(self._fleet.now_s)))

    def _observe(self, name: str, duration_s: float) -> None:
        fleet = self._fleet
        fleet.measured_s[name] = fleet.measured_s.get(name, 0.0) + duration_s
        for listener in fleet.timing_listeners:
            listener(name, duration_s)
