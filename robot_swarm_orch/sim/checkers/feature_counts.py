# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts the dispatch features in the committed log, to show what a run has exercised."""

from typing import Any, Collection, Iterable, Set, Tuple

from robot_swarm_orch.domain.order_reasons import OrderReason

FEATURES = {
    'places_chosen': 'places chosen from groups', 'confirmations': 'confirmations',
    'wait_timeouts': 'confirmations timed out', 'button_orders': 'orders by call buttons',
    'look_aheads': 'orders planned for busy robots', 'top_ups': 'idle robots sent to charge',
    'plugin_starts': 'orders allocated by a plugin'}
_WAIT_ENDS = {'WaitConfirmed': 'confirmations', 'WaitTimedOut': 'wait_timeouts'}


class FeatureCounts:
    """`counts` has the keys of FEATURES."""

    def __init__(self) -> None:
        """Start at zero."""
        self.counts = dict.fromkeys(FEATURES, 0)
        self._ended: Set[Tuple[str, int]] = set()  # a confirmation may be repeated

    def feed(self, events: Iterable[Tuple[str, Any]], chargers: Collection[str]) -> None:
        """Add the events of one entry, each with the name of its class."""
        counts = self.counts
        for kind, event in events:
            if kind in _WAIT_ENDS:
                counts[_WAIT_ENDS[kind]] += (event.order_id, event.wait) not in self._ended
                self._ended.add((event.order_id, event.wait))
            elif kind == 'PlaceChosen':
                counts['places_chosen'] += 1
            elif kind == 'TaskAssigned':
                why = OrderReason.read(event.why)
                counts['look_aheads'] += why.part(OrderReason.PLANNED) is not None
                counts['plugin_starts'] += why.code is OrderReason.BY_PLUGIN
            elif kind == 'CommandSent':
                counts['top_ups'] += not event.order_id and event.place in chargers
            else:
                counts['button_orders'] += getattr(event, 'client', '').startswith('button ')
