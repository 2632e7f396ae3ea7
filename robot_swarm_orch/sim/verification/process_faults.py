# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Faults of time and of restarts: wrong ROS clocks, late processes, restarts from snapshots."""

from random import Random

from robot_swarm_orch.domain.operator_commands import GroupAct, GroupVerb
from robot_swarm_orch.sim.cluster import Cluster
from robot_swarm_orch.sim.process_delays import RandomDelays
from robot_swarm_orch.sim.verification.faults import (
    between, EPOCH_S, Fault, FaultOptions, Schedule)
from robot_swarm_orch.sim.verification.injector import Injector

_DELAYED_RATIO = 0.03  # of the points in the tick of a late robot
_CATCH_UP_S = 1.0      # until a restarted coordinator can take the lead


class ProcessInjector(Injector):
    """An injector that also has these faults. The coordinators' ROS time starts at EPOCH_S."""

    def __init__(self, cluster: Cluster, schedule: Schedule, options: FaultOptions):
        """Set the clocks; they are wrong from the start if the schedule has that fault."""
        super().__init__(cluster, schedule, options)
        self._correct_coordinator_clocks()
        if schedule.has('wrong_clocks'):
            self._wrong_clocks(schedule.faults[0], Random(f'clocks {cluster.seed}'))

    def heal(self) -> None:
        """End all faults. The robots' clocks stay wrong, since nothing may depend on them."""
        super().heal()
        self._correct_coordinator_clocks()
        for robot in self.cluster.robots.values():
            robot.delays = None

    # Clocks

    def _correct_coordinator_clocks(self) -> None:
        """Set them right: an order with a start time waits until the leader's clock reaches it."""
        for host in self.cluster.hosts.values():
            host.ros_offset_s = EPOCH_S

    def _wrong_clocks(self, fault: Fault, rng: Random) -> str:
        most_s = self.options.jump_s[1]
        for host in self.cluster.hosts.values():
            host.ros_offset_s = EPOCH_S + rng.uniform(-most_s, most_s)
        for robot in self.cluster.robots.values():
            robot.ros_offset_s = robot.stamp_offset_s = EPOCH_S + rng.uniform(-most_s, most_s)
        return f'each by up to {most_s:.0f} s'

    def _jump_coordinator_time(self, fault: Fault, rng: Random) -> str:
        name = self._rather_leader(rng, 0.7)
        error_s = fault.size * rng.choice((-1.0, 1.0))
        self.cluster.hosts[name].ros_offset_s = EPOCH_S + error_s
        return f'{name} is wrong by {error_s:.2f} s'

    # Late processes

    def _delay_robots(self, fault: Fault, rng: Random) -> str:
        robots = self.cluster.robots
        names = [name for name, robot in robots.items()
                 if robot.delays is None and rng.random() < 0.5]
        if not names:
            return ''
        for name in names:
            robots[name].delays = RandomDelays(Random(rng.random()), _DELAYED_RATIO, fault.size,
                                               self.cluster.options.watchdog_from_stamp)

        def end() -> None:
            for name in names:
                robots[name].delays = None
        self._later(fault.lasts_s, end)
        return f'{", ".join(names)} by up to {fault.size:.2f} s, for {fault.lasts_s:.2f} s'

    def _delay_coordinator(self, fault: Fault, rng: Random) -> str:
        cluster = self.cluster
        name = self._rather_leader(rng, 0.7)
        end_s = cluster.now_s + fault.lasts_s

        def stall() -> None:
            delay_s = between(rng, (0.01 * fault.size, fault.size))
            if name in cluster.replicas and not cluster.hosts[name].is_stopped(cluster.now_s):
                cluster.freeze_replica(name, cluster.now_s + delay_s)
            if cluster.now_s + delay_s < end_s:
                self._later(delay_s + rng.uniform(0.01, 0.2), stall)
        stall()
        return f'{name} by up to {fault.size:.2f} s, for {fault.lasts_s:.2f} s'

    # Snapshots

    def _restart_from_snapshot(self, fault: Fault, rng: Random) -> str:
        cluster = self.cluster
        names = [name for name in sorted(cluster.replicas)
                 if cluster.hosts[name].stored()[1] is not None]
        if not names:
            return ''
        if rng.random() < 0.25:
            return ', '.join(self._crash(name, fault.lasts_s, rng) for name in names)
        name = rng.choice(names)
        self._later(fault.lasts_s + _CATCH_UP_S,
                    lambda: self.console.send(GroupAct(GroupVerb.TRANSFER, name)))
        return self._crash(name, fault.lasts_s, rng) + ', then is asked to lead'
