# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Carries out the orders and events of a scenario at their times."""

from collections import deque
from dataclasses import replace
from functools import partial
from heapq import heappop, heappush
from itertools import count
from math import inf
from typing import Deque, Dict, List, Set, Tuple

from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.operator_commands import (
    Amendment, Cancellation, Confirmation, SlotWord, undone)
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.floor_work import FloorWork
from robot_swarm_orch.sim.scenarios.model import Event, LEADER, Script, TimedOrder
from robot_swarm_orch.sim.scenarios.parse_events import PATH, UNDONE_BY
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET
from robot_swarm_orch.sim.scenarios.parse_lidars import LIDAR_ACTIONS
from robot_swarm_orch.sim.scenarios.parse_requests import Ask, REQUESTS, Send, Submit
from robot_swarm_orch.sim.scenarios.request_client import RequestClient
from robot_swarm_orch.sim.scenarios.result import EventResult
from robot_swarm_orch.sim.stock_clerk import answer_differences, answer_vanished_loads

_ROUNDING_S = 1e-6


class Director:
    """Plays a script on a fleet; `log` has the events that took place."""

    def __init__(self, fleet: ScenarioFleet, script: Script):
        """Queue all orders and events."""
        self._fleet, self._floor = fleet, FloorWork(fleet)
        self._orders: Deque[TimedOrder] = deque(script.orders)
        self._events = [(event.at_s, number, event) for number, event in enumerate(script.events)]
        self._postponed: List[Tuple[float, int, Event]] = []
        self._last_leader: Dict[str, str] = {}  # action that undoes -> the leader that was hit
        self._disconnected: List[str] = []
        self._cut_paths: Set[str] = set()
        self.log: List[EventResult] = []
        self._recover_s = script.recover_every_s or inf
        self._unreported = dict(script.options.pallets.stock) if script.options.pallets else {}
        for slot, load in self._unreported.items():
            fleet.command(SlotWord(slot, True, load or '', WORDS_ONLY),
                          partial(self._on_stock_answer, slot))
        self._numbers = count(len(script.events))
        self.client = RequestClient(fleet) if script.check_log or any(
            event.action in REQUESTS for event in script.events) else None

    def add(self, event: Event) -> None:
        """Queue an event as if it were the last of the script."""
        heappush(self._events, (event.at_s, next(self._numbers), event))

    def _on_stock_answer(self, slot: str, rejection: str) -> None:
        del self._unreported[slot]
        if rejection:
            self.log.append(EventResult(round(self._fleet.now_s, 2), f'occupy {slot}', rejection))

    @property
    def skipped(self) -> int:
        """Return how many events of the script have not taken place."""
        return sum(number >= 0 for _, number, _ in (*self._events, *self._postponed))

    def act(self) -> None:
        """Carry out what is due."""
        fleet = self._fleet
        due_s = fleet.now_s + _ROUNDING_S
        while self._orders and self._orders[0].at_s <= due_s and not self._unreported:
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
        if event.action in UNDONE_BY:
            self._last_leader[UNDONE_BY[event.action]] = self._fleet.leader()
            return replace(event, target=self._fleet.leader())
        return replace(event, target=self._last_leader.pop(event.action, '')
                       or self._fleet.leader() or next(iter(self._fleet.hosts)))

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
            self._inject(event.action, event.target)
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

    def _inject(self, action: str, target: str) -> None:
        fleet = self._fleet
        if action == 'message_loss':
            for network in (fleet.network, fleet.coordinator_network):
                network.options = replace(network.options, loss_ratio=float(target))
        elif action in ('stop', 'release'):
            self._floor.set_stop('' if target == FLEET else target, action == 'stop')
        elif action in LIDAR_ACTIONS:
            robot, *positions = target.split()
            for lidar in fleet.lidars[robot]:
                if not positions or lidar.setup.position in positions:
                    lidar.fault = LIDAR_ACTIONS[action]
        elif action == 'press':
            fleet.doors.buttons.press(fleet.now_s, target)
        elif action in ('fail', 'repair'):
            self._set_working(target, action == 'repair')
        elif action in ('disconnect', 'reconnect'):
            self._set_connected(target, action == 'reconnect')
        elif action in ('cut', 'restore'):
            (self._cut_paths.add if action == 'cut' else self._cut_paths.discard)(target)
            self._apply_cuts()
        elif fleet.relays is not None and action in ('stall', 'wake'):
            fleet.relays.set_stalled(target, action == 'stall')
        elif fleet.relays is not None and target in fleet.relays.names:
            (fleet.relays.kill if action == 'kill' else fleet.relays.start)(target)
        elif target in fleet.robots:
            (fleet.kill_robot if action == 'kill' else fleet.restart_robot)(target)
        else:
            fleet.kill_replica(target)
            if action == 'restart':
                fleet.start_replica(target)

    def _set_working(self, name: str, works: bool) -> None:
        fleet = self._fleet
        device = fleet.doors.doors.get(name) or fleet.doors.lifts.get(name)
        if name in fleet.site.docks and device is None:
            fleet.world.docking_faults[name] = '' if works else 'dock'
        elif device is not None:
            device.faults.sticks_until_s = -inf if works else inf
        elif name in fleet.world.site.chargers:  # else a site change has removed it
            fleet.world.set_charger_power(fleet.world.site.places[name].node, works)

    def _set_connected(self, name: str, is_connected: bool) -> None:
        self._disconnected = [one for one in self._disconnected if one != name] + (
            [] if is_connected else [name])
        self._apply_cuts()

    def _apply_cuts(self) -> None:
        fleet = self._fleet
        relays = () if fleet.relays is None else fleet.relays.names
        for network in (fleet.network, fleet.coordinator_network):
            network.heal()
            for one in self._disconnected:
                for other in (*fleet.robots, *fleet.hosts, *relays, 'doors', 'peers'):
                    network.cut(one, other)
        fleet.network.cut_pairs([*(tuple(path.split(PATH)) for path in self._cut_paths), *(
            ('operator', one) for one in self._disconnected if one in relays)])
