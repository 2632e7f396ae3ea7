# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The profile `vehicles` of `swarm verify`: VDA 5050 vehicles with quirks and faults drawn by seed.

Quirks last for the whole run. Faults come and go until everything heals.
"""

from dataclasses import replace
import random
from typing import Any, Dict, List, Optional, Sequence

from robot_swarm_orch.integrations.vda5050.pause import Owner
from robot_swarm_orch.integrations.vda5050.virtual import Faults, QUIRKS
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.checkers.mixed_fleet_panel import VehicleCheckers
from robot_swarm_orch.sim.cluster import ClusterOptions
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.third_party_vehicles import MixedCluster
from robot_swarm_orch.site import Site

_SPELLS: Dict[str, Any] = {
    'fatal_error': 'driveFault', 'emergency_pressed': True, 'refuses': 'noRouteError',
    'is_offline': True, 'is_deaf': True, 'ignores_cancel': True, 'late_s': 1.5,
    'malformed_every': 2}
_GAP_S, _SPELL_S = (1.0, 5.0), (0.5, 8.0)


class FaultyVehicles(MixedCluster):
    """A fleet in which every second robot is a vehicle; `log` gets what is done to them."""

    def __init__(self, site: Site, robots: int, seed: int, options: ClusterOptions,
                 planner: Optional[Planner], faulty_s: Sequence[float]):
        """Draw the quirks; faulty_s: when faults begin and end [s]."""
        rng = self._draws = random.Random(f'vehicles {seed}')
        names = [name for name, _ in site.place_robots(robots)][::2]
        lossy = rng.choice((0.0, 0.05))
        super().__init__(site, robots, seed, options, planner, VehicleCheckers, bought=names,
                         broker=NetworkOptions(delay_s_mean=0.02, loss_ratio=lossy,
                                               duplicate_ratio=lossy))
        self.log: List[str] = []
        self._next_s, self._heal_s = faulty_s
        self._quirks: Dict[str, Dict[str, Any]] = {
            name: {quirk: True for quirk in QUIRKS if rng.random() < 0.5} for name in names}
        self._ends_s: Dict[str, float] = {}  # vehicle -> when its fault ends

    def step(self) -> None:
        """Begin and end faults, then let 10 ms pass."""
        if not self.steps:
            for name, quirks in self._quirks.items():
                self.bought[name].set_faults(Faults(**quirks))
                self._note(name, f'has {", ".join(quirks) or "no quirks"}')
        for name, end_s in list(self._ends_s.items()):
            if self.now_s >= min(end_s, self._heal_s):
                del self._ends_s[name]
                self.bought[name].set_faults(Faults(**self._quirks[name]))
        if self._next_s <= self.now_s < self._heal_s:
            self._next_s = self.now_s + self._draws.uniform(*_GAP_S)
            self._upset(self._draws.choice(sorted(self.bought)))
        if self.now_s >= self._heal_s and self.steps % 100 == 0:
            self._resume_by_hand()
        super().step()

    def _upset(self, name: str) -> None:
        """Let one thing happen to a vehicle."""
        rng, robot = self._draws, self.bought[name].robot
        kind = rng.choice(('reboot', 'reboot', 'charge', *_SPELLS))
        if kind == 'reboot':
            robot.reboot()
            self._note(name, 'reboots')
        elif kind == 'charge':
            if robot.is_idle:
                robot.charging = True
                self._note(name, 'starts charging by itself')
        else:
            lasts_s = rng.uniform(*_SPELL_S)
            self._ends_s[name] = self.now_s + lasts_s
            robot.faults = replace(Faults(**self._quirks[name]), **{kind: _SPELLS[kind]})
            self._note(name, f'{kind} for {lasts_s:.2f} s')

    def _resume_by_hand(self) -> None:
        """Do what `swarm why` asks for when a restarted process cannot tell whose a pause is."""
        for name, here in self.bought.items():
            if here.robot.paused and self.robots[name].hardware.vehicle.pause.owner == (
                    Owner.UNKNOWN):
                here.robot.paused = False
                self._note(name, 'is resumed by an operator')

    def _note(self, name: str, text: str) -> None:
        self.log.append(f'{self.now_s:7.2f} s  vehicle {name} {text}')
