# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The command line: `swarm COMMAND ...`; `swarm --help` lists the commands.

ROS is imported inside the verbs, so that `--help` and mistakes are answered at once.
"""

import argparse
from io import TextIOWrapper
import os
import re
import sys
from typing import Any, Callable, List, NoReturn, Optional, Sequence, Tuple

from robot_swarm_orch.about import release, resolve_files, resolve_pages, share_dir
from robot_swarm_orch.cli.commands import (
    adder, COMMANDS, commands_in, FIRST_COMMANDS, GROUPS, help_of, Subcommands)
from robot_swarm_orch.cli.installed import command_in, use_installation
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.util.interrupts import EXIT_INTERRUPTED, raise_from_now_on
from robot_swarm_orch.util.missing_packages import advice_for
from robot_swarm_orch.util.ros_environment import how_to_get_ros
from robot_swarm_orch.util.spelling import did_you_mean

USAGE_ERROR = 2
_VERSION_HELP = 'print the version and exit'


def main(arguments: Optional[Sequence[str]] = None) -> int:
    """Carry out one command; return the exit status."""
    arguments = sys.argv[1:] if arguments is None else arguments
    named = command_in(arguments)
    use_installation(named)
    options = parser(named).parse_args(arguments)
    if isinstance(sys.stdout, TextIOWrapper):  # names of places may be of any language
        sys.stdout.reconfigure(errors='backslashreplace')
    try:
        raise_from_now_on()
        status = options.verb(options)
        sys.stdout.flush()
        return status
    except BrokenPipeError:
        # `| head` has seen enough; at exit Python must not try to write the rest.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 0
    except SwarmError as error:
        print(resolve_pages(f'swarm: {error}'), file=sys.stderr)
        return USAGE_ERROR
    except OSError as error:
        where = f'{error.filename}: ' if error.filename else ''
        print(f'swarm: {where}{error.strerror or error}', file=sys.stderr)
        return USAGE_ERROR
    except ImportError as error:
        advice = advice_for(error) or (
            f"ROS 2 or this package's messages were not found: {how_to_get_ros()}")
        print(f'swarm: {error}: {advice}', file=sys.stderr)
        return USAGE_ERROR
    except KeyboardInterrupt:
        return EXIT_INTERRUPTED


def parser(command: Optional[str] = None) -> argparse.ArgumentParser:
    """Return the parser of the whole command line, or of one command and the others' names."""
    root = _GroupedParser(
        prog='swarm', description='Run, operate and monitor fleets of mobile robots on ROS 2.',
        epilog='`swarm COMMAND --help` shows the options of a command. In a checkout, ./swarm '
        'also has: setup (build what is missing), env (print the environment for other tools), '
        'test [PYTEST ARGUMENTS] (run the tests), docs (build the manual).')
    root.add_argument('--version', action=_Version, nargs=0, help=_VERSION_HELP)
    verbs: Subcommands = root.add_subparsers(metavar='COMMAND', required=True,
                                             parser_class=_CommandParser)
    for name, (place, text) in COMMANDS.items():
        if name in verbs.choices:
            continue  # added along with another one
        if command is None or place == COMMANDS.get(command, ('',))[0]:
            adder(place)(verbs)
        else:
            verbs.add_parser(name, help=text)
    return root


def _where_files_are() -> str:
    """Return the end of `swarm --help`. argparse would wrap the path."""
    try:
        folder = share_dir()
    except FileNotFoundError as error:
        return f'\n{error}\n'
    return f'\nThe manual (docs/index.md), examples/ and config/ are in this folder:\n{folder}\n'


class _GroupedParser(argparse.ArgumentParser):
    """The top-level parser, whose help lists the commands in groups."""

    def format_help(self) -> str:
        """Return the help of a stand-in parser, because argparse cannot group subcommands."""
        listing = argparse.ArgumentParser(
            prog=self.prog, usage='%(prog)s [-h] [--version] COMMAND ...',
            description=self.description, epilog=self.epilog, add_help=False)
        section = listing.add_argument_group('Start with these')
        for name in FIRST_COMMANDS:
            section.add_argument(name, help=help_of(name))
        for group, heading in GROUPS.items():
            section = listing.add_argument_group(heading)
            for name in commands_in(group):
                section.add_argument(name, help=help_of(name))
        section = listing.add_argument_group('options')
        section.add_argument('-h', '--help', action='help', help='show this help message and exit')
        section.add_argument('--version', action='store_true', help=_VERSION_HELP)
        return listing.format_help() + _where_files_are()

    def error(self, message: str) -> NoReturn:
        """Exit with the usage; for an unknown command, suggest similar ones instead of all."""
        unknown = re.match(r"(.*invalid choice: '(.*)') \(choose from", message)
        if unknown:
            message = unknown[1] + (did_you_mean(unknown[2], COMMANDS)
                                    or '; `swarm --help` lists the commands')
        super().error(message)


class _CommandParser(argparse.ArgumentParser):
    """The parser of one command, which reports unknown arguments with its own usage."""

    def format_help(self) -> str:
        """Return the help with full paths, which are put in last so that none is wrapped."""
        return resolve_files(super().format_help())

    def parse_known_args(self, args: Any = None, namespace: Any = None) -> Tuple[Any, List[str]]:
        """Parse all arguments; argparse would pass unknown ones up to the top-level parser."""
        options, unknown = super().parse_known_args(args, namespace)
        if unknown:
            flags = set(re.findall(r'--[\w-]+', self.format_usage()))
            self.error(f'unrecognized arguments: {" ".join(unknown)}' + (
                did_you_mean(unknown[0], sorted(flags)) if unknown[0].startswith('--') else ''))
        return options, unknown


class _Version(argparse.Action):
    """Prints the version; finding it out takes a while, so it is done only then."""

    def __call__(self, parser: argparse.ArgumentParser, *_: object) -> None:
        """Print it and end."""
        print(release())
        parser.exit()


def __getattr__(name: str) -> Callable[[Subcommands], None]:
    """Return `add_demo` and its like from their modules; others may have them from here."""
    for place, _ in COMMANDS.values():
        if place.endswith(f'.{name}'):
            return adder(place)
    raise AttributeError(f'module {__name__!r} has no attribute {name!r}')
