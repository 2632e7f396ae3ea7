# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The result of the upkeep check."""

from dataclasses import dataclass
from datetime import date, timedelta

KINDS = CERTIFICATE, KEY, ROSTER, BACKUP, DISK, CLOCK = (
    'certificate', 'key', 'roster', 'backup', 'disk', 'clock')
HOUR_S, DAY_S = 3600.0, 86_400.0


@dataclass(frozen=True)
class Finding:
    """
    Something on a machine that needs a person.

    title: identifies it, so it holds no figure that changes. text: the same with the figures, as
    a clause. is_critical: it does harm now or within days.
    """

    kind: str
    machine: str
    title: str
    text: str
    remedy: str
    is_critical: bool = False


def day_of(time_s: float) -> str:
    """Return the UTC date of a Unix time, however wrong that is."""
    try:
        return str(date(1970, 1, 1) + timedelta(seconds=time_s))
    except OverflowError:
        return 'an impossible date'


def lasting(duration_s: float) -> str:
    """Return a rough duration, in a unit of which it has at least two."""
    for unit, unit_s in (('weeks', 7 * DAY_S), ('days', DAY_S), ('hours', HOUR_S)):
        if duration_s >= 2 * unit_s:
            return f'{duration_s // unit_s:.0f} {unit}'
    return f'{duration_s // 60.0:.0f} min'
