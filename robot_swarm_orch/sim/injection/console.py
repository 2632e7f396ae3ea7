# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sends operator commands to the leader of a simulated fleet, and counts the answers."""

from collections import Counter
from itertools import count
from math import inf
from typing import Callable, Dict, Generator, Optional, Tuple, TypeVar

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.error_codes import code_of, Refusal
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS, GroupAct, GroupVerb
from robot_swarm_orch.sim.engine.fleet import SimFleet

_T = TypeVar('_T')
Waiting = Generator[None, None, _T]
"""Something that a person does over time: it yields whenever simulated time has to pass."""

COMMANDS = tuple(sorted(
    {'Together', *(one.type.__name__ for one in DESCRIPTORS.values()
                   if one.type is not GroupAct and one.name != 'recover'),
     *(f'GroupAct.{verb.name}' for verb in GroupVerb)}))
"""The names of all operator commands but `recover`, which consists of others."""

_RETRY_S = 0.5


def name_of(command: object) -> str:
    """Return the name that a command has in COMMANDS."""
    if isinstance(command, GroupAct):
        return f'GroupAct.{command.verb.name}'
    return type(command).__name__


class Console:
    """What `swarm` is to an operator. `accepted` and `rejected` count commands by name."""

    def __init__(self, cluster: SimFleet):
        """Listen for answers."""
        self.accepted: Counter[str] = Counter()
        self.rejected: Counter[str] = Counter()
        self.last_rejection = ''
        self._cluster, self._ids = cluster, count(1)
        self._open: Dict[object, object] = {}   # request id -> command
        self._answers: Dict[object, bool] = {}  # request id -> whether it was accepted
        cluster.listeners.append(self._receive)

    def _receive(self, _: str, outputs: Outputs) -> None:
        for request_id, done, reason in outputs.answers:
            if request_id in self._open:
                self._answers[request_id] = done
                self.count(self._open.pop(request_id), done, reason)

    def count(self, command: object, done: bool, reason: str) -> None:
        """Count the answer to a command, unless it leaves the result open."""
        if done:
            self.accepted[name_of(command)] += 1
        elif code_of(reason) is not Refusal.UNDECIDED:
            self.rejected[name_of(command)] += 1
            self.last_rejection = f'{name_of(command)}: {reason}'

    def leader(self) -> Optional[Replica]:
        """Return the leader, None while there is none that responds."""
        cluster, name = self._cluster, self._cluster.leader()
        if name is None or cluster.hosts[name].is_stopped(cluster.now_s):
            return None
        return cluster.replicas[name]

    def send(self, command: object) -> Optional[str]:
        """Send a command once; return the id of the request, None without a leader."""
        leader, cluster = self.leader(), self._cluster
        if leader is None:
            return None
        request_id = f'operator {next(self._ids)}'
        self._open[request_id] = command
        leader.operate(cluster.hosts[leader.config.node_id].clock.at(cluster.now_s), command,
                       request_id)
        return request_id

    def wait(self, duration_s: float = inf,
             until: Callable[[], object] = lambda: False) -> Waiting[bool]:
        """Wait until a condition holds, but no longer than `duration_s`; return whether so."""
        end_s = self._cluster.now_s + duration_s
        while not until():
            if self._cluster.now_s >= end_s:
                return False
            yield
        return True

    def state(self) -> Waiting[FleetState]:
        """Wait for a leader, and return what it knows."""
        while (leader := self.leader()) is None:
            yield
        return leader.state

    def ask(self, command: object) -> Waiting[bool]:
        """
        Send a command once, and return whether it is known to be accepted.

        Without an answer it has taken effect either before the next leader begins, or never.
        """
        yield from self.state()
        leadership, request_id = self._leadership(), self.send(command)
        yield from self.wait(
            until=lambda: request_id in self._answers or self._leadership() != leadership)
        return self._answers.pop(request_id, False)

    def insist(self, command: object,
               is_done: Callable[[FleetState], object] = lambda state: False) -> Waiting[None]:
        """Repeat a command until it is accepted, or until the leader's state shows its result."""
        while not is_done((yield from self.state())) and not (yield from self.ask(command)):
            yield from self.wait(_RETRY_S)

    def _leadership(self) -> Optional[Tuple[str, int]]:
        name = self._cluster.leader()
        return None if name is None else (name, self._cluster.replicas[name].term)
