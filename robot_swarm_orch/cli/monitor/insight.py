# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm why`, `swarm doctor` and `swarm top`."""

from robot_swarm_orch.cli.arguments import a_positive
from robot_swarm_orch.cli.common import add_command, add_json, add_site_file, FleetVerb
from robot_swarm_orch.cli.times import a_moment
from robot_swarm_orch.errors import ConfigError

_CHECKS = """\
checks, and what they find:
  domain         invalid domain id, restricted discovery range, missing DDS
                 profile or ROS_SUPER_CLIENT, other middleware than the fleet's
  address        this machine's interface is down, or has no address
  multicast      no working multicast where discovery needs it
  participants   80 (warning) or 100 (error) DDS participants on this machine;
                 32 with range LOCALHOST
  shared_memory  /dev/shm nearly full, or orphaned segments
  fleet          wrong domain or site id; suggests the right one
  relays         relays that robots cannot use, and why; only one relay left
  links          offline robots: network fault or dead edge node; 5% loss or
                 150 ms round-trip time; gaps in the last 10 minutes
  disk           p99 sync latency of 50 ms (warning) or 150 ms (error: causes
                 elections)
  clocks         clock offset of 0.3 s (warning) or 1 s (error); clocks that
                 were never set, or follow no time server
  upkeep         certificates and keys that expire, old rosters, failed or
                 overdue backups, disks that fill up
  consensus      no leader, elections; coordinators missing or unable to vote
  one_fleet      duplicate site id
  one_name       duplicate robot name
  signatures     nodes with and without keys in one fleet
  queue          order queue 80% full
  robots         robots that need an operator
  floor          obstacles, blocked nodes and lanes
  cameras        failed cameras
  crashes        crash reports
  processes      warnings on /diagnostics"""


class _Why(FleetVerb):
    """`swarm why`, which reads the stop record for a past time."""

    def __call__(self, options) -> int:
        if options.at is not None:
            from robot_swarm_orch.cli.monitor.standstills import explain_past
            return explain_past(options)
        if options.data:
            raise ConfigError('--data has only the past: give a time with --at')
        return super().__call__(options)


def add_insight(verbs) -> None:
    """Add `swarm why`, `swarm doctor` and `swarm top`."""
    def add(name, verb, more, **parser):
        command = add_command(verbs, name, FleetVerb(verb, name != 'doctor'), more=more, **parser)
        command.set_defaults(timeout=3.0)
        add_site_file(command)
        add_json(command)
        return command
    why = add('why', 'insight_verbs.explain_subject',
              ' Prints the chain of causes in one sentence. See docs/how_to/troubleshoot.md.')
    why.add_argument('subject', metavar='ROBOT|ORDER', nargs='?',
                     help='robot ID or order ID (default: list the stalls of the whole fleet)')
    why.add_argument('--order', action='store_true', help='treat the ID as an order ID')
    why.add_argument('--at', type=a_moment, metavar='TIME', help='explain a past time from the '
                     "stop record, such as 10m, 'yesterday 13:05' or 2026-05-04T13:05:20")
    why.add_argument('--data', metavar='DIR',
                     help='with --at: read this data_dir of a coordinator, or a copy of it')
    why.set_defaults(verb=_Why(why.get_default('verb').place, True))
    doctor = add('doctor', 'insight_verbs.examine', ' Each finding comes\nwith a fix. The exit '
                 'status is 1 for anything more than a remark.', epilog=_CHECKS, raw=True)
    doctor.add_argument('--data', default='', metavar='DIR', help='data directory in which to '
                        "measure disk latency (default: the coordinators' if it is on this "
                        'machine, else the current folder)')
    doctor.add_argument('--all-links', action='store_true',
                        help='list the link of every robot (default: the ten worst)')
    top = add('top', 'insight_verbs.show_top', ' Press q or Ctrl-C to quit.')
    top.add_argument('--once', action='store_true', help='print the table once and exit')
    top.add_argument('--interval', type=a_positive, default=1.0, metavar='SECONDS',
                     help='refresh interval in seconds (default: %(default)g)')
