# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Error messages for timestamps that do not match the receiver's clock.

Clocks that run apart are set alike by NTP. But no clock is wrong by years: then one side has
simulated time (`use_sim_time`) and the other one has not, and no NTP helps.
"""

SIMULATED_S = 1e8
"""Stamps further off than this are of another kind of time [s]."""

NO_CLOCK = ('use_sim_time is true, but nothing is published on /clock, so ROS time stays at 0: '
            'start the /clock publisher, or set use_sim_time to false')

NO_SIMULATOR = ('simulation_time is true, but no simulator of this site publishes its clock: '
                'start sim_node with simulation_time: true, or set it to false here')

ALIKE = ('set use_sim_time to the same value on both sides, and if it is true, make sure that '
         '/clock is published')


def ahead_words(ahead_s: float) -> str:
    """Return how a stamp stands to the clock, such as `1.5 s in the future`."""
    if ahead_s > SIMULATED_S:
        return 'in real time, but this node uses simulated time (use_sim_time)'
    if ahead_s < -SIMULATED_S:
        return 'in simulated time, but this node uses real time (use_sim_time)'
    return f'{abs(ahead_s):.1f} s in the {"future" if ahead_s > 0.0 else "past"}'


def remedy(ahead_s: float) -> str:
    """Return what to do about a stamp that far ahead."""
    if abs(ahead_s) > SIMULATED_S:
        return ALIKE
    return 'synchronize the clocks of both computers (NTP, chrony)'
