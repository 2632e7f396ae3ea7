# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The schedule of a repeating order: `mon-fri 06:00,14:00 Europe/Berlin`.

Times are those that clocks show there, in summer and in winter. One that clocks leave out comes an
hour later, one that they show twice counts once.
"""

from datetime import datetime, time, timedelta, timezone, tzinfo
from functools import lru_cache
import re
from typing import FrozenSet, NamedTuple, Tuple
from zoneinfo import ZoneInfo

DAYS = ('mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun')
ID_MAX = 42
"""As long may the id of a repeated order be: the moment is added to those of its repetitions."""

_WEEK_S = 7 * 86_400
_MOMENT = re.compile(r'\.\d{8}T\d{4}$')
_HOW = "write days, times and a time zone, such as 'mon-fri 06:00,14:00 Europe/Berlin'; " \
    "'daily' means all days"


class Rule(NamedTuple):
    """Days of the week from 0, times of the day, and whose they are."""

    days: FrozenSet[int]
    times: Tuple[time, ...]
    zone: tzinfo


@lru_cache(maxsize=1000)
def rule_of(text: str) -> Rule:
    """Return the rule that a text means; ValueError says what is wrong with it."""
    words = text.split()
    if len(words) != 3:
        raise ValueError(f'{text[:80]!r}: {_HOW}')
    days, times, zone = words
    try:
        return Rule(frozenset(day for part in days.lower().split(',') for day in _days(part)),
                    tuple(sorted({_time(part) for part in times.split(',')})), _zone(zone))
    except ValueError as error:
        raise ValueError(f'{text[:80]!r}: {error}; {_HOW}') from error


def _days(part: str) -> Tuple[int, ...]:
    """Return the days that `daily`, `mon` or `mon-fri` means."""
    if part == 'daily':
        return tuple(range(7))
    first, _, last = part.partition('-')
    ends = [DAYS.index(day[:3]) if day[:3] in DAYS and day.isalpha() else -1
            for day in (first, last or first)]
    if min(ends) < 0:
        raise ValueError(f'{part!r} is not a day')
    return tuple((ends[0] + step) % 7 for step in range((ends[1] - ends[0]) % 7 + 1))


def _time(part: str) -> time:
    found = re.fullmatch(r'(\d\d?):(\d\d)', part)
    if not found or int(found[1]) > 23 or int(found[2]) > 59:
        raise ValueError(f'{part!r} is not a time of day')
    return time(int(found[1]), int(found[2]))


def _zone(name: str) -> tzinfo:
    if name.upper() in ('UTC', 'Z'):
        return timezone.utc
    try:
        return ZoneInfo(name)
    except (OSError, ValueError, KeyError):
        raise ValueError(f'{name!r} is not a known time zone') from None


def next_s(text: str, after_s: float) -> float:
    """Return the first moment of a rule after another moment [s since the epoch]."""
    rule = rule_of(text)
    today = datetime.fromtimestamp(after_s, rule.zone).date()
    moments = (datetime.combine(today + timedelta(days=day), at, rule.zone).timestamp()
               for day in range(-1, 9) for at in rule.times
               if (today + timedelta(days=day)).weekday() in rule.days)
    return min(moment for moment in moments if moment > after_s)


def next_or_week_s(text: str, after_s: float, from_s: float) -> float:
    """
    Return the next moment of a rule that was understood once.

    A coordinator that lacks the time zone goes on from the last moment, week by week: a series
    does not end because the lead changed.
    """
    try:
        return next_s(text, after_s)
    except ValueError:
        return from_s + _WEEK_S * (max(0.0, after_s - from_s) // _WEEK_S + 1)


def series_of(order_id: str) -> str:
    """Return the part of an id that all repetitions of an order share."""
    return _MOMENT.sub('', order_id)


def next_id(order_id: str, at_s: float) -> str:
    """Return the id of an order's repetition, which tells its moment in UTC."""
    moment = datetime.fromtimestamp(at_s, timezone.utc).strftime('%Y%m%dT%H%M')
    return f'{series_of(order_id)}.{moment}'
