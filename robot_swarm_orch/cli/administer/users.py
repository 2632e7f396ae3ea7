# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm user`: add, list, change and remove the local users of a gateway."""

from argparse import _SubParsersAction, ArgumentParser, Namespace
import asyncio
from dataclasses import replace
from getpass import getpass
from pathlib import Path
import sys
from typing import Callable, Dict, Optional

from robot_swarm_orch.cli.common import add_command, add_site_id
from robot_swarm_orch.config import check
from robot_swarm_orch.gateway.login.sessions import FOLDER_NAME, Sessions
from robot_swarm_orch.gateway.login.users import (
    editing, FILE_NAME, hash_password, PASSWORD_MIN, read_users, User)
from robot_swarm_orch.gateway.middleware.claims import is_name, NAME_RULE
from robot_swarm_orch.gateway.settings import default_data_dir, ROLES
from robot_swarm_orch.network.security.key_files import SITE
from robot_swarm_orch.util.installation import find_installation, Installation
from robot_swarm_orch.util.spelling import did_you_mean

_PASSWORD = (f'The password has at least {PASSWORD_MIN} characters. It is asked for on a '
             'terminal, and otherwise read from the first line of standard input.')


def add_user(verbs: _SubParsersAction) -> None:
    """Add `swarm user` and its subcommands."""
    command = add_command(verbs, 'user',
                          description='Manage the users who can sign in to the web UI with a '
                          'password. A running gateway applies changes within about a second. See '
                          'docs/how_to/authentication.md.')
    subcommands = command.add_subparsers(metavar='SUBCOMMAND', required=True)

    def subcommand(name: str, verb: Callable[[Namespace], int], summary: str, more: str = ''
                   ) -> ArgumentParser:
        parser = add_command(subcommands, name, verb, summary=summary, more=f' {more}'.rstrip())
        if verb is not _list:
            parser.add_argument('name', metavar='NAME', help='user name; recorded with the '
                                "user's orders and operator commands")
        add = parser.add_argument
        add_site_id(parser, 'site ID, which selects the default data directory')
        add('--data-dir', default='', metavar='DIR', help="the gateway's data_dir (default: "
            'that of the installed gateway, else robot_swarm_orch/SITE/gateway in ROS_HOME or '
            '~/.ros)')
        add('--file', default='', metavar='FILE',
            help=f"the gateway's users_file (default: {FILE_NAME} in the data directory)")
        return parser

    subcommand('add', _add, 'add a user', _PASSWORD).add_argument(
        '--role', choices=ROLES, default='viewer', help='role of the user (default: %(default)s)')
    subcommand('list', _list, 'list the users and their roles')
    change = subcommand('change', _change, 'change the role or password of a user', _PASSWORD)
    change.add_argument('--role', choices=ROLES, help='new role (default: unchanged)')
    change.add_argument('--password', action='store_true',
                        help="set a new password, which ends the user's sessions")
    subcommand('remove', _remove, 'remove a user', "This ends the user's sessions.")
    subcommand('logout', _logout, 'end all sessions of a user', 'This also works for users of '
               'single sign-on: run it after you disable their account at the provider.')


def _installation(options: Namespace) -> Optional[Installation]:
    """Return the installation whose gateway the command is about, unless it names another."""
    found = None if options.data_dir else find_installation()
    if found is None or (not options.site_is_default
                         and found.settings.get(SITE, options.site) != options.site):
        return None
    if found.gateway_data is None:
        check(not (found.coordinator_data or found.robot_data), 'this machine has no gateway '
              "unit: run this on the gateway's server, or give --data-dir")
        return None
    return found


def _data_dir(options: Namespace) -> Path:
    found = _installation(options)
    folder = found.gateway_data if found else options.data_dir
    return Path(folder or default_data_dir(options.site)).resolve()


def _path(options: Namespace) -> Path:
    found = None if options.file else _installation(options)
    if found and (named := found.parameter('gateway', 'users_file')):
        return found.path(named)
    return Path(options.file or _data_dir(options) / FILE_NAME).resolve()


def new_password_hash(prompt: str = 'Password: ') -> str:
    """Return the hash of a password from the terminal or standard input."""
    if not sys.stdin.isatty():
        return hash_password(sys.stdin.readline().rstrip('\r\n'))
    password = getpass(prompt)
    hashed = hash_password(password)
    check(getpass('Repeat the password: ') == password, 'the passwords differ: try again')
    return hashed


def _existing(users: Dict[str, User], options: Namespace) -> User:
    check(options.name in users, f'{_path(options)} has no user {options.name!r}'
          + (did_you_mean(options.name, users) or ': see `swarm user list`'))
    return users[options.name]


def _add(options: Namespace) -> int:
    path, name = _path(options), options.name
    check(bool(is_name(name)), f'invalid user name {name[:80]!r}: use {NAME_RULE}, starting with '
          'a letter or digit')
    taken = f'{path} already has a user {name!r}: use `swarm user change`'
    check(name not in read_users(path), taken)
    user = User(options.role, new_password_hash())
    with editing(path) as users:
        check(users.setdefault(name, user) is user, taken)
        is_first = len(users) == 1
    print(f'added {name} as {user.role} to {path}')
    if is_first:
        print('To require a login, run `swarm gateway --login`, or set the parameter login.')
    return 0


def _list(options: Namespace) -> int:
    users = read_users(_path(options))
    width = max(map(len, users), default=0)
    print('\n'.join(f'{name:{width}}  {user.role}' for name, user in users.items())
          or f'{_path(options)} has no users: add one with `swarm user add NAME`')
    return 0


def _change(options: Namespace) -> int:
    check(bool(options.role or options.password), 'nothing to change: give --role or --password')
    _existing(read_users(_path(options)), options)
    hashed = new_password_hash() if options.password else ''
    with editing(_path(options)) as users:
        user = _existing(users, options)
        users[options.name] = user = replace(
            user, role=options.role or user.role, password_hash=hashed or user.password_hash)
    print(f'{options.name} is {user.role}' + (', with a new password' if hashed else ''))
    return 0


def _remove(options: Namespace) -> int:
    _existing(read_users(_path(options)), options)
    with editing(_path(options)) as users:
        users.pop(options.name, None)
    print(f'removed {options.name} from {_path(options)}')
    return 0


def _logout(options: Namespace) -> int:
    folder = _data_dir(options) / FOLDER_NAME
    sessions = Sessions(folder)
    ended = sessions.end_all(options.name)
    asyncio.run(sessions.synchronize(0.0))  # expiry is left to the gateway
    check(not sessions.trouble.text, sessions.trouble.text)
    check(ended > 0, f'{folder} has no session of {options.name!r}: use the name that the web UI '
          'shows, and the --data-dir of the gateway')
    print(f'ended {ended} session{"s" * (ended > 1)} of {options.name}')
    return 0
