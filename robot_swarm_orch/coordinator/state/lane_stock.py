# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the fleet state knows of the loads and robots in deep lanes."""

from typing import List, Optional

from robot_swarm_orch.coordinator.state.events import LanesDivided, PickPlaceFreed
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.site.model import DeepLane

_MAYBE_DOWN = frozenset((State.DROPPING, State.DROP_IN_DOUBT, State.SETTING_DOWN,
                         State.SET_DOWN_IN_DOUBT))


def dropping_at(state: BaseFleet, place: str) -> Optional[str]:
    """Return the order whose load may be at a place already, although the ledger lacks it."""
    return next((one for one in state.slots.aims_at(place)
                 if state.live[one].state in _MAYBE_DOWN), None)


def occupied(state: BaseFleet, lane: DeepLane) -> List[int]:
    """Return the positions in a lane that may hold a load; 0 is next to the entry."""
    stock = state.ledger.stock
    return [index for index, place in enumerate(lane.places)
            if place in stock or dropping_at(state, place)]


def loads_in_front(state: BaseFleet, lane: DeepLane, place: str, from_exit: bool) -> List[str]:
    """Return the places with loads between one end of a lane and a place, from that end on."""
    index, loads = lane.places.index(place), occupied(state, lane)
    return [lane.places[one] for one in (loads[::-1] if from_exit else loads)
            if (one > index if from_exit else one < index)]


def is_enclosed(lane: DeepLane, node: int, loads: List[int]) -> bool:
    """Return whether loads at some positions, in ascending order, cut a node off from each end."""
    return bool(loads) and loads[0] < lane.nodes.index(node) < (
        loads[-1] if lane.is_fifo else len(lane.nodes))


def divide(state: BaseFleet, event: LanesDivided, effects: Effects) -> str:
    """Apply a LanesDivided; return why not, '' if done, as for every event."""
    if not state.ledger.is_open:
        return 'the load ledger is not open'
    for lane, count in event.exit_sides:
        state.ledger.exit_sides.pop(lane, None)
        if count:
            state.ledger.exit_sides[lane] = count
    return ''


def free_pick_place(state: BaseFleet, event: PickPlaceFreed, effects: Effects) -> str:
    """Apply a PickPlaceFreed."""
    order = state.live.get(event.order_id)
    if (order is None or order.leg != event.leg or not state.ledger.is_open
            or order.state not in (State.TO_DROP, State.AT_DROP)):
        return 'no load of this order is in transit'
    order.has_freed_pick = True
    state.index_order(order)
    state.touch(order, effects)
    return ''


def robot_in(state: BaseFleet, lane: DeepLane) -> Optional[str]:
    """Return the robot that has reserved a node of a lane."""
    keeper = state.keeper
    return next((keeper.names[keeper.owner[node]] for node in lane.nodes if node in keeper.owner),
                None)
