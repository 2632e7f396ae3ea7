# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parsers for the times and durations given on the command line."""

import argparse
from datetime import datetime, timedelta
from functools import partial
import os
import re
import time
from typing import Callable, Optional

from robot_swarm_orch.cli.arguments import argument_type
from robot_swarm_orch.domain.recurrence import rule_of

_UNITS_S = {'s': 1, 'm': 60, 'h': 3600, 'd': 86_400, 'w': 604_800}
_PART = r'(\d+(?:[.,]\d+)?)\s*(s|m|h|d|w|secs?|seconds?|mins?|minutes?|hours?|days?|weeks?)'
_DURATION = re.compile(rf'-?\s*(?:{_PART}\s*)+(?:ago)?', re.IGNORECASE).fullmatch
_CLOCK = re.compile(r'(?:(today|yesterday)\s*)?(?:(\d{1,2}):(\d\d)(?::(\d\d))?)?',
                    re.IGNORECASE).fullmatch
_MINUTE = re.compile(r'[^:]*:\d\d(?!:)').match
_EPOCH_S = 1e9  # a bare number from there on is a time as logs print it


def duration_s(text: str) -> float:
    """Return the seconds of 90s, 10m, 1h30m, `2 hours`, ...; ValueError for anything else."""
    if not _DURATION(text.strip()):
        raise ValueError(f'{text!r} is not a duration such as 90s, 10m, 2h or 1d')
    return sum(float(number.replace(',', '.')) * _UNITS_S[unit[0].lower()]
               for number, unit in re.findall(_PART, text, re.IGNORECASE))


def a_duration(text: str) -> float:
    """Read seconds, or a duration, above 0."""
    try:
        value = float(text) if re.fullmatch(r'[\d.]+', text) else duration_s(text)
    except ValueError:
        value = 0.0
    if not 1e-9 <= value <= 1e7:
        raise argparse.ArgumentTypeError(f'{text!r} must be a number of seconds above 0, or a '
                                         'duration such as 10m or 2h')
    return value


def moment_s(text: str, now_s: float) -> float:
    """
    Return the time [s since the epoch] that somebody means at `now_s`; ValueError for none.

    A duration counts back from now. A time of day is the last one that has passed.
    """
    text = text.strip()
    if _DURATION(text):
        return now_s - duration_s(text)
    clock = _CLOCK(text)
    if text and clock:
        return _on_the_clock(datetime.fromtimestamp(now_s), *clock.groups())
    if re.fullmatch(r'\d+(\.\d+)?', text) and float(text) >= _EPOCH_S:
        return float(text)
    return datetime.fromisoformat(re.sub('[zZ]$', '+00:00', text)).timestamp()


def coming_s(text: str, now_s: float) -> float:
    """
    Return the time to come [s since the epoch] that somebody means; ValueError for none.

    A duration counts from now. A time of day is the next one.
    """
    text = text.strip()
    if _DURATION(text):
        return now_s + duration_s(text)
    clock = _CLOCK(text)
    if text and clock and not clock[1]:
        then_s = moment_s(text, now_s)
        return then_s if then_s >= now_s else (
            datetime.fromtimestamp(then_s) + timedelta(days=1)).timestamp()
    return moment_s(text, now_s)


class TypedTime(float):
    """A time [s since the epoch] that can be read again by another clock, such as a fleet's."""

    at: Callable[[float], float]
    names_minute: bool  # typed without seconds, as in 13:05

    @classmethod
    def read(cls, reader: Callable[[str, float], float], text: str) -> 'TypedTime':
        """Return what `text` means now on this machine; `at(now_s)` says it for another now."""
        made = cls(reader(text, time.time()))
        made.at = partial(reader, text)
        made.names_minute = bool(_MINUTE(text))
        return made


a_moment = argument_type(partial(TypedTime.read, moment_s), '{text!r} is not a time: use 10m, 2h, '
                         '1d, a time of day such as 13:00, or 2026-05-04T13:00')
"""Read a time that has passed."""

a_moment_to_come = argument_type(partial(TypedTime.read, coming_s),
                                 '{text!r} is not a time such as 14:30, 2h or 2026-05-04T06:00')
"""Read a moment that lies ahead [s since the epoch]."""


@argument_type
def a_rule(text: str) -> str:
    """Read when an order is to be repeated, '' for never; without a time zone, that from here."""
    if not text:
        return ''
    if len(text.split()) == 2:
        text = f'{text} {_own_zone()}'
    rule_of(text)
    return text


def _own_zone() -> str:
    """Return the name of this machine's time zone, '' if it is not known."""
    _, _, name = os.path.realpath('/etc/localtime').rpartition('/zoneinfo/')
    found = os.environ.get('TZ', '').lstrip(':') or name
    return found or ('' if time.timezone or time.daylight else 'UTC')


def _on_the_clock(now: datetime, day: Optional[str], hour: Optional[str], minute: Optional[str],
                  second: Optional[str]) -> float:
    """Return a time of today or yesterday; without a day, of the one on which it passed last."""
    then = now.replace(hour=int(hour or 0), minute=int(minute or 0), second=int(second or 0),
                       microsecond=0)
    if (day or '').lower() == 'yesterday' or not day and then > now:
        then -= timedelta(days=1)
    return then.timestamp()


def when(time_s: float) -> str:
    """Return a ROS time as local time, or a dash if it is unknown."""
    if not time_s:
        return f'{"-":>23}'
    return datetime.fromtimestamp(time_s).isoformat(' ', timespec='milliseconds')
