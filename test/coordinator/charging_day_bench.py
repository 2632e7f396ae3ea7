# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Orders in the two peaks of a day, with and without opportunity charging.

    python test/coordinator/charging_day_bench.py [SEED] [COMPRESSION]

The run ends with the second peak. Six robots share one charger. The fleet is saturated from
7 to 10 and from 14 to 17 o'clock, and otherwise gets 60 orders an hour, 20 at night. Batteries
drive for 8 h and charge in 1 h. These times are divided by COMPRESSION (4), but trips are not, so
a trip to the charger weighs more than on a real day.
"""

from concurrent.futures import ProcessPoolExecutor
import sys

from dispatch_bench import make_fleet
import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.world import WorldOptions

SITE = {'warehouse': {'columns': 6, 'blocks': 1, 'charger_every': 16}}
PEAKS_H = ((7, 10), (14, 17))


def run(seed, compression, top_up_below):
    hour_s = 3600.0 / compression

    def rate(now_s):
        hour = now_s / hour_s
        if any(start <= hour < end for start, end in PEAKS_H):
            return None
        return (60 if 6 <= hour < 22 else 20) / 3600.0
    fleet, _ = make_fleet(
        SITE, 6, seed, 0.5, rate, {'top_up_below': top_up_below}, step_s=0.05,
        robot=RobotConfig(scan_required=False, battery_drive_h=8.0 / compression),
        world=WorldOptions(drive_hours=8.0 / compression, charge_hours=1.0 / compression))
    assert len(fleet.site.chargers) == 1, fleet.site.chargers
    fleet.world.battery[:] = np.linspace(0.35, 0.6, 6)  # as charging only when low leaves them
    lowest, means = 1.0, []
    for _ in range(PEAKS_H[-1][1]):
        means.append(fleet.world.battery.mean())
        for _ in range(round(hour_s)):
            fleet.run(1.0)
            lowest = min(lowest, fleet.world.battery.min())
    assert not fleet.judges.violations(), fleet.judges.violations()[:5]
    peaks = [fleet.client.done_between(start * hour_s, end * hour_s) for start, end in PEAKS_H]
    return (f'top_up_below {top_up_below}: {sum(peaks)} orders in the peaks {peaks}, lowest '
            f'battery {lowest:.2f}; mean by hour ' + ' '.join(f'{one:.2f}' for one in means))


if __name__ == '__main__':
    given = [*map(int, sys.argv[1:]), *(1, 4)[len(sys.argv) - 1:]]
    with ProcessPoolExecutor(2) as pool:
        for job in [pool.submit(run, *given, level) for level in (0.0, 0.85)]:
            print(job.result(), flush=True)
