# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A new group from a backup of an old one's log, with every robot fenced.

A backup is old: robots moved, orders were carried out and handed in since. So nothing of it may be
acted on. The new log starts with one snapshot, made alike for each founder, in which

- each robot is cleared: it owns nothing, and a person has to enrol it where it stands now. Terms,
  incarnations and command numbers begin far above all that the old group can have given since, so
  no word of the old group counts for anybody any more;
- no order waits: those that no robot had touched have FAILED, with a reason that says so, since
  they may have been done after the backup. An order whose load was picked is in doubt until a
  person settles it. Ended orders keep answering for their ids;
- an order in doubt is cancelled if it has further legs, since those may have been done too;
- the lost period is on record (`state/lost_period.py`), and the indices skip those that the lost
  entries can have had (`domain/restore_points.py`).
"""

from dataclasses import dataclass, replace
import hashlib
from typing import Optional, Tuple

from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import Diverged
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.lost_period import LostPeriod
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.restore_points import next_restore_point
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.raft import FOUNDED, HardState, Members, NORMAL, Snapshot
from robot_swarm_orch.types import first_seq
from robot_swarm_orch.util.codec import unpack

# Far more than a group can have used between a backup and its end, and far below what fits.
_TERMS = 1 << 20
_COMMANDS = 1 << 20
_INCARNATIONS = 1 << 16
WHY_FAILED = OrderReason.RESTORED()


@dataclass(frozen=True)
class Restored:
    """A founder's first memory, and what a person should know of it."""

    hard_state: HardState
    snapshot: Snapshot
    robots: Tuple[str, ...]
    given_up: Tuple[str, ...]
    in_doubt: Tuple[str, ...]
    has_diverged: bool = False
    backup_index: int = 0
    backup_s: float = 0.0
    schedules: Tuple[str, ...] = ()  # those of `given_up` that were to repeat


def restored(hard_state, snapshot, entries, voters, label: str = '') -> Restored:
    """
    Return what each of `voters` starts with, from what a backup holds (`store.load()`).

    Entries at the end that may not have been committed count too: better an order that nobody was
    promised than a promised one forgotten. Raises ConfigError for a backup without a fleet.
    `label` tells two restores of one backup apart.
    """
    log, has_diverged = StoredLog(hard_state, snapshot, entries), False
    try:
        state = log.replay()
    except Diverged:  # nothing of a backup is acted on, so it still serves as the last resort
        state, has_diverged = log.replay(compares=False), True
    term = entries[-1].term if entries else snapshot.term if snapshot else 0
    if not state.keeper.site_hash:
        raise ConfigError('the backup contains no fleet: its log is empty. Take a copy of a '
                          "coordinator's whole data_dir")
    period = state.lost_period = _lost_period(state, log)
    schedules = tuple(order_id for order_id in state.waiting if state.live[order_id].repeat)
    given_up = _fence(state, next_restore_point(state.index, label))
    return Restored(
        HardState(max(term, hard_state.term) + _TERMS, None, state.index),
        Snapshot(state.index, term, state.snapshot(), Members(tuple(voters), ())),
        tuple(sorted(state.known_robots())), given_up,
        tuple(sorted(order_id for order_id in state.live)), has_diverged,
        period.backup_index, period.backup_s, schedules)


def as_new_group(log: StoredLog, label: str) -> Restored:
    """
    Return the same for the log's own voters, with a group ID that follows from its input.

    The cluster_id can therefore stay. A survivor of the old group, or a server that was restored
    from another backup, has another group ID, and Raft never mixes their logs. `label`
    tells two restores of one backup apart, which would repeat command numbers in one group.
    """
    old = log.members()
    result = restored(*log, old.voters, label)
    digest = hashlib.sha256(repr((label, old.group_id, old.voters, result.snapshot.term)).encode())
    digest.update(result.snapshot.data)
    members = Members(old.voters, (), FOUNDED | int(digest.hexdigest()[:15], 16))
    return replace(result, snapshot=replace(result.snapshot, members=members))


def _lost_period(state, log: StoredLog) -> LostPeriod:
    """Return the record of this restore. It reads no clock: all founders must get the same."""
    stamps = (unpack(entry.data).ros_time_ms for entry in reversed(log.entries)
              if entry.kind == NORMAL)
    period = LostPeriod(
        backup_index=state.index, backup_s=0.001 * next(filter(None, stamps), 0),
        group_id=log.members().group_id, restored_ms=state.time_ms,
        command_seqs={name: record.command_seq for name, record in state.robots.items()})
    earlier: Optional[LostPeriod] = state.lost_period
    return replace(period, work=earlier.work, unchecked=earlier.unchecked) if earlier else period


def _fence(state, point: int) -> Tuple[str, ...]:
    """Clear all robots and give up what waits, as the entry `point`; return the ids given up."""
    names = tuple(state.keeper.names)
    state.index = point - 1
    state.apply(point, events.Batch(
        state.time_ms, tuple(events.Cleared(name, (), 'restore') for name in names)))
    keeper = state.keeper
    keeper.blocked.clear()  # what people have shut stays shut
    for number, name in enumerate(names):
        keeper.incarnations[number] += _INCARNATIONS
        keeper.last_seq[number] = first_seq(keeper.incarnations[number])
        state.robots[name].command_seq += _COMMANDS
    state.digests.clear()
    given_up = state.give_up_waiting(WHY_FAILED)
    for order in list(state.live.values()):
        if order.robot and order.leg + 1 < leg_count(order):
            state.cancel(order, WHY_FAILED, Effects())
    return given_up
