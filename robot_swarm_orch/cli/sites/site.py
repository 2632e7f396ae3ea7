# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm site`: show or change the site of a running fleet."""

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb

_ACTS = {
    'plan': ('plan_site', 'preview a site change and the robots and orders that it affects'),
    'apply': ('apply_site', 'switch the running fleet to a changed site file'),
    'undo': ('undo_site', 'switch the fleet back to the previous site version'),
    'show': ('show_site', 'print the site file that the fleet uses'),
    'history': ('show_history',
                'show the active site version, what delays a change, and earlier versions')}


def add_site(verbs: Subcommands) -> None:
    """Add `swarm site`."""
    command = add_command(verbs, 'site', description='Show the site of a running fleet, or change '
                          'it while robots drive.')
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    for name, (verb, summary) in _ACTS.items():
        act = add_command(acts, name, FleetVerb(f'site_verbs.{verb}', name in ('show', 'history')),
                          summary=summary)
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
