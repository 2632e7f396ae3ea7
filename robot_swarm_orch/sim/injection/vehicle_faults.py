# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The quirks and faults of VDA 5050 vehicles. Quirks stay when all faults end."""

from random import Random
from typing import Any, Dict

from robot_swarm_orch.integrations.vda5050.pause import Owner
from robot_swarm_orch.integrations.vda5050.virtual import Faults, QUIRKS
from robot_swarm_orch.sim.injection.injector import Fault, Injector, one_of
from robot_swarm_orch.sim.injection.kinds import drawn

_IMPAIRMENTS: Dict[str, Any] = {
    'fatal_error': 'driveFault', 'emergency_pressed': True, 'refuses': 'noRouteError',
    'is_offline': True, 'is_deaf': True, 'ignores_cancel': True, 'late_s': 1.5,
    'malformed_every': 2}
_RESUME_STEPS = 100


class _Conditions:
    """The quirks of each vehicle, and the fault that impairs it now."""

    def __init__(self, injector: Injector):
        self._injector, self._fleet = injector, injector.fleet
        self.quirks: Dict[str, Dict[str, Any]] = {name: {} for name in self._fleet.bought}
        self.impaired_by: Dict[str, Fault] = {}
        injector.at_healing.append(self._repair_all)
        injector.each_step.append(self._resume_by_hand)

    def apply(self, name: str, **impairment: Any) -> None:
        self._fleet.bought[name].set_faults(Faults(**self.quirks[name], **impairment))

    def _repair_all(self) -> None:
        for name in self.quirks:
            self.apply(name)

    def _resume_by_hand(self) -> None:
        """Do what `swarm why` asks for when a restarted adapter cannot tell whose a pause is."""
        fleet = self._fleet
        if not self._injector.healed or fleet.steps % _RESUME_STEPS:
            return
        for name, vehicle in fleet.bought.items():
            adapter = fleet.robots[name].hardware.vehicle
            if vehicle.robot.paused and adapter.pause.owner == Owner.UNKNOWN:
                vehicle.robot.paused = False
                self._injector.note(f'vehicle {name} is resumed by an operator')


@drawn(is_mixed=False)
def vehicle_quirks(injector: Injector, fault: Fault, rng: Random) -> str:
    """Give each vehicle, for good, some of the liberties that VDA 5050 allows."""
    conditions = injector.part(_Conditions)
    for name in conditions.quirks:
        conditions.quirks[name] = {quirk: True for quirk in QUIRKS if rng.random() < 0.5}
        conditions.apply(name)
    return '; '.join(f'vehicle {name} has {", ".join(quirks) or "no quirks"}'
                     for name, quirks in conditions.quirks.items())


@drawn(lasts='cut_s', is_mixed=False)
def impair_vehicle(injector: Injector, fault: Fault, rng: Random) -> str:
    """Let a vehicle report an error, reject orders, go offline, or send late or bad states."""
    conditions = injector.part(_Conditions)
    name, what = one_of(sorted(injector.fleet.bought), rng), rng.choice(list(_IMPAIRMENTS))

    def end() -> None:
        if conditions.impaired_by[name] is fault:  # else a later one has replaced it
            conditions.apply(name)
    conditions.impaired_by[name] = fault
    conditions.apply(name, **{what: _IMPAIRMENTS[what]})
    injector.later(fault.lasts_s, end)
    return f'vehicle {name} {what} for {fault.lasts_s:.2f} s'


@drawn(is_mixed=False)
def reboot_vehicle(injector: Injector, fault: Fault, rng: Random) -> str:
    """Reboot a vehicle, which forgets its order."""
    name = one_of(sorted(injector.fleet.bought), rng)
    injector.fleet.bought[name].robot.reboot()
    return f'vehicle {name}'


@drawn(is_mixed=False)
def charge_vehicle(injector: Injector, fault: Fault, rng: Random) -> str:
    """Let an idle vehicle begin to charge by itself."""
    vehicles = injector.fleet.bought
    name = one_of(sorted(name for name, one in vehicles.items() if one.robot.is_idle), rng)
    vehicles[name].robot.charging = True
    return f'vehicle {name}'
