# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Learns from a robot's reports how fast it drains its battery, and how fast it drives.

The configured `battery_drive_h` and `speed_mps` hold until there are measurements. A sample ends
when the reading has fallen by a whole percent, so coarse readings give the same rates as fine
ones. Old samples fade, which follows ageing batteries and changing loads.
"""

from math import inf, isnan, nan, sqrt
from typing import NamedTuple, Optional

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Report

REST_SHARE = 0.2
"""Assumed consumption at rest, as a share of that while driving."""

MARGIN = 1.2
"""Allowance for traffic and detours on top of a route's cost."""

_SAMPLE = 0.0099       # fall of the reading that ends a sample
_MEASURED = 0.019      # fall after which samples replace the configuration
_FADING = 0.95         # weight that a sample keeps with each new one
_JUMP = 0.08           # a larger step between two reports is a recalibration or a battery swap
_RISE = 0.025          # a larger rise is charging, not noise
_GAP_S = 10.0          # after a longer silence, it is unknown what the robot did
_TURN_RAD = 0.03
_STEADY = 0.01         # relative change of speed between two reports of a cruising robot
_STRAIGHT_RADPS = 0.1  # slower turns only keep a robot on its lane
_CRUISE_S = 3.0        # time at steady speeds after which the fastest counts as the top speed
_SAME_PACE = 1.25      # a smaller difference from the configured speed is covered by the margin


class Consumption(NamedTuple):
    """
    What one robot uses of its battery, where 1 is a full charge.

    drive, rest: per second of driving, and of standing. pace: its travel time per second of route
    cost. is_measured: whether `drive` comes from its reports. loaded_pace: the least pace
    with a load, by the site; it is not stored.
    """

    drive: float
    rest: float
    pace: float = 1.0
    is_measured: bool = False
    loaded_pace: float = 0.0

    @property
    def slowest_pace(self) -> float:
        """Return the pace with a load, for estimates that must not be too short."""
        return max(self.pace, self.loaded_pace)

    @property
    def route(self) -> float:
        """Return the charge to allow for each second of route cost."""
        return MARGIN * self.drive * self.slowest_pace


def configured(robot: RobotConfig) -> Consumption:
    """Return the consumption that a configuration implies."""
    drive = 1.0 / (3600.0 * robot.battery_drive_h)
    return Consumption(drive, REST_SHARE * drive)


class _Rate:
    """A fading average of charge per second."""

    def __init__(self) -> None:
        self._charge = self._seconds = 0.0

    def add(self, charge: float, seconds: float) -> None:
        self._charge = _FADING * self._charge + charge
        self._seconds = _FADING * self._seconds + seconds

    @property
    def value(self) -> Optional[float]:
        return self._charge / self._seconds if self._charge >= _MEASURED else None


class ConsumptionMeter:
    """Measures one robot; `consumption` is the present estimate."""

    def __init__(self, assumed: Consumption, speed_mps: float):
        """Start from an assumption; speed_mps: the speed for which route costs are computed."""
        self.consumption = self._assumed = assumed
        self._speed_mps = speed_mps
        self._drive, self._rest = _Rate(), _Rate()
        self._last: Optional[Report] = None
        self._last_s = -inf
        self._start = nan            # the reading at which this sample began
        self._is_aligned = False     # whether it began at a step of the reading
        self._moving_s = self._resting_s = self._cruise_s = 0.0
        self._slowness = inf         # least ratio of the expected speed to a steady one

    def receive(self, now_s: float, report: Report, site: Site, is_at_charger: bool) -> None:
        """Take in the robot's next report."""
        last, gap_s = self._last, now_s - self._last_s
        self._last, self._last_s = report, now_s
        if last is None or gap_s > _GAP_S:
            self._restart(report.battery)
            return
        if self._cruise_s < _CRUISE_S or self.consumption.pace != 1.0 or (
                abs(report.speed_mps) > _SAME_PACE * self._speed_mps):
            self._measure_pace(last, report, gap_s, site)
        if (is_at_charger or isnan(self._start) or report.battery > self._start + _RISE
                or not abs(report.battery - last.battery) < _JUMP):
            self._restart(report.battery)
            return
        if (abs(report.speed_mps) > STILL_MPS or abs(last.speed_mps) > STILL_MPS
                or abs(report.pose.yaw_rad - last.pose.yaw_rad) > _TURN_RAD):
            self._moving_s += gap_s
        else:
            self._resting_s += gap_s
        if report.battery < self._start and not self._is_aligned:
            self._restart(report.battery, True)
        elif self._start - report.battery >= _SAMPLE and gap_s > 0.0:
            self._add_sample(self._start - report.battery)
            self._restart(report.battery, True)

    def assume_pace(self, pace: float) -> None:
        """Use the pace of another robot of the same type, until this one has been measured."""
        if self._cruise_s < _CRUISE_S:
            self.consumption = self.consumption._replace(pace=pace)

    def _restart(self, battery: float, is_aligned: bool = False) -> None:
        self._start, self._is_aligned = battery, is_aligned
        self._moving_s = self._resting_s = 0.0

    def _add_sample(self, fall: float) -> None:
        known = self.consumption
        share = known.rest / known.drive
        if self._moving_s >= 0.25 * share * self._resting_s:
            self._drive.add(fall, self._moving_s + share * self._resting_s)
        else:
            self._rest.add(fall, self._resting_s + self._moving_s / share)
        drive, rest, assumed = self._drive.value, self._rest.value, self._assumed
        is_measured = drive is not None or assumed.is_measured
        if drive is None:
            drive = max(assumed.drive, (rest or 0.0) / (1.0 if is_measured else REST_SHARE))
        if rest is None:
            rest = drive * assumed.rest / assumed.drive
        self.consumption = Consumption(drive, rest, known.pace, is_measured)

    def _measure_pace(self, last: Report, report: Report, gap_s: float, site: Site) -> None:
        speed_mps = abs(report.speed_mps)
        if speed_mps <= STILL_MPS or (
                report.carrying and site.loaded_limits(report.robot).speed_mps < inf):
            return
        # On short lanes only a crawl is steady, but a robot is no slower than it was seen to be.
        self._slowness = min(self._slowness, max(1.0, self._speed_mps / speed_mps))
        if _is_cruising(last, report, gap_s):
            # A limit on any lane that it holds may explain its speed, but never makes it fast.
            limits = [site.speed_mps(*lane) for lane in zip(report.held, report.held[1:])]
            expected_mps = min(self._speed_mps, max(speed_mps, min(limits, default=inf)))
            self._slowness = min(self._slowness, expected_mps / speed_mps)
            self._cruise_s += gap_s
        if self._cruise_s >= _CRUISE_S:
            self.consumption = self.consumption._replace(pace=_pace(self._slowness))


def _is_cruising(last: Report, report: Report, gap_s: float) -> bool:
    """Return whether a robot drives straight at a steady speed; in a corner it is slower."""
    speed_mps = abs(report.speed_mps)
    turned_rad = abs(wrap_rad(report.pose.yaw_rad - last.pose.yaw_rad))
    return (abs(speed_mps - abs(last.speed_mps)) <= _STEADY * speed_mps
            and turned_rad <= _TURN_RAD + _STRAIGHT_RADPS * gap_s)


def _pace(slowness: float) -> float:
    """Return the pace of a robot; a faster one gains less, since turns and lifts take as long."""
    if slowness > _SAME_PACE:
        return slowness
    return sqrt(slowness) if slowness < 1.0 / _SAME_PACE else 1.0
