# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The command line of acts on parts of the floor, and on several robots at once.

`close`, `open`, `pause`, `resume`, `drain`, `undrain` and `manual` name them in the same words.
All that is named is done in one act of the log, or none of it; the answer says what that means.
"""

from typing import Any, Callable

from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, add_site_file, on_fleet

_PAUSE = (' Robots keep their orders and what they own, and stand at the end of it; it is in the '
          'log and survives restarts. It is no stop in an emergency: that is `swarm estop`.')
_MORE = {
    'close': ' Who is in there drives out, and nobody comes in; orders from or to it wait. '
             'Without a name it lists all areas and aisles, and which are closed.',
    'open': ' What somebody has blocked inside (`swarm block`) stays blocked.',
    'pause': _PAUSE, 'resume': _PAUSE,
    'drain': ' With --area or --between: those that are there now.',
    'undrain': ' With --area or --between: those that are there now.',
    'manual': ' It brakes, then sends its base nothing more: who drives it guards it. It keeps '
              'its order and its nodes. Give it back where it stands at a node.'}


def add_at_once(verbs: Any) -> None:
    """Add `swarm close`, `open`, `pause`, `resume`, `drain`, `undrain` and `manual`."""
    for name, more in _MORE.items():
        text = help_of(name)
        command = verbs.add_parser(
            name, help=text, description=f'{text[0].upper()}{text[1:]}.{more}')
        add_common(command)
        command.set_defaults(verb=_act, word=name, area='', between=(), robots=(), robot=(),
                             all=False, off=False)
        _add_whom(name, command.add_argument)
        if name != 'manual':
            add_site_file(command)
        if name == 'close':
            add_json(command)


def _add_whom(name: str, given: Callable[..., Any]) -> None:
    """Add the arguments that say on whom or what."""
    if name in ('drain', 'undrain', 'manual', 'pause', 'resume'):
        given('robot', metavar='ROBOT', nargs='+' if name == 'manual' else '*',
              help='ids of the robots')
    if name == 'manual':
        given('--off', action='store_true', help='give it back: it goes on by itself')
        return
    if name in ('close', 'open'):
        given('area', metavar='AREA', nargs='?', default='',
              help='an area of the site file, or an aisle')
    else:
        given('--robot', nargs='+', default=(), dest='robots', metavar='ID',
              help='these robots only')
        given('--area', default='', metavar='NAME',
              help='an area of the site file, or an aisle')
        given('--all', action='store_true', help='the whole fleet')
    given('--between', nargs=2, default=(), metavar='PLACE',
          help='all from one place to the other, both included')


def asked_of(options: Any) -> Any:
    """Return what a command line asks for (client.at_once.Asked); raises ConfigError."""
    from robot_swarm_orch.client.bulk_commands import Asked
    verb = 'automatic' if options.off else options.word
    robots = (*options.robots, *options.robot)
    is_all = options.all or options.word in ('pause', 'resume') and not (
        options.area or options.between or robots)
    return Asked(verb, options.area, tuple(options.between), robots, is_all)


def _act(options: Any) -> int:
    if options.word == 'close' and not options.area and not options.between:
        from robot_swarm_orch.cli.verbs.bulk_verbs import show_parts
        return on_fleet(show_parts, options)
    asked = asked_of(options)
    from robot_swarm_orch.cli.verbs.bulk_verbs import act_at_once
    return on_fleet(lambda client, _: act_at_once(client, options, asked), options)
