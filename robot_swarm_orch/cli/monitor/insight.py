# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm why`, `swarm doctor` and `swarm top`."""

import argparse

from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.cli.common import add_common, add_json, add_site_file, on_fleet

_CHECKS = """\
checks, and what they find:
  domain         invalid domain id, restricted discovery range, missing DDS
                 profile or ROS_SUPER_CLIENT
  multicast      no working multicast where discovery needs it
  participants   80 (warning) or 100 (error) DDS participants on this machine;
                 32 with range LOCALHOST
  shared_memory  /dev/shm nearly full, or orphaned segments
  fleet          wrong domain or site id; suggests the right one
  disk           p99 sync latency of 50 ms (warning) or 150 ms (error: causes
                 elections)
  clocks         clock offset of 0.3 s (warning) or 1 s (error)
  consensus      no leader; coordinators that are missing or cannot vote
  one_fleet      duplicate site id
  one_name       duplicate robot name
  signatures     nodes with and without keys in one fleet
  queue          order queue 80% full
  robots         robots that need an operator
  floor          obstacles, blocked nodes and lanes
  cameras        failed cameras
  crashes        crash reports
  processes      warnings on /diagnostics"""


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
    doctor = add('doctor', _doctor, ' Each finding comes\nwith a fix. The exit status is 1 for '
                 'anything more than a remark.')
    doctor.epilog, doctor.formatter_class = _CHECKS, argparse.RawDescriptionHelpFormatter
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
