# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The description of an alarm: its area, and whether the site defines no escape routes."""

import re
from typing import FrozenSet, Iterable, Tuple

NO_ESCAPE_ROUTES = 'the site defines no escape routes'
"""Ends the alarm text of `FleetView` on such a site."""

# Leaves room for that remark in a text field of 256 characters.
_TEXT_MAX = 200
_RAISED = re.compile(r'(.*?), raised by (.*?)(?: \d+ min ago)?(?:; |$)')
_AREA = re.compile(r'in "((?:[^"]|"")+)": ').match


def with_area(text: str, area: str) -> str:
    """Return what was raised, so that `area_in` finds its area whatever the text is."""
    if area:
        return 'in "{}": {}'.format(area.replace('"', '""'), text)
    return f'everywhere: {text}' if _AREA(text) else text


def area_in(text: str) -> str:
    """Return the area of one of `FleetView.alarms`; '' for the whole site."""
    found = _AREA(text)
    return found[1].replace('""', '"') if found else ''


def areas_of(alarms: Iterable[Tuple[str, str]]) -> FrozenSet[str]:
    """Return the areas of `FleetView.alarms`; none if one of them covers the whole site."""
    areas = frozenset(area_in(text) for text, _ in alarms)
    return frozenset() if '' in areas else areas


def describe_alarm(text: str, has_escape_routes: bool) -> str:
    """Return an alarm's text for clients, which do not know the site; '' without an alarm."""
    if not text or has_escape_routes:
        return text
    shown = text if len(text) <= _TEXT_MAX else f'{text[:_TEXT_MAX]}...'
    return f'{shown}; {NO_ESCAPE_ROUTES}'


def lacks_escape_routes(description: str) -> bool:
    """Return `no_escape_routes` for a leader of an earlier release, which sends only this."""
    return description.endswith(NO_ESCAPE_ROUTES)


def alarms_in(description: str) -> Tuple[Tuple[str, str], ...]:
    """Return `alarms` for such a leader: what was raised, and by whom."""
    return tuple(_RAISED.findall(description))
