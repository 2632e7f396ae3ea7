# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulates the emergency stop topics, including the coordinators' part, in virtual time."""

from dataclasses import replace
from typing import Callable, Dict, Iterable, List, Optional, Sequence

from robot_swarm_orch.coordinator.fleet_stops import FleetStops
from robot_swarm_orch.domain.stops.relay import relayed, StopAnnouncer, StopState
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.sim.network import Network
from robot_swarm_orch.types import EmergencyStop, Lease

KINDS = frozenset(('fleet_stop', 'stop_state'))
"""The kinds of message that `StopTopics.deliver` takes; a robot's are of the kind `stops`."""


def unix_ns(now_s: float) -> int:
    """Return the time of publication at a virtual time; never 0, which would mean unknown."""
    return round(1e9 * now_s) + 1


class StopTopics:
    """Sends stops, releases and stop states over a simulated network."""

    def __init__(self, network: Network, robots: Sequence[str]):
        """Connect some robots; coordinators come with `start`."""
        self.coordinators: Dict[str, FleetStops] = {}  # those that run
        self._network, self._robots = network, robots
        self._journals: Dict[str, MemoryJournal] = {}
        self._announcers: Dict[str, StopAnnouncer] = {}
        self._latched: Dict[str, StopState] = {}
        self._clients: List[Callable[[StopState], None]] = []

    def subscribe(self, client: Callable[[StopState], None]) -> None:
        """Show a client the coordinators' latched states, and every state from now on."""
        self._clients.append(client)
        for state in self._latched.values():
            client(state)

    def publish(self, now_s: float, act: EmergencyStop, robot: str = '',
                receivers: Optional[Iterable[str]] = None) -> EmergencyStop:
        """
        Publish to one robot or the fleet (''); return the message that receivers get.

        receivers: only these were discovered.
        """
        act = replace(act, is_fleet=not robot, sent_ns=act.sent_ns or unix_ns(now_s))
        for name in (robot,) if robot else receivers or (*self._robots, *self.coordinators):
            kind = 'stops' if name in self._robots else 'fleet_stop'
            self._network.send(now_s, 'operator', name, (kind, act), True)
        return act

    def start(self, coordinator: str) -> None:
        """Start a coordinator on what its journal holds."""
        journal = self._journals.setdefault(coordinator, MemoryJournal())
        self.coordinators[coordinator] = FleetStops(coordinator, journal.load().latch,
                                                    lambda: self._robots)

    def kill(self, coordinator: str) -> None:
        """End a coordinator; its journal survives."""
        self.coordinators.pop(coordinator, None)
        self._latched.pop(coordinator, None)

    def deliver(self, coordinator: str, steady_s: float, item: object) -> None:
        """Hand a message to a coordinator, if that runs."""
        stops = self.coordinators.get(coordinator)
        if stops is not None and isinstance(item, StopState):
            stops.receive_state(item, steady_s)
        elif stops is not None and isinstance(item, EmergencyStop):
            stops.receive(item)

    def tick_coordinator(self, now_s: float, steady_s: float, name: str) -> None:
        """Let a coordinator write and publish."""
        stops = self.coordinators[name]
        stops.latch.keep(self._journals[name], steady_s)
        state = stops.due(steady_s)
        if state is not None:
            self._latched[name] = state
            self._broadcast(now_s, name, state)

    def restrict(self, coordinator: str, lease: Lease, steady_s: float) -> Lease:
        """Return a lease as its coordinator publishes it."""
        stops = self.coordinators.get(coordinator)
        return lease if stops is None else stops.restrict(lease, steady_s)

    def tick_robot(self, now_s: float, name: str, latch: StopLatch) -> None:
        """Let a robot publish its stops."""
        if latch.stops:
            self._announcers.setdefault(name, StopAnnouncer())
        if name in self._announcers:
            for state in self._announcers[name].due(
                    now_s, {name: latch.stops} if latch.stops else {}):
                self._broadcast(now_s, name, state)

    def show(self, state: StopState) -> None:
        """Give a state to the clients."""
        for client in self._clients:
            client(state)

    def _broadcast(self, now_s: float, sender: str, state: StopState) -> None:
        state = replace(state, sent_ns=unix_ns(now_s))
        self.show(state)
        if state.is_coordinator and not (state.stops or state.ended):
            return  # it changes nothing, and would use up the network's random numbers
        acts, send = relayed(state), self._network.send
        for name in self._robots:
            for act in acts if name != sender else ():
                send(now_s, sender, name, ('stops', act), state.is_coordinator)
        for name in self.coordinators:
            if name != sender:
                send(now_s, sender, name, ('stop_state', state), state.is_coordinator)
