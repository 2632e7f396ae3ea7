# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the time zone in a column header, as in `Deadline (UTC)`."""

from datetime import datetime, timedelta, timezone, tzinfo
import re
from typing import Optional
from zoneinfo import ZoneInfo

from robot_swarm_orch.integrations.sheets.cells import plain
from robot_swarm_orch.integrations.sheets.columns import notes_in

_OFFSET = re.compile(r'(?:^|\b(?:UTC|GMT) ?)([-+])(\d\d?)(?::?([0-5]\d))?$', re.IGNORECASE).search
_AREA = re.compile(r'\b(?:Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Europe|Indian|'
                   r'Pacific|Etc|US|Canada)/[\w/+-]+', re.IGNORECASE).search
_UTC = {'utc', 'gmt', 'z', 'zulu'}
_ABBREVIATION = re.compile(r'\b(?:[A-Z]{1,3}T|M[EO]S?Z|MSK|[ECW]S?ET|(?i:ces?t|mes?z|[ecmp][sd]t'
                           r'|eastern|central|mountain|pacific))\b').search
_NO_ZONES = {'TT', 'AT', 'DT', 'NOT', 'OPT', 'ALT'}  # TT.MM.JJJJ is a date format
_GERMAN = {'MEZ': 'CET', 'MESZ': 'CEST'}


def zone_in(name: str) -> Optional[tzinfo]:
    """Return the zone that a column's name gives, None for local time; ValueError if unclear."""
    for note in notes_in(name.replace('\N{MINUS SIGN}', '-')):
        offset, area = _OFFSET(note), _AREA(note)
        if area:
            try:
                return ZoneInfo(area[0])
            except (LookupError, ValueError, OSError) as error:
                raise ValueError(_unknown(area[0])) from error
        if offset and int(offset[2]) <= 14:
            span = timedelta(hours=int(offset[2]), minutes=int(offset[3] or 0))
            return timezone(-span if offset[1] == '-' else span)
        if offset or re.search(r'(?i)(?:UTC|GMT) ?[-+]', note):
            raise ValueError(_unknown(note))
        short = _ABBREVIATION(note)
        if short and short[0].lower() not in _UTC and short[0] not in _NO_ZONES:
            # IST is in India, Ireland and Israel, and people write CET in summer too.
            if _GERMAN.get(short[0].upper(), short[0].upper()) not in _local_names():
                raise ValueError(_unknown(short[0]))
            return None
    return timezone.utc if _UTC.intersection(plain(name).split()) else None


def _local_names() -> set:
    """Return the abbreviations of this computer's time zone, in winter and in summer."""
    return {datetime(2025, month, 1).astimezone().tzname() for month in (1, 7)}


def _unknown(zone: str) -> str:
    return (f'{zone} is an unknown or ambiguous time zone: write UTC, an offset such as UTC+2, or '
            'a name such as Europe/Berlin')


def is_unique(moment: datetime) -> bool:
    """Return whether a time occurs exactly once, unlike those at a change of daylight saving."""
    return moment.replace(fold=0).timestamp() == moment.replace(fold=1).timestamp()
