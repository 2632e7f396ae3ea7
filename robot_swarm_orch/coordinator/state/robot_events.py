# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Applies events about robots, lanes and the site to the fleet state.

Each function takes the FleetState, the event and the Effects, and returns '' when done, else why
not; what is refused changes nothing. What happens to orders stands in `order_acts.py`.
"""

from typing import Set

from robot_swarm_orch.coordinator.state import commands, events, saga
from robot_swarm_orch.coordinator.state.alarms import Fleet
from robot_swarm_orch.coordinator.state.keeper import NOBODY
from robot_swarm_orch.coordinator.state.records import Effects, RobotRecord
from robot_swarm_orch.coordinator.state.saga import Event
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import CommandKind


def lay_site(state: Fleet, event: events.SiteLaid, effects: Effects) -> str:
    """Apply a SiteLaid."""
    return state.keeper.lay_site(event.site_hash, event.node_count)


def enrol(state: Fleet, event: events.Enrolled, effects: Effects) -> str:
    """Apply an Enrolled."""
    coming = state.versions.coming
    if coming is not None and (event.node >= coming.now.count or event.node in coming.gone):
        return f'the site is changing, and node {event.node} is not in both versions'
    number = state.keeper.numbers.get(event.robot)
    was_enrolled = number is not None and state.keeper.enrolled[number]
    why_not = state.keeper.enrol(event.robot, event.node)
    if not why_not and event.robot not in state.robots:
        state.robots[event.robot] = RobotRecord(idle_ms=state.time_ms)
    if not why_not:
        state.robots[event.robot].is_retired = False
    if not why_not and event.stays and not was_enrolled:
        state.pauses.newcomers.add(event.robot)
    return why_not


def clear(state: Fleet, event: events.Cleared, effects: Effects) -> str:
    """Apply a Cleared."""
    if _is_unknown(state, event.robot):
        return OrderReason.ROBOT_UNKNOWN(robot=event.robot)
    why_not = state.keeper.clear(event.robot, event.occupied)
    if why_not:
        return why_not
    record = state.robots[event.robot]
    record.lost, record.parking, record.open = False, '', None
    state.pauses.newcomers.discard(event.robot)
    state.pauses.manual.discard(event.robot)
    state.tell_order(record, Event.CLEARED, effects, OrderReason.ROBOT_CLEARED(robot=event.robot))
    return ''


def retire(state: Fleet, event: events.Retired, effects: Effects) -> str:
    """Apply a Retired."""
    robot, keeper = event.robot, state.keeper
    if robot not in state.robots:
        return OrderReason.ROBOT_UNKNOWN(robot=robot)
    record, number = state.robots[robot], keeper.numbers[robot]
    if keeper.enrolled[number] or keeper.reserved_by(number) or number in keeper.blocked.values():
        return OrderReason.ROBOT_ON_FLOOR(robot=robot)
    order_id = record.order_id or min((order_id for order_id, order in state.live.items()
                                       if order.only_robot == robot), default=None)
    if order_id:
        return OrderReason.ROBOT_STILL_NEEDED(robot=robot, order=order_id)
    record.is_retired = effects.ways = True
    for listed in (state.pauses.robots, state.pauses.drained, state.pauses.manual):
        listed.discard(robot)
    return ''


def _is_unknown(state: Fleet, robot: str) -> bool:
    return robot not in state.robots or state.robots[robot].is_retired


def register_boot(state: Fleet, event: events.BootRegistered, effects: Effects) -> str:
    """Apply a BootRegistered."""
    number = state.keeper.numbers.get(event.robot)
    if number is not None and state.keeper.boots[number] == event.boot_id != NOBODY:
        return ''
    if event.site_hash and event.site_hash not in state.versions.hashes(state.keeper):
        return 'it uses another version of the site'
    why_not = state.keeper.register_boot(event.robot, event.boot_id)
    if not why_not:
        record = state.robots[event.robot]
        if record.open is not None and record.open.kind in commands.DRIVES:
            # A new boot knows nothing of its drives. A pick, drop or work is in its journal.
            record.open, record.parking = None, ''
        effects.booted.append(event.robot)
    return why_not


def change_authority(state: Fleet, event: events.AuthorityChanged, effects: Effects) -> str:
    """Apply an AuthorityChanged."""
    keeper = state.keeper
    before = keeper.heirs.copy()
    counted = keeper.apply_rows(event.rows)
    keeper.name_heirs(state.index, counted, event.heirs, event.declining)
    owners: set = {keeper.owner.get(node) for node, _ in before.items() ^ keeper.heirs.items()}
    effects.granted += (*counted, *sorted(owners.difference(counted, (None,))))
    return ''


def lose(state: Fleet, event: events.RobotLost, effects: Effects) -> str:
    """Apply a RobotLost."""
    record = state.robots.get(event.robot)
    if record is None or record.lost:
        return 'unknown or already lost'
    record.lost = True
    order = state.live.get(record.order_id)
    if order is not None and Event.SILENT in saga.TRANSITIONS[saga.State(order.state)]:
        record.open = None
        state.move(order, Event.SILENT, effects, OrderReason.ROBOT_SILENT(robot=event.robot))
    elif record.open is not None and record.open.kind == CommandKind.PARK:
        # It may never get there; others need the place, such as a charger.
        record.open, record.parking = None, ''
    return ''


def find(state: Fleet, event: events.RobotFound, effects: Effects) -> str:
    """Apply a RobotFound."""
    record = state.robots.get(event.robot)
    if record is None or not record.lost:
        return 'unknown or not lost'
    record.lost = False
    return ''


def block(state: Fleet, event: events.WayBlocked, effects: Effects) -> str:
    """Apply a WayBlocked."""
    effects.ways = True
    why_not = state.keeper.shut(event.nodes, event.edges)
    if not why_not:
        state.alarms.blocked |= state.alarms.lanes.intersection(event.edges)
    return why_not


def unblock(state: Fleet, event: events.WayUnblocked, effects: Effects) -> str:
    """Apply a WayUnblocked."""
    effects.ways = True
    state.alarms.blocked = state.alarms.blocked.difference(event.edges)
    return state.keeper.reopen(
        event.nodes, [lane for lane in event.edges if lane not in state.alarms.lanes])


def pause(state: Fleet, event: events.PauseSet, effects: Effects) -> str:
    """Apply a PauseSet."""
    if event.robot and _is_unknown(state, event.robot):
        return OrderReason.ROBOT_UNKNOWN(robot=event.robot)
    state.pauses.set(event.robot, event.area, event.is_paused)
    effects.ways = True
    if not event.is_paused and event.robot in state.pauses.newcomers:
        state.pauses.newcomers.remove(event.robot)
        effects.freed.append(event.robot)
    return ''


def drain(state: Fleet, event: events.DrainSet, effects: Effects) -> str:
    """Apply a DrainSet."""
    why_not = _list(state, event.robot, state.pauses.drained, event.is_drained)
    effects.ways |= not why_not
    return why_not


def take_over(state: Fleet, event: events.ManualSet, effects: Effects) -> str:
    """Apply a ManualSet."""
    return _list(state, event.robot, state.pauses.manual, event.is_manual)


def _list(state: Fleet, robot: str, listed: Set[str], is_in: bool) -> str:
    """Put a robot on a list, or take it off."""
    if _is_unknown(state, robot):
        return OrderReason.ROBOT_UNKNOWN(robot=robot)
    (listed.add if is_in else listed.discard)(robot)
    return ''


APPLY = {
    events.SiteLaid: lay_site,
    events.Enrolled: enrol,
    events.Cleared: clear,
    events.Retired: retire,
    events.BootRegistered: register_boot,
    events.AuthorityChanged: change_authority,
    events.RobotLost: lose,
    events.RobotFound: find,
    events.WayBlocked: block,
    events.WayUnblocked: unblock,
    events.PauseSet: pause,
    events.DrainSet: drain,
    events.ManualSet: take_over,
}
"""The function that applies each of these events."""
