# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The emergency stops that one robot or coordinator keeps. A robot moves only while it has none.

A stop's id follows from its scope, source, reason and number, so all receivers agree on it. The
number is a `seq` that is too large for a counter (`unique_seq`), or else the publication time,
because a counter starts anew with its sender. The time is only a label: it need not be right.

-   Every message that comes directly from a publisher stops the robot. If its id was released or
    was received directly before, it gets the next free number. Only the copies of a stop with a
    unique `seq` are one stop, until that is released.
-   A stop from a relay or from a publisher's history counts unless its id was released. So does
    one with a unique `seq` that crossed a robot's link, if it was published before that release.
-   A release that names stops ends those, however late it comes.
-   A release that names none ends the stops that were received before it. It counts once, only if
    its `seq` is above all others of its source, and never when it comes from a publisher's
    history. Nothing in it shows which stops its sender knew of, so it spares those that may have
    overtaken it (`_may_follow`). No use of clocks ever ends a stop.
-   Either kind ends only stops of its own scope: of the fleet, or of this robot.

The set is bounded without letting a robot go. Of the messages of a panel that publishes while its
button is pressed, the last `REPEATS_MAX` stand for all. Beyond `STOPS_MAX`, further stops count as
repeats of one stop from `OVERFLOW`.
"""

from dataclasses import dataclass, replace
from functools import lru_cache
from hashlib import blake2b
import json
from random import Random
from typing import Dict, Iterable, Optional, Tuple, TypeVar

from robot_swarm_orch.types import EmergencyStop

STOPS_MAX = 64
REPEATS_MAX = 4
PROMPT_S = 1.0
OVERFLOW = 'many sources'
ID_PATTERN = '(fleet|robot)-[0-9a-f]{12}'

_SOURCE_MAX, _REASON_MAX = 64, 128
# A stop whose end was forgotten can come back from a robot that was off, and needs a new release.
_ENDED_MAX = 256
_SOURCES_MAX = 32
_UNIQUE_SEQ_MIN = 1 << 53
# Numbering moves a publication time by less than this [ns].
_LABEL_NS = 1_000_000


def unique_seq(unix_ns: int, rng: Random) -> int:
    """Return a `seq` for one stop. It grows with the clock, as robots of release 0.1 require."""
    return min(max(unix_ns, _UNIQUE_SEQ_MIN), 3 << 60) + rng.getrandbits(24)


def has_unique_seq(stop: EmergencyStop) -> bool:
    """Return whether all messages with the `seq` of a stop are copies of it."""
    return stop.seq >= _UNIQUE_SEQ_MIN


def published_s(stop: EmergencyStop) -> float:
    """Return the publication time by the publisher's clock [Unix time]; 0 if it is unknown."""
    return 1e-9 * stop.sent_ns if stop.sent_ns > _LABEL_NS else 0.0


def is_prompt(act: EmergencyStop) -> bool:
    """Return whether a message shows no sign of a delay, or of a wrong clock that hides one."""
    return not act.received_ns or abs(act.received_ns - act.sent_ns) <= 1e9 * PROMPT_S


def stop_id(stop: EmergencyStop) -> str:
    """Return the id by which a release names a stop."""
    return earlier_id(_numbered(stop))


def earlier_id(stop: EmergencyStop) -> str:
    """Return the id under which release eb45212d, which trusted every `seq`, keeps a stop."""
    return _id(stop.is_fleet, stop.source[:_SOURCE_MAX], _number(stop), stop.reason[:_REASON_MAX])


def stopped_by(stop: EmergencyStop) -> str:
    """Return who latched an emergency stop, and the reason given."""
    by = (stop.source or 'somebody')[:64]
    return f'{by} ({stop.reason[:120]})' if stop.reason else by


def is_fleet_id(name: str) -> bool:
    """Return whether an id is that of a stop of the whole fleet."""
    return name.startswith('fleet-')


@lru_cache(maxsize=1024)
def _id(is_fleet: bool, source: str, number: int, reason: Optional[str] = None) -> str:
    """Return an id; without a reason, that of a stop which a journal of format 1 had seen."""
    digest = blake2b(json.dumps([source, number, reason]).encode(), digest_size=6).hexdigest()
    return f'{"fleet" if is_fleet else "robot"}-{digest}'


def _number(stop: EmergencyStop) -> int:
    return stop.seq or stop.sent_ns


def _numbered(stop: EmergencyStop) -> EmergencyStop:
    """
    Return a stop with its counter folded into the microseconds of its publication time.

    Earlier releases derive the same id from the result, so they can relay and release it.
    """
    if not (stop.seq and stop.sent_ns) or has_unique_seq(stop):
        return stop
    return replace(stop, seq=0, sent_ns=stop.sent_ns + 1000 * (stop.seq - 1) % _LABEL_NS)


def kind_of(stop: EmergencyStop) -> Tuple[bool, str, str]:
    """Return what repeats of a stop have in common."""
    return stop.is_fleet, stop.source, stop.reason


@dataclass(frozen=True)
class StopRecord:
    """
    A set of stops as it is stored; each member has its oldest item first.

    ended: (id, the later publication time of stop and release [ns]; 0: unknown), also of repeats
    that later ones stand for. numbers: (is of the fleet, source, highest `seq`).
    """

    stops: Tuple[EmergencyStop, ...] = ()
    ended: Tuple[Tuple[str, int], ...] = ()
    numbers: Tuple[Tuple[bool, str, int], ...] = ()


@dataclass(frozen=True)
class Latch:
    """
    Who holds the robot by an emergency stop (empty: nobody), and its set of stops (`record`).

    Format 1 had `seen` in place of the set: for each source its name and the numbers of its last
    acts, the highest one at the end.
    """

    by: str = ''
    seen: Tuple[Tuple[str, Tuple[int, ...]], ...] = ()
    record: Optional[StopRecord] = None


class StopSet:
    """The stops in force by their ids (`stops`), and enough of the past to ignore old messages."""

    def __init__(self, record: StopRecord = StopRecord()):
        """Continue from a stored set."""
        self.stops = {stop_id(stop): _numbered(stop) for stop in record.stops}
        self._stored = set(self.stops)  # how these arrived is unknown
        self._direct: Dict[str, None] = {}  # stops in force that came directly, in that order
        self._ended = dict(record.ended)
        self._numbers = {(is_fleet, source): seq for is_fleet, source, seq in record.numbers}

    def record(self) -> StopRecord:
        """Return the set as it is stored."""
        return StopRecord(tuple(self.stops.values()), tuple(self._ended.items()),
                          tuple((*sender, seq) for sender, seq in self._numbers.items()))

    def has_ended(self, name: str) -> bool:
        """Return whether the stop with an id was released, or merged into later repeats."""
        return name in self._ended

    def forget(self, name: str) -> None:
        """Drop a stop, which counts again if it is received again."""
        self.stops.pop(name, None)
        self._direct.pop(name, None)
        self._stored.discard(name)

    def apply(self, act: EmergencyStop) -> bool:
        """Apply a stop or a release; return whether the set has changed."""
        if act.active:
            return self._add(act)
        if act.ends is not None:
            return self._end((name for name in act.ends if is_fleet_id(name) == act.is_fleet),
                             act.sent_ns)
        if act.is_replayed or not self._note_number(act):
            return False
        self._end([name for name, stop in self.stops.items()
                   if stop.is_fleet == act.is_fleet and not self._may_follow(name, act)],
                  act.sent_ns)
        return True

    def _may_follow(self, name: str, release: EmergencyStop) -> bool:
        """Return whether a stop may have been published after a release that names no stops."""
        stop = self.stops[name]
        is_own = bool(stop.source) and stop.source == release.source[:_SOURCE_MAX]
        if 0 < release.sent_ns < stop.sent_ns - is_own * _LABEL_NS:
            return True
        # The messages of one publisher arrive in their order, unless a relay overtakes them.
        return not (is_own and (name in self._direct or name in self._stored)
                    or is_prompt(release))

    def _add(self, act: EmergencyStop) -> bool:
        stop = _numbered(EmergencyStop(
            act.source[:_SOURCE_MAX], act.seq, True, act.reason[:_REASON_MAX],
            is_fleet=act.is_fleet, sent_ns=act.sent_ns))
        name = stop_id(stop)
        is_copy = act.may_be_late and has_unique_seq(stop) and (
            stop.sent_ns <= self._ended.get(name, -1))
        if is_copy or act.is_replayed and self._is_over(stop):
            if act.may_be_late and name in self._ended:  # its sender may repeat it for ever
                _remember(self._ended, name, self._ended[name], _ENDED_MAX)
            return False
        if not act.is_replayed:
            stop = self._renumbered(stop)
        is_highest = self._note_number(act)
        if stop_id(stop) not in self.stops and len(self.stops) >= STOPS_MAX:
            return self._add_overflow(stop, act.is_replayed)
        is_new = stop_id(stop) not in self.stops
        self.stops.setdefault(stop_id(stop), stop)
        is_merged = not act.is_replayed and self._merge_into(stop)
        return is_new or is_merged or is_highest

    def _renumbered(self, stop: EmergencyStop) -> EmergencyStop:
        """Return a stop that came directly, with an id that no release so far can have meant."""
        if has_unique_seq(stop) and stop_id(stop) not in self._ended:
            return stop
        while any(stop_id(stop) in used for used in (self._ended, self._direct, self._stored)):
            stop = replace(stop, seq=0, sent_ns=stop.sent_ns + (not stop.seq))
        return stop

    def _is_over(self, stop: EmergencyStop) -> bool:
        """Return whether a stop has ended, or a journal of format 1 has seen its `seq`."""
        return stop_id(stop) in self._ended or _id(
            stop.is_fleet, stop.source, stop.seq) in self._ended

    def _merge_into(self, stop: EmergencyStop) -> bool:
        """
        Let a stop that came directly stand for old repeats; return whether any has ended.

        Only the order of direct messages shows that a repeat is older. Its number must be lower
        too, so that two receivers never end each other's last repeats.
        """
        self._direct[stop_id(stop)] = None
        repeats = [name for name in self._direct if kind_of(self.stops[name]) == kind_of(stop)]
        return self._end([name for name in repeats[:-REPEATS_MAX]
                          if _number(self.stops[name]) < _number(stop)], stop.sent_ns)

    def _add_overflow(self, stop: EmergencyStop, is_replayed: bool) -> bool:
        """Add a stop beyond the limit; one that came directly gets the highest number."""
        stop = replace(stop, source=OVERFLOW, seq=0, reason=f'more than {STOPS_MAX} stops')
        numbers = [_number(one) for one in self.stops.values() if kind_of(one) == kind_of(stop)]
        if not is_replayed:
            stop = self._renumbered(replace(
                stop, sent_ns=max(stop.sent_ns, max(numbers, default=0) + 1)))
        elif stop_id(stop) in self.stops or stop_id(stop) in self._ended:
            return False
        self.stops[stop_id(stop)] = stop
        self._end([stop_id(replace(stop, sent_ns=number))
                   for number in sorted((*numbers, stop.sent_ns))[:-REPEATS_MAX]], stop.sent_ns)
        return True

    def _end(self, names: Iterable[str], sent_ns: int) -> bool:
        new = [name for name in names if name in self.stops or name not in self._ended]
        for name in new:
            began_ns = self.stops[name].sent_ns if name in self.stops else 0
            self.forget(name)
            _remember(self._ended, name, max(began_ns, sent_ns), _ENDED_MAX)
        return bool(new)

    def _note_number(self, act: EmergencyStop) -> bool:
        """Return whether an act has the highest `seq` of its source so far, and remember that."""
        sender = act.is_fleet, act.source[:_SOURCE_MAX]
        if act.seq <= self._numbers.get(sender, -1):
            return False
        _remember(self._numbers, sender, act.seq, _SOURCES_MAX)
        return True


_Key = TypeVar('_Key')
_Value = TypeVar('_Value')


def _remember(memory: Dict[_Key, _Value], key: _Key, value: _Value, most: int) -> None:
    """Put an item last in a bounded memory, which forgets its first."""
    memory.pop(key, None)
    memory[key] = value
    if len(memory) > most:
        del memory[next(iter(memory))]


def upgraded(by: str, seen: Iterable[Tuple[str, Tuple[int, ...]]]) -> StopRecord:
    """
    Return the set for a journal of format 1, which had one holder and the numbers it had seen.

    That format has no scope. Its stop becomes the robot's own, which no release of the fleet ends.
    """
    seen = [(source[:_SOURCE_MAX], numbers) for source, numbers in seen if numbers]
    acts = [(source, seq) for source, numbers in seen for seq in numbers if seq]
    if by:
        acts = acts[:-1]  # the newest one may be a fleet stop that is still in force
    return StopRecord(
        (EmergencyStop(by[:_SOURCE_MAX], 0, True, 'from before the upgrade'),) * bool(by),
        tuple((_id(is_fleet, source, seq), 0) for source, seq in acts
              for is_fleet in (False, True))[-_ENDED_MAX:],
        tuple((is_fleet, source, max(numbers)) for source, numbers in seen
              for is_fleet in (False, True))[-_SOURCES_MAX:])
