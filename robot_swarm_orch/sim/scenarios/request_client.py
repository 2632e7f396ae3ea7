# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sends the requests of `parse_requests.py` to the leader, each once and without waiting."""

from dataclasses import fields, replace
from itertools import count
from typing import Any, Dict, Iterable, Set

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.events import Cleared, Enrolled
from robot_swarm_orch.domain.command_descriptor import Kind
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS, make_command, Recovery
from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.raft import Entry, Snapshot
from robot_swarm_orch.sim import by_hand
from robot_swarm_orch.sim.scenarios.event_log import EventLog
from robot_swarm_orch.sim.scenarios.fleet import OnAnswer, ScenarioFleet
from robot_swarm_orch.sim.scenarios.parse_requests import Ask, Request, Send, Submit
from robot_swarm_orch.sim.scenarios.queries import QUERIES, Sources
from robot_swarm_orch.site.node_names import read_ways

_OPERATOR = 'scenario'


class RequestClient:
    """A client of a fleet that has not started yet; `answers` has the latest of each query."""

    def __init__(self, fleet: ScenarioFleet):
        """Follow the log of a fleet, and what its coordinators send."""
        self.log = EventLog(fleet.site)
        self.answers: Dict[str, Any] = {}
        self._fleet, self._numbers = fleet, count()
        self._unanswered: Dict[object, OnAnswer] = {}  # by order id or request id
        self._cleared: Set[str] = set()
        fleet.judges.followers.append(self._committed)
        fleet.judges.restore_followers.append(self._restored)
        fleet.listeners.append(self._receive)

    def send(self, request: Request, on_answer: OnAnswer) -> None:
        """Send a request; the fleet must have a leader."""
        fleet = self._fleet
        leader = fleet.leading_replica()
        assert leader is not None
        if isinstance(request, Ask):
            self.answers[request.name] = QUERIES[request.name].answer(
                Sources(fleet, leader, self.log), request.question)
        elif isinstance(request, Submit):
            self._unanswered.update({order.order_id: on_answer for order in request.orders})
            fleet.send('submit_together' if len(request.orders) > 1 else 'submit_each',
                       request.orders)
        else:
            self._operate(request, leader, on_answer)

    def _operate(self, request: Send, leader: Replica, on_answer: OnAnswer) -> None:
        try:
            command = _command(request, leader)
        except ConfigError as error:
            on_answer(str(error))
            return
        number = next(self._numbers)
        self._unanswered['customer', number] = on_answer
        self._fleet.send('act', (number, _confirmed(command, leader)))

    def _receive(self, _: str, outputs: Outputs) -> None:
        for key, is_done, reason in (*outputs.answers, *(
                (one.order_id, one.state != OrderState.REFUSED, one.reason)
                for one in outputs.statuses)):
            if key in self._unanswered:
                self._unanswered.pop(key)('' if is_done else words_of(reason))

    def _restored(self, snapshot: Snapshot) -> None:
        self.log.restore(snapshot)
        self._cleared.update(self._fleet.robots)

    def _committed(self, entry: Entry) -> None:
        """Move robots as accepted commands say, so that no command leads to a collision."""
        fleet, keeper = self._fleet, self.log.state.keeper
        for event in self.log.apply(entry):
            if not isinstance(event, (Cleared, Enrolled)) or event.robot not in fleet.robots:
                continue
            is_own, was_cleared = event.operator_id == _OPERATOR, event.robot in self._cleared
            if isinstance(event, Enrolled):
                self._cleared.discard(event.robot)
                if is_own and was_cleared:
                    self._carry(event.robot, [event.node])
            else:
                self._cleared.add(event.robot)
                if is_own:
                    fleet.kill_robot(event.robot)
                    self._carry(event.robot, filter(keeper.blocked.__contains__, event.occupied))

    def _carry(self, robot: str, nodes: Iterable[int]) -> None:
        """Set a robot down on the first node that is in no door or lift, or else off the site."""
        world = self._fleet.world
        if vehicle := self._fleet.vehicles.by_name.get(robot):
            vehicle.robot.reboot()  # it is switched off first, however short the way is
        by_hand.take_away(world, robot)
        for node in nodes:
            if world.site.is_point(node) and world.site.successors[node] and not any(
                    node in device.nodes for device in world.site.devices):
                by_hand.set_down(world, robot, node)
                return


def _command(request: Send, leader: Replica) -> Any:
    """Return a command with nodes as numbers; raise ConfigError if the site lacks one now."""
    values = dict(request.values)
    for argument in DESCRIPTORS[request.name].arguments:
        name, kind = argument.name, argument.kind
        if name in values and kind in (Kind.NODES, Kind.LANES):
            values[name] = read_ways(values[name], leader.site)[kind is Kind.LANES]
        elif name in values and kind is Kind.NODE:
            values[name] = next(iter(read_ways([values[name]], leader.site)[0]), -1)
    return make_command(request.name, _OPERATOR, **values)


def _confirmed(command: Any, leader: Replica) -> Any:
    """Return a command; a recovery without a confirmation gets that of its preview."""
    if not isinstance(command, Recovery) or command.confirmation:
        return command
    asked = PlanRecovery(**{one.name: getattr(command, one.name) for one in fields(PlanRecovery)})
    return replace(command, confirmation=leader.plan_recovery(asked).confirmation)
