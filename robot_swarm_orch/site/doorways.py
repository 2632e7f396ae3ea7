# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Doors and lifts on the roadmap, and the passages through them.

A door or gate has a doorway, whose nodes are all free when it is open. A lift has a cabin, and a
node for it on each level; all levels are drawn beside each other in one plane. The nodes of a
cabin are one place: whoever locks one of them locks them all, so one robot is in it at most. From
each to each leads a *ride*, a way like a street, on which the cabin moves and the robot stands.
"""

from dataclasses import dataclass
from functools import cached_property
from typing import Dict, FrozenSet, Iterable, Iterator, List, Sequence, Tuple

from robot_swarm_orch.types import OPEN
from robot_swarm_orch.util.graphs import adjacency, breadth_first

Way = Tuple[int, int]


@dataclass(frozen=True)
class Device:
    """
    A door, gate or lift: robots pass its nodes while it is open there, and never end there.

    opens_s: how long it takes to open, before that was measured. excludes: names of devices that
    are never open while this one is: the other doors of an airlock. levels: of a lift, (level,
    node) for each place where its cabin stops, in their order. rides_s: from one to the next.
    """

    name: str
    nodes: FrozenSet[int]
    kind: str = 'door'
    opens_s: float = 0.0
    excludes: Tuple[str, ...] = ()
    levels: Tuple[Tuple[str, int], ...] = ()
    rides_s: float = 0.0

    @property
    def is_lift(self) -> bool:
        """Return whether robots ride in it."""
        return bool(self.levels)

    @property
    def slowest_s(self) -> float:
        """Return how long it takes at most from when it is asked until it is open [s]."""
        return self.opens_s + max(0, len(self.levels) - 1) * self.rides_s

    @property
    def cabin(self) -> FrozenSet[int]:
        """Return the nodes of a lift; a door has no cabin."""
        return self.nodes if self.levels else frozenset()

    @cached_property
    def openings(self) -> Dict[str, FrozenSet[int]]:
        """Return which nodes are free while it is open: `open`, or at a level by its name."""
        return {level: frozenset((node,)) for level, node in self.levels} or {OPEN: self.nodes}


def passages_of(successors: Sequence[Iterable[int]], guarded: FrozenSet[int]
                ) -> Dict[Tuple[int, int], Tuple[int, ...]]:
    """Return the shortest ways through doorways: (from, to) -> the nodes behind `from`."""
    return {(start, way[-1]): way for start, entrances in _entrances(successors, guarded)
            for way in _passages_from(successors, guarded, start, entrances)}


def all_passages_of(successors: Sequence[Iterable[int]], guarded: FrozenSet[int]
                    ) -> Dict[Tuple[int, int], Tuple[Tuple[int, ...], ...]]:
    """Return `passages_of` with the alternatives: one for each entrance, the shortest first."""
    found: Dict[Tuple[int, int], List[Tuple[int, ...]]] = {}
    for start, entrances in _entrances(successors, guarded):
        for entrance in entrances:
            for way in _passages_from(successors, guarded, start, (entrance,)):
                found.setdefault((start, way[-1]), []).append(way)
    return {ends: tuple(sorted(ways, key=len)) for ends, ways in found.items()}


def _entrances(successors: Sequence[Iterable[int]], guarded: FrozenSet[int]
               ) -> Iterator[Tuple[int, List[int]]]:
    """Yield each node in front of doorways, with the doorway nodes that its lanes lead to."""
    for start, after in enumerate(successors) if guarded else ():
        if start not in guarded and not guarded.isdisjoint(after):
            yield start, [node for node in after if node in guarded]


def _passages_from(successors: Sequence[Iterable[int]], guarded: FrozenSet[int], start: int,
                   entrances: Iterable[int]) -> Iterator[Tuple[int, ...]]:
    """Yield the shortest path through any of the entrances to each node behind them."""
    ways: List[Tuple[int, ...]] = [(node,) for node in entrances]
    seen = {start}
    for way in ways:  # it grows
        for node in successors[way[-1]]:
            if node not in seen:
                seen.add(node)
                if node in guarded:
                    ways.append((*way, node))
                else:
                    yield (*way, node)


def rides_of(devices: Iterable[Device]) -> Dict[Way, float]:
    """Return the rides of all lifts -> how long each takes, until the cabin is open again [s]."""
    return {(a, b): device.opens_s + abs(i - j) * device.rides_s
            for device in devices for i, (_, a) in enumerate(device.levels)
            for j, (_, b) in enumerate(device.levels) if i != j}


def with_cabins(locks: List[Tuple[int, ...]], devices: Iterable[Device]) -> List[Tuple[int, ...]]:
    """Return the lock sets of streets; those with a node of a cabin have all of them."""
    cabins = [device.nodes for device in devices if device.is_lift]
    return [tuple(sorted(frozenset(lock).union(
        *(cabin for cabin in cabins if not cabin.isdisjoint(lock))))) for lock in locks
            ] if cabins else locks


def levels_of(successors: Sequence[Iterable[int]], devices: Iterable[Device]) -> Dict[int, str]:
    """
    Return the level that each node lies on: that of the cabins which it hangs together with.

    {} without lifts. A node that hangs together with two levels gets the first; that is refused.
    """
    rides = rides_of(devices)
    near = adjacency(((a, b) for a, after in enumerate(successors) for b in after
                      if (a, b) not in rides), both_ways=True)
    result: Dict[int, str] = {}
    for level, stop in (pair for device in devices for pair in device.levels):
        if stop not in result:
            result.update(dict.fromkeys(breadth_first([stop], near.__getitem__), level))
    return result


def in_cabin_m(pose_error_m: float) -> float:
    """Return how far off a cabin's center a robot is still clear of the door, on a site [m]."""
    return max(0.3, pose_error_m)
