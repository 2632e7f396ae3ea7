# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The base class of a fleet's checkers: when one applies, and the hooks that it may override."""

from dataclasses import dataclass
from typing import Any, Collection, List, Optional, Protocol, Sequence, Tuple, TypeVar

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.coordinator.state.events import Batch
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.edge.journal import Accepted
from robot_swarm_orch.edge.ports import Inputs, Outputs as RobotOutputs
from robot_swarm_orch.raft import Entry, Snapshot
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.world import Happening

NamedEvent = Tuple[str, Any]
"""An event of the log, with the name of its class."""

AcceptedCommand = Tuple[Accepted, Any]
"""A record that a robot has written to its journal, with the journal's state before it."""


class Rule(Protocol):
    """Anything that collects violations, usually a `sim/checkers/checker.py: Checker`."""

    @property
    def violations(self) -> List[str]:
        """Return what was found, in order."""


SomeRule = TypeVar('SomeRule', bound=Rule)


@dataclass
class Commit:
    """
    A log entry that has just been committed.

    rejected: the positions of the events that the state machine rejects. Only a run with the
    checker `snapshots` knows them, so that one comes before all that read `accepted`.
    """

    entry: Entry
    batch: Optional[Batch]
    events: Sequence[NamedEvent]
    rejected: Collection[int] = ()

    @property
    def accepted(self) -> Sequence[NamedEvent]:
        """Return the events without the operator commands that are known to be rejected."""
        if not self.rejected:
            return self.events
        return [(kind, event) for position, (kind, event) in enumerate(self.events)
                if position not in self.rejected or not hasattr(event, 'operator_id')]


@dataclass(frozen=True)
class Restore:
    """
    A new cluster that is about to start from a backup.

    state: that of `snapshot`, for reading. backup_s: when the last entry of the backup was
    committed; the new cluster knows nothing of what happened since.
    """

    snapshot: Snapshot
    state: FleetState
    backup_s: float


class FleetChecker:
    """
    Checks one aspect of a run. A subclass overrides the hooks that it needs, and gets only those.

    No checker derives from another. One that needs another's facts looks it up in `fleet.judges`,
    and comes after it in the list.
    """

    name = ''
    """Its name in a result; '' for one that only counts or measures."""

    has_checked = True
    """
    False until its subject first occurs, if that can happen at any time.

    An alarm or a door can come with any event, so their checkers watch every run.
    """

    def __init__(self) -> None:
        """Start without rules; a subclass takes the fleet, before its first step."""
        self.rules: List[Rule] = []

    @classmethod
    def applies(cls, fleet: Any) -> bool:
        """Return whether a fleet that has not started yet needs this checker."""
        return True

    def use(self, rule: SomeRule) -> SomeRule:
        """Count a rule's violations as this checker's, also after it is replaced; return it."""
        self.rules.append(rule)
        return rule

    def applying(self, coordinator: str, entry: Entry) -> None:
        """Take an entry that one coordinator is about to apply."""

    def committed(self, commit: Commit) -> None:
        """Take an entry once, before the first coordinator applies it."""

    def published(self, coordinator: str, outputs: Outputs) -> None:
        """Take what a coordinator sends."""

    def wiped(self, coordinator: str) -> None:
        """Take note that a coordinator has lost its disk."""

    def restored(self, restore: Restore) -> None:
        """Take note that all coordinators are replaced by a cluster from a backup."""

    def handled_commands(self, robot: SimRobot, inputs: Inputs, outputs: Optional[RobotOutputs],
                         accepted: Sequence[AcceptedCommand]) -> None:
        """Take a tick with commands, before `ticked`; no outputs: the process died in it."""

    def ticked(self, robot: SimRobot, inputs: Inputs, outputs: RobotOutputs) -> None:
        """Take a robot's tick, before its outputs are published."""

    def duplicate_ticked(self, robot: SimRobot, inputs: Inputs) -> None:
        """Take the tick of a second process with a robot's name, which is never admitted."""

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Look at the world, which has just moved."""

    def stepped(self) -> None:
        """Look at the fleet at the end of a step."""

    def finished(self) -> None:
        """Check what can be decided only at the end of a scenario."""
