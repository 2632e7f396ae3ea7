# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The orders that a robot has worked on, and how it reports them to a restored cluster.

Released messages cannot grow, so the list travels in acknowledgments that answer no command, and
that an earlier leader ignores: `command_id` is PAGE, `trace_id` the group that numbered the
commands, and `reason` has one `SEQ:KIND:OUTCOME:ORDER` for each order.
"""

from itertools import groupby
import re
from typing import Iterable, Iterator, List, NamedTuple, Tuple

from robot_swarm_orch.types import Ack, CommandKind, Outcome

PAGE = 'work-history'
ORDERS_KEPT = 200
"""The orders that a journal remembers: about a shift of a busy robot."""

DRIVES = (CommandKind.GO, CommandKind.PARK)
_PAGE_MAX = 256  # characters of a reason
_GROUP = re.compile(r'[0-9a-f]{1,16}').fullmatch
_STEP = re.compile(r'([0-9]{1,19}):([0-9]{1,3}):([0-9]{1,3}):([A-Za-z0-9_.-]{1,64})').fullmatch


class Step(NamedTuple):
    """A robot's last action for an order, else its last drive. ACCEPTED: it has not ended."""

    order_id: str
    group_id: int
    seq: int
    kind: int
    outcome: int = int(Outcome.ACCEPTED)


def with_step(history: Tuple[Step, ...], step: Step) -> Tuple[Step, ...]:
    """Return a history, oldest first, with one more step."""
    for number, known in enumerate(history):
        if known.order_id == step.order_id:
            if step.kind in DRIVES and known.kind not in DRIVES:
                return history
            return (*history[:number], *history[number + 1:], step)
    return (*history[1 - ORDERS_KEPT:], step)


def pages_of(steps: Iterable[Step]) -> Iterator[Tuple[str, str]]:
    """Yield the `trace_id` and `reason` of each message for some steps."""
    for group_id, of_group in groupby(steps, lambda step: step.group_id):
        page = ''
        for step in of_group:
            item = f'{step.seq}:{step.kind}:{step.outcome}:{step.order_id}'
            if page and len(page) + 1 + len(item) > _PAGE_MAX:
                yield f'{group_id:x}', page
                page = ''
            page = f'{page} {item}'.lstrip()
        yield f'{group_id:x}', page


def steps_in(ack: Ack) -> List[Step]:
    """Return the steps in a page, without any that are malformed."""
    if ack.command_id != PAGE or not _GROUP(ack.trace_id):
        return []
    return [Step(found[4], int(ack.trace_id, 16), int(found[1]), int(found[2]), int(found[3]))
            for found in map(_STEP, ack.reason.split()) if found]


_ACTIONS = {CommandKind.PICK: 'the pick', CommandKind.DROP: 'the drop',
            CommandKind.INSPECT: 'an inspection', **dict.fromkeys(DRIVES, 'a drive')}
_OUTCOMES = {Outcome.DONE: 'finished', Outcome.FAILED: 'failed', Outcome.REJECTED: 'rejected'}


def describe(kind: int, outcome: int) -> str:
    """Return what a robot did in a step, such as `finished the drop`."""
    verb = next((words for one, words in _OUTCOMES.items() if one == outcome), 'began')
    return verb + ' ' + next((words for one, words in _ACTIONS.items() if one == kind),
                             'an action')
