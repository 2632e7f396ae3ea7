# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm alarm`: raise, end or show a fire alarm."""

import argparse

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_common, add_json, on_fleet
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import Alarm, AlarmEnd

_END = 'end'


def add_alarm(verbs: Subcommands) -> None:
    """Add `swarm alarm`."""
    command = add_command(
        verbs, 'alarm', _alarm, more=' Robots clear the escape routes first, then stop in '
        'refuges. They keep their orders and loads until an operator ends the alarm. It does not '
        'warn people and is not a certified safety function.')
    add_common(command)
    add_json(command)
    command.add_argument('text', metavar='WHERE', nargs='?', default='',
                         help=f'location or cause, as free text; `{_END}` ends the alarm '
                         '(default: show the alarm state and the robots still in escape routes)')
    command.add_argument('--area', metavar='NAME', help='raise or end the alarm in '
                         'this area, aisle or floor only (default: the whole site, and `end` ends '
                         'all alarms)')
    command.add_argument('--why', default='', metavar='TEXT', help='reason to record in the event '
                         'log (default: none)')


def _alarm(options: argparse.Namespace) -> int:
    from robot_swarm_orch.cli.verbs.coordinator_verbs import act
    from robot_swarm_orch.cli.verbs.fleet_verbs import show_alarm
    from robot_swarm_orch.nodes.client.fleet_client import operator
    if options.area and not options.text:
        raise ConfigError(f'no alarm was raised: add its cause, such as `smoke`, or `{_END}`')
    if not options.text:
        return on_fleet(show_alarm, options, only_reads=True)
    if options.area == '' and options.text == _END:  # as from a variable that is not set
        raise ConfigError('--area is empty: name the area, or leave it out to end all alarms')
    told = (AlarmEnd(options.why, operator(), options.area or '') if options.text == _END
            else Alarm(options.text, options.why, '', operator(), options.area or ''))
    return on_fleet(lambda client, _: act(client, options, told), options)
