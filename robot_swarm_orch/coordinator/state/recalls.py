# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Applies the events that take a robot off its order or its drive, and keeps energy hints."""

from dataclasses import dataclass, field
from typing import Dict, Protocol, Tuple

from robot_swarm_orch.coordinator.state import commands, events, saga
from robot_swarm_orch.coordinator.state.alarms import Fleet
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.coordinator.state.saga import Event
from robot_swarm_orch.coordinator.state.sequence_binding import unbind_if_out_of_reach


@dataclass
class EnergyHints:
    """
    The latest `events.EnergyMeasured`, as a starting point for the next leader.

    Snapshots contain them. Digests do not: no event depends on them, and the snapshots of earlier
    releases lack them.
    """

    consumption: Dict[str, Tuple[float, float, float, bool]] = field(default_factory=dict)
    failed_chargers: Tuple[str, ...] = ()

    def to_plain(self) -> tuple:
        """Return them as plain values, the same for equal hints; () if there are none."""
        plain = tuple(sorted(self.consumption.items())), self.failed_chargers
        return plain if any(plain) else ()

    @classmethod
    def from_plain(cls, plain: tuple) -> 'EnergyHints':
        """Return what `to_plain` described."""
        return cls(dict(plain[0]), plain[1]) if plain else cls()


class _Fleet(Fleet, Protocol):
    """The fleet state with its energy hints."""

    energy_hints: EnergyHints


def release(state: _Fleet, event: events.OrderReleased, effects: Effects) -> str:
    """Apply an OrderReleased."""
    order = state.live.get(event.order_id)
    if (order is None or order.robot != event.robot
            or Event.RELEASED not in saga.TRANSITIONS[saga.State(order.state)]):
        return 'the order can no longer be taken from this robot'
    state.move(order, Event.RELEASED, effects, event.reason)
    unbind_if_out_of_reach(order, event.reason)
    return ''


def divert(state: _Fleet, event: events.RobotDiverted, effects: Effects) -> str:
    """Apply a RobotDiverted."""
    record = state.robots.get(event.robot)
    if record is None or state.alarms.holds(event.robot) or not state.can_leave(event.robot):
        return 'the robot cannot leave now'
    if record.order_id and not commands.is_loaded(state, event.robot):
        return 'the robot has an order whose load it does not carry'
    if not event.place and not commands.is_diverted(state, event.robot):
        return 'the robot is not diverted'
    if event.place and commands.is_kept(state, event):
        return 'another robot is going there'
    record.open, record.parking = None, event.place
    order = state.live.get(record.order_id)
    if order is not None and Event.LEFT in saga.TRANSITIONS[saga.State(order.state)]:
        state.move(order, Event.LEFT, effects, event.reason)
    elif order is not None:
        order.reason = event.reason
        state.touch(order, effects)
    return ''


def note_energy(state: _Fleet, event: events.EnergyMeasured, effects: Effects) -> str:
    """Apply an EnergyMeasured."""
    state.energy_hints.consumption.update((row[0], row[1:]) for row in event.robots)
    state.energy_hints.failed_chargers = event.failed_chargers
    return ''
