# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Orders in the two peaks of a day, with and without opportunity charging.

The run ends with the second peak. Six robots share one charger. The fleet is saturated from
7 to 10 and from 14 to 17 o'clock, and otherwise gets 60 orders an hour, 20 at night. Batteries
drive for 8 h and charge in 1 h. These times are divided by `--compression`, but trips are not, so
a trip to the charger weighs more than on a real day.
"""

from typing import Any, Optional

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import ChargingOptions
from robot_swarm_orch.evaluation.benchmarks.driving.dispatch import make_fleet
from robot_swarm_orch.evaluation.benchmarks.harness import require_no_violation, side_by_side
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.util.documents import Document

SITE = {'warehouse': {'columns': 6, 'blocks': 1, 'charger_every': 16}}
PEAKS_H = ((7, 10), (14, 17))


def run(seed: int, compression: float, top_up_below: float) -> Document:
    """Return the figures of one day."""
    hour_s = 3600.0 / compression

    def rate(now_s: float) -> Optional[float]:
        hour = now_s / hour_s
        if any(start <= hour < end for start, end in PEAKS_H):
            return None
        return (60 if 6 <= hour < 22 else 20) / 3600.0
    day, _ = make_fleet(
        SITE, 6, seed, rate, {'top_up_below': top_up_below}, step_s=0.05,
        robot=RobotConfig(scan_required=False, battery_drive_h=8.0 / compression),
        world=WorldOptions(drive_hours=8.0 / compression, charge_hours=1.0 / compression))
    fleet: Any = day.fleet
    fleet.world.battery[:] = np.linspace(0.35, 0.6, 6)  # as charging only when low leaves them
    lowest, means = 1.0, []
    for _ in range(PEAKS_H[-1][1]):
        means.append(fleet.world.battery.mean())
        for _ in range(round(hour_s)):
            day.advance(1.0)
            lowest = min(lowest, fleet.world.battery.min())
    require_no_violation(fleet)
    peaks = [fleet.client.done_between(start * hour_s, end * hour_s) for start, end in PEAKS_H]
    return {'orders_in_peaks': peaks, 'lowest_battery': lowest, 'mean_battery_by_hour': means}


def build_report(options: ChargingOptions) -> Document:
    """Run the day both ways."""
    low, topped = side_by_side(run, [(options.seed, options.compression, level)
                                     for level in (0.0, 0.85)])
    return {'more_orders': sum(topped['orders_in_peaks']) / sum(low['orders_in_peaks']) - 1.0,
            'charging_when_low': low, 'opportunity_charging': topped}
