# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the leader measures of batteries and chargers, and how the next leader learns of it.

Estimates that differ much from what the log has are recorded there. They are hints: a leader
without them starts from the configuration and measures again.
"""

from math import inf, isnan
from typing import Dict, List, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.coordinator.assignment.batteries.charge_gauge import ChargeGauge
from robot_swarm_orch.coordinator.assignment.batteries.charger_health import ChargerHealth
from robot_swarm_orch.coordinator.assignment.batteries.consumption import (
    configured, Consumption, ConsumptionMeter)
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.charging import NO_CURRENT
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import DOCK_FAILED, Report
from robot_swarm_orch.util.fast_dataclass import changed

_RECORD_EVERY_S = 2.0
_DIFFERENT = 1.3


class BatteryMonitor:
    """Measures for one leadership; `chargers` knows which chargers work."""

    def __init__(self, state: FleetState, site: Site, robot: RobotConfig, now_s: float):
        """Start from the hints in the log, or else from the configuration."""
        self._state, self._speed_mps = state, robot.speed_mps
        self._configured = configured(robot)
        self._meters: Dict[str, ConsumptionMeter] = {}
        self._gauges: Dict[str, ChargeGauge] = {}
        self._charge_rate = 0.0  # the latest that any gauge has measured
        self._estimated: Dict[str, Tuple[Report, Report]] = {}  # as received, and as estimated
        self._record_s = -inf
        self.chargers = ChargerHealth(now_s, state.energy_hints.failed_chargers)
        self.change_site(site)

    def change_site(self, site: Site) -> None:
        """Use another version of the site."""
        self._site, self._has_loaded_speeds = site, site.loaded_limits().speed_mps < inf
        self._charger_at = {site.places[name].node: name for name in site.chargers}
        self.chargers.keep_only(site.chargers)

    def receive(self, now_s: float, report: Report) -> None:
        """Take in a robot's report."""
        name, charger = report.robot, ''
        if len(report.held) == 1 and abs(report.speed_mps) <= STILL_MPS:
            charger = self._charger_at.get(report.held[0], '')
        if name not in self._meters:
            self._meters[name] = ConsumptionMeter(self._recorded(name), self._speed_mps)
            self._gauges[name] = ChargeGauge()
        meter, pace = self._meters[name], self._meters[name].consumption.pace
        meter.receive(now_s, report, self._site, bool(charger))
        if meter.consumption.pace != pace and (kind := self._site.kind_of_robot(name)):
            for other, theirs in self._meters.items():
                if self._site.kind_of_robot(other) is kind:
                    theirs.assume_pace(meter.consumption.pace)
        self.chargers.receive(now_s, name, charger if report.goal < 0 else '', report.battery)
        if charger and DOCK_FAILED in report.errors:
            self.chargers.note_docking_failure(now_s, name)
        self._estimate(now_s, report, meter.consumption, bool(charger))

    def _estimate(self, now_s: float, report: Report, use: Consumption,
                  is_on_charger: bool) -> None:
        """Follow the charge between readings; too high an estimate would empty the battery."""
        gauge = self._gauges[report.robot]
        known, gain, is_docked = gauge.rate, 0.0, is_on_charger and report.goal < 0
        if is_docked and self.chargers.is_failing(report.robot):
            gauge.discard_gain()
        elif is_docked:  # any charger is at least as fast as driving drains
            gain = max(use.drive, self._charge_rate if known is None else known)
        is_moving = abs(report.speed_mps) > STILL_MPS
        gauge.receive(now_s, report.battery, use.drive if is_moving else use.rest, use.drive, gain,
                      is_on_charger)
        if gauge.rate and gauge.rate != known:
            self._charge_rate = gauge.rate
        if gauge.charge != report.battery and not isnan(gauge.charge) and self._charger_at:
            self._estimated[report.robot] = report, changed(report, battery=gauge.charge)

    def with_estimate(self, report: Report) -> Report:
        """Return a robot's newest report with the estimated charge, and any other as it is."""
        pair = self._estimated.get(report.robot)
        return pair[1] if pair and pair[0] is report else report

    def consumption(self, robot: str) -> Consumption:
        """Return the best estimate of what a robot uses."""
        meter = self._meters.get(robot)
        use = self._recorded(robot) if meter is None else meter.consumption
        if not self._has_loaded_speeds:
            return use
        loaded_mps = self._site.loaded_limits(robot).speed_mps
        return use._replace(loaded_pace=self._speed_mps / loaded_mps)

    def speed_mps(self, robot: str) -> float:
        """Return the speed at which a robot covers a route."""
        return self._speed_mps / self.consumption(robot).pace

    def slowest_pace(self) -> float:
        """Return the largest travel time per second of route cost in the fleet."""
        return max((self.consumption(name).slowest_pace for name in self._state.robots),
                   default=1.0)

    def failures(self) -> Dict[str, str]:
        """Return the state of each failed charger, for people."""
        return dict.fromkeys(self.chargers.failed, NO_CURRENT)

    def due(self, now_s: float) -> List[events.EnergyMeasured]:
        """Return the event that records new estimates, if there are any."""
        if now_s < self._record_s:
            return []
        self._record_s = now_s + _RECORD_EVERY_S
        rows = tuple((name, *meter.consumption[:4]) for name, meter in sorted(self._meters.items())
                     if _differ(meter.consumption, self._recorded(name)))
        failed = tuple(self.chargers.failed)
        if not rows and failed == self._state.energy_hints.failed_chargers:
            return []
        return [events.EnergyMeasured(rows, failed)]

    def _recorded(self, robot: str) -> Consumption:
        row = self._state.energy_hints.consumption.get(robot)
        return self._configured if row is None else Consumption(*row)


def _differ(one: Consumption, other: Consumption) -> bool:
    return any(max(a, b) > _DIFFERENT * min(a, b) for a, b in zip(one[:3], other[:3]))
