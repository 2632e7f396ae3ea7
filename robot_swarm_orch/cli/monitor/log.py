# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The command line of `swarm log` and `swarm replay`: what happened, and the fleet as it was then.

With --data they read a coordinator's data_dir, running or not, and need no ROS.
"""

from argparse import BooleanOptionalAction
from dataclasses import asdict
import json
from math import inf
from pathlib import Path
import sys
import time

from robot_swarm_orch.cli.arguments import a_whole
from robot_swarm_orch.cli.common import add_command, add_common, add_json, add_site_id, on_fleet
from robot_swarm_orch.cli.monitor.standstills import optional_record, StopLines
from robot_swarm_orch.cli.times import a_moment, moment_s, when
from robot_swarm_orch.coordinator.event_log.chronicle import Chronicle, LINES_MAX
from robot_swarm_orch.coordinator.event_log.chronicle_file import NAME
from robot_swarm_orch.coordinator.event_log.logged_site import logged_site
from robot_swarm_orch.domain.orders import LogLine
from robot_swarm_orch.domain.standstills.records import to_ms
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.installation import find_installation
from robot_swarm_orch.util.spelling import did_you_mean

_RECENT = '1h'
FOLLOW_PERIOD_S = 0.5


def add_log(verbs) -> None:
    """Add `swarm log` and `swarm log export`."""
    command = add_command(
        verbs, 'log', _log,
        description="Show the coordinators' decisions, operator commands and stops of robots. "
        "Reads from the running fleet's leader or, with --data, a coordinator's data_dir, even "
        'while it runs. See docs/concepts/consensus.md.')
    add = command.add_argument
    add_common(command)
    _add_data(command, required=False)
    add('--order', default='', metavar='ID', help='only events of this order')
    add('--robot', default='', metavar='ID', help='only events of this robot')
    add('--since', default='', metavar='TIME', help='start time: 90s, 10m, 2h or 1d ago, 13:00, '
        f'2026-05-04T13:00, or all (default: {_RECENT}; all with --order or --robot)')
    add('--stops', action=BooleanOptionalAction, help='include the stops of robots, which have no '
        'log index (default: unless --json)')
    add('--follow', action='store_true', help='keep printing new events')
    add('--json', action='store_true', help='print one JSON object per line')
    export = command.add_subparsers(metavar='SUBCOMMAND').add_parser(
        'export', help='export the event log for Foxglove and ros2 bag',
        description='Write the event log to an MCAP file: order and fleet statuses '
        "(`task_status`, `status`), each robot's `authority`, and the log lines (`log`, "
        '`/rosout`), with their original timestamps. Needs the pip package mcap.')
    _add_data(export)
    export.add_argument('--mcap', required=True, metavar='FILE', help='file to write; it must not '
                        'exist')
    add_site_id(export, 'site ID used in topic names')
    export.add_argument('--from', dest='first', type=a_whole, default=0, metavar='INDEX',
                        help='first log entry (default: the oldest that can be rebuilt)')
    export.add_argument('--to', dest='last', type=a_whole, default=0, metavar='INDEX',
                        help='last log entry (default: the newest)')
    export.set_defaults(verb=_export)


def add_replay(verbs) -> None:
    """Add `swarm replay`."""
    command = add_command(
        verbs, 'replay', _replay,
        description="Rebuild and show the fleet's state at a log entry. Reads a coordinator's "
        'data_dir, even while it runs. See docs/concepts/consensus.md.')
    _add_data(command)
    which = command.add_mutually_exclusive_group()
    which.add_argument('--at', type=a_whole, default=None, metavar='INDEX',
                       help='show the state after this log entry (default: the newest)')
    which.add_argument('--time', type=a_moment, metavar='TIME', help='show the state at a time, '
                       'such as 2h or 2026-05-04T13:05:20; stops are kept longer than the rest')
    which.add_argument('--order', default='', metavar='ID',
                       help="show the state at this order's last change, and its history")
    command.add_argument('--site-file', default='', metavar='YAML',
                         help='site file that provides node names (default: the site stored with '
                         'the log; --json then prints node numbers)')
    add_json(command)


def _add_data(command, required=True) -> None:
    installation = find_installation() if required else None
    own = installation.coordinator_data if installation else None
    command.add_argument('--data', required=required and not own, default=str(own or ''),
                         metavar='DIR', help='read this data_dir of a coordinator, or a copy of it'
                         + '; an installed server defaults to its own' * required)


def _replay(options) -> int:
    from robot_swarm_orch.cli.monitor.replay import show_replay
    with open_chronicle(options.data) as chronicle:
        return show_replay(chronicle, options)


def _export(options) -> int:
    from robot_swarm_orch.cli.verbs.mcap_export import export
    with open_chronicle(options.data) as chronicle:
        return export(chronicle, options)


def _log(options) -> int:
    if options.data:
        with open_chronicle(options.data) as chronicle:
            return _show(_FileLog(chronicle), options)
    from robot_swarm_orch.cli.verbs.log_client import FleetLog
    return on_fleet(lambda client, _: _show(FleetLog(client, options.timeout), options), options,
                    only_reads=True)


def open_chronicle(data: str) -> Chronicle:
    """Return the event log in a data_dir; ConfigError names those below it if there is none."""
    return Chronicle.of(data_dir(data, NAME))


def data_dir(data: str, name: str) -> Path:
    """Return the data_dir that somebody named; ConfigError if files of this name lie below it."""
    folder = Path(data)
    below = sorted(str(path.parent) for path in folder.glob(f'*/{name}'))
    if below and not (folder / name).is_file():
        raise ConfigError(f'{folder} contains the data of several coordinators: choose one of '
                          f'{", ".join(below)}')
    return folder


class _FileLog:
    """The event log in a data_dir, as `_show` reads it."""

    def __init__(self, chronicle):
        self._chronicle = chronicle
        self._site = logged_site(chronicle)
        self.ask_stops = optional_record(chronicle.path.parent)

    def now_ms(self) -> int:
        """Return the ROS time of the newest entry [ms]; durations count back from there."""
        newest = self._chronicle.reach()[1]
        return max((kept.ros_time_ms for kept in self._chronicle.entries(newest - 1000, newest)),
                   default=0)

    def index_at(self, time_ms: int) -> int:
        """Return the newest index before a ROS time [ms]."""
        return self._chronicle.index_at(time_ms)

    def page(self, after: int, order_id: str, robot: str):
        """Return (lines, next `after`)."""
        return self._chronicle.lines(after, LINES_MAX, order_id, robot, self._site)

    def robots(self):
        """Return the robots that it tells of."""
        return self._chronicle.robots()


def _show(log, options) -> int:
    """Print the lines that the options ask for; with --follow until it is interrupted."""
    since_ms = _since_ms(log, options)
    after = log.index_at(since_ms) if since_ms else 0
    wants_stops = not options.json if options.stops is None else options.stops
    stops = StopLines(log.ask_stops if wants_stops else None, since_ms, options.robot or None,
                      options.order or None)
    if (options.order or options.robot) and stops.pending is None and not any(
            line.order_id or line.robot for line in log.page(0, options.order, options.robot)[0]):
        print(_nothing_about(log, options), file=sys.stderr)
    while True:
        lines, upto = log.page(after, options.order, options.robot)
        for line in lines:
            _print(stops.until(line.time_s), options)
            _print([line], options)
        if upto == after or not lines:
            _print(stops.until(inf), options)
            if not options.follow:
                return 0
            time.sleep(FOLLOW_PERIOD_S)
            stops.refresh()
        after = upto


def _print(lines, options) -> None:
    for line in lines:
        print(json_of(line) if options.json else text_of(line), flush=options.follow)


def _nothing_about(log, options) -> str:
    """Return in words that the log holds nothing about an order or robot, and who may be meant."""
    whom = [f'order {options.order!r}'] * bool(options.order)
    whom += [f'robot {options.robot!r}'] * bool(options.robot)
    robots = log.robots() if options.robot else ()
    return f'swarm: the log has no events for {" with ".join(whom)}' + (
        did_you_mean(options.robot, robots) if options.robot not in robots else '')


def _since_ms(log, options) -> int:
    """Return at which time to begin [ms]; ConfigError for a --since that means nothing."""
    since = options.since or ('all' if options.order or options.robot else _RECENT)
    if since == 'all':
        return 0
    try:
        return to_ms(moment_s(since, 0.001 * log.now_ms()))
    except ValueError:
        raise ConfigError(f'--since {since!r} is not a time: use 90s, 10m, 2h, 1d, all, a time of '
                          'day such as 13:00, or 2026-05-04T13:00') from None


def json_of(line: LogLine) -> str:
    """Return a line as JSON; what is JSON within it becomes part of it."""
    values = asdict(line)
    values['event'] = json.loads(values.pop('json') or '{}')
    return json.dumps(values)


def text_of(line: LogLine) -> str:
    """Return a line for people: when, which entry, what, and who if somebody acted."""
    by = f'  [{line.who}]' if line.who else ''
    return f'{when(line.time_s)}  {line.index or "-":>8}  {line.text}{by}'
