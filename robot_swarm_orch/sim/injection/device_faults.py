# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Doors, lifts, chargers, docks and lidars that fail."""

from math import inf
from typing import List

from robot_swarm_orch.sim.hardware.lidars import LidarFault
from robot_swarm_orch.sim.injection.injector import Injector
from robot_swarm_orch.sim.injection.kinds import targeted, Targets
from robot_swarm_orch.util.sections import Section


def _devices(targets: Targets) -> List[str]:
    site = targets.site
    return [*(one.name for one in site.devices), *(one.name for one in site.handovers),
            *site.chargers, *site.docks]


@targeted('repair', 'Device, charger, or place with `docking`', _devices,
          lambda event, action, targets: event.name(action, _devices(targets),
                                                    'device or charger'))
def fail(injector: Injector, target: str, begins: bool) -> None:
    """Let a door, lift, conveyor or dispenser stick, docking fail, or a charger give no power."""
    fleet, world = injector.fleet, injector.fleet.world
    device = fleet.doors.doors.get(target) or fleet.doors.lifts.get(target)
    if device is not None:
        device.faults.sticks_until_s = inf if begins else -inf
    elif target in fleet.site.docks:
        world.docking_faults[target] = 'dock' if begins else ''
    elif target in world.site.chargers:  # else a site change has removed it
        world.set_charger_power(world.site.places[target].node, not begins)


def _lidars(targets: Targets) -> List[str]:
    return [*targets.lidars, *(f'{robot} {setup.position}'
                               for robot, setups in targets.lidars.items() for setup in setups)]


def _read_lidar(event: Section, action: str, targets: Targets) -> str:
    target = ' '.join(event.text(action).split())
    robot, _, position = target.partition(' ')
    event.known(robot, targets.lidars, 'robot with `lidars`')
    if position:
        event.known(position, [one.position for one in targets.lidars[robot]], 'lidar position')
    return target


_lidar_fault = targeted('repair_lidar', 'Robot with `lidars`, or one of them: `r001 rear`',
                        _lidars, _read_lidar)


def _switch_lidars(injector: Injector, target: str, fault: LidarFault, begins: bool) -> None:
    robot, *positions = target.split()
    for lidar in injector.fleet.lidars[robot]:
        if not positions or lidar.setup.position in positions:
            lidar.fault = fault if begins else None


@_lidar_fault
def cover_lidar(injector: Injector, target: str, begins: bool) -> None:
    """Cover it."""
    _switch_lidars(injector, target, LidarFault.COVERED, begins)


@_lidar_fault
def freeze_lidar(injector: Injector, target: str, begins: bool) -> None:
    """Let it repeat its last scan."""
    _switch_lidars(injector, target, LidarFault.FROZEN, begins)


@_lidar_fault
def unplug_lidar(injector: Injector, target: str, begins: bool) -> None:
    """Let it send nothing."""
    _switch_lidars(injector, target, LidarFault.UNPLUGGED, begins)
