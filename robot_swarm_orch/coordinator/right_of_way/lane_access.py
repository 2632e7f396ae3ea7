# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps robots away from the loads in deep lanes.

A lane is an area for one robot, so no robot sets a load down behind another's back. A
first-in-first-out lane has a *divider*: a closed edge that makes it two dead ends. The divider
belongs just behind the next load to pick, but never moves past a robot. So drops come from the
entry, picks from the exit, and a robot leaves the way it came, also under a new leader. Only
a robot whose way back people have blocked with a load leaves by the other end.

In each dead end the first load and all nodes behind it are barred. The exceptions are the node
that a robot is on, and the load that it is sent to pick, if it is empty and not behind a load.
"""

from typing import Dict, FrozenSet, List, Optional, Set, Tuple

from robot_swarm_orch.coordinator.state.events import LanesDivided
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.lane_stock import occupied, robot_in
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.routing.move_graph import Lane
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.model import DeepLane


class LaneAccess:
    """As of the last `update`: `dividers` by lane name, and `closed`, those in both directions."""

    def __init__(self, site: Site, state: BaseFleet):
        """Derive everything from the replicated state."""
        self._site, self._state = site, state
        self._stock, self._stock_changes = state.ledger.stock, state.ledger.journal.count
        self._in_use = set(site.deep_lanes)
        self._splits: Dict[str, int] = {}  # lane -> number of places on its entry side
        self._moved: Set[str] = set()      # lanes whose divider the log may lack
        self._barred_in: Dict[str, FrozenSet[int]] = {}
        self._barred: FrozenSet[int] = frozenset()
        self._barred_to: Dict[int, Tuple[FrozenSet[int], FrozenSet[int]]] = {}
        self._index = -1
        self.dividers: Dict[str, Lane] = {}
        self.closed: FrozenSet[Lane] = frozenset()
        self.update()

    def update(self) -> None:
        """Look again at the lanes that robots use or have just used, or whose stock changed."""
        state, site, ledger = self._state, self._site, self._state.ledger
        if not site.deep_lanes or self._index == state.index:
            return
        places = {state.live[one].refuge or state.live[one].place('drop') for one in state.engaged}
        slots = ledger.journal.since(self._stock_changes)
        is_current = ledger.is_open and ledger.stock is self._stock
        places.update(slots if slots is not None and is_current else ledger.slots)
        self._stock, self._stock_changes = ledger.stock, ledger.journal.count
        in_use = {lane.name for lane in (*map(site.deep_lane_of, places),
                                         *map(site.deep_lane_at, state.keeper.owner)) if lane}
        changed: Set[int] = set()
        for name in in_use | self._in_use:
            barred = self._survey(site.deep_lanes[name])
            changed |= barred.symmetric_difference(self._barred_in.get(name, ()))
            self._barred_in[name] = barred
        if changed:
            self._barred, self._barred_to = self._barred ^ changed, {}
        self._in_use, self._index = in_use, state.index

    def _survey(self, lane: DeepLane) -> FrozenSet[int]:
        """Move a lane's divider; return its barred nodes."""
        loads, split = occupied(self._state, lane), len(lane.nodes)
        if lane.exit is not None:
            split = self._splits[lane.name] = self._split(lane, loads)
            edge = (lane.entry, *lane.nodes)[split], (*lane.nodes, lane.exit)[split]
            if edge != (before := self.dividers.get(lane.name, ())):
                self.dividers[lane.name] = edge
                self._moved.add(lane.name)
                self.closed = self.closed.difference((before, before[::-1])) | {edge, edge[::-1]}
        return frozenset(lane.nodes[min(loads[0], split):max(loads[-1] + 1, split)] if loads
                         else ())

    def _split(self, lane: DeepLane, loads: List[int]) -> int:
        wanted = loads[-1] if loads else len(lane.nodes)
        held = [index for index, node in enumerate(lane.nodes) if node in self._state.keeper.owner]
        if not held or loads and (loads[-1] < held[0] or held[-1] < loads[0]):
            return wanted
        logged = len(lane.nodes) - self._state.ledger.exit_sides.get(lane.name, 0)
        split = self._splits.get(lane.name, logged)
        if held[0] < split <= held[-1]:  # it is driving around, from one end to the other
            return split
        return max(wanted, held[-1] + 1) if held[0] < split else min(wanted, held[0])

    def decide(self) -> List[LanesDivided]:
        """Update; return the event that logs moved dividers with the grants that rely on them."""
        self.update()
        ledger = self._state.ledger
        if not (self._moved and ledger.is_open):
            return []
        sides = ((name, len(self._site.deep_lanes[name].nodes) - self._splits[name])
                 for name in sorted(self._moved))
        rows = tuple(row for row in sides if row[1] != ledger.exit_sides.get(row[0], 0))
        self._moved.clear()
        return [LanesDivided(rows)] if rows else []

    def barred_to(self, number: int, at: int, is_loaded: bool = False) -> FrozenSet[int]:
        """Return where a robot whose base ends at a node may not be, by its type or for loads."""
        state, name = self._state, self._state.keeper.names[number]
        order = state.live.get(state.robots[name].order_id)
        pick = (self._site.places.get(order.place('pick'))
                if order and order.state == State.TO_PICK
                and not (is_loaded or self._is_walled_in(at)) else None)
        exempt = self._barred.intersection((at, pick.node) if pick else (at,))
        if number not in self._barred_to or self._barred_to[number][0] != exempt:
            barred = self._barred - exempt if exempt else self._barred
            by_type = self._site.barred_to(name)
            self._barred_to[number] = exempt, barred | by_type if by_type else barred
        return self._barred_to[number][1]

    def _is_walled_in(self, node: int) -> bool:
        """Return whether a load is between a node and its way out; people can cause that."""
        lane = self._site.deep_lane_at(node)
        if lane is None:
            return False
        index = lane.nodes.index(node)
        on_entry_side = index < self._splits.get(lane.name, len(lane.nodes))
        return not self._barred.isdisjoint(
            lane.nodes[:index] if on_entry_side else lane.nodes[index + 1:])

    def robot_behind(self, place: str, carrier: Optional[str] = None) -> Optional[str]:
        """
        Return the robot that would be walled in by a new load at a place, or run into it.

        carrier: the robot that the load is taken from. It can back out from under the load.
        """
        state, lane = self._state, self._site.deep_lane_of(place)
        if lane is None or place in state.ledger.stock:
            return None
        self.update()
        index, split = lane.places.index(place), self._splits.get(lane.name, len(lane.nodes))
        nodes = lane.nodes[index:split] if index < split else lane.nodes[split:index + 1]
        robot, keeper = robot_in(state, lane), state.keeper
        if robot is None or keeper.owner.keys().isdisjoint(nodes):
            return None
        is_there = set(keeper.owned[keeper.numbers[robot]]) == {lane.nodes[index]}
        return None if robot == carrier and is_there else robot
