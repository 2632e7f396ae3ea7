# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ids of orders, actions, nodes and edges, within the limits of a vehicle's factsheet.

Where readable ids do not fit, they are numbers of nine digits at most and without a leading zero,
which a controller can keep in 32 bits. Those of load actions begin with 9, and no others do.
"""

from datetime import datetime
from hashlib import blake2b
from typing import Container, Optional, Tuple

from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.released_base import Stop
from robot_swarm_orch.site import Site

DIGITS_MIN = 4
"""Shorter ids would repeat too soon. Until a factsheet is known, ids have this length."""

_DIGITS_MAX = 9


def fits(text: str, sheet: Factsheet) -> bool:
    """Return whether a vehicle takes a text as an id."""
    return len(text) <= sheet.id_length and (text.isdigit() or not sheet.has_numerical_ids)


def digits_for(sheet: Factsheet) -> int:
    """Return the length of ids that are numbers."""
    return int(max(DIGITS_MIN, min(sheet.id_length, _DIGITS_MAX)))


def _digest(text: str) -> int:
    return int.from_bytes(blake2b(text.encode(), digest_size=8).digest(), 'big')


def _numbered(action_id: str) -> str:
    return f'9{_digest(action_id) % 10 ** (_DIGITS_MAX - 1):0{_DIGITS_MAX - 1}d}'


def load_action_id(action_id: str, sheet: Factsheet) -> str:
    """Return the id by which the vehicle knows a load action: always the same for the same one."""
    return action_id if fits(action_id, sheet) else _numbered(action_id)[:digits_for(sheet)]


def listed_id(action_id: str, listed: Container[str]) -> Optional[str]:
    """Return the id under which a state lists a load action, whatever factsheet it was sent by."""
    number = _numbered(action_id)
    forms = (action_id, *(number[:digits] for digits in range(_DIGITS_MAX, DIGITS_MIN - 1, -1)))
    return next((form for form in forms if form in listed), None)


class Counter:
    """Makes the ids of orders and instant actions. They follow the clock, so restarts differ."""

    def __init__(self) -> None:
        """Start without a clock."""
        self._time_ms = self._count = 0

    def set_time(self, utc: datetime) -> None:
        """Follow the clock, but only forward."""
        self._time_ms = max(self._time_ms, int(utc.timestamp() * 1000.0))

    def new_id(self, sheet: Factsheet, in_use: Container[str], prefix: str = '') -> str:
        """Return an id that the vehicle takes, with the prefix if there is room for it."""
        self._time_ms += 1
        time_id = str(self._time_ms)
        if sheet.has_numerical_ids or not fits(time_id, sheet):
            return self.new_number(digits_for(sheet), in_use)
        return prefix + time_id if fits(prefix + time_id, sheet) else time_id

    def new_number(self, digits: int, in_use: Container[str]) -> str:
        """Return the next number of some length that the vehicle does not list."""
        lowest = 10 ** (digits - 1)
        self._count = self._count or _digest(str(self._time_ms))
        for _ in range(lowest):
            self._count += 1
            number = str(lowest + self._count % (8 * lowest))
            if number not in in_use:
                break
        return number


class Names:
    """What nodes and lanes of the site are called towards one vehicle."""

    def __init__(self, site: Site):
        """Take the site's own names, until a factsheet rules them out."""
        self.site, self._sheet = site, Factsheet()
        self._checked: Tuple[Optional[Site], Optional[Factsheet]] = (None, None)
        self._are_numbers = False

    def follow(self, site: Site, sheet: Factsheet) -> None:
        """Go by a version of the site, and by a factsheet."""
        self.site, self._sheet = site, sheet

    @property
    def are_numbers(self) -> bool:
        """Return whether nodes go by their numbers. One name that does not fit decides for all."""
        site, sheet = self.site, self._sheet
        if self._checked[0] is not site or self._checked[1] is not sheet:
            self._checked = site, sheet
            self._are_numbers = not all(
                fits(name, sheet) for name in site.node_names[:site.real_count])
        return self._are_numbers

    def node(self, node: int) -> str:
        """Return what a node is called."""
        return str(node) if self.are_numbers else self.site.node_names[node]

    def stop(self, stop: Stop) -> str:
        """Return the id of a node of an order; a temporary one has an id that no other has."""
        if stop.at is None:
            return self.node(stop.node)
        is_start = stop.corridor_m is None
        name = f'{self.node(stop.node)}.{"start" if is_start else "rejoin"}'
        return name if fits(name, self._sheet) else str(
            10 ** digits_for(self._sheet) - 1 - is_start)

    def street(self, a: int, b: int) -> str:
        """Return what the lane from a to b is called."""
        forms = (f'{self.node(a)}-{self.node(b)}', f'{a}{b:06d}')
        fitting = next((form for form in forms if fits(form, self._sheet)), None)
        return fitting or str(_digest(forms[1]) % 10 ** digits_for(self._sheet))
