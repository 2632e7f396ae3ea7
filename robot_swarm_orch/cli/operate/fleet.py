# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line for a glance at the fleet, an emergency stop, and the floor it drives on."""

from robot_swarm_orch.cli.common import add_command, add_json, add_site_file, FleetVerb


def add_glances(verbs) -> None:
    """Add `swarm robots` and `swarm leader`."""
    command = add_command(verbs, 'robots', FleetVerb('fleet_verbs.show_robots', True))
    add_json(command)
    add_site_file(command)
    add_json(add_command(verbs, 'leader', FleetVerb('fleet_verbs.show_leader', True)))


def add_stop(verbs) -> None:
    """Add `swarm estop`."""
    command = add_command(
        verbs, 'estop', FleetVerb('stop_verbs.send_stop'),
        description='Stop the whole fleet, or selected robots, immediately. The stop is latched '
        'until --release. Fleet stops and robot stops are released separately: releasing one kind '
        'leaves the other in force. The command needs no leader. It is not a certified safety '
        'function.')
    command.add_argument('robot', metavar='ROBOT', nargs='*', help='robot IDs (default: the whole '
                         'fleet)')
    command.add_argument('--robot', nargs='+', default=(), dest='robots', metavar='ID',
                         help='select these robots (same as ROBOT)')
    instead = command.add_mutually_exclusive_group()
    instead.add_argument('--release', action='store_true',
                         help='release the stops of the fleet, or of the selected robots')
    instead.add_argument('--list', action='store_true', help='list the stops in force')
    command.add_argument('--json', action='store_true', help='with --list: print JSON')
    command.add_argument('--only', action='append', default=[], metavar='STOP',
                         help='with --release: release only the stop with this ID; may be '
                         'repeated (default: all)')
    command.add_argument('--reason', default='by hand', metavar='TEXT', help='reason to record '
                         '(default: %(default)s)')


def add_enrol(verbs) -> None:
    """Add `swarm enrol`."""
    command = add_command(
        verbs, 'enrol', FleetVerb('coordinator_verbs.enrol_robot'),
        description='Register a robot at a node of the roadmap. Make sure that the robot really '
        'is there. The command is rejected while another robot has reserved the node.')
    command.add_argument('robot', metavar='ROBOT', help='robot ID')
    command.add_argument('node', metavar='NODE', nargs='?', default='',
                         help='place name, node name or node number (default: the node at the '
                         'position that the robot reports)')
    add_site_file(command)


def add_block(verbs) -> None:
    """Add `swarm block` and `swarm unblock`."""
    for name in ('block', 'unblock'):
        command = add_command(
            verbs, name, FleetVerb('way_verbs.block_ways'),
            more=' Robots replan around blocked nodes and lanes immediately; a robot already on a '
            'lane drives to its end. Blocks survive restarts.' if name == 'block'
            else ' This also clears their obstacle reports, which `swarm obstacles` lists.')
        command.add_argument('ways', metavar='NODE|NODE-NODE', nargs='+',
                             help='a node (place name, node name or number), or a lane')
        command.add_argument('--one-way', action='store_true',
                             help='apply to lanes only in the direction from the first node to '
                             'the second (default: both directions)')
        add_site_file(command)
        command.set_defaults(is_blocked=name == 'block')
