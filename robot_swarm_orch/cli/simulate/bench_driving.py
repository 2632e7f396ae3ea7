# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench`: benchmarks of driving, routing and traffic control."""

import argparse

from robot_swarm_orch.cli.arguments import a_count, a_delay, a_positive, a_share
from robot_swarm_orch.cli.commands import AddArgument, Subcommands
from robot_swarm_orch.cli.common import add_json


def _add_map(add: AddArgument, also: str = '') -> None:
    """Add the option of every verb that needs a map."""
    add('--map', required=True, metavar='FILE',
        help=f'site file, or any map that `swarm map import` reads{also}')


def add_bench_avoidance(parts: Subcommands) -> None:
    """Add `swarm bench avoidance`."""
    command = parts.add_parser(
        'avoidance', help='collision avoidance in a free zone',
        description='Robots cross a circle in virtual time, over a network that loses and delays '
        'messages. Check for contacts every 10 ms, then time decisions with 99 neighbors. See '
        'docs/reference/performance.md.')
    add = command.add_argument
    add('--robots', type=a_count, default=20, metavar='N',
        help='number of robots (default: %(default)s)')
    add('--loss', type=a_share, default=0.0, metavar='SHARE',
        help='fraction of messages lost (default: %(default)g)')
    add('--delay', type=a_delay, default=0.1, metavar='SECONDS',
        help='mean random message delay in seconds (default: %(default)g)')
    add('--seed', type=int, default=1, metavar='N',
        help='random seed for the network, clocks and pose errors (default: %(default)s)')
    add('--decisions', type=a_count, default=5000, metavar='N',
        help='number of decisions to time (default: %(default)s)')
    add('--peer', default='', metavar='PYTHON',
        help='Python interpreter with pyrvo, to compare with RVO2 on perfect data (default: no '
        'comparison)')
    add_json(command)
    command.set_defaults(verb=_bench_avoidance)


def _bench_avoidance(options: argparse.Namespace) -> int:
    from robot_swarm_orch.benchmarks.driving.avoidance import (
        AvoidanceBenchOptions, run_bench)
    return run_bench(AvoidanceBenchOptions(
        options.robots, options.loss, options.delay, options.seed, options.decisions,
        options.peer), options.json)


def add_bench_traffic(parts: Subcommands) -> None:
    """Add `swarm bench traffic`."""
    command = parts.add_parser(
        'traffic', help='throughput, waiting and contacts of a fleet on a map, in virtual time',
        description='Robots drive from goal to goal on a map in virtual time, with real agents, a '
        'real coordinator, invariant checkers and a network that loses and delays messages. '
        'Throughput is compared with the congestion-free upper bound. See '
        'docs/reference/performance.md.')
    add = command.add_argument
    _add_map(add)
    add('--scen', default='', metavar='FILE',
        help='MovingAI scenario with starts and goals; {seed} in its name is replaced by the seed '
        '(default: random starts and goals)')
    add('--robots', type=a_count, default=100, metavar='N',
        help='number of robots (default: %(default)s)')
    add('--loss', type=a_share, default=0.0, metavar='SHARE',
        help='fraction of messages lost (default: %(default)g)')
    add('--delay', type=a_delay, default=0.0, metavar='SECONDS',
        help='minimum message delay in seconds (default: %(default)g)')
    add('--duration', type=a_positive, default=600.0, metavar='SECONDS',
        help='duration in seconds of virtual time (default: %(default)g)')
    add('--settle', type=a_positive, default=120.0, metavar='SECONDS',
        help='warm-up in seconds before goals are counted (default: %(default)g)')
    add('--coordinators', type=int, choices=(1, 3, 5), default=1,
        help='number of coordinators (default: %(default)s)')
    which = command.add_mutually_exclusive_group()
    which.add_argument('--seed', type=int, default=1, metavar='N',
                       help='random seed for goals and the network (default: %(default)s)')
    which.add_argument('--seeds', type=some_seeds, default=(), metavar='N,N,...',
                       help='run several seeds and report each one and the medians (default: only '
                       '--seed)')
    add('--workers', type=a_count, default=2, metavar='W',
        help='number of worker processes for --seeds (default: %(default)s)')
    add('--peer', default='', metavar='PYTHON',
        help='Python interpreter with pypibt, to compare with PIBT on perfect data (default: no '
        'comparison)')
    add('--plot', default='', metavar='DIR',
        help='save the report in this folder and plot throughput.png (all reports there) and '
        'space_time.png (this run) (default: no plots)')
    add_json(command)
    add('--physics', choices=('kinematic', 'mujoco', 'gazebo'), default='kinematic',
        help='physics engine: kinematic follows commands exactly; mujoco and gazebo simulate '
        'wheel slip, mass and contacts and must be installed (default: %(default)s)')
    command.set_defaults(verb=_bench_traffic)


def some_seeds(text: str) -> tuple:
    """Read seeds with commas between, each once."""
    try:
        seeds = tuple(map(int, text.split(',')))
    except ValueError:
        seeds = ()
    if not seeds or len(set(seeds)) < len(seeds):
        raise argparse.ArgumentTypeError(
            f'{text!r} must be distinct whole numbers separated by commas, such as 1,2,3')
    return seeds


def _bench_traffic(options: argparse.Namespace) -> int:
    from robot_swarm_orch.benchmarks.driving.traffic import TrafficBenchOptions
    from robot_swarm_orch.benchmarks.driving.traffic_run import run_bench
    return run_bench(TrafficBenchOptions(
        options.map, options.scen, options.robots, options.loss, options.delay, options.seed,
        options.duration, options.settle, options.coordinators, options.seeds, options.workers,
        options.peer, options.plot, options.physics), options.json)


def add_bench_contacts(parts: Subcommands) -> None:
    """Add `swarm bench contacts`."""
    command = parts.add_parser(
        'contacts', help='collisions under network faults and crashes',
        description='Run traffic in virtual time for many seeds, with lossy networks, killed '
        'leaders and robots, and total network outages. Check for contacts and invariant '
        'violations, and sum the results in a ledger. See docs/reference/performance.md.')
    add = command.add_argument
    _add_map(add)
    add('--robots', type=a_count, default=100, metavar='N',
        help='number of robots per seed (default: %(default)s)')
    add('--robot-seconds', type=a_positive, default=1e6, metavar='N',
        help='total robot-seconds to simulate (default: %(default)g)')
    add('--seconds', type=a_positive, default=100.0, metavar='S',
        help='seconds of virtual time per seed (default: %(default)g)')
    add('--first-seed', type=a_count, default=0, metavar='N',
        help="first seed (default: after the ledger's last seed for this commit, map and number "
        'of robots, else 1)')
    add('--workers', type=a_count, default=2, metavar='W',
        help='number of worker processes (default: %(default)s)')
    add('--ray', default='', metavar='ADDRESS',
        help='run the workers on this Ray cluster, which needs the map at the same path (default: '
        'none)')
    add('--ledger', default='', metavar='JSONL',
        help='append one line per seed to this file, and print its totals at the start and end '
        '(default: none)')
    command.set_defaults(verb=_bench_contacts)


def _bench_contacts(options: argparse.Namespace) -> int:
    from robot_swarm_orch.benchmarks.driving.contacts import ContactsOptions, run_bench
    return run_bench(ContactsOptions(
        options.map, options.robots, options.robot_seconds, options.seconds, options.first_seed,
        options.workers, options.ledger, options.ray))


def add_bench_route(parts: Subcommands) -> None:
    """Add `swarm bench route`."""
    command = parts.add_parser(
        'route', help='route planning latency after a new order',
        description='Give robots one order after another and time route planning: to new and '
        "known goals, around blocked nodes, and for all robots at once. Compares with SciPy's "
        'searches on the same graph. See docs/reference/performance.md.')
    add = command.add_argument
    _add_map(add, ', or COLUMNSxROWS for a generated grid, such as 500x140')
    add('--no-racks', dest='racks', action='store_false',
        help='generate the grid without racks')
    add('--robots', type=a_count, default=100, metavar='N',
        help='number of robots (default: %(default)s)')
    add('--orders', type=a_count, default=2000, metavar='N',
        help='number of orders of each kind (default: %(default)s)')
    add('--seed', type=int, default=1, metavar='N',
        help='random seed for starts and goals (default: %(default)s)')
    add_json(command)
    command.set_defaults(verb=_bench_route)


def _bench_route(options: argparse.Namespace) -> int:
    from robot_swarm_orch.benchmarks.driving.route import RouteBenchOptions, run_bench
    return run_bench(RouteBenchOptions(
        options.map, options.robots, options.seed, options.orders, options.racks), options.json)


def add_bench_site(parts: Subcommands) -> None:
    """Add `swarm bench site`."""
    command = parts.add_parser(
        'site', help='cost of changing the site of a working fleet',
        description='Run a fleet in virtual time while an aisle is removed, a lane is reversed, '
        'three nodes move and a place is added. Compare it with a fleet that started on the new '
        'site. The exit status is 1 if an invariant is violated. See '
        'docs/reference/performance.md.')
    add = command.add_argument
    add('--map', default='', metavar='FILE', help='site file (default: the demo warehouse)')
    add('--robots', type=a_count, default=100, metavar='N',
        help='number of robots (default: %(default)s)')
    add('--seed', type=int, default=1, metavar='N',
        help='random seed for orders, the network and edits (default: %(default)s)')
    add('--duration', type=a_positive, default=600.0, metavar='SECONDS',
        help='seconds of virtual time during which orders are counted (default: %(default)g)')
    add_json(command)
    command.set_defaults(verb=_bench_site)


def _bench_site(options: argparse.Namespace) -> int:
    from robot_swarm_orch.about import default_site_file
    from robot_swarm_orch.benchmarks.driving.site_change import run_bench, SiteBenchOptions
    return run_bench(SiteBenchOptions(
        options.map or default_site_file(), options.robots, options.seed,
        count_s=options.duration), options.json)
