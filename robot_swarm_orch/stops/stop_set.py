# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The emergency stops that one robot or coordinator keeps. A robot moves only while it has none.

A stop's id follows from its scope, source, reason and `seq`, or its publication time if it has no
`seq`. So all receivers agree on the id, and a stop that arrives twice counts once.

-   A release that names stops ends those, however late it comes, and even before they arrive.
-   A release that names none ends the stops that were received before it and not published after
    it. It counts once, only if its `seq` is above all others of its source, and never when it
    comes from a publisher's history.
-   Either kind ends only stops of its own scope: of the fleet, or of this robot.
-   A stop that is published again after its release is a new stop, as from a panel whose
    numbers start anew.

The set is bounded without letting a robot go. Of stops that differ only in their number, as from
a panel that publishes while its button is pressed, the highest `REPEATS_MAX` stand for all.
Beyond `STOPS_MAX`, further stops count as repeats of one stop from `OVERFLOW`.
"""

from dataclasses import dataclass, replace
from functools import lru_cache
from hashlib import blake2b
import json
from typing import Dict, Iterable, List, Optional, Tuple, TypeVar

from robot_swarm_orch.types import EmergencyStop

STOPS_MAX = 64
REPEATS_MAX = 4
OVERFLOW = 'many sources'
ID_PATTERN = '(fleet|robot)-[0-9a-f]{12}'

_SOURCE_MAX, _REASON_MAX = 64, 128
# A stop whose end was forgotten can come back from a robot that was off, and needs a new release.
_ENDED_MAX = 256
_SOURCES_MAX = 32


def stop_id(stop: EmergencyStop) -> str:
    """Return the id by which a release names a stop."""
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


def kind_of(stop: EmergencyStop) -> Tuple[bool, str, str]:
    """Return what repeats of a stop have in common."""
    return stop.is_fleet, stop.source, stop.reason


@dataclass(frozen=True)
class StopRecord:
    """
    A set of stops as it is stored; each member has its oldest item first.

    ended: (id, when its release was published [ns]; 0: unknown), also of repeats that later ones
    stand for. numbers: (is of the fleet, source, highest `seq`).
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
        self.stops = {stop_id(stop): stop for stop in record.stops}
        self._ended = dict(record.ended)
        self._numbers = {(is_fleet, source): seq for is_fleet, source, seq in record.numbers}

    def record(self) -> StopRecord:
        """Return the set as it is stored."""
        return StopRecord(tuple(self.stops.values()), tuple(self._ended.items()),
                          tuple((*sender, seq) for sender, seq in self._numbers.items()))

    def has_ended(self, name: str) -> bool:
        """Return whether the stop with an id was released, or merged into later repeats."""
        return name in self._ended

    def apply(self, act: EmergencyStop) -> bool:
        """Apply a stop or a release; return whether the set has changed."""
        if act.active:
            return self._add(act)
        if act.ends is not None:
            return self._end((name for name in act.ends if is_fleet_id(name) == act.is_fleet),
                             act.sent_ns)
        if act.is_replayed or not self._note_number(act):
            return False
        earlier = {name: stop for name, stop in self.stops.items()
                   if stop.is_fleet == act.is_fleet and not 0 < act.sent_ns < stop.sent_ns}
        self._end(earlier, act.sent_ns)
        return True

    def _add(self, act: EmergencyStop) -> bool:
        stop = EmergencyStop(act.source[:_SOURCE_MAX], act.seq, True, act.reason[:_REASON_MAX],
                             is_fleet=act.is_fleet, sent_ns=act.sent_ns)
        if act.sent_ns and not act.is_replayed:
            if self._is_from_restarted_source(stop):
                stop = replace(stop, seq=0)
        elif stop.seq and _id(stop.is_fleet, stop.source, stop.seq) in self._ended:
            return False
        if self._knows(stop):
            return False
        self._note_number(stop)
        if len(self.stops) >= STOPS_MAX:
            stop = replace(stop, source=OVERFLOW, seq=0, reason=f'more than {STOPS_MAX} stops')
            if self._knows(stop):
                return False
        self.stops[stop_id(stop)] = stop
        repeats = self._repeats_of(stop)
        if len(repeats) > REPEATS_MAX:
            self._end([stop_id(min(repeats, key=_number))],
                      max(other.sent_ns for other in repeats))
        return True

    def _is_from_restarted_source(self, stop: EmergencyStop) -> bool:
        """Return whether a stop was published after its number had ended, or had been passed."""
        name = stop_id(stop)
        if name in self._ended:
            return 0 < self._ended[name] < stop.sent_ns
        repeats = self._repeats_of(stop)
        return name not in self.stops and len(repeats) >= REPEATS_MAX and all(
            _number(stop) < _number(other) and other.sent_ns < stop.sent_ns for other in repeats)

    def _repeats_of(self, stop: EmergencyStop) -> List[EmergencyStop]:
        return [other for other in self.stops.values() if kind_of(other) == kind_of(stop)]

    def _knows(self, stop: EmergencyStop) -> bool:
        """Return whether a stop is in force or over; one without number or time is never over."""
        name = stop_id(stop)
        return name in self.stops or bool(_number(stop)) and name in self._ended

    def _end(self, names: Iterable[str], sent_ns: int) -> bool:
        new = [name for name in names if name in self.stops or name not in self._ended]
        for name in new:
            self.stops.pop(name, None)
            _remember(self._ended, name, sent_ns, _ENDED_MAX)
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
