# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot's stops, kept and repeated until a coordinator confirms them."""

from dataclasses import replace
from itertools import islice
from math import inf
from typing import Container, Dict, Optional, Tuple

from robot_swarm_orch.domain.standstills.records import Batch, Standstill

BATCH_MAX = 16
KEPT_MAX = 2000
REPEAT_S = 3.0


class Outbox:
    """The latest version of each unconfirmed stop. Beyond `KEPT_MAX` the oldest is dropped."""

    def __init__(self, robot: str, first_id: int):
        """Begin empty; first_id: a random number from which batches are numbered."""
        self.stops: Dict[int, Standstill] = {}
        self.repeats = 0  # of the batch that is under way
        self._robot, self._batch_id = robot, first_id
        self._sent: Tuple[Standstill, ...] = ()
        self._repeat_s = -inf

    def put(self, stop: Standstill) -> None:
        """Add a stop, or replace its earlier version."""
        self.stops[stop.stop_id] = stop
        if len(self.stops) > KEPT_MAX:
            del self.stops[next(iter(self.stops))]

    def shift(self, step_ms: int, stop_ids: Container[int]) -> None:
        """Follow a step of the robot's clock with the stops that this clock has stamped."""
        self._sent = ()
        self.stops.update({key: replace(stop, begin_ms=max(0, stop.begin_ms + step_ms))
                           for key, stop in self.stops.items() if key in stop_ids})

    def due(self, now_s: float, ros_ms: int) -> Optional[Batch]:
        """Return the batch to send now, if any; now_s: a steady clock."""
        if not self.stops or self._sent and now_s < self._repeat_s:
            return None
        if self._sent:
            self.repeats += 1
        else:
            self._sent = tuple(islice(self.stops.values(), BATCH_MAX))
            self._batch_id += 1
        self._repeat_s = now_s + REPEAT_S
        return Batch(self._robot, self._batch_id, ros_ms, self._sent)

    def confirm(self, batch_id: int) -> None:
        """Forget the stops of a batch, except those that have changed since it was sent."""
        if batch_id == self._batch_id:
            for stop in self._sent:
                if self.stops.get(stop.stop_id) is stop:
                    del self.stops[stop.stop_id]
            self._sent, self.repeats = (), 0
