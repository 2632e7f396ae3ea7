# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The services that read: one order with its history, orders by id or search, the event log.

A call reaches every coordinator; only the leader answers. It first lets a majority confirm that it
still leads (`coordinator/questions.py`), so no answer is older than the call. What is on its disk
is looked up by the scribe's thread, and the answer leaves with the step after.

A leader whose event log lacks what is asked for marks its answer, and the client asks again in a
way that any replica may answer (`replica_reads.py`). A follower that has it answers at
once. The leader waits for them, and then gives what it has.
"""

from dataclasses import dataclass, replace
from functools import partial
from typing import Optional

from robot_swarm_orch.coordinator.event_log import lookups
from robot_swarm_orch.coordinator.event_log.chronicle import LINES_MAX
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused
from robot_swarm_orch.coordinator.event_log.order_search import facts_of, filter_of, page_of
from robot_swarm_orch.coordinator.event_log.wording import pending_line
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.order_forms import order_asked
from robot_swarm_orch.domain.orders import OrderSearch, OrderState
from robot_swarm_orch.domain.recovery import RecoveryPlan
from robot_swarm_orch.network.client.replica_reads import (
    ANY_REPLICA, COMPLETE, incomplete, is_incomplete, unmark)
from robot_swarm_orch.nodes.coordinator.order_group_service import look_group
from robot_swarm_orch.nodes.coordinator.scribe import Scribe
from robot_swarm_orch.nodes.messages import recovery_wire
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.srv import FindOrders, GetLog, GetOrder, ListOrders

PATIENCE_S = 5.0
FOLLOWERS_FIRST_S = 1.5
WAITING_MAX = 1000
_PAGE = 100
_UNWRITTEN = ('the leader cannot write its event log. Free space in its data_dir; `swarm doctor` '
              'shows the cause')


@dataclass(frozen=True)
class _Call:
    """A call that waits until the state is new enough to be read."""

    look: object  # called with (ticket, request) then
    ticket: object
    request: object
    until_s: float


def _index_wanted(request):
    """Return the index from which any replica may answer a request; None: the leader alone."""
    if isinstance(request, GetLog.Request):
        return request.after + 1 if request.limit & ANY_REPLICA else None
    if isinstance(request, GetOrder.Request):
        return unmark(request.order_id)[0]
    return unmark(getattr(request, 'after', ''))[0]


class ReadingDesk:
    """Answers who reads, while its replica leads, and in place of a leader that cannot."""

    def __init__(self, replica, scribe: Scribe, wire: Wire, order: CallInbox, orders: CallInbox,
                 log: CallInbox, group: Optional[CallInbox] = None,
                 search: Optional[CallInbox] = None, recovery: Optional[CallInbox] = None):
        """Serve these services for a replica, whose event log the scribe keeps."""
        self._replica, self._scribe, self._wire = replica, scribe, wire
        self._order, self._orders, self._log, self._search = order, orders, log, search
        self._looks = ((order, self._look_order), (orders, self._look_orders),
                       (log, self._look_log))
        if group is not None:
            self._looks += ((group, partial(look_group, replica, wire, group)),)
        if search is not None:
            self._looks += ((search, self._look_found),)
        if recovery is not None:
            self._looks += ((recovery, partial(self._look_recovery, recovery)),)
        self._calls = {}  # request number -> _Call
        self._number = 0
        self._open_to_all = []  # (index wanted, when the leader takes it [s], _Call)

    def serve(self, now_s: float) -> None:
        """Take calls in, and tell the answers that have been found."""
        for desk, look in self._looks:
            for ticket, request in desk.requests():
                call, index = _Call(look, ticket, request, now_s + PATIENCE_S), None
                if desk in (self._order, self._orders, self._log, self._search):
                    index = _index_wanted(request)
                if index is None:
                    self._confirm(now_s, call)
                elif len(self._open_to_all) < WAITING_MAX:
                    self._open_to_all.append((index, now_s + FOLLOWERS_FIRST_S, call))
        if self._open_to_all:
            self._serve_open_calls(now_s)
        self._scribe.deliver()
        for number in [number for number, call in self._calls.items() if call.until_s < now_s]:
            del self._calls[number]

    def _confirm(self, now_s, call):
        """Let a majority confirm the lead before a call is answered; a follower drops it."""
        if self._replica.leads and len(self._calls) < WAITING_MAX:
            self._number += 1
            self._calls[self._number] = call
            self._replica.read(now_s, ('reading desk', self._number))

    def _serve_open_calls(self, now_s):
        """Look up the calls that any replica may answer, as soon as it is this one's turn."""
        waiting, self._open_to_all = self._open_to_all, []
        # One that hears no leader may hold the log of another group.
        follows = not self._replica.leads and self._replica.hears_leader(now_s)
        for index, leader_s, call in waiting:
            if follows and self._replica.state.index >= index:
                self._look(call, False)
            elif now_s >= leader_s:
                self._confirm(now_s, call)
            else:
                self._open_to_all.append((index, leader_s, call))

    def answer(self, reads) -> None:
        """Look up what is asked for by the calls whose requests (Outputs.reads) are named."""
        for _, number in reads:
            call = self._calls.pop(number, None)
            if call is not None:
                self._look(call)

    def _look(self, call, *leads):
        self._replica.containment.call('a query', None, call.look, call.ticket, call.request,
                                       *leads)

    def _look_recovery(self, service, ticket, request):
        wire = self._wire
        asked = wire.hear(partial(recovery_wire.read_question, wire), request)
        plan = (RecoveryPlan(problem=f'malformed: {wire.refused}') if asked is None
                else self._replica.plan_recovery(asked))
        if plan is not None:
            service.answer(ticket, recovery_wire.write_plan(wire, plan))

    # One order

    def _look_order(self, ticket, request, leads=True):
        state, order_id = self._replica.state, unmark(request.order_id)[1]
        order = state.order(order_id)
        if order is None:
            if leads:
                self._order.answer(ticket, GetOrder.Response(found=False))
            return
        status = state.status_of(order, self._replica.term)
        live = order_asked(order) if order.trace_id else None  # without: it ended long ago
        self._scribe.ask(partial(lookups.order, order_id),
                         partial(self._tell_order, ticket, status, live, leads))

    def _tell_order(self, ticket, status, order, leads, found):
        wire = self._wire
        ended, history = (None, []) if isinstance(found, ChronicleRefused) else found
        if not leads and not (history and history[0].state == OrderState.ACCEPTED
                              and history[-1].index >= status.seq):
            return
        if order is None and ended is not None and ended.trace_id:
            order = order_asked(ended)
            status = self._replica.state.status_of(ended, status.term)
        response = GetOrder.Response(
            found=True, status=wire.write_status(status),
            history=[wire.write_order_event(event) for event in history])
        if order is not None:
            response.order = wire.write_order(order)
        self._order.answer(ticket, response)

    # Lists of orders

    def _look_orders(self, ticket, request, leads=True):
        def answer(records, **page):
            self._orders.answer(ticket, ListOrders.Response(**page))
        self._find(OrderSearch(tuple(request.states), request.robot_id, request.client,
                               after=request.after, limit=request.limit), leads, answer)

    def _look_found(self, ticket, request, leads=True):
        def answer(records, **page):
            wire, clock = self._wire, self._scribe.notes.clock
            self._search.answer(ticket, FindOrders.Response(
                facts=[wire.write_facts(facts_of(order, clock)) for order in records], **page))
        search = self._wire.hear(self._wire.read_order_search, request)
        if search is not None:
            self._find(search, leads, answer)
        elif leads:
            self._search.answer(ticket, FindOrders.Response())

    def _find(self, asked, leads, answer):
        """
        Search the live orders, let the scribe find the ended ones, and check that none is missing.

        answer: called with the records of a page and the fields that both services have; on a
        follower only if the list is complete.
        """
        state, clock = self._replica.state, self._scribe.notes.clock
        index, (index_wanted, after) = state.index, unmark(asked.after)
        search = replace(asked, limit=min(asked.limit or _PAGE, LINES_MAX), after=after)
        live = list(filter(filter_of(search, clock), state.live.values()))
        needs_ended = not is_incomplete(asked.after) and (not search.states or any(
            saga.PUBLIC[one] in search.states for one in saga.ENDED))

        def done(found):
            ended, placed_ms, why = (([], -1, needs_ended and _UNWRITTEN)
                                     if isinstance(found, ChronicleRefused) else found)
            if why and not leads:
                return
            now, term = self._replica.state, self._replica.raft.term
            last = now.order(after)
            page, has_more = page_of(search, live, ended,
                                     last.placed_ms if last and last.trace_id else placed_ms)
            following = COMPLETE * (index_wanted is not None) + (
                page[-1].order_id if has_more else '')
            answer(page, next=incomplete(index, why) if why else following, live=len(now.live),
                   orders=[self._wire.write_status(now.status_of(one, term)) for one in page])
        if needs_ended or search.newest_first and after:
            self._scribe.ask(partial(lookups.ended_orders, search, clock,
                                     index if needs_ended else None), done)
        else:
            done(([], -1, ''))

    # The event log

    def _look_log(self, ticket, request, leads=True):
        limit = min(request.limit & ~ANY_REPLICA or _PAGE, LINES_MAX)
        self._scribe.ask(
            partial(lookups.log_page, request.after, limit, request.order_id, request.robot_id),
            partial(self._tell_log, ticket, request.after, leads),
            partial(lookups.with_names, self._replica.site))

    def _tell_log(self, ticket, after, leads, found):
        if isinstance(found, ChronicleRefused):
            if not leads:
                return
            upto = max(after, self._replica.state.index)
            found = [pending_line(after + 1, upto)] if after < upto else [], upto, after + 1
        lines, upto, oldest = found
        if not leads:  # only what follows `after` without a gap; 0 stands for the oldest entry
            upto = min([upto, *(line.index - 1 for line in lines if line.kind == 'Gap')])
            lines = [line for line in lines if line.index <= upto]
            if upto <= after or after and oldest > after + 1:
                return
        self._log.answer(ticket, GetLog.Response(
            lines=[self._wire.write_log_line(line) for line in lines], next=upto, oldest=oldest))
