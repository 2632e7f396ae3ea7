# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Says which places of deep lanes an order can use, and which other order it waits for.

A pick waits only for the loads in front of it. A drop also waits for the orders that still need a
place behind it. Drops that have chosen from a place group do not wait for each other: the first
robot to enter the lane takes the deepest place (`phases/places.py`).

A wait for another order counts only if that order can run (`order_graph.py`). Otherwise a drop
goes ahead, and a pick is given up like any other held order.
"""

from itertools import pairwise, takewhile
from typing import Collection, Dict, Iterator, List, Optional, Sequence, Set, Tuple

from robot_swarm_orch.coordinator.assignment.order_graph import OrderGraph
from robot_swarm_orch.coordinator.assignment.robot_facts import RobotFacts
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.lane_stock import dropping_at, occupied, robot_in
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import BY_DEEP_LANE, OrderReason
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.site.model import DeepLane
from robot_swarm_orch.util.wording import first_few

SEAL_AFTER_S = 180.0
"""A loaded robot waits this long for closed places of a lane, before it drops in front of them."""

_LOADS_NAMED = 2  # so that a reason fits into a status


class DeepLanes:
    """Answers by the state as it is now. Places outside deep lanes are never objected to."""

    def __init__(self, view: RobotFacts, graph: OrderGraph):
        """Find the place groups that reach into lanes."""
        self._view, self._site, self._state = view, view.site, view.state
        self._graph = graph
        self._removers: Dict[tuple, Optional[str]] = {}
        self._obstructed_s: Dict[Tuple[str, int, str], float] = {}  # (order, leg, lane) -> since
        self.depth_max = max((len(one.places) for one in view.site.deep_lanes.values()), default=0)
        groups = self._site.place_groups if self._site.deep_lanes else {}
        self.groups = {name: members for name, places in groups.items()
                       if (members := frozenset(filter(self._site.deep_lane_of, places)))}

    def is_buried(self, place: str, step: str) -> bool:
        """Return whether a load is in front of a pick or drop; to find out why takes longer."""
        lane = self._site.deep_lane_of(place)
        if lane is None or step == 'visit':
            return False
        return not self._state.ledger.stock.keys().isdisjoint(
            _behind(lane, place) if lane.is_fifo and step == 'pick'
            else lane.places[:lane.places.index(place)])

    def depends_on(self, order: OrderRecord, step: str) -> bool:
        """Return whether an order may get other places than its like, as others wait for it."""
        state = self._state
        return bool(self.groups and step == 'drop' and (
            order.legs or order.robot or order.order_id in state.ties.followers
            or len(state.ledger.named_by.get(order.load, ())) > 1
            or self._site.deep_lane_of(order.place('pick'))
            or order.place_group('pick') in self.groups))

    def why_no_pick(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return which loads are in front of the one at a place."""
        lane = self._site.deep_lane_of(place)
        return self._why_buried(order, lane, place, lane.is_fifo) if lane else None

    def why_not_approach(self, order: OrderRecord) -> Optional[str]:
        """Return that somebody has loaded a robot on its way to a pick, so loads would collide."""
        place, report = order.place('pick'), self._view.report(order.robot)
        if (self._site.deep_lane_of(place) and report and report.carrying
                and report.goal == self._site.places[place].node):
            return OrderReason.STRAY_LOAD(who=order.robot, count=1)
        return None

    def why_no_visit(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return which load keeps a robot from driving to a place without handling one there."""
        lane = self._site.deep_lane_of(place)
        if lane is None:
            return None
        if place in self._state.ledger.stock:
            return as_reason(self._state.slots.why_taken(place))
        return self._why_buried(order, lane, place, False) and self.why_no_pick(order, place)

    def why_no_drop(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return which loads are in front of a place, or which order needs one behind it."""
        lane, pick = self._site.deep_lane_of(place), order.place('pick')
        if lane is None:
            return None
        if place == pick or order.state in saga.SETTING_DOWN:
            # A load is put back from either end, and waits only for the drops behind it.
            return (self.why_no_visit(order, place) if place == pick
                    else self._why_buried(order, lane, place, False)) or self._why_later(lane, (
                        one for behind in self.free_behind(place)
                        for one in self._state.slots.aims_at(behind, order.order_id)))
        if pick in lane.places and order.place_group('drop') and not lane.is_fifo:
            return OrderReason.SAME_LANE(lane=lane.name)
        return (self._why_buried(order, lane, place, False)
                or self._why_later(lane, self._running_behind(order, lane, place))
                or (None if order.robot else self.why_better_later(order, place)))

    def why_better_later(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return which order that has not begun would be cut off by a drop at a place."""
        lane, slots = self._site.deep_lane_of(place), self._state.slots
        if lane is None:
            return None
        others = {one for behind in self.free_behind(place)
                  for one in slots.planned_at(behind, 'drop')}
        for behind in () if lane.is_fifo else _behind(lane, place):
            others.update(self._graph.picks_of(behind))
        first = self._graph.first_able(
            list(filter(self._is_due, self._graph.best_of(others))), order)
        return OrderReason.LANE_AWAITED(lane=lane.name, order=first.order_id) if first else None

    def free_behind(self, place: str) -> List[str]:
        """Return the empty places from behind one up to the next load, the deepest first."""
        lane, stock = self._site.deep_lane_of(place), self._state.ledger.stock
        return list(takewhile(lambda one: one not in stock, _behind(lane, place))
                    )[::-1] if lane else []

    def not_next(self) -> Set[str]:
        """Return the places that have an empty one right behind them."""
        stock = self._state.ledger.stock
        return {place for lane in self._site.deep_lanes.values()
                for place, behind in pairwise(lane.places) if behind not in stock}

    def deeper(self, order: OrderRecord) -> List[str]:
        """Return the places behind its drop that an order should take instead, the best first."""
        state, place = self._state, order.place('drop')
        lane = self._site.deep_lane_of(place)
        if lane is None:
            return []
        is_first = robot_in(state, lane) == order.robot
        return [one for one in self.better_behind(order, place)
                if not state.slots.picks_at(one) and all(
                    is_first and self._may_take(order, one, state.live[other])
                    for other in state.slots.aims_at(one))]

    def better_behind(self, order: OrderRecord, place: str) -> List[str]:
        """Return the empty places behind one that an order may take instead, the deepest first."""
        free, pick = self.free_behind(place), order.place('pick')
        if not free:
            return []
        allowed: Collection[str]
        if order.state in saga.SETTING_DOWN:
            return [one for one in free if place != pick and self._takes(order, one)]
        if order.place_group('drop'):
            allowed = self.groups.get(order.place_group('drop'), ())
        else:
            options = (order.present.drop, *order.present.alternates)
            allowed = options[:options.index(place)] if place in options else ()
        return [one for one in free if one in allowed and one != pick and self._takes(order, one)]

    def keeps_waiting(self, order: OrderRecord, place: str) -> bool:
        """Return whether an order still waits for the closed places behind one; start that."""
        lane, now_s = self._site.deep_lane_of(place), self._view.now_s
        assert lane is not None
        key = order.order_id, order.leg, lane.name
        if key not in self._obstructed_s:
            self._obstructed_s = {one: since_s for one, since_s in self._obstructed_s.items()
                                  if one[0] in self._state.engaged} | {key: now_s}
        return now_s - self._obstructed_s[key] < min(SEAL_AFTER_S, self._view.config.drop_wait_s)

    def has_left(self, order: OrderRecord) -> bool:
        """Return whether a load has left the deep lane where its order still keeps a place."""
        lane = self._site.deep_lane_of(order.place('pick'))
        return bool(lane and not (order.has_freed_pick or order.is_unloading)
                    and robot_in(self._state, lane) != order.robot)

    def _takes(self, order: OrderRecord, place: str) -> bool:
        coming = self._state.versions.coming
        return (self._site.takes_load(place, order.load_of_leg)
                and place not in dict(order.left_places)
                and not (coming and place in coming.places))

    def _may_take(self, order: OrderRecord, place: str, other: OrderRecord) -> bool:
        """Return whether an order that comes first may take the drop place of another."""
        return bool(other.state == State.TO_DROP and other.place_group('drop')
                    and place in self.groups.get(order.place_group('drop'), ())
                    and self._takes(order, place))

    def why_wait_outside(self, order: OrderRecord) -> Optional[str]:
        """Return why a loaded robot has to park instead of blocking a lane or its entry."""
        site, robot = self._site, order.robot
        if not site.deep_lanes or order.state not in saga.CARRYING:
            return None
        if order.state in saga.SETTING_DOWN:
            why_not = self._state.slots.why_taken(order.refuge, order.order_id) or (
                self.why_no_drop(order, order.refuge))
            return OrderReason.NO_PLACE(why=why_not) if (
                why_not and site.deep_lane_of(order.refuge)) else None
        is_in_the_way = (site.deep_lane_of(order.place('drop'))
                         or site.deep_lane_at(self._view.node(robot))
                         or self._state.robots[robot].parking)
        return order.reason if order.held_ms and is_in_the_way else None

    def would_bury(self, order: OrderRecord) -> bool:
        """Return whether a loaded robot is about to bury a load that a waiting order needs."""
        place = order.place('drop')
        lane = self._site.deep_lane_of(place)
        if lane is None or lane.is_fifo or order.source or order.state != State.TO_DROP:
            return False
        others = (self._state.live[one] for behind in _behind(lane, place)
                  if behind in self._state.ledger.stock and not self.is_buried(behind, 'pick')
                  for one in self._graph.picks_of(behind))
        return any(not one.robot and self._is_due(one) and not self._state.comes_after(one)
                   for one in others)

    def _is_due(self, order: OrderRecord) -> bool:
        return self._graph.is_due(order) and order.only_robot not in self._view.out_of_service

    def is_deadlocked(self, order: OrderRecord) -> bool:
        """Return whether loaded robots wait for each other's lanes, and this one is to yield."""
        if not (self._site.deep_lanes and order.held_ms):
            return False
        circle = self._graph.circle(order)
        last = max((one.order_id for one in circle if one.robot), default=None)
        return order.order_id == last and any(
            as_reason(one.reason).part(*BY_DEEP_LANE) for one in circle)

    def _running_behind(self, order: OrderRecord, lane: DeepLane, place: str) -> Iterator[str]:
        """Yield the running orders that need a place behind one, if only to put a load back."""
        state, free = self._state, self.free_behind(place)
        for behind in _behind(lane, place)[:len(free) + (not lane.is_fifo)]:
            yield from sorted(set(state.slots.picks_at(behind)) - {order.order_id})
        for behind in free:
            for other in map(state.live.__getitem__, state.slots.aims_at(behind, order.order_id)):
                is_there = other.state in (State.AT_DROP, State.DROPPING)
                if not (is_there or self._may_take(order, behind, other)):
                    yield other.order_id

    @staticmethod
    def _why_later(lane: DeepLane, orders: Iterator[str]) -> Optional[str]:
        return next((OrderReason.LANE_AWAITED(lane=lane.name, order=one) for one in orders), None)

    def _why_buried(self, order: OrderRecord, lane: DeepLane, place: str,
                    from_exit: bool) -> Optional[str]:
        state, index = self._state, lane.places.index(place)
        own = None if order.state in saga.CARRYING else order.place('pick')
        loads = [one for one in occupied(state, lane) if lane.places[one] != own]
        front = ([lane.places[one] for one in loads[::-1] if one > index] if from_exit
                 else [lane.places[one] for one in loads if one < index])
        if not front:
            return None
        names = first_few((f'{state.ledger.stock.get(one) or "a load"} at {one}' for one in front),
                          _LOADS_NAMED)
        key = state.index, order.order_id, lane.places[loads[-1 if lane.is_fifo else 0]]
        if key not in self._removers:  # the places of a lane are asked for one after the other
            self._removers = {key: self._remover(order, key[-1])}
        if first := self._removers[key]:
            return OrderReason.BURIED_UNTIL(place=place, loads=names, order=first)
        return OrderReason.BURIED(place=place, loads=names)

    def _remover(self, order: OrderRecord, place: str) -> Optional[str]:
        """Return an order that will take the load at a place, which nothing is in front of."""
        # A loaded robot cannot count on an order that may need this very robot.
        able = self._graph.first_able([one for one in self._graph.removers(place)
                                       if one.robot or order.state not in saga.CARRYING], order)
        return dropping_at(self._state, place) or (able.order_id if able else None)


def _behind(lane: DeepLane, place: str) -> Sequence[str]:
    return lane.places[lane.places.index(place) + 1:]
