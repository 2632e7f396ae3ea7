# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Active alarms in the fleet state, with their sources.

While one stands no order gets on. Robots are told to go to refuges (`assignment/evacuation.py`)
and keep their orders and loads; where they were about to pick, drop or work, they go there again
afterwards (saga.Event.LEFT). Who only falls silent is no new alarm once a person has ended one in
spite of that: such a fire panel counts again when it was heard.
"""

from typing import Dict, Protocol, Tuple

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.types import CommandKind

MOST = 16
"""Alarms that are kept apart; there is one all the same when more sources raise it."""


class Alarms:
    """For reading: `standing` (events.AlarmRaised by its source) and `excused` (silent panels)."""

    def __init__(self, standing: Tuple[events.AlarmRaised, ...] = (),
                 excused: Tuple[str, ...] = (), since_ms: int = 0):
        """Start with what is given; since_ms: log time of the first that stands."""
        self.standing: Dict[str, events.AlarmRaised] = {one.source: one for one in standing}
        self.excused, self.since_ms = set(excused), since_ms

    def __bool__(self) -> bool:
        """Return whether there is an alarm."""
        return bool(self.standing)

    def in_words(self, ros_s: float) -> str:
        """Return what was raised, by whom or what, and when; ros_s: ROS time. '': no alarm."""
        return '; '.join(
            one.text + f' ({one.why})' * bool(one.why) + f', raised by {one.source or "unknown"}'
            + (f' {max(0.0, ros_s - one.raised_s) / 60.0:.0f} min ago' if one.raised_s else '')
            for one in self.standing.values())

    def to_plain(self) -> tuple:
        """Return all of it as plain values; () while there is nothing to tell."""
        if not (self.standing or self.excused):
            return ()
        return tuple(self.standing.values()), tuple(sorted(self.excused)), self.since_ms


class Fleet(BaseFleet, Protocol):
    """The fleet state with its alarms."""

    alarms: Alarms


def begin(state: Fleet, event: events.AlarmRaised, effects: Effects) -> str:
    """Apply an AlarmRaised; a source that raised one already is nothing new."""
    alarms = state.alarms
    if event.source in alarms.standing or len(alarms.standing) >= MOST:
        return ''
    if not alarms:
        alarms.since_ms = state.time_ms
    alarms.standing[event.source] = event
    _look_again(state, effects)
    return ''


def end(state: Fleet, event: events.AlarmEnded, effects: Effects) -> str:
    """Apply an AlarmEnded: robots leave their refuges as soon as there is something to do."""
    alarms = state.alarms
    if not alarms:
        return 'there is no alarm'
    lasted_ms = state.time_ms - alarms.since_ms
    alarms.standing.clear()
    alarms.excused = set(event.excused)
    for record in state.robots.values():
        if record.open is not None and record.open.kind == CommandKind.PARK:
            record.open = None  # superseded by whatever comes next
        record.parking = state.parking_for(state.live.get(record.order_id))
    for order_id in [name for name, order in state.live.items() if order.held_ms]:
        state.live[order_id].held_ms += lasted_ms  # nobody could make room meanwhile
    _look_again(state, effects)
    return ''


def hear(state: Fleet, event: events.PanelsHeard, effects: Effects) -> str:
    """Apply a PanelsHeard."""
    state.alarms.excused.difference_update(event.panels)
    return ''


def _look_again(state: Fleet, effects: Effects) -> None:
    """Look what each robot is to be told now; tell the world at once."""
    effects.ways = effects.alarm = True
    state.index_robots(state.robots)
