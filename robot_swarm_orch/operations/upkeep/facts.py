# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a process knows about the upkeep of its machine, and its form on /diagnostics."""

from dataclasses import dataclass
import json
from math import isfinite
from typing import Mapping, NamedTuple, Optional, Tuple

KEY, ROSTER_KEY = 'upkeep', 'roster_serial'
"""The keys on /diagnostics. Releases before 0.4 have neither."""

EXPIRING = HTTPS, AUTHORITY, CERTIFICATE, FLEET_KEY = 'https', 'authority', 'certificate', 'key'
_TEXT_MAX, _ITEMS_MAX = 300, 16


class Expiry(NamedTuple):
    """Something in use that expires. kind: one of EXPIRING. name: its file, or a key's member."""

    kind: str
    name: str
    end_s: float


class Disk(NamedTuple):
    """A file system that holds data. loss_bytes_per_day: 0 unless it is known to fill up."""

    mount: str
    free_bytes: int
    total_bytes: int
    loss_bytes_per_day: int = 0


class Backup(NamedTuple):
    """The backups of a server: when the last good one was made, and why a later one failed."""

    time_s: Optional[float] = None
    failure: str = ''


@dataclass(frozen=True)
class Facts:
    """
    The facts of one process. Points in time are Unix time, by its machine's clock.

    running_s: for how long the process has run. is_synchronized: None where unknown, or not
    required. backup: None where none is expected. renewal_failure: why new HTTPS files are not in
    use. roster_held_s: for how long it has had the roster `roster_serial`. outdated: members
    whose messages keep showing an older roster; this finds those that report no facts.
    """

    machine: str
    time_s: float
    running_s: float = 0.0
    is_synchronized: Optional[bool] = None
    expiries: Tuple[Expiry, ...] = ()
    disks: Tuple[Disk, ...] = ()
    backup: Optional[Backup] = None
    renewal_failure: str = ''
    roster_serial: Optional[int] = None
    roster_held_s: float = 0.0
    outdated: Tuple[str, ...] = ()


def to_values(facts: Facts) -> Mapping[str, str]:
    """Return the values for /diagnostics. Empty facts are left out, to spare the robots' Wi-Fi."""
    content = {name: round(value, 3) if isinstance(value, float) else value
               for name, value in vars(facts).items() if value not in (None, '', ())}
    serial = content.pop(ROSTER_KEY, None)
    values = {KEY: json.dumps(content, separators=(',', ':'))}
    return values if serial is None else {**values, ROSTER_KEY: str(serial)}


def from_values(values: Mapping[str, str]) -> Optional[Facts]:
    """Return the facts in a diagnostic status; None if it has none, or invalid ones."""
    try:
        content = json.loads(values[KEY])
        is_synchronized, backup = content.get('is_synchronized'), content.get('backup')
        return Facts(
            machine=_text(content['machine']),
            time_s=_number(content['time_s']),
            running_s=_number(content.get('running_s', 0.0)),
            is_synchronized=None if is_synchronized is None else bool(is_synchronized),
            expiries=tuple(Expiry(kind, _text(name), _number(end_s))
                           for kind, name, end_s, *_ in content.get('expiries', ())[:_ITEMS_MAX]
                           if kind in EXPIRING),
            disks=tuple(Disk(_text(mount), *(int(_number(size)) for size in sizes[:3]))
                        for mount, *sizes in content.get('disks', ())[:_ITEMS_MAX]),
            backup=None if backup is None else Backup(
                None if backup[0] is None else _number(backup[0]), _text(backup[1])),
            renewal_failure=_text(content.get('renewal_failure', '')),
            roster_serial=int(values[ROSTER_KEY]) if ROSTER_KEY in values else None,
            roster_held_s=_number(content.get('roster_held_s', 0.0)),
            outdated=tuple(map(_text, content.get('outdated', ())[:_ITEMS_MAX])))
    except (AttributeError, LookupError, OverflowError, RecursionError, TypeError, ValueError):
        return None  # anybody can publish diagnostics


def _text(value: object) -> str:
    if not isinstance(value, str):
        raise TypeError(value)
    return value[:_TEXT_MAX].encode(errors='replace').decode()


def _number(value: float) -> float:
    if not isfinite(value):
        raise ValueError(value)
    return float(value)
