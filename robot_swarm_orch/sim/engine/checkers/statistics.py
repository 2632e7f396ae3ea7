# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Describes a run without checking it: a hash of all that happened, and the features in use."""

from hashlib import blake2b
from typing import Sequence

from robot_swarm_orch.sim.checkers.feature_counts import FeatureCounts
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import Commit, FleetChecker
from robot_swarm_orch.sim.world import Happening

_SAMPLE_STEPS = 10


class RunDigest(FleetChecker):
    """Hashes the log, the events of the world, and samples of the coordinators and bodies."""

    def __init__(self, fleet: FleetBase):
        """Start before the first step."""
        super().__init__()
        self._fleet, self._hash = fleet, blake2b(digest_size=16)

    @property
    def digest(self) -> str:
        """Return the hash so far; two runs with the same one did the same."""
        return self._hash.hexdigest()

    def committed(self, commit: Commit) -> None:
        """Add an entry."""
        entry = commit.entry
        self._hash.update(b'%d %d ' % (entry.index, entry.term) + entry.data)

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Add what has happened in the world."""
        for happening in happenings:
            self._hash.update(repr(happening).encode())

    def stepped(self) -> None:
        """Add a sample, if one is due."""
        fleet = self._fleet
        if fleet.steps % _SAMPLE_STEPS:
            return
        for name, replica in fleet.replicas.items():
            raft = replica.raft
            self._hash.update(
                f'{name} {raft.role} {raft.term} {raft.commit_index} {raft.last_index};'.encode())
        self._hash.update(fleet.world.x.tobytes() + fleet.world.y.tobytes()
                          + b'%d %d' % (fleet.network.sent, fleet.coordinator_network.sent))


class DispatchCounts(FleetChecker):
    """Counts the dispatch features that the log shows."""

    def __init__(self, fleet: FleetBase):
        """Start at zero."""
        super().__init__()
        self._chargers, self._features = fleet.site.chargers, FeatureCounts()
        self.counts = self._features.counts

    def committed(self, commit: Commit) -> None:
        """Count an entry's events."""
        self._features.feed(commit.accepted, self._chargers)
