# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a restored fleet knows about the time between its backup and its restore.

Orders of that time are in no log, but may have been executed, and their clients send them again.
Two things keep them from running twice, and each covers what the other cannot:

- An unknown order that was created before the restore is rejected (`id_retention.py`). That needs
  the order's `created_s`, and a client whose clock is not far ahead.
- Robots report the orders in their journals. Such an id is rejected, and cancelled if it has been
  accepted again in the meantime. That needs the robot, and its journal.

What robots report stays an incident until an operator has checked it.
"""

from dataclasses import dataclass, field
import re
from typing import Dict, Iterator, Optional, Protocol, Set, Tuple

from robot_swarm_orch.coordinator.state import events, saga
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.work_history import DRIVES

_DERIVED = re.compile(r'(\.[pr][0-9]+)+$')


def submitted_id(order_id: str) -> str:
    """Return the id that a client gave to an order, or to that of which it is a part or rescue."""
    return _DERIVED.sub('', order_id)


@dataclass
class LostPeriod:
    """
    The last restore, and the work that robots have reported after any restore.

    backup_index, backup_s: the backup's last entry and its ROS time, 0 if unknown. group_id and
    command_seqs: the group that wrote it, and how far it had numbered each robot's commands.
    restored_ms: the log time at which the fleet went on. is_announced: the log has FleetRestored.
    work: by submitted id, then by (robot, order), the kind and outcome of the last command.
    unchecked: by robot, the orders that an operator has yet to check.
    """

    backup_index: int
    backup_s: float
    group_id: int
    command_seqs: Dict[str, int]
    restored_ms: int
    is_announced: bool = False
    work: Dict[str, Dict[Tuple[str, str], Tuple[int, int]]] = field(default_factory=dict)
    unchecked: Dict[str, Set[str]] = field(default_factory=dict)

    def step_of(self, robot: str, order_id: str) -> Optional[Tuple[int, int]]:
        """Return the kind and outcome that a robot has reported for an order, if any."""
        return self.work.get(submitted_id(order_id), {}).get((robot, order_id))

    def note(self, robot: str, order_id: str, kind: int, outcome: int) -> None:
        """Keep what a robot has reported."""
        self.work.setdefault(submitted_id(order_id), {})[robot, order_id] = kind, outcome

    def forget(self, before_ms: int) -> None:
        """Let the reported ids expire like those of orders that ended at the restore."""
        if before_ms > self.restored_ms and not self.unchecked:
            self.work.clear()

    def summary(self) -> tuple:
        """Return what digests cover."""
        return self.restored_ms, self.is_announced, len(self.work), tuple(sorted(self.unchecked))

    def to_plain(self) -> tuple:
        """Return it as plain values, the same for equal contents."""
        return (self.backup_index, self.backup_s, self.group_id,
                tuple(sorted(self.command_seqs.items())), self.restored_ms, self.is_announced,
                tuple(self._rows()))

    def _rows(self) -> Iterator[tuple]:
        for steps in self.work.values():
            for (robot, order_id), step in steps.items():
                yield robot, order_id, *step, order_id in self.unchecked.get(robot, ())

    @classmethod
    def from_plain(cls, plain: tuple) -> 'LostPeriod':
        """Return what `to_plain` described."""
        index, time_s, group_id, seqs, restored_ms, is_announced, rows = plain
        period = cls(index, time_s, group_id, dict(seqs), restored_ms, is_announced)
        for robot, order_id, kind, outcome, is_unchecked in rows:
            period.note(robot, order_id, kind, outcome)
            if is_unchecked:
                period.unchecked.setdefault(robot, set()).add(order_id)
        return period


class Fleet(BaseFleet, Protocol):
    """The fleet state, with the part that this module defines."""

    lost_period: Optional[LostPeriod]


def announce(state: Fleet, event: events.FleetRestored, effects: Effects) -> str:
    """Apply a FleetRestored."""
    if state.lost_period is None or state.lost_period.is_announced:
        return 'no restore is to be announced'
    state.lost_period.is_announced = True
    return ''


def note_work(state: Fleet, event: events.LostWorkReported, effects: Effects) -> str:
    """Apply a LostWorkReported."""
    period = state.lost_period
    if period is None:
        return 'the fleet was not restored'
    period.note(event.robot, event.order_id, event.kind, event.outcome)
    if event.kind not in DRIVES:  # a drive changes no stock
        period.unchecked.setdefault(event.robot, set()).add(event.order_id)
    cancel_repetition(state, submitted_id(event.order_id), effects)
    return ''


def cancel_repetition(state: Fleet, order_id: str, effects: Effects) -> None:
    """Cancel an order that was accepted after the restore, if a robot worked on it before."""
    period = state.lost_period
    if period is None or order_id not in period.work:
        return
    order = state.live.get(order_id)
    if (order is not None and order.placed_ms >= period.restored_ms and not order.is_cancelled
            and order.state not in saga.TOO_LATE):
        robot, _ = next(iter(period.work[order_id]))
        state.cancel(order, OrderReason.WORKED_ON_BEFORE(robot=robot), effects)


def settle_work(state: Fleet, event: events.LostWorkChecked, effects: Effects) -> str:
    """Apply a LostWorkChecked."""
    if state.lost_period is None or not state.lost_period.unchecked.pop(event.robot, None):
        return f'no work of {event.robot} is to be checked'
    return ''


APPLY = {events.FleetRestored: announce, events.LostWorkReported: note_work,
         events.LostWorkChecked: settle_work}
"""The function that applies each of these events."""
