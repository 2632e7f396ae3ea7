# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The limits of a traffic report, and its medians over seeds."""

from typing import List

from robot_swarm_orch.evaluation.benchmarks.figures import above, below, middle

WAIT_S_MAX = 60.0           # at rest on the way for longer is called stuck
NUISANCE_STOPS_MAX = 10.0   # safe stops an hour and robot while a coordinator leads
LEADER_SHARE_MAX = 0.10     # of one core, for traffic decisions
PLANNER_SHARE_MAX = 0.5     # of one core, for the planner's process
# Of the ghost bound, by the number of robots up to which it is asked for.
GHOST_RATIOS_MIN = ((100, 0.80), (300, 0.70), (600, 0.54))

# What no seed may do is summed or taken from the worst; of the rest a report has the median.
_SUMMED = ('contacts', 'robots_stuck', 'robot_seconds', 'wall_s')
_WORST = ('longest_wait_s',)
_OF_EACH = ('setting', 'violations', 'broken')


def broken_bounds(figures: dict) -> List[str]:
    """Return in words which bounds the figures of one seed, or those over seeds, break."""
    robots, violations = figures['setting']['robots'], figures['violations']
    return [
        *(f'{len(violations)} violations, the first: {text}' for text in violations[:1]),
        *above(f'robots that waited en route over {WAIT_S_MAX:g} s', figures['robots_stuck']),
        *below('share of the congestion-free upper bound', figures['ghost_ratio'],
               next((bound for most, bound in GHOST_RATIOS_MIN if robots <= most), 0.0)),
        *above('safe stops per robot-hour', figures['safe_stops_per_robot_hour'],
               NUISANCE_STOPS_MAX),
        *above('cores for traffic', figures['leader_traffic_share'],
               LEADER_SHARE_MAX if robots <= 100 else float('inf')),
        *above("cores for the planner's process", figures['planner_share'], PLANNER_SHARE_MAX)]


def over_seeds(reports: List[dict]) -> dict:
    """
    Return one report of those of several seeds, with the same keys and `seeds`, which has each.

    Medians, but what no seed may do is summed (contacts, violations, stuck robots) or the worst.
    """
    setting = {**reports[0]['setting'], 'seeds': [one['setting']['seed'] for one in reports]}
    del setting['seed']
    figures = {
        'setting': setting,
        **middle([{name: value for name, value in one.items() if name not in _OF_EACH}
                  for one in reports]),
        **{name: sum(one[name] for one in reports) for name in _SUMMED},
        **{name: max(one[name] for one in reports) for name in _WORST},
        'violations': [f'seed {one["setting"]["seed"]}: {text}' for one in reports
                       for text in one['violations']]}
    return {**figures, 'broken': broken_bounds(figures), 'seeds': reports}
