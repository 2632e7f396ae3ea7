# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs the VDA 5050 vehicles of a simulated fleet, their adapters, and the broker between them.

The broker loses, repeats and delays messages. A vehicle drives on when its adapter dies.
"""

from datetime import datetime, timedelta, timezone
from functools import lru_cache, partial
from typing import Callable, Dict, List, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.integrations.vda5050.dialects import Address, Dialect, VERSIONS
from robot_swarm_orch.integrations.vda5050.liberties.strict_vehicle import StrictVehicle
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import config_of, VehicleOptions
from robot_swarm_orch.integrations.vda5050.pause import Pause
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle
from robot_swarm_orch.integrations.vda5050.virtual import VirtualVehicle
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.network import Network
from robot_swarm_orch.sim.third_party_vehicles import (
    AdapterAgent, Forks, maps_of, Remote, ThirdParty)
from robot_swarm_orch.sim.vehicle_docking import VehicleDocking
from robot_swarm_orch.sim.vehicle_integration import options_for

_START = datetime(2026, 1, 1, tzinfo=timezone.utc)
_KEEP_ALIVE_S = 3.0  # the broker then sends the last will of a silent vehicle
_VEHICLE, _ADAPTER = 'vehicle', 'fleet'


class Vehicles:
    """
    `by_name` has the vehicles whose adapter has started at least once.

    `listeners` get each message as it is published, with the name of its vehicle.
    """

    def __init__(self, fleet: FleetBase):
        """Start the broker."""
        self._fleet, self._setup = fleet, fleet.options.vehicles
        self._options = self._setup.options or VehicleOptions(maps=maps_of([fleet.site]))
        self._planner = lru_cache(None)(Planner)
        self.by_name: Dict[str, ThirdParty] = {}
        self.listeners: List[Callable[[str, MqttMessage], object]] = []
        self.broker = Network(fleet.seed + 2, self._setup.broker)

    def start_adapter(self, name: str, index: int, config: RobotConfig, boot_id: int,
                      journal: Journal) -> Tuple[RobotAgent, object]:
        """Return the agent of a vehicle, and what it has in the place of hardware."""
        fleet, config = self._fleet, config_of(config, self._options)
        if name not in self.by_name:
            self.by_name[name] = self._build(name, index, config)
        here = self.by_name[name]
        for message in here.kept.values():
            self._publish(_ADAPTER, name, message)
        options = options_for(self._setup.liberties.get(name), self._options)
        vehicle = Vehicle(name, here.address, fleet.site, config, options, self._planner)
        vehicle.pause = Pause(here.is_paused_by_fleet)
        agent = AdapterAgent(name, fleet.site, config, boot_id, journal, fleet.planner_of(name),
                             fleet.peers, driver=vehicle)
        agent.vehicle = vehicle
        return agent, Remote(vehicle, here.orders)

    def _build(self, name: str, index: int, config: RobotConfig) -> ThirdParty:
        """Return a new vehicle; unless its liberties name one, the versions take turns."""
        site, world = self._fleet.site, self._fleet.world
        swerves = name in self._setup.with_corridors
        versions = [one for one in VERSIONS if not swerves or Dialect(one)['corridor']]
        address = Address('uagv', versions[index % len(versions)], 'KIT', name)
        orders: Dict[str, str] = {}
        device = VehicleDocking(world, index, Forks(world, index, orders))
        maps = VehicleMaps(site, self._options, config.position_error_m)
        map_id, liberties = next(iter(maps.by_id)), self._setup.liberties.get(name)
        vehicle = (VirtualVehicle(address, config, map_id, device) if liberties is None
                   else StrictVehicle(address, config, map_id, liberties, device))
        vehicle.swerves = swerves
        vehicle.fit(site, name)
        here = ThirdParty(index, vehicle.address, vehicle, maps, orders)
        if isinstance(vehicle, StrictVehicle):
            vehicle.has_lane = lambda start, end: here.has_lane(world.site, start, end)
            vehicle.abort_transfer = partial(world.interrupt_transfer, index)
            if world.pallets is not None and vehicle.liberties.failure_report == 'silent':
                world.pallets.silent.add(name)
        return here

    def note_lift_rides(self) -> None:
        """Note how far lifts have just carried vehicles, which these do not notice."""
        for index, *way_m in self._fleet.doors.rides:
            here = self.by_name.get(self._fleet.world.robots[index])
            if here is not None and here.at is not None:
                here.at += complex(*way_m)
                here.carried += complex(*way_m)

    def deliver_due(self) -> None:
        """Hand over the MQTT messages that arrive now."""
        fleet = self._fleet
        for receiver, (name, message) in self.broker.deliver(fleet.now_s):
            if receiver == _VEHICLE:
                self.by_name[name].robot.hear(message.topic, message.payload)
            elif fleet.robots[name].agent is not None:
                fleet.robots[name].hardware.vehicle.hear(message.topic, message.payload,
                                                         fleet.now_s)

    def drive(self, due: List[str]) -> None:
        """Tick the vehicles among some robots, before their adapters."""
        for name in filter(self.by_name.__contains__, due):
            self._move(name, self.by_name[name])
            self._report(name, self.by_name[name])

    def publish_orders(self, due: List[str]) -> None:
        """Send what the adapters of these robots have just decided."""
        fleet = self._fleet
        for name in filter(self.by_name.__contains__, due):
            robot = fleet.robots[name]
            if robot.agent is None or fleet.now_s < robot.frozen_until_s:
                continue
            adapter = robot.hardware.vehicle
            adapter.is_stopped = bool(robot.agent.latch.by)
            for message in adapter.tell(fleet.now_s, self._utc()):
                self._publish(_VEHICLE, name, message)
            self.by_name[name].is_paused_by_fleet = adapter.pause.is_ours

    def _move(self, name: str, here: ThirdParty) -> None:
        fleet, world, vehicle = self._fleet, self._fleet.world, here.robot
        vehicle.battery = float(world.battery[here.index])
        agent = fleet.robots[name].agent
        is_by_hand = name in fleet.joysticks and agent is not None and agent.is_by_hand
        vehicle.set_mode('MANUAL' if is_by_hand else here.mode)
        if vehicle.swerves and fleet.options.scans:
            here.show_obstacles(world)
        vehicle.brake_at(world.brakes.now_mps2.item(here.index))
        motion = vehicle.drive(here.localize(world), fleet.now_s)
        if fleet.options.scans and (world.obstacles or vehicle.field_violation):
            motion = here.protect(world, motion)
        world.command(here.index, fleet.joysticks[name] if is_by_hand else motion)

    def _report(self, name: str, here: ThirdParty) -> None:
        now_s, vehicle = self._fleet.now_s, here.robot
        for message in vehicle.tell(now_s, self._utc()):
            self._publish(_ADAPTER, name, message)
        if not vehicle.faults.is_offline:
            here.heard_s, here.is_lost = now_s, False
        elif not here.is_lost and now_s - here.heard_s >= _KEEP_ALIVE_S:
            here.is_lost = True
            self._publish(_ADAPTER, name, vehicle.last_will(self._utc()))

    def _publish(self, receiver: str, name: str, message: MqttMessage) -> None:
        for listener in self.listeners:
            listener(name, message)
        if message.retain:
            self.by_name[name].kept[message.topic] = message
        self.broker.send(self._fleet.now_s, name, receiver, (name, message), message.qos > 0)

    def _utc(self) -> datetime:
        return _START + timedelta(seconds=self._fleet.now_s)
