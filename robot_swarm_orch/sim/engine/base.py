# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The state that all parts of a simulated fleet share: time, world, networks and processes."""

from functools import partial
from random import Random
from typing import Any, Callable, Dict, Iterable, List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.config import check_fleet, RobotConfig
from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.ports import Outputs as RobotOutputs
from robot_swarm_orch.edge.site_versions import SiteVersion, SiteVersions
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerSet
from robot_swarm_orch.sim.engine.options import COARSEST_STEP_S, FleetOptions, STEP_S
from robot_swarm_orch.sim.hardware.doors import Doors, seen_m
from robot_swarm_orch.sim.hardware.lidars import Lidar
from robot_swarm_orch.sim.network import Network
from robot_swarm_orch.sim.processes import CoordinatorHost
from robot_swarm_orch.sim.relays import Relays
from robot_swarm_orch.sim.signed_network import Authentication, SignedNetwork
from robot_swarm_orch.sim.stop_topics import StopTopics
from robot_swarm_orch.sim.third_party_vehicles import ThirdParty
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Motion, Order

Placement = Sequence[Tuple[str, int]]
"""Each robot with the node on which it starts."""


class FleetBase:
    """
    Observers add functions to three lists.

    `listeners` get the outputs of each coordinator, `robot_listeners` those of each robot, and
    `timing_listeners` the name and duration [s] of each piece of work that a coordinator times.
    """

    # `SimFleet` adds these.
    lidars: Mapping[str, Sequence[Lidar]]
    bought: Mapping[str, ThirdParty]

    def __init__(self, site: Site, seed: int, options: FleetOptions, placement: Placement,
                 planner: Optional[Planner]):
        """Build the world and the networks; no process runs yet."""
        configs = (options.robot, *options.own.values())
        for config in configs:
            check_fleet(config, options.coordinator)
        self.site, self.seed, self.options, self.placement = site, seed, options, placement
        self.rng = Random(seed)

        self.now_s = 0.0
        self.interrupted_s = 0.0  # when a fault that had waited for its moment last held
        self.steps, self.stride = 0, round(options.step_s / STEP_S)  # both count fine steps
        self.is_lockstep = options.step_s == COARSEST_STEP_S

        self.world = World(site, placement, options.robot, seed, options.world,
                           configs=options.own, pallets=options.pallets)
        round_trip_s = 2.0 * (options.network.delay_s_min + 3.0 * options.network.delay_s_mean)
        self.doors = Doors(site, max(seen_m(config, round_trip_s) for config in configs))
        self.joysticks: Dict[str, Motion] = {}  # what a person commands in manual mode

        self.authentication = (Authentication(self.world.robots, options.coordinator.voters)
                               if options.signed else None)
        network: Callable[..., Network] = (
            partial(SignedNetwork, self.authentication) if self.authentication else Network)
        self.network = network(seed, options.network)
        self.coordinator_network = network(
            seed + 1, options.coordinator_network or options.network)
        self.relays: Optional[Relays] = None
        # Robots behind relays have a table of neighbors each. All others share `peers`.
        self.relayed_peers = {name: PeerTable() for name in self.world.robots
                              if options.relays and name not in options.vehicles.names}
        self.peers = PeerTable(options.robot.peer_forget_s)
        self.wired_robots = tuple(name for name in self.world.robots
                                  if name not in self.relayed_peers)
        self.network.unplugged = frozenset(self.relayed_peers)
        self.stops = StopTopics(self.network, self.world.robots)

        self.planner = planner or Planner(site, options.robot)
        self._planners = {options.robot: self.planner}
        self.atlas = SiteVersions(SiteVersion(site, self.planner),
                                  lambda version: Planner(version, options.robot))

        self.hosts: Dict[str, CoordinatorHost] = {}
        self.replicas: Dict[str, Replica] = {}  # of the hosts whose process runs
        self.robots: Dict[str, Any] = {}        # `sim/processes.py: SimRobot`
        self.seconds: Dict[str, Any] = {}       # second processes with a robot's name and base
        self.client: Optional[Client] = None
        self.submitted: List[Order] = []        # the scripted orders so far
        self.names_groups = False               # messages carry a group id, as on the wire
        self.customers: Any = None              # takes the answers to calls, if anybody calls

        self.judges = CheckerSet(self)
        self.listeners: List[Callable[[str, Outputs], object]] = []
        self.robot_listeners: List[Callable[[str, RobotOutputs], object]] = []
        self.timing_listeners: List[Callable[[str, float], object]] = []
        self.decision_clock = options.decision_clock
        self.measured_s: Dict[str, float] = {}  # the sums of what coordinators time
        self.cpu_s = dict.fromkeys(('agents', 'coordinators', 'world', 'judges', 'leader'), 0.0)
        self.agent_ticks = 0

    @property
    def skips_ticks(self) -> bool:
        """Return whether processes leave out ticks that bring nothing new (`steady_ticks.py`)."""
        return self.is_lockstep and not (self.network.options.loss_ratio or self.relayed_peers)

    def leader(self) -> Optional[str]:
        """Return the coordinator that leads; of two that think so, the one with the later term."""
        leading = [(replica.raft.term, name) for name, replica in self.replicas.items()
                   if replica.leads]
        return max(leading)[1] if leading else None

    def due_robots(self) -> List[str]:
        """Return the robots that tick in this step."""
        raise NotImplementedError

    def config_of(self, robot: str) -> RobotConfig:
        """Return the settings of a robot."""
        return self.options.own.get(robot, self.options.robot)

    def planner_of(self, robot: str) -> Planner:
        """Return the planner of a robot; robots with equal settings share one."""
        config = self.config_of(robot)
        if config not in self._planners:
            self._planners[config] = Planner(self.site, config)
        return self._planners[config]

    def peers_of(self, robot: str) -> PeerTable:
        """Return a robot's table of neighbors."""
        return self.relayed_peers.get(robot, self.peers)

    def draw_drift(self) -> float:
        """Return the share by which the next clock runs fast."""
        most = self.options.drift_ratio
        return self.rng.uniform(-most, most) if most else 0.0

    def broadcast(self, receivers: Iterable[str], sender: str, message: object,
                  reliable: bool = False) -> None:
        """Send a message to each of some endpoints, except the sender."""
        for name in receivers:
            if name != sender:
                self.network.send(self.now_s, sender, name, message, reliable)
