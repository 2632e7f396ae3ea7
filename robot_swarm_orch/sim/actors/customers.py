# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Customers under faults: they hand in, repeat, ask, and write down every call and its answer.

Some orders they cancel or amend later, again and again until that is answered. Some belong to a
wave, which may be cancelled as a whole; some come after others, or wait for a moment. Some are to
be repeated each day, so that the next one is placed in the midst of all faults, and waits. Some
are sequences of two transports, and some have parameters for the payload device or name their
load.

A call goes to all coordinators, as over the service `submit_order`; whoever leads answers. A call
without an answer is repeated under the same order id, the idempotency key. Now and then a second
customer hands the same order in too, or asks about it.
"""

from collections import Counter
from dataclasses import replace
from datetime import datetime, timezone
from math import ceil
import random
from typing import List

from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.error_codes import code_of, Refusal
from robot_swarm_orch.domain.operator_commands import SchedulePause
from robot_swarm_orch.sim.checkers.linearizability import Call
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.types import (
    Amendment, Cancellation, GroupAmendment, GroupCancellation, Leg, Order, OrderKind, OrderState)

_REPEAT_S = 1.0
_ASK_PERIOD_S = 2.0
_BEGUN = (OrderState.ASSIGNED, OrderState.CARRYING, OrderState.DONE)
_ENDED = (OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED, OrderState.REFUSED)
_SLOTS = 3
_WAVE = 'W1'
# Only a wrong clock reaches this moment within a run.
_EACH_DAY, _EACH_DAY_S, _DAY_S = 'daily 23:59 UTC', 86_340.0, 86_400.0


class Customers:
    """Some customers with a plan drawn from a seed, and the history of their calls."""

    def __init__(self, site, seed: int, orders: int, from_s: float, until_s: float,
                 sequence_ratio: float = 0.08, epoch_s: float = 0.0):
        """Plan to hand in so many orders in a stretch of time; epoch_s: ROS time at time 0."""
        self._epoch_s = epoch_s
        self.legs = 0       # transports in all orders
        rng, series = random.Random(f'customers {seed}'), random.Random(f'series {seed}')
        self._drives = 0
        self._stream = OrderStream(site, seed, orders, 1)
        self.orders = {}    # order id -> Order, all that were handed in
        self.history = []   # Call, by number
        self.newest = {}    # order id -> (version, OrderState) last heard in an answer
        self._plan = []     # (when [s], kind, order), latest first
        self._open = {}     # (kind, order id) -> (number, repeat at [s]) of a call to be repeated
        self._asked_s = {}
        self._repeated = set()  # orders that were handed in again after their end
        self.acts = []      # [act, next time to ask [s], None or (done, reason)], by number
        self.priority = {}  # order id -> priority in the newest answer
        # Few enough that orders often aim at one that is taken.
        slots = rng.sample(site.storage, min(_SLOTS, len(site.storage)))
        self._answered = set()  # orders of which it is known whether they were accepted
        self.rows = 0  # the longest row of orders that come after each other
        self._row = {}  # order id -> its place in such a row
        for _ in range(orders):
            order, at_s = self._stream.next(), rng.uniform(from_s, until_s)
            if rng.random() < 0.3:
                order = replace(order, drop=rng.choice(
                    [place for place in slots if place != order.pick]))
            if rng.random() < 0.3:
                self._plan_act(Cancellation(order.order_id, 'customer'),
                               at_s + rng.uniform(0.0, 40.0))
            if rng.random() < 0.2:
                self._plan_act(Amendment(order.order_id, rng.randrange(256)),
                               at_s + rng.uniform(0.0, 20.0))
            order = self._tied(rng, self._detailed(rng, order, sequence_ratio), at_s)
            if series.random() < 0.3:  # from a moment on: without one it would wait for midnight
                order = replace(order, repeat=_EACH_DAY, not_before_s=(
                    order.not_before_s or epoch_s + at_s + series.uniform(0.1, 10.0)))
            self._plan.append((at_s, 'submit', order))
            if rng.random() < 0.3:
                self._plan.append((at_s + rng.uniform(0.0, 4.0), 'submit', order))
            for _ in range(rng.randint(1, 4)):
                self._plan.append((at_s + rng.uniform(-1.0, 10.0), 'ask', order))
        if rng.random() < 0.3:
            self._plan_act(GroupCancellation(_WAVE, 'customer'), rng.uniform(from_s, until_s))
        if rng.random() < 0.3:
            self._plan_act(GroupAmendment(_WAVE, deadline_s=epoch_s + until_s),
                           rng.uniform(from_s, until_s))
        daily = [order for _, kind, order in self._plan if kind == 'submit' and order.repeat]
        if daily and series.random() < 0.3:
            self._plan_act(SchedulePause(daily[0].order_id, True, 'customer'), from_s)
        self._name_loads(slots)
        self._plan.sort(key=lambda step: -step[0])

    def _name_loads(self, drops):
        """Let each single transport name its load, if no other order uses its pick place."""
        orders = {order.order_id: order for _, _, order in self._plan}
        picks = Counter(leg.pick for order in orders.values() for leg in order.legs or (order,))
        for name, order in orders.items():
            if picks[order.pick] == 1 and order.pick not in drops and not order.repeat:
                orders[name] = replace(order, load_id=f'L-{name}')
        self._plan = [(at_s, kind, orders[order.order_id]) for at_s, kind, order in self._plan]

    def _detailed(self, rng, order, sequence_ratio):
        """Return an order, now and then with parameters or with a second transport."""
        def work():
            return Work(pick_parameters=(('side', rng.choice('ab')),) * (rng.random() < 0.3),
                        drop_parameters=(('height_m', rng.randint(1, 9)),) * (rng.random() < 0.6))
        self.legs += 1
        if rng.random() >= sequence_ratio:
            return replace(order, work=work())
        self.legs += 1
        return replace(order, kind=OrderKind.SEQUENCE, pick='', drop='', legs=tuple(
            Leg(OrderKind.MOVE, one.pick, one.drop, work=work())
            for one in (order, self._stream.next())))

    def _tied(self, rng, order, at_s):
        """Return an order, now and then with what it has to do with others and with time."""
        after = ()
        if self._row and rng.random() < 0.3:
            after = (rng.choice(sorted(self._row)),)
        self._row[order.order_id] = max(1, len(order.legs)) + max(
            (self._row[other] for other in after), default=0)
        self.rows = max(self.rows, self._row[order.order_id])
        start_s = self._epoch_s + at_s + rng.uniform(0.0, 20.0)
        return replace(order, after=after, group=_WAVE if rng.random() < 0.3 else '',
                       not_before_s=start_s if rng.random() < 0.2 else 0.0)

    def _plan_act(self, act, at_s):
        self.acts.append([act, at_s, None])

    def acts_due(self, now_s: float) -> list:
        """Return the acts to ask for now, as (number, act): those on orders that were answered."""
        result = []
        for number, entry in enumerate(self.acts):
            act, at_s, answer = entry
            if answer is None and at_s <= now_s and self._knows_of(act):
                entry[1] = now_s + _REPEAT_S
                result.append((number, act))
        return result

    def _knows_of(self, act):
        """Return whether what an act is about is known to have been accepted."""
        if isinstance(act, (GroupAmendment, GroupCancellation)):
            return any(self._is_known(order.order_id) for order in self.orders.values()
                       if order.group == act.group)
        if isinstance(act, SchedulePause):  # once its first order has begun, which it would cancel
            return self.newest.get(act.order_id, (0, None))[1] in _BEGUN
        return self._is_known(act.order_id)

    def _is_known(self, order_id):
        """Return whether an order is known to have been accepted."""
        return self.newest.get(order_id, (0,))[0] > 0

    def hear_act(self, now_s: float, number: int, done: bool, reason: str) -> None:
        """Take in the answer to an act; the first one that decides counts."""
        entry = self.acts[number]
        if entry[2] is None and (done or code_of(reason) is not Refusal.UNDECIDED):
            entry[2] = (done, reason)

    def promised(self) -> dict:
        """Return {order that is to be cancelled, as was answered: whether it was}."""
        return {act.order_id: self.newest[act.order_id][1] == OrderState.CANCELLED
                for act, _, answer in self.acts
                if isinstance(act, Cancellation) and answer is not None and answer[0]}

    def amended_in_vain(self) -> list:
        """Return the orders whose new priority was acknowledged, but is not told."""
        return [act.order_id for act, _, answer in self.acts
                if isinstance(act, Amendment) and answer is not None and answer[0]
                and self.priority[act.order_id] != act.priority]

    def broken_series(self, state: FleetState, latest_s: float = 0.0) -> List[str]:
        """
        Return what is wrong in a FleetState with orders that are to be repeated.

        The next one waits once the one before it was begun, and there is no other. latest_s: the
        latest ROS time that a leader's clock has shown; what fell due by then may have begun.
        """
        first, last = (ceil((time_s - _EACH_DAY_S) / _DAY_S)
                       for time_s in (self._epoch_s, max(self._epoch_s, latest_s)))
        moments = [datetime.fromtimestamp(day * _DAY_S + _EACH_DAY_S, timezone.utc)
                   for day in range(first, last + 1)]
        found = []
        for order_id in self.ended(OrderState.DONE):
            if self.orders[order_id].repeat:
                names = [f'{order_id}.{moment:%Y%m%dT%H%M}' for moment in moments]
                known = [name for name in names if state.order(name) is not None]
                if not known:
                    found.append(f'{order_id} was started, but its next repetition was not '
                                 'scheduled')
                found += [f'{order_id} has an extra repetition, {name}'
                          for name, order in state.live.items()
                          if name.startswith(f'{order_id}.') and '.r' not in name
                          and (name not in known or order.repeat and name != known[-1])]
        return found

    def calls(self, now_s: float) -> list:
        """Return the calls to make now, as (number, order)."""
        result, later = [], []
        while self._plan and self._plan[-1][0] <= now_s:
            _, kind, order = self._plan.pop()
            if kind == 'submit' and not self._answered.issuperset(order.after):
                later.append((now_s + _REPEAT_S, kind, order))  # what it comes after has no answer
                continue
            result.append(self._call(now_s, kind, order))
        if later:
            self._plan = sorted(self._plan + later, key=lambda step: -step[0])
        for (kind, order_id), (_, again_s) in list(self._open.items()):
            if again_s <= now_s:
                result.append(self._call(now_s, kind, self.orders[order_id]))
        return result

    def _call(self, now_s, kind, order):
        """Make one call."""
        number = len(self.history)
        self.orders[order.order_id] = order
        self.history.append(Call(kind, order.order_id, now_s))
        self._open[kind, order.order_id] = (number, now_s + _REPEAT_S)
        return number, order if kind == 'submit' else Order(
            order.order_id, order.trace_id, OrderKind.MOVE, '', '')

    def hear(self, now_s: float, number: int, status) -> None:
        """Take in the answer to a call; a second one changes nothing."""
        call = self.history[number]
        if call.state is not None or (
                call.kind == 'submit' and status.state == OrderState.UNKNOWN):
            return  # to a submission that means: call again
        self.history[number] = replace(call, answered_s=now_s, state=status.state,
                                       version=status.seq)
        self._open.pop((call.kind, call.key), None)
        if call.kind == 'submit':
            self._answered.add(call.key)
        if status.seq >= self.newest.get(call.key, (-1,))[0]:
            self.newest[call.key] = (status.seq, status.state)
            if status.seq:
                self.priority[call.key] = status.priority
        if status.state in _ENDED and call.key not in self._repeated:
            # The same key again, now that all is done: nothing may be done again.
            self._repeated.add(call.key)
            self._plan.append((now_s + 0.5, 'submit', self.orders[call.key]))
            self._plan.sort(key=lambda step: -step[0])

    def order_drive(self, now_s: float, place: str, robot: str = '') -> tuple:
        """Hand in one more order, to drive to a place; return the call."""
        self._drives += 1
        name = f'd{self._drives:06d}'
        return self._call(now_s, 'submit', Order(name, name, OrderKind.GO, '', place, robot=robot))

    def ask_again(self, now_s: float) -> list:
        """Return calls that ask about the orders not known to have ended, not too often."""
        result = []
        for order_id in self.live():
            if (('ask', order_id) not in self._open
                    and now_s - self._asked_s.get(order_id, -1e9) >= _ASK_PERIOD_S):
                self._asked_s[order_id] = now_s
                result.append(self._call(now_s, 'ask', self.orders[order_id]))
        return result

    @property
    def is_through(self) -> bool:
        """Whether everything that was planned was called and every submission was answered."""
        return (not self._plan and not any(kind == 'submit' for kind, _ in self._open)
                and all(answer is not None for act, _, answer in self.acts
                        if self._knows_of(act)))

    def live(self) -> list:
        """Return the orders that were accepted and are not known to have ended."""
        return [order_id for order_id, (_, state) in self.newest.items()
                if state not in _ENDED and state != OrderState.UNKNOWN]

    def ended(self, *states) -> list:
        """Return the orders known to be in one of these states."""
        return [order_id for order_id, (_, state) in self.newest.items() if state in states]
