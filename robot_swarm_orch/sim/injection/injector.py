# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Injects faults into a simulated fleet at their times, and ends them again."""

from collections import Counter
from dataclasses import dataclass
from heapq import heappop, heappush
from itertools import count
from math import inf
from random import Random
from typing import Any, Callable, Dict, List, Optional, Sequence, Set, Tuple, TypeVar, Union

from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.injection.console import Console
from robot_swarm_orch.sim.injection.ranges import FaultRanges
from robot_swarm_orch.sim.processes import SimRobot

_T = TypeVar('_T')
_Action = Callable[[], object]

SUPERVISOR_S = 1.0
"""A process that has ended by itself is started again after this time."""

_MOVING_MPS = 0.3


@dataclass(frozen=True)
class Fault:
    """A fault that chooses whom it hits; `draw` seeds that choice, so no other fault alters it."""

    at_s: float
    kind: str
    lasts_s: float
    draw: Union[float, str]
    size: float = 0.0

    def __str__(self) -> str:
        """Return a line for people."""
        size = f', size {self.size:.4g}' if self.size else ''
        return f'{self.at_s:7.2f} s  {self.kind:<20} for {self.lasts_s:.2f} s{size}'


class NoTarget(Exception):
    """Nothing that a fault could hit is there now."""


Inject = Callable[['Injector', Fault, Random], Optional[str]]
"""Injects a fault; returns whom it has hit and how, '' for nobody, or None to `record` later."""


class Injector:
    """
    The tools that faults work with. `counts` has how often each kind has hit something.

    Faults add functions to `each_step`, and to `at_healing` if they must be undone then.
    """

    def __init__(self, fleet: SimFleet, ranges: FaultRanges = FaultRanges(), end_s: float = inf,
                 note: Callable[[str], object] = lambda text: None):
        """Take when all faults end, and a function that gets a line about each one."""
        self.fleet, self.ranges, self.end_s, self.note = fleet, ranges, end_s, note
        self.console = Console(fleet)
        self.counts: Counter[str] = Counter()
        self.missed: List[Fault] = []  # that found nothing to hit
        self.healed = False
        self.each_step: List[_Action] = []
        self.at_healing: List[_Action] = []
        self.kept_down: Set[str] = set()  # coordinators and robots that no supervisor restarts
        self._restarting: Set[str] = set()
        self._supervises = end_s < inf
        self._numbers = count()
        self._planned: List[Tuple[float, int, Fault, Inject]] = []
        self._later: List[Tuple[float, int, _Action]] = []
        self._parts: Dict[Callable, Any] = {}

    @property
    def pending(self) -> int:
        """Return how many planned faults are still to come."""
        return 0 if self.healed else len(self._planned)

    def plan(self, fault: Fault, inject: Inject) -> None:
        """Inject a fault at its time."""
        self._supervises = True
        heappush(self._planned, (fault.at_s, next(self._numbers), fault, inject))

    def later(self, delay_s: float, action: _Action) -> None:
        """Do something after a while, unless all faults end before."""
        heappush(self._later, (self.fleet.now_s + delay_s, next(self._numbers), action))

    def part(self, make: Callable[['Injector'], _T]) -> _T:
        """Return the state that some faults share in this run; it is made at the first call."""
        if make not in self._parts:
            self._parts[make] = make(self)
        return self._parts[make]

    def record(self, kind: str, what: str) -> None:
        """Count a fault that has hit something."""
        self.counts[kind] += 1
        self.note(f'{kind}: {what}')

    def step(self) -> None:
        """Do what is due."""
        now_s = self.fleet.now_s
        while self._later and self._later[0][0] <= now_s:
            heappop(self._later)[2]()
        while self._planned and self._planned[0][0] <= now_s and not self.healed:
            *_, fault, inject = heappop(self._planned)
            self._inject(fault, inject)
        if now_s >= self.end_s and not self.healed:
            self._heal()
        if self._supervises and len(self.fleet.replicas) < len(self.fleet.hosts):
            for name in self.fleet.hosts:
                if name not in {*self.fleet.replicas, *self._restarting, *self.kept_down}:
                    self.restart_later(name, SUPERVISOR_S)
        for action in self.each_step:
            action()

    def _inject(self, fault: Fault, inject: Inject) -> None:
        try:
            what = inject(self, fault, Random(f'{fault.draw}'))
        except NoTarget:
            what = ''
        if what:
            self.record(fault.kind, what)
        elif what is not None:
            self.missed.append(fault)

    def _heal(self) -> None:
        """End all faults. The robots' clocks stay wrong, since nothing may depend on them."""
        fleet, now_s = self.fleet, self.fleet.now_s
        self.healed = True
        self.note('all faults end')
        self._later.clear()
        for action in self.at_healing:
            action()
        for host in fleet.hosts.values():
            host.frozen_until_s = min(host.frozen_until_s, now_s)
            # An order with a start time waits until the leader's clock reaches it.
            host.ros_offset_s = fleet.options.epoch_s
            if host.disk is not None:
                host.disk.heal()
                host.disk.crash_at = None
        for name in list(fleet.hosts):
            self._restart_coordinator(name)
        for name, robot in list(fleet.robots.items()):
            robot.frozen_until_s = min(robot.frozen_until_s, now_s)
            robot.odometry_until_s = robot.scan_until_s = robot.refuses_until_s = now_s
            robot.other_base_m, robot.delays = 0.0, None
            robot.stamp_offset_s = robot.ros_offset_s
            robot.journal.armed = ''
            fleet.seconds.pop(name, None)
            self.restart_robot(name)

    # Processes

    def crash(self, coordinator: str, lasts_s: float, rng: Random) -> str:
        """Kill a coordinator or cut its power, and restart it later; return what happened."""
        power = rng.random() < 0.5
        self.fleet.kill_replica(coordinator, power)
        self.restart_later(coordinator, lasts_s)
        return f'{coordinator} {"loses power" if power else "is killed"} for {lasts_s:.2f} s'

    def restart_later(self, coordinator: str, delay_s: float) -> None:
        """Start a coordinator after a while."""
        self._restarting.add(coordinator)
        self.later(delay_s, lambda: self._restart_coordinator(coordinator))

    def _restart_coordinator(self, name: str) -> None:
        fleet = self.fleet
        self._restarting.discard(name)
        if name not in fleet.hosts or name in fleet.replicas or name in self.kept_down:
            return
        try:
            fleet.start_replica(name)
        except StorageError as error:
            host = fleet.hosts[name]
            host.lose_program()
            if host.disk is not None and host.disk.free_bytes is not None:  # it is full
                self.restart_later(name, SUPERVISOR_S)
            else:
                fleet.judges.failed(name, error)

    def restart_robot(self, name: str) -> None:
        """Start a robot's process if it has ended, unless it is kept down."""
        if self.fleet.robots[name].agent is None and name not in self.kept_down:
            self.fleet.restart_robot(name)

    # Whom a fault hits; these raise NoTarget

    def any_coordinator(self, rng: Random) -> str:
        """Return a coordinator that runs."""
        fleet = self.fleet
        return one_of(sorted(name for name in fleet.replicas
                             if not fleet.hosts[name].is_stopped(fleet.now_s)), rng)

    def leader(self, rng: Random) -> str:
        """Return the leader, or any coordinator while there is none."""
        return self.fleet.leader() or self.any_coordinator(rng)

    def mostly_leader(self, rng: Random, share: float) -> str:
        """Return the leader in a share of the calls, else any coordinator."""
        return self.leader(rng) if rng.random() < share else self.any_coordinator(rng)

    def any_robot(self, rng: Random) -> SimRobot:
        """Return a robot whose process runs, mostly one that moves."""
        fleet = self.fleet
        running = [robot for robot in fleet.robots.values() if robot.agent is not None]
        moving = [robot for robot in running if abs(fleet.world.v[robot.index]) > _MOVING_MPS]
        return one_of(moving if moving and rng.random() < 0.7 else running, rng)


def one_of(targets: Sequence[_T], rng: Random) -> _T:
    """Return any of some targets; raise NoTarget if there is none."""
    if not targets:
        raise NoTarget
    return rng.choice(targets)
