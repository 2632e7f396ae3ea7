# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated fleet: its parts, and the order in which they work in one step."""

from time import perf_counter
from typing import Callable, List, Optional, Sequence

from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.day.forklift_tracker import ForkliftTracker
from robot_swarm_orch.sim.day.oracle import Oracle
from robot_swarm_orch.sim.engine.base import FleetBase, Placement
from robot_swarm_orch.sim.engine.checkers.basic import BASIC_CHECKERS
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerClass
from robot_swarm_orch.sim.engine.coordinators import Coordinators, LeaderFactory
from robot_swarm_orch.sim.engine.delivery import Delivery
from robot_swarm_orch.sim.engine.options import FleetOptions, STEP_S, STEPS_PER_TICK
from robot_swarm_orch.sim.engine.robots import RobotProcesses
from robot_swarm_orch.sim.engine.sensors import Sensors
from robot_swarm_orch.sim.engine.vehicles import Vehicles
from robot_swarm_orch.sim.relays import start_relays
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Order

_STEPS_PER_MOVE = 2  # of the world


class SimFleet(FleetBase):
    """Coordinators and robots with their world. `bought` has the VDA 5050 vehicles by name."""

    def __init__(self, site: Site, robots: int, seed: int, options: FleetOptions = FleetOptions(),
                 planner: Optional[Planner] = None,
                 judges: Sequence[CheckerClass] = BASIC_CHECKERS,
                 leader: LeaderFactory = Leader, placement: Placement = ()):
        """
        Start all processes; no time has passed yet.

        planner: for this site and robot, if one exists already. judges: the invariant checkers,
        of which those run that apply. placement: if not as the site places the robots.
        """
        super().__init__(site, seed, options, tuple(placement) or site.place_robots(robots),
                         planner)
        day = self.world.day
        self._oracle = Oracle(self.world, day) if day and options.has_oracle else None
        self.forklift_tracker = ForkliftTracker()
        self.sensors = Sensors(self)
        self.vehicles = Vehicles(self)
        self.lidars, self.bought = self.sensors.lidars, self.vehicles.by_name
        self.robot_processes = RobotProcesses(self, self.sensors, self.vehicles)
        self.coordinators = Coordinators(self, leader)
        self.delivery = Delivery(self, self.coordinators)
        if options.orders:
            self.client = Client(site, seed, robots, options.backlog)
        if options.relays:
            self.relays = start_relays(self, self.relayed_peers)
        self.judges.start(judges)
        if self.authentication:
            self.judges.add_rule('signatures', self.authentication)
        for name, rule in self.relays.checkers.items() if self.relays else ():
            self.judges.add_rule(name, rule)
        for index, name in enumerate(self.world.robots):
            self.robots[name] = self.robot_processes.boot(name, index)
        for name in options.coordinator.voters:
            self.coordinators.add_host(name)
            self.coordinators.start(name)

    def step(self) -> None:
        """Let `step_s` pass."""
        self.steps += self.stride
        coordinators_step = self.steps - STEPS_PER_TICK // 2 if self.is_lockstep else self.steps
        self.now_s = coordinators_step * STEP_S
        self._deliver()
        self.coordinators.tick()
        if self.relays is not None:
            self.relays.step()
        if self.is_lockstep:
            self.now_s = self.steps * STEP_S
            self._deliver()
        if self.steps % _STEPS_PER_MOVE < self.stride:
            self._move_world()
        self._tick_robots()
        if self.client is not None and self.steps % STEPS_PER_TICK == 0:
            for order in self.client.submissions(self.now_s):
                self.broadcast(self.hosts, 'client', ('submit', order), reliable=True)
        self.judges.stepped()

    def run(self, duration_s: float, until: Optional[Callable[[], object]] = None) -> None:
        """Let time pass without events or observers; stop early when a condition holds."""
        end_s = self.now_s + duration_s - STEP_S / 2
        while self.now_s < end_s and not (until is not None and until()):
            self.step()

    def _deliver(self) -> None:
        self.delivery.deliver_due()
        if self.bought:
            self.vehicles.deliver_due()

    def _tick_robots(self) -> None:
        due = self.due_robots()
        if self.bought:
            self.vehicles.drive(due)
        self.robot_processes.tick(due)
        if self.bought:
            self.vehicles.publish_orders(due)

    def _move_world(self) -> None:
        started_s = perf_counter()
        world, doors = self.world, self.doors
        step_s = self.now_s - world.time_s
        world.step(step_s)
        for state in doors.step(self.now_s, step_s, world.bodies.x, world.bodies.y):
            self.broadcast(self.hosts, 'doors', ('hear_device', state))
        if self.options.world.track_forklifts and (
                positions := self.forklift_tracker.positions(self.now_s, world.obstacles)):
            self.broadcast(self.hosts, 'doors', ('track_vehicles', positions))  # as a device
        world.ride(doors.rides)
        world.show_doors(doors)
        self.vehicles.note_lift_rides()
        if self._oracle is not None:
            self._oracle.step(self.robots.values(), (
                (replica, self.hosts[name].clock) for name, replica in self.replicas.items()))
        moved_s = perf_counter()
        self.cpu_s['world'] += moved_s - started_s
        self.judges.moved(world.drain())
        self.cpu_s['judges'] += perf_counter() - moved_s

    def due_robots(self) -> List[str]:
        """Return the robots that tick in this step."""
        return self.robot_processes.slots[self.steps % STEPS_PER_TICK]

    def stuck(self, patience_s: float = 60.0) -> List[str]:
        """Return the robots that have somewhere to go, and have not moved for some time."""
        return [robot.name for robot in self.robots.values()
                if robot.report is not None and robot.report.goal >= 0
                and self.now_s - robot.still_since_s > patience_s]

    def call(self, number: int, order: Order) -> None:
        """Send all coordinators a customer's order, or a question about one."""
        self.broadcast(self.hosts, 'customers', ('call', (number, order)), reliable=True)

    def act(self, number: int, command: object) -> None:
        """Send all coordinators a customer's command."""
        self.broadcast(self.hosts, 'customers', ('act', (number, command)), reliable=True)

    def start_replica(self, name: str) -> None:
        """Start a coordinator; raises StorageError if its disk fails."""
        self.coordinators.start(name)

    def kill_replica(self, name: str, power: bool = False) -> None:
        """Kill a coordinator, or cut its power."""
        self.coordinators.kill(name, power)

    def freeze_replica(self, name: str, until_s: float) -> None:
        """Suspend a coordinator's process."""
        self.coordinators.freeze(name, until_s)

    def kill_robot(self, name: str) -> None:
        """Kill a robot's process."""
        self.robot_processes.kill(name)

    def restart_robot(self, name: str) -> None:
        """Start a robot's process again."""
        self.robot_processes.restart(name)
