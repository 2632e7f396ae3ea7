# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The command line for people who run a fleet: acts on orders, single robots and places.

Each verb makes one act (`acts.py`) and hands it to the leader, which answers once it is in the
log; the exit status is 1 when it was refused.
"""

from dataclasses import replace
import sys
import time

from robot_swarm_orch.cli.arguments import a_priority
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_site_file, on_fleet
from robot_swarm_orch.cli.times import a_duration
from robot_swarm_orch.domain.operator_commands import (
    Amendment, Cancellation, Clearance, GroupAmendment, GroupCancellation, Settlement, Stranding,
    Unloading)
from robot_swarm_orch.errors import ConfigError


def add_acts(verbs) -> None:
    """Add `swarm cancel`, `amend`, `clear`, `settle`, `strand` and `unload`."""
    def add(name, make, more=''):
        text = help_of(name)
        command = verbs.add_parser(name, help=text, description=text[0].upper() + text[1:]
                                   + '.' + more)
        add_common(command)
        if name == 'clear':
            add_site_file(command)
        command.set_defaults(verb=_send, act_of=make)
        return command.add_argument

    given = add('cancel', _cancellation)
    _add_orders(given)
    given = add('amend', _amendment)
    _add_orders(given)
    given('--priority', type=a_priority, default=-1, metavar='0-255',
          help='higher goes first; low, normal (100) and high (200) are known, too')
    given('--deadline', type=a_duration, default=0.0, metavar='SECONDS',
          help='to be done within this time from now; 10m and 2h are known, too')
    given('--no-deadline', action='store_true', help='take its deadline away')
    given = add('clear', _clearance, ' Others may then drive where it stood, so it says where '
                'that was and asks twice. Nodes that its body still occupies are named with '
                '--occupied, and stay blocked.')
    given('robot', metavar='ROBOT', help='id of the robot')
    given('--occupied', type=_numbers, default=(), metavar='NODE,NODE',
          help='numbers of the nodes that it stands on')
    given('--confirm', action='append', default=[], metavar='ROBOT',
          help='answers a question beforehand, for scripts: give it twice')
    given = add('settle', lambda options: Settlement(options.robot,
                                                     options.happened == 'happened'))
    given('robot', metavar='ROBOT', help='id of the robot')
    given('happened', choices=('happened', 'not'), help='what you found')
    given = add('strand', lambda options: Stranding(options.robot, options.place))
    given('robot', metavar='ROBOT', help='robot that had the load')
    given('place', metavar='PLACE', help='where it stands')
    given = add('unload', lambda options: Unloading(options.robot, options.place),
                ' So it is with a robot that comes back with a load that was said to stand '
                'elsewhere, or that somebody loaded by hand.')
    given('robot', metavar='ROBOT', help='robot that has the load')
    given('place', metavar='PLACE', help='where the load is to go')


def _numbers(text):
    return tuple(int(part) for part in text.split(',') if part.strip())


def _add_orders(given):
    given('order', metavar='ORDER', nargs='?', default='', help='its id')
    given('--group', default='', metavar='NAME', help='all orders of this group, instead')


def _check_orders(options):
    if bool(options.order) == bool(options.group):
        raise ConfigError('give the id of an order, or --group NAME')


def _cancellation(options):
    _check_orders(options)
    return GroupCancellation(options.group) if options.group else Cancellation(options.order)


def _amendment(options):
    _check_orders(options)
    if not -1 <= options.priority <= 255:
        raise ConfigError(f'--priority {options.priority} must lie in 0 to 255')
    if options.deadline and options.no_deadline:
        raise ConfigError('give --deadline or --no-deadline, not both')
    if options.priority < 0 and not options.deadline and not options.no_deadline:
        raise ConfigError('nothing to amend: give --priority, --deadline or --no-deadline')
    deadline_s = time.time() + options.deadline if options.deadline else -1.0
    make = GroupAmendment if options.group else Amendment
    return make(options.group or options.order, options.priority,
                0.0 if options.no_deadline else deadline_s)


def _clearance(options, last_place=''):
    """Return the act, once two questions are answered; last_place: in words, '' if unknown."""
    where = f'It was last at {last_place}. ' if last_place else ''
    questions = (f'{where}Is {options.robot} switched off, or gone? Nobody will stop for it. Its '
                 'id: ',
                 f'Its nodes become free for others'
                 f'{" but for " + str(list(options.occupied)) if options.occupied else ""}. '
                 'Its id again: ')
    answers = list(options.confirm)
    for question in questions:
        if not answers:
            if not sys.stdin.isatty():
                raise ConfigError(f'clear asks twice: in a script give --confirm {options.robot} '
                                  f'--confirm {options.robot}')
            answers.append(input(question))
        if answers.pop(0).strip() != options.robot:
            raise ConfigError(f'{options.robot} was not confirmed, so nothing was done')
    return Clearance(options.robot, options.occupied)


def _send(options) -> int:
    """Make the act of a verb, and have the leader answer it."""
    # Whoever is asked is told first what the fleet knows.
    asks = options.act_of is _clearance and sys.stdin.isatty()
    act_of_verb = None if asks else options.act_of(options)
    from robot_swarm_orch.cli.verbs.coordinator_verbs import act, last_place_of
    from robot_swarm_orch.nodes.client.fleet_client import operator

    def send(client, _):
        made = _clearance(options, last_place_of(client, options)) if asks else act_of_verb
        if options.act_of is _amendment and options.deadline:
            made = replace(made, deadline_s=client.fleet_time_s() + options.deadline)
        return act(client, options, replace(made, operator_id=operator()))
    return on_fleet(send, options)
