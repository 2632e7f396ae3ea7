# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Estimates a robot's charge between two changes of its reading.

VDA 5050 lets a vehicle report only 20 or 80 %, and be silent for 30 s while it rests. So the gauge
counts what the robot has used and gained since the reading last changed. The estimate stays within
what such a reading can hide: half a step, and the change during one silence.
"""

from math import inf, isnan, nan
from typing import Optional

_COARSEST_STEP = 0.6  # assumed until a reading has changed
_SILENCE_S = 30.0
_RESOLUTION = 0.01    # an estimate that is nearer than this to the reading is not worth having
_SAMPLE_S = 10.0      # time on a charger from which a rate is measured
_TAPERS = 0.8         # a sample that begins above this says little about the charger


class ChargeGauge:
    """
    One robot's gauge; charges are shares of a full battery.

    charge: the estimate. rate: what its readings prove that it gains per second on a charger,
    0 if they proved nothing the last time, None before its first stay.
    """

    def __init__(self) -> None:
        """Start without a reading."""
        self.charge = self._reading = nan
        self.rate: Optional[float] = None
        self._step = inf   # the smallest change of the reading
        self._drift = 0.0  # estimated change since the reading appeared
        self._at_s = 0.0
        self._sample_from, self._sample_s = nan, 0.0

    def receive(self, now_s: float, reading: float, use: float, drive: float,
                gain: float, is_on_charger: bool = False) -> None:
        """
        Take in a reading.

        use, drive: what the robot uses per second now, and while it drives. gain: what it is
        assumed to gain per second, 0 unless it stands on a working charger. is_on_charger: also
        true while it waits to leave one; it may still gain then.
        """
        passed_s, self._at_s = now_s - self._at_s, now_s
        if isnan(reading) or isnan(self._reading):
            self.charge = self._reading = self._sample_from = reading
            self._drift = self._sample_s = 0.0
            return
        if gain or is_on_charger:
            self._sample_s += passed_s
        if reading != self._reading:
            self._follow(reading, bool(gain))
        elif gain:
            most = self._half_step + gain * _SILENCE_S
            self._drift = min(self._drift + gain * passed_s, most)
        else:  # losses are counted in full, so that they are regained in full
            self._drift -= use * passed_s
        drift = max(self._drift, -self._half_step - drive * _SILENCE_S)
        least = min(reading, _RESOLUTION)  # only a reading says that a battery is empty
        estimate = min(max(reading + drift, least), 1.0)
        self.charge = reading if abs(drift) < _RESOLUTION else estimate

    def discard_gain(self) -> None:
        """Take back what was assumed of a charger that has turned out to give no current."""
        self._drift = min(self._drift, 0.0)

    @property
    def _half_step(self) -> float:
        return 0.5 * min(self._step, _COARSEST_STEP)

    def _follow(self, reading: float, is_charging: bool) -> None:
        """Start again from a new reading, and measure the rate if the robot has charged."""
        # A reading that has just risen by a step may be rounded up.
        has_stepped_up = reading > self._reading and self._step < inf
        self._step = min(self._step, abs(reading - self._reading))
        self._reading, self._drift = reading, -self._half_step if has_stepped_up else 0.0
        is_complete = self._sample_s >= _SAMPLE_S
        if is_complete and self._sample_from < _TAPERS:
            self.rate = max(0.0, reading - self._sample_from - self._step) / self._sample_s
        if is_complete or not is_charging:
            self._sample_from, self._sample_s = reading, 0.0
