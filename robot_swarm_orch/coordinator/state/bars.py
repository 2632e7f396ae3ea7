# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What keeps a robot from an order, with its words.

Each rule of allocation answers with a Bar, or None where it lets the robot pass. So people are
told of the very rules by which robots are chosen.
"""

from collections import Counter
from typing import NamedTuple

from robot_swarm_orch.domain.orders import AT_WORK, BEHIND_OTHERS, CAN_TAKE, CHARGING, NO_ROBOT

_TEXT_MAX = 256  # of the reason in a status


class Bar(NamedTuple):
    """The words of a bar behind one robot, and behind a number of them."""

    one: str
    many: str


NOT_ENROLLED = Bar('is not enrolled', 'are not enrolled')
UNHEARD = Bar('has never connected', 'have never connected')
LOST = Bar('is lost', 'are lost')
WORKS = Bar(*AT_WORK)
AT_DEVICE = Bar('is waiting for its payload device', 'are waiting for their payload devices')
CARRIES = Bar('carries a load without an order', 'carry loads without an order')
DRAINED = Bar('is drained', 'are drained')
PAUSED = Bar('is paused', 'are paused')
SILENT = Bar('is offline', 'are offline')
STOPPED = Bar('is latched by an emergency stop', 'are latched by an emergency stop')
MANUAL = Bar('is in manual mode', 'are in manual mode')
ALARM = Bar('is stopped by the alarm', 'are stopped by the alarm')
JOINING = Bar('is joining', 'are joining')
UNFIT = Bar('is not ready', 'are not ready')
JUST_ENDED = Bar('has just ended a command', 'have just ended a command')
CHARGES = Bar(*CHARGING)
BATTERY = Bar('has too little battery', 'have too little battery')
CUT_OFF = Bar('has no open route there', 'have no open route there')
BARRED = Bar('is not allowed there', 'are not allowed there')
NO_DEVICE = Bar('has no responding payload device', 'have no responding payload device')
TOO_HEAVY = Bar('cannot carry {mass} kg', 'cannot carry {mass} kg')
TOOLS = Bar('lacks the tools ({tools})', 'lack the tools ({tools})')


def words(bars, lane) -> str:
    """
    Return who could take the orders of a Lane, in words.

    bars: for each robot that is asked for what keeps it from them (Bar), or None.
    """
    counts = Counter(bars)
    able = counts[None]
    if able:
        return f'{able} robot{"s" * (able > 1)}{CAN_TAKE}'
    if lane.robot:
        told = ', '.join(f'{lane.robot} {bar.one}' for bar in counts)
    else:
        told = ', '.join(f'{count} {bar.one if count == 1 else bar.many}'
                         for bar, count in counts.items())
    tools = ', '.join(lane.tools)
    return NO_ROBOT + (told.replace('{tools}', tools).replace(
        '{mass}', f'{lane.mass_kg:g}') or 'none is enrolled')


def behind(ahead, due) -> str:
    """
    Return in words, to be added to others, that more urgent orders go before one, if any do.

    due: how many of them do so for nothing but a deadline or an appointment.
    """
    if not ahead:
        return ''
    told = f'{BEHIND_OTHERS}{ahead} more urgent order{"s" * (ahead > 1)}'
    if not due:
        return told
    some = '' if due == ahead else f'{due} of them '
    return f'{told}, {some}due to {"its deadline" if due == ahead == 1 else "their deadlines"}'


def with_words(reason, more) -> str:
    """Return the reason of an order with words on who could take it."""
    text = '; '.join(filter(None, (reason, more)))
    return text if len(text) <= _TEXT_MAX else text[:_TEXT_MAX - 3] + '...'
