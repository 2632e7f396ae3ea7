# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The description of an alarm, which states if the site defines no escape routes."""

import re
from typing import Tuple

NO_ESCAPE_ROUTES = 'the site defines no escape routes'
"""Ends the alarm text of `FleetView` on such a site."""

# Leaves room for that remark in a text field of 256 characters.
_TEXT_MAX = 200
_RAISED = re.compile(r'(.*?), raised by (.*?)(?: \d+ min ago)?(?:; |$)')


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
