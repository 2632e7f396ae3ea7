# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The command line for people who run a fleet: acts on orders, single robots and places.

Each verb makes one act (`acts.py`) and hands it to the leader, which answers once it is in the
log; the exit status is 1 when it was refused.
"""

from dataclasses import replace
from functools import partial
import sys
import time

from robot_swarm_orch.cli.arguments import a_priority
from robot_swarm_orch.cli.common import add_command, add_common, add_site_file, on_fleet
from robot_swarm_orch.cli.operate.described import add_arguments, command_of
from robot_swarm_orch.cli.times import a_duration
from robot_swarm_orch.domain.command_descriptor import Interface
from robot_swarm_orch.domain.operator_commands import (
    Amendment, Cancellation, Clearance, generated_for, given_by, GroupAmendment, GroupCancellation,
    Stranding)
from robot_swarm_orch.errors import ConfigError


def add_acts(verbs) -> None:
    """Add `swarm cancel`, `amend`, `clear`, and the commands that descriptors generate."""
    def add(name, make, more=''):
        command = add_command(verbs, name, _send, more=more)
        add_common(command)
        if name == 'clear':
            add_site_file(command)
        command.set_defaults(act_of=make)
        return command.add_argument

    given = add('cancel', _cancellation)
    _add_orders(given)
    given = add('amend', _amendment)
    _add_orders(given)
    given('--priority', type=a_priority, default=-1, metavar='0-255',
          help='new priority, higher goes first; also low, normal (100) or high (200) (default: '
          'unchanged)')
    given('--deadline', type=a_duration, default=0.0, metavar='SECONDS',
          help='new deadline in seconds from now, or a duration such as 10m or 2h (default: '
          'unchanged)')
    given('--no-deadline', action='store_true', help='remove the deadline')
    given('--drop', metavar='PLACE', help='new destination of the load, a place or place group; '
          'possible until the drop begins, and not with --group (default: unchanged)')
    given = add('clear', _clearance, ' Other robots may then drive through its last position, so '
                'the command shows that position and asks for confirmation twice. Nodes given '
                'with --occupied stay blocked.')
    given('robot', metavar='ROBOT', help='robot ID')
    given('--occupied', type=_nodes, default=(), metavar='NODE,NODE',
          help='nodes that the robot still occupies, by place or node name; digits alone are '
          'a node number (default: none)')
    given('--confirm', action='append', default=[], metavar='ROBOT',
          help='confirm without a prompt, for scripts; give it twice')
    for one in generated_for(Interface.CLI):
        add_arguments(add(one.name, partial(command_of, one), f' {one.details}'.rstrip()), one)


def _nodes(text):
    parts = filter(None, map(str.strip, text.split(',')))
    return tuple(int(part) if part.lstrip('+-').isdecimal() else part for part in parts)


def _add_orders(given):
    given('order', metavar='ORDER', nargs='?', default='', help='order ID')
    given('--group', default='', metavar='NAME', help='apply to all orders of this group instead '
          'of one order')


def _check_orders(options):
    if bool(options.order) == bool(options.group):
        raise ConfigError('give either an order ID or --group NAME')


def _cancellation(options):
    _check_orders(options)
    return GroupCancellation(options.group) if options.group else Cancellation(options.order)


def _amendment(options):
    _check_orders(options)
    if not -1 <= options.priority <= 255:
        raise ConfigError(f'--priority {options.priority} must be between 0 and 255')
    if options.deadline and options.no_deadline:
        raise ConfigError('give --deadline or --no-deadline, not both')
    if options.priority < 0 and not (options.deadline or options.no_deadline or options.drop):
        raise ConfigError('nothing to amend: give --priority, --deadline, --no-deadline or --drop')
    if options.drop and options.group:
        raise ConfigError('--drop changes one order: give its ID instead of --group')
    deadline_s = time.time() + options.deadline if options.deadline else -1.0
    make = GroupAmendment if options.group else partial(Amendment, drop=options.drop or None)
    return make(options.group or options.order, options.priority,
                0.0 if options.no_deadline else deadline_s)


def _clearance(options, last_place=''):
    """Return the act, once two questions are answered; last_place: in words, '' if unknown."""
    where = f'Its last position was {last_place}. ' if last_place else ''
    kept = f' except {", ".join(map(str, options.occupied))}' if options.occupied else ''
    questions = (f'{where}Is {options.robot} switched off or removed? Other robots will not stop '
                 'for it. Type its ID: ',
                 f'Its nodes will be released{kept}. Type its ID again: ')
    answers = list(options.confirm)
    for question in questions:
        if not answers:
            if not sys.stdin.isatty():
                raise ConfigError('clear needs two confirmations: in a script, pass --confirm '
                                  f'{options.robot} --confirm {options.robot}')
            answers.append(input(question))
        if answers.pop(0).strip() != options.robot:
            raise ConfigError(f'{options.robot} was not confirmed, so nothing was done')
    return Clearance(options.robot, options.occupied)


def _send(options) -> int:
    """Make the act of a verb, and have the leader answer it."""
    # Whoever is asked is told first what the fleet knows.
    asks = options.act_of is _clearance and sys.stdin.isatty()
    act_of_verb = None if asks else options.act_of(options)
    from robot_swarm_orch.cli.verbs.coordinator_verbs import (
        act, last_place_of, node_numbers, site_of_fleet, strand_load)
    from robot_swarm_orch.nodes.client.fleet_client import operator

    def send(client, _):
        made = _clearance(options, last_place_of(client, options)) if asks else act_of_verb
        if options.act_of is _clearance and any(isinstance(one, str) for one in options.occupied):
            made = Clearance(options.robot,
                             node_numbers(options.occupied, site_of_fleet(client, options)))
        if options.act_of is _amendment and options.deadline:
            made = replace(made, deadline_s=client.fleet_time_s() + options.deadline)
        do = strand_load if isinstance(made, Stranding) else act
        return do(client, options, given_by(made, operator()))
    return on_fleet(send, options)
