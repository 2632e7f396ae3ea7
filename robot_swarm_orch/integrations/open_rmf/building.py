# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The RMF doors and lifts of one device table: sorts RMF's messages, and gathers our requests."""

from math import inf
from typing import Dict, Iterable, List, Union

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.devices.request_repeats import REPEAT_S
from robot_swarm_orch.integrations.open_rmf.doors import Door, NO_SUPERVISOR
from robot_swarm_orch.integrations.open_rmf.lifts import Lift
from robot_swarm_orch.integrations.open_rmf.messages import (
    DoorMode, DoorRequest, DoorSession, DoorState, LiftRequest, LiftState)
from robot_swarm_orch.integrations.open_rmf.settings import RmfSettings


class Building:
    """In each cycle, the caller asks, passes on what came, sends what is due, then looks."""

    def __init__(self, settings: RmfSettings, now_s: float):
        """Know no state yet. A device's session is `<fleet>/<its name on the site>`."""
        fleet, max_age_s = settings.fleet, settings.max_age_s
        self._doors = {name: Door(name, f'{fleet}/{device}', max_age_s)
                       for device, name in settings.doors.items()}
        self._lifts = {name: Lift(name, f'{fleet}/{device}', max_age_s, settings.floor_of)
                       for device, name in settings.lifts.items()}
        self._devices: Dict[str, Union[Door, Lift]] = {
            **{device: self._doors[name] for device, name in settings.doors.items()},
            **{device: self._lifts[name] for device, name in settings.lifts.items()}}
        self._fleet, self._door_devices = fleet, tuple(settings.doors)
        self._probe_due_s = now_s if self._doors else inf
        self._heartbeat_due_s = now_s + max_age_s

    def ask(self, device: str, opening: str) -> None:
        """Note the leader's request, which holds until the next one."""
        self._devices[device].ask(opening)

    def receive_door_state(self, now_s: float, state: DoorState) -> None:
        """Take in the state of any door."""
        if state.door in self._doors:
            self._doors[state.door].latest.receive(now_s, state)

    def receive_lift_state(self, now_s: float, state: LiftState) -> None:
        """Take in the state of any lift."""
        if state.lift in self._lifts:
            self._lifts[state.lift].latest.receive(now_s, state)

    def receive_heartbeat(self, now_s: float, sessions: Iterable[DoorSession]) -> None:
        """Take in all sessions that the door supervisor has."""
        self._probe_due_s = self._heartbeat_due_s = inf
        stamps_ns = {(one.door, one.requester): one.stamp_ns for one in sessions}
        for door in self._doors.values():
            door.receive_heartbeat(now_s, stamps_ns.get((door.name, door.requester)))

    def due_door_requests(self, now_s: float, ros_ns: int) -> List[DoorRequest]:
        """Return what to send to the door supervisor now."""
        requests = [door.due_request(now_s, ros_ns) for door in self._doors.values()]
        if now_s >= self._probe_due_s:
            # Only a request makes the supervisor list the sessions that we had before a restart.
            # This one names no door, because some adapters obey requests without the supervisor.
            self._probe_due_s = now_s + REPEAT_S
            requests.append(DoorRequest('', self._fleet, ros_ns, DoorMode.CLOSED))
        return [request for request in requests if request is not None]

    def due_lift_requests(self, now_s: float) -> List[LiftRequest]:
        """Return what to send to the lift supervisor now."""
        requests = (lift.due_request(now_s) for lift in self._lifts.values())
        return [request for request in requests if request is not None]

    def look(self, now_s: float) -> Dict[str, DeviceSignal]:
        """Return the state of each device, by its name on the site."""
        signals = {device: one.signal(now_s) for device, one in self._devices.items()}
        if now_s > self._heartbeat_due_s:
            signals.update(dict.fromkeys(self._door_devices, DeviceSignal(fault=NO_SUPERVISOR)))
        return signals
