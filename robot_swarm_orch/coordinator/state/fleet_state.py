# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The fleet as the log tells it: authority, orders, robots and their open commands.

Every replica folds the same batches into the same state. `apply` checks each event against the
state as it is now, ignores (and counts) what no longer fits, and returns what changed, so that
whoever leads can tell the world. Nothing here looks at a clock; the log's own time comes with each
batch. Positions, batteries and the like are not in the log: the leader knows them from reports.
"""

from hashlib import blake2b
from itertools import islice
from typing import Iterable

from robot_swarm_orch.coordinator.state import (
    alarms, commands, destinations, earlier_rules, events, lost_period, order_acts, recalls,
    renaming, robot_events, saga, sequence_binding, site_versions)
from robot_swarm_orch.coordinator.state.alarms import Alarms
from robot_swarm_orch.coordinator.state.ended_orders import EndedOrders
from robot_swarm_orch.coordinator.state.failures import Failures, take_note
from robot_swarm_orch.coordinator.state.frozen import Frozen, LiveOrders
from robot_swarm_orch.coordinator.state.keeper import Keeper, NOBODY
from robot_swarm_orch.coordinator.state.ledger_opening import open_ledger
from robot_swarm_orch.coordinator.state.load_following import follow_moved_loads
from robot_swarm_orch.coordinator.state.load_moves import release_outdated_picks
from robot_swarm_orch.coordinator.state.order_book import OrderBook
from robot_swarm_orch.coordinator.state.order_dependencies import Dependencies, tell_followers
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.coordinator.state.records import Change, Effects
from robot_swarm_orch.coordinator.state.site_versions import Versions
from robot_swarm_orch.coordinator.state.slots import Slots
from robot_swarm_orch.domain.order_reasons import Bar
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.types import Counters
from robot_swarm_orch.util.codec import pack, unpack

DIGEST_EVERY = 256
"""Replicas compare their states after each entry whose index is a multiple of this."""

_DIGESTS_KEPT = 8
_DIGEST_WAITING = 1000
_VERSION = 10
_VERSION_WITHOUT_BINDING = 9
_VERSION_WITH_SENTENCES = 8
_VERSION_NOT_RESTORED = 7
_VERSION_WITHOUT_LEDGER, _VERSION_WITHOUT_HEIRS, _VERSION_WITHOUT_ALARMS = 6, 5, 4
_VERSION_OF_ONE_SITE, _VERSION_WITHOUT_TIES = 3, 2
_TAIL_PARTS = 6  # of `plain_tail`, at the most


class Diverged(InvariantError):
    """The state of this replica differs from that of the leader."""


class FleetState(OrderBook):
    """
    The replicated state machine; its orders are in `order_book.py`.

    For reading: `keeper`, `robots[name]`, `live[order_id]` (OrderRecord), `ended` (EndedOrders),
    `waiting` (ids of orders nobody carries out, in the order in which they came to wait),
    `engaged` (ids of the other live orders: seldom more than there are robots), `due`
    (robots to which a command is to be sent), `slots`, `pauses`, `alarms`, `ties`, `versions` (of
    the site), `done`, `failed`, `cancelled` (counts), `failures`, `index`, `time_ms`,
    `lost_period` (None unless the fleet was restored), `has_reason_codes` (`stored_reasons.py`),
    `binds_sequences` (`sequence_binding.py`).
    """

    def __init__(self):
        """Start empty: no site, no robots, no orders."""
        self.keeper = Keeper()
        self.robots = {}
        self.live = LiveOrders()
        self.ended = EndedOrders()
        self.waiting = {}
        self.engaged = set()
        self.due = set()
        self.slots = Slots()
        self.pauses = Pauses()
        self.alarms = Alarms()
        self.ties = Dependencies()
        self.versions = Versions()
        self.energy_hints = recalls.EnergyHints()
        self.failures = Failures()
        self.lost_period = None
        self.has_reason_codes = False
        self.binds_sequences = False
        self.done = 0
        self.failed = 0
        self.cancelled = 0
        self.index = 0
        self.time_ms = 0
        self.counters = Counters()
        self.digests = {}
        self._frozen = None

    # Applying the log

    def apply(self, index: int, batch: events.Batch) -> Effects:
        """Fold one committed entry; raise Diverged when replicas no longer agree."""
        self._follow(index)
        self.time_ms = max(self.time_ms, batch.time_ms)
        effects, robots = Effects(), set()
        if self._frozen is not None:
            self.live.before = self._frozen.keep
        self.ended.shorten()
        for position, event in enumerate(batch.events):
            told = len(effects.orders)
            why_not = _APPLY[type(event)](self, event, effects)
            if self.ledger.unchecked:
                release_outdated_picks(self, effects)
            if self.ledger.moved:
                follow_moved_loads(self, effects)
            if self.ties.ends:
                tell_followers(self, effects)
            if why_not:
                code = as_reason(why_not).code.name
                self.counters.refuse(f'{type(event).__name__}: {code}')
                effects.refused[position] = why_not
            robots.add(getattr(event, 'robot', ''))
            for order_id in dict.fromkeys(effects.orders[told:]):
                self._note_change(position, order_id, effects)
            if not why_not and type(event) is events.OrderCancelled:
                effects.notes[position] = self._what_follows(
                    event.order_id, frozenset(effects.orders[told:]))
            elif not why_not and type(event) is events.DestinationChanged:
                effects.notes[position] = destinations.note_on(self.order(event.order_id))
            elif not why_not and self.alarms and (note := alarms.note_on(self, event)):
                effects.notes[position] = note
        self.live.before = None
        for change in effects.changes:
            robots.add(change.robot)
        for order_id in self.slots.affected_orders():
            robots.add(self.live[order_id].robot)
        self.index_robots(robots)
        self._note_digest()
        return effects

    def _note_change(self, position, order_id, effects):
        order = self.order(order_id)
        if order.index == self.index:
            effects.changes.append(Change(
                position, order_id, int(saga.PUBLIC[order.state]), order.robot,
                self.reason_of(order)))

    def skip(self, index: int) -> None:
        """Pass an entry without facts (the one with which a leader opens its term)."""
        self._follow(index)
        self._note_digest()

    def _follow(self, index):
        if index != self.index + 1:
            raise InvariantError(f'entry {index} was applied after entry {self.index}')
        self.index = index

    def known_robots(self) -> list:
        """Return the names of all robots that are not retired, enrolled or not."""
        return [name for name, record in self.robots.items() if not record.is_retired]

    def is_idle(self, name: str) -> bool:
        """Return whether a robot could be given an order, as far as the log knows."""
        return self.why_not_idle(name) is None

    def why_not_idle(self, name: str):
        """Return what keeps a robot from any order, as far as the log knows (Bar), or None."""
        record = self.robots.get(name)
        if record is None or not self.keeper.enrolled[self.keeper.numbers[name]]:
            return Bar.NOT_ENROLLED
        if not self._is_up(name):
            return Bar.NEVER_CONNECTED
        if record.lost or record.order_id:
            return Bar.LOST if record.lost else Bar.BUSY
        if self.alarms.holds(name):
            return Bar.ALARM
        # What it still drives to is superseded; the work of a payload device is not.
        return (None if record.open is None or record.open.kind in commands.DRIVES
                else Bar.AT_DEVICE)

    def can_leave(self, name: str) -> bool:
        """Return whether a robot could drive to a refuge now, as far as the log knows."""
        record = self.robots[name]
        order = self.live.get(record.order_id)
        return (self._is_up(name) and not record.lost
                and (record.open is None or record.open.kind in commands.DRIVES)
                and (order is None or order.state not in saga.IN_DOUBT))

    def _is_up(self, name):
        """Return whether a robot is enrolled and has joined."""
        number = self.keeper.numbers[name]
        return self.keeper.enrolled[number] and self.keeper.boots[number] != NOBODY

    def index_robots(self, names: Iterable[str]) -> None:
        """
        Bring `due` up to date with some robots.

        `restore` calls this for all robots, and `apply` for those that an event names or whose
        order has changed. Only an event that concerns further robots has to call it.
        """
        for name in names:
            if name in self.robots and commands.due(self, name) is not None:
                self.due.add(name)
            else:
                self.due.discard(name)

    # Comparing and copying

    def _note_digest(self):
        if self.index % DIGEST_EVERY == 0:
            self.digests[self.index] = self.spot_digest()
            self.digests.pop(self.index - DIGEST_EVERY * _DIGESTS_KEPT, None)

    def digest(self) -> bytes:
        """Return 16 bytes over all state that still changes (ended orders only count)."""
        return blake2b(pack(self._plain()), digest_size=16).digest()

    def spot_digest(self) -> bytes:
        """
        Return 16 bytes over the same, but of the orders that wait only over some, in turn.

        Tens of thousands may wait, and neither consensus nor leases wait for a digest of them all.
        """
        count = len(self.waiting)
        begin = self.index // DIGEST_EVERY * _DIGEST_WAITING % max(1, count)
        some = tuple(islice(self.waiting, begin, begin + _DIGEST_WAITING))
        return blake2b(pack(self._plain((*self.busy(), *some))), digest_size=16).digest()

    def busy(self) -> list:
        """Return the ids of the live orders that do not wait, sorted."""
        return sorted(self.engaged)

    def _plain(self, orders=None):
        """Return the state as plain values; orders: ids of those to have in it, None: all."""
        return (*self.plain_head(),
                tuple(self.live[key] for key in (sorted(self.live) if orders is None else orders)),
                tuple(self.waiting), *self.plain_tail(),
                *(self.lost_period.summary() if self.lost_period else ()))

    def plain_head(self) -> tuple:
        """Return the plain values that come before the orders."""
        return (self.index, self.time_ms, self.done, self.failed, self.keeper.to_plain(),
                tuple((name, self.robots[name]) for name in sorted(self.robots)))

    def plain_tail(self) -> tuple:
        """Return the plain values that come behind the orders."""
        sites, ties = self.versions.to_plain(), self.ties.to_plain()
        more = (*(ties or ((),) * len(sites)), *sites)
        alarms = self.alarms.to_plain()
        if alarms:
            more += (None,) * (2 - len(more)) + (alarms,)
        return self.cancelled, self.slots.to_plain(), self.pauses.to_plain(), *more

    def snapshot_tail(self) -> tuple:
        """Return the same, followed by what snapshots contain but digests do not cover."""
        tail, hints = self.plain_tail(), self.energy_hints.to_plain()
        lost, failures = self.lost_period and self.lost_period.to_plain(), self.failures.to_plain()
        more = (hints, lost, failures) if failures else (hints, lost) if lost else (hints,)
        return (*tail, *(None,) * (_TAIL_PARTS - len(tail)), *more) if any(more) else tail

    @property
    def _version(self) -> int:
        """Return the format to write: the former one while nothing needs the new."""
        if self.binds_sequences:
            return _VERSION
        if self.has_reason_codes:
            return _VERSION_WITHOUT_BINDING
        if self.lost_period:
            return _VERSION_WITH_SENTENCES
        if self.ledger.is_open:
            return _VERSION_NOT_RESTORED
        if self.keeper.heirs:
            return _VERSION_WITHOUT_LEDGER
        if self.alarms.to_plain() or self.energy_hints.to_plain():
            return _VERSION_WITHOUT_HEIRS
        if self.versions.now is not None:
            return _VERSION_WITHOUT_ALARMS
        return _VERSION_OF_ONE_SITE if self.ties.are_used else _VERSION_WITHOUT_TIES

    def snapshot(self) -> bytes:
        """Return the whole state as canonical bytes."""
        return Frozen(self, self._version).whole()

    def brief(self) -> bytes:
        """Return the same without the orders that ended long ago, as the event log keeps it."""
        return Frozen(self, self._version, is_brief=True).whole()

    def freeze(self) -> Frozen:
        """
        Return the state as it is now, to be packed in slices while entries are applied.

        One at a time: call `thaw` when it is packed, or no longer wanted.
        """
        self._frozen = Frozen(self, self._version)
        return self._frozen

    def thaw(self) -> None:
        """Forget what was frozen: orders change without being kept for it."""
        self._frozen = None

    @classmethod
    def restore(cls, data: bytes) -> 'FleetState':
        """Return the state that `snapshot` wrote; raise InvariantError for a newer version."""
        # It may be of any size: a million ended orders take more than any message may.
        version, plain, ended, digests = unpack(data, len(data))
        if version == 1:  # all ended orders whole
            ended = (), ended
        elif version > _VERSION:
            raise InvariantError(f'the snapshot has version {version}, not {_VERSION}: it is from '
                                 'a newer release; install that release here too')
        state = cls()
        state.has_reason_codes = version > _VERSION_WITH_SENTENCES
        state.binds_sequences = version > _VERSION_WITHOUT_BINDING
        (state.index, state.time_ms, state.done, state.failed, keeper, robots, live,
         waiting) = plain[:8]
        state.keeper = Keeper.from_plain(keeper)
        records = dict(robots)
        state.robots = {name: records[name] for name in state.keeper.names}
        state.live = LiveOrders((order.order_id, order) for order in live)
        state.ended = EndedOrders.from_plain(ended)
        state.waiting = dict.fromkeys(waiting)  # their sequence does not follow from the orders
        state.digests = dict(digests)
        if len(plain) > 8:
            state.cancelled, slots, pauses, *more = plain[8:]
            ties, sites, raised, hints, lost, failures = (*more, *(None,) * 6)[:6]
            state.failures = Failures(failures or ())
            state.ties = Dependencies.from_plain(() if ties is None else (ties,))
            state.versions = Versions.from_plain(() if sites is None else (sites,))
            state.alarms = Alarms(*raised or ())
            state.energy_hints = recalls.EnergyHints.from_plain(hints or ())
            state.lost_period = lost and lost_period.LostPeriod.from_plain(lost)
            state.slots = Slots.from_plain(slots)
            state.pauses = Pauses(*pauses)
        for order in live:
            state.index_order(order)
        state.index_robots(state.robots)
        return state


def _compare(state, event, effects) -> str:
    """Apply a StateDigest."""
    own = state.digests.get(event.index)
    if own not in (None, event.digest) and not earlier_rules.accept_mismatch(state, effects):
        raise Diverged(
            f'after entry {event.index} the fleet state of this replica differs from that of '
            'the leader. Do not delete its files. Stop it, run `swarm coordinators repair '
            'DATA_DIR --from COPY` with its data_dir and a copy of the data_dir of a coordinator '
            'that does not report this, and start it again (docs/how_to/operate.md, "Diverged '
            'coordinators")')
    return ''


def _enable_reason_codes(state, event, effects) -> str:
    """Apply a ReasonCodesEnabled. Stored sentences stay until their orders get other reasons."""
    state.has_reason_codes = True
    return ''


_APPLY = {
    **robot_events.APPLY,
    **order_acts.APPLY,
    **lost_period.APPLY,
    events.CommandSent: commands.send,
    events.CommandAcked: commands.answer,
    events.DestinationChanged: destinations.change,
    events.StateDigest: _compare,
    events.ButtonPressed: lambda state, event, effects: '',
    events.OrderReleased: recalls.release,
    events.RobotDiverted: recalls.divert,
    events.EnergyMeasured: recalls.note_energy,
    events.DependenciesRepaired: earlier_rules.repair,
    events.LedgerOpened: open_ledger,
    events.ReasonCodesEnabled: _enable_reason_codes,
    events.SequenceBindingEnabled: sequence_binding.enable,
    events.AlarmRaised: alarms.begin,
    events.AlarmEnded: alarms.end,
    events.AlarmCovered: alarms.cover,
    events.PanelsHeard: alarms.hear,
    events.Noted: take_note,
    events.RobotsDrove: lambda state, event, effects: '',
    events.PlacesRenamed: renaming.rename,
    events.SiteProposed: site_versions.propose,
    events.SiteTold: site_versions.tell,
    events.SiteTaken: site_versions.take,
    events.SiteOpened: site_versions.open_up,
}
