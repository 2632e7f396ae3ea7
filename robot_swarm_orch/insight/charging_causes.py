# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes that concern charging: a robot charges or waits for a charger, or a charger is dead."""

from typing import Optional, Tuple

from robot_swarm_orch.domain.charging import CHARGER_QUEUE, CHARGING, NO_CURRENT
from robot_swarm_orch.insight.cause import Cause
from robot_swarm_orch.insight.picture import Picture
from robot_swarm_orch.types import Report


def charging_cause(picture: Picture, report: Report) -> Optional[Cause]:
    """Return that a stopped robot charges or waits to; None if it does neither."""
    wait = picture.waits.get(report.robot)
    if wait is None or wait.kind not in (CHARGING, CHARGER_QUEUE):
        return None
    battery = f'its battery is at {100.0 * report.battery:.0f} %'
    if wait.kind == CHARGER_QUEUE:
        return Cause(CHARGER_QUEUE, report.robot, f'is waiting for a working charger: {battery}',
                     '', 'check that a charger is free and reachable if this lasts')
    does = 'is charging at' if picture.place(wait.node) == wait.holder else 'is about to return to'
    return Cause(CHARGING, report.robot, f'{does} {wait.holder}: {battery}')


def failed_chargers(picture: Picture) -> Tuple[Cause, ...]:
    """Return a cause for each charger on which a battery did not charge."""
    return tuple(
        Cause('charger_failed', f'charger {name}', f'{NO_CURRENT}, so robots avoid it', '',
              'check its power and contacts; a robot tries it again later')
        for name, state in sorted(picture.doors.items()) if state == NO_CURRENT)
