# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Applies the log entries of releases up to eb45212d as those releases did, and repairs the result.

Their rescues and parts lose fields, and an order that waits for such a rescue does not learn of
its end. Later entries of the same log depend on that (assignments, acknowledgments, digests), so
it cannot be corrected during replay. Do not change `rescue_of` or `part_of`.

A replica of those releases that was restored from a snapshot did follow the rescue's end, and the
log does not say which kind of replica the leader was. Replay assumes that it did not, since every
entry can then be applied, and learns otherwise from a digest (`accept_mismatch`).
"""

from dataclasses import replace
from typing import List, Optional, Tuple

from robot_swarm_orch.coordinator.state import order_dependencies
from robot_swarm_orch.coordinator.state.events import DependenciesRepaired
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.order_dependencies import Fleet, has_rescue_id
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.action_parameters import PLAIN
from robot_swarm_orch.domain.orders import Leg, OrderKind, OrderSpec


def rescue_of(order: OrderRecord, place: str, order_id: str,
              time_ms: int) -> Optional[OrderRecord]:
    """Return what `derived_orders.rescue_of` was in earlier releases."""
    present, *left = legs_of(order)[order.leg:]
    if place != (order.target if order.place_group('drop') else present.drop):
        others = tuple(other for other in present.alternates if other != place)
        work = PLAIN
        if order.confirm and order.confirm.applies_to('drop'):
            work = replace(present.work, pick_parameters=(),
                           confirm=replace(order.confirm, at='drop'))
        left.insert(0, Leg(OrderKind.MOVE, place, present.drop, others, (), order.load, work))
    if not left:
        return None
    spec = OrderSpec(
        order_id, order.trace_id, OrderKind.SEQUENCE, '', '', order.load, order.priority,
        order.deadline_s, legs=tuple(left), load_mass_kg=order.load_mass_kg, tools=order.tools,
        client=order.client, group=order.group)
    if (len(left) == 1 and left[0].kind == OrderKind.MOVE and not order.place_groups
            and not left[0].work.confirm):
        spec = replace(spec, kind=OrderKind.MOVE, legs=(), pick=place, drop=present.drop,
                       alternates=left[0].alternates)
    return OrderRecord(spec, time_ms, place_groups=order.place_groups)


def part_of(order: OrderRecord, number: int, places: Tuple[str, ...], time_ms: int) -> OrderRecord:
    """Return what `derived_orders.part_of` was in earlier releases."""
    return OrderRecord(OrderSpec(
        f'{order.order_id}.p{number}', order.trace_id, order.kind, '', '', '', order.priority,
        order.deadline_s, places=places, robot=order.only_robot, tools=order.tools,
        client=order.client, after=order.after, not_before_s=order.not_before_s,
        appointment_s=order.appointment_s, work=order.work), time_ms, parent=order.order_id)


def affected_orders(state: Fleet) -> List[str]:
    """Return the ids of the live orders that come after a rescue made by earlier rules."""
    rescues = (state.order(other) for other in state.ties.followers if has_rescue_id(other))
    return sorted({order_id for rescue in rescues if rescue is not None and not rescue.is_rescue
                   for order_id in state.ties.followers[rescue.order_id]})


def unfinished_rescue(state: Fleet, order: OrderRecord) -> Optional[OrderRecord]:
    """Return a rescue that an order still waits for although it failed or was cancelled."""
    rescues = map(state.ended.get, filter(has_rescue_id, order.after))
    found = next((one for one in rescues if one is not None and one.state != State.DONE), None)
    return None if found is None or _has_begun(state, order) else found


def _has_begun(state: Fleet, order: OrderRecord) -> bool:
    """Return whether work on an order has begun; earlier releases began some too soon."""
    return bool(order.parts_ended) or any(
        one.robot or one.leg or one.source for one in (order, *state.parts_of(order)))


def repair(state: Fleet, event: DependenciesRepaired, effects: Effects) -> str:
    """Apply a DependenciesRepaired."""
    order_ids = affected_orders(state)
    _follow_ended_rescues(state, order_ids, effects)
    for order in filter(None, map(state.live.get, order_ids)):
        for rescue in filter(None, map(state.live.get, filter(has_rescue_id, order.after))):
            rescue.is_rescue = True
        for one in (order, *state.parts_of(order)):
            state.touch(one, effects)
    return ''


def accept_mismatch(state: Fleet, effects: Effects) -> bool:
    """
    Return whether a digest may differ because the leader followed the end of an earlier rescue.

    If so, follow it too. Digests must agree again once the affected orders have ended.
    """
    order_ids = affected_orders(state)
    _follow_ended_rescues(state, order_ids, effects)
    return bool(order_ids)


def _follow_ended_rescues(state: Fleet, order_ids: List[str], effects: Effects) -> None:
    """End orders whose rescue was not done, or let them wait for the rescue of that rescue."""
    for order in filter(None, map(state.live.get, order_ids)):
        for other in filter(has_rescue_id, () if _has_begun(state, order) else order.after):
            order_dependencies.redirect(state, order, other,
                                        order_dependencies.successor(state, other))
        rescue = unfinished_rescue(state, order)
        if rescue is not None:
            order_dependencies.follow_end(state, order, rescue, effects)
