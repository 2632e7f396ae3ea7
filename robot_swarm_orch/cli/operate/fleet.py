# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line for a glance at the fleet, an emergency stop, and the floor it drives on."""

from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, add_site_file, on_fleet


def add_glances(verbs) -> None:
    """Add `swarm robots` and `swarm leader`."""
    for name, verb in (('robots', _robots), ('leader', _leader)):
        command = verbs.add_parser(name, help=help_of(name), description=f'Show {help_of(name)}.')
        add_common(command)
        add_json(command)
        if name == 'robots':
            add_site_file(command)
        command.set_defaults(verb=verb)


def add_stop(verbs) -> None:
    """Add `swarm estop`."""
    command = verbs.add_parser(
        'estop', help=help_of('estop'),
        description='Stop the whole fleet, or some robots, at once. The stop latches: only '
        '--release ends it. Releasing the fleet leaves the stops of single robots in force, and '
        'releasing a robot those of the fleet. It needs no leader. It is no certified safety '
        'function.')
    add_common(command)
    command.add_argument('robot', metavar='ROBOT', nargs='*', help='these robots only')
    command.add_argument('--robot', nargs='+', default=(), dest='robots', metavar='ID',
                         help='the same')
    instead = command.add_mutually_exclusive_group()
    instead.add_argument('--release', action='store_true',
                         help='end the stops of the fleet, or of the robots that are named')
    instead.add_argument('--list', action='store_true', help='show the stops in force')
    command.add_argument('--json', action='store_true', help='with --list: print JSON')
    command.add_argument('--only', action='append', default=[], metavar='STOP',
                         help='with --release: end only the stop with this id; may be repeated')
    command.add_argument('--reason', default='by hand', metavar='TEXT', help='for the record')
    command.set_defaults(verb=_estop)


def add_enrol(verbs) -> None:
    """Add `swarm enrol`."""
    command = verbs.add_parser(
        'enrol', help=help_of('enrol'),
        description='Let a robot stand at a node of the roadmap. You vouch that it stands there; '
        'it is refused while somebody else holds the node.')
    add_common(command)
    command.add_argument('robot', metavar='ROBOT', help='id of the robot')
    command.add_argument('node', metavar='NODE', nargs='?', default='',
                         help='place, node or its number (default: the node where the robot says '
                         'that it stands)')
    add_site_file(command)
    command.set_defaults(verb=_enrol)


def add_block(verbs) -> None:
    """Add `swarm block` and `swarm unblock`."""
    for name in ('block', 'unblock'):
        text = help_of(name)
        command = verbs.add_parser(
            name, help=text, description=text.capitalize() + '. A node is a place, node or its '
            'number; a street is NODE-NODE. Robots plan around what is blocked at once; who is '
            'on it goes on to its end. What is blocked is in the log and survives restarts.')
        add_common(command)
        command.add_argument('ways', metavar='NODE|NODE-NODE', nargs='+')
        command.add_argument('--one-way', action='store_true',
                             help='streets only from the first node to the second')
        add_site_file(command)
        command.set_defaults(verb=_block, is_blocked=name == 'block')


def _robots(options) -> int:
    from robot_swarm_orch.cli.verbs.fleet_verbs import show_robots
    return on_fleet(show_robots, options)


def _leader(options) -> int:
    from robot_swarm_orch.cli.verbs.fleet_verbs import show_leader
    return on_fleet(show_leader, options)


def _estop(options) -> int:
    from robot_swarm_orch.cli.verbs.stop_verbs import send_stop
    return on_fleet(send_stop, options)


def _enrol(options) -> int:
    from robot_swarm_orch.cli.verbs.coordinator_verbs import enrol_robot
    return on_fleet(enrol_robot, options)


def _block(options) -> int:
    from robot_swarm_orch.cli.verbs.way_verbs import block_ways
    return on_fleet(block_ways, options)
