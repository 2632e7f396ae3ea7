# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
When a robot docks and undocks, with retries, and what it remembers of that across a crash.

-   Each action is in the journal before the device is asked. After a restart it is cancelled and
    never requested again; the device's answer tells whether it had completed.
-   A robot that may be neither docked nor free undocks before it does anything else.
-   An interruption, such as an emergency stop, does not count as an attempt.
-   After the last attempt to undock the robot stays where it is until a person takes it over.
"""

from contextlib import suppress
from math import inf
from typing import Mapping, Optional

from robot_swarm_orch.edge.docking.maneuver import Maneuver
from robot_swarm_orch.edge.journal import Docking, DockState, Journal
from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.types import LoadReading, LoadStatus

ACTION_PREFIXES = ('docking-maneuver.', 'docking:')  # the second is in earlier journals
ACTION_PREFIX = ACTION_PREFIXES[0]
"""Begins the ID of each docking and undocking action."""

CLEAR_M = 0.3
"""If a dock is farther than this from its node, a robot at the node is surely undocked [m]."""

_PAUSE_S = 1.0  # between two actions, so that the base comes to rest [s]


class DockingSequence:
    """
    One robot's docking state.

    dock: where it is not free, else None. failure: why it has given up docking, '' if it has not.
    stuck: the same for undocking.
    """

    def __init__(self, journal: Journal, docks: Mapping[str, Dock], boot_id: int):
        """Continue from the journal."""
        self._journal, self._boot_id = journal, boot_id
        self.count = 0  # of maneuvers, which numbers their action ids
        record = journal.load().docking or Docking('', DockState.FREE)
        self.dock = None if record.state == DockState.FREE else docks.get(record.place)
        self.state = DockState.FREE if self.dock is None else record.state
        self.maneuver: Optional[Maneuver] = None
        self._resumed = record.action_id if self.dock is not None else ''
        self.failure = self.stuck = ''
        self._dock_failures = self._undock_failures = 0
        self._next_s = -inf

    def try_again(self) -> None:
        """Allow a new series of attempts to dock."""
        self.failure, self._dock_failures = '', 0

    def take_over(self, is_clear: bool) -> None:
        """Note that a person moves the robot; is_clear: it is no longer at the dock."""
        self.stuck, self._undock_failures = '', 0
        if self.dock is not None and self.maneuver is None and not self._resumed:
            with suppress(StorageError):
                self._enter(self.dock, DockState.FREE if is_clear else DockState.BETWEEN)

    def watch(self, now_s: float, reading: Optional[LoadReading], at_node: bool) -> None:
        """Follow the running action; at_node: the robot is at the place's node."""
        dock = self.dock
        if dock is None:
            return
        if self._resumed:
            self.maneuver = Maneuver(dock, self._resumed, self.state == DockState.DOCKING, now_s)
            self.maneuver.cancel(now_s)
            self._resumed = ''
        maneuver = self.maneuver
        if maneuver is None:
            return
        status = maneuver.result(now_s, reading)
        if status is not None:
            with suppress(StorageError):  # the next tick tries again
                self._end(dock, maneuver, status, at_node)
                self._next_s = now_s + _PAUSE_S
        elif maneuver.ignores_cancel(now_s):
            self.stuck = 'the device does not stop'

    def _end(self, dock: Dock, maneuver: Maneuver, status: LoadStatus, at_node: bool) -> None:
        if maneuver.docks and status == LoadStatus.DONE:
            state = DockState.DOCKED
        elif at_node and status != LoadStatus.IDLE and (
                maneuver.docks or status == LoadStatus.DONE or dock.distance_m > CLEAR_M):
            state = DockState.FREE
        else:
            state = DockState.BETWEEN
        self._enter(dock, state)
        self.maneuver, self.stuck = None, ''
        if state == DockState.DOCKED:
            self.try_again()
        elif maneuver.docks and maneuver.failure:
            self._dock_failures += 1
            if self._dock_failures >= dock.attempts:
                self.failure = maneuver.failure
        elif state == DockState.FREE:
            self._undock_failures = 0
        elif maneuver.failure or status == LoadStatus.DONE:
            self._undock_failures += 1
            if self._undock_failures >= dock.attempts:
                self.stuck = maneuver.failure or 'it did not return to its node'

    def advance(self, now_s: float, wanted: Optional[Dock], must_leave: bool) -> None:
        """Start the next action; call only while the robot may move."""
        if self.maneuver is not None or self.stuck or now_s < self._next_s:
            return
        if self.dock is None:
            if wanted is not None and not self.failure:
                self._start(now_s, wanted, DockState.DOCKING)
        elif must_leave or self.state != DockState.DOCKED:
            self._start(now_s, self.dock, DockState.UNDOCKING)

    def _start(self, now_s: float, dock: Dock, state: DockState) -> None:
        self.count += 1
        action_id = f'{ACTION_PREFIX}{self._boot_id:x}-{self.count}'
        with suppress(StorageError):  # nothing is requested that is not on disk
            self._enter(dock, state, action_id)
            self.maneuver = Maneuver(dock, action_id, state == DockState.DOCKING, now_s)

    def _enter(self, dock: Dock, state: DockState, action_id: str = '') -> None:
        if state != self.state:
            self._journal.write(Docking(dock.place, state, action_id))
        self.state, self.dock = state, None if state == DockState.FREE else dock
