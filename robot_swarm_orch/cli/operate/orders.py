# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm order` and `swarm orders`."""

from robot_swarm_orch.cli.arguments import a_count, a_parameter, a_positive, a_priority
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, on_fleet
from robot_swarm_orch.cli.times import a_duration, a_moment, a_moment_to_come, a_rule


def add_order(verbs) -> None:
    """Add `swarm order`."""
    command = verbs.add_parser(
        'order', help=help_of('order'),
        description='Hand in one order and follow it to its end. The same --id again is the same '
        'order: it is carried out once.')
    add_common(command)
    add = command.add_argument
    add('drop', metavar='DROP', nargs='?', default='',
        help='place where the load, or the robot, is to go')
    add('--pick', metavar='PLACE', help='place where the load stands; without it a robot just '
        'drives to DROP')
    add('--alternate', action='append', default=[], metavar='PLACE',
        help='where the load may go instead if DROP is blocked or taken; may be repeated')
    add('--inspect', default='', metavar='PLACE,PLACE', help='look at these places, instead')
    add('--charge', action='store_true', help='charge, at DROP or at any free charger, instead')
    add('--park', action='store_true', help='park at DROP, instead')
    add('--act', default='', metavar='ACTION', help='do this action at DROP, instead: one that '
        'robots have among their tools')
    add('--repeatable', action='store_true', help='doing the action twice does no harm')
    add('--parameter', type=a_parameter, action='append', default=[], metavar='NAME=VALUE',
        help='of the action or inspection, for the payload device; may be repeated')
    add('--pick-parameter', type=a_parameter, action='append', default=[], metavar='NAME=VALUE',
        help='of the pick, such as height_m=1.2')
    add('--drop-parameter', type=a_parameter, action='append', default=[], metavar='NAME=VALUE',
        help='of the drop, such as lane=3')
    add('--robot', default='', metavar='ID', help='only this robot may do it')
    add('--mass', type=a_positive, default=0.0, metavar='KG', help='mass of the load')
    add('--tool', action='append', default=[], metavar='NAME',
        help='what the robot must have; may be repeated')
    add('--id', default='', metavar='ID', help='idempotency key (default: a new one)')
    add('--load', default='', metavar='NAME', help='name of the load, for people')
    add('--priority', type=a_priority, default=100, metavar='0-255',
        help='higher goes first (default: %(default)s)')
    add('--deadline', type=a_duration, default=0.0, metavar='SECONDS',
        help='to be done within this time; 10m and 2h are known, too')
    add('--group', default='', metavar='NAME', help='group that it belongs to, such as a wave')
    add('--after', action='append', default=[], metavar='ORDER',
        help='it begins once this order is done; may be repeated')
    add('--not-before', type=a_moment_to_come, default=0.0, metavar='TIME',
        help='it does not begin before this moment: 14:30, 2h, 2026-05-04T06:00')
    add('--at', type=a_moment_to_come, default=0.0, metavar='TIME',
        help='appointment at its last place: it begins as late as is safe')
    add('--repeat', type=a_rule, default='', metavar="'DAYS TIMES [ZONE]'",
        help="do it again and again, such as 'mon-fri 06:00'; cancelling the one that waits ends "
        'it')
    add('--no-follow', action='store_true', help='return as soon as the order is accepted')
    command.set_defaults(verb=_order)


def add_orders(verbs) -> None:
    """Add `swarm orders`."""
    text = help_of('orders')
    command = verbs.add_parser('orders', help=text, description=f'Show {text}.')
    add_common(command)
    add = command.add_argument
    add('--state', action='append', default=[], metavar='NAME',
        help='only orders in this state, such as accepted (waiting) or in_doubt; may be repeated')
    add('--all', action='store_true', help='also those that have ended')
    add('--robot', default='', metavar='ID', help='only orders of this robot')
    add('--client', default='', metavar='NAME', help='only orders of this client')
    add('--load', default='', metavar='NAME', help='only orders that move this load')
    add('--place', default='', metavar='PLACE', help='only orders that name this place')
    add('--group', default='', metavar='NAME', help='only orders of this group')
    add('--since', type=a_moment, default=0.0, metavar='TIME', help='also those that ended since: '
        '10m, 2h, 1d ago, or a time such as 13:00 or 2026-05-04T13:00')
    add('--until', type=a_moment, default=0.0, metavar='TIME',
        help='only orders that were accepted by then')
    add('--newest', action='store_true', help='the last that was accepted first, not by id')
    add('--fields', default='', metavar='NAME,NAME',
        help='only these columns, by the names that --json has')
    add('--limit', type=a_count, default=200, metavar='N',
        help='at most so many (default: %(default)s)')
    add('--out', default='', metavar='FILE',
        help='write them, and what was ordered, to a new .xlsx or .csv file')
    add_json(command)
    command.set_defaults(verb=_orders)


def add_group(verbs) -> None:
    """Add `swarm group`."""
    text = help_of('group')
    command = verbs.add_parser('group', help=text, description=f'Show {text}.')
    add_common(command)
    command.add_argument('group', metavar='NAME', help='its name, as the orders give it')
    command.add_argument('--follow', action='store_true',
                         help='say what changes, until all have ended; status 0 if all are done')
    add_json(command)
    command.set_defaults(verb=_group)


def _group(options) -> int:
    from robot_swarm_orch.cli.verbs.group_verbs import show_group
    return on_fleet(show_group, options)


def _order(options) -> int:
    from robot_swarm_orch.cli.verbs.order_verbs import follow_order
    return on_fleet(follow_order, options)


def _orders(options) -> int:
    from robot_swarm_orch.cli.verbs.order_verbs import show_orders
    return on_fleet(show_orders, options)
