# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The two halves of a simulated VDA 5050 vehicle; `engine/vehicles.py` runs them.

The virtual vehicle moves a body of the world, and obeys only its broker. Its agent runs in the
fleet's adapter.
"""

from dataclasses import dataclass, field, replace
from math import dist, pi, sqrt
from typing import Dict, List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.confirmations import TRIGGER
from robot_swarm_orch.domain.kinematics import stoppable_speed_mps
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.integrations.vda5050.device_ids import master_id
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.liberties.admission import Point
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle
from robot_swarm_orch.integrations.vda5050.virtual import Faults, VirtualVehicle
from robot_swarm_orch.sim.hardware.obstacles import Obstacle, seen_from
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import Place, Site
from robot_swarm_orch.types import (
    LoadAction, LoadReading, LoadRequest, Motion, Odometry, Pose, STANDSTILL)

_ON_NODE_M = 0.01
_MOVED_M = 1.0  # a body that gets further in one tick was moved by a person


class Forks:
    """The payload device of a body, for a vehicle that knows nothing of the fleet's orders."""

    def __init__(self, world: World, index: int, orders: Dict[str, str]):
        """Belong to a robot of a world; orders: what the fleet's orders are called, by action."""
        self._world, self._index, self._orders = world, index, orders
        self._awaits_trigger = False

    def request(self, request: LoadRequest) -> None:
        """Start an action; a pick or drop that names no station is at the nearest place."""
        world, index = self._world, self._index
        if request.action in (LoadAction.PICK, LoadAction.DROP) and not request.place:
            place = _meant(world.site.places_at(world.site.node_near(
                world.x[index], world.y[index])), dict(request.parameters))
            request = replace(request, place=place.name if place else '')
        self._awaits_trigger = request.action_name == TRIGGER
        world.request_load(index, replace(
            request, order_id=self._orders.get(master_id(request.action_id), '')))

    def cancel(self, action_id: str) -> None:
        """Stop waiting for a trigger; any other action runs to its end."""
        if self._awaits_trigger:
            self._world.request_load(self._index, LoadRequest(action_id, LoadAction.CANCEL))

    def reading(self) -> Optional[LoadReading]:
        """Return how far it is."""
        return self._world.load(self._index)


def _meant(places: Sequence[Place], told: Mapping[str, object]) -> Optional[Place]:
    """Return the one of a node's places that has the given height and side, else the first."""
    return min(places, default=None, key=lambda place: (
        place.side not in (None, told.get('side'))
        or place.height_m not in (None, told.get('height', 0.0))))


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
    mode: str = 'AUTOMATIC'   # what its mode switch is set to

    def set_faults(self, faults: Faults) -> None:
        """Let the vehicle do wrong this from now on, and nothing else."""
        self.robot.set_faults(faults)

    def has_lane(self, site: Site, start: Optional[Point], end: Point) -> bool:
        """Return whether a lane links two points of its map; from None: whether `end` is one."""
        to_site = self.maps.by_id[self.robot.map_id].transform.to_site
        nodes = []
        for point in (start or end, end):
            pose = to_site(Pose(*point, 0.0))
            nodes.append(site.node_near(pose.x_m, pose.y_m))
            if dist(site.xy[nodes[-1]], (pose.x_m, pose.y_m)) > _ON_NODE_M:
                return False
        return nodes[0] == nodes[1] or site.is_edge(*nodes)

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
        if self.robot.field_violation:  # a protective stop ends steering too
            return STANDSTILL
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


class AdapterAgent(RobotAgent):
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
