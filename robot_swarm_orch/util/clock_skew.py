# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Error messages for timestamps that do not match the receiver's clock.

Clocks that run apart are set alike by NTP. A difference of years has two causes, which one stamp
cannot tell apart: a clock that was never set, or simulated time (`use_sim_time`) on one side only.
"""

SIMULATED_S = 1e8
"""Stamps further off than this are of another kind of time [s]."""

CLOCKS_DIFFER_S = 60.0
"""The clock of a client may be so far ahead of the fleet's [s]."""

NO_CLOCK = ('use_sim_time is true, but nothing is published on /clock, so ROS time stays at 0: '
            'start the /clock publisher, or set use_sim_time to false')

NO_SIMULATOR = ('simulation_time is true, but no simulator of this site publishes its clock: '
                'start sim_node with simulation_time: true, or set it to false here')

ALIKE = ('set use_sim_time to the same value on both sides, and if it is true, make sure that '
         '/clock is published')

SET_CLOCK = ('set the wrong clock with chrony (`chronyc makestep`); without a clock battery, a '
             'computer starts in 1970')


def ahead_words(ahead_s: float) -> str:
    """Return how a stamp stands to the clock, such as `1.5 s in the future`."""
    if ahead_s > SIMULATED_S:
        return 'years in the future: the clock here was never set, or use_sim_time is true here'
    if ahead_s < -SIMULATED_S:
        return "years in the past: the sender's clock was never set, or it has use_sim_time true"
    return f'{abs(ahead_s):.1f} s in the {"future" if ahead_s > 0.0 else "past"}'


def remedy(ahead_s: float) -> str:
    """Return what to do about a stamp that far ahead."""
    if abs(ahead_s) > SIMULATED_S:
        return f'{SET_CLOCK}. In a simulation, {ALIKE}'
    return 'synchronize the clocks of both computers (NTP, chrony)'
