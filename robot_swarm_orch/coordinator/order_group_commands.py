# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Applies an operator command to all orders of a group in batches, with a single reply.

A group may have thousands of orders, and neither consensus nor leases wait until all of them are
cancelled. So each entry of the log changes some; each order's own history says who did it. If the
lead is lost meanwhile, the client calls again, which goes on with those that are left.
"""

from collections import deque
from typing import Deque, List, Tuple, Union

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.operator_commands import GroupAmendment, GroupCancellation
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.util.spelling import did_you_mean

AT_ONCE = 100
"""Orders that one entry changes."""

_SAID_AT_MOST = 3  # orders of which more is told than that it was done

_GroupAct = Union[GroupCancellation, GroupAmendment]
_OrderEvent = Union[events.OrderCancelled, events.OrderAmended]

OF_GROUPS = GroupCancellation, GroupAmendment
"""The acts on all orders of a group."""

Answer = Tuple[object, bool, str]


class _Share:
    """The request of an act on one order, which is part of an act on its group."""

    __slots__ = ('sweep',)

    def __init__(self, sweep: '_Sweep'):
        self.sweep = sweep


class _Sweep:
    """An act on a group under way."""

    def __init__(self, act: _GroupAct, request_id: object, order_ids: List[str]):
        self.act, self.request_id = act, request_id
        self.left, self.open = deque(order_ids), len(order_ids)
        self.said: List[str] = []  # of single orders
        self.done = 0

    def answer(self) -> Answer:
        """Return the answer to all."""
        verb = 'cancelled' if isinstance(self.act, GroupCancellation) else 'amended'
        count = f'{self.done} order{"s" * (self.done != 1)} of group {self.act.group}'
        told = [f'{count} {"is" if self.done == 1 else "are"} {verb}']
        told += self.said[:_SAID_AT_MOST]
        if len(self.said) > _SAID_AT_MOST:
            told.append(f'and likewise {len(self.said) - _SAID_AT_MOST} more')
        return self.request_id, self.done > 0, '; '.join(told)


class GroupCommands:
    """The acts on groups of one leadership."""

    def __init__(self, state: FleetState):
        """Look groups up in a FleetState."""
        self._state = state
        self._sweeps: Deque[_Sweep] = deque()

    def begin(self, act: _GroupAct, request_id: object) -> List[Answer]:
        """Take in an act; return the answer if there is nothing to do."""
        groups = self._state.ties
        order_ids = sorted(groups.groups.get(act.group, ()),
                           key=lambda order_id: (self._state.live[order_id].placed_ms, order_id))
        if order_ids:
            self._sweeps.append(_Sweep(act, request_id, order_ids))
            return []
        if act.group in groups.ended:
            return [(request_id, True, f'all orders of group {act.group} have ended')]
        names = [*groups.groups, *groups.ended]
        return [(request_id, False, f'unknown group {act.group!r}'
                 + did_you_mean(act.group, names))]

    def due(self) -> List[Tuple[_OrderEvent, _Share]]:
        """Return the acts on single orders to propose now, each with its request."""
        result: List[Tuple[_OrderEvent, _Share]] = []
        while self._sweeps and len(result) < AT_ONCE:
            sweep = self._sweeps[0]
            while sweep.left and len(result) < AT_ONCE:
                result.append((_event_of(sweep.act, sweep.left.popleft()), _Share(sweep)))
            if not sweep.left:
                self._sweeps.popleft()
        return result

    def requests_of(self, request_ids: List[object]) -> List[object]:
        """Return open requests, with that of an act on a group once in place of its shares."""
        shares = [one for one in request_ids if isinstance(one, _Share)]
        sweeps = {id(sweep): sweep for sweep in (*self._sweeps, *(one.sweep for one in shares))}
        return [one for one in request_ids if not isinstance(one, _Share)] + [
            sweep.request_id for sweep in sweeps.values()]


def sum_up(answers: List[Answer]) -> List[Answer]:
    """Return answers with one for each act on a group, once all its orders are answered."""
    result = []
    for request_id, done, reason in answers:
        if not isinstance(request_id, _Share):
            result.append((request_id, done, reason))
            continue
        sweep = request_id.sweep
        sweep.open -= 1
        sweep.done += done
        # What came after a cancelled order ended with it, as was asked for.
        said = as_reason(reason)
        if reason and not (done and (said.code is OrderReason.NOW_CANCELLED
                                     or said.args.get('state') == State.CANCELLED.name)):
            sweep.said.append(reason)
        if not sweep.open:
            result.append(sweep.answer())
    return result


def _event_of(act: _GroupAct, order_id: str) -> _OrderEvent:
    if isinstance(act, GroupAmendment):
        return events.OrderAmended(order_id, act.priority, act.deadline_s, act.operator_id)
    return events.OrderCancelled(order_id, act.operator_id)
