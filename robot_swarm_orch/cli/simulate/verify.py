# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm verify`."""

import argparse
from pathlib import Path

from robot_swarm_orch.cli.arguments import a_count, add_ordinary_day
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.verification.profiles import PROFILES
from robot_swarm_orch.sim.verification.saving import FAILURES

_HELP = """\
Run one fleet per seed in virtual time with injected faults: real coordinator
and robot code on simulated networks, disks, clocks and a simulated warehouse.
The first phase checks safety: all invariants at every step. Then all faults
are removed and liveness is checked: there is a leader, all robots move, and
every accepted order ends within a time limit.

Without --profile, seeds that end in 4 or 9 add place groups, confirmations and
buttons. Those that end in 8 or 9 add plugins that choose at random, raise,
answer nonsense, overrun, hang and crash. The summary counts each fault and
operator command, and says which features the seeds had.

With --sites, each seed also generates the site, fleet and orders. It fails on
a stall, motion without progress, an empty battery, a violated invariant, or a
fleet that has a parking place or charger for every robot and takes over twice
as long as with all orders pinned to one robot. With --breakdowns as well,
robots die and places close for good. Orders that are still possible must be
done, the others must say why and what to do, and no battery may run empty
while a charger is reachable.

With --combinations, seeds are the rows of covering arrays over polygon robots,
VDA 5050, lifts, doors, free zones, docking, place groups, confirmations, site
changes, alarms for the site and for an area, and message authentication. Seven
seeds combine every pair at least twice. A matrix shows in how many seeds one
robot really used both features, and which pairs the product refuses. From seed
8 on, relays are a feature too: the real relay and link code, with restarts,
stalls, lost paths and emergency stops. With --relays, every seed has them. From
seed 15 on, another feature is lidars with real drivers' quirks and faults.

With --operator, a random operator submits orders of every kind, sends every
command and query and changes the site, sensibly or not, while robots and the
leader fail. Some seeds have relays, real bases, lidar profiles, walls, people
and boxes to pass, tracked forklifts, or storage. A seed fails on an exception,
a stall, a stock error or another violated invariant.

With --vehicles, each seed draws VDA 5050 vehicles from what the standard leaves
open. They reject what their factsheet forbids. Their adapter, their power and
their operating mode are interrupted at each point of an order in turn. A seed
fails on a stall, a stock error or another violated invariant.

Runs are deterministic. In every mode, a failing seed is shrunk to a short
scenario for `swarm simulate`, and the exit status is 1. See
docs/concepts/verification.md for what is simulated and checked, and the limits
of the method."""
_RANGES = """\
faults that a profile selects from:
  coordinators       kills, freezes, delays, restarts from snapshots, power loss
                     during writes, slow, full or wiped disks, replacement
  network            partitions, one-way cuts; lost, duplicated and reordered
                     messages; delays up to 60 s
  robots             kills, freezes, delays up to 2 s within a control tick,
                     sensor failures, duplicate ids
  clocks             ROS time that jumps or is wrong by up to a day; drift up to
                     0.2 %
  operations         site changes; repeated, canceled and amended orders; late
                     or reordered emergency stops and releases; alarms
  operators          pause, drain, block, manual mode, occupy, unload (profile
                     operators); strand, clear, settle, enrol (profile recovery)
  VDA 5050 vehicles  reboots, rejections, fatal errors, lost connections
                     (profile vehicles)

what --sites generates:
  families          trees, corridors with pockets, deep dead ends, loops,
                    grids, mixed directions, floors with lifts
  features          doors, restricted areas, diagonal or close lanes, stations
                    on through lanes
  sizes             nodes 1.5 to 20 m apart; 2 to 12 robots of 0.3 to 2 m/s,
                    some VDA 5050; 1 to 3 chargers
  every third seed  30 % message loss throughout; temporary kills, closures,
                    pauses, stuck devices and dead chargers"""
_ROBOTS = 10
_SHRINK_RUNS, _OPERATOR_SHRINK_RUNS = 20, 200  # the operator's runs are short


def add_verify(verbs) -> None:
    """Add `swarm verify`."""
    command = add_command(verbs, 'verify', _verify, _HELP, raw=True, epilog=_RANGES)
    add = command.add_argument
    add('--seeds', type=a_count, default=100, metavar='N',
        help='number of seeds (default: %(default)s)')
    add('--first-seed', type=int, default=1, metavar='S', help='first seed (default: 1)')
    add('--robots', type=a_count, default=_ROBOTS, metavar='R',
        help='number of robots per fleet (default: %(default)s)')
    add('--workers', type=a_count, default=2, metavar='W',
        help='number of worker processes (default: %(default)s)')
    add('--ray', default='', metavar='ADDRESS',
        help='run the workers on a Ray cluster: host:port, auto for the one running on this '
        'machine, or local to start one (default: none)')
    add('--profile', default='', choices=('none', *PROFILES),
        help='fault profile (default: chosen at random per seed)')
    add('--faults', default='', metavar='YAML',
        help='file that sets the number and size of faults, with the keys in '
        'docs/reference/faults.md (default: the built-in values)')
    add('--sites', nargs='?', const='all', choices=('all', *FAMILIES), metavar='FAMILY',
        help=f'generate a site per seed, of one family or of all in turn: {", ".join(FAMILIES)}')
    add('--breakdowns', action='store_true',
        help='with --sites: robots die and places close for good; with --seeds 1, print the '
        'site, the timeline and the final state')
    add('--combinations', action='store_true',
        help='generate sites that combine features, and print the pairs covered; implies --sites')
    add('--relays', action='store_true',
        help='connect the robots of every seed through relays; implies --combinations, '
        'unless with --operator')
    add('--operator', action='store_true',
        help='send random orders, commands, queries and site changes; implies --sites')
    add('--vehicles', action='store_true',
        help='draw VDA 5050 vehicles that take the liberties of the standard; implies --sites')
    add_ordinary_day(command, None,
                     'in every fifth seed of --sites, --combinations and --operator')
    add('--storage', action='store_true', default=None,
        help='with --combinations or --operator: racks, deep lanes, loaded speeds, orders by load '
        'and amended destinations in every seed (default: in every fourth)')
    add('--no-storage', action='store_false', dest='storage', default=None,
        help='leave these out of every seed')
    add('--shrink-runs', type=int, metavar='N',
        help='most runs to spend on shrinking each failed seed; 0: save it whole '
        f'(default: {_SHRINK_RUNS}, with --operator {_OPERATOR_SHRINK_RUNS})')
    add('--results', type=Path, metavar='JSONL',
        help='with --sites: append one JSON line per seed, and skip the seeds already there')
    add('--failures', type=Path, metavar='FOLDER',
        help=f'where failed seeds are saved as scenarios (default: {FAILURES})')
    add('--full-solo', action='store_true',
        help='with --sites: run the pinned orders to the end, for the exact ratio of times')


def _verify_sites(options: argparse.Namespace) -> int:
    if options.profile or options.faults or options.robots != _ROBOTS:
        raise ConfigError('--sites generates the robots and faults of each seed: remove --robots, '
                          '--profile and --faults')
    if options.breakdowns and options.full_solo:
        raise ConfigError('--breakdowns makes no comparison with one robot: remove --full-solo')
    family = '' if options.sites in (None, 'all') else options.sites
    if options.combinations and (family or options.breakdowns or options.full_solo):
        raise ConfigError('--combinations chooses its own sites and faults: remove the family, '
                          '--breakdowns and --full-solo')
    if options.operator and (family or options.breakdowns or options.full_solo
                             or options.combinations):
        raise ConfigError('--operator chooses its own sites and faults: remove the family, '
                          '--breakdowns, --combinations and --full-solo')
    if options.vehicles and (family or options.breakdowns or options.full_solo or options.operator
                             or options.combinations or options.ordinary_day):
        raise ConfigError('--vehicles chooses its own site and faults: remove the family, the '
                          'other modes, --ordinary-day and --full-solo')
    if options.ordinary_day and options.breakdowns:
        raise ConfigError('--breakdowns runs on an empty floor: remove --ordinary-day')
    from robot_swarm_orch.sim.verification.generated_verify import SitesOptions, verify_sites
    return verify_sites(SitesOptions(
        options.seeds, options.first_seed, options.workers, options.failures or FAILURES,
        family, options.results, options.full_solo, options.ray, options.breakdowns,
        options.combinations, options.operator, options.shrink_runs, options.relays,
        options.ordinary_day, options.storage, options.vehicles))


def _verify(options) -> int:
    options.combinations |= options.relays and not options.operator
    if options.shrink_runs is None:
        options.shrink_runs = _OPERATOR_SHRINK_RUNS if options.operator else _SHRINK_RUNS
    if options.shrink_runs < 0:
        raise ConfigError(f'--shrink-runs is {options.shrink_runs}: it must be 0 or more')
    if options.storage and not (options.combinations or options.operator):
        raise ConfigError('--storage applies to two modes: add --combinations or --operator')
    if options.sites or options.combinations or options.operator or options.vehicles:
        return _verify_sites(options)
    if options.breakdowns:
        raise ConfigError('--breakdowns applies to generated sites: add --sites')
    if options.results or options.full_solo:
        raise ConfigError('--results and --full-solo apply to generated sites: add --sites')
    from robot_swarm_orch.sim.verification.verify import run_verify, VerifyOptions
    return run_verify(VerifyOptions(options.seeds, options.first_seed, options.robots,
                                    options.workers, options.profile, options.faults,
                                    options.ray, options.ordinary_day or 0.0,
                                    options.failures or FAILURES, options.shrink_runs))
