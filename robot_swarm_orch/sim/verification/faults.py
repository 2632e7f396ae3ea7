# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Which faults a fleet is given, and when: one checked options object, and a schedule from a seed.

A seed first draws a *profile*, which says what this run is about: elections, partitions, late
words, robots, disks, clocks, or a bit of everything. Within it some kinds of fault are left out at
random (swarm testing: A. Groce et al., "Swarm Testing", ISSTA 2012). A run with few kinds of
fault, often repeated, finds what a run with all of them buries; this is how the simulations of
FoundationDB and TigerBeetle find rare orders of events too.
"""

from dataclasses import dataclass
import random
from typing import Tuple

from robot_swarm_orch.config import check, check_ranges, param

EPOCH_S = 1_767_268_800.0
"""The true ROS time at the start of a run: 2026-01-01 12:00 UTC."""

OPERATIONS = {
    'pause': 'pause a robot, an area or the fleet, for `spell`',
    'drain': 'drain one or several robots, for `spell`',
    'block': 'block a node or a lane, for `spell`',
    'manual': 'take a robot over, drive it by hand, and hand it back',
    'strand': 'pause a loaded robot, put its load elsewhere, and strand it',
    'load_by_hand': 'put a load on an idle robot, and have it delivered',
    'occupy': 'put a pallet on a storage place, for `spell`',
    'clear': 'switch a robot off, clear it, settle or strand its load, and enrol it after `down`',
}
"""What an operator does (`simulated_operator.py`)."""

KINDS = {
    'crash_leader': 'kill the leader; it restarts after `down`',
    'crash_coordinator': 'kill any coordinator; it restarts after `down`',
    'crash_majority': 'kill a majority of coordinators at once; they restart after `outage`',
    'crash_at_write': 'cut the power during one of the next disk writes',
    'crash_voter': 'kill a coordinator just after it sends its next vote; it restarts at once',
    'flap_leaders': 'briefly kill or isolate one leader after another',
    'rolling_restart': 'restart all coordinators one after another',
    'freeze_leader': 'freeze the leader as with SIGSTOP, for `frozen`',
    'freeze_coordinator': 'freeze any coordinator as with SIGSTOP, for `frozen`',
    'slow_disk': 'slow down every disk sync of one coordinator, for `spell`',
    'full_disk': 'fill the disk of one coordinator, for `spell`',
    'isolate_leader': 'isolate the leader from the other coordinators, but not from the robots',
    'split': 'partition coordinators and robots into two sides',
    'one_way': 'cut the links between a coordinator and its peers in one direction',
    'cut_robots': 'cut the links between some robots and some coordinators, in one or both '
    'directions',
    'storm': 'drop, duplicate, delay and reorder messages on all links, for `spell`',
    'hold_words': 'hold back some messages on all links by 0.5 to 60 s, for `spell`',
    'crash_robot': "kill a robot's process; it restarts after `down`",
    'crash_robot_at_write': "kill a robot's process at its next journal write",
    'freeze_robot': "freeze a robot's process, for `frozen`",
    'jump_ros_time': "make a robot's ROS time jump backward or forward",
    'drift': "change the rate of one host's steady clock",
    'stale_odometry': "interrupt a robot's odometry, for `spell`",
    'stale_scan': "interrupt a robot's lidar, for `spell`",
    'second_program': "start a second process with a robot's name on the same base, for `spell`",
    'second_base': "interleave a robot's odometry with that of a second base, `apart` ahead of "
    'it, for `spell`',
    'refuse_words': 'make a robot reject most of its odometry as invalid, for `spell`',
    'set_sensor_clock': "shift the clock that stamps a robot's sensor data, for `spell`",
    'wipe_disk': 'kill a coordinator and restart it under the same name with an empty disk',
    'replace': 'kill a coordinator permanently and replace it through a membership change',
    'change_site': 'switch the fleet to a changed site',
    'miss_site_change': 'change the site while a robot is killed, frozen or cut off, until '
    '`spell` after it counts as lost',
    'alarm': 'send all robots to refuges, for `spell`',
    'wrong_clocks': 'set the ROS time of every machine wrong, also at the start of the run',
    'jump_coordinator_time': "make a coordinator's ROS time jump backward or forward",
    'delay_robots': 'suspend the processes of some robots at any point of their ticks, for '
    '`spell`',
    'delay_coordinator': "suspend a coordinator's process again and again, for `spell`",
    'restart_from_snapshot': 'restart one or all coordinators from a snapshot; one then leads',
    **OPERATIONS,
}
"""Every kind of fault; `down`, `outage`, `frozen` and `spell` are ranges of `FaultOptions`."""

PROFILES = {
    'mixed': tuple(kind for kind in KINDS
                   if kind not in ('alarm', 'miss_site_change', *OPERATIONS)),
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
    'vehicles': ('crash_robot', 'cut_robots', 'crash_leader'),  # and `vehicle_faults.py`
    'stops': ('hold_words', 'storm', 'split', 'cut_robots', 'crash_robot', 'crash_robot_at_write',
              'crash_leader', 'crash_majority'),
}
"""The kinds of fault that a profile is about."""

_EMPHASIS = {'recovery': ('strand', 'clear'), 'late_processes': ('delay_robots',),
             'sites': ('miss_site_change',),
             'operators': ('manual',)}  # kinds that no seed of the profile leaves out

ASKED_FOR = frozenset(('alarms', 'stops'))
"""Profiles that no seed draws: other seeds have alarms and emergency stops too."""


@dataclass(frozen=True)
class FaultOptions:
    """How many faults of which size; every range is [least, most]."""

    start_s: float = param(4.0, 'time before the first fault [s]', 0.0, 600.0)
    phase_s: Tuple[float, float] = param(
        (26.0, 40.0), 'duration of the fault phase, in which only safety is checked [s]')
    gap_s: Tuple[float, float] = param((0.5, 4.0), 'time from one fault to the next [s]')
    profile: str = param('', "fault profile; empty: chosen by the seed; 'none': no faults")
    keep_ratio: float = param(
        0.7, "fraction of a profile's fault kinds that a seed uses", 0.05, 1.0)
    down_s: Tuple[float, float] = param(
        (0.02, 6.0), 'downtime of a killed process; short times are as likely as long ones [s]')
    outage_s: Tuple[float, float] = param((0.5, 7.0), 'how long a majority is down [s]')
    frozen_s: Tuple[float, float] = param((0.05, 10.0), 'how long a process is frozen [s]')
    cut_s: Tuple[float, float] = param((0.1, 8.0), 'how long a partition lasts [s]')
    spell_s: Tuple[float, float] = param(
        (0.5, 6.0), 'duration of disk, link and sensor faults [s]')
    loss_ratio: Tuple[float, float] = param((0.0, 0.5), 'fraction of messages lost in a storm')
    duplicate_ratio: Tuple[float, float] = param(
        (0.0, 0.3), 'fraction of messages duplicated in a storm')
    delay_s: Tuple[float, float] = param(
        (0.0, 0.15), 'mean latency in a storm, which reorders messages [s]')
    hold_ratio: Tuple[float, float] = param((0.02, 0.9), 'fraction of messages that are held back')
    hold_s: Tuple[float, float] = param((0.5, 60.0), 'how long a message is held back [s]')
    sync_s: Tuple[float, float] = param((0.005, 0.6), 'duration of a sync on a slow disk [s]')
    drift_ratio: float = param(
        0.002, 'maximum drift of steady clocks, as a fraction', 0.0, 0.05)
    jump_s: Tuple[float, float] = param(
        (0.05, 86400.0), 'how far ROS time jumps or is wrong, either way [s]')
    late_s: Tuple[float, float] = param((0.2, 2.0), 'longest delay of a late process [s]')
    apart_m: Tuple[float, float] = param(
        (1.5, 6.0), 'how far ahead of a robot a second base with its name is [m]')

    def __post_init__(self):
        """Check ranges."""
        for name in ('phase_s', 'gap_s', 'down_s', 'outage_s', 'frozen_s', 'cut_s', 'spell_s',
                     'loss_ratio', 'duplicate_ratio', 'delay_s', 'hold_ratio', 'hold_s', 'sync_s',
                     'jump_s', 'late_s', 'apart_m'):
            low, high = object.__getattribute__(self, name)
            check(0.0 <= low <= high, f'{name} must be two numbers, minimum and maximum, not '
                  f'{low}, {high}')
            check(not name.endswith('ratio') or high < 1.0, f'{name} must stay below 1')
        check(self.gap_s[0] > 0.0, 'gap_s must be above 0')
        check(self.profile in ('', 'none', *PROFILES),
              f'profile {self.profile!r} is not one of {sorted(PROFILES)}')
        check_ranges(self)


@dataclass(frozen=True)
class Fault:
    """
    One fault of a schedule.

    draw: a number of its own in [0, 1), with which the injector chooses whom it hits, so that the
    choice depends on the seed alone and on who is there at that moment.
    """

    at_s: float
    kind: str
    lasts_s: float
    draw: float
    size: float = 0.0

    def __str__(self):
        """Return a line for people."""
        size = f', size {self.size:.4g}' if self.size else ''
        return f'{self.at_s:7.2f} s  {self.kind:<20} for {self.lasts_s:.2f} s{size}'


@dataclass(frozen=True)
class Schedule:
    """What a seed has in store: its profile, its faults in order, and when all of them end."""

    profile: str
    faults: Tuple[Fault, ...]
    heal_s: float

    def has(self, kind: str) -> bool:
        """Return whether a fault of this kind is scheduled."""
        return any(fault.kind == kind for fault in self.faults)

    def __str__(self):
        """Return the whole schedule for people."""
        return '\n'.join([f'profile {self.profile}, all faults end at {self.heal_s:.2f} s',
                          *map(str, self.faults)])


_LASTS = {'crash_majority': 'outage_s', 'freeze_leader': 'frozen_s',
          'freeze_coordinator': 'frozen_s', 'freeze_robot': 'frozen_s', 'isolate_leader': 'cut_s',
          'split': 'cut_s', 'one_way': 'cut_s', 'cut_robots': 'cut_s', 'storm': 'spell_s',
          'hold_words': 'spell_s', 'slow_disk': 'spell_s', 'full_disk': 'spell_s',
          'stale_odometry': 'spell_s', 'stale_scan': 'spell_s', 'second_program': 'spell_s',
          'second_base': 'spell_s', 'refuse_words': 'spell_s', 'set_sensor_clock': 'spell_s',
          'alarm': 'spell_s', 'delay_robots': 'spell_s', 'delay_coordinator': 'spell_s',
          'pause': 'spell_s', 'drain': 'spell_s', 'block': 'spell_s', 'occupy': 'spell_s',
          'miss_site_change': 'spell_s'}
_SIZES = {'slow_disk': 'sync_s', 'jump_ros_time': 'jump_s', 'set_sensor_clock': 'jump_s',
          'hold_words': 'hold_ratio', 'second_base': 'apart_m', 'jump_coordinator_time': 'jump_s',
          'delay_robots': 'late_s', 'delay_coordinator': 'late_s'}


def between(rng: random.Random, span: Tuple[float, float]) -> float:
    """Return a number of a range; orders of magnitude are equally likely where it spans many."""
    low, high = span
    if low > 0.0 and high > 20.0 * low:
        return low * (high / low) ** rng.random()
    return rng.uniform(low, high)


def draw_schedule(seed: int, options: FaultOptions = FaultOptions()) -> Schedule:
    """Return the faults of a seed; the same seed and options give the same faults."""
    rng = random.Random(f'faults {seed}')
    profile = options.profile or rng.choice(sorted(PROFILES.keys() - ASKED_FOR))
    heal_s = options.start_s + rng.uniform(*options.phase_s)
    if profile == 'none':
        return Schedule(profile, (), heal_s)
    kinds = PROFILES[profile]
    kept = [kind for kind in kinds if rng.random() < options.keep_ratio] or list(kinds)
    kept += _EMPHASIS.get(profile, ())
    # How dense a run's faults are is itself drawn: some are hurried, some leave time to settle.
    hurry = rng.uniform(0.4, 1.0)
    faults, at_s = [], options.start_s + rng.uniform(0.0, 1.0)
    while at_s < heal_s:
        kind = rng.choice(kept)
        faults.append(Fault(
            round(at_s, 2), kind, round(between(rng, getattr(
                options, _LASTS.get(kind, 'down_s'))), 3), rng.random(),
            round(between(rng, getattr(options, _SIZES[kind])), 4) if kind in _SIZES else 0.0))
        at_s += hurry * between(rng, options.gap_s)
    return Schedule(profile, tuple(faults), heal_s)
