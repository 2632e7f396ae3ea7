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
from functools import lru_cache
from math import pi, sqrt
from typing import Any, Dict, Iterable, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.confirmations import TRIGGER
from robot_swarm_orch.domain.kinematics import stoppable_speed_mps
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.integrations.vda5050.device_ids import master_id
from robot_swarm_orch.integrations.vda5050.dialects import Address, Dialect, VERSIONS
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import config_of, VehicleOptions
from robot_swarm_orch.integrations.vda5050.pause import Pause
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle
from robot_swarm_orch.integrations.vda5050.virtual import Faults, VirtualVehicle
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.cluster import Cluster
from robot_swarm_orch.sim.hardware.obstacles import Obstacle, seen_from
from robot_swarm_orch.sim.network import Network, NetworkOptions
from robot_swarm_orch.sim.vehicle_docking import VehicleDocking
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, Motion, Odometry, Pose

_START = datetime(2026, 1, 1, tzinfo=timezone.utc)
# The broker gives a vehicle up that was silent for so long [s].
_KEEP_ALIVE_S = 3.0
_MOVED_M = 1.0  # a body that gets further in one tick was moved by a person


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
    maps: VehicleMaps
    orders: Dict[str, str] = field(default_factory=dict)
    kept: Dict[str, MqttMessage] = field(default_factory=dict)  # what the broker retains, by topic
    heard_s: float = 0.0      # when the broker heard it last
    is_lost: bool = False     # the broker has said so
    at: Optional[complex] = None  # its true position in the last tick [m]
    carried: complex = 0j     # how far lifts have taken it since it was last localized [m]
    is_paused_by_fleet: Optional[bool] = None  # what the adapter keeps across its restarts

    def set_faults(self, faults: Faults) -> None:
        """Let the vehicle do wrong this from now on, and nothing else."""
        self.robot.faults = replace(faults)

    def localize(self, world: World) -> Odometry:
        """
        Return where the vehicle believes it is, on its own map.

        It notices a lift ride only when it is given its new position. A person who sets it down
        elsewhere switches it on there.
        """
        robot, body = self.robot, world.odometry(self.index)
        self.maps.follow(world.site)
        before, self.at = self.at, complex(body.pose.x_m, body.pose.y_m)
        if before is None or abs(self.at - before) > _MOVED_M:
            node, self.carried = world.site.node_near(self.at.real, self.at.imag), 0j
            if self.maps.has_level_of(world.site, node):
                robot.map_id = self.maps.at(world.site, node).map_id
            if before is not None:
                robot.reboot()
        if robot.moved_to is not None:
            robot.moved_to, self.carried = None, 0j
        believed = self.at - self.carried
        return replace(body, pose=self.maps.by_id[robot.map_id].transform.to_vehicle(
            replace(body.pose, x_m=believed.real, y_m=believed.imag)))

    def show_obstacles(self, world: World) -> None:
        """Give the vehicle what its scanner sees, to plan within a corridor."""
        to_vehicle = self.maps.by_id[self.robot.map_id].transform.to_vehicle
        poses = [(to_vehicle(Pose(thing.x_m, thing.y_m, 0.0)), reach_m)
                 for thing, reach_m in self._scanned(world)]
        self.robot.swerve.obstacles = [(pose.x_m, pose.y_m, reach_m) for pose, reach_m in poses]

    def _scanned(self, world: World) -> List[Tuple[Obstacle, float]]:
        """Return the visible obstacles, each with the distance between centers to keep [m]."""
        gap_m = world.radii_m[self.index] + self.robot.config.scan_margin_m
        return [(thing, gap_m + thing.radius_m) for thing in world.obstacles
                if thing.is_there(world.time_s)
                and not (thing.is_low or thing.is_hidden_from_lidar)]

    def protect(self, world: World, motion: Motion) -> Motion:
        """Return a motion that is slow enough to stop before what its safety scanner sees."""
        config, pose = self.robot.config, world.odometry(self.index).pose
        leading = replace(pose, yaw_rad=pose.yaw_rad + pi * (motion.speed_mps < 0.0))
        most_mps = config.speed_mps
        for thing, reach_m in self._scanned(world):
            ahead_m, left_m = seen_from(leading, thing)
            if ahead_m > 0.0 and abs(left_m) < reach_m:
                most_mps = min(most_mps, stoppable_speed_mps(
                    ahead_m - sqrt(reach_m ** 2 - left_m ** 2), config.react_s,
                    world.brakes.now_mps2.item(self.index)))
        self.robot.field_violation = bool(motion.speed_mps) and most_mps < STILL_MPS
        return replace(motion, speed_mps=max(-most_mps, min(most_mps, motion.speed_mps)))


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
    """An agent that is run as the host of a real vehicle runs it."""

    vehicle: Vehicle

    def tick(self, inputs: Inputs) -> Outputs:
        """Take one control step."""
        vehicle = self.vehicle
        outputs = super().tick(replace(inputs, manual=vehicle.is_by_hand,
                                       tools=vehicle.ears.sheet.tools))
        vehicle.follow(self)
        return vehicle.amend(outputs)


def maps_of(versions: Sequence[Site]) -> Tuple[MapSettings, ...]:
    """Return a map for each level; those that the first version of a site lacks are planned."""
    first, present = versions[0], set(versions[0].levels.values())
    lifted = [site for site in versions if site.levels]
    if lifted and not present:  # the level that the site's nodes will be on; numbers are kept
        present = {next((lifted[0].levels[node] for node in first.points
                         if node in lifted[0].levels), min(lifted[0].levels.values()))}
    levels = {level for site in lifted for level in site.levels.values()}
    return tuple(MapSettings(level=level, planned=level not in present)
                 for level in sorted(levels))


class MixedCluster(Cluster):
    """A fleet of robots of ours and of such that speak VDA 5050."""

    def __init__(self, site: Site, robots: int, seed: int, *args: Any, bought: Sequence[str] = (),
                 options_of: Optional[VehicleOptions] = None,
                 broker: NetworkOptions = NetworkOptions(), with_corridors: Sequence[str] = (),
                 **more: Any):
        """Set everything up; bought: the VDA 5050 vehicles, by default with a map per level."""
        self._names, self._with_corridors = frozenset(bought), frozenset(with_corridors)
        self._options_of = options_of or VehicleOptions(maps=maps_of([site]))
        self._limited_planner = lru_cache(None)(Planner)
        self.bought: Dict[str, ThirdParty] = {}
        self.broker = Network(seed + 2, broker)
        super().__init__(site, robots, seed, *args, **more)

    def _uses_relays(self, robot: str) -> bool:
        """Return False for a vehicle, whose agent runs on the wired network."""
        return robot not in self._names and super()._uses_relays(robot)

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
        vehicle = Vehicle(name, here.address, self.site, config, self._options_of,
                          self._limited_planner)
        vehicle.pause = Pause(here.is_paused_by_fleet)
        agent = _VehicleAgent(name, self.site, config, self._rng.getrandbits(62) | 1, journal,
                              self.planner_of(name), self.peers, driver=vehicle)
        agent.vehicle = vehicle
        return agent, Remote(vehicle, here.orders)

    def _deliver_new(self, name: str, index: int, config: RobotConfig) -> ThirdParty:
        """Put a vehicle into the hall; all versions of the standard come to it."""
        swerves = name in self._with_corridors
        versions = [one for one in VERSIONS if not swerves or Dialect(one)['corridor']]
        address = Address('uagv', versions[index % len(versions)], 'KIT', name)
        orders: Dict[str, str] = {}
        device = VehicleDocking(self.world, index, Forks(self.world, index, orders))
        maps = VehicleMaps(self.site, self._options_of, config.position_error_m)
        vehicle = VirtualVehicle(address, config, next(iter(maps.by_id)), device)
        vehicle.swerves = swerves
        vehicle.fit(self.site, name)
        return ThirdParty(index, address, vehicle, maps, orders)

    def _move_world(self) -> None:
        """Move the world on, and note which vehicles lifts have taken along."""
        super()._move_world()
        for index, *way_m in self.doors.rides:
            here = self.bought.get(self.world.robots[index])
            if here is not None and here.at is not None:
                here.at += complex(*way_m)
                here.carried += complex(*way_m)

    def _deliver(self) -> None:
        """Hand over what arrives now, from the brokers too."""
        super()._deliver()
        for to, (name, letter) in self.broker.deliver(self.now_s) if self.bought else ():
            if to == 'vehicle':
                self.bought[name].robot.hear(letter.topic, letter.payload)
            elif self.robots[name].agent is not None:
                self.robots[name].hardware.vehicle.hear(letter.topic, letter.payload, self.now_s)

    def _tick_robots(self, names: Iterable[str]) -> None:
        """Tick the vehicles whose turn it is, then the minds, and carry what they say."""
        names = list(names)
        if not self.bought:
            super()._tick_robots(names)
            return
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
                self.bought[name].is_paused_by_fleet = robot.hardware.vehicle.pause.is_ours

    def _drive(self, name: str, here: ThirdParty, utc: datetime) -> None:
        """Let a vehicle act for one tick."""
        now_s, robot = self.now_s, here.robot
        robot.battery = float(self.world.battery[here.index])
        agent = self.robots[name].agent
        is_by_hand = name in self.joysticks and agent is not None and agent.is_by_hand
        if is_by_hand and not robot.is_idle:
            robot.cancel({})  # as the standard has it when a person takes over
        robot.mode = 'MANUAL' if is_by_hand else 'AUTOMATIC'
        if robot.swerves and self.options.scans:
            here.show_obstacles(self.world)
        robot.brake_at(self.world.brakes.now_mps2.item(here.index))
        motion = robot.drive(here.localize(self.world), now_s)
        if self.options.scans and (self.world.obstacles or robot.field_violation):
            motion = here.protect(self.world, motion)
        self.world.command(here.index, self.joysticks[name] if is_by_hand else motion)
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
