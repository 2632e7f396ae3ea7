# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What using a storage place costs later, in seconds of driving that are worth spending to avoid it.

Every choice among storage places adds this to the time until its robot can use the place. The
costs of a whole group are computed at once, from arrays over all places of deep lanes.
"""

from functools import cached_property
from itertools import islice
from typing import Collection, Dict, NamedTuple, Optional

import numpy as np
from robot_swarm_orch.coordinator.assignment.availability import Availability
from robot_swarm_orch.coordinator.assignment.group_index import GroupIndex
from robot_swarm_orch.site import Site

WANTED_S = 1800.0       # a load or place behind it that a due order needs
WANTED_LATER_S = 300.0  # the same for an order that is not due yet
SEALED_S = 600.0        # an empty place behind it, which no robot can then reach
HOLE_S = 60.0           # a place that is sealed already, and stays so until the lane is emptied
OTHER_KIND_S = 120.0    # a load of another type behind it
BURIED_S = 15.0         # a load behind it in a LIFO lane, if neither has a type
NEW_LANE_S = 30.0       # an empty lane, if loads of one type, or of a FIFO lane, could share one
LOW_S = 20.0            # a place that a robot type with less reach can use ...
LAST_LOW_S = 600.0      # ... plus this, divided by the free places that are left to that type

_ORDERS_READ = 2000  # the oldest named loads and places; it bounds the work in a large backlog
_NO_KIND = -1


class Drop(NamedTuple):
    """
    A load that is to be set down, and the order that carries it already, if any.

    chosen: places that other loads get in this decision. is_optional: the load can stay where it
    is, so a place that seals another one, or buries a wanted load, is no choice at all.
    """

    load_id: str
    order_id: Optional[str] = None
    chosen: Collection[str] = ()
    is_optional: bool = False


class _Lanes:
    """One row for each place of a deep lane; a lane has the rows from `start` to before `end`."""

    def __init__(self, site: Site):
        lanes = list(site.deep_lanes.values())
        depths = np.array([len(lane.places) for lane in lanes], dtype=int)
        self.index = GroupIndex(site, [place for lane in lanes for place in lane.places])
        self.end = np.repeat(depths.cumsum(), depths)
        self.start = self.end - np.repeat(depths, depths)
        self.is_fifo = np.repeat([lane.is_fifo for lane in lanes], depths)
        self.kinds = np.full(len(self.end), _NO_KIND)  # of the load at each place


class PlaceCosts:
    """Answers by the state as it is now, for the places of an index that a mask selects."""

    def __init__(self, view: Availability):
        """Build the arrays only when a choice needs them."""
        self._view, self._site, self._state = view, view.site, view.state
        self._kinds = {kind.name: number for number, kind in enumerate(view.site.load_kinds)}
        self._wanted_at, self._wanted_s = (-1, 0.0), np.zeros(0)

    def of_drops(self, index: GroupIndex, mask: np.ndarray, drop: Drop) -> np.ndarray:
        """Return the later cost of setting a load down at each place; inf behind a load."""
        costs_s = self._low_places_s(index, mask)
        if self._site.deep_lanes:
            rows = index.lane_rows.compress(mask)
            if (in_lane := rows >= 0).any():
                costs_s[in_lane] += self._lane_drops_s(rows[in_lane], drop)
        return costs_s

    def of_picks(self, index: GroupIndex, mask: np.ndarray) -> np.ndarray:
        """Return the same for picks; it is negative where a pick clears a lane that is needed."""
        costs_s = np.zeros(np.count_nonzero(mask))
        if self._site.deep_lanes:
            rows = index.lane_rows.compress(mask)
            if (in_lane := rows >= 0).any():
                costs_s[in_lane] = self._lane_picks_s(rows[in_lane])
        return costs_s

    def _low_places_s(self, index: GroupIndex, mask: np.ndarray) -> np.ndarray:
        costs_s = np.zeros(np.count_nonzero(mask))
        robots = self._state.robots if self._site.has_reach_limits else {}
        types = {self._view.kind(name): name for name in robots if not robots[name].is_retired}
        for robot in types.values():
            low = index.in_reach(robot, index.is_slot)
            if np.count_nonzero(low) < np.count_nonzero(index.is_slot):
                left = int(np.count_nonzero(low & ~index.is_full))
                costs_s += (LOW_S + LAST_LOW_S / max(1, left)) * low.compress(mask)
        return costs_s

    def _lane_drops_s(self, rows: np.ndarray, drop: Drop) -> np.ndarray:
        lanes = self._followed_lanes()
        start, behind, end = lanes.start[rows], rows + 1, lanes.end[rows]
        is_full, is_fifo, wanted_s = lanes.index.is_full, lanes.is_fifo[rows], self._wanted()
        is_taken, kinds = is_full | lanes.index.mask(*drop.chosen), lanes.kinds.copy()
        for order in self._view.running():
            row = lanes.index.rows.get(order.refuge or order.place('drop'))
            if row is not None and order.order_id != drop.order_id and not is_full[row]:
                is_taken[row], kinds[row] = True, self._kind(order.load_of_leg)
        if drop.is_optional:  # its order will name the place, and wait for deeper drops
            is_taken |= wanted_s == WANTED_S
        loads = np.append(is_full.nonzero()[0], len(is_full))
        next_load = np.minimum(loads[loads.searchsorted(behind)], end)
        taken = _sums(is_taken)
        sealed = next_load - behind - (taken[next_load] - taken[behind])
        holes = end - next_load - (taken[end] - taken[next_load])
        buried = taken[end] - taken[behind]
        kind = self._kind(drop.load_id)
        other_kind = _between(is_taken & (kinds != kind), behind, end) if self._kinds else 0
        is_cut_off = np.where(is_full, ~lanes.is_fifo, ~(is_taken & drop.is_optional))
        cut_off_s = _between(wanted_s * is_cut_off, behind, end)
        costs_s = (
            cut_off_s + SEALED_S * sealed + HOLE_S * holes + OTHER_KIND_S * other_kind
            + BURIED_S * (buried - other_kind) * (~is_fifo & (kind == _NO_KIND))
            + NEW_LANE_S * (buried == 0) * (is_fifo | (kind != _NO_KIND)))
        is_barred = loads[loads.searchsorted(start)] < rows
        if drop.is_optional:
            is_barred |= (sealed > 0) | (cut_off_s > 0) | (taken[rows] > taken[start])
        return np.where(is_barred, np.inf, costs_s)

    def _lane_picks_s(self, rows: np.ndarray) -> np.ndarray:
        lanes = self._followed_lanes()
        start, behind, end = lanes.start[rows], rows + 1, lanes.end[rows]
        loads, wanted_s = _sums(lanes.index.is_full), self._wanted()
        in_front, further_in = loads[rows] - loads[start], loads[end] - loads[behind]
        gain_s = (HOLE_S * (end - behind - further_in)
                  + _between(wanted_s, start, end) - wanted_s[rows])
        is_buried = np.where(lanes.is_fifo[rows], further_in, in_front) > 0
        return np.where(is_buried, np.inf, -gain_s)

    @cached_property
    def _lanes(self) -> _Lanes:
        return _Lanes(self._site)

    def _followed_lanes(self) -> _Lanes:
        lanes, stock = self._lanes, self._state.ledger.stock
        changed = lanes.index.follow(self._state.ledger)
        for place in changed if self._kinds else ():
            lanes.kinds[lanes.index.rows[place]] = self._kind(stock.get(place))
        return lanes

    def _kind(self, load_id: Optional[str]) -> int:
        kind = self._site.kind_of_load(load_id) if load_id else None
        return _NO_KIND if kind is None else self._kinds[kind.name]

    def _wanted(self) -> np.ndarray:
        """Return for each row what it costs to cut open orders off from that place or its load."""
        state, rows = self._state, self._lanes.index.rows
        if self._wanted_at == (state.index, self._view.now_s):
            return self._wanted_s
        ledger = state.ledger
        needs = [(ledger.place_of(load), orders)
                 for load, orders in islice(ledger.named_by.items(), _ORDERS_READ)]
        needs += islice(state.slots.planned_picks.items(), _ORDERS_READ)
        needs += (need for need in islice(state.slots.planned_drops.items(), _ORDERS_READ)
                  if need[0] not in ledger.stock)
        needs += ((pick, orders) for order in self._view.running()
                  if (orders := state.slots.picks_at(pick := order.place('pick'))))
        costs_s: Dict[int, float] = {}
        for place, orders in needs:
            if place is not None and (row := rows.get(place)) is not None:
                is_due = any(self._view.graph.is_due(state.live[one]) for one in orders)
                costs_s[row] = WANTED_S if is_due else costs_s.get(row, WANTED_LATER_S)
        self._wanted_at, self._wanted_s = (state.index, self._view.now_s), np.zeros(len(rows))
        self._wanted_s[list(costs_s)] = list(costs_s.values())
        return self._wanted_s


def _sums(values: np.ndarray) -> np.ndarray:
    """Return the sum of the values before each row, and of all."""
    return np.concatenate(([0], values.cumsum()))


def _between(values: np.ndarray, first: np.ndarray, end: np.ndarray) -> np.ndarray:
    """Return the sums of the values from each first row to before its end."""
    sums = _sums(values)
    return np.asarray(sums[end] - sums[first])
