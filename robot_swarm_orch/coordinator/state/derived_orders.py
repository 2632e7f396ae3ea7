# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Derives rescues, parts and repetitions from the order that they come from.

Each is the original's specification with some fields replaced, so a new field of an order is kept
unless it is dropped here.
"""

from dataclasses import replace
from typing import Optional, Tuple

from robot_swarm_orch.coordinator.state.events import OrderPlaced
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.sequence_binding import may_load_robot
from robot_swarm_orch.domain.load_reports import with_expected_load
from robot_swarm_orch.domain.orders import content_digest, Leg, MOMENTS, OrderKind
from robot_swarm_orch.domain.recurrence import next_s


def rescue_of(order: OrderRecord, place: str, order_id: str,
              time_ms: int) -> Optional[OrderRecord]:
    """Return the order that continues one whose load is at `place`; None if nothing is left."""
    legs = _later_legs(order)
    bound_robot = order.bound_robot if legs and may_load_robot(order) else ''
    if place not in (order.target, order.present.drop):
        legs = (_resumed_leg(order, place), *legs)
    if not legs:
        return None
    # The stranded robot may be broken, so any robot may do it. Its dependencies were met when the
    # order began, the series goes on with the next repetition, and no client has submitted it.
    spec = replace(order.spec, order_id=order_id, legs=legs, robot='', after=(), repeat='')
    if len(legs) == 1 and legs[0].kind == OrderKind.MOVE:
        spec = replace(spec, **vars(legs[0]), legs=())
    return OrderRecord(spec, time_ms, place_groups=order.place_groups, is_rescue=True,
                       bound_robot=bound_robot)


def keep_label(order: OrderRecord, rescue: OrderRecord) -> None:
    """Pass the `loadId` parameter on to a rescue that fetches the load; it holds at any place."""
    spec, leg = rescue.spec, rescue.present
    if order.load_label and leg.load_id == order.load:
        work = replace(leg.work, pick_parameters=with_expected_load(leg.work.pick_parameters,
                                                                    order.load_label))
        rescue.spec = (replace(spec, legs=(replace(leg, work=work), *spec.legs[1:])) if spec.legs
                       else replace(spec, work=work))


def _later_legs(order: OrderRecord) -> Tuple[Leg, ...]:
    """Return the legs behind the present one as they were ordered, an inspection still whole."""
    counted = 0
    for number, leg in enumerate(order.legs):
        if counted > order.leg:
            return order.legs[number:]
        counted += leg_count(leg)
    return ()


def _resumed_leg(order: OrderRecord, place: str) -> Leg:
    """Return the present leg with its pick at `place`."""
    leg = order.present
    work = leg.work
    if place != (order.origin or leg.pick):  # a fork height, say, holds for the ordered place only
        confirm = work.confirm
        work = replace(work, pick_parameters=(), confirm=replace(confirm, at='drop')
                       if confirm and confirm.applies_to('drop') else None)
    return replace(leg, pick=place, load_id=order.load, work=work,
                   alternates=tuple(other for other in leg.alternates if other != place))


def part_of(order: OrderRecord, number: int, places: Tuple[str, ...], time_ms: int) -> OrderRecord:
    """Return the part of an inspection that has this number, from 1, and these places."""
    # The whole order is the member of its group and of its series, and what the client submitted.
    spec = replace(order.spec, order_id=f'{order.order_id}.p{number}', places=places, group='',
                   repeat='')
    return OrderRecord(spec, time_ms, place_groups=order.place_groups, parent=order.order_id)


def first_of(event: OrderPlaced, now_s: float) -> OrderPlaced:
    """
    Return an order as it is accepted at a ROS time: a repeated one waits for its first moment.

    A deadline before that, such as "within two hours", counts from there.
    """
    if not event.repeat or event.not_before_s or event.appointment_s:
        return event
    first_s, deadline_s = next_s(event.repeat, now_s), event.deadline_s
    if 0.0 < deadline_s < first_s:
        deadline_s += first_s - now_s
    return replace(event, spec=replace(event.spec, not_before_s=first_s, deadline_s=deadline_s))


def repetition_of(order: OrderRecord, order_id: str, later_s: float) -> OrderPlaced:
    """Return an order once more, with its times later; only the first waits for other orders."""
    spec = replace(order.spec, order_id=order_id, after=(), **{
        name: getattr(order.spec, name) + later_s
        for name in MOMENTS if getattr(order.spec, name)})
    return OrderPlaced(spec, content_digest(spec), order.place_groups)
