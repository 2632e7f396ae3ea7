# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Heartbeats that another thread may send while the leader's own is busy with one long step.

That thread never touches Raft. It repeats the heartbeats that the leader has left here, each with
the tick at which it leaves. To a follower that is a delayed message, which Raft allows, and its
answer proves contact from that tick on, as any other does. No lease is renewed this way.

Each attribute is written by one thread only, and replaced whole.
"""

from dataclasses import replace
from math import inf
from typing import List, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.raft import Append, Raft, Role

_LATE = 1.5
"""The leader's own heartbeat is late after so many intervals."""


class Moment(NamedTuple):
    """A Raft tick of a term, and when it began [s]."""

    term: int
    tick: int
    at_s: float


class _Left(NamedTuple):
    """What a leader has left at a moment, and when it has last sent heartbeats itself [s]."""

    moment: Moment
    heartbeats: Tuple[Append, ...]
    sent_s: float


def step_limit_s(config: CoordinatorConfig) -> float:
    """Return how long a step may take until the leader counts as hung; no robot seems lost yet."""
    return min(3.0 * config.lease_s, 0.5 * config.robot_silent_s)


class KeepAlive:
    """The heartbeats of one replica. `covered`: when the other thread has last sent them."""

    def __init__(self, config: CoordinatorConfig):
        """Begin with none."""
        self._config, self._limit_s = config, step_limit_s(config)
        self._left: Optional[_Left] = None
        self.covered: Optional[Moment] = None

    def follow(self, raft: Raft, tick_at_s: float) -> None:
        """In the replica's thread: leave the present heartbeats, or none unless it leads."""
        if raft.role is not Role.LEADER:
            self._left = None
        elif self._left is None or self._left.moment[:2] != (raft.term, raft.tick_count):
            heartbeats, age_ticks = raft.heartbeats()
            self._left = _Left(Moment(raft.term, raft.tick_count, tick_at_s), heartbeats,
                               tick_at_s - age_ticks * self._config.tick_s)

    def due_s(self, now_s: float) -> float:
        """Return when to call `take`; inf for a replica that does not lead, hangs or was away."""
        return self._due_s(now_s, self._left)

    def take(self, now_s: float) -> List[Append]:
        """Return the heartbeats that are due. Call it only while the leader is computing."""
        left = self._left
        if left is None or now_s < self._due_s(now_s, left):
            return []
        term, tick, at_s = left.moment
        ticks = max(0, int((now_s - at_s) / self._config.tick_s))
        self.covered = Moment(term, tick + ticks, at_s + ticks * self._config.tick_s)
        return [replace(one, sent_tick=tick + ticks) for one in left.heartbeats]

    def _due_s(self, now_s: float, left: Optional[_Left]) -> float:
        if left is None:
            return inf
        config, covered_s = self._config, self.covered.at_s if self.covered else -inf
        if (now_s - left.moment.at_s > self._limit_s
                or now_s - max(left.moment.at_s, covered_s) > config.election_max_s):
            return inf
        return max(left.sent_s + _LATE * config.heartbeat_s, covered_s + config.heartbeat_s)
