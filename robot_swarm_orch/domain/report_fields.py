# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The fields of fleet reports: the hourly sums and the metrics derived from them.

Coordinators keep `SUMS` (`coordinator/event_log/report_store.py`); `told` makes of them what
`swarm report` and the gateway show. Times are sums in the log, averages and hours for people.
"""

from datetime import datetime, timedelta, tzinfo
from types import MappingProxyType
from typing import Dict, Iterator, List, Mapping, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.domain.reasons import Code, ERROR, ReasonTable

HOUR_S = 3600
QUARTER_S = 900
QUARTERS_KEPT_S = 35 * 24 * HOUR_S
"""For this long, sums are also kept by quarter hours, for shifts that begin within an hour."""
EXACT_MARK = '~exact '
"""Prefix of `by` in GetReport.srv: a time on a quarter hour divides its hour."""

GROUPS = ('station', 'robot', 'kind')
"""By what a row may be for; by none of them, it is for the fleet."""

PERIODS = ('hour', 'day')
SPANS_MAX = 10_000

OF_ORDERS: Tuple[str, ...] = (
    'accepted', 'done', 'failed', 'cancelled', 'late', 'late_ms', 'waiting_ms', 'driving_ms',
    'handling_ms')
OF_ROBOTS: Tuple[str, ...] = (
    'present_ms', 'working_ms', 'charging_ms', 'paused_ms', 'manual_ms', 'doubt_ms', 'silent_ms',
    'silences', 'failed_steps')
STOPS: Tuple[str, ...] = ('stops_traffic', 'stops_obstacle', 'stops_emergency', 'stops_fault')
SUMS: Tuple[str, ...] = (*OF_ORDERS, *OF_ROBOTS, 'missing_ms', 'driven_m', *STOPS)
"""
What is summed up for an hour; each row of the store has them in this order.

Of orders that ended in it, but for `accepted`; times and lateness of those that were DONE. Of
robots: how long they were in the fleet, and what they did meanwhile, one thing at a time. missing:
time of which the coordinator that keeps the sums saw nothing. What is behind it came later, and
files of earlier releases get it when they are written to.
"""

FIGURES: Tuple[str, ...] = (*SUMS, 'overdue')
"""What a row of a report holds: the sums, and the overdue orders at the end of its span."""

WORDS: Mapping[str, str] = MappingProxyType({
    'accepted': 'orders submitted and accepted',
    'done': 'orders completed',
    'failed': 'orders that failed',
    'cancelled': 'orders cancelled by their owners',
    'done_per_hour': 'orders completed per hour',
    'late': 'orders completed after their deadline',
    'late_by_s': 'mean delay of late orders [s]',
    'waiting_s': 'mean time an order waited for a robot [s]',
    'driving_s': 'mean driving time per order [s]',
    'handling_s': 'mean time per order spent picking, dropping or working [s]',
    'robots': 'mean number of robots in the fleet',
    'working': 'share of robot time with an order',
    'charging': 'share of robot time at a charger',
    'paused': 'share of robot time paused by an operator',
    'manual': 'share of robot time in manual mode',
    'lost': 'share of robot time lost to faults: offline, or with a step in doubt',
    'driven_km': 'distance driven [km]',
    'stops_traffic': 'stops for other robots',
    'stops_obstacle': 'stops for obstacles',
    'stops_emergency': 'emergency stops',
    'stops_fault': 'stops for faults: no leader, or a failed sensor',
    'silences': 'times that a robot went offline',
    'failed_steps': 'commands that robots failed to execute',
    'missing_s': 'time not covered by the data [s]',
    'overdue': 'orders still open after their deadline, at the end of the period',
    'late_total': 'all late orders: completed late, or overdue',
})
"""The figures that people are told, in this order."""

TITLES: Mapping[str, str] = MappingProxyType({
    'accepted': 'Accepted', 'done': 'Completed', 'late_total': 'Late',
    'late': 'Late: completed', 'overdue': 'Late: still open', 'failed': 'Failed',
    'cancelled': 'Cancelled', 'done_per_hour': 'Completed per hour', 'late_by_s': 'Mean delay [s]',
    'waiting_s': 'Mean wait [s]', 'driving_s': 'Mean driving [s]',
    'handling_s': 'Mean handling [s]', 'robots': 'Robots', 'working': 'Working [%]',
    'charging': 'Charging [%]', 'paused': 'Paused [%]', 'manual': 'Manual [%]',
    'lost': 'Faults [%]', 'driven_km': 'Distance [km]', 'stops_traffic': 'Stops for traffic',
    'stops_obstacle': 'Stops for obstacles', 'stops_emergency': 'Emergency stops',
    'stops_fault': 'Stops for faults', 'silences': 'Times offline', 'failed_steps': 'Failed steps',
    'missing_s': 'No data [s]',
})
"""The columns of an exported report, in this order."""
SHARES = ('working', 'charging', 'paused', 'manual', 'lost')

_NOT_OF = {'station': ('robots', 'working', 'charging', 'paused', 'manual', 'lost', 'driven_km',
                       *STOPS, 'silences', 'failed_steps', 'missing_s'),
           'robot': ('accepted', 'missing_s')}
_NOT_OF['kind'] = _NOT_OF['station']


class Row(NamedTuple):
    """Sums over one span of time, for one station, robot or kind, or ('') the fleet."""

    span: int
    name: str
    sums: Sequence[int]


class ReportReason(ReasonTable):
    """The reasons of a `Report` on which clients act."""

    INVALID_QUERY = Code(ERROR, 'group a report by one of {groups}, and give a start before the '
                         'end')


class Report(NamedTuple):
    """
    The sums of some spans; rows ascend by span and name.

    oldest: when the first hour that is kept began, or the fleet in it; newest: up to when events
    are in the sums [s, ROS time]; 0 each if there is none. reason: why there is no answer.
    """

    rows: Tuple[Row, ...] = ()
    oldest: int = 0
    newest: int = 0
    reason: str = ''


def columns(group: str) -> List[str]:
    """Return the names of the figures that rows of a group have."""
    return [name for name in WORDS if name not in _NOT_OF.get(group, ())]


def told(report: Report, spans: Sequence[int], group: str) -> Iterator[
        Tuple[int, int, str, Dict[str, Optional[float]]]]:
    """
    Go through the rows of a report as people are told them: since, until [s], name, figures.

    spans: the times that it was asked for. None stands for an average of nothing.
    """
    for row in report.rows:
        since, until = spans[row.span], spans[row.span + 1]
        hours = (min(until, report.newest) - max(since, report.oldest)) / HOUR_S
        yield since, until, row.name, _figures(dict(zip(FIGURES, row.sums)), hours, group)


def _figures(sums: Mapping[str, int], hours: float, group: str) -> Dict[str, Optional[float]]:
    """Return the figures of the sums over so many hours."""
    done, present_ms = sums['done'], sums['present_ms']
    figures: Dict[str, Optional[float]] = {
        name: sums[name] for name in WORDS if name in sums}
    figures['done_per_hour'] = _ratio(done, hours, 2)
    figures['late_by_s'] = _ratio(sums['late_ms'], 1000 * sums['late'], 1)
    for name in ('waiting', 'driving', 'handling'):
        figures[f'{name}_s'] = _ratio(sums[f'{name}_ms'], 1000 * done, 1)
    figures['robots'] = _ratio(present_ms, 1000 * HOUR_S * hours, 2)
    for name in ('working', 'charging', 'paused', 'manual'):
        figures[name] = _ratio(sums[f'{name}_ms'], present_ms, 4)
    figures['lost'] = _ratio(sums['silent_ms'] + sums['doubt_ms'], present_ms, 4)
    figures['driven_km'] = sums['driven_m'] / 1000
    figures['overdue'] = sums.get('overdue', 0)
    figures['late_total'] = sums['late'] + sums.get('overdue', 0)
    figures['missing_s'] = sums['missing_ms'] / 1000
    return {name: figures[name] for name in columns(group)}


def _ratio(part: float, whole: float, digits: int) -> Optional[float]:
    return round(part / whole, digits) if whole > 0 else None


def bounds(since_s: float, until_s: float, period: str = '',
           zone: Optional[tzinfo] = None) -> List[int]:
    """
    Return the times [s] between which the spans of a report lie, from whole hours on.

    period: a span for each `hour` or `day` of a zone (None: that of this machine); '': one in all.
    Hours are those of UTC: where a zone differs by half an hour, a day begins half an hour late.
    """
    first, last = (int(time_s) // HOUR_S * HOUR_S for time_s in (since_s, until_s + HOUR_S - 1))
    found = [first]
    while period and found[-1] < last and len(found) <= SPANS_MAX:
        found.append(found[-1] + HOUR_S if period == 'hour' else _next_day(found[-1], zone))
    return [time_s for time_s in found if time_s < last] + [last]


def _next_day(time_s: int, zone: Optional[tzinfo]) -> int:
    """Return the first whole hour of the day after a time."""
    today = datetime.fromtimestamp(time_s, zone).replace(hour=0, minute=0, second=0)
    begins_s = int((today + timedelta(days=1)).timestamp())
    return -(-begins_s // HOUR_S) * HOUR_S


def exact_bounds(since_s: float, until_s: float, period: str, zone: tzinfo,
                 now_s: float) -> List[int]:
    """Return what `bounds` does, but on quarter hours while they are kept, and local hours."""
    first, last = exact_time(since_s, now_s, False), exact_time(until_s, now_s)
    found = [first]
    while period and found[-1] < last and len(found) <= SPANS_MAX:
        local = datetime.fromtimestamp(found[-1], zone)
        following = (found[-1] - 60 * local.minute + HOUR_S if period == 'hour' else
                     (local.replace(hour=0, minute=0) + timedelta(days=1)).timestamp())
        found.append(exact_time(max(following, found[-1] + 1), now_s))
    return [time_s for time_s in found if time_s < last] + [last]


def exact_time(time_s: float, now_s: float, is_up: bool = True) -> int:
    """Return the next time (or the previous one) at which sums begin."""
    step_s = QUARTER_S if time_s > now_s - QUARTERS_KEPT_S + HOUR_S else HOUR_S
    return int(-(-time_s // step_s) if is_up else time_s // step_s) * step_s
