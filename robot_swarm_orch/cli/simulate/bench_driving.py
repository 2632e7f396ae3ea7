# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench`: how robots drive, and who drives where."""

import argparse
from typing import Any

from robot_swarm_orch.cli.arguments import a_count, a_delay, a_positive, a_share
from robot_swarm_orch.cli.common import add_json


def _add_map(add: Any, also: str = '') -> None:
    """Add the option of every verb that needs a map."""
    add('--map', required=True, metavar='FILE',
        help=f'a site, or any map that `swarm map import` reads{also}')


def add_bench_avoidance(parts: Any) -> None:
    """Add `swarm bench avoidance`."""
    command = parts.add_parser(
        'avoidance', help='robots that swap sides of a circle where there is no roadmap',
        description='Let robots swap sides of a circle in virtual time, over a network that loses '
        'and delays their words, and judge every 10 ms whether two touch; then time decisions '
        'with 99 neighbours. docs/reference/performance.md.')
    add = command.add_argument
    add('--robots', type=a_count, default=20, metavar='N',
        help='how many robots (default: %(default)s)')
    add('--loss', type=a_share, default=0.0, metavar='SHARE',
        help='share of the words that are lost (default: %(default)g)')
    add('--delay', type=a_delay, default=0.1, metavar='SECONDS',
        help='mean of their random delay (default: %(default)g)')
    add('--seed', type=int, default=1, metavar='N',
        help='of network, clocks and pose errors (default: %(default)s)')
    add('--decisions', type=a_count, default=5000, metavar='N',
        help='how many decisions are timed (default: %(default)s)')
    add('--peer', default='', metavar='PYTHON',
        help='a Python that has pyrvo: RVO2 drives the same scene with perfect data')
    add_json(command)
    command.set_defaults(verb=_bench_avoidance)


def _bench_avoidance(options: Any) -> int:
    from robot_swarm_orch.evaluation.bench.driving.avoidance import (
        AvoidanceBenchOptions, run_bench)
    return run_bench(AvoidanceBenchOptions(
        options.robots, options.loss, options.delay, options.seed, options.decisions,
        options.peer), options.json)


def add_bench_traffic(parts: Any) -> None:
    """Add `swarm bench traffic`."""
    command = parts.add_parser(
        'traffic', help='throughput, waits and contacts of a fleet on a map, in virtual time',
        description='Let robots drive from goal to goal on a map in virtual time: real agents, '
        'a real coordinator, a network that loses and delays their words, and judges. Compares '
        'with robots that are alone on the map. docs/reference/performance.md.')
    add = command.add_argument
    _add_map(add)
    add('--scen', default='', metavar='FILE',
        help='a MovingAI scenario: starts and goals, in its name {seed} stands for the seed '
        '(default: random ones)')
    add('--robots', type=a_count, default=100, metavar='N',
        help='how many robots (default: %(default)s)')
    add('--loss', type=a_share, default=0.0, metavar='SHARE',
        help='share of the words that are lost (default: %(default)g)')
    add('--delay', type=a_delay, default=0.0, metavar='SECONDS',
        help='least delay of each word (default: %(default)g)')
    add('--duration', type=a_positive, default=600.0, metavar='SECONDS',
        help='of virtual time (default: %(default)g)')
    add('--settle', type=a_positive, default=120.0, metavar='SECONDS',
        help='goals are counted after this time (default: %(default)g)')
    add('--coordinators', type=int, choices=(1, 3, 5), default=1,
        help='how many coordinators (default: %(default)s)')
    which = command.add_mutually_exclusive_group()
    which.add_argument('--seed', type=int, default=1, metavar='N',
                       help='of goals and network (default: %(default)s)')
    which.add_argument('--seeds', type=some_seeds, default=(), metavar='N,N,...',
                       help='several: medians over them, and each')
    add('--workers', type=a_count, default=2, metavar='W',
        help='processes that share several seeds (default: %(default)s)')
    add('--peer', default='', metavar='PYTHON',
        help='a Python that has pypibt: PIBT drives the same goals with perfect data')
    add('--plot', default='', metavar='DIR',
        help='put the report into this folder and draw there throughput.png, of all reports that '
        'it holds, and space_time.png, of this run')
    add_json(command)
    add('--physics', choices=('kinematic', 'mujoco', 'gazebo'), default='kinematic',
        help='how bodies move: exactly as they are told, or with wheels that slip, masses and '
        'contacts, which needs MuJoCo or Gazebo (default: %(default)s)')
    command.set_defaults(verb=_bench_traffic)


def some_seeds(text: str) -> tuple:
    """Read seeds with commas between, each once."""
    try:
        seeds = tuple(map(int, text.split(',')))
    except ValueError:
        seeds = ()
    if not seeds or len(set(seeds)) < len(seeds):
        raise argparse.ArgumentTypeError(
            f'{text!r} must be whole numbers with commas between, each once, such as 1,2,3')
    return seeds


def _bench_traffic(options: Any) -> int:
    from robot_swarm_orch.evaluation.bench.driving.traffic import TrafficBenchOptions
    from robot_swarm_orch.evaluation.bench.driving.traffic_run import run_bench
    return run_bench(TrafficBenchOptions(
        options.map, options.scen, options.robots, options.loss, options.delay, options.seed,
        options.duration, options.settle, options.coordinators, options.seeds, options.workers,
        options.peer, options.plot, options.physics), options.json)


def add_bench_contacts(parts: Any) -> None:
    """Add `swarm bench contacts`."""
    command = parts.add_parser(
        'contacts', help='do robots ever touch, however bad the network and whoever dies',
        description='Seed after seed of traffic in virtual time over bad networks, with leaders '
        'and robots killed and all words cut off now and then. Judges look for contacts and for '
        'broken rules. A ledger sums what was driven. docs/reference/performance.md.')
    add = command.add_argument
    _add_map(add)
    add('--robots', type=a_count, default=100, metavar='N',
        help='robots of each seed (default: %(default)s)')
    add('--robot-seconds', type=a_positive, default=1e6, metavar='N',
        help='how much in all (default: %(default)g)')
    add('--seconds', type=a_positive, default=100.0, metavar='S',
        help='of virtual time for each seed (default: %(default)g)')
    add('--first-seed', type=a_count, default=0, metavar='N',
        help='the first one (default: the one after the last that the ledger has of this commit, '
        'map and number of robots, else 1)')
    add('--workers', type=a_count, default=2, metavar='W',
        help='processes that share the seeds (default: %(default)s)')
    add('--ray', default='', metavar='ADDRESS',
        help='the workers are on this Ray cluster, which has the map at the same place '
        '(default: none)')
    add('--ledger', default='', metavar='JSONL',
        help='a file to which each seed adds a line; what it holds in all is printed at start and '
        'end (default: none)')
    command.set_defaults(verb=_bench_contacts)


def _bench_contacts(options: Any) -> int:
    from robot_swarm_orch.evaluation.bench.driving.contacts import ContactsOptions, run_bench
    return run_bench(ContactsOptions(
        options.map, options.robots, options.robot_seconds, options.seconds, options.first_seed,
        options.workers, options.ledger, options.ray))


def add_bench_route(parts: Any) -> None:
    """Add `swarm bench route`."""
    command = parts.add_parser(
        'route', help='how long a robot takes to know its way after a new order',
        description='Give robots one order after another and time the decision about the route: '
        'to new and to known goals, round what is blocked, and for all robots at once. Compares '
        "with SciPy's searches on the same graph. docs/reference/performance.md.")
    add = command.add_argument
    _add_map(add, ', or COLUMNSxROWS for a grid that is made, such as 500x140')
    add('--no-racks', dest='racks', action='store_false',
        help='a grid that is made has no racks: all of its floor is free')
    add('--robots', type=a_count, default=100, metavar='N',
        help='how many robots (default: %(default)s)')
    add('--orders', type=a_count, default=2000, metavar='N',
        help='how many orders of each kind (default: %(default)s)')
    add('--seed', type=int, default=1, metavar='N',
        help='of starts and goals (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_route)


def _bench_route(options: Any) -> int:
    from robot_swarm_orch.evaluation.bench.driving.route import RouteBenchOptions, run_bench
    return run_bench(RouteBenchOptions(
        options.map, options.robots, options.seed, options.orders, options.racks), options.json)


def add_bench_site(parts: Any) -> None:
    """Add `swarm bench site`."""
    command = parts.add_parser(
        'site', help='what it costs a fleet at work that its site changes',
        description='Let a fleet work in virtual time while an aisle goes, a street is turned, '
        'three nodes move and a place is added, beside one that began with the new site. The exit '
        'status is 1 if a judge found something. docs/reference/performance.md.')
    add = command.add_argument
    add('--map', default='', metavar='FILE', help='site file (default: the demo warehouse)')
    add('--robots', type=a_count, default=100, metavar='N',
        help='how many robots (default: %(default)s)')
    add('--seed', type=int, default=1, metavar='N',
        help='of orders, network and edits (default: %(default)s)')
    add('--duration', type=a_positive, default=600.0, metavar='SECONDS',
        help='for how long orders are counted, in virtual time (default: %(default)g)')
    add_json(command)
    command.set_defaults(verb=_bench_site)


def _bench_site(options: Any) -> int:
    from robot_swarm_orch.about import default_site_file
    from robot_swarm_orch.evaluation.bench.driving.site_change import run_bench, SiteBenchOptions
    return run_bench(SiteBenchOptions(
        options.map or default_site_file(), options.robots, options.seed,
        count_s=options.duration), options.json)
