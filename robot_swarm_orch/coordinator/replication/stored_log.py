# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a coordinator's store holds, and the fleet state that follows from it."""

from typing import NamedTuple, Optional, Sequence

from robot_swarm_orch.coordinator.state.fleet_state import Diverged, FleetState
from robot_swarm_orch.raft import CONFIG, Entry, HardState, Members, NORMAL, Snapshot
from robot_swarm_orch.raft.members import unpack_members
from robot_swarm_orch.util.codec import unpack


class StoredLog(NamedTuple):
    """The result of a store's `load`."""

    hard_state: HardState
    snapshot: Optional[Snapshot]
    entries: Sequence[Entry]

    @property
    def first_index(self) -> int:
        """Return the index that the snapshot covers, 0 without one."""
        return self.snapshot.index if self.snapshot else 0

    def term_at(self, index: int) -> Optional[int]:
        """Return the term of an entry behind the snapshot, None if it is not stored."""
        offset = index - self.first_index - 1
        return self.entries[offset].term if 0 <= offset < len(self.entries) else None

    def members(self) -> Members:
        """Return the newest configuration of the cluster; an empty log has no members."""
        return next((unpack_members(entry.data) for entry in reversed(self.entries)
                     if entry.kind == CONFIG),
                    self.snapshot.members if self.snapshot else Members((), ()))

    def replay(self, last_index: Optional[int] = None, compares: bool = True) -> FleetState:
        """
        Return the state after an entry, by default the last one, committed or not.

        Raises Diverged if it contradicts a digest in the log, unless `compares` is False.
        """
        state = FleetState.restore(self.snapshot.data) if self.snapshot else FleetState()
        count = None if last_index is None else last_index - self.first_index
        for entry in self.entries[:count]:
            if not compares:
                state.digests.clear()
            if entry.kind == NORMAL:
                state.apply(entry.index, unpack(entry.data))
            else:
                state.skip(entry.index)
        return state

    def has_diverged(self) -> bool:
        """Return whether a coordinator that starts with this would stop at a digest."""
        try:
            self.replay()
        except Diverged:
            return True
        return False
