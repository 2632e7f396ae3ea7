# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses the runs of a sweep from the results so far.

Coarse runs grow the fleet until it reaches the target or throughput levels off. Fine runs then
measure around that size. Paced runs add robots until orders wait no longer than is acceptable.
If the site lacks chargers for that fleet, a scarce run measures what it does without them.
The choice does not depend on the number of workers, so neither does the result.
"""

from math import ceil, sqrt
from typing import Iterable, List, Optional, Sequence

from robot_swarm_orch.sim.sizing.capacity import CapacityCurve
from robot_swarm_orch.sim.sizing.measurement import COARSE, FINE, Measurement, PACED, Run, SCARCE
from robot_swarm_orch.sim.sizing.study import Study

_FIRST = (3, 6)
_GROWTH_MIN, _GROWTH_MAX = 1.45, 2.5
_NEARLY = 0.92  # coarse runs that reach this share of the target do not rule it out
_FINE_RUNS_MAX = 4
_PACED_AT_ONCE, _PACED_ROUNDS_MAX = 2, 5
_STEP = 0.05  # between paced runs, as a share of the fleet


def next_runs(study: Study, done: Sequence[Measurement]) -> List[Run]:
    """Return runs that can go on side by side; none when the sweep is complete."""
    if not done:
        return _runs(COARSE, _FIRST, study, done)
    curve = CapacityCurve(done)
    if any(one.run.kind == SCARCE for one in done):
        return []
    if any(one.run.kind == PACED for one in done):
        return _after_paced(study, curve, done)
    rate, can_grow = study.demand.rate, curve.largest < study.robots_max
    fleet = curve.smallest_for(rate, study.robots_max)
    if (fleet is None or fleet > curve.largest) and can_grow and not curve.has_leveled_off:
        top = min(study.robots_max, ceil(min(_GROWTH_MAX * curve.largest, max(
            _GROWTH_MIN * curve.largest, 1.4 * (fleet or study.robots_max)))))
        is_near = fleet is not None and fleet < top
        return _runs(COARSE, [top] if is_near and top < 2 * curve.largest else
                     [round(sqrt(top * curve.largest)), top], study, done) or _runs(
                         COARSE, [top], study, done)
    fleet = curve.smallest_for(rate, curve.largest)
    if fleet is None:
        best = best_fleet(curve)
        return _fine(study, curve, done, best) if curve.sustained(best) >= _NEARLY * rate else []
    return _fine(study, curve, done, fleet) or _paced(study, curve, fleet, 1)


def best_fleet(curve: CapacityCurve) -> int:
    """Return the measured fleet size with the highest throughput."""
    return max((one.run.robots for one in curve.points), key=curve.sustained)


def recommended(study: Study, done: Sequence[Measurement]) -> Optional[Measurement]:
    """Return the paced run of the smallest fleet that meets the target and the waiting time."""
    curve = CapacityCurve(done)
    return min((one for one in done if one.wait_s is not None
                and one.wait_s <= study.settings.wait_s
                and curve.sustained(one.run.robots) >= study.demand.rate),
               key=lambda one: one.run.robots, default=None)


def _runs(kind: str, sizes: Iterable[int], study: Study, done: Sequence[Measurement]) -> List[Run]:
    """Return the runs of some sizes that are not done yet, the longest first."""
    known = {one.run.robots for one in done if one.run.kind in (kind, FINE)}
    return [Run(kind, size) for size in sorted(
        {max(1, min(size, study.robots_max)) for size in sizes} - known, reverse=True)]


def _step(fleet: int) -> int:
    return max(1, round(_STEP * fleet))


def _fine(study: Study, curve: CapacityCurve, done: Sequence[Measurement],
          fleet: int) -> List[Run]:
    """Return fine runs on both sides of a fleet, unless there are some."""
    sizes = [one.run.robots for one in done if one.run.kind == FINE]
    step = _step(fleet)
    if study.settings.quick or len(sizes) >= _FINE_RUNS_MAX or (
            sizes and min(sizes) <= fleet <= max(sizes)):
        return []
    return _runs(FINE, (fleet - step, fleet + step), study, done)


def _paced(study: Study, curve: CapacityCurve, first: int, turn: int) -> List[Run]:
    """Return paced runs from a fleet size upwards, `turn` steps apart; 0: only that size."""
    fleets = {min(study.robots_max, first + number * turn * _step(first))
              for number in range(_PACED_AT_ONCE)}
    return [Run(PACED, fleet) for fleet in sorted(fleets)
            if curve.sustained(fleet) >= study.demand.rate]


def _after_paced(study: Study, curve: CapacityCurve, done: Sequence[Measurement]) -> List[Run]:
    paced = sorted(one.run.robots for one in done if one.run.kind == PACED)
    found = recommended(study, done)
    if found is not None:
        fleet = found.run.robots
        below = max((size for size in paced if size < fleet), default=fleet)
        between = _paced(study, curve, (below + fleet) // 2, 0) if (
            fleet - below > _step(fleet)) else []
        # Its throughput is to be measured, not extrapolated.
        larger = _runs(COARSE, [paced[-1]] * (fleet > curve.largest), study, done)
        lacks_chargers = 0 < study.chargers < curve.chargers(fleet)
        return between or larger or [Run(SCARCE, fleet)] * lacks_chargers
    turn = ceil(len(paced) / _PACED_AT_ONCE) + 1
    if paced[-1] >= study.robots_max or turn > _PACED_ROUNDS_MAX:
        return []
    return _paced(study, curve, paced[-1] + _step(paced[-1]), turn)
