# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The shifts of a site: their daily times, and when they took place."""

from datetime import date, datetime, time, timedelta, tzinfo
import re
from typing import List, NamedTuple, Optional, Sequence
from zoneinfo import ZoneInfo

from robot_swarm_orch.errors import ConfigError

DEFAULT_SHIFTS = ('Early 06:00-14:00', 'Late 14:00-22:00', 'Night 22:00-06:00')
_DAY_MIN = 24 * 60
_TIME = r'([01]?[0-9]|2[0-3]|24(?=:00)):(00|15|30|45)'
_SHIFT = re.compile(rf'(\S[^\x00-\x1f]{{0,39}}?) +{_TIME} *- *{_TIME}'
                    r'(?: +([A-Za-z][A-Za-z0-9_+/-]{0,63}))?').fullmatch


class DailyShift(NamedTuple):
    """A shift as it is configured; times in minutes after the midnight before its start."""

    name: str
    start_min: int
    end_min: int
    zone: Optional[tzinfo] = None  # None: the viewer's


class Shift(NamedTuple):
    """A shift on one day [s since the epoch]."""

    name: str
    since_s: int
    until_s: int


def read_shifts(texts: Sequence[str]) -> List[DailyShift]:
    """Return the shifts that texts such as `Early 06:00-14:00` give, by start; ConfigError."""
    shifts, zones = [], set()
    for text in texts:
        found = _SHIFT(text.strip())
        if found is None:
            raise ConfigError(f'shifts: {text[:80]!r} is invalid: expected a name and two times '
                              'on quarter hours, such as "Early 06:00-14:30"')
        start, end = ((60 * int(found[at]) + int(found[at + 1])) % _DAY_MIN for at in (2, 4))
        shifts.append(DailyShift(found[1], start, end + _DAY_MIN * (end <= start)))
        zones.add(found[6])
    zone = _zone_of(sorted(filter(None, zones)))
    shifts = sorted((one._replace(zone=zone) for one in shifts), key=lambda one: one.start_min)
    for number, shift in enumerate(shifts, 1):
        following = shifts[number % len(shifts)]
        if shift.end_min > following.start_min + _DAY_MIN * (number == len(shifts)):
            raise ConfigError(f'shifts: {shift.name} and {following.name} overlap: let one end '
                              'when the other begins, so that each order counts once')
    return shifts


def _zone_of(names: Sequence[str]) -> Optional[tzinfo]:
    """Return the time zone that one or more of the shifts name, and that applies to all."""
    if len(names) > 1:
        raise ConfigError(f'shifts: they name the time zones {" and ".join(names)}: use one')
    try:
        return ZoneInfo(names[0]) if names else None
    except (KeyError, OSError, ValueError):
        raise ConfigError(f'shifts: unknown time zone {names[0]!r}: use a name such as '
                          'Europe/Berlin') from None


def shifts_between(daily: Sequence[DailyShift], since_s: float, until_s: float,
                   zone: tzinfo) -> List[Shift]:
    """Return the shifts that overlap a time range, oldest first; they follow the wall clock."""
    zone = next((one.zone for one in daily if one.zone), zone)

    def at(day: date, minutes: int) -> int:
        return int((datetime.combine(day, time(), zone) + timedelta(minutes=minutes)).timestamp())
    day, last = (datetime.fromtimestamp(time_s, zone).date() for time_s in (since_s, until_s))
    day, found = day - timedelta(days=1), []
    while day <= last:
        found += [Shift(one.name, at(day, one.start_min), at(day, one.end_min)) for one in daily]
        day += timedelta(days=1)
    return [shift for shift in found
            if max(since_s, shift.since_s) < min(until_s, shift.until_s)]
