# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The simulated fleet of a scenario, with a client that submits, commands and asks why."""

from collections import deque
from dataclasses import replace
from math import inf
from typing import Callable, Deque, Dict, List, Optional, Sequence, Tuple, TYPE_CHECKING

import numpy as np
from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.needs import needs_from_json, needs_to_json
from robot_swarm_orch.domain.operator_commands import Confirmation, Enrolment, GroupAct, Stranding
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.stops.overview import StopOverview
from robot_swarm_orch.edge.ports import Outputs as RobotOutputs
from robot_swarm_orch.integrations.vda5050.conditions import by_key
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.picture import Picture, waits_from_json, waits_to_json
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.sim.checkers.transport_checks import original_of
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerClass
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.scenarios.model import Command, FINAL_STATES, Scenario
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import (
    FleetView, Grant, Lease, Order, OrderKind, OrderState, OrderStatus, Safety)

if TYPE_CHECKING:
    from robot_swarm_orch.sim.scenarios.cameras import Cameras

OnAnswer = Callable[[str], None]
"""Takes why a command was rejected, '' if it was carried out."""

_LISTENED_S = 3.0  # as long as `swarm why` listens


class ScenarioFleet(SimFleet):
    """
    A fleet as a scenario describes it.

    The client reaches the leader without loss, and repeats to each new leader what is unanswered.
    `history` has the (time, state, robot) of each change of each submitted order. That of a
    stranded order goes on with its rescue. `order_changes` counts the entries of all orders.
    """

    def __init__(self, scenario: Scenario, seed: int, checkers: Sequence[CheckerClass]):
        """Place the robots; nothing has happened yet."""
        self.script, robots = scenario.script, scenario.script.robots
        super().__init__(scenario.site, len(robots), seed, self.script.options,
                         planner=self.script.planner, judges=checkers, leader=self.script.leader,
                         placement=[(one.name, one.node) for one in robots])
        self.listeners.append(self._coordinator_published)
        self.robot_listeners.append(self._robot_published)
        for index, robot in enumerate(robots):
            if robot.battery is not None:
                self.world.battery[index] = robot.battery
        self.world.obstacles = (*self.script.people, *self.script.obstacles)
        self.cameras: Optional['Cameras'] = None
        seeing = {one.name: one.config for one in robots if one.config.camera}
        if seeing:  # only then are OpenCV, ONNX Runtime and MuJoCo needed
            from robot_swarm_orch.sim.scenarios import cameras
            self.cameras = cameras.Cameras(self.world, seeing, self.script.camera_model, seed)
            self.sensors.camera = self.cameras.look
        self.statuses: Dict[str, OrderStatus] = {}
        self.history: Dict[str, List[Tuple[float, OrderState, str]]] = {}
        self.order_changes = 0
        self._open: Dict[str, Order] = {}
        self._rescues: Dict[str, str] = {}  # submitted order -> its latest rescue
        self._unsent: Deque[Order] = deque()
        self._commands: Deque[Tuple[Command, OnAnswer]] = deque()
        self._is_commanding = False
        self._confirm_s = self.script.confirm_every_s or inf
        self._term = 0
        self._view: Optional[FleetView] = None
        self._lease: Optional[Lease] = None
        self._lease_s = -inf
        self._grants: Dict[str, Grant] = {}
        self._report_s: Dict[str, float] = {}
        self._safeties: Dict[str, Tuple[Safety, float]] = {}
        self.known_stops = StopOverview()
        self.stops.subscribe(lambda state: self.known_stops.receive(state, self.now_s))

    @property
    def finished_orders(self) -> int:
        """Return how many of the submitted orders have ended."""
        return len(self.history) - len(self._open)

    @property
    def has_open_commands(self) -> bool:
        """Return whether an operator command has no answer yet."""
        return bool(self._commands)

    def submit(self, order: Order) -> None:
        """Submit an order as soon as there is a leader."""
        self.history[order.order_id] = []
        self.submitted.append(order)
        self._open[order.order_id] = order
        self._unsent.append(order)

    def command(self, command: Command, on_answer: OnAnswer) -> None:
        """Send an operator command, after the earlier ones were answered."""
        self._commands.append((command, on_answer))

    def send(self, kind: str, item: object) -> None:
        """Hand one message to the leader now, without repeating it."""
        if (leader := self.leader()) is not None:
            self.coordinators.receive(leader, kind, item)

    def current(self, order_id: str) -> str:
        """Return the id under which a submitted order goes on: its own, or its rescue's."""
        return self._rescues.get(order_id, order_id)

    def ask_about(self, order_id: str) -> None:
        """Ask the leader for the status of an open order, which includes why it waits."""
        if order_id in self._open and order_id in self.statuses:
            name = self.current(order_id)
            self.send('submit', Order(name, name, OrderKind.GO, '', ''))

    def serve_client(self) -> None:
        """Send the leader what it has not received yet."""
        self._confirm_waits()
        if not (self._unsent or self._commands):
            for replica in self.replicas.values():
                if replica.raft.term != self._term:
                    break
            else:
                return
        leader = self.leader()
        if leader is None:
            return
        replica, steady_s = self.replicas[leader], self.hosts[leader].clock.at(self.now_s)
        if replica.term != self._term:
            if not all(name in replica.state.robots for name in self.robots):
                return  # the first leader is still enrolling them
            if self._is_commanding and _took_effect(self._commands[0][0], replica):
                self._commands.popleft()[1]('')
            self._term, self._is_commanding = replica.term, False
            self._unsent = deque(self._open.values())
        if self._unsent:
            for _ in range(min(len(self._unsent), replica.orders_at_once)):
                replica.submit(steady_s, self._unsent.popleft())
        elif self._commands and not self._is_commanding:
            self._is_commanding = True
            replica.operate(steady_s, self._commands[0][0], self._term)

    def _confirm_waits(self) -> None:
        """Every `confirm_every_s`, confirm each order that waits for a person."""
        if self.now_s < self._confirm_s or self._commands:
            return
        self._confirm_s = self.now_s + self.script.confirm_every_s
        for name in map(self.current, self._open):
            if name in self.statuses and (wait := wait_in(self.statuses[name].reason)):
                self.command(Confirmation(name, wait), lambda rejection: None)

    def _coordinator_published(self, name: str, outputs: Outputs) -> None:
        if outputs.view is not None:
            self._view = outputs.view
        if outputs.lease is not None:
            self._lease, self._lease_s = outputs.lease, self.now_s
        for grant in outputs.grants:
            self._grants[grant.robot] = grant
        for status in outputs.statuses:
            self._receive_status(status)
        for term, is_done, reason in outputs.answers:
            # A leader that steps down rejects what is undecided; the next one is asked again.
            if self._is_commanding and term == self._term == self.replicas[name].term:
                self._is_commanding = False
                self._commands.popleft()[1]('' if is_done else words_of(reason))

    def _receive_status(self, status: OrderStatus) -> None:
        name, before = status.order_id, self.statuses.get(status.order_id)
        if status.state == OrderState.UNKNOWN or before is not None and status.seq < before.seq:
            return
        self.statuses[name] = status
        self._record(name if name in self.history else original_of(name))

    def _record(self, name: str) -> None:
        """Add the newest status of a submitted order, or of its rescue, to its history."""
        status = self.statuses.get(self.current(name))
        if status is None or name not in self._open:
            return
        reason = OrderReason.read(status.reason)
        if reason.code is OrderReason.LOAD_ARRIVED:
            status = replace(status, state=OrderState.DONE)
        if reason.code is OrderReason.LOAD_RESCUED:
            self._rescues[name] = reason.args['rescue']
            self._record(name)
        elif [one[1:] for one in self.history[name][-1:]] != [(status.state, status.robot)]:
            self.history[name].append((self.now_s, status.state, status.robot))
            self.order_changes += 1
            if status.state in FINAL_STATES:
                del self._open[name]

    def _robot_published(self, name: str, outputs: RobotOutputs) -> None:
        if outputs.report is not None:
            self._report_s[name] = self.now_s
        if outputs.safety is not None:
            self._safeties[name] = outputs.safety, self.now_s

    def leading_replica(self) -> Optional[Replica]:
        """Return the leader, None while there is none."""
        return self.replicas.get(self.leader() or '')

    def nearest_place(self, robot: str) -> str:
        """Return the name of the place or node that is nearest to a robot."""
        site = self.world.site
        index, points = self.world.index_of[robot], list(site.points)
        away_m = np.hypot(*(site.xy[points] - (self.world.x[index], self.world.y[index])).T)
        return node_name(site, points[int(away_m.argmin())])

    def why(self, subject: str) -> str:
        """Return what `swarm why` prints about a robot or an order now."""
        if subject in self.robots:
            return explain(self.picture(), subject).text
        if subject not in self.history:
            return f'order {subject} was not submitted yet'
        return explain_order(self.picture(), self.current(subject)).text

    def picture(self) -> Picture:
        """Return what `swarm why` would receive from the fleet."""
        now_s, leader = self.now_s, self.leader()
        waits, silent = ([], {}) if leader is None else self.replicas[leader].words()
        ages_s = {name: now_s - time_s for name, time_s in self._report_s.items()
                  if now_s - time_s <= _LISTENED_S and self.robots[name].report is not None
                  and any(self.network.is_open(name, host) for host in self.hosts)}
        safeties = {name: one for name, one in self._safeties.items() if name in ages_s}
        is_led = now_s - self._lease_s <= _LISTENED_S
        return Picture(
            self.site.name, _LISTENED_S,
            reports={name: self.robots[name].report for name in ages_s}, report_ages_s=ages_s,
            safeties={name: safety for name, (safety, _) in safeties.items()},
            safety_ages_s={name: now_s - time_s for name, (_, time_s) in safeties.items()},
            grants=self._grants, statuses=self.statuses, view=self._view,
            lease=self._lease if is_led else None, stops=tuple(self.known_stops.held(now_s)),
            lease_age_s=now_s - self._lease_s if is_led else 0.0,
            waits=waits_from_json(waits_to_json(waits)), silent_s=silent,
            alive=frozenset(self.replicas), voters=frozenset(self.hosts), site=self.world.site,
            lacks={name: by_key(self.robots[name].hardware.vehicle.conditions())
                   for name in self.bought if self.robots[name].agent is not None},
            all_obstacles=() if leader is None else self.replicas[leader].obstacles().reports,
            needs=None if leader is None else needs_from_json(
                needs_to_json(self.replicas[leader].needs())),
            doors={} if leader is None else self.replicas[leader].doors()[0])


def _took_effect(command: Command, leader: Replica) -> bool:
    """Return whether a new leader would reject an unanswered command because it is done."""
    state = leader.state
    if isinstance(command, Enrolment):
        return state.keeper.owner.get(command.node) == state.keeper.numbers[command.robot]
    if isinstance(command, GroupAct):
        return command.coordinator in ('', leader.config.node_id)
    return isinstance(command, Stranding) and not state.robots[command.robot].order_id
