# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm where`, `occupy` and `vacate`: locate loads and record stock."""

import argparse
from dataclasses import replace
from typing import List, Sequence

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import (
    add_command, add_common, add_json, add_site_file, FleetVerb, on_fleet)
from robot_swarm_orch.cli.tables import (
    add_asking, add_reading, is_agreed, lines_of, notes_of, sum_of)
from robot_swarm_orch.domain.operator_commands import SlotWord
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.stock import read_stock
from robot_swarm_orch.integrations.sheets.writing import check_name


def add_loads(verbs: Subcommands) -> None:
    """Add `swarm where`, `swarm occupy` and `swarm vacate`."""
    command = add_command(
        verbs, 'where', _where, 'Show the current and past locations of a load: at a place, on a '
        'robot, or assigned to an order. Without LOAD, list all loads that are in storage, on '
        'robots or due to be moved.')
    add_common(command)
    command.add_argument('load', metavar='LOAD', nargs='?', default='',
                         help='load name, or the order ID if the load has no name (default: all '
                         'loads)')
    command.add_argument('--out', default='', metavar='FILE',
                         help='write the table to a new .xlsx or .csv file')
    add_json(command)
    add_site_file(command)
    for name in ('occupy', 'vacate'):
        more = ' PLACE=LOAD names the load at each place.' if name == 'occupy' else ''
        command = add_command(verbs, name, _take_stock, more=more)
        add_common(command)
        command.add_argument('place', metavar='PLACE', nargs='*', help='names of storage places')
        command.add_argument('--load', default='', metavar='NAME', help='name of the load '
                             '(default: none)')
        add = command.add_argument
        add('--file', default='', metavar='FILE', help='read the '
            f'{"occupied" if name == "occupy" else "empty"} places from a CSV or XLSX file, after '
            'a preview')
        add_asking(add, 'update the places')
        add_reading(add)
        command.set_defaults(is_occupied=name == 'occupy')


def _where(options: argparse.Namespace) -> int:
    if options.out:
        check_name(options.out)
    return FleetVerb('load_verbs.show_load', True)(options)


def slot_words(options: argparse.Namespace) -> List[SlotWord]:
    """Return what somebody says of storage places; raises ConfigError."""
    pairs = [text.partition('=') for text in options.place]
    if options.load and len(pairs) > 1:
        raise ConfigError('--load names one load: for several places, write PLACE=LOAD for each')
    return [SlotWord(place, options.is_occupied, load or options.load)
            for place, _, load in pairs]


def _take_stock(options: argparse.Namespace) -> int:
    if options.file:
        return _take_file(options)
    if not options.place:
        raise ConfigError('give storage places, or a file that lists them: --file stock.xlsx')
    return _say(slot_words(options), options)


def _take_file(options: argparse.Namespace) -> int:
    """Show what a file says of storage places, and say it to the fleet if people agree."""
    if options.place or options.load:
        raise ConfigError('give places, or --file, not both')
    found = read_stock(options.file, options.is_occupied, options.sheet, options.encoding)
    rows = [one.row for one in found.held]
    print('\n'.join([
        *lines_of(('place', 'load'), rows, [(one.place, one.load) for one in found.held], 1),
        *notes_of(found.remarks, found.problems),
        sum_of('places', len(found.held), found.problems)]))
    state = 'occupied' if options.is_occupied else 'empty'
    if found.problems or options.dry_run or not is_agreed(
            f'Mark {len(rows)} places as {state}?', options, 'nothing was changed'):
        return 1 if found.problems or not options.dry_run else 0
    return _say([SlotWord(one.place, options.is_occupied, one.load) for one in found.held],
                options, rows)


def _say(words: Sequence[SlotWord], options: argparse.Namespace, rows: Sequence[int] = ()) -> int:
    """Say what storage places hold; rows: of a file, that say so."""
    from robot_swarm_orch.cli.verbs.load_verbs import take_stock
    from robot_swarm_orch.nodes.client.fleet_client import operator
    signed = [replace(word, operator_id=operator()) for word in words]
    return on_fleet(lambda client, _: take_stock(client, options, signed, rows), options)
