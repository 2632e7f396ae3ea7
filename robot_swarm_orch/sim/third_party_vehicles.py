# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Simulates fleets that include VDA 5050 vehicles, in virtual time.

Each of these has two halves: the virtual vehicle, which moves a body of the world and obeys nobody
but its broker, and its mind in the fleet's process. Between them a broker loses, doubles and
delays messages. A mind that dies leaves the vehicle driving, as in a hall.
"""

from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta, timezone
from typing import Any, Dict, Iterable, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.confirmations import TRIGGER
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.sim.cluster import Cluster
from robot_swarm_orch.sim.network import Network, NetworkOptions
from robot_swarm_orch.sim.vehicle_docking import VehicleDocking
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, Motion
from robot_swarm_orch.vda5050.device_ids import master_id
from robot_swarm_orch.vda5050.dialects import Address, VERSIONS
from robot_swarm_orch.vda5050.message_writer import MqttMessage
from robot_swarm_orch.vda5050.options import config_of, VehicleOptions
from robot_swarm_orch.vda5050.vehicle import Vehicle
from robot_swarm_orch.vda5050.virtual import Faults, VirtualVehicle

_START = datetime(2026, 1, 1, tzinfo=timezone.utc)
# The broker gives a vehicle up that was silent for so long [s].
_KEEP_ALIVE_S = 3.0


class Forks:
    """The payload device of a body, for a vehicle that knows nothing of the fleet's orders."""

    def __init__(self, world: World, index: int, orders: Dict[str, str]):
        """Belong to a robot of a world; orders: what the fleet's orders are called, by action."""
        self._world, self._index, self._orders = world, index, orders
        self._awaits_trigger = False

    def request(self, request: LoadRequest) -> None:
        """Start an action."""
        self._awaits_trigger = request.action_name == TRIGGER
        self._world.request_load(self._index, replace(
            request, order_id=self._orders.get(master_id(request.action_id), '')))

    def cancel(self, action_id: str) -> None:
        """Stop waiting for a trigger; any other action runs to its end."""
        if self._awaits_trigger:
            self._world.request_load(self._index, LoadRequest(action_id, LoadAction.CANCEL))

    def reading(self) -> Optional[LoadReading]:
        """Return how far it is."""
        return self._world.load(self._index)


@dataclass
class ThirdParty:
    """One such robot in the hall."""

    index: int
    address: Address
    robot: VirtualVehicle
    orders: Dict[str, str] = field(default_factory=dict)
    kept: Dict[str, MqttMessage] = field(default_factory=dict)  # what the broker retains, by topic
    heard_s: float = 0.0      # when the broker heard it last
    is_lost: bool = False     # the broker has said so

    def set_faults(self, faults: Faults) -> None:
        """Let the vehicle do wrong this from now on, and nothing else."""
        self.robot.faults = replace(faults)


class Remote:
    """What the mind of such a robot moves and reads: a Vehicle, in place of its own hardware."""

    def __init__(self, vehicle: Vehicle, orders: Dict[str, str]):
        """Speak through a vehicle."""
        self.vehicle, self._orders = vehicle, orders

    def load(self) -> Optional[LoadReading]:
        """Return what the vehicle says of its load."""
        return self.vehicle.reading()

    def battery(self) -> float:
        """Return how full it says its battery is."""
        return self.vehicle.battery

    def command(self, motion: Motion) -> None:
        """Do nothing: the vehicle was told by its driver."""

    def request(self, request: LoadRequest) -> None:
        """Ask for a load action."""
        self.vehicle.request(request)
        self._orders.setdefault(self.vehicle.handling.action_id, request.order_id)


class _VehicleAgent(RobotAgent):
    """An agent whose outputs are amended, as the host of a real vehicle does."""

    vehicle: Vehicle

    def tick(self, inputs: Inputs) -> Outputs:
        """Take one control step."""
        return self.vehicle.amend(super().tick(inputs))


class MixedCluster(Cluster):
    """A fleet of robots of ours and of such that speak VDA 5050."""

    def __init__(self, site: Site, robots: int, seed: int, *args: Any, bought: Sequence[str] = (),
                 options_of: VehicleOptions = VehicleOptions(),
                 broker: NetworkOptions = NetworkOptions(), **more: Any):
        """Set everything up; `bought` names the robots that speak VDA 5050."""
        self._names, self._options_of = frozenset(bought), options_of
        self.bought: Dict[str, ThirdParty] = {}
        self.broker = Network(seed + 2, broker)
        super().__init__(site, robots, seed, *args, **more)

    def _mind(self, name: str, index: int, config: RobotConfig,
              journal: Journal) -> Tuple[RobotAgent, object]:
        """Return the agent of a robot, and what it moves."""
        if name not in self._names:
            return super()._mind(name, index, config, journal)
        config = config_of(config, self._options_of)
        if name not in self.bought:
            self.bought[name] = self._deliver_new(name, index, config)
        here = self.bought[name]
        for letter in here.kept.values():
            self._post('fleet', name, letter)
        vehicle = Vehicle(name, here.address, self.site, config, self._options_of)
        agent = _VehicleAgent(name, self.site, config, self._rng.getrandbits(62) | 1, journal,
                              self.planner_of(name), self.peers, driver=vehicle)
        agent.vehicle = vehicle
        return agent, Remote(vehicle, here.orders)

    def _deliver_new(self, name: str, index: int, config: RobotConfig) -> ThirdParty:
        """Put a vehicle into the hall; all versions of the standard come to it."""
        address = Address('uagv', VERSIONS[index % len(VERSIONS)], 'KIT', name)
        orders: Dict[str, str] = {}
        device = VehicleDocking(self.world, index, Forks(self.world, index, orders))
        vehicle = VirtualVehicle(address, device.configured(config), self.site.name, device)
        footprint = self.site.polygon_of(name)
        if footprint is not None:  # the centered rectangle that reaches to its nearer sides
            vehicle.size_m = tuple(2.0 * min(max(axis), -min(axis))
                                   for axis in zip(*footprint.empty))
        return ThirdParty(index, address, vehicle, orders)

    def _deliver(self) -> None:
        """Hand over what arrives now, from the brokers too."""
        super()._deliver()
        for to, (name, letter) in self.broker.deliver(self.now_s):
            if to == 'vehicle':
                self.bought[name].robot.hear(letter.topic, letter.payload)
            elif self.robots[name].agent is not None:
                self.robots[name].hardware.vehicle.hear(letter.topic, letter.payload, self.now_s)

    def _tick_robots(self, names: Iterable[str]) -> None:
        """Tick the vehicles whose turn it is, then the minds, and carry what they say."""
        names = list(names)
        utc = _START + timedelta(seconds=self.now_s)
        ours = [name for name in names if name in self.bought]
        for name in ours:
            self._drive(name, self.bought[name], utc)
        super()._tick_robots(names)
        for name in ours:
            robot = self.robots[name]
            if robot.agent is not None and self.now_s >= robot.frozen_until_s:
                robot.hardware.vehicle.is_stopped = bool(robot.agent.latch.by)
                for letter in robot.hardware.vehicle.tell(self.now_s, utc):
                    self._post('vehicle', name, letter)

    def _drive(self, name: str, here: ThirdParty, utc: datetime) -> None:
        """Let a vehicle act for one tick."""
        now_s, robot = self.now_s, here.robot
        robot.battery = float(self.world.battery[here.index])
        self.world.command(here.index, robot.drive(self.world.odometry(here.index), now_s))
        for letter in robot.tell(now_s, utc):
            self._post('fleet', name, letter)
        if not robot.faults.is_offline:
            here.heard_s, here.is_lost = now_s, False
        elif not here.is_lost and now_s - here.heard_s >= _KEEP_ALIVE_S:
            here.is_lost = True
            self._post('fleet', name, robot.last_will(utc))

    def _post(self, to: str, name: str, letter: MqttMessage) -> None:
        """Hand a message to the broker."""
        if letter.retain:
            self.bought[name].kept[letter.topic] = letter
        self.broker.send(self.now_s, name, to, (name, letter), letter.qos > 0)

    def _sense(self, robot: Any, ranges: Any) -> Any:
        """Return new odometry; a vehicle has its own scanner."""
        if robot.name in self.bought:
            return robot.hardware.vehicle.odometry()
        return super()._sense(robot, ranges)
