# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm site`: show or change the site of a running fleet."""

import argparse
from typing import TYPE_CHECKING

from robot_swarm_orch.cli.commands import help_of, Subcommands
from robot_swarm_orch.cli.common import add_common, add_json, on_fleet

if TYPE_CHECKING:
    from robot_swarm_orch.site.changes import Changes

_ACTS = {
    'plan': 'preview a site change and the robots and orders that it affects',
    'apply': 'switch the running fleet to a changed site file',
    'undo': 'switch the fleet back to the previous site version',
    'show': 'print the site file that the fleet uses',
    'history': 'show the active site version, what delays a change, and earlier versions'}


def add_site(verbs: Subcommands) -> None:
    """Add `swarm site`."""
    command = verbs.add_parser('site', help=help_of('site'), description='Show the site of a '
                               'running fleet, or change it while robots drive.')
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    for name, text in _ACTS.items():
        act = acts.add_parser(name, help=text, description=f'{text[0].upper()}{text[1:]}.')
        add_common(act)
        if name in ('plan', 'apply'):
            act.add_argument('file', metavar='FILE', help='the changed site file')
        if name == 'plan':
            act.add_argument('--picture', default='', metavar='PNG', help='draw the changes to '
                             'this image file')
        if name in ('apply', 'undo'):
            act.add_argument('--note', default='', metavar='TEXT', help='reason to record in the '
                             'history (default: none)')
            act.add_argument('--no-wait', action='store_true',
                             help='do not wait until all robots have switched')
        if name == 'show':
            act.add_argument('--out', default='', metavar='FILE', help='write to a new file '
                             '(default: standard output)')
        if name == 'history':
            add_json(act)
        act.set_defaults(verb=_VERBS[name])


def _plan(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import plan_site

    def draw(changes: 'Changes') -> None:
        if options.picture:
            from robot_swarm_orch.maps.picture import draw_changes
            draw_changes(changes, options.picture)
            print(f'image written to {options.picture}')
    return on_fleet(lambda client, _: plan_site(client, options, draw), options)


def _apply(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import apply_site
    return on_fleet(apply_site, options)


def _undo(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import undo_site
    return on_fleet(undo_site, options)


def _show(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import show_site
    return on_fleet(show_site, options)


def _history(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import show_history
    return on_fleet(show_history, options)


_VERBS = {'plan': _plan, 'apply': _apply, 'undo': _undo, 'show': _show, 'history': _history}
