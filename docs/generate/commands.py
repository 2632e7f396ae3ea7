# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of `swarm` commands, from the argument parser."""

from argparse import _SubParsersAction, Action, ArgumentParser, HelpFormatter, SUPPRESS
from typing import Dict, Iterator

from docs.generate.markdown import code, fenced, inline, prose, sentence, table, wrapped
from robot_swarm_orch.cli import parser
from robot_swarm_orch.cli.commands import commands_in, GROUPS

INTRODUCTION = """
Run these as `./swarm COMMAND` in a checkout, as `swarm COMMAND` after `pip install`, or as
`ros2 run robot_swarm_orch swarm COMMAND` in a colcon workspace. Every command accepts `--help`,
and `swarm --version` prints the release. Exit codes are listed under [Errors](errors.md).
The script in a checkout has four more commands, described under
[Installation](../installation.md): `setup`, `env`, `test` and `docs`.
"""


def subcommands(command: ArgumentParser) -> Dict[str, ArgumentParser]:
    """Return the parsers below a parser, each with a description."""
    found = {}
    for action in command._actions:
        if isinstance(action, _SubParsersAction):
            found.update(action.choices)
            for entry in action._choices_actions:
                found[entry.dest].description = found[entry.dest].description or entry.help
    return found


def syntax(action: Action) -> str:
    """Return how an argument is written, in the same way on every Python version."""
    name = action.dest.upper()
    values = '' if action.nargs == 0 else HelpFormatter('')._format_args(action, name)
    return f'{", ".join(action.option_strings)} {values}'.strip()


def section(words: str, command: ArgumentParser, level: int) -> Iterator[str]:
    """Yield the description of a command, then those of its subcommands."""
    actions = [action for action in command._actions if action.help != SUPPRESS
               and action.dest != 'help' and not isinstance(action, _SubParsersAction)]
    below = subcommands(command)
    usage = [words, *(syntax(action) for action in actions
                      if action.required or not action.option_strings)]
    if any(action.option_strings and not action.required for action in actions):
        usage.append('[OPTIONS]')
    if below:
        usage.append('{' + ','.join(below) + '} ...')
    yield f'{"#" * level} {words}'
    yield fenced('usage: ' + ' '.join(usage))
    yield prose(command.description or '')
    yield table(('Argument', 'Description'), (
        [code(syntax(action)), inline(sentence((action.help or '') % vars(action)))]
        for action in actions))
    yield prose(command.epilog or '')
    for name, child in below.items():
        yield from section(f'{words} {name}', child, level + 1)


def blocks() -> Iterator[str]:
    """Yield the page."""
    commands = subcommands(parser())
    yield '# Commands'
    yield wrapped(INTRODUCTION)
    for group, title in GROUPS.items():
        yield f'## {title[0].upper()}{title[1:]}'
        for name in commands_in(group):
            yield from section(f'swarm {name}', commands[name], 3)
