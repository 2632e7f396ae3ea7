# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm report`: fleet statistics for any period of the last year.

With --data it reads a coordinator's data_dir, running or not, and needs no ROS.
"""

import argparse
import csv
from datetime import datetime
import json
import re
import sys
import time
from typing import Callable, Dict, Iterator, List, Sequence, Tuple, Union

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_common, add_json, on_fleet
from robot_swarm_orch.cli.monitor.log import data_dir
from robot_swarm_orch.cli.times import moment_s
from robot_swarm_orch.coordinator.event_log.report_store import NAME, ReportStore
from robot_swarm_orch.domain.report_fields import (
    bounds, columns, GROUPS, PERIODS, Report, SHARES, told, WORDS)
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import guarded
from robot_swarm_orch.integrations.sheets.writing import Cell, check_name, write_table
from robot_swarm_orch.util.wording import aligned

_DAY_S = 86_400
_WHOLE_DAY = re.compile(r'today|yesterday|\d{4}-\d\d-\d\d', re.IGNORECASE).fullmatch

Line = Dict[str, Union[str, float, None]]


def add_report(verbs: Subcommands) -> None:
    """Add `swarm report`."""
    command = add_command(verbs, 'report', _report,
                          description='Summarize orders, waiting, driving, handling, lateness and '
                          'robot utilization, in whole hours over the last 400 days. Times use '
                          "this machine's time zone; set TZ (such as TZ=Europe/Berlin) for "
                          'another. See docs/how_to/reports.md for the metrics.')
    add_common(command)
    add = command.add_argument
    add('--since', default='today', metavar='TIME', help='start time: 2h, 7d or 4w ago, '
        'yesterday, 13:00, 2026-05-04, 2026-05-04T13:00, or all (default: %(default)s)')
    add('--until', default='', metavar='TIME', help='end time, in the same formats; a date means '
        'the end of that day (default: now)')
    add('--by', type=_groups, default=('', ''), metavar='WHAT', help='group by station, robot, '
        'kind (of order), hour or day, or by two such as day,station (default: totals only)')
    add('--data', default='', metavar='DIR', help='read this data_dir of a coordinator, or a copy '
        'of it (default: query the running fleet)')
    add('--csv', action='store_true', help='print CSV')
    add('--out', default='', metavar='FILE', help='write the table to a new .xlsx or .csv file')
    add_json(command)


def _groups(text: str) -> Tuple[str, str]:
    """Read what rows are for: (one of PERIODS or '', one of GROUPS or '')."""
    words = [word.strip().lower().rstrip('s') for word in text.split(',')]
    period = next((word for word in words if word in PERIODS), '')
    group = next((word for word in words if word in GROUPS), '')
    if sorted(words) != sorted(filter(None, (period, group))):
        raise argparse.ArgumentTypeError(
            f'{text!r} must be one of {", ".join(GROUPS)}, or one of {", ".join(PERIODS)}, or one '
            'of each, such as day,station')
    return period, group


def _report(options: argparse.Namespace) -> int:
    if options.out:
        check_name(options.out)
    if options.data:
        span = _span(options, time.time())
        with ReportStore.of(data_dir(options.data, NAME)) as hours:
            return _show(hours.report, *span, options)
    for option, text in (('--since', options.since), ('--until', options.until)):
        if text and (option, text) != ('--since', 'all'):
            _moment(option, text, time.time())  # a typo is reported without waiting for the fleet
    from robot_swarm_orch.cli.verbs.report_client import FleetHours
    return on_fleet(lambda client, _: _show(
        FleetHours(client).report, *_span(options, client.fleet_time_s()), options), options,
        only_reads=True)


def _span(options: argparse.Namespace, now_s: float) -> Tuple[float, float]:
    """Return the times [s] that --since and --until mean at `now_s`; raises ConfigError."""
    since_s = 0.0 if options.since == 'all' else _moment('--since', options.since, now_s)
    until_s = _until(options.until, now_s)
    if since_s >= until_s:
        raise ConfigError(f'--since {_when(since_s)} is not before --until {_when(until_s)}')
    return since_s, until_s


def _moment(option: str, text: str, now_s: float) -> float:
    try:
        return moment_s(text, now_s)
    except (ValueError, OverflowError):
        raise ConfigError(f'{option} {text!r} is not a time: use 2h, 7d, yesterday, a time of day '
                          'such as 13:00, 2026-05-04, or 2026-05-04T13:00') from None


def _until(text: str, now_s: float) -> float:
    """Return the end that somebody means; a date alone is meant to its end."""
    if not text:
        return now_s
    until_s = _moment('--until', text, now_s)
    if _WHOLE_DAY(text.strip()):
        until_s = datetime.fromtimestamp(until_s + 1.5 * _DAY_S).replace(
            hour=0, minute=0, second=0, microsecond=0).timestamp()
    return min(until_s, now_s)


def _show(ask: Callable[[Sequence[int], str], Report], since_s: float, until_s: float,
          options: argparse.Namespace) -> int:
    """Ask for a report, and print it as the options say."""
    period, group = options.by
    if since_s <= 0.0:  # spans for each hour since 1970 would be too many
        since_s = min(ask(bounds(0, until_s), '').oldest or until_s - 1, until_s - 1)
    spans = bounds(since_s, until_s, period)
    report = ask(spans, group)
    if report.reason:
        raise ConfigError(report.reason)
    lines = list(lines_of(report, spans, group))
    if not lines:
        print('no data for that period', file=sys.stderr)
    if options.out:
        _write(options.out, report, spans, group)
    elif options.json:
        print(json.dumps({'since': _when(spans[0]), 'until': _when(spans[-1]),
                          'newest': _when(report.newest), 'rows': lines}, indent=2))
    elif options.csv:
        _print_csv(lines)
    elif lines:
        print(f'{_when(spans[0])} to {_when(min(spans[-1], report.newest))}')
        print('\n'.join(_table(lines, bool(period), group) if period or group
                        else _list(lines[0])))
    return 0


def lines_of(report: Report, spans: Sequence[int], group: str) -> Iterator[Line]:
    """Return the rows of a report with the figures that people are told."""
    for since, until, name, figures in told(report, spans, group):
        yield {'since': _when(since), 'until': _when(until), **({group: name} if group else {}),
               **figures}


def _when(time_s: float) -> str:
    """Return a time of this machine's zone, with how far that is from UTC."""
    return datetime.fromtimestamp(time_s).astimezone().isoformat(' ', timespec='minutes')


def _print_csv(lines: List[Line]) -> None:
    writer = csv.writer(sys.stdout)
    for number, line in enumerate(lines):
        if not number:
            writer.writerow(line)
        writer.writerow([guarded(cell) if isinstance(cell, str) else cell
                         for cell in line.values()])


def _write(path: str, report: Report, spans: Sequence[int], group: str) -> None:
    """Write a report to a file: times are local, and `zone` is how far from UTC `since` is."""
    rows: List[List[Cell]] = []
    for since_s, until_s, name, figures in told(report, spans, group):
        rows.append([datetime.fromtimestamp(since_s), datetime.fromtimestamp(until_s),
                     _when(since_s)[16:], *[name] * bool(group), *figures.values()])
    write_table(path, ('since', 'until', 'zone', *[group] * bool(group), *columns(group)), rows)
    print(f'{path}: {len(rows)} rows')


def _list(line: Line) -> List[str]:
    """Return the figures of one row, each with what it means."""
    return [f'{_cell(name, line[name]):>10}  {WORDS[name]}' for name in columns('')]


def _table(lines: List[Line], has_period: bool, group: str) -> List[str]:
    """Return a row for each line, without columns in which nothing stands."""
    shown = ['since'] * has_period + [group] * bool(group) + [
        name for name in columns(group) if any(line[name] for line in lines)]
    rows = [[name.replace('_', ' ') for name in shown],
            *([_cell(name, line[name]) for name in shown] for line in lines)]
    return aligned(rows, right=range(has_period + bool(group), len(shown)))


def _cell(name: str, value: Union[str, float, None]) -> str:
    """Return a figure for people."""
    if value is None:
        return '-'
    if name in SHARES:
        return f'{100 * float(value):.1f}%'
    if isinstance(value, str):
        return value or '(storage)'
    return f'{value:g}' if isinstance(value, int) or value == int(value) else f'{value:.1f}'
