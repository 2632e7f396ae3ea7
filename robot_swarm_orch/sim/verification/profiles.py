# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Draws the faults of a seed for plain `swarm verify`.

A seed first draws a profile, which says what the run is about, and then leaves out some of the
profile's faults (swarm testing: Groce et al., ISSTA 2012). A run that repeats a few kinds of fault
finds what a run with all of them buries.
"""

from dataclasses import dataclass
from random import Random
from typing import Tuple

from robot_swarm_orch.config import check, param
from robot_swarm_orch.sim.injection.catalog import DRAWN
from robot_swarm_orch.sim.injection.injector import Fault
from robot_swarm_orch.sim.injection.ranges import between, FaultRanges
from robot_swarm_orch.sim.injection.restore_faults import RESTORING
from robot_swarm_orch.sim.injection.vehicle_interruptions import INTERRUPTIONS
from robot_swarm_orch.sim.verification import restore_scenarios

KINDS = {name: kind.description for name, kind in DRAWN.items() if name not in INTERRUPTIONS}

PROFILES = {
    'mixed': tuple(name for name, kind in DRAWN.items() if kind.is_mixed),
    'elections': ('crash_leader', 'crash_voter', 'flap_leaders', 'crash_at_write',
                  'isolate_leader', 'one_way',
                  'freeze_leader', 'storm'),
    'partitions': ('isolate_leader', 'split', 'one_way', 'cut_robots', 'crash_leader'),
    'late_words': ('hold_words', 'storm', 'cut_robots', 'crash_robot', 'crash_leader',
                   'freeze_leader'),
    'robots': ('crash_robot', 'crash_robot_at_write', 'freeze_robot', 'stale_odometry',
               'stale_scan', 'cut_robots', 'hold_words', 'crash_leader'),
    'disks': ('crash_at_write', 'slow_disk', 'full_disk', 'wipe_disk', 'replace', 'crash_majority',
              'crash_leader', 'restart_from_snapshot'),
    'clocks': ('jump_ros_time', 'set_sensor_clock', 'drift', 'freeze_leader', 'freeze_robot',
               'crash_leader', 'wrong_clocks', 'jump_coordinator_time'),
    'late_processes': ('delay_robots', 'delay_coordinator', 'freeze_robot', 'freeze_leader',
                       'crash_majority', 'cut_robots'),
    'operators': ('pause', 'drain', 'block', 'manual', 'occupy', 'load_by_hand', 'alarm',
                  'crash_leader', 'crash_robot', 'cut_robots', 'restart_from_snapshot'),
    'recovery': ('strand', 'clear', 'restart_from_snapshot', 'crash_leader', 'hold_words',
                 'freeze_robot'),
    'names': ('second_program', 'second_base', 'refuse_words', 'crash_robot', 'freeze_robot',
              'cut_robots', 'crash_leader'),
    'sites': ('change_site', 'crash_leader', 'crash_coordinator', 'crash_robot', 'freeze_robot',
              'cut_robots', 'hold_words', 'isolate_leader', 'storm', 'miss_site_change'),
    'outages': ('crash_majority', 'isolate_leader', 'split', 'rolling_restart'),
    'alarms': ('alarm', 'crash_leader', 'crash_majority', 'crash_robot', 'freeze_robot',
               'cut_robots', 'hold_words', 'storm'),
    'vehicles': ('crash_robot', 'cut_robots', 'crash_leader', 'impair_vehicle', 'reboot_vehicle',
                 'charge_vehicle'),
    'stops': ('hold_words', 'storm', 'split', 'cut_robots', 'crash_robot', 'crash_robot_at_write',
              'crash_leader', 'crash_majority'),
    restore_scenarios.PROFILE: ('back_up', *RESTORING, *restore_scenarios.BESIDE),
}
"""The kinds of fault that a profile is about."""

_EMPHASIS = {'recovery': ('strand', 'clear'), 'late_processes': ('delay_robots',),
             'sites': ('miss_site_change',),
             'vehicles': ('impair_vehicle', 'impair_vehicle', 'impair_vehicle', 'reboot_vehicle'),
             'operators': ('manual',)}  # kinds that no seed of the profile leaves out

ASKED_FOR = frozenset(('alarms', 'stops'))
"""Profiles that no seed draws: other seeds have alarms and emergency stops too."""

_DRAWN_PROFILES = sorted(PROFILES.keys() - ASKED_FOR - {restore_scenarios.PROFILE})
_RESTORES_EVERY, _RESTORES_AT = 20, 17  # by number, so that the other seeds keep their profiles


@dataclass(frozen=True)
class FaultOptions(FaultRanges):
    """When and which faults are drawn, besides their ranges."""

    start_s: float = param(4.0, 'time before the first fault [s]', 0.0, 600.0)
    phase_s: Tuple[float, float] = param(
        (26.0, 40.0), 'duration of the fault phase, in which only safety is checked [s]')
    gap_s: Tuple[float, float] = param((0.5, 4.0), 'time from one fault to the next [s]')
    profile: str = param('', "fault profile; empty: chosen by the seed; 'none': no faults")
    keep_ratio: float = param(
        0.7, "fraction of a profile's fault kinds that a seed uses", 0.05, 1.0)

    def __post_init__(self) -> None:
        """Check the ranges and the profile."""
        super().__post_init__()
        check(self.gap_s[0] > 0.0, 'gap_s must be above 0')
        check(self.profile in ('', 'none', *PROFILES),
              f'profile {self.profile!r} is not one of {sorted(PROFILES)}')


@dataclass(frozen=True)
class Schedule:
    """What a seed has in store: its profile, its faults in order, and when all of them end."""

    profile: str
    faults: Tuple[Fault, ...]
    heal_s: float

    def has(self, kind: str) -> bool:
        """Return whether a fault of this kind is scheduled."""
        return any(fault.kind == kind for fault in self.faults)

    def __str__(self) -> str:
        """Return the whole schedule for people."""
        return '\n'.join([f'profile {self.profile}, all faults end at {self.heal_s:.2f} s',
                          *map(str, self.faults)])


def draw_schedule(seed: int, options: FaultOptions = FaultOptions()) -> Schedule:
    """Return the faults of a seed; the same seed and options give the same faults."""
    rng = Random(f'faults {seed}')
    profile = options.profile or (
        restore_scenarios.PROFILE if seed % _RESTORES_EVERY == _RESTORES_AT
        else rng.choice(_DRAWN_PROFILES))
    if profile == restore_scenarios.PROFILE:
        return Schedule(profile, *restore_scenarios.draw_restores(rng, options.start_s))
    heal_s = options.start_s + rng.uniform(*options.phase_s)
    if profile == 'none':
        return Schedule(profile, (), heal_s)
    kinds = PROFILES[profile]
    kept = [kind for kind in kinds if rng.random() < options.keep_ratio] or list(kinds)
    kept += _EMPHASIS.get(profile, ())
    # Some runs are dense with faults, and some leave time to settle.
    gap_share = rng.uniform(0.4, 1.0)
    faults = [Fault(0.0, 'vehicle_quirks', 0.0, f'quirks {seed}')] if profile == 'vehicles' else []
    if profile == 'vehicles':  # vehicles and the fleet fail side by side
        gap_share /= 2.0
    at_s = options.start_s + rng.uniform(0.0, 1.0)
    while at_s < heal_s:
        kind = DRAWN[rng.choice(kept)]
        lasts_s, draw = between(rng, getattr(options, kind.lasts)), rng.random()
        size = between(rng, getattr(options, kind.size)) if kind.size else 0.0
        faults.append(Fault(round(at_s, 2), kind.name, round(lasts_s, 3), draw, round(size, 4)))
        at_s += gap_share * between(rng, options.gap_s)
    return Schedule(profile, tuple(faults), heal_s)
