# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Simulated doors and lifts, with opening times, light curtains and faults.

A door hears requests (`types.DeviceRequest`) and tells its state (`types.DeviceState`) at once
when that changes, else several times a second. Nothing here knows the code that asks. Like real
ones, it does not begin to shut while its sensors see somebody near, and opens again if they do.
"""

from dataclasses import dataclass
import random
from typing import Dict, List, Optional, Union

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.hardware.buttons import SimButtons
from robot_swarm_orch.sim.hardware.faults import DeviceFaults, DoorDrive
from robot_swarm_orch.sim.hardware.fire_panels import SimPanels
from robot_swarm_orch.sim.hardware.lifts import Lift, Ride
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.doorways import in_cabin_m
from robot_swarm_orch.types import DeviceRequest, DeviceState, OPEN

_JAMMED = 0.5
"""How far a door opens that sticks, 0 to 1."""

_NOTICED_S = 0.1
"""After this long a robot's lease no longer names a doorway whose door begins to shut [s]."""


def seen_m(robot: RobotConfig, late_s: float = 0.0) -> float:
    """
    Return how far from a doorway a door has to see bodies, which can't stop before it [m].

    late_s: delay of messages from the door to robots.
    """
    react_s = late_s + _NOTICED_S + 2.0 * robot.tick_s + robot.react_s
    return (robot.footprint_radius_m + robot.position_error_m + robot.speed_mps * react_s
            + robot.speed_mps ** 2 / (2.0 * robot.brake_mps2))


@dataclass
class Door(DoorDrive):
    """
    One door.

    where: the nodes in its doorway (N, 2) [m]. sees_m: how far from these its sensors see a body.
    """

    where: np.ndarray
    sees_m: float

    def step(self, now_s: float, step_s: float, x_m: np.ndarray, y_m: np.ndarray) -> None:
        """Move on; x_m, y_m: where bodies truly are."""
        faults = self.faults
        goal = float(self._asked == OPEN and now_s >= faults.shuts_until_s)
        if goal < self.opened and self.opened > 0.0 and self._sees(x_m, y_m):
            goal = 1.0
        if now_s < faults.sticks_until_s:
            goal = min(goal, max(_JAMMED, self.opened if self.opened == 1.0 else 0.0))
        self._move(goal, step_s)

    def _sees(self, x_m: np.ndarray, y_m: np.ndarray) -> bool:
        """Return whether somebody is near, by the door's own sensors."""
        away = np.hypot(x_m - self.where[:, :1], y_m - self.where[:, 1:])
        return bool((away < self.sees_m).any())

    @property
    def is_open(self) -> bool:
        """Return whether all of the doorway is free."""
        return self.opened >= 1.0

    def tell(self, now_s: float) -> Optional[DeviceState]:
        """Return what the door says now, None for nothing."""
        return self._report(now_s, OPEN, False)


class Doors:
    """All doors and lifts of a site. rides: whom lifts have taken along in the last step."""

    def __init__(self, site: Site, sees_m: float):
        """Hang them, shut; sees_m: how far from the doorway their sensors see a body."""
        self._sees_m = sees_m
        self.doors: Dict[str, Door] = {}
        self.lifts: Dict[str, Lift] = {}
        self.rides: List[Ride] = []
        self.panels, self.buttons = SimPanels(), SimButtons()
        self.change_site(site)

    def change_site(self, site: Site) -> None:
        """Have the doors of another version of the site; those that stay are as they were."""
        before = self.doors
        self.panels.change(site.panels)
        self.buttons.change(site.buttons)
        self.doors = {device.name: before.get(device.name) or Door(
            device.name, device.opens_s, site.xy[sorted(device.nodes)], self._sees_m)
            for device in site.devices if not device.is_lift}
        lifts = self.lifts
        self.lifts = {device.name: lifts.get(device.name) or Lift(
            device.name, device.opens_s, {level: site.xy[node] for level, node in device.levels},
            device.rides_s, site.clearance_m - 2.0 * site.pose_error_m, self._sees_m,
            in_it_m=in_cabin_m(site.pose_error_m))
            for device in site.devices if device.is_lift}
        # A conveyor is ready a while after it was asked, and sees nobody.
        self.doors.update({one.name: before.get(one.name) or Door(
            one.name, one.opens_s, np.zeros((0, 2)), 0.0) for one in site.handovers})

    def hear(self, request: DeviceRequest) -> None:
        """Hand a request to the door or lift that it is for."""
        device = self.doors.get(request.device) or self.lifts.get(request.device)
        if device is not None:
            device.hear(request)
        self.panels.hear(request)
        self.buttons.hear(request)

    def step(self, now_s: float, step_s: float, x_m: np.ndarray,
             y_m: np.ndarray) -> List[DeviceState]:
        """Move all of them on; return what they say."""
        if not (self.doors or self.lifts or self.rides):
            return self.panels.tell() + self.buttons.tell(now_s)
        for door in self.doors.values():
            door.step(now_s, step_s, x_m, y_m)
        bodies = np.array((x_m, y_m)).T if self.lifts else np.zeros((0, 2))
        self.rides = [ride for lift in self.lifts.values()
                      for ride in lift.step(now_s, step_s, bodies)]
        return [state for device in self._all().values()
                if (state := device.tell(now_s)) is not None
                ] + self.panels.tell() + self.buttons.tell(now_s)

    def opened(self, device: str, level: str) -> float:
        """Return how far a door is open, or a lift's door at a level, 0 to 1."""
        lift, door = self.lifts.get(device), self.doors.get(device)
        return door.opened if door else lift.opened if lift and lift.at == level else 0.0

    def _all(self) -> Dict[str, Union[Door, Lift]]:
        return {**self.doors, **self.lifts}

    def mend(self) -> None:
        """End all faults."""
        for device in self._all().values():
            device.faults = DeviceFaults()

    def fail(self, rng: random.Random, now_s: float, lasts_s: float) -> str:
        """Give one of them one fault for a while; return which, for people."""
        devices = self._all()
        name = rng.choice(sorted(devices))
        fault = rng.choice(('sticks', 'silent', 'shuts'))
        setattr(devices[name].faults, f'{fault}_until_s', now_s + lasts_s)
        return f'{name} {fault} for {lasts_s:.1f} s'
