# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm order` and `swarm orders`."""

import argparse

from robot_swarm_orch.cli.arguments import a_count, a_parameter, a_positive, a_priority
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb
from robot_swarm_orch.cli.times import a_duration, a_moment, a_moment_to_come, a_rule
from robot_swarm_orch.domain.confirmations import AFTER_TIMEOUT, STEPS

_OF_A_LEG = ('pick', 'alternate', 'inspect', 'charge', 'park', 'act', 'repeatable', 'parameter',
             'pick_parameter', 'drop_parameter', 'confirm', 'confirm_timeout', 'on_timeout',
             'prompt', 'load', 'fetch')


class _Then(argparse.Action):
    """Ends a leg: moves its options to `then`, paired with the DROP of the next leg."""

    def __call__(self, parser, options, drop, option_string=None):
        leg = {name: getattr(options, name) for name in _OF_A_LEG}
        options.then = [*options.then, (leg, drop or '')]
        vars(options).update({name: parser.get_default(name) for name in _OF_A_LEG})


def add_order(verbs) -> None:
    """Add `swarm order`."""
    command = add_command(
        verbs, 'order', FleetVerb('order_verbs.follow_order'),
        description='Submit one order and follow it until it ends. An order submitted again with '
        'the same --id is executed only once.')
    add = command.add_argument
    add('drop', metavar='DROP', nargs='?', default='',
        help='place or place group to which the robot or its load goes')
    add('--pick', metavar='PLACE', help='place or place group where the load is picked up '
        '(default: none; the robot only drives to DROP)')
    add('--fetch', metavar='LOAD', help='move this load from wherever the fleet has recorded it; '
        'replaces --pick and --load (default: none)')
    add('--alternate', action='append', default=[], metavar='PLACE',
        help='fallback destination if DROP is blocked or occupied; may be repeated (default: '
        'none)')
    add('--inspect', default='', metavar='PLACE,PLACE', help='submit an inspection of these '
        'places')
    add('--charge', action='store_true', help='submit a charging order, at DROP or at any free '
        'charger')
    add('--park', action='store_true', help='submit a parking order, at DROP')
    add('--act', default='', metavar='ACTION', help='submit a custom action, run at DROP by a '
        'robot that lists it among its tools')
    add('--repeatable', action='store_true', help='declare that the action is safe to run twice')
    add('--parameter', type=a_parameter, action='append', default=[], metavar='NAME=VALUE',
        help='parameter of the action or inspection, passed to the payload device; may be '
        'repeated')
    add('--pick-parameter', type=a_parameter, action='append', default=[], metavar='NAME=VALUE',
        help='parameter of the pick, such as height_m=1.2; may be repeated')
    add('--drop-parameter', type=a_parameter, action='append', default=[], metavar='NAME=VALUE',
        help='parameter of the drop, such as lane=3; may be repeated')
    add('--confirm', choices=STEPS, help='wait there until a person confirms (default: no wait)')
    add('--confirm-timeout', type=a_duration, metavar='SECONDS',
        help='time limit of each wait, such as 90 or 5m (default: 10m)')
    add('--on-timeout', choices=AFTER_TIMEOUT, help='what the order does then (default: fail)')
    add('--prompt', metavar='TEXT', help='what the person is asked to do (default: nothing)')
    add('--then', action=_Then, nargs='?', default=[], metavar='DROP',
        help='begin a further leg for the same robot, which makes the order a sequence; --load '
        'and the options above describe the leg in which they stand; may be repeated')
    add('--robot', default='', metavar='ID', help='assign the order only to this robot (default: '
        'any robot)')
    add('--mass', type=a_positive, default=0.0, metavar='KG', help='mass of the load in kg '
        '(default: unspecified)')
    add('--tool', action='append', default=[], metavar='NAME',
        help='tool that the robot must have; may be repeated (default: none)')
    add('--id', default='', metavar='ID', help='order ID, used as the idempotency key (default: '
        'generated)')
    add('--load', default='', metavar='NAME', help='name of the load (default: none)')
    add('--priority', type=a_priority, default=100, metavar='0-255',
        help='priority, higher goes first; also low, normal or high (default: %(default)s)')
    add('--deadline', type=a_duration, default=0.0, metavar='SECONDS',
        help='deadline in seconds from now, or a duration such as 10m or 2h (default: none)')
    add('--group', default='', metavar='NAME', help='order group, such as a wave (default: none)')
    add('--after', action='append', default=[], metavar='ORDER',
        help='start only after this order is done; may be repeated (default: none)')
    add('--not-before', type=a_moment_to_come, default=0.0, metavar='TIME',
        help='earliest start, such as 14:30, 2h or 2026-05-04T06:00 (default: now)')
    add('--at', type=a_moment_to_come, default=0.0, metavar='TIME',
        help='appointment time at the last place; the order starts as late as it safely can '
        '(default: none)')
    add('--repeat', type=a_rule, default='', metavar="'DAYS TIMES [ZONE]'",
        help="repeat on a schedule, such as 'mon-fri 06:00'; cancel the waiting order to end the "
        'series (default: run once)')
    add('--no-follow', action='store_true', help='return as soon as the order is accepted')


def add_orders(verbs) -> None:
    """Add `swarm orders`."""
    command = add_command(verbs, 'orders', FleetVerb('order_verbs.show_orders', True))
    add = command.add_argument
    add('--state', action='append', default=[], metavar='NAME',
        help='only orders in this state, such as accepted (waiting) or in_doubt; may be repeated '
        '(default: all open states)')
    add('--all', action='store_true', help='include orders that have ended')
    add('--robot', default='', metavar='ID', help='only orders of this robot')
    add('--client', default='', metavar='NAME', help='only orders from this client')
    add('--load', default='', metavar='NAME', help='only orders that move this load')
    add('--place', default='', metavar='PLACE', help='only orders that involve this place')
    add('--group', default='', metavar='NAME', help='only orders of this group')
    add('--since', type=a_moment, default=0.0, metavar='TIME', help='include orders that ended '
        'since this time: 10m, 2h or 1d ago, 13:00 or 2026-05-04T13:00 (default: open orders '
        'only)')
    add('--until', type=a_moment, default=0.0, metavar='TIME',
        help='only orders accepted by this time (default: now)')
    add('--newest', action='store_true', help='sort by acceptance time, newest first (default: by '
        'ID)')
    add('--fields', default='', metavar='NAME,NAME',
        help='show only these columns, named as in --json (default: the standard table)')
    add('--limit', type=a_count, default=200, metavar='N',
        help='maximum number of orders (default: %(default)s)')
    add('--out', default='', metavar='FILE',
        help='write the orders and their details to a new .xlsx or .csv file')
    add_json(command)


def add_group(verbs) -> None:
    """Add `swarm group`."""
    command = add_command(verbs, 'group', FleetVerb('group_verbs.show_group', True))
    command.add_argument('group', metavar='NAME', help='name of the order group')
    command.add_argument('--follow', action='store_true',
                         help='print changes until all orders have ended; exit status 0 if all '
                         'are done')
    add_json(command)
