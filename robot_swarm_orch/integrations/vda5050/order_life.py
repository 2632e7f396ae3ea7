# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The life of an order, as the master control sees it.

-   One message is unconfirmed at a time. It is repeated until a state shows it or rejects it.
-   Only a confirmed order is updated or canceled: a `cancelOrder` could overtake any other.
-   A rejection does not end an order. A copy of the message may still be accepted, and the vehicle
    may still drive what it had before.
-   Only states end an order. Until then, the vehicle may drive all of its base.
"""

from enum import Enum
from typing import Mapping

from robot_swarm_orch.errors import InvariantError


class Phase(Enum):
    """Where an order is in its life."""

    OVER = 'over'              # the vehicle has no part of it left
    SENT = 'sent'              # no state has shown the newest message yet
    RUNNING = 'running'        # the vehicle drives the base, or runs the action
    WAITING = 'waiting'        # it has stopped at the end of the base, and has a horizon
    REVISED = 'revised'        # it waits, and no state has shown the new horizon yet
    RECALLED = 'recalled'      # as SENT, and to be canceled once it is confirmed
    CANCELING = 'canceling'    # `cancelOrder` is being sent
    REJECTED = 'rejected'      # the newest message was not accepted; what is left is canceled


class Event(Enum):
    """What can happen to an order."""

    # The fleet's decisions
    BEGIN = 'begin'
    EXTEND = 'extend'    # an update releases more
    REVISE = 'revise'    # an update only replaces the horizon
    RECALL = 'recall'
    # What states report
    ACCEPT = 'accept'
    REJECT = 'reject'
    WAIT = 'wait'        # the base is done, and a horizon is left
    FINISH = 'finish'    # nothing is left, by arrival or by cancellation
    LOSE = 'lose'        # the vehicle restarted, or entered a mode that clears orders


TABLE: Mapping[Phase, Mapping[Event, Phase]] = {
    Phase.OVER: {Event.BEGIN: Phase.SENT},
    Phase.SENT: {Event.ACCEPT: Phase.RUNNING, Event.REJECT: Phase.REJECTED,
                 Event.RECALL: Phase.RECALLED, Event.LOSE: Phase.OVER},
    Phase.RUNNING: {Event.EXTEND: Phase.SENT, Event.REVISE: Phase.SENT,
                    Event.RECALL: Phase.CANCELING, Event.WAIT: Phase.WAITING,
                    Event.FINISH: Phase.OVER, Event.LOSE: Phase.OVER},
    Phase.WAITING: {Event.EXTEND: Phase.SENT, Event.REVISE: Phase.REVISED,
                    Event.RECALL: Phase.CANCELING, Event.FINISH: Phase.OVER,
                    Event.LOSE: Phase.OVER},
    Phase.REVISED: {Event.ACCEPT: Phase.WAITING, Event.REJECT: Phase.REJECTED,
                    Event.RECALL: Phase.RECALLED, Event.LOSE: Phase.OVER},
    Phase.RECALLED: {Event.ACCEPT: Phase.CANCELING, Event.REJECT: Phase.REJECTED,
                     Event.LOSE: Phase.OVER},
    Phase.CANCELING: {Event.WAIT: Phase.WAITING, Event.FINISH: Phase.OVER, Event.LOSE: Phase.OVER},
    Phase.REJECTED: {Event.ACCEPT: Phase.RUNNING, Event.FINISH: Phase.OVER,
                     Event.LOSE: Phase.OVER},
}

UNANSWERED = (Phase.SENT, Phase.REVISED, Phase.RECALLED)
"""The phases in which the newest message is repeated."""


def allows(phase: Phase, event: Event) -> bool:
    """Return whether an event can happen in a phase."""
    return event in TABLE[phase]


def next_phase(phase: Phase, event: Event) -> Phase:
    """Return the phase that an event leads to; InvariantError where the table has none."""
    if not allows(phase, event):
        raise InvariantError(f'an order that is {phase.value} has no event {event.value}')
    return TABLE[phase][event]
