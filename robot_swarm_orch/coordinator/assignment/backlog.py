# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The orders that wait for a robot, in lanes, so that ten thousand of them cost little to look at.

A `Lane` is what an order asks of a robot: where it begins, and what the robot must have and be.
Orders of one lane differ by urgency alone. Ages, priorities and deadlines stand in arrays: who is
most urgent is found anew in each decision without a look at any order's record.

Urgency is a bonus in seconds of travel, for an order's age and its level. Priority raises the
level, and so do a near deadline and a due appointment. A higher level is more urgent than a lower
one of any age (`head_starts.py`). To prevent starvation, the oldest order is promoted above all
priorities and deadlines whenever `OVERTAKES` orders have started ahead of older ones.
"""

from typing import FrozenSet, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.head_starts import HeadStarts
from robot_swarm_orch.domain.orders import OrderKind

AGE_WEIGHT = 0.5
"""Seconds of travel that one second of waiting is worth."""

PRIORITY_S = 3.0
"""Seconds of waiting that one step of priority is worth (low to normal: 100 steps)."""

DEADLINE_HORIZON_S = 600.0
"""A deadline begins to count when so little time is left [s]."""

DEADLINE_WEIGHT = 1.0
"""Seconds of waiting that each second below this horizon is worth, until the deadline."""

LATE_S = 120.0
"""Seconds of waiting that a missed deadline is worth: less than a high priority."""

APPOINTMENT_S = 86_400.0
"""Seconds of waiting that an appointment is worth, once its order has to begin."""

OVERTAKES = 10
"""Orders that start ahead of older ones, for each order that is promoted."""

PATIENCE_S = 300.0
"""Age below which no order is promoted [s]."""

_HIGHEST_S = PRIORITY_S * 255 + DEADLINE_WEIGHT * DEADLINE_HORIZON_S
_ROOM = 256
_SPARE_LANES = 4096  # lanes without orders that are kept


def bonus_s(now_ms, now_s, placed_ms, priority, deadline_s, must_begin_s=np.inf):
    """
    Return what waiting, priority, deadline and appointment of orders are worth [s of travel].

    now_ms: log time. now_s: ROS time, as deadlines are; 0: unknown. must_begin_s: ROS time from
    which on an appointment hangs on the order. Numbers or arrays of them. This is the bonus of an
    order by itself; `Backlog.urgency_s` adds its head start.
    """
    return AGE_WEIGHT * ((now_ms - placed_ms) / 1000.0
                         + _level_s(now_s, priority, deadline_s, must_begin_s))


def _level_s(now_s, priority, deadline_s, must_begin_s):
    """Return what priority, deadline and appointment are worth [s of waiting]."""
    slack_s = np.minimum(deadline_s - now_s, DEADLINE_HORIZON_S)
    hurry_s = np.where(slack_s < 0.0, LATE_S, DEADLINE_WEIGHT * (DEADLINE_HORIZON_S - slack_s))
    hurry_s = hurry_s * ((deadline_s > 0.0) & (now_s > 0.0))
    meet_s = np.where(now_s >= must_begin_s, APPOINTMENT_S, 0.0)
    return PRIORITY_S * priority + hurry_s + meet_s


def _levels_and_ages_s(now_ms, now_s, since_ms, priority, deadline_s, must_begin_s, is_promoted):
    """Return both for some orders. A promoted order passes appointments after about a day."""
    age_s = (now_ms - since_ms) / 1000.0
    level_s = _level_s(now_s, priority, deadline_s, must_begin_s)
    return np.maximum(level_s, is_promoted * (_HIGHEST_S + age_s)), age_s


class GroupPick(NamedTuple):
    """All that decides which places of a group suit a pick, or a leg of another `kind`."""

    group: str
    load_id: str = ''
    mass_kg: float = 0.0
    tools: Tuple[str, ...] = ()
    drop: str = ''
    kind: OrderKind = OrderKind.MOVE


class Lane(NamedTuple):
    """
    What orders ask of a robot.

    goal: node where they begin, -1: wherever the robot is. needs_payload: whether there is a load
    to pick. mass_kg: of that load, 0: unknown. tools: what the robot must have. robot: the only
    one that may do it, '': any. tail_s: time from the goal to the end and on to a charger [s],
    -inf: the goal is a charger, so that no battery is too low for it. kinds: of robots that may be
    at all of its places, None: any. step_s: the tail of the first of several legs, after which a
    robot could charge; inf for a single leg. dead_ends: those that its orders queue for.
    pick: set if they begin at a place of a group that is still to be chosen; `goal` is -1 then.
    unable: robots that were found unable to use their places, although others can.
    out_of_reach: the kinds of robots that cannot reach the height of a pick or drop.
    return_s: the part of `tail_s` that leads from the end to a charger, rounded down.
    stops_s: the part of `tail_s` that stands for its stops, if it has one leg.
    """

    goal: int
    needs_payload: bool = False
    mass_kg: float = 0.0
    tools: Tuple[str, ...] = ()
    robot: str = ''
    tail_s: float = 0.0
    kinds: Optional[FrozenSet[str]] = None
    step_s: float = np.inf
    dead_ends: Tuple[Tuple[int, ...], ...] = ()
    pick: Optional[GroupPick] = None
    unable: FrozenSet[str] = frozenset()
    out_of_reach: FrozenSet[str] = frozenset()
    return_s: float = 0.0
    stops_s: float = 0.0

    @property
    def is_selective(self):
        """Return whether some robots might never be able to do its orders."""
        return bool(self.robot or self.mass_kg or self.tools or self.kinds is not None
                    or self.out_of_reach)

    def goals(self, pick_nodes):
        """Return the nodes where its orders could begin; see `PlaceGroups.pick_nodes`."""
        return pick_nodes(self.pick) if self.pick else (self.goal,) * (self.goal >= 0)


class _Ranking:
    """The age, head start and bonus of each waiting order at one moment."""

    def __init__(self, now_ms, now_s, terms):
        self.now_s = now_s
        levels_s, self.ages_s = _levels_and_ages_s(now_ms, now_s, *terms)
        self.head_starts = HeadStarts(levels_s, self.ages_s)
        self.head_starts_s = self.head_starts.of(levels_s, self.ages_s)
        self.bonuses_s = AGE_WEIGHT * (self.ages_s + levels_s + self.head_starts_s)


class Backlog:
    """Waiting orders by lane; `lane_of(order)` says in which an OrderRecord belongs."""

    def __init__(self, lane_of, orders=(), pick_nodes=None):
        """Begin with some OrderRecords; pick_nodes: see `PlaceGroups.pick_nodes`."""
        self._lane_of, self.pick_nodes = lane_of, pick_nodes
        self.lanes = []  # Lane by number; those without orders stay for a while
        self.version = 0  # counts changes
        self._numbers = {}
        self._ids, self._rows = [], {}
        # placed_ms, priority, deadline_s, must_begin_s, whether it is promoted
        self._terms = np.zeros((5, _ROOM))
        self._promoted = set()  # ids; they stay while their orders have a robot
        self._starved = {}  # ids of the waiting orders that were promoted for their age
        self._overtakes = 0
        self._ranked_at = self._ranking = None
        self._lane = np.zeros(_ROOM, dtype=np.int64)
        for order in orders:
            self.put(order)

    def __len__(self):
        """Return how many orders wait."""
        return len(self._ids)

    def __contains__(self, order_id):
        """Return whether an order is among them."""
        return order_id in self._rows

    def put(self, order, since_ms=None, must_begin_s=np.inf, inherited=None) -> None:
        """
        Take in an order (OrderRecord), or what was changed about it.

        since_ms: log time since which it waits, if not since it was placed. must_begin_s: ROS time
        from which on an appointment hangs on it. inherited: has the priority and deadline that
        count instead of the order's.
        """
        self.version += 1
        row = self._rows.get(order.order_id)
        if row is None:
            row = self._rows[order.order_id] = len(self._ids)
            self._ids.append(order.order_id)
            if row == len(self._lane):
                self._terms, self._lane = np.tile(self._terms, 2), np.tile(self._lane, 2)
        terms = inherited or order
        self._terms[:, row] = (order.placed_ms if since_ms is None else since_ms, terms.priority,
                               terms.deadline_s, must_begin_s, order.order_id in self._promoted)
        self._lane[row] = self._number(self._lane_of(order))

    def drop(self, order_id) -> None:
        """Forget an order that waits no more; another takes its row."""
        self._starved.pop(order_id, None)
        row = self._rows.pop(order_id, None)
        if row is None:
            return
        self.version += 1
        last_id, last = self._ids.pop(), len(self._ids)
        if row != last:
            self._ids[row], self._rows[last_id] = last_id, row
            self._terms[:, row], self._lane[row] = self._terms[:, last], self._lane[last]
        if len(self.lanes) > 2 * last + _SPARE_LANES:  # each load id makes a lane of its own
            used, self._lane[:last] = np.unique(self._lane[:last], return_inverse=True)
            self.lanes = [self.lanes[number] for number in used.tolist()]
            self._numbers = {lane: number for number, lane in enumerate(self.lanes)}

    def promote(self, order_id) -> None:
        """Put a waiting order above all priorities and deadlines, until `forget`."""
        self._starved.pop(order_id, None)
        self._set_promoted([order_id], True)

    def _set_promoted(self, order_ids, is_promoted) -> None:
        self.version += 1
        for order_id in order_ids:
            (self._promoted.add if is_promoted else self._promoted.discard)(order_id)
            self._terms[4, self._rows[order_id]] = is_promoted

    def forget(self, order_id) -> None:
        """Forget the promotion of an order that has ended."""
        self._promoted.discard(order_id)

    def note_starts(self, order_ids, now_ms, now_s) -> None:
        """Count the orders that start ahead of older ones, and promote the oldest in return."""
        rows = [self._rows[order_id] for order_id in order_ids if order_id in self._rows]
        if not rows:
            return
        ranking, is_promoted = self._rank(now_ms, now_s), self._terms[4, :len(self._ids)] > 0.0
        is_ahead = (ranking.head_starts_s[rows] > 0.0) | (
            ranking.ages_s[rows] < ranking.ages_s.max() - PATIENCE_S)
        overtakes = int((is_ahead & ~is_promoted[rows]).sum())
        if served := [self._ids[row] for row in rows if self._ids[row] in self._starved]:
            # Promotions pile up while their orders are blocked. Younger ones await the next turn.
            served_s = max(ranking.ages_s[self._rows[name]] for name in served)
            self._starved = {name: None for name in self._starved if name not in served}
            self._set_promoted([name for name in self._starved
                                if ranking.ages_s[self._rows[name]] <= served_s], False)
        if not overtakes:
            return
        is_promoted[[self._rows[order_id] for order_id in self._starved]] = True
        is_starving = (ranking.ages_s >= PATIENCE_S) & ~is_promoted
        is_starving[rows] = False
        starving = np.flatnonzero(is_starving)
        if not len(starving) and not self._starved:
            self._overtakes = min(self._overtakes + overtakes, OVERTAKES - 1)
            return
        count, self._overtakes = divmod(self._overtakes + overtakes, OVERTAKES)
        if not count:
            return
        oldest = starving[(-ranking.ages_s[starving]).argsort(kind='stable')]
        # A lane whose promoted order still waits may be unable to start any, so others get a turn.
        lanes = self._lane[:len(self._ids)]
        in_other_lanes = oldest[~np.isin(lanes[oldest], lanes[is_promoted])]
        for row in np.union1d(oldest[:count], in_other_lanes[:count]).tolist():
            self._starved[self._ids[row]] = None
        self._set_promoted(self._starved, True)

    def terms(self, order_ids, now_ms, now_s, running) -> np.ndarray:
        """
        Return the priorities, ages [s] and deadlines of some orders, as three rows.

        running: (since_ms, *Urgency) of those that do not wait, by id. A promoted order, and one
        whose appointment is due, has a priority above 255.
        """
        terms = self._terms[:, [self._rows.get(order_id, 0) for order_id in order_ids]]
        for column, order_id in enumerate(order_ids) if running else ():
            if order_id in running:
                terms[:, column] = (*running[order_id], order_id in self._promoted)
        since_ms, priority, deadline_s, must_begin_s, is_promoted = terms
        levels_s, ages_s = _levels_and_ages_s(now_ms, now_s, since_ms, priority, 0.0, must_begin_s,
                                              is_promoted)
        return np.array([levels_s / PRIORITY_S, ages_s, deadline_s])

    def _rank(self, now_ms, now_s):
        """Return the _Ranking of all orders; a round computes it once, unless they change."""
        if self._ranked_at != (self.version, now_ms, int(now_s)):
            self._ranked_at = self.version, now_ms, int(now_s)
            self._ranking = _Ranking(now_ms, now_s, self._terms[:, :len(self._ids)])
        return self._ranking

    def urgency_s(self, order_id, now_ms, now_s, since_ms, urgency) -> float:
        """Return the bonus of an order that waits or has a robot; urgency: its `Urgency`."""
        ranking = self._rank(now_ms, now_s)
        level_s, age_s = _levels_and_ages_s(now_ms, ranking.now_s, since_ms, *urgency,
                                            order_id in self._promoted)
        return float(AGE_WEIGHT * (age_s + level_s + ranking.head_starts.of(level_s, age_s)))

    def level_s(self, order_id, now_ms, now_s, since_ms, urgency) -> float:
        """Return the level of such an order: its urgency without its age [s of waiting]."""
        return float(_levels_and_ages_s(now_ms, now_s, since_ms, *urgency,
                                        order_id in self._promoted)[0])

    def most_urgent_first(self, order_ids, now_ms, now_s) -> list:
        """Return some ids of waiting orders, sorted by their bonus."""
        bonuses_s, rows = self._rank(now_ms, now_s).bonuses_s, self._rows
        return sorted(rows.keys() & order_ids,
                      key=lambda order_id: (-bonuses_s.item(rows[order_id]), order_id))

    def lane(self, order_id):
        """Return the Lane of an order."""
        return self.lanes[self._lane[self._rows[order_id]]]

    def order_ids(self) -> list:
        """Return the ids of all orders."""
        return list(self._ids)

    def least_tail_s(self) -> float:
        """Return the least tail of the waiting orders for which a battery matters [s], or 0."""
        used = np.bincount(self._lane[:len(self._ids)]).nonzero()[0].tolist()
        tails_s = (self.lanes[lane].tail_s for lane in used)
        return min((tail_s for tail_s in tails_s if tail_s >= 0.0), default=0.0)

    def _number(self, lane):
        number = self._numbers.get(lane)
        if number is None:
            number = self._numbers[lane] = len(self.lanes)
            self.lanes.append(lane)
        return number

    def of_highest_priority(self, count, without=()):
        """Return the ids of orders with the highest priority, but those in `without`."""
        priority = self._terms[1, :len(self._ids)]
        most = min(count + len(without), len(priority))
        rows = (-priority).argsort(kind='stable')[:most].tolist()
        return [order_id for order_id in map(self._ids.__getitem__, rows)
                if order_id not in without][:count]

    def due_appointments(self, now_s) -> set:
        """Return the ids of the orders that have to begin, or an appointment is missed."""
        return {self._ids[row] for row in np.flatnonzero(now_s >= self._terms[3, :len(self._ids)])}

    def ahead_of(self, order_id, now_ms, now_s):
        """
        Return (how many orders are more urgent, how many of them for being due alone).

        That is for a deadline or an appointment, without which they would come later.
        """
        row, urgent_s = self._rows[order_id], self._rank(now_ms, now_s).bonuses_s
        since_ms, priority, _, _, is_promoted = self._terms[:, :len(self._ids)]
        ahead = urgent_s > urgent_s[row]
        is_ahead_anyway = (is_promoted > 0.0) | (priority > priority[row]) | (
            (priority == priority[row]) & (since_ms < since_ms[row]))
        return int(ahead.sum()), int((ahead & ~is_ahead_anyway).sum())

    def look(self, now_ms, now_s, without=(), floor_s=None):
        """
        Return the Queues of now.

        now_ms: log time. now_s: ROS time [s], 0: unknown. without: ids of orders that can't be
        given out now. floor_s(lane): the bonus that its orders must exceed to be given out.
        """
        rows = np.arange(len(self._ids))
        if without:
            rows = np.delete(rows, [self._rows[order_id] for order_id in without
                                    if order_id in self._rows])
        bonuses_s = self._rank(now_ms, now_s).bonuses_s[rows]
        if floor_s is not None:
            lanes, lane_of = np.unique(self._lane[rows], return_inverse=True)
            floors_s = np.array([floor_s(self.lanes[lane]) for lane in lanes.tolist()])
            is_due = bonuses_s > floors_s[lane_of]
            rows, bonuses_s = rows[is_due], bonuses_s[is_due]
        return Queues(self, rows, self._lane[rows], bonuses_s)


class Queues:
    """
    The lanes that have orders, and each lane's orders, the most urgent first.

    lanes: Lane by number. first: (lanes + 1), where each begins in `bonus_s`. Among equal orders
    the one with the smaller id goes first.
    """

    __slots__ = ('lanes', 'bonus_s', 'first', 'pick_nodes', '_rows', '_ids')

    def __init__(self, backlog, rows, lane, bonuses_s):
        """Sort the orders into lanes."""
        self._ids, self.pick_nodes = backlog._ids, backlog.pick_nodes
        in_order = np.lexsort((-bonuses_s, lane))
        self._rows, self.bonus_s = rows[in_order], bonuses_s[in_order]
        lengths = np.bincount(lane)
        numbers = lengths.nonzero()[0]
        self.lanes = [backlog.lanes[number] for number in numbers.tolist()]
        self.first = np.concatenate([[0], lengths[numbers].cumsum()])

    def of_lanes(self, lanes):
        """Return (bonuses [s], where each lane begins in them) of some lanes, by number."""
        lengths = self.first[lanes + 1] - self.first[lanes]
        first = np.concatenate([[0], np.cumsum(lengths)])
        places = np.arange(first[-1]) - np.repeat(first[:-1] - self.first[lanes], lengths)
        return self.bonus_s[places], first

    def heads_s(self):
        """Return the bonus of the most urgent order of each lane, (lanes,) [s]."""
        return self.bonus_s[self.first[:-1]]

    def urgent_goals(self):
        """Return the nodes where orders begin, those of the most urgent first."""
        goals = [self.lanes[lane].goal for lane in (-self.heads_s()).argsort(kind='stable')]
        return tuple(dict.fromkeys(goal for goal in goals if goal >= 0))

    def most_urgent(self, count):
        """Return the ids of the most urgent orders of all lanes, in that order."""
        in_order = np.lexsort((self._rows, -self.bonus_s))[:count]
        return [self._ids[row] for row in self._rows[in_order].tolist()]

    def order_ids(self, lane, count):
        """Return the ids of the `count` most urgent orders of a lane."""
        start = self.first[lane]
        if count == 1 and self.first[lane + 1] == start + 1:  # usual where there are many places
            return [self._ids[self._rows[start]]]
        least_s = self.bonus_s[start + count - 1]
        end = start + np.searchsorted(-self.bonus_s[start:self.first[lane + 1]], -least_s, 'right')
        rows = self._rows[start:end].tolist()
        in_order = sorted(zip((-self.bonus_s[start:end]).tolist(),
                              [self._ids[row] for row in rows]))
        return [order_id for _, order_id in in_order[:count]]


NO_QUEUES = Backlog(None).look(0, 0.0)
"""Stands in for the queues in a round in which no robot could take an order."""
