# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm keys`: manage the keys for message authentication."""

import argparse
from pathlib import Path
import time
from typing import Callable, List, Sequence

from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_site_id
from robot_swarm_orch.network.security.key_authority import (
    AUTHORITY, found, KeyAuthority, listing, ROSTER)

_ROLES = ('robot', 'coordinator', 'operator', 'client', 'device')
_HELP = """\
Create and manage the keys for message authentication. Each machine needs the
roster and the keys of the members that run on it. Running processes reload
changed files, and pass a newer roster on to all others. See
docs/how_to/authentication.md."""


def add_keys(verbs: Subcommands) -> None:
    """Add `swarm keys`."""
    command = add_command(verbs, 'keys', description=_HELP, raw=True)
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)

    first = _act(acts, 'init', 'create the key authority for one site', _init)
    add_site_id(first)

    issue = _act(acts, 'issue', 'create keys for new members', _issue)
    issue.add_argument('role', choices=_ROLES, metavar='ROLE',
                       help='role, which determines the messages that a member may '
                       'send: ' + ', '.join(_ROLES))
    _add_names(issue, 'robot IDs, coordinator IDs, or names of people and programs')

    rotate = _act(acts, 'rotate', 'create new keys for members; their current keys expire '
                  'later', _rotate)
    _add_names(rotate, 'member names')
    rotate.add_argument('--keep', type=a_positive, default=24.0, metavar='HOURS',
                        help='hours for which the current keys stay valid (default: %(default)g)')

    _add_names(_act(acts, 'revoke', 'revoke the keys of members, for example of a stolen '
                    'robot', _revoke),
               'member names')
    send = _act(acts, 'send', 'send the roster to the running fleet; `revoke` does that too',
                _send)
    send.add_argument('relays', nargs='*', metavar='HOST[:PORT]', help='relays to send it to '
                      '(default: the servers of `swarm init`, else the coordinators on this ROS '
                      'domain)')
    _act(acts, 'list', 'list the members and their keys', _list)
    _act(acts, 'policy', 'print the SROS2 access control policy for all members', _policy)


def _act(acts: Subcommands, name: str, does: str,
         verb: Callable[[argparse.Namespace], int]) -> argparse.ArgumentParser:
    """Add one act, with the option that all have."""
    act = add_command(acts, name, verb, summary=does)
    act.add_argument('--keys', type=Path, default=Path('keys'), metavar='DIR',
                     help='folder of the key authority (default: %(default)s)')
    return act


def _add_names(act: argparse.ArgumentParser, what: str) -> None:
    act.add_argument('names', nargs='+', metavar='NAME', help=what)


def _init(options: argparse.Namespace) -> int:
    found(options.keys, options.site)
    print(f'{options.keys / AUTHORITY}: signing key of site {options.site}. Back it up, and keep '
          'it off robots and coordinators')
    return 0


def _issue(options: argparse.Namespace) -> int:
    made = KeyAuthority(options.keys).issue(options.role, options.names)
    return _tell(made, options.keys, 'Give each key only to the member that it names, together '
                 'with the roster. The fleet gets the roster from there')


def _rotate(options: argparse.Namespace) -> int:
    now_s = time.time()
    made = KeyAuthority(options.keys).rotate(options.names, now_s + 3600.0 * options.keep, now_s)
    return _tell(made, options.keys, 'Copy each key to its machine, together with the roster, '
                 f'within {options.keep:g} h. The fleet gets the roster from there')


def _tell(made: List[Path], folder: Path, what: str) -> int:
    print('\n'.join(map(str, (folder / ROSTER, *made))))
    print(f'{what}.')
    return 0


def _revoke(options: argparse.Namespace) -> int:
    KeyAuthority(options.keys).revoke(options.names, time.time())
    print(f'{options.keys / ROSTER}\nMachines that have this roster reject messages from '
          f'{", ".join(options.names)}.')
    _send_roster(options.keys)
    return 0


def _send(options: argparse.Namespace) -> int:
    return 0 if _send_roster(options.keys, options.relays) else 1


def _send_roster(folder: Path, relays: Sequence[str] = ()) -> bool:
    from robot_swarm_orch.cli.administer.roster_delivery import send_roster
    return send_roster(folder, relays)


def _list(options: argparse.Namespace) -> int:
    roster = KeyAuthority(options.keys).roster
    print('\n'.join([f'site {roster.site}, roster {roster.number}',
                     *listing(roster, time.time())]))
    return 0


def _policy(options: argparse.Namespace) -> int:
    from robot_swarm_orch.nodes.policies import policy
    print(policy(KeyAuthority(options.keys).roster), end='')
    return 0
