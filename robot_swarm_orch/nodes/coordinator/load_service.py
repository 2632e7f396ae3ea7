# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The service that looks up where loads are.

A call reaches every coordinator. Those answer that do not lead, from their copies of the fleet
state and of the event log, so that screens which ask all the time are no burden to the leader. Who
asks names the newest log index that it has heard of, and no answer is older than that. The leader
answers if it is alone, or is asked to.
"""

from dataclasses import dataclass
from functools import partial
from heapq import nsmallest
from typing import Callable, List

from robot_swarm_orch.coordinator.event_log import lookups
from robot_swarm_orch.coordinator.event_log.chronicle import LINES_MAX
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused
from robot_swarm_orch.coordinator.event_log.load_history import present_place
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.load_places import known_loads, load_names
from robot_swarm_orch.domain.loads import LoadPlace, LoadSearch
from robot_swarm_orch.nodes.coordinator.scribe import Scribe
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.srv import FindLoads
from robot_swarm_orch.util.spelling import meant

PATIENCE_S = 2.0
WAITING_MAX = 100
_PAGE = 100


@dataclass(frozen=True)
class _Call:
    """A call that waits until enough of the log is known here."""

    ticket: object
    search: LoadSearch
    until_s: float


class LoadService:
    """Answers who looks for loads; what the scribe finds is told by whoever lets it deliver."""

    def __init__(self, replica: Replica, scribe: Scribe, wire: Wire, desk: CallInbox):
        """Serve the service for a replica, whose event log the scribe keeps."""
        self._replica, self._scribe, self._wire, self._desk = replica, scribe, wire, desk
        self._calls: List[_Call] = []

    def serve(self, now_s: float) -> None:
        """Take calls in, and answer those that can be answered."""
        for ticket, request in self._desk.requests():
            search = self._wire.hear(self._wire.read_load_search, request)
            if search is not None and self._is_for_me(search) and len(self._calls) < WAITING_MAX:
                self._calls.append(_Call(ticket, search, now_s + PATIENCE_S))
        index, calls = self._replica.state.index, self._calls
        if not calls:
            return
        self._calls = [call for call in calls
                       if call.search.index > index and call.until_s > now_s]
        for call in calls:
            if call.search.index <= index:
                self._replica.containment.call('a query', None, self._look, call.ticket,
                                               call.search)

    def _is_for_me(self, search: LoadSearch) -> bool:
        """Return whether this replica is one of those that are to answer."""
        leads = self._replica.leads
        return leads == search.by_leader or leads and len(self._replica.raft.members.voters) == 1

    def _look(self, ticket: object, search: LoadSearch) -> None:
        state = self._replica.state
        if search.slots:
            loads = state.slots.loads
            self._desk.answer(ticket, FindLoads.Response(
                places=list(loads), held=list(loads.values())))
        elif search.load_id:
            self._look_for(ticket, search.load_id)
        else:
            limit = min(search.limit or _PAGE, LINES_MAX)
            names = nsmallest(limit + 1, (name for name in load_names(state)
                                          if name > search.after))
            found = known_loads(state, {*names[:limit]})
            page = [found[name] for name in names if name in found]
            self._ask(partial(lookups.present_places, page),
                      partial(self._tell_page, ticket, len(names) > limit), page)

    def _tell_page(self, ticket: object, has_more: bool, loads: List[LoadPlace]) -> None:
        self._desk.answer(ticket, FindLoads.Response(
            loads=[self._wire.write_load(load) for load in loads],
            next=loads[-1].load_id if has_more and loads else ''))

    # One load

    def _look_for(self, ticket: object, name: str) -> None:
        """Look for a load, also under a name that says the same."""
        state, names = self._replica.state, set()
        known = known_loads(state, {name}).get(name)
        if known is None:
            names = load_names(state)
            other = meant(name, names)
            known = known_loads(state, {other}).get(other)
        self._ask(partial(lookups.load, known.load_id if known else name, known, names),
                  partial(self._tell_load, ticket), (known, [], []))

    def _tell_load(self, ticket: object, found: lookups.FoundLoad) -> None:
        known, history, near = found
        load, write = present_place(known, history), self._wire.write_load
        self._desk.answer(ticket, FindLoads.Response(
            loads=[write(load)] if load else [], history=[write(one) for one in history],
            near=near))

    def _ask(self, question: Callable, done: Callable, otherwise: object) -> None:
        """Ask the event log; where the disk refuses, `otherwise` is known all the same."""
        self._scribe.ask(question, lambda found: done(
            otherwise if isinstance(found, ChronicleRefused) else found))
