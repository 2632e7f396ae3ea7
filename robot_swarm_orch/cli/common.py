# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Options that several verbs share, and how they meet a running fleet."""

import argparse
from contextlib import ExitStack
from dataclasses import dataclass
from importlib import import_module
import json
import os
import sys
from typing import Any, Callable, Iterable, Optional

from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.cli.arguments import a_domain, a_positive, DEMO_DOMAIN
from robot_swarm_orch.cli.commands import help_of, Subcommands
from robot_swarm_orch.config import DEFAULT_SITE
from robot_swarm_orch.network.security.key_files import default_site_id, KEYS, SITE


@dataclass(frozen=True)
class FleetVerb:
    """
    A command that talks to a running fleet: `module.function` in `cli/verbs/`.

    The function takes a client and the options. ROS is imported only when the command runs.
    only_reads: see `on_fleet`.
    """

    place: str
    only_reads: bool = False

    def load(self) -> Callable[..., int]:
        """Return the function."""
        module, name = self.place.split('.')
        return getattr(import_module(f'robot_swarm_orch.cli.verbs.{module}'), name)

    def __call__(self, options: argparse.Namespace) -> int:
        """Run the command, and return its exit status."""
        return on_fleet(self.load(), options, self.only_reads)


def add_command(verbs: Subcommands, name: str, verb: Optional[Callable[..., int]] = None,
                description: str = '', summary: str = '', more: str = '', raw: bool = False,
                **parser: Any) -> argparse.ArgumentParser:
    """
    Add a command that `verb(options)` runs; a `FleetVerb` gets the options of `add_common`.

    summary: its line in the help, by default from `COMMANDS`. The default description is the
    summary as a sentence, followed by `more`. raw: keep the description's line breaks.
    """
    summary = summary or help_of(name)
    command = verbs.add_parser(
        name, help=summary, description=description or f'{summary[0].upper()}{summary[1:]}.{more}',
        formatter_class=argparse.RawDescriptionHelpFormatter if raw else argparse.HelpFormatter,
        **parser)
    if verb is not None:
        command.set_defaults(verb=verb)
    if isinstance(verb, FleetVerb):
        add_common(command)
    return command


def add_common(command) -> None:
    """Add what every verb that talks to a running fleet needs."""
    add_site_id(command)
    command.add_argument('--timeout', type=a_positive, default=5.0, metavar='SECONDS',
                         help='time to wait for a response, in seconds (default: %(default)g)')


def add_site_id(command, text: str = 'site ID of the fleet') -> None:
    """Add the option that names a site."""
    command.add_argument('--site', default=default_site_id(), metavar='ID', action=_SiteOption,
                         help=f'{text} (default: the site of {KEYS} or of this machine, else '
                         f'{DEFAULT_SITE})')
    command.set_defaults(site_is_default=True)


class _SiteOption(argparse.Action):
    """Stores `--site`, and that it was given."""

    def __call__(self, parser: argparse.ArgumentParser, namespace: argparse.Namespace,
                 values: Any, option_string: Optional[str] = None) -> None:
        namespace.site, namespace.site_is_default = values, False


def show(options: argparse.Namespace, facts: object, lines: Iterable[str]) -> int:
    """Print facts as JSON if `--json` asks for that, else lines; return the exit status 0."""
    print(json.dumps(facts, indent=2) if options.json else resolve_pages('\n'.join(lines)))
    return 0


def add_json(command) -> None:
    """Add the option of every verb that can print for programs."""
    command.add_argument('--json', action='store_true', help='print JSON instead of text')


def add_site_file(command) -> None:
    """Add the option of every verb that names places."""
    command.add_argument('--site-file', default='', metavar='YAML',
                         help="site file that provides place and node names (default: the fleet's "
                         'site or the demo warehouse, if available)')


def add_domain(command) -> None:
    """Add the option of every verb that starts a fleet on this machine."""
    command.add_argument('--domain', type=a_domain, metavar='N', default=None,
                         help='ROS domain ID; traffic stays on this machine (default: '
                         f'SWARM_DOMAIN_ID, else {DEMO_DOMAIN})')


def _names_no_site(options: argparse.Namespace) -> bool:
    """Return whether neither --site, nor a key, nor this machine's settings name a site."""
    return getattr(options, 'site_is_default', False) and not (
        os.environ.get(KEYS) or os.environ.get(SITE))


def on_fleet(verb, options, only_reads: bool = False) -> int:
    """
    Return the exit status of `verb(client, options)`, with a client of the fleet.

    only_reads: it changes nothing, so if nothing names a site, it may go to the only one running.
    """
    from robot_swarm_orch.cli.times import TypedTime
    from robot_swarm_orch.network.client.simulation import PAUSED
    from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
    from robot_swarm_orch.util.fast_start import after_client_imports
    after_client_imports()
    with ExitStack() as stack:
        client = stack.enter_context(FleetClient(options.site, options.timeout))
        if only_reads and _names_no_site(options) and (other := client.only_other_site()):
            print(f'swarm: showing {other}, the only site here. Commands that change it need '
                  f'--site {other}', file=sys.stderr, flush=True)
            stack.close()
            options.site = other
            client = stack.enter_context(FleetClient(other, options.timeout))
        for name, value in list(vars(options).items()):
            if isinstance(value, TypedTime):
                setattr(options, name, value.at(client.fleet_time_s()))
        try:
            return verb(client, options)
        except NoAnswer as error:
            if client.is_paused and PAUSED not in str(error):
                raise NoAnswer(f'{error}. {PAUSED}') from error
            raise
