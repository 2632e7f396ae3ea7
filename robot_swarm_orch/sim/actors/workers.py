# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Workers under faults: they order from place groups, press buttons, and confirm, also late."""

from dataclasses import replace
import random
from typing import Dict, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import Confirm, wait_in
from robot_swarm_orch.raft import Entry, NORMAL
from robot_swarm_orch.sim.engine.checkers.workflows import Confirmations
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.injection.console import Console
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import ButtonPress, Confirmation, Order, OrderKind, OrderState
from robot_swarm_orch.util.codec import unpack
from robot_swarm_orch.util.documents import Document

ORDERS, PRESSES, TIMEOUT_S = 6, 2, 6.0
BENCH = 'station_01'
SITE: Document = {
    'place_groups': {'racks': 'storage_*', 'stations': 'station_*'},
    'buttons': {'call': {'order': {'kind': 'go', 'drop': BENCH}}, 'done': {'confirms': BENCH}}}
"""What workers need in the site file."""

_REMOTE = 'remote_call'
_IGNORED = ('w0', 'w3')  # only the button ends their waits, so that some time out
_ENDED = (OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED, OrderState.REFUSED)


def suits(site: Site) -> bool:
    """Return whether a site has what workers need."""
    return (BENCH in site.places and set(SITE['place_groups']) <= set(site.place_groups)
            and set(SITE['buttons']) <= set(site.buttons))


class Workers:
    """A workload drawn from a seed."""

    def __init__(self, cluster: SimFleet, seed: int, until_s: float,
                 console: Optional[Console] = None):
        """Plan orders and presses up to a time, and listen to the cluster."""
        rng = self._rng = random.Random(f'workers {seed}')
        self._cluster, self._console, self._next_s = cluster, console or Console(cluster), 0.0
        self._orders = [(rng.uniform(2.0, until_s), self._order(f'w{number}'))
                        for number in range(ORDERS)]
        self._presses = sorted(rng.uniform(2.0, until_s) for _ in range(PRESSES - 1))
        self._remote_press_s = rng.uniform(2.0, until_s)  # by an operator command
        self._states: Dict[str, OrderState] = {}
        self._seen: List[Tuple[str, int]] = []  # waits, the past ones too
        self._called: Set[str] = set()
        cluster.listeners.append(self._overhear)
        cluster.judges.followers.append(self._committed)

    def _order(self, name: str) -> Order:
        rng = self._rng
        pick, drop = rng.choice((('stations', 'racks'), ('stations', 'racks'),
                                 ('racks', 'stations'), ('', BENCH)))
        confirm = Confirm(rng.choice(('pick', 'drop', 'both')) if pick else 'drop', TIMEOUT_S,
                          rng.choice(('fail', 'continue')))
        order = Order(name, name, OrderKind.MOVE if pick else OrderKind.GO, pick, drop)
        order = replace(order, work=Work(confirm=confirm)) if rng.random() < 0.8 else order
        self._cluster.judges[Confirmations].ordered[name] = order
        return order

    def step(self, now_s: float) -> None:
        """Once a second, repeat the open orders, and confirm a current or past wait."""
        cluster, buttons = self._cluster, self._cluster.doors.buttons
        if self._presses and self._presses[0] <= now_s:
            del self._presses[0]
            buttons.press(now_s, 'call')
        if now_s < self._next_s:
            return
        self._next_s = now_s + 1.0
        for at_s, order in self._orders:
            if at_s <= now_s and self._states.get(order.order_id) not in _ENDED:
                for host in cluster.hosts:
                    cluster.network.send(now_s, 'client', host, ('submit', order), True)
        if self._rng.random() < 0.2:
            buttons.press(now_s, 'done')
        if now_s >= self._remote_press_s and _REMOTE not in self._states:
            self._console.send(ButtonPress('call', _REMOTE, 'worker'))
        if self._seen:
            self._console.send(Confirmation(*self._rng.choice(self._seen[-4:]), 'worker'))

    def _overhear(self, _: str, outputs: Outputs) -> None:
        for status in outputs.statuses:
            name, wait = status.order_id, wait_in(status.reason)
            if self._states.get(name) not in _ENDED:
                self._states[name] = status.state
            if wait is not None and name not in _IGNORED and (name, wait) not in self._seen:
                self._seen.append((name, wait))

    def _committed(self, entry: Entry) -> None:
        for event in unpack(entry.data).events if entry.kind == NORMAL else ():
            if getattr(event, 'client', '') == 'button call' and event.order_id != _REMOTE:
                self._called.add(event.order_id)

    def _pressed(self) -> int:
        return self._cluster.doors.buttons.presses.get('call', 0)

    def left(self) -> List[str]:
        """Return the orders that have not ended, and whether a press has no order yet."""
        return [name for name in (*(order.order_id for _, order in self._orders), _REMOTE)
                if self._states.get(name) not in _ENDED
                ] + ['a press of the call button'] * (len(self._called) < self._pressed())

    @property
    def violations(self) -> List[str]:
        """Return a violation if the call button has placed more orders than it had presses."""
        if len(self._called) <= self._pressed():
            return []
        return [f'{self._pressed()} presses of the call button placed {len(self._called)} orders']
