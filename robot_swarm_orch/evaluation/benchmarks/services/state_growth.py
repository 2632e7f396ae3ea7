# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Whether a leader's state and tables level off: `swarm bench orders --growth 100000`.

One leader gets waves of orders and operator commands in which no id is used twice. What is left of
a wave is cancelled, but a few orders wait throughout, so the queue is never empty. Sizes are taken
between waves, just after a snapshot has shortened the Raft log.

A coordinator remembers a million ended orders by default. Here `orders_remembered` is lowered so
that it is reached during the warm-up; from then on those tables must level off like any other. The
same goes for the number of failed orders that it remembers.
"""

from collections import Counter
from dataclasses import replace
from itertools import count
from random import Random
import time
from typing import Any, Dict, List
from unittest.mock import patch

from robot_swarm_orch.about import PACKAGE
from robot_swarm_orch.coordinator.state import failures
from robot_swarm_orch.domain import operator_commands as commands
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.orders import Leg, Order, OrderKind
from robot_swarm_orch.evaluation.benchmarks.harness import MIB, tell
from robot_swarm_orch.evaluation.benchmarks.services.instant_fleet import ACTION, InstantFleet
from robot_swarm_orch.evaluation.benchmarks.services.object_sizes import (
    global_variables, growing, sizes_of)
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document

_PACKAGES = tuple(f'{PACKAGE}.{name}' for name in ('coordinator', 'domain', 'raft', 'routing',
                                                   'site'))
_ROBOTS = 24
_WAVE_ORDERS, _WAVE_STEPS = 100, 8
_WARM_UP_SHARE = 0.4
_ORDERS_PER_FAILURE = 500  # that is remembered; several times as many fail during the warm-up
_PLACES = {'parking': 30, 'storage': 30, 'station': 12, 'charger': 4}


def _site() -> Site:
    """Return a one-way ring with a side lane for each place."""
    names = [(kind, f'{kind}_{index}') for kind, size in _PLACES.items() for index in range(size)]
    nodes, edges, size = {}, [], len(names)
    for index in range(size):
        x_m, side = 3 * min(index, size - 1 - index), 1 if 2 * index < size else -1
        nodes.update({f'n{index}': [x_m, 2 * side], f'p{index}': [x_m, 5 * side]})
        edges += [[f'n{index}', f'n{(index + 1) % size}', 'oneway'], [f'n{index}', f'p{index}']]
    return load_site({
        'name': 'growth', 'nodes': nodes, 'edges': edges, 'place_groups': {'racks': 'storage_*'},
        'places': {name: [kind, f'p{index}'] for index, (kind, name) in enumerate(names)}})


class _Clients:
    """Submits the waves."""

    def __init__(self, fleet: InstantFleet, rng: Random):
        self._fleet, self._rng, self._numbers = fleet, rng, count()
        go = Order('', '', OrderKind.GO, '', 'station_0')
        self._lasting = (replace(go, order_id='no_robot', tools=('crane',)),
                         replace(go, order_id='next_month', not_before_s=fleet.now_s + 2.6e6),
                         replace(go, order_id='dependent', after=('no_robot',)))
        fleet.replica.submit_each(fleet.now_s, self._lasting)
        for place in fleet.replica.site.storage:  # from now on, tables by slot have every slot
            fleet.operate(commands.SlotWord(place, True, self._new('load')))

    def run_wave(self, size: int = _WAVE_ORDERS) -> None:
        fleet, orders = self._fleet, [self._order()]
        while len(orders) < size:
            orders.append(self._varied(self._order(), self._rng.choice(orders)))
        fleet.replica.submit_together(fleet.now_s, orders[:3])
        fleet.replica.submit_each(fleet.now_s, orders[3:])
        for _ in range(_WAVE_STEPS):
            fleet.step()
            fleet.operate(self._command(self._rng.choice(orders)))
            again = self._rng.choice(orders)  # a retry, or its id with other content
            fleet.replica.submit(fleet.now_s, replace(again, priority=self._rng.choice((100, 1))))
        fleet.step()
        fleet.run_until(self._clear, 'the cancelled orders end')

    def _clear(self) -> bool:
        """Cancel the open orders and empty the racks; return whether nothing was left."""
        state = self._fleet.replica.state
        left = sorted(set(state.live) - {order.order_id for order in self._lasting})
        for order_id in left:
            self._fleet.operate(commands.Cancellation(order_id, self._new('user')))
        for place in state.slots.loads:
            self._fleet.operate(commands.SlotWord(place, False))
        return not (left or state.slots.loads)

    def _new(self, prefix: str) -> str:
        return f'{prefix}{next(self._numbers):09}'

    def _place(self, kind: str) -> str:
        return f'{kind}_{self._rng.randrange(_PLACES[kind])}'

    def _order(self) -> Order:
        kind = self._rng.choice((*OrderKind, *[OrderKind.MOVE] * 5))
        station, rack, load = self._place('station'), self._place('storage'), self._new('load')
        fields: Dict[OrderKind, Dict[str, Any]] = {
            OrderKind.MOVE: {'pick': station, 'load_id': self._rng.choice((load, load, '')),
                             'drop': self._rng.choice((rack, 'racks', self._place('station')))},
            OrderKind.GO: {'drop': station},
            OrderKind.INSPECT: {'places': (rack, station)},
            OrderKind.CHARGE: {'drop': self._place('charger')},
            OrderKind.PARK: {'drop': self._place('parking')},
            OrderKind.SEQUENCE: {'legs': (Leg(OrderKind.MOVE, station, rack, load_id=load),
                                          Leg(OrderKind.GO, drop=station))},
            OrderKind.ACT: {'drop': station, 'work': Work(ACTION)}}
        return replace(Order(self._new('order'), self._new('trace'), kind, '', ''),
                       client=self._new('client'), group=self._new('group'), **fields[kind])

    def _varied(self, order: Order, other: Order) -> Order:
        """Return half of the orders with something that holds, ties or invalidates them."""
        soon_s = self._fleet.now_s + self._rng.uniform(1.0, 2.0 * _WAVE_STEPS)
        like_other = replace(other, order_id=order.order_id)
        variants: List[Dict[str, Any]] = [
            {'after': (other.order_id,)}, {'group': other.group}, {'priority': 250},
            {'deadline_s': soon_s}, {'not_before_s': soon_s}, {'appointment_s': soon_s},
            {'repeat': 'mon-fri 06:00 UTC'}, {'tools': (self._new('tool'),)},
            {'load_mass_kg': self._rng.uniform(1.0, 2000.0)},
            {'robot': self._rng.choice(list(self._fleet.robots))},
            {'work': replace(order.work, confirm=Confirm('drop', 1.0, 'fail', self._new('ask')))},
            {'drop': self._new('place')}, {'robot': self._new('robot')},
            {'after': (self._new('order'),)}]
        draw = self._rng.random()
        if draw < 0.15 and other.kind == OrderKind.MOVE:  # a duplicate, or the load's next move
            return like_other if draw < 0.05 else replace(
                like_other, pick=other.drop, drop=self._place('station'))
        if draw < 0.02 and order.kind == OrderKind.INSPECT:  # so long that it is split
            return replace(order, places=tuple(self._fleet.replica.site.storage))
        return replace(order, **self._rng.choice(variants)) if draw > 0.5 else order

    def _command(self, order: Order) -> object:
        user, unknown = self._new('user'), self._new('unknown')
        return self._rng.choice((
            commands.Cancellation(order.order_id, user), commands.Cancellation(unknown, user),
            commands.Amendment(order.order_id, 200, operator_id=user),
            commands.Confirmation(order.order_id, 1, user),
            commands.SchedulePause(order.order_id, True, user),
            commands.GroupCancellation(order.group, user), commands.GroupCancellation(unknown),
            commands.GroupAmendment(order.group, 50, operator_id=user),
            commands.SlotWord(self._place('storage'), True, self._new('load'), user),
            commands.Drain(unknown, True, user), commands.Pause(area=unknown),
            commands.Stranding(unknown, self._place('storage'), user),
            commands.ButtonPress(unknown, unknown, user), commands.AuditNote(unknown, '', user)))


def measure(orders: int, seed: int = 1, periods: int = 25) -> Document:
    """Run until so many orders have ended; `broken` names the containers that keep growing."""
    with patch.object(failures, 'KEPT', min(failures.KEPT, max(2, orders // _ORDERS_PER_FAILURE))):
        return _measure(orders, seed, periods)


def _measure(orders: int, seed: int, periods: int) -> Document:
    site, rng, began_s = _site(), Random(seed), time.process_time()
    remembered = max(100, orders // 20)
    fleet = InstantFleet(site, [site.places[f'parking_{index}'].node for index in range(_ROBOTS)],
                         remembered, rng)
    clients, replica, term = _Clients(fleet, rng), fleet.replica, fleet.replica.term
    samples, rows, ended, warm_up = [], [], 0, round(_WARM_UP_SHARE * periods)
    for number in range(1, periods + 1):
        while ended < orders * number / periods:
            clients.run_wave()
            ended = replica.state.done + replica.state.failed + replica.state.cancelled
        tell(f'{ended} of {orders} orders')
        if number == warm_up:  # some tables keep the size of their busiest moment
            clients.run_wave(2 * _WAVE_ORDERS)
        elif number > warm_up:
            fleet.run_until(lambda: len(replica.state.ended) <= remembered, 'ids are forgotten')
            fleet.flush_log()
            samples.append(sizes_of({'replica': replica, **global_variables(_PACKAGES)}))
            rows.append({'orders': ended, 'snapshot_bytes': len(replica.state.snapshot()),
                         'entries': sum(samples[-1].entries.values()),
                         'objects_mib': samples[-1].total_bytes / MIB})
    totals: Counter[str] = Counter()
    for name, value in sorted(fleet.counts.items()):
        totals['_'.join(name.split('.')[:2])] += value
    broken = [f'{name} keeps growing: {series}' for name, series in growing(samples).items()]
    if replica.term != term:
        broken.append('the leader changed, which emptied its tables')
    return {'remembered': remembered, 'cpu_s': time.process_time() - began_s,
            'totals': dict(totals), 'rows': rows, 'broken': broken,
            'done': {kind.name.lower(): fleet.counts[f'orders.done.{kind.name.lower()}']
                     for kind in OrderKind}}
