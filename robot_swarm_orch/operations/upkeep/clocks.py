# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Upkeep of clocks: each by itself, and compared with each other."""

from statistics import median
from typing import Collection, Iterator, List, Mapping

from robot_swarm_orch.operations.upkeep.facts import Facts
from robot_swarm_orch.operations.upkeep.finding import CLOCK, day_of, DAY_S, Finding
from robot_swarm_orch.util.clock_skew import ALIKE, SET_CLOCK, SIMULATED_S

# Odometry is stale after 0.35 s, by its stamp; orders' deadlines are ROS time, too.
CLOCK_WARN_S, CLOCK_ERROR_S = 0.3, 1.0
EARLIEST_S = 1_767_225_600.0
"""1 January 2026: this software did not exist before, so an earlier clock was never set."""
SYNCHRONIZES_S = 900.0
"""After a power cut, the network and the time server may take this long to return."""
_YEAR_S = 365.25 * DAY_S


def of_machine(facts: Facts) -> Iterator[Finding]:
    """Yield what is wrong with a clock, without comparing it."""
    machine = facts.machine
    if facts.time_s < EARLIEST_S:
        yield Finding(CLOCK, machine, _wrong(machine), f'the clock of {machine} was never set: '
                      f'it shows {day_of(facts.time_s)}', SET_CLOCK, is_critical=True)
    elif facts.is_synchronized is False and facts.running_s > SYNCHRONIZES_S:
        yield Finding(CLOCK, machine, f'The clock of {machine} is not synchronized',
                      f'the clock of {machine} follows no time server, so it will drift',
                      'install chrony there, and check with `chronyc sources` that it reaches a '
                      'time server')


def compared(offsets_s: Mapping[str, float], observer: str,
             standing: Collection[str] = ()) -> List[Finding]:
    """
    Return the clocks that differ from the others.

    offsets_s: how far each clock is behind the observer's. standing: those that do not advance.
    """
    than = observer
    # Simulated time stands still while nothing publishes /clock. A clock in 1970 runs.
    simulated = sorted(name for name in standing if offsets_s[name] > SIMULATED_S)
    if simulated and len(simulated) < len(offsets_s):
        names = ', '.join(simulated[:8]) + ', ...' * (len(simulated) > 8)
        return [Finding(CLOCK, simulated[0], 'Simulated and real time are mixed',
                        f'{names} use simulated time, the others real time', ALIKE, True)]
    if simulated:  # a whole fleet in a simulation: its members are compared with each other
        common_s, than = median(offsets_s.values()), 'the others'
        offsets_s = {name: offset_s - common_s for name, offset_s in offsets_s.items()}
    wrong = {name: offset_s for name, offset_s in offsets_s.items()
             if abs(offset_s) >= CLOCK_WARN_S}
    if not wrong:
        return []
    common_s = median(offsets_s.values())
    agreeing = sum(abs(offset_s - common_s) < CLOCK_WARN_S for offset_s in wrong.values())
    if len(offsets_s) > 2 and agreeing > len(offsets_s) / 2:
        return [_differs(observer, -common_s, 'all others')]
    return [_differs(name, offset_s, than) for name, offset_s in sorted(wrong.items())]


def _differs(whose: str, behind_s: float, than: str) -> Finding:
    way = 'behind' if behind_s > 0.0 else 'ahead of'
    if abs(behind_s) > SIMULATED_S:
        text = f'{abs(behind_s) / _YEAR_S:.0f} years {way} that of {than}'
        remedy = f'compare `date` on these computers, and {SET_CLOCK}'
    else:
        text = f'{abs(behind_s):.1f} s {way} that of {than}, or its messages arrive late'
        remedy = 'synchronize all clocks with chrony (`chronyc tracking`, `chronyc makestep`)'
    return Finding(CLOCK, whose, _wrong(whose), f'the clock of {whose} is {text}', remedy,
                   is_critical=abs(behind_s) >= CLOCK_ERROR_S)


def _wrong(whose: str) -> str:
    return f'The clock of {whose} is wrong'
