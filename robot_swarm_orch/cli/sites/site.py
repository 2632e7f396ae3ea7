# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of a site that changes while its fleet drives: `swarm site`."""

from typing import Any

from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, on_fleet

_ACTS = {
    'plan': 'say what a changed site file changes, whom that concerns, and draw it',
    'apply': 'let the fleet go over to a changed site file while it drives',
    'undo': 'let the fleet go back to the version before',
    'show': 'print the site file that the fleet has',
    'history': 'print which version is in force, what holds a change up, and former versions'}


def add_site(verbs: Any) -> None:
    """Add `swarm site`."""
    command = verbs.add_parser('site', help=help_of('site'), description='The site of a running '
                               'fleet: what it is, and how it changes while robots drive.')
    acts = command.add_subparsers(metavar='ACT', required=True)
    for name, text in _ACTS.items():
        act = acts.add_parser(name, help=text, description=f'{text[0].upper()}{text[1:]}.')
        add_common(act)
        if name in ('plan', 'apply'):
            act.add_argument('file', metavar='FILE', help='the changed site file')
        if name == 'plan':
            act.add_argument('--picture', default='', metavar='PNG', help='draw what changes')
        if name in ('apply', 'undo'):
            act.add_argument('--note', default='', metavar='TEXT', help='why, for the history')
            act.add_argument('--no-wait', action='store_true',
                             help='do not wait until all robots have gone over')
        if name == 'show':
            act.add_argument('--out', default='', metavar='FILE', help='write it to a new file')
        if name == 'history':
            add_json(act)
        act.set_defaults(verb=_VERBS[name])


def _plan(options: Any) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import plan_site

    def draw(changes: Any) -> None:
        if options.picture:
            from robot_swarm_orch.maps.picture import draw_changes
            draw_changes(changes, options.picture)
            print(f'drawn in {options.picture}')
    return on_fleet(lambda client, _: plan_site(client, options, draw), options)


def _apply(options: Any) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import apply_site
    return on_fleet(apply_site, options)


def _undo(options: Any) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import undo_site
    return on_fleet(undo_site, options)


def _show(options: Any) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import show_site
    return on_fleet(show_site, options)


def _history(options: Any) -> int:
    from robot_swarm_orch.cli.verbs.site_verbs import show_history
    return on_fleet(show_history, options)


_VERBS = {'plan': _plan, 'apply': _apply, 'undo': _undo, 'show': _show, 'history': _history}
