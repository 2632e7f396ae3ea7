# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that a state restored from a snapshot behaves like one that applied the whole log."""

from typing import Collection, Dict, Optional, Tuple

from robot_swarm_orch.coordinator.state.events import AuthorityChanged, Batch
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.sim.checkers.checker import Checker

# Most entries only move robots on. Copying the state costs more than the rest of the simulation
# of such an entry, so only some of them get a twin.
_TRAFFIC_EVERY = 16


class SnapshotChecker(Checker):
    """
    Applies the committed log to a reference state that is never restored.

    Before an entry, a twin is restored from the reference's snapshot. Both apply the entry, and
    must have the same effects and state. So must every replica, however it reached that entry.
    """

    def __init__(self, snapshot: Optional[bytes] = None) -> None:
        """Start with an empty log, or with the first snapshot of a restored cluster."""
        self._reference = FleetState() if snapshot is None else FleetState.restore(snapshot)
        self.rejected: Collection[int] = ()  # positions in the last entry, if it had a twin
        self._compared: Dict[str, FleetState] = {}

    def feed(self, index: int, batch: Optional[Batch]) -> None:
        """Check the next committed entry; None: one without events."""
        reference, self.rejected = self._reference, ()
        if batch is None:
            reference.skip(index)
            return
        if index % _TRAFFIC_EVERY and all(type(one) is AuthorityChanged for one in batch.events):
            reference.apply(index, batch)
            return
        twin = FleetState.restore(reference.snapshot())
        outcomes = [_outcome(state, state.apply(index, batch)) for state in (reference, twin)]
        self.rejected = outcomes[0][0].refused
        if outcomes[0] != outcomes[1]:
            kinds = ', '.join(sorted({type(event).__name__ for event in batch.events}))
            self.violations.append(f'entry {index} ({kinds}) has another result on a state that '
                                   'was restored from a snapshot')

    def compare(self, replica: str, state: FleetState, again: bool = False) -> None:
        """Check a replica's state if it has caught up: once after each restore, or `again`."""
        if state.index != self._reference.index or (
                self._compared.get(replica) is state and not again):
            return
        self._compared[replica] = state
        if state.digest() != self._reference.digest():
            self.violations.append(f'after entry {state.index}, the state of {replica} differs '
                                   'from one that applied the whole log')


def _outcome(state: FleetState, effects: Effects) -> Tuple[Effects, object, object]:
    return effects, state.due, state.digest()
