# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the robots' processes in a simulated fleet: starts and kills them, and schedules ticks."""

from itertools import repeat, zip_longest
from time import perf_counter
from typing import Iterable, Iterator, List, Optional, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.options import STEPS_PER_TICK
from robot_swarm_orch.sim.engine.robot_tick import RobotTicks, Tick
from robot_swarm_orch.sim.engine.sensors import Sensors
from robot_swarm_orch.sim.engine.vehicles import Vehicles
from robot_swarm_orch.sim.path_follower import PathFollower
from robot_swarm_orch.sim.processes import Clock, MortalJournal, OverheardDriver, SimRobot, Wired
from robot_swarm_orch.sim.world import sized

_ROUNDING_S = 1e-9


class RobotProcesses:
    """`slots` has the robots that tick in each fine step of a control period."""

    def __init__(self, fleet: FleetBase, sensors: Sensors, vehicles: Vehicles):
        """Start no process yet."""
        self._fleet, self._vehicles = fleet, vehicles
        self._ticks = RobotTicks(fleet, sensors, self.kill)
        self._suspended: List[SimRobot] = []  # in the middle of a tick
        self.slots = [
            [name for step in range(slot - fleet.stride, slot)
             for name in fleet.world.robots[(step + 1) % STEPS_PER_TICK::STEPS_PER_TICK]]
            for slot in range(STEPS_PER_TICK)]

    def boot(self, name: str, index: int, journal: Optional[MortalJournal] = None) -> SimRobot:
        """Return a new process for the base with this index in the world."""
        fleet, journal = self._fleet, journal or MortalJournal()
        if fleet.authentication is not None:
            fleet.authentication.start(name, fleet.now_s)
        if name in fleet.relayed_peers:
            fleet.relayed_peers[name] = PeerTable(fleet.options.robot.peer_forget_s)
        config = sized(fleet.config_of(name), fleet.site, name)
        is_vehicle = name in fleet.options.vehicles.names
        start = self._vehicles.start_adapter if is_vehicle else self._start_edge_node
        agent, hardware = start(name, index, config, fleet.rng.getrandbits(62) | 1, journal)
        robot = SimRobot(name, index, agent, journal,
                         Clock(fleet.now_s, fleet.now_s, fleet.draw_drift()))
        robot.hardware = hardware
        OverheardDriver(robot)
        if fleet.relays is not None and name in fleet.relayed_peers:
            fleet.relays.connect(robot)
        return robot

    def _start_edge_node(self, name: str, index: int, config: RobotConfig, boot_id: int,
                         journal: MortalJournal) -> Tuple[RobotAgent, object]:
        fleet, options = self._fleet, self._fleet.options
        has_plugin = name in options.path_followers
        agent = RobotAgent(
            name, fleet.site, config, boot_id, journal, fleet.planner_of(name),
            fleet.peers_of(name), avoidance=options.avoidance,
            company=Company(fleet.site, fleet.config_of(name), options.avoidance),
            driver=PathFollower(config, lambda: fleet.now_s) if has_plugin else None)
        return agent, Wired(fleet.world, index)

    def kill(self, name: str) -> None:
        """Kill a robot's process; its base, payload device and journal survive."""
        self._fleet.robots[name].agent = None
        if self._fleet.relays is not None:
            self._fleet.relays.kill(name)

    def restart(self, name: str) -> None:
        """Start a robot's process again, on the same machine."""
        old = self._fleet.robots[name]
        new = self.boot(name, old.index, old.journal)
        new.boots, new.delays = old.boots + 1, old.delays
        new.ros_offset_s, new.stamp_offset_s = old.ros_offset_s, old.stamp_offset_s
        self._fleet.robots[name] = new

    def tick(self, names: List[str]) -> None:
        """Continue the late ticks whose delay is over, and tick the robots that are due."""
        fleet = self._fleet
        if self._suspended:
            names = list(dict.fromkeys([*names, *self._resume()]))
            for robot in self._suspended:
                robot.missed_tick |= robot.name in names
        running = [robot for robot in map(fleet.robots.__getitem__, names)
                   if robot.agent is not None and fleet.now_s >= robot.frozen_until_s
                   and robot not in self._suspended and not robot.skips_tick()]
        if fleet.seconds:
            running += [fleet.seconds[name] for name in names if name in fleet.seconds]
        if not running:
            return
        ticks = list(map(self._ticks.tick, running, self._ranges(running)))
        may_be_late = any(robot.delays is not None for robot in running)
        if len(ticks) == 1 or fleet.seconds or may_be_late and not fleet.is_lockstep:
            for robot, tick in zip(running, ticks):
                self._finish(robot, tick)
            return
        phases = map(self._until_suspended, running, ticks) if may_be_late else ticks
        for _ in zip_longest(*phases):  # phase by phase, which keeps the CPU's caches warm
            pass

    def _ranges(self, robots: List[SimRobot]) -> Iterable[Optional[np.ndarray]]:
        fleet = self._fleet
        if not fleet.options.scans:
            return repeat(None)
        started_s = perf_counter()
        ranges = fleet.world.scans([robot.index for robot in robots])
        fleet.cpu_s['world'] += perf_counter() - started_s
        return ranges

    def _finish(self, robot: SimRobot, tick: Tick) -> None:
        for _ in self._until_suspended(robot, tick):
            pass

    def _until_suspended(self, robot: SimRobot, tick: Tick) -> Iterator[None]:
        """Run a tick phase by phase, up to a point at which the process is delayed."""
        robot.suspended = None
        for point in tick:
            delay_s = 0.0 if point is None or robot.delays is None else robot.delays(point)
            if delay_s > 0.0:
                robot.suspended, robot.frozen_until_s = tick, self._fleet.now_s + delay_s
                self._suspended.append(robot)
                return
            yield

    def _resume(self) -> List[str]:
        """Continue the ticks whose delay is over; return the robots whose next one is overdue."""
        fleet, waiting, overdue = self._fleet, self._suspended, []
        self._suspended = []
        for robot in waiting:
            if robot.agent is None or fleet.robots[robot.name] is not robot:
                continue
            if fleet.now_s < robot.frozen_until_s - _ROUNDING_S:
                self._suspended.append(robot)
                continue
            assert robot.suspended is not None
            robot.frozen_until_s = fleet.now_s
            self._finish(robot, robot.suspended)
            if robot.suspended is None and robot.missed_tick:
                robot.missed_tick = False
                overdue.append(robot.name)
        return overdue
