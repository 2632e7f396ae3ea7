# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Carries out the orders and events of a scenario at their times."""

from collections import deque
from dataclasses import replace
from functools import partial
from heapq import heappop, heappush
from itertools import count
from math import inf
from typing import Deque, Dict, List, Tuple

from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.operator_commands import (
    Amendment, Cancellation, Confirmation, SlotWord, undone)
from robot_swarm_orch.sim.injection.catalog import DRAWN, TARGETED, UNDOES
from robot_swarm_orch.sim.injection.injector import Injector
from robot_swarm_orch.sim.injection.process_faults import LEADER
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.floor_work import FloorWork
from robot_swarm_orch.sim.scenarios.model import Event, Script, TimedOrder
from robot_swarm_orch.sim.scenarios.parse_events import EVENT_KEYS, Names, parse_event, UNDONE_BY
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET
from robot_swarm_orch.sim.scenarios.parse_requests import Ask, REQUESTS, Send, Submit
from robot_swarm_orch.sim.scenarios.parse_sites import Sites
from robot_swarm_orch.sim.scenarios.request_client import RequestClient
from robot_swarm_orch.sim.scenarios.result import EventResult
from robot_swarm_orch.sim.stock_clerk import answer_differences, answer_vanished_loads
from robot_swarm_orch.types import Order
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.sections import Section

_ROUNDING_S = 1e-6


class Director:
    """Plays a script on a fleet; `log` has the events that took place."""

    def __init__(self, fleet: ScenarioFleet, script: Script):
        """Queue all orders and events."""
        self._fleet, self._floor = fleet, FloorWork(fleet)
        self._orders: Deque[TimedOrder] = deque(script.orders)
        self._events: List[Tuple[float, int, Event]] = []
        self._postponed: List[Tuple[float, int, Event]] = []
        self._last_leader: Dict[str, str] = {}  # action that undoes -> the leader that was hit
        self.log: List[EventResult] = []
        self._recover_s = script.recover_every_s or inf
        self._unreported = dict(script.options.pallets.stock) if script.options.pallets else {}
        for slot, load in self._unreported.items():
            fleet.command(SlotWord(slot, True, load or '', WORDS_ONLY),
                          partial(self._on_stock_answer, slot))
        self.injector = Injector(fleet, script.fault_ranges, script.faults_end_s, self._note)
        self._numbers = count()
        for event in script.events:
            self.add(event)
        self.client = RequestClient(fleet) if script.check_log or any(
            event.action in REQUESTS for event in script.events) else None

    def add(self, event: Event) -> None:
        """Queue an event as if it were the last of the script."""
        if event.fault is None:
            heappush(self._events, (event.at_s, next(self._numbers), event))
        else:
            self.injector.plan(event.fault, DRAWN[event.fault.kind].inject)

    def add_written(self, event: Document) -> None:
        """Queue an event in the form of a scenario file, with the names of the first site."""
        fleet = self._fleet
        names = Names(Sites(fleet.site, ()), tuple(fleet.robots), tuple(fleet.hosts), {}, {},
                      fleet.relays.names if fleet.relays else (), dict(fleet.options.lidars))
        self.add(parse_event(Section(event, 'event', EVENT_KEYS), names, inf))

    def _note(self, text: str) -> None:
        self.log.append(EventResult(round(self._fleet.now_s, 2), text))

    def _on_stock_answer(self, slot: str, rejection: str) -> None:
        del self._unreported[slot]
        if rejection:
            self.log.append(EventResult(round(self._fleet.now_s, 2), f'occupy {slot}', rejection))

    @property
    def skipped(self) -> int:
        """Return how many events of the script have not taken place."""
        return self.injector.pending + sum(
            number >= 0 for _, number, _ in (*self._events, *self._postponed))

    def act(self) -> None:
        """Carry out what is due."""
        fleet = self._fleet
        self.injector.step()
        due_s = fleet.now_s + _ROUNDING_S
        while (self._orders and self._orders[0].at_s <= due_s and not self._unreported
               and not self._awaits_site_change(self._orders[0].order)):
            fleet.submit(self._orders.popleft().order)
        due, self._postponed = self._postponed, []
        while self._events and self._events[0][0] <= due_s:
            due.append(heappop(self._events))
        for time_s, number, event in due:
            if self._has_to_wait(event):
                self._postponed.append((time_s, number, event))
            else:
                self._begin(number, self._resolved(event))
        if self._recover_s <= due_s:
            self._recover()
        self._floor.step()
        fleet.serve_client()

    def _awaits_site_change(self, order: Order) -> bool:
        """Return whether an order names a place that a site change under way will add."""
        leader = self._fleet.leading_replica()
        if leader is None or leader.site.following is None:
            return False
        return any(name in leader.site.following.places and name not in leader.site.places
                   for name in (order.pick, order.drop))

    def _recover(self) -> None:
        """Let a person answer guided recovery, once the leader has answered all commands."""
        fleet, leader = self._fleet, self._fleet.leader()
        if leader is None or fleet.world.pallets is None or fleet.has_open_commands:
            return
        self._recover_s = fleet.now_s + fleet.script.recover_every_s
        seen = fleet.replicas[leader], fleet.world.pallets
        for command in (*answer_differences(*seen), *answer_vanished_loads(*seen)):
            if isinstance(command, SlotWord):
                action, target = 'occupy' if command.is_occupied else 'vacate', command.place
            else:
                action, target = 'recover', f'{command.robot}: {command.load_is} {command.load_at}'
            self._begin(0, Event(fleet.now_s, None, action, target.rstrip(), command))

    def _has_to_wait(self, event: Event) -> bool:
        """Return whether an event needs a leader, or the end of a drive by hand."""
        if event.action in REQUESTS:
            return self._fleet.leader() is None
        if event.action == 'automatic':
            return self._floor.is_driving(event.target)
        return (event.action in ('kill', 'disconnect') and event.target == LEADER
                and self._fleet.leader() is None)

    def _resolved(self, event: Event) -> Event:
        """Return an event with its command, or a coordinator's id in the place of `leader`."""
        if event.action == 'confirm':  # the wait that the client knows of now
            order_id = self._fleet.current(event.target)
            status = self._fleet.statuses.get(order_id)
            return replace(event, command=Confirmation(
                order_id, status and wait_in(status.reason) or 0))
        if isinstance(event.command, (Amendment, Cancellation)):
            return replace(event, command=replace(
                event.command, order_id=self._fleet.current(event.target)))
        if event.target != LEADER or event.command is not None or (
                event.action in ('fail', 'repair', 'press')):
            return event
        leader = self._fleet.leader() or next(iter(self._fleet.hosts))
        if event.action in UNDONE_BY:
            self._last_leader[UNDONE_BY[event.action]] = leader
            return replace(event, target=leader)
        return replace(event, target=self._last_leader.pop(event.action, leader))

    def _begin(self, number: int, event: Event) -> None:
        index, now_s = len(self.log), self._fleet.now_s
        self.log.append(EventResult(round(now_s, 2), f'{event.action} {event.target}'))

        def on_answer(rejection: str) -> None:
            self.log[index] = replace(self.log[index], rejection=rejection)
            if not rejection:
                self._floor.make_true(event.command)
        if event.action == 'move':
            self._floor.move(event.target, event.points)
        elif event.pallet is not None:
            self._floor.move_pallet(event.pallet, on_answer)
        elif event.action == 'load':
            on_answer(self._floor.load(event.target))
        elif self.client is not None and isinstance(event.command, (Ask, Send, Submit)):
            self.client.send(event.command, on_answer)
        elif event.command is None:
            self._switch(event.action, event.target)
        else:
            self._fleet.command(event.command, on_answer)
        if event.until_s is not None:  # negative numbers come before new events of the same time
            heappush(self._events, (now_s + event.until_s - event.at_s, -1 - number,
                                    self._undoing(event)))

    def _undoing(self, event: Event) -> Event:
        if event.action == 'message_loss':
            return replace(event, until_s=None,
                           target=repr(self._fleet.options.network.loss_ratio))
        return replace(event, until_s=None, action=UNDONE_BY[event.action],
                       command=event.command and undone(event.command))

    def _switch(self, action: str, target: str) -> None:
        """Carry out an event that sends no command."""
        if action in ('stop', 'release'):
            self._floor.set_stop('' if target == FLEET else target, action == 'stop')
        elif action == 'press':
            self._fleet.doors.buttons.press(self._fleet.now_s, target)
        elif action in TARGETED:
            TARGETED[action].switch(self.injector, target, True)
        else:
            UNDOES[action].switch(self.injector, target, False)
