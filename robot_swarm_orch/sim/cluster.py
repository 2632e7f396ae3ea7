# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A whole fleet in virtual time: real agents and real coordinators on a simulated world and network.

Nothing here waits: one loop moves the world on by 10 ms, delivers what arrives, ticks whoever is
due, and shows everything to the judges (`checkers/panel.py`). One seed replays all of it. Programs
may be killed, frozen, or wait for a slow disk, and their clocks may drift; who does that to them,
and when, is no concern of this file (`verification/injector.py`). `throughput.py` runs it without
faults.

The coarsest step is a lockstep: all robots tick together, and the coordinator halfway between. So
a robot has its answer by its next tick, as with the fine step on a fast network. Unless messages
get lost, a robot at rest then leaves out every other tick (`steady_ticks.py`), as does a
coordinator that has received nothing.
"""

from dataclasses import dataclass, field, replace
from functools import partial
from itertools import repeat, zip_longest
from math import cos, sin
import random
from time import perf_counter, thread_time
from typing import Callable, Iterable, Iterator, List, Mapping, Optional

from robot_swarm_orch.config import check, check_fleet, CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.coordinator.outputs import NOTHING
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.edge.agent import Inputs, Outputs, RobotAgent
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.site_versions import SiteVersion, SiteVersions
from robot_swarm_orch.errors import StorageError, SwarmError
from robot_swarm_orch.plugins.host import PluginHost
from robot_swarm_orch.plugins.process import PluginProcess, Runner
from robot_swarm_orch.routing.obstacle_reports import ANSWER_S
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.checkers.panel import Judges
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.day.forklift_tracker import ForkliftTracker
from robot_swarm_orch.sim.day.oracle import Oracle
from robot_swarm_orch.sim.disk import PowerLost, SimDisk
from robot_swarm_orch.sim.hardware.doors import Doors, seen_m
from robot_swarm_orch.sim.hardware.pallets import PalletOptions
from robot_swarm_orch.sim.network import Network, NetworkOptions
from robot_swarm_orch.sim.path_follower import PathFollower
from robot_swarm_orch.sim.process_delays import TickPoint
from robot_swarm_orch.sim.processes import (
    Clock, CoordinatorHost, Crash, MortalJournal, OverheardDriver, SimRobot, Wired)
from robot_swarm_orch.sim.relays import start_relays
from robot_swarm_orch.sim.signed_network import Authentication, SignedNetwork
from robot_swarm_orch.sim.stop_topics import KINDS as STOP_KINDS, StopTopics
from robot_swarm_orch.sim.world import MOVING, sized, World, WorldOptions
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Lease, Mode, STANDSTILL
from robot_swarm_orch.util.fast_dataclass import changed

STEP_S, COARSE_STEP_S = 0.01, 0.05
COARSEST_STEP_S = 0.1  # the control period of robots
_WORLD_STEPS = 2  # the world moves every so many steps
_SLOTS = 10       # robots tick every so many steps, a tenth of them in each
GROUP_ID = 2      # any: there is one group


@dataclass(frozen=True)
class ClusterOptions:
    """Everything but site, fleet size and seed."""

    robot: RobotConfig = RobotConfig()
    coordinator: CoordinatorConfig = CoordinatorConfig()
    network: NetworkOptions = NetworkOptions()
    coordinator_network: Optional[NetworkOptions] = None  # between coordinators; None: the same
    world: WorldOptions = WorldOptions()
    avoidance: AvoidanceConfig = AvoidanceConfig()
    backlog: int = 0
    orders: bool = True
    scans: bool = True        # False: robots without lasers, which a robot's config must allow
    disks: bool = False       # True: logs are files on simulated disks (`disk.py`)
    drift_ratio: float = 0.0  # clocks are fast or slow by up to this share
    step_s: float = STEP_S    # a coarse step is faster, and rounds delays up to that
    # Robots whose settings differ from `robot`, which is all that the coordinators know.
    own: Mapping[str, RobotConfig] = field(default_factory=dict, hash=False)
    start_plugin: Callable[[str], Runner] = PluginProcess
    watchdog_from_stamp: bool = False  # bases time out by a command's stamp, not by its arrival
    signed: bool = False      # message authentication (`signed_network.py`)
    rest_skips: int = 1       # ticks in a row that lockstep leaves out; more thin out reports
    pallets: Optional[PalletOptions] = None  # None: every pick finds a load, every drop room
    relays: int = 0           # through which robots reach the fleet (`relays.py`); 0: directly
    path_followers: frozenset = frozenset()  # robots that a plugin drives (`path_follower.py`)
    has_oracle: bool = False  # the fleet knows all obstacles of an ordinary day (`day/oracle.py`)

    def __post_init__(self):
        """Check relations."""
        check(self.scans or not self.robot.scan_required,
              'scans is off but scan_required is set: no robot could ever move')
        check(self.scans or not self.world.ordinary_day,
              'ordinary_day needs lidars, or robots would drive into people: turn them on')
        check(self.step_s in (STEP_S, COARSE_STEP_S, COARSEST_STEP_S),
              f'step_s is {self.step_s:g}: it must be {STEP_S}, {COARSE_STEP_S} or '
              f'{COARSEST_STEP_S}')
        check(self.step_s <= max(STEP_S, self.coordinator.tick_s)
              or len(self.coordinator.voters) == 1,
              f'step_s {self.step_s} is too coarse for Raft: use {STEP_S}, one coordinator, '
              f'or coordinators with a tick_s of {self.step_s}')


class Cluster:
    """A fleet, its coordinators, its world, its customers and its judges."""

    decision_clock: Callable[[], float] = thread_time
    """Times the work of coordinators. A fleet that needs no such times uses a cheaper clock."""

    def __init__(self, site: Site, robots: int, seed: int,
                 options: ClusterOptions = ClusterOptions(), planner: Optional[Planner] = None,
                 judges=Judges, leader=Leader, placement=(), observe=None):
        """
        Set everything up; nothing has happened yet.

        planner: one for this site and robot, if there is one already; else it is made. judges:
        what makes the judges, called with this cluster. leader: what makes the leaders of
        coordinators. placement: (robot, node) of each robot, if not as the site places them.
        observe: called with (name, processor time [s]) of each piece of work that coordinators
        time: virtual time knows no other, and other programs on the machine do not count.
        """
        configs = (options.robot, *options.own.values())
        for config in configs:
            check_fleet(config, options.coordinator)
        self.site, self.options, self.seed = site, options, seed
        self.placement = tuple(placement) or site.place_robots(robots)
        self.world = World(site, self.placement, options.robot, seed, options.world,
                           configs=options.own, pallets=options.pallets)
        day = self.world.day
        self._oracle = Oracle(self.world, day) if day and options.has_oracle else None
        late_s = 2.0 * (options.network.delay_s_min + 3.0 * options.network.delay_s_mean)
        self._tracker = ForkliftTracker()
        self.doors = Doors(site, max(seen_m(config, late_s) for config in configs))
        self.authentication = (Authentication(self.world.robots, options.coordinator.voters)
                               if options.signed else None)
        network = partial(SignedNetwork, self.authentication) if options.signed else Network
        self.network = network(seed, options.network)
        self.coordinator_network = network(seed + 1, options.coordinator_network
                                           or options.network)
        # Robots behind relays, each with the neighbors that it has received.
        self._linked = {name: PeerTable() for name in self.world.robots if self._uses_relays(name)}
        self.wired_robots = tuple(name for name in self.world.robots if name not in self._linked)
        self.network.unplugged = frozenset(self._linked)
        self.stops = StopTopics(self.network, self.world.robots)
        self.planner = planner or Planner(site, options.robot)
        self._planners = {options.robot: self.planner}
        self.atlas = SiteVersions(SiteVersion(site, self.planner),
                                  lambda version: Planner(version, options.robot))
        self.peers = PeerTable(options.robot.peer_forget_s)
        self.client = Client(site, seed, robots, options.backlog) if options.orders else None
        self.overhear: Optional[Callable] = None  # gets (name, outputs) of each coordinator
        self.customers = None  # takes answers to calls, if there is somebody who calls
        self.now_s = 0.0
        self.steps, self.stride = 0, round(options.step_s / STEP_S)  # both in units of STEP_S
        self._is_lockstep = options.step_s == COARSEST_STEP_S
        self._last_lease: Optional[Lease] = None
        self.joysticks = {}  # robot -> the Motion that a person gives it in manual mode
        self.cpu_s = {'agents': 0.0, 'coordinators': 0.0, 'world': 0.0, 'judges': 0.0,
                      'leader': 0.0}
        self.measured_s = {}   # processor time that coordinators measure: name -> seconds in all
        self.agent_ticks = 0
        self._leader_of_replica = leader
        self._observed = observe
        self._rng = random.Random(seed)
        self.robots = {}
        self._suspended: List[SimRobot] = []  # in the middle of a tick
        self.seconds = {}      # robot -> another program under its name, on the same base
        self.hosts, self.replicas = {}, {}
        self.plugin_failures = []  # (time [s], text)
        self.plugins = PluginHost(options.coordinator, lambda text: self.plugin_failures.append(
            (self.now_s, text)), in_virtual_time=True, start=options.start_plugin)
        self.relays = start_relays(self, self._linked) if options.relays else None
        self.judges = judges(self)
        if self.relays is not None:
            vars(self.judges).update(self.relays.checkers)
        for index, name in enumerate(self.world.robots):
            self.robots[name] = self._boot(name, index)
        self._by_slot = [[name for step in range(slot - self.stride, slot)
                          for name in self.world.robots[(step + 1) % _SLOTS::_SLOTS]]
                         for slot in range(_SLOTS)]
        for name in options.coordinator.voters:
            self.add_host(name)
            self.start_replica(name)

    # Starting and stopping

    def _drift(self):
        """Return how fast or slow the next clock is."""
        most = self.options.drift_ratio
        return self._rng.uniform(-most, most) if most else 0.0

    def _boot(self, name, index, journal=None):
        """Start a robot's program."""
        journal = journal or MortalJournal()
        if self.authentication is not None:
            self.authentication.start(name, self.now_s)
        if name in self._linked:
            self._linked[name] = PeerTable(self.options.robot.peer_forget_s)
        agent, hardware = self._mind(
            name, index, sized(self.config_of(name), self.site, name), journal)
        robot = SimRobot(name, index, agent, journal, Clock(self.now_s, self.now_s, self._drift()))
        robot.hardware = hardware
        OverheardDriver(robot)
        if name in self._linked:
            self.relays.connect(robot)
        return robot

    def _uses_relays(self, robot: str) -> bool:
        return bool(self.options.relays)

    def peers_of(self, robot: str) -> PeerTable:
        """Return a robot's table of neighbors; those on the wired network share one."""
        return self._linked.get(robot, self.peers)

    def config_of(self, robot: str) -> RobotConfig:
        """Return the settings of a robot."""
        return self.options.own.get(robot, self.options.robot)

    def planner_of(self, robot: str) -> Planner:
        """Return the planner of a robot; robots with equal settings share one."""
        config = self.config_of(robot)
        if config not in self._planners:
            self._planners[config] = Planner(self.site, config)
        return self._planners[config]

    def _mind(self, name, index, config, journal):
        """Return a robot's agent, and the hardware that it moves."""
        company = Company(self.site, self.config_of(name), self.options.avoidance)
        driver = (PathFollower(config, lambda: self.now_s)
                  if name in self.options.path_followers else None)
        return RobotAgent(name, self.site, config, self._rng.getrandbits(62) | 1,
                          journal, self.planner_of(name), self.peers_of(name), company=company,
                          avoidance=self.options.avoidance,
                          driver=driver), Wired(self.world, index)

    @property
    def stores(self) -> dict:
        """Return the coordinators' stores by name."""
        return {name: host.store for name, host in self.hosts.items()}

    def add_host(self, name: str) -> None:
        """Set up the machine of a coordinator, with an empty disk."""
        # Steady clocks of two machines have nothing to do with each other.
        reads_s = self._rng.uniform(0.0, 1e5) if self.options.drift_ratio else self.now_s
        self.hosts[name] = CoordinatorHost(
            name, SimDisk() if self.options.disks else None,
            Clock(self.now_s, reads_s, self._drift()))

    def replica_config(self, name: str) -> CoordinatorConfig:
        """Return the configuration with which a coordinator starts."""
        return replace(self.options.coordinator, node_id=name, join=self.hosts[name].joins)

    def start_replica(self, name: str) -> None:
        """Start a coordinator on what its disk holds; StorageError if the disk refuses."""
        witness, host = self.judges.committed, self.hosts[name]
        self.replicas[name] = Replica(
            self.replica_config(name), self.site, self.options.robot,
            self.hosts[name].open_store(),
            random.Random(f'{self.seed} {name} {self.steps}'), planner=self.planner,
            placement=self.placement, witness=lambda entry: witness(name, entry),
            ros_time=lambda: self.now_s + host.ros_offset_s,
            observe=self._observe, perf=self.decision_clock,
            leader=self._leader_of_replica, group_id=GROUP_ID, plugins=self.plugins,
            send_early=lambda message: self.coordinator_network.send(
                self.now_s, name, message.to, message, True))
        self.stops.start(name)
        if self.authentication is not None:
            self.authentication.start(name, self.now_s)

    def _observe(self, name, value_s):
        self.measured_s[name] = self.measured_s.get(name, 0.0) + value_s
        if self._observed is not None:
            self._observed(name, value_s)

    def kill_replica(self, name: str, power: bool = False) -> None:
        """Kill a coordinator; its disk survives, less what was not synced if the power goes."""
        if self.replicas.pop(name, None) is not None:
            self.stops.kill(name)
            if self.relays is not None:
                self.relays.kill(name)
            self.hosts[name].lose_program(self._rng if power else None)

    def freeze_replica(self, name: str, until_s: float) -> None:
        """Stop a coordinator's program where it is (SIGSTOP), just before it would speak."""
        host = self.hosts[name]
        if name in self.replicas and not host.is_stopped(self.now_s):
            self._guard(host, self.replicas[name], self._poll_only)
        host.frozen_until_s = until_s

    def kill_robot(self, name: str) -> None:
        """Kill a robot's program; base, payload device and journal survive."""
        self.robots[name].agent = None
        if self.relays is not None:
            self.relays.kill(name)

    def restart_robot(self, name: str) -> None:
        """Start a robot's program again, as a new boot."""
        old = self.robots[name]
        new = self._boot(name, old.index, old.journal)
        new.boots, new.delays = old.boots + 1, old.delays
        new.ros_offset_s, new.stamp_offset_s = old.ros_offset_s, old.stamp_offset_s
        self.robots[name] = new

    def add_second(self, name: str) -> None:
        """Start another program under a robot's name, on the same base."""
        self.seconds[name] = self._boot(name, self.robots[name].index)

    def leader(self):
        """Return the id of the coordinator that leads, None while nobody does."""
        leading = [(replica.raft.term, name) for name, replica in self.replicas.items()
                   if replica.leads]
        return max(leading)[1] if leading else None

    # The loop

    def run(self, duration_s: float, until=None) -> None:
        """Let time pass; stop early when `until()` is true."""
        end = self.now_s + duration_s - STEP_S / 2
        while self.now_s < end and not (until is not None and until()):
            self.step()

    def step(self) -> None:
        """Let `step_s` pass."""
        self.steps += self.stride
        self.now_s = (self.steps - self._is_lockstep * _SLOTS // 2) * STEP_S
        self._deliver()
        for name in list(self.replicas):
            self._tick_replica(name)
        if self.relays is not None:
            self.relays.step()
        if self._is_lockstep:
            self.now_s = self.steps * STEP_S
            self._deliver()
        if self.steps % _WORLD_STEPS < self.stride:
            self._move_world()
        self._tick_robots(self.due_robots())
        if self.client is not None and self.steps % 10 == 0:
            for order in self.client.submissions(self.now_s):
                self._send(self.hosts, 'client', ('submit', order), True)
        self.judges.stepped()

    @property
    def _skips_ticks(self) -> bool:
        return self._is_lockstep and not (self.network.options.loss_ratio or self._linked)

    def due_robots(self) -> list:
        """Return the names of the robots that tick in this step."""
        return self._by_slot[self.steps % _SLOTS].copy()

    def call(self, number: int, order) -> None:
        """Send a customer's call, an order to hand in or to ask about, to all coordinators."""
        self._send(self.hosts, 'customers', ('call', (number, order)), True)

    def act(self, number: int, act) -> None:
        """Send a customer's act on an order to all coordinators."""
        self._send(self.hosts, 'customers', ('act', (number, act)), True)

    def _send(self, receivers: Iterable[str], sender: str, item, reliable: bool = False) -> None:
        """Send a message to each of some endpoints, except the sender."""
        for name in receivers:
            if name != sender:
                self.network.send(self.now_s, sender, name, item, reliable)

    def _move_world(self):
        """Move the world on and judge what happened."""
        started = perf_counter()
        step_s = self.now_s - self.world.time_s
        world, doors = self.world, self.doors
        world.step(step_s)
        for state in doors.step(self.now_s, step_s, world.bodies.x, world.bodies.y):
            self._send(self.hosts, 'doors', ('hear_device', state))
        if self.options.world.track_forklifts and (
                positions := self._tracker.positions(self.now_s, world.obstacles)):
            self._send(self.hosts, 'doors', ('track_vehicles', positions))  # signed as a device
        world.ride(doors.rides)
        world.show_doors(doors)
        if self._oracle is not None:
            self._oracle.step(self.robots.values(), (
                (replica, self.hosts[name].clock) for name, replica in self.replicas.items()))
        between = perf_counter()
        self.cpu_s['world'] += between - started
        self.judges.moved(self.world.drain())
        self.cpu_s['judges'] += perf_counter() - between

    def _deliver(self):
        """Hand over what arrives now."""
        now = self.now_s
        for to, message in self.coordinator_network.deliver(now):
            self._hand(to, 'receive', message)
        for to, (kind, item) in self.network.deliver(now):
            self.deliver_message(to, kind, item)
        if self.relays is not None:
            self.relays.deliver()

    def deliver_message(self, to: str, kind: str, item) -> None:
        """Hand one message to its receiver."""
        robot, now = self.robots.get(to), self.now_s
        if kind == 'news':
            self._tell_news(to, item)
        elif robot is not None:
            robot.arrive(kind, item)
            if to in self.seconds:
                self.seconds[to].arrive(kind, item)
        elif kind in STOP_KINDS:
            if to in self.hosts:  # else it was replaced while the message was under way
                self.stops.deliver(to, self.hosts[to].clock.at(now), item)
        elif to == 'client':
            if self.client is not None:
                self.client.hear(now, item)
        elif to == 'customers':
            (self.customers.hear if kind == 'answer' else self.customers.hear_act)(now, *item)
        elif to == 'doors':
            self.doors.hear(item)
        elif to == 'peers':
            self.peers.update(changed(item, heard_s=now))
        else:
            self._hand(to, kind, item)

    def _tell_news(self, to, news):
        """Let a robot or a coordinator hear what a robot saw on the floor."""
        if self._oracle is not None:
            return
        if to in self.replicas:
            self.replicas[to].floor.hear(self.hosts[to].clock.at(self.now_s), news)
            return
        robot = self.robots.get(to)
        if robot is None or robot.agent is None:
            return
        steady_s, notes = robot.clock.at(self.now_s), robot.agent.notes
        notes.board.hear(steady_s, news)
        if news.asks:
            notes.answer(steady_s, self._rng.uniform(0.0, ANSWER_S))

    # Coordinators

    def _hand(self, name, kind, item):
        """Hand one word to a coordinator, or keep it while its program is stopped."""
        replica = self.replicas.get(name)
        if replica is None:
            return
        host = self.hosts[name]
        host.has_news = True
        if host.is_stopped(self.now_s) or host.unsent:
            host.inbox.append((kind, item))
            return
        self._guard(host, replica, self._take, kind, item)

    def _take(self, host, replica, kind, item):
        """Let a coordinator take one word in and do what follows from it."""
        steady_s = host.clock.at(self.now_s)
        if kind == 'call':
            host.desk.call(replica, steady_s, *item)
        elif kind == 'act':
            number, act = item
            if replica.leads:
                replica.operate(steady_s, act, ('customer', number))
        elif kind not in ('hear_report', 'hear_bid') or replica.leads:
            getattr(replica, kind)(steady_s, item)
        if kind != 'hear_report' and not self._is_lockstep:  # else read in a batch, before a tick
            self._poll(host, replica, steady_s)

    def _tick_replica(self, name):
        """Tick a coordinator; one that was stopped first finishes what it was at."""
        replica, host = self.replicas[name], self.hosts[name]
        if host.is_stopped(self.now_s):
            return
        steady_s = host.clock.at(self.now_s)
        self.stops.tick_coordinator(self.now_s, steady_s, name)
        if not (self._skips_ticks and replica.leads and host.skips_tick(replica.raft.last_index)):
            self._guard(host, replica, self._go_on, steady_s)

    def _go_on(self, host, replica, steady_s):
        """Send what is late, take in what waits, then tick."""
        if host.unsent or host.inbox:
            unsent, host.unsent = host.unsent, []
            for outputs in unsent:
                self._carry_out(host.name, outputs)
            inbox, host.inbox = host.inbox, []
            for number, (kind, item) in enumerate(inbox):
                self._take(host, replica, kind, item)
                if host.is_stopped(self.now_s):
                    host.inbox = inbox[number + 1:] + host.inbox
                    return
        replica.tick(steady_s)
        self._poll(host, replica, steady_s)

    def _poll(self, host, replica, steady_s):
        """Let a coordinator decide and speak; what it says waits for a slow disk."""
        outputs = replica.poll(steady_s)
        if host.wait_for_disk(self.now_s):
            host.unsent.append(outputs)
        elif outputs is not NOTHING or self.customers is not None or self.overhear is not None:
            self._carry_out(host.name, outputs)

    def _poll_only(self, host: CoordinatorHost, replica: Replica) -> None:
        """Let a coordinator decide, and hold its outputs back."""
        host.unsent.append(replica.poll(host.clock.at(self.now_s)))

    def _guard(self, host, replica, act, *args):
        """Let a program act; one that fails is dead, and unless its death was planned, judged."""
        name, started = host.name, perf_counter()
        try:
            act(host, replica, *args)
        except (Crash, PowerLost):
            self.kill_replica(name, power=True)
        except StorageError:
            self.kill_replica(name)  # whoever watches the program starts it again
        except SwarmError as error:
            self.judges.failed(name, error)
            self.kill_replica(name)
        spent_s = perf_counter() - started
        self.cpu_s['coordinators'] += spent_s
        if replica.leads:
            self.cpu_s['leader'] += spent_s

    def _carry_out(self, name, outputs):
        """Send what a coordinator says."""
        self.judges.spoke(name, outputs)
        send, now = self.network.send, self.now_s
        for message in outputs.messages:
            self.coordinator_network.send(now, name, message.to, message, True)
        lease = outputs.lease
        if lease is not None:
            lease = self.stops.restrict(name, lease, self.hosts[name].clock.at(now))
            self._send_lease(name, lease)
        if self.relays is not None:
            self.relays.from_coordinator(name, outputs, lease)
        for grant in outputs.grants:
            send(now, name, grant.robot, ('grants', grant))
        for command in outputs.commands:
            send(now, name, command.robot, ('commands', command), True)
        for status in outputs.statuses:
            send(now, name, 'client', ('status', status), True)
        if self.customers is not None and name in self.replicas:
            for number, status in self.hosts[name].desk.answers(self.replicas[name],
                                                                outputs.statuses):
                send(now, name, 'customers', ('answer', (number, status)), True)
            for request_id, done, reason in outputs.answers:
                if isinstance(request_id, tuple):
                    send(now, name, 'customers', ('told', (request_id[1], done, reason)), True)
        if outputs.call is not None:
            self._send(outputs.call.robots, name, ('call', outputs.call))
        if outputs.view is not None:
            self._send(self.robots, name, ('view', outputs.view))
        for news in outputs.news:
            self._send((*self.robots, *self.hosts), name, ('news', news))
        for request in outputs.devices:
            send(now, name, 'doors', (None, request))
        if outputs.site is not None:
            site = self.atlas.charts_of(outputs.site).now.site
            if site is not self.world.site and name == self.leader():
                self.world.change_site(site)
                self.world.change_walls(site)
                self.doors.change_site(site)
            self._send(self.robots, name, ('site', outputs.site))
        if self.overhear is not None:
            self.overhear(name, outputs)

    def _send_lease(self, name: str, lease: Lease) -> None:
        """Send each robot its part; where ticks are left out, so is a part that renews nothing."""
        last, self._last_lease = self._last_lease, lease
        known = frozenset(last.heard) if self._skips_ticks and last is not None and (
            last.term, last.open_nodes) == (lease.term, lease.open_nodes) else ()
        for pair in lease.heard:
            if pair not in known:
                self.network.send(self.now_s, name, pair[0], ('leases', Lease(
                    lease.term, lease.leader_id, lease.seq, lease.duration_s, (pair,),
                    lease.report_period_s, open_nodes=lease.open_nodes)))

    # Robots

    def _tick_robots(self, names):
        """Tick the robots whose turn it is."""
        if self._suspended:
            names = list(dict.fromkeys([*names, *self._resume_robots()]))
            for robot in self._suspended:
                robot.missed_tick |= robot.name in names
        if not names:
            return
        alive = [robot for robot in map(self.robots.__getitem__, names)
                 if robot.agent is not None and self.now_s >= robot.frozen_until_s
                 and robot not in self._suspended and not robot.skips_tick()]
        if self.seconds:
            alive += [self.seconds[name] for name in names if name in self.seconds]
        scans = repeat(None)
        if alive and self.options.scans:
            started = perf_counter()
            scans = self.world.scans([robot.index for robot in alive])
            self.cpu_s['world'] += perf_counter() - started
        ticks = list(map(self._tick_steps, alive, scans))
        may_be_late = any(robot.delays is not None for robot in alive)
        if len(ticks) == 1 or self.seconds or may_be_late and not self._is_lockstep:
            for robot, steps in zip(alive, ticks):
                self._continue_tick(robot, steps)
        else:
            if may_be_late:
                ticks = list(map(self._until_delayed, alive, ticks))
            for _ in zip_longest(*ticks):  # phase by phase, which keeps the CPU's caches warm
                pass

    def _sense(self, robot, ranges):
        """Refresh what a robot's laser says, if it works; return new odometry, None without."""
        now, offset, seen = self.now_s, robot.stamp_offset_s, None
        if ranges is not None and (now >= robot.scan_until_s or robot.scan is None):
            scan = self.world.scan_value(ranges)
            robot.scan = replace(scan, taken_s=scan.taken_s + offset) if offset else scan
        if now < robot.refuses_until_s and self.steps // _SLOTS % 3:
            return None
        if now >= robot.odometry_until_s or robot.program.odometry is None:
            seen = self.world.odometry(robot.index)
            if offset:
                seen = replace(seen, taken_s=seen.taken_s + offset)
            if robot.other_base_m and self.steps // _SLOTS % 2:
                pose, away_m = seen.pose, robot.other_base_m
                seen = replace(seen, pose=replace(
                    pose, x_m=pose.x_m + away_m * cos(pose.yaw_rad),
                    y_m=pose.y_m + away_m * sin(pose.yaw_rad)))
        return seen

    def _sight(self, robot, body):
        """Return what a robot's camera says; there are cameras only in scenarios."""
        return None

    def _continue_tick(self, robot: SimRobot, steps: Iterator[Optional[TickPoint]]) -> None:
        """Run the rest of a tick, up to a point at which the process is delayed."""
        for _ in self._until_delayed(robot, steps):
            pass

    def _until_delayed(self, robot: SimRobot,
                       steps: Iterator[Optional[TickPoint]]) -> Iterator[None]:
        """Do the same, and yield after each phase."""
        robot.suspended = None
        for point in steps:
            if point is not None and (delay_s := robot.delays(point)) > 0.0:
                robot.suspended, robot.frozen_until_s = steps, self.now_s + delay_s
                self._suspended.append(robot)
                return
            yield

    def _resume_robots(self) -> List[str]:
        """Continue the ticks whose delay is over; return the robots whose next one is overdue."""
        waiting, self._suspended, overdue = self._suspended, [], []
        for robot in waiting:
            if robot.agent is None or self.robots[robot.name] is not robot:
                continue
            if self.now_s < robot.frozen_until_s - 1e-9:
                self._suspended.append(robot)
                continue
            robot.frozen_until_s = self.now_s
            self._continue_tick(robot, robot.suspended)
            if robot.suspended is None and robot.missed_tick:
                robot.missed_tick = False
                overdue.append(robot.name)
        return overdue

    def _tick_steps(self, robot: SimRobot, ranges) -> Iterator[Optional[TickPoint]]:
        """
        Read, decide and publish as an edge node does.

        Yields each point at which a delayed process could be suspended, and None between phases.
        """
        program, came = robot.program, self._sense(robot, ranges)
        if robot.name in self._linked:
            self.relays.read(robot)
        for word in robot.hear():
            robot.agent.company.hear(changed(word, heard_s=robot.clock.at(self.now_s)))
        if robot.site is not None:
            robot.agent.charts, robot.site = self.atlas.charts_of(robot.site), None
        words, robot.asked, robot.has_told = robot.take(), None, False
        if robot.delays is not None:
            yield TickPoint.READ
        started, decided_s = perf_counter(), self.now_s
        steady_s = robot.clock.at(decided_s)
        body = program.sense(steady_s, decided_s + robot.ros_offset_s, came, words['grants'])
        inputs = Inputs(  # by position, which is faster
            steady_s, program.control_s, body, robot.scan, self._sight(robot, body),
            robot.hardware.load(), robot.hardware.battery(), words['grants'], words['leases'],
            words['commands'], words['stops'], words['view'], words['call'],
            is_hushed=program.is_hushed(steady_s))
        spent_s = perf_counter() - started
        yield None
        started = perf_counter()
        try:
            for outputs in robot.phases(inputs):
                spent_s += perf_counter() - started
                yield None
                started = perf_counter()
        except Crash:
            self.kill_robot(robot.name)
            self.judges.ticked(robot, inputs, None)
            return
        self.cpu_s['agents'] += spent_s
        self.agent_ticks += 1
        robot.outputs = outputs
        if self._skips_ticks:
            robot.note_steady(inputs, outputs, self.options.rest_skips)
        if self.seconds.get(robot.name) is robot and robot.agent.book.mode != Mode.JOINING:
            del self.seconds[robot.name]  # it was let in: a person ends one of the two
            return
        robot.has_told = not (program.is_hushed(steady_s) or outputs.by_hand)
        self._judge_tick(robot, inputs, outputs)
        yield None if robot.delays is None else TickPoint.DECIDED
        if robot.has_told:
            yield from self._publish_velocity(robot, outputs, decided_s)
        elif outputs.by_hand:
            robot.hardware.command(self.joysticks.get(robot.name, STANDSTILL))
        yield None
        self._publish_outputs(robot, outputs)
        if robot.name not in self._linked:
            self.stops.tick_robot(self.now_s, robot.name, robot.agent.latch)
        try:
            robot.agent.latch.keep(robot.journal, inputs.now_s)
        except Crash:
            self.kill_robot(robot.name)
            return
        if robot.delays is not None:
            yield TickPoint.FINISHED

    def _judge_tick(self, robot: SimRobot, inputs: Inputs, outputs: Outputs) -> None:
        """Show the checkers what a robot has just decided."""
        robot.note_free_zone(outputs.motion)
        if robot.name in self.options.path_followers:
            robot.note_plugin(outputs.motion)
        if outputs.report is not None:
            robot.report = outputs.report
            robot.reports += 1
        bodies = self.world.bodies
        if abs(bodies.v.item(robot.index)) > MOVING or abs(bodies.w.item(robot.index)) > MOVING:
            robot.still_since_s = self.now_s
        started = perf_counter()
        self.judges.ticked(robot, inputs, outputs)
        self.cpu_s['judges'] += perf_counter() - started

    def _publish_velocity(self, robot: SimRobot, outputs: Outputs,
                          stamp_s: float) -> Iterator[TickPoint]:
        """Send a robot's velocity to its base."""
        for motion in robot.program.velocities(outputs, lambda: (
                robot.clock.at(self.now_s), self.now_s + robot.ros_offset_s)):
            if robot.delays is not None:
                yield TickPoint.CHECKED
            if self.options.watchdog_from_stamp and robot.agent.uses_cmd_vel:
                self.world.command(robot.index, motion, age_s=self.now_s - stamp_s)
            else:
                robot.hardware.command(motion)
            robot.program.sent(motion)
            if robot.delays is not None:
                yield TickPoint.PUBLISHED

    def _publish_outputs(self, robot: SimRobot, outputs: Outputs) -> None:
        """Send everything but the velocity."""
        if outputs.load_request is not None:
            robot.hardware.request(outputs.load_request)
        send, name = self._send, robot.name
        if self.relays is not None:
            self.relays.from_robot(robot, outputs)
            if name in self._linked:
                return
        if outputs.report is not None:
            send(self.hosts, name, ('hear_report', outputs.report))
        if outputs.bid is not None:
            send(self.hosts, name, ('hear_bid', outputs.bid))
        if outputs.news is not None:
            send((*self.robots, *self.hosts), name, ('news', outputs.news))
        for ack in outputs.acks:
            send(self.hosts, name, ('hear_ack', ack), True)
        if outputs.state is not None and robot.program.tells(outputs.state):
            send(('peers',), name, ('peer', outputs.state))
            if outputs.state.roster:
                send(self.robots, name, ('words', outputs.state))

    def stuck(self, patience_s: float = 60.0) -> list:
        """Return the robots that have somewhere to go and have stood for long."""
        return [robot.name for robot in self.robots.values()
                if robot.report is not None and robot.report.goal >= 0
                and self.now_s - robot.still_since_s > patience_s]
