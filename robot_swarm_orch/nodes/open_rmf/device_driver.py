# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The device driver for doors and lifts that are on Open-RMF's topics."""

import time
from typing import Callable, Dict

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.integrations.open_rmf.building import Building
from robot_swarm_orch.integrations.open_rmf.settings import RmfSettings
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.open_rmf import wire
from robot_swarm_orch.nodes.process.lifecycle import Host


class RmfDriver:
    """A `Driver` that talks to RMF's door and lift supervisors."""

    def __init__(self, host: Host, settings: RmfSettings,
                 clock: Callable[[], float] = time.monotonic):
        """Open the topics that the table's devices need. clock: steady [s]."""
        self._settings, self._clock, self._ros_ns = settings, clock, host.ros_ns
        self._building = Building(settings, clock())
        endpoints, node = host.endpoints, host.open_io()
        if settings.doors:
            self._door_states = endpoints.inbox(node, topics.RMF_DOOR_STATES)
            self._heartbeats = endpoints.inbox(node, topics.RMF_DOOR_HEARTBEAT)
            self._door_requests = endpoints.outlet(node, topics.RMF_DOOR_REQUESTS)
        if settings.lifts:
            self._lift_states = endpoints.inbox(node, topics.RMF_LIFT_STATES)
        # A supervisor that starts gets what each publisher has kept. With one for each lift, that
        # is every lift's last request, and none that would send a cabin to an earlier floor.
        self._lift_requests = {lift: endpoints.outlet(node, topics.RMF_LIFT_REQUESTS)
                               for lift in settings.lifts.values()}

    def ask(self, door: str, opening: str) -> None:
        """Note a request, which `look` sends."""
        self._building.ask(door, opening)

    def look(self) -> Dict[str, DeviceSignal]:
        """Exchange messages with RMF, and return the state of each device."""
        now_s = self._clock()
        if self._settings.doors:
            self._exchange_with_doors(now_s)
        if self._settings.lifts:
            self._exchange_with_lifts(now_s)
        return self._building.look(now_s)

    def close(self) -> None:
        """Keep all sessions, because a robot may be in a doorway or cabin."""

    def _exchange_with_doors(self, now_s: float) -> None:
        building = self._building
        for msg in self._door_states.all():
            building.receive_door_state(now_s, wire.read_door_state(msg))
        if (msg := self._heartbeats.newest()) is not None:
            building.receive_heartbeat(now_s, wire.read_heartbeat(msg))
        for request in building.due_door_requests(now_s, self._ros_ns()):
            self._door_requests.send(wire.write_door_request(request))

    def _exchange_with_lifts(self, now_s: float) -> None:
        building = self._building
        for msg in self._lift_states.all():
            building.receive_lift_state(now_s, wire.read_lift_state(msg))
        for request in building.due_lift_requests(now_s):
            self._lift_requests[request.lift].send(
                wire.write_lift_request(request, self._ros_ns()))
