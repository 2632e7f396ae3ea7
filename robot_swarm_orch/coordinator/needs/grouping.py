# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Groups orders by cause, so that one cause is one row however many orders it holds up."""

from typing import Dict, Iterable, List, NamedTuple, Tuple

from robot_swarm_orch.coordinator.state.failures import Failure
from robot_swarm_orch.domain.needs import LISTED_MAX, OrderGroup, OTHERS

CAUSES_MAX = 20
"""Further causes of blocked orders share one row, and so do those of failed orders."""


class Entry(NamedTuple):
    """One order of a group; since_ms: log time, 0 if unknown. The rest is as in `OrderGroup`."""

    order_id: str
    key: str
    reason: str
    since_ms: int = 0
    place: str = ''
    robot: str = ''
    is_movable: bool = False
    is_direct: bool = True
    in_front: str = ''


class Grouping:
    """Collects entries, each in constant time."""

    def __init__(self) -> None:
        """Start with none."""
        self._tallies: Dict[str, _Tally] = {}
        self._causes = 0

    def add(self, entry: Entry) -> None:
        """Count an order. Those that wait for a robot join its row, so they are no further row."""
        key = entry.key
        if key not in self._tallies and entry.reason:
            self._causes += 1
            key = key if self._causes <= CAUSES_MAX else OTHERS
        if key not in self._tallies:
            self._tallies[key] = _Tally(entry)
        self._tallies[key].add(entry)

    def groups(self, now_ms: int) -> Tuple[OrderGroup, ...]:
        """Return the groups with a reason, and those of the first robots."""
        tallies = sorted(self._tallies.items(), key=lambda item: not item[1].first.reason)
        return tuple(tally.group(key, now_ms) for key, tally in tallies[:CAUSES_MAX + LISTED_MAX])


class _Tally:
    def __init__(self, first: Entry):
        self.first, self._count, self._since_ms, self._newest = first, 0, first.since_ms, ''
        self._listed: List[Entry] = []

    def add(self, entry: Entry) -> None:
        self._count += 1
        self._since_ms = min(self._since_ms or entry.since_ms, entry.since_ms or self._since_ms)
        if len(self._listed) < LISTED_MAX:
            self._listed.append(entry)
        if entry.key == self.first.key:
            self._newest = entry.order_id

    def group(self, key: str, now_ms: int) -> OrderGroup:
        listed = self._listed
        return OrderGroup(
            key, str(self.first.reason), _distinct(one.order_id for one in listed), self._count,
            max(0.0, round(0.001 * (now_ms - self._since_ms), 1)) if self._since_ms else 0.0,
            _distinct(one.place for one in listed), _distinct(one.robot for one in listed),
            _distinct(one.order_id for one in listed if one.is_movable), self._newest,
            _distinct(one.order_id for one in listed if one.is_direct), self.first.in_front)


def _distinct(names: Iterable[str]) -> Tuple[str, ...]:
    return tuple(dict.fromkeys(filter(None, names)))


def failed_orders(failures: Iterable[Failure]) -> Grouping:
    """Return the failed orders by cause."""
    grouping = Grouping()
    for one in failures:
        grouping.add(Entry(one.order_id, one.cause, one.reason or 'no reason was recorded',
                           one.time_ms, one.place, is_movable=one.can_retry))
    return grouping
