# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm demo` and `swarm chaos`: fleets that run on this machine alone."""

import argparse
from dataclasses import asdict, fields
import os
import sys

from robot_swarm_orch.cli.arguments import (
    a_count, a_positive, a_whole, add_ordinary_day, chosen_domain, stay_on_this_machine)
from robot_swarm_orch.cli.common import add_command, add_domain, on_fleet
from robot_swarm_orch.domain.simtime.state import parse_speed
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.chaos import needs_network, scenario_faults, SCENARIOS
from robot_swarm_orch.evaluation.demo.options import DemoOptions, QUICK_DURATION_S, QUICK_FAULTS
from robot_swarm_orch.evaluation.demo.page import free_port, has_display
from robot_swarm_orch.evaluation.demo.staging import STAGED
from robot_swarm_orch.evaluation.demo.timeline import KINDS, NETWORK_KINDS
from robot_swarm_orch.gateway import packages
from robot_swarm_orch.gateway.settings import GatewayConfig

_HEAR_S = 10.0  # for a running fleet to be heard
SKIPPED = 77  # exit status that test harnesses know for what a machine can't do
_CHAOS_HELP = """\
Run the demo fleet and inject faults into its real processes and DDS network.
The demo's invariant checks apply, plus checks for each fault. The run ends
with a report. The exit status is 0 if all checks pass, and 77 if this machine
does not permit what the scenario needs. See docs/how_to/simulate.md.

scenarios:
{scenarios}"""
_DEMO_HELP = """\
Run a simulated warehouse over DDS, with robots, coordinators, a stream of
orders and injected faults, and watch it in the web UI. The fleet follows the
simulator's clock, so it runs more slowly on a slow machine; --real-time uses
the system's steady clock instead.

The run ends with a report (report.txt, report.json and plots). The exit status
is 0 if all invariants and limits hold, and 3 if the only failure is that this
machine is too slow for the number of robots. See docs/how_to/simulate.md."""


def add_demo(verbs) -> None:
    """Add `swarm demo`."""
    command = add_command(verbs, 'demo', _demo, _DEMO_HELP, raw=True)
    command.set_defaults(**asdict(DemoOptions()))
    add = command.add_argument
    add('--quick', action='store_true',
        help=f'a narrated run of {QUICK_DURATION_S:g} s, with a leader failover and a loss of '
        'quorum; it prints a summary instead of the full report')
    add('--robots', type=a_count, default=None, metavar='N',
        help=f'number of robots (default: {DemoOptions.robots}; on your own site, at most one '
        'per parking place and charger)')
    pace = command.add_mutually_exclusive_group()
    pace.add_argument('--speed', type=_a_speed, metavar='FACTOR',
                      help='target real-time factor, such as 0.5, 2 or max (default: 1)')
    pace.add_argument('--real-time', action='store_true',
                      help='use the steady clock instead of simulation time; a slow machine then '
                      'has late ticks')
    add('--robots-per-process', type=a_count, metavar='N',
        help='maximum number of robots per process; 1 matches real robots (default: %(default)s)')
    add('--duration', type=a_positive, dest='duration_s', default=None, metavar='SECONDS',
        help='simulated seconds from the first order to the last; measuring throughput needs 180 '
        f's without faults (default: {DemoOptions.duration_s:g})')
    add('--seed', type=int, metavar='N',
        help='random seed for orders and the simulation (default: %(default)s)')
    add('--faults', metavar='LIST',
        help='faults to inject: `default` kills the leader and later a majority; `none`; or '
        'KIND[:COORDINATOR]@SECONDS[+SECONDS],... where KIND is one of '
        f'{", ".join(sorted(set(KINDS) - NETWORK_KINDS))} (default: %(default)s)')
    add('--coordinators', type=int, choices=(1, 3, 5),
        help='number of coordinators (default: %(default)s)')
    _add_place(command)
    add('--metrics-port', type=int, default=0, metavar='BASE',
        help='serve Prometheus metrics from each process, on ports starting at BASE, listed in '
        'DIR/run/prometheus_targets.json (default: none)')
    add('--log-format', choices=('text', 'json'), default='text',
        help='format of the logs in DIR/run/logs; json writes one line per order event (default: '
        '%(default)s)')
    add('--camera-frames', type=a_positive, dest='camera_frames_per_s', metavar='PER_SECOND',
        help='enable lane cameras, with this many images per second for the whole fleet; needs '
        'MuJoCo and OpenGL (default: no cameras)')
    add('--physics', choices=('kinematic', 'mujoco', 'gazebo'),
        help='physics engine: kinematic follows commands exactly; mujoco and gazebo simulate '
        'wheel slip, mass and contacts and must be installed (default: %(default)s)')
    add('--gazebo-window', action='store_true', help='use --physics gazebo, and open its window '
        'instead of a browser; ./swarm installs Gazebo if needed')
    add_ordinary_day(command)
    add('--signed', action='store_true', help='enable message authentication, with keys generated '
        'for this run (see docs/how_to/authentication.md)')
    add('--no-gateway', action='store_true', help='do not serve the web UI and HTTP API')
    add('--viewers', type=a_count, default=0, metavar='N',
        help='connect this many simulated web UI viewers for the second half of the run; the '
        'report compares the halves (default: none)')
    add('--no-open', action='store_true', help='print the URL of the web UI without opening a '
        'browser')


def _add_place(command) -> None:
    """Add where a simulated fleet runs, and where its report goes."""
    add = command.add_argument
    add('--out', metavar='DIR',
        help='folder for the report, logs and data (default: %(default)s)')
    add('--site-file', default='', metavar='YAML', help='site file (default: the demo warehouse)')
    add('--retries', type=a_positive, dest='retries_per_s', metavar='PER_SECOND',
        help='resubmit random orders, including ended ones, at this rate per second (default: '
        'resubmit only until answered)')
    add('--trip', type=a_positive, dest='trip_m', metavar='METERS',
        help='maximum straight-line distance from pick to station, in meters (default: unlimited)')
    add('--handling', type=a_positive, dest='handling_s', metavar='SECONDS',
        help="duration of a pick or drop in seconds (default: the simulator's 5 s)")
    add('--backlog', type=a_whole, default=None, metavar='N',
        help='submit new orders whenever fewer than N wait for a robot (default: a quarter of the '
        'robots, at least 10); 0: submit none, for your own orders or goals from RViz')
    add('--waves', action='store_true', help='submit orders in groups, some with dependencies and '
        'appointments')
    add_domain(command)
    add('--start-timeout', type=a_positive, dest='start_timeout_s', metavar='SECONDS',
        help='startup timeout in seconds; on simulation time, per 100 robots (default: '
        '%(default)g)')


def add_chaos(verbs) -> None:
    """Add `swarm chaos`."""
    lines = '\n'.join(f'  {name:15}{scenario.summary} ({scenario.duration_s:g} s)'
                      for name, scenario in SCENARIOS.items())
    command = add_command(verbs, 'chaos', _chaos, _CHAOS_HELP.format(scenarios=lines), raw=True)
    command.set_defaults(**asdict(DemoOptions()))
    add = command.add_argument
    add('--scenario', required=True, choices=tuple(SCENARIOS), metavar='NAME',
        help='scenario to run, from the list above')
    add('--robots', type=a_count, default=20, metavar='N',
        help='number of robots (default: %(default)s)')
    add('--duration', type=a_positive, dest='duration_s', default=None, metavar='SECONDS',
        help='seconds from the first order to the last; the scenario repeats as often as it fits '
        "(default: the scenario's duration)")
    add('--seed', type=int, metavar='N',
        help='random seed for orders, the simulation and the fault schedule (default: '
        '%(default)s)')
    add('--coordinators', type=int, choices=(3, 5),
        help='number of coordinators (default: %(default)s)')
    add('--staging', default='', metavar='SITE', help='inject the faults into the running fleet '
        'of this site, after two confirmations; its coordinators must run on this machine; '
        f'scenarios: {", ".join(STAGED)} (default: start a demo fleet)')
    _add_place(command)


def _demo(options) -> int:
    if options.gazebo_window:
        if options.physics == 'mujoco':
            raise ConfigError('--gazebo-window cannot show --physics mujoco: leave one out')
        options.physics, options.no_open = 'gazebo', True
    robots = options.robots or _usual_robots(options.site_file)
    if options.real_time:
        _warn_if_too_many(robots)
    if options.duration_s is None:
        options.duration_s = QUICK_DURATION_S if options.quick else DemoOptions.duration_s
    if options.quick and (options.duration_s, options.faults) == (
            QUICK_DURATION_S, DemoOptions.faults):
        options.faults = QUICK_FAULTS
    return _run(_chosen(options, robots=robots, simulation_time=not options.real_time,
                        gateway_port=0 if options.no_gateway else _gateway_port(),
                        opens_browser=not options.no_open and has_display(os.environ)))


def _a_speed(text: str) -> float:
    try:
        return parse_speed(text)
    except ConfigError as error:
        raise argparse.ArgumentTypeError(str(error)) from error


def _usual_robots(site_file: str) -> int:
    """Return the default number of robots, or fewer on a site that cannot park so many."""
    if not site_file:
        return DemoOptions.robots
    from robot_swarm_orch.site import load_site, PlaceKind
    site = load_site(site_file)
    places = sum(len(site.names_of(kind)) for kind in (PlaceKind.PARKING, PlaceKind.CHARGER))
    return max(1, min(DemoOptions.robots, places))


def _warn_if_too_many(robots: int) -> None:
    """Say before the start how many robots this machine runs in real time, if that is fewer."""
    from robot_swarm_orch.evaluation.demo.capacity import LEAST, MOST, robots_for_this_machine
    fitting = robots_for_this_machine() if robots > LEAST else robots
    if fitting < min(robots, MOST):
        print(f'this machine can run about {fitting} robots in real time, so {robots} may have '
              'late ticks; without --real-time it can run any number, more slowly', flush=True)


def _gateway_port() -> int:
    """Return a port for the page; 0, having said why, if there can't be one."""
    if not packages.are_installed():
        print(f'the web UI is not available: {packages.HOW_TO_GET}', file=sys.stderr)
        return 0
    return free_port(GatewayConfig().port)


def _harm_running(options) -> int:
    """Harm a fleet that somebody else has started, on its own domain."""
    from robot_swarm_orch.cli.verbs.chaos_verbs import harm
    if options.domain is not None:
        os.environ['ROS_DOMAIN_ID'] = str(options.domain)
    options.site, options.timeout = options.staging, _HEAR_S
    return on_fleet(harm, options)


def _chaos(options) -> int:
    if options.staging:
        return _harm_running(options)
    duration_s = options.duration_s or SCENARIOS[options.scenario].duration_s
    coordinators = tuple(f'c{number + 1}' for number in range(options.coordinators))
    demo_options = _chosen(options, duration_s=duration_s, faults=scenario_faults(
        options.scenario, duration_s, coordinators, options.seed))
    return (_run_apart(demo_options, coordinators) if needs_network(options.scenario)
            else _run(demo_options))


def _chosen(options, **derived) -> DemoOptions:
    """Return the options of a run: the flags have the names of its fields."""
    given = {item.name: getattr(options, item.name) for item in fields(DemoOptions)}
    return DemoOptions(**{**given, **derived, 'domain': chosen_domain(options.domain),
                          'backlog': options.backlog or 0, 'no_orders': options.backlog == 0})


def _run_apart(options: DemoOptions, coordinators) -> int:
    """Run a fleet whose coordinators' links can be cut; skip it where the machine forbids that."""
    from robot_swarm_orch.evaluation.demo import namespaces
    reason = namespaces.why_not()
    if reason:
        print(f'swarm: skipped: scenario {options.scenario} needs network namespaces, which this '
              f'machine does not provide: {reason}', file=sys.stderr)
        return SKIPPED
    namespaces.enter(sys.argv[1:])
    with namespaces.Network(coordinators) as network:
        return _run(options, network)


def _run(options: DemoOptions, network=None) -> int:
    """Run a fleet, in an environment that is set before ROS is imported."""
    stay_on_this_machine(options.domain, apart=network is not None)
    from robot_swarm_orch.evaluation.demo.main import run_demo
    from robot_swarm_orch.evaluation.trials.demo_client import DemoClient
    return run_demo(options, DemoClient, network)
