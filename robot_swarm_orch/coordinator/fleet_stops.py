# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A coordinator's part in emergency stops: it keeps fleet stops, and relays them and their releases.

Every coordinator does so, beside the Raft log, because stopping must work without a quorum. While
the leader keeps a fleet stop, it renews leases only for robots that report one. So a robot that
starts during the stop cannot move before the relay has reached it.
"""

from dataclasses import replace
from math import inf
from typing import Callable, Dict, Optional, Sequence, Tuple

from robot_swarm_orch.domain.stops.relay import FRESH_S, PERIOD_S, relayed, StopState
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.domain.stops.stop_set import earlier_id, Latch, stop_id
from robot_swarm_orch.types import EmergencyStop, Lease

# The shortest time between two states [s].
_PAUSE_S = 0.05


class FleetStops:
    """The fleet stops of one coordinator; its caller writes `latch` to a journal."""

    def __init__(self, coordinator: str, kept: Optional[Latch],
                 enrolled: Callable[[], Sequence[str]]):
        """Continue from what the journal holds; `enrolled` returns the robots of the fleet."""
        self.latch = StopLatch(kept)
        self._coordinator, self._enrolled = coordinator, enrolled
        self._stopped: Dict[str, float] = {}  # robot -> when it last reported a fleet stop [s]
        self._stale: Dict[str, None] = {}     # released stops that somebody still keeps
        self._sent: Optional[Tuple[EmergencyStop, ...]] = None
        self._sent_s = -inf

    def receive(self, act: EmergencyStop) -> None:
        """Take in a stop or release of the fleet."""
        self.latch.hear(act)

    def receive_state(self, state: StopState, now_s: float) -> None:
        """Take in the stops of robots or of a coordinator."""
        if state.is_coordinator and state.holders == (self._coordinator,):
            return
        for act in relayed(state):
            self.latch.hear(act)
        stops = [stop for stop in state.stops if stop.is_fleet]
        self._stale.update((earlier_id(stop), None) for stop in stops
                           if self.latch.has_ended(stop_id(stop)))
        for robot in () if state.is_coordinator else state.holders:
            if stops:
                self._stopped[robot] = now_s
            else:
                self._stopped.pop(robot, None)

    def due(self, now_s: float) -> Optional[StopState]:
        """Return the state to publish now, if any; the first call always returns one."""
        stops, since_s = self.latch.stops, now_s - self._sent_s
        if not (since_s >= _PAUSE_S and (stops != self._sent or self._stale)
                or stops and since_s >= PERIOD_S):
            return None
        gone = [stop_id(stop) for stop in self._sent or () if stop not in stops]
        ended = tuple(dict.fromkeys((*gone, *self._stale)))
        self._sent, self._sent_s, self._stale = stops, now_s, {}
        return StopState((self._coordinator,), stops, True, ended,
                         tuple(self._enrolled()) if stops else ())

    def restrict(self, lease: Lease, now_s: float) -> Lease:
        """Return a lease without the robots that are not known to obey the fleet stop."""
        if not self.latch.stops:
            return lease
        since_s = now_s - FRESH_S
        return replace(lease, heard=tuple(
            pair for pair in lease.heard if self._stopped.get(pair[0], -inf) >= since_s))

    @property
    def trouble(self) -> str:
        """Return what an operator must know of the fleet stops, '' if nothing."""
        if self.latch.trouble:
            return (f'cannot store emergency stops: {self.latch.trouble}. Releases wait until '
                    'the disk is writable')
        return self.latch.by and (f'emergency stop of all robots by {self.latch.by}; when all is '
                                  'safe, release it with `swarm estop --release`')
