# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm why`, `swarm doctor` and `swarm top`."""

from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, add_site_file, on_fleet


def add_insight(verbs) -> None:
    """Add `swarm why`, `swarm doctor` and `swarm top`."""
    def add(name, verb, more, timeout=3.0):
        text = help_of(name)
        command = verbs.add_parser(name, help=text,
                                   description=f'{text[0].upper()}{text[1:]}.{more}')
        add_common(command)
        command.set_defaults(verb=verb, timeout=timeout)
        add_site_file(command)
        add_json(command)
        return command
    why = add('why', _why, ' Prints the chain of causes in one sentence. See '
              'docs/how_to/troubleshoot.md.')
    why.add_argument('subject', metavar='ROBOT|ORDER', nargs='?',
                     help='robot ID or order ID (default: list the stalls of the whole fleet)')
    why.add_argument('--order', action='store_true', help='treat the ID as an order ID')
    doctor = add('doctor', _doctor, ' Each finding comes with a fix. The exit status is 1 if '
                 'there are findings.')
    doctor.add_argument('--data', default='', metavar='DIR', help='data directory in which to '
                        "measure disk latency (default: the coordinators' if it is on this "
                        'machine, else the current folder)')
    top = add('top', _top, ' Press q or Ctrl-C to quit.')
    top.add_argument('--once', action='store_true', help='print the table once and exit')
    top.add_argument('--interval', type=a_positive, default=1.0, metavar='SECONDS',
                     help='refresh interval in seconds (default: %(default)g)')


def _why(options) -> int:
    from robot_swarm_orch.cli.verbs.insight_verbs import explain_subject
    return on_fleet(explain_subject, options)


def _doctor(options) -> int:
    from robot_swarm_orch.cli.verbs.insight_verbs import examine
    return on_fleet(examine, options)


def _top(options) -> int:
    from robot_swarm_orch.cli.verbs.insight_verbs import show_top
    return on_fleet(show_top, options)
