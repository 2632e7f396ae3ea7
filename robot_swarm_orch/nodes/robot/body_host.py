# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Base node that hosts robots, whether the coordinators or another master control command them.

Deactivated or after an error, the agents tick on with `active` false, so the robots stand and say
so.
"""

from collections import Counter
from contextlib import closing, ExitStack
from dataclasses import replace
import os
from typing import Dict, Generic, Iterable, List, Mapping, Optional, Tuple, TypeVar

from rclpy.node import Node
from rclpy.timer import Timer
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.domain.simtime.state import run_folder
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.edge.journal import FileJournal, Journal, MemoryJournal
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.latch_keeper import LatchKeeper, SharedJournal
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pacing import Pace
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.ready_subscriptions import ReadySubscriptions
from robot_swarm_orch.nodes.robot.fleet_robot import FleetRobot
from robot_swarm_orch.nodes.robot.robot_health import RobotStatuses, samples_of
from robot_swarm_orch.nodes.robot.settings import STRICTER, stricter
from robot_swarm_orch.operations.insight.machine import hides_others
from robot_swarm_orch.util.documents import Json

# Simulation time waits for a tick that is later than this share of its period.
SLACK = 0.8
REAL_ROBOTS = ('simulation_time is only for simulated robots (the parameter `robots` of an edge '
               "node): a real robot's lease must not depend on an external clock. Set it to "
               'false, and start the simulation with real_time:=true')

Robot = TypeVar('Robot', bound=FleetRobot[HostedAgent])


class BodyHost(Host, Generic[Robot]):
    """
    The lifecycle host of one or several robots: one timer for all.

    A subclass names its `_robots`, opens in `_open` what they share, says in `_host` what each one
    is made of, and lets them tick in `_tick`.
    """

    _config: RobotConfig  # missing until the parameters are declared
    _robots: Tuple[str, ...] = ()
    _data_dir = ''
    follows_simulation = False
    """Whether this kind of node can host robots on simulation time."""

    def __init__(self, name: str, arguments: Iterable[str] = ()):
        """
        Declare the robots' parameters; raises ConfigError.

        name: as Host has it. arguments: the process's own.
        """
        super().__init__(name)
        self._config = self._limits_now = declare(self, RobotConfig, sides=STRICTER)
        check(self.follows_simulation or not self.shared.simulation_time, REAL_ROBOTS)
        self._arguments = list(arguments)
        self._hosted: List[Robot] = []
        self._memories: Dict[str, Journal] = {}  # without `_data_dir`: outlive a cleanup
        self._timer: Optional[Timer] = None
        self._statuses = RobotStatuses(self.limits)

    # -- what subclasses give -------------------------------------------------------------------

    def _open(self, io: Node) -> None:
        """Open what the robots share."""
        raise NotImplementedError

    def _host(self, robot: str) -> Robot:
        """Return one robot with its agent."""
        raise NotImplementedError

    def _tick(self) -> None:
        """Run one control period of all robots."""
        raise NotImplementedError

    @property
    def _period_s(self) -> float:
        """Return how often to look which robots tick [s]."""
        return self._config.tick_s

    def _await_phase(self) -> None:
        """Wait for this process's part of the period, so that processes take turns."""

    def _phase_s(self) -> Optional[float]:
        """Return that part of the period [s] if a pulse is to tick the robots, not a timer."""
        return None

    # -- building -------------------------------------------------------------------------------

    def speaks_for(self) -> Tuple[str, ...]:
        """Return whose keys it needs."""
        return self._robots

    def build(self) -> None:
        """Make the robots with all their endpoints, and start to tick."""
        self.resources.callback(setattr, self, '_hosted', [])
        # The journals close after the keeper has written the last stops into them.
        self._journal_files = self.resources.enter_context(ExitStack())
        keeper = self.resources.enter_context(closing(LatchKeeper()))
        self._io = self.open_io(self._arguments)
        self._open(self._io)
        for robot in self._robots:
            hosted = self._host(robot)
            hosted.keeping = keeper.keep(hosted.agent.latch, self._last_journal)
            self._hosted.append(hosted)
        self.metrics.set('robots', len(self._robots))
        self._glance = ReadySubscriptions(self.context, [
            inbox for robot in self._hosted for inbox in robot.inboxes])
        period_s, phase_s = self._period_s, self._phase_s()
        if phase_s is None:
            self._await_phase()
            self._pace = Pace(period_s, self.metrics)
            self._timer = self.open_timer(period_s, self._tick)
        else:
            pulse = self.pulse = Pulse(period_s, self._tick, clock=self.clock,
                                       slack_s=SLACK * period_s, phase_s=phase_s)
            self._pace = Pace(period_s, self.metrics, '', self.clock.now_s, pulse.due_s)

    def restart(self) -> None:
        """Start with empty journals, because the simulation was reset."""
        self._memories.clear()
        super().restart()

    def _journal(self, robot: str) -> SharedJournal:
        """Return a robot's journal, as it was left."""
        self._last_journal = SharedJournal(
            FileJournal(run_folder(self._data_dir, self.run) / f'{robot}.journal')
            if self._data_dir else self._memories.setdefault(robot, MemoryJournal()))
        return self._journal_files.enter_context(closing(self._last_journal))

    def _limit(self, agent: HostedAgent) -> None:
        """Let a robot's limiter go by what is in force now."""
        agent.limiter.config = replace(
            agent.config, **{name: getattr(self._limits_now, name) for name in STRICTER})

    def change(self, values: Mapping[str, Json]) -> None:
        """Let the safety limiters of all robots be more careful, or as careful as at the start."""
        asked = {name: value for name, value in values.items() if name in STRICTER}
        if asked and hasattr(self, '_config'):
            now = {name: getattr(self._limits_now, name) for name in STRICTER}
            self._limits_now = stricter(self._config, {**now, **asked})
            for robot in self._hosted:
                self._limit(robot.agent)

    def why_not_restart(self) -> str:
        """Return what holds a robot back and is in memory only."""
        for robot in self._hosted:
            latch = robot.agent.latch
            if latch.stops and (latch.trouble or not self._data_dir):
                return f'{robot.robot} has an emergency stop that is not saved on disk'
        if self._limits_now != self._config:
            return 'safety limits are stricter than in its parameter file'
        return super().why_not_restart()

    def stop_safely(self) -> None:
        """Command standstill to every base."""
        for robot in self._hosted:
            robot.stand()
        if self._hosted and self.endpoints.frames is not None:
            self.endpoints.frames.flush()

    # -- running --------------------------------------------------------------------------------

    def times(self) -> Tuple[float, int]:
        """Return the time of ticks and leases [s] and ROS time [ns]."""
        return self.clock.now_s(), self.clock.ros_ns()

    def gather(self) -> None:
        """Add what the agents refused, and what stopped them."""
        super().gather()
        for prefix, counts in (('refused.', [robot.agent.counters.refused
                                             for robot in self._hosted]),
                               ('stops.', [robot.stops for robot in self._hosted])):
            for name, number in sum(map(Counter, counts), Counter[str]()).items():
                self.metrics.set(prefix + name, number)

    def troubles(self) -> list:
        """Return what the robots find wrong."""
        now_s, hidden = self.clock.now_s(), hides_others(os.environ)
        return [(1, f'{hidden}: set ROS_SUPER_CLIENT=TRUE')] * bool(hidden) + [
            trouble for robot in self._hosted for trouble in robot.troubles(now_s)]

    def samples(self) -> Iterable[tuple]:
        """Return what is counted for each robot."""
        return samples_of(self._hosted)

    def robot_statuses(self) -> list:
        """Return how each robot is."""
        return self._statuses.of(self._hosted, self.clock.now_s())

    def health(self) -> Tuple[int, str]:
        """Return the worst that is to be said of the robots."""
        halted = [robot for robot in self._hosted if robot.halted]
        if halted:
            return 2, f'{halted[0].robot} is halted: {halted[0].halted}'
        if not self.active:
            return 1, 'inactive'
        return 0, f'{len(self._hosted)} robots'
