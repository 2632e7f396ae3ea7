# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks the safety properties of Raft.

Votes are taken from the messages that are sent, and commits from the entries that are applied. A
restored cluster has a log of its own and may use a term again, so each rule starts anew with it.
"""

from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.raft import Entry, Role, Vote, VoteReply
from robot_swarm_orch.sim.checkers.log_checks import (
    CommitJudge, LeaderJudge, LossJudge, PrefixJudge, VoteJudge)
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.engine.checkers.fleet_checker import FleetChecker, Restore


class OneHistory(FleetChecker):
    """All coordinators commit the same entries, and one leader per term grants leases."""

    name = 'one_history'

    def __init__(self, fleet: FleetBase):
        """Start with an empty log."""
        super().__init__()
        self._start_cluster()

    def _start_cluster(self) -> None:
        self.leaders, self.entries = self.use(LeaderJudge()), self.use(PrefixJudge())

    def restored(self, restore: Restore) -> None:
        """Start anew."""
        self._start_cluster()

    def applying(self, coordinator: str, entry: Entry) -> None:
        """Compare the entry with that of the other coordinators."""
        self.entries.feed(coordinator, entry.index, entry.term, entry.data)

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Take a lease as a claim to lead."""
        if outputs.lease is not None:
            self.leaders.feed(outputs.lease.term, outputs.lease.leader_id)


class Elections(FleetChecker):
    """
    A coordinator votes once per term; a leader has all committed entries, and commits by the rule.

    `leaders` has the term and name of each leader, in the order of their elections.
    """

    name = 'elections'

    def __init__(self, fleet: FleetBase):
        """Start before the first election."""
        super().__init__()
        self._fleet, self._history = fleet, fleet.judges[OneHistory]
        self.leaders: List[Tuple[int, str]] = []
        self._completeness = self.use(LossJudge())
        self._start_cluster()

    def _start_cluster(self) -> None:
        self._votes, self._commits = self.use(VoteJudge()), self.use(CommitJudge())
        self._leading: Dict[str, Tuple[int, int]] = {}  # coordinator -> its term and process
        self._last_commit: Optional[Tuple[str, int, int]] = None

    def restored(self, restore: Restore) -> None:
        """Start anew."""
        self._start_cluster()

    def wiped(self, coordinator: str) -> None:
        """Forget the coordinator's term, as it has."""
        self._leading.pop(coordinator, None)

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Check votes; a request for votes is a vote for the candidate itself."""
        for message in outputs.messages:
            if type(message) is Vote:
                self._votes.feed(coordinator, message.term, coordinator)
            elif type(message) is VoteReply and message.granted:
                self._votes.feed(coordinator, message.term, message.to)

    def stepped(self) -> None:
        """Check each coordinator that considers itself the leader."""
        for name, replica in self._fleet.replicas.items():
            raft = replica.raft
            if raft.role is not Role.LEADER:
                continue
            if self._leading.get(name) != (raft.term, id(replica)):
                self._check_new_leader(name, replica)
            commit = name, raft.term, raft.commit_index
            if commit != self._last_commit:
                self._last_commit = commit
                self._commits.feed(*commit, raft.log.term_at(raft.commit_index))

    def _check_new_leader(self, name: str, replica: Replica) -> None:
        term, log = replica.raft.term, replica.raft.log
        self._leading[name] = term, id(replica)
        self.leaders.append((term, name))
        self._history.leaders.feed(term, name)
        self._completeness.feed(name, term, self._history.entries.log,
                                lambda index: -1 if index < log.base_index else log.term_at(index))
