# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Who could take a waiting order, summed up from what keeps each robot from it.

Each rule of allocation answers with a row of `Bar`, or None where it lets the robot pass. So
people are told of the very rules by which robots are chosen.
"""

from collections import Counter

from robot_swarm_orch.domain.order_reasons import Bar, Clause, OrderReason
from robot_swarm_orch.domain.reasons import as_reason, Reason

_TEXT_MAX = 256  # of the reason in a status


def who_could(bars, lane):
    """
    Return who could take the orders of a Lane (Reason).

    bars: for each robot that is asked for what keeps it from them (a row of Bar), or None.
    """
    counts = Counter(bars)
    if counts[None]:
        return OrderReason.CAN_TAKE(count=counts[None])
    told = [bar(who=lane.robot or str(count), count=count, mass_kg=lane.mass_kg,
                tools=', '.join(lane.tools)) for bar, count in counts.items()]
    return OrderReason.NO_ROBOT(bars=told or [Bar.NO_ROBOTS()])


def in_context(who, again, ahead=0, due=0) -> str:
    """
    Return `who_could`, with why the order waits again and how many more urgent ones go first.

    due: how many of those do so for nothing but a deadline or an appointment.
    """
    some = '' if due == ahead else f'{due} of them '
    whose = 'its deadline' if due == ahead == 1 else 'their deadlines'
    behind = Clause.BEHIND(count=ahead, due=f', {some}due to {whose}' * (due > 0)) if ahead else ''
    return shortened(who.code(**{**who.args, 'again': again and Clause.AGAIN(why=again),
                                 'behind': behind}) if who else again)


def shortened(reason: str) -> str:
    """Return a reason whose sentence fits into a status; it keeps its code."""
    if len(reason) <= _TEXT_MAX:
        return reason
    whole = as_reason(reason)
    return Reason(reason[:_TEXT_MAX - 3] + '...', whole.code, whole.args)
