# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generated orders for a launched simulation, on any site and for any kinds of robots."""

from dataclasses import replace
import random
from typing import Optional, Sequence, Tuple

from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Order, OrderKind

_DRAWS_MAX = 200


class Workload:
    """
    Draws orders that at least one of the robots may carry out.

    They go from storage to stations, as in the demo. Failing that, they go between any two places
    for loads; failing that too, robots only drive to places.
    """

    def __init__(self, site: Site, robots: Sequence[str], seed: int, prefix: str):
        """Draw from a seed; `prefix` begins each id, and must differ from all earlier ones."""
        self.backlog = max(2, len(robots) // 4)
        self._site, self._prefix, self._made = site, prefix, 0
        self._barred = {site.barred_to(robot) for robot in robots}
        self._rng = random.Random(seed)
        self._stream = (OrderStream(site, seed, len(robots))
                        if site.storage and site.stations else None)

    def refill(self, waiting: int) -> Tuple[Order, ...]:
        """Return the orders to submit while `waiting` orders, anybody's, have no robot."""
        drawn = (self.next() for _ in range(self.backlog - waiting))
        return tuple(order for order in drawn if order is not None)

    def next(self) -> Optional[Order]:
        """Return the next order; None if the site has no place that the robots may visit."""
        for draw in (self._to_station, self._between_places, self._drive):
            for _ in range(_DRAWS_MAX):
                order = draw()
                if order is None:
                    break
                nodes = [self._site.places[name].node for name in (order.pick, order.drop) if name]
                if any(barred.isdisjoint(nodes) for barred in self._barred):
                    self._made += 1
                    name = f'{self._prefix}-{self._made}'
                    return replace(order, order_id=name, trace_id=name)
        return None

    def _to_station(self) -> Optional[Order]:
        return self._stream.next() if self._stream else None

    def _between_places(self) -> Optional[Order]:
        places = (*self._site.storage, *self._site.stations)
        if len(places) < 2:
            return None
        pick, drop = self._rng.sample(places, 2)
        return Order('', '', OrderKind.MOVE, pick, drop)

    def _drive(self) -> Optional[Order]:
        places = (*self._site.storage, *self._site.stations, *self._site.parking)
        return Order('', '', OrderKind.GO, '', self._rng.choice(places)) if places else None
