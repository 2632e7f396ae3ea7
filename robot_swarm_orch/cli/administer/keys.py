# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm keys`: who belongs to a fleet that signs its words."""

import argparse
from pathlib import Path
import time
from typing import Any, List

from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.config import DEFAULT_SITE

_ROLES = ('robot', 'coordinator', 'operator', 'client', 'device')
_HELP = """\
Make and change the keys of a fleet that signs its words (docs/how_to/authentication.md). Each
machine gets the roster and the keys of those who speak there; running processes notice new files
by themselves."""


def add_keys(verbs: Any) -> None:
    """Add `swarm keys`."""
    command = verbs.add_parser('keys', help=help_of('keys'), description=_HELP,
                               formatter_class=argparse.RawDescriptionHelpFormatter)
    acts = command.add_subparsers(metavar='ACT', required=True)

    first = _act(acts, 'init', 'make the folder that signs keys, for one site', _init)
    first.add_argument('--site', default=DEFAULT_SITE, metavar='ID',
                       help='site id of the fleet (default: %(default)s)')

    issue = _act(acts, 'issue', 'make keys for new members', _issue)
    issue.add_argument('role', choices=_ROLES, metavar='ROLE',
                       help='what they may say: ' + ', '.join(_ROLES))
    _add_names(issue, 'robot ids, coordinator ids, or names of people and programs')

    rotate = _act(acts, 'rotate', 'make new keys for members; the present ones end later', _rotate)
    _add_names(rotate, 'members')
    rotate.add_argument('--keep', type=a_positive, default=24.0, metavar='HOURS',
                        help='how long the present keys are good (default: %(default)g)')

    _add_names(_act(acts, 'revoke', 'shut members out, as when a robot was stolen', _revoke),
               'members')
    _act(acts, 'list', 'who has a key', _list)
    _act(acts, 'policy', 'print the policy by which SROS2 guards all members', _policy)


def _act(acts: Any, name: str, does: str, verb: Any) -> Any:
    """Add one act, with the option that all have."""
    act = acts.add_parser(name, help=does, description=does[0].upper() + does[1:] + '.')
    act.add_argument('--keys', type=Path, default=Path('keys'), metavar='DIR',
                     help='folder that signs keys (default: %(default)s)')
    act.set_defaults(verb=verb)
    return act


def _add_names(act: Any, what: str) -> None:
    act.add_argument('names', nargs='+', metavar='NAME', help=what)


def _init(options: argparse.Namespace) -> int:
    from robot_swarm_orch.security.key_authority import AUTHORITY, found
    found(options.keys, options.site)
    print(f'{options.keys / AUTHORITY}: signs keys of site {options.site}; keep it where no robot '
          'and no coordinator runs, and keep a copy')
    return 0


def _issue(options: argparse.Namespace) -> int:
    from robot_swarm_orch.security.key_authority import KeyAuthority
    made = KeyAuthority(options.keys).issue(options.role, options.names)
    return _tell(made, options.keys, 'Give every machine the new roster, and these keys to those '
                 'alone whose names they bear')


def _rotate(options: argparse.Namespace) -> int:
    from robot_swarm_orch.security.key_authority import KeyAuthority
    now_s = time.time()
    made = KeyAuthority(options.keys).rotate(options.names, now_s + 3600.0 * options.keep, now_s)
    return _tell(made, options.keys, 'Give every machine the new roster first, then these keys to '
                 f'their machines within {options.keep:g} h')


def _tell(made: List[Path], folder: Path, what: str) -> int:
    from robot_swarm_orch.security.key_authority import ROSTER
    print('\n'.join(map(str, (folder / ROSTER, *made))))
    print(f'{what}.')
    return 0


def _revoke(options: argparse.Namespace) -> int:
    from robot_swarm_orch.security.key_authority import KeyAuthority, ROSTER
    KeyAuthority(options.keys).revoke(options.names, time.time())
    print(f'{options.keys / ROSTER}\nGive every machine this roster: whoever has it no longer '
          f'hears {", ".join(options.names)}.')
    return 0


def _list(options: argparse.Namespace) -> int:
    from robot_swarm_orch.security.key_authority import KeyAuthority, listing
    roster = KeyAuthority(options.keys).roster
    print('\n'.join([f'site {roster.site}, roster {roster.number}',
                     *listing(roster, time.time())]))
    return 0


def _policy(options: argparse.Namespace) -> int:
    from robot_swarm_orch.nodes.policies import policy
    from robot_swarm_orch.security.key_authority import KeyAuthority
    print(policy(KeyAuthority(options.keys).roster), end='')
    return 0
