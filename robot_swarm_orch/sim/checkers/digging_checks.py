# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that a fleet moves loads unasked only where the site allows it, and only as needed."""

from collections import Counter
from typing import Callable, Dict, Mapping, Set

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.dig_orders import cause_of, has_dig_id
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.site import Site

_DIGS_OF_ONE_LOAD = 3  # for one leg of one cause; people and other orders may put it back


class DiggingChecker(Checker):
    """Reads the committed events before their entry is applied."""

    def __init__(self, site: Callable[[], Site], clock: Callable[[], float]):
        """Take the site as it is now, and the time."""
        self._site, self._clock = site, clock
        self._placed: Set[str] = set()
        self._digs: Counter[object] = Counter()
        self._open: Dict[str, str] = {}  # pick place -> the newest digging order for it

    def feed(self, event: object, live: Mapping[str, OrderRecord]) -> None:
        """Check one event; live: the open orders before its entry."""
        if isinstance(event, events.OrderPlaced) and has_dig_id(event.order_id):
            self._check_order(event.spec, live)
        elif isinstance(event, events.PickMoved) and not self._placed:
            self._find(f'the pick of {event.order_id} is changed, although nothing was dug')

    def _check_order(self, dig: OrderSpec, live: Mapping[str, OrderRecord]) -> None:
        site, cause = self._site(), live.get(cause_of(dig) or '')
        moves = f'{dig.order_id} moves {dig.load_id or "the load"} from {dig.pick}'
        if not site.digging:
            self._find(f'{moves} unasked, although the site does not allow digging')
        elif dig.order_id in live:
            self._find(f'{dig.order_id} is submitted twice')
        elif cause is None:
            self._find(f'{moves}, and names no open order as its cause')
        elif cause_of(cause.spec):
            self._find(f'{moves} for another digging order')
        elif not site.deep_lane_of(dig.pick) and dig.pick not in (
                cause.place('drop'), *cause.present.alternates):
            self._find(f'{moves}, where it is not in the way of {cause.order_id}')
        elif (other := live.get(self._open.get(dig.pick, ''))) and not other.robot and (
                other.place('pick') == dig.pick):
            self._find(f'{moves}, which {other.order_id} is to do already')
        elif dig.load_id:
            self._digs[key := (cause.order_id, cause.placed_ms, cause.leg, dig.load_id)] += 1
            if self._digs[key] > _DIGS_OF_ONE_LOAD:
                self._find(f'{moves} again and again for {cause.order_id}')
        self._placed.add(dig.order_id)
        self._open[dig.pick] = dig.order_id

    def _find(self, text: str) -> None:
        self.report(self._clock(), text, once=text)
