# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The places of a group in arrays, so that a decision reads few of its thousands of names."""

from functools import cached_property
from typing import Dict, Iterator, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.site import Site

_FIRST = 64  # places that are sorted at first; one of them is nearly always chosen


class GroupIndex:
    """
    One row for each place, in the order of the group. Places are selected by boolean masks.

    has_racks: whether some share a node. is_slot, is_full: as of the last `follow`.
    """

    def __init__(self, site: Site, names: Sequence[str]):
        """Index some places of a site."""
        self._site, self.names = site, names
        self.rows = dict(zip(names, range(len(names))))
        places = list(map(site.places.__getitem__, names))
        self.nodes = np.array([place.node for place in places], dtype=int)
        self.has_racks = bool(np.bincount(self.nodes).max(initial=0) > 1)
        self._heights_m = np.array([place.height_m for place in places], dtype=float)
        self.is_slot, self.is_full = self.mask(), self.mask()
        self._stock: object = None
        self._changes = 0
        self._reached: Dict[Tuple[float, float], np.ndarray] = {}

    @cached_property
    def lane_rows(self) -> np.ndarray:
        """Return the position of each place among those of all deep lanes; -1 outside them."""
        found = np.full(len(self.names), -1)
        places = (place for lane in self._site.deep_lanes.values() for place in lane.places)
        for position, place in enumerate(places):
            if place in self.rows:
                found[self.rows[place]] = position
        return found

    def follow(self, ledger: Ledger) -> Sequence[str]:
        """Catch up with the stock; return the places where it may have changed."""
        noted = ledger.journal.since(self._changes)
        # A ledger replaces its mapping of the stock when its slots change.
        if noted is None or ledger.stock is not self._stock or not ledger.is_open:
            changed = self.names
            self.is_slot, self.is_full = (
                np.fromiter(map(part.__contains__, self.names), bool, len(self.names))
                for part in (ledger.slots, ledger.stock))
        else:
            changed = list(filter(self.rows.__contains__, noted))
            for slot in changed:
                self.is_full[self.rows[slot]] = slot in ledger.stock
        self._stock, self._changes = ledger.stock, ledger.journal.count
        return changed

    def mask(self, *names: Optional[str]) -> np.ndarray:
        """Select those of some places that are in the group."""
        found = np.zeros(len(self.names), dtype=bool)
        found[[self.rows[name] for name in names if name in self.rows]] = True
        return found

    def in_reach(self, robot: Optional[str], mask: np.ndarray) -> np.ndarray:
        """Narrow a selection to the heights that a robot reaches; None for any robot."""
        kind = self._site.kind_of_robot(robot) if robot and self._site.has_reach_limits else None
        if kind is None or kind.reach_m is None:
            return mask
        if kind.reach_m not in self._reached:
            low_m, high_m = kind.reach_m
            self._reached[kind.reach_m] = ~((self._heights_m < low_m) | (self._heights_m > high_m))
        return np.asarray(mask & self._reached[kind.reach_m])

    def each(self, mask: np.ndarray) -> Iterator[str]:
        """Yield the selected places."""
        return map(self.names.__getitem__, mask.nonzero()[0])

    def by_time(self, mask: np.ndarray, times_s: np.ndarray) -> Iterator[str]:
        """Yield the selected places, given the time of each, the soonest first."""
        rows = mask.nonzero()[0]
        limit_s = np.partition(times_s, _FIRST)[_FIRST] if len(rows) > _FIRST else np.inf
        for part in (times_s <= limit_s, times_s > limit_s):
            yield from map(self.names.__getitem__,
                           rows[part][times_s[part].argsort(kind='stable')])

    def sample_nodes(self, mask: np.ndarray, is_usable: np.ndarray, most: int) -> Tuple[int, ...]:
        """Return an even sample of the usable nodes that have a selected place."""
        is_selected = np.zeros(len(is_usable), dtype=bool)
        is_selected[self.nodes.compress(mask)] = True
        nodes = (is_selected & is_usable).nonzero()[0]
        return tuple(nodes[::1 + len(nodes) // (most + 1)].tolist())
