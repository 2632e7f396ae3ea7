# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Commands that apply to an area, an aisle or several robots at once.

`close`, `open`, `pause`, `resume`, `drain`, `undrain` and `manual` name them in the same words.
All that is named is done in one act of the log, or none of it; the answer says what that means.
"""

import argparse
from typing import TYPE_CHECKING

from robot_swarm_orch.cli.commands import AddArgument, Subcommands
from robot_swarm_orch.cli.common import (
    add_command, add_common, add_json, add_site_file, FleetVerb, on_fleet)

if TYPE_CHECKING:
    from robot_swarm_orch.network.client.bulk_commands import Asked

_PAUSE = (' Paused robots keep their orders and stop at the end of their reserved route. A pause '
          'survives restarts. It is not an emergency stop: use `swarm estop` for that.')
_MORE = {
    'close': ' Robots inside drive out and no robot enters; orders from or to it wait. Without a '
             'name, list all areas and aisles and their state.',
    'open': ' Nodes and lanes blocked with `swarm block` stay blocked.',
    'pause': _PAUSE, 'resume': _PAUSE,
    'drain': ' --area and --between select the robots that are there now.',
    'undrain': ' --area and --between select the robots that are there now.',
    'manual': ' The robot brakes and then gets no velocity commands from the fleet: the operator '
              'is responsible for its safety. It keeps its order and its reserved nodes. Stop it '
              'at a node before you switch it back.'}


def add_at_once(verbs: Subcommands) -> None:
    """Add `swarm close`, `open`, `pause`, `resume`, `drain`, `undrain` and `manual`."""
    for name, more in _MORE.items():
        command = add_command(verbs, name, _act, more=more)
        add_common(command)
        command.set_defaults(word=name, area='', between=(), robots=(), robot=(), all=False,
                             off=False)
        _add_whom(name, command.add_argument)
        if name != 'manual':
            add_site_file(command)
        if name == 'close':
            add_json(command)


def _add_whom(name: str, given: AddArgument) -> None:
    """Add the arguments that say on whom or what."""
    if name in ('drain', 'undrain', 'manual', 'pause', 'resume'):
        given('robot', metavar='ROBOT', nargs='+' if name == 'manual' else '*',
              help='robot IDs')
    if name == 'manual':
        given('--off', action='store_true', help='switch back to automatic control')
        return
    if name in ('close', 'open'):
        given('area', metavar='AREA', nargs='?', default='',
              help='name of an area in the site file, or of an aisle')
    else:
        given('--robot', nargs='+', default=(), dest='robots', metavar='ID',
              help='select these robots (same as ROBOT)')
        given('--area', default='', metavar='NAME',
              help='select an area in the site file, or an aisle')
        given('--all', action='store_true', help='select the whole fleet')
    given('--between', nargs=2, default=(), metavar='PLACE',
          help='select everything between two places, including both')


def asked_of(options: argparse.Namespace) -> 'Asked':
    """Return what a command line asks for (client.at_once.Asked); raises ConfigError."""
    from robot_swarm_orch.network.client.bulk_commands import Asked
    verb = 'automatic' if options.off else options.word
    robots = (*options.robots, *options.robot)
    is_all = options.all or options.word in ('pause', 'resume') and not (
        options.area or options.between or robots)
    return Asked(verb, options.area, tuple(options.between), robots, is_all)


def _act(options: argparse.Namespace) -> int:
    if options.word == 'close' and not options.area and not options.between:
        return FleetVerb('bulk_verbs.show_parts', True)(options)
    asked = asked_of(options)
    from robot_swarm_orch.cli.verbs.bulk_verbs import act_at_once
    return on_fleet(lambda client, _: act_at_once(client, options, asked), options)
