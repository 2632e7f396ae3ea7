# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The stream of orders that a fleet is measured with: closed loop, so there is always work.

New orders come whenever fewer than `backlog` wait for a robot. Each goes from a storage place to a
packing station, both drawn evenly from a seed. So the rate of finished orders says what the fleet
can do, and the same seed hands the same orders to the ghost bound and to the real fleet. Where the
number of orders matters and not the way, `trip_m` draws the station from those nearby, and deals
the storage places out: each has its turn before any has the next one.

An order takes a minute or two, most of it on the way. Who watches a fleet that starts sees some
end sooner if the first ones are short: `short_trips` finds them.
"""

from collections import deque
from math import hypot
import random
from typing import Container, Dict, Optional, Sequence, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.types import Order, OrderKind
from robot_swarm_orch.util.graphs import breadth_first, path_to


class OrderStream:
    """An endless, seeded list of orders `o000001`, `o000002`, ..."""

    def __init__(self, site, seed: int, robots: int, backlog: int = 0, trip_m: float = 0.0,
                 first: Sequence[Tuple[str, str]] = ()):
        """
        Draw from the places of a site; the backlog is max(10, robots // 4) unless given.

        trip_m: longest way from pick to drop, as the crow flies [m]; 0: any. Storage places
        without a station so near get no orders; SiteError if there is no other. first: (pick,
        drop) of the first orders, before any is drawn.
        """
        if not site.storage or not site.stations:
            raise SiteError(f'site {site.name} needs storage places and stations for orders')
        self.backlog = backlog or max(10, robots // 4)
        self.made, self._first = 0, deque(first)
        self._stations = (_stations_near(site, trip_m) if trip_m
                          else dict.fromkeys(site.storage, site.stations))
        self._storage = tuple(pick for pick in site.storage if self._stations[pick])
        if not self._storage:
            raise SiteError(f'site {site.name} has no station within {trip_m:g} m of a storage '
                            'place: allow longer trips')
        self.is_local, self._turns = trip_m > 0.0, []
        self._rng = random.Random(seed)

    def next(self) -> Order:
        """Return the next order."""
        self.made += 1
        name = f'o{self.made:06d}'
        if self._first:
            pick, drop = self._first.popleft()
        else:
            pick = self._dealt() if self.is_local else self._rng.choice(self._storage)
            drop = self._rng.choice(self._stations[pick])
        return Order(order_id=name, trace_id=name, kind=OrderKind.MOVE, pick=pick, drop=drop)

    def _dealt(self) -> str:
        """Return the storage place whose turn it is."""
        if not self._turns:
            self._turns = list(self._storage)
            self._rng.shuffle(self._turns)
        return self._turns.pop()

    def refill(self, waiting: int) -> tuple:
        """Return the orders to hand in while `waiting` ones have no robot yet."""
        return tuple(self.next() for _ in range(self.backlog - waiting))


def short_trips(site, robots: int) -> Tuple[Tuple[str, str], ...]:
    """
    Return (pick, drop) of orders that robots can carry out soon from where they start.

    Each takes a load from the storage place that a robot reaches first to the next one behind it,
    and no place appears twice. The quickest comes first.
    """
    trips, by_type = [], {}
    for robot, start in site.place_robots(robots):
        if (kind := site.kind_of_robot(robot)) not in by_type:
            by_type[kind] = {site.places[name].node: name for name in site.storage
                             if site.can_reach(robot, name)}
        storage = by_type[kind]
        pick, there = _first_reached(site, start, storage)
        drop, beyond = _first_reached(site, pick, storage)
        if drop is not None:
            trips.append((there + beyond, storage[pick], storage[drop]))
    found, taken = [], set()
    for _, *places in sorted(trips):
        if taken.isdisjoint(places):
            taken.update(places)
            found.append(tuple(places))
    return tuple(found)


def _first_reached(site, start: Optional[int],
                   wanted: Container[int]) -> Tuple[Optional[int], int]:
    """Return the first wanted node on the ways from another, and how many edges away it is."""
    parents: Dict[int, int] = {}
    for node in breadth_first(() if start is None else (start,), site.successors.__getitem__,
                              parents):
        if node in wanted and node != start:
            return node, len(path_to(node, parents)) - 1
    return None, 0


def _stations_near(site, trip_m: float) -> dict:
    """Return the stations at most `trip_m` from each storage place."""
    stations = [(name, *site.xy[site.places[name].node]) for name in site.stations]
    near = {}
    for pick in site.storage:
        x, y = site.xy[site.places[pick].node]
        near[pick] = tuple(name for name, there_x, there_y in stations
                           if hypot(there_x - x, there_y - y) <= trip_m)
    return near
