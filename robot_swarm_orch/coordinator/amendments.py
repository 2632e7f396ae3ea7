# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks a new destination against the site and the order's robot, which the fleet state cannot.

The check is made when the change is proposed, so that no decision lies between the two.
"""

from dataclasses import replace
from typing import Optional, Union

from robot_swarm_orch.coordinator.assignment.availability import Availability, why_none
from robot_swarm_orch.coordinator.assignment.place_groups import PlaceGroups
from robot_swarm_orch.coordinator.intake import why_no_transport
from robot_swarm_orch.coordinator.state import destinations, saga
from robot_swarm_orch.coordinator.state.events import DestinationChanged
from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.load_rules import means_next_load
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.site.workflow.place_groups import places_for
from robot_swarm_orch.util.spelling import composed


def checked(event: DestinationChanged, view: Availability,
            groups: PlaceGroups) -> Union[DestinationChanged, str]:
    """Return the event to propose, or why the destination is rejected."""
    order, drop = view.state.live.get(event.order_id), composed(event.drop)
    event = replace(event, drop=drop, is_group=drop in view.site.place_groups)
    if order is None or destinations.why_fixed(order):  # the fleet state answers
        return event
    if why_not := _why_invalid(order, drop, view):
        return event if destinations.is_met(order, drop) else why_not
    if not order.robot:
        return event
    place = destinations.destination_of(order)
    if place in view.site.place_groups.get(drop, ()) and not groups.why_reserved(
            place, order.order_id):
        return replace(event, kept_place=place)
    return replace(event, unusable=_why_unusable(order, event, view, groups) or None)


def warning(order_id: str, view: Availability) -> Optional[str]:
    """Return the answer to an accepted change, if the new destination has no room now."""
    order = view.state.live.get(order_id)
    if order is None or destinations.why_fixed(order):
        return None
    drop, slots, lanes = destinations.destination_of(order), view.state.slots, view.deep_lanes
    places = places_for(view.site, drop, OrderKind.MOVE)
    if not all(place in slots.loads or lanes.is_buried(place, 'drop')
               or slots.why_taken(place, order_id) for place in places or (drop,)):
        return None
    why = (OrderReason.GROUP_FULL(group=drop) if places
           else slots.why_taken(drop, order_id) or lanes.why_no_drop(order, drop))
    return OrderReason.GOES_TO_FULL(order=order_id, place=drop, why=why) if why else None


def _why_invalid(order: OrderRecord, drop: str, view: Availability) -> Optional[str]:
    """Return why an order could not have been submitted with a destination."""
    leg, coming = destinations.last_transport(order), view.state.versions.coming
    has_begun = destinations.is_last_transport(order) and (order.robot or order.source)
    if has_begun:
        leg = replace(leg, load_id=order.load_of_leg)
    if (has_begun or _is_next_to_fetch(order, view.state.ledger)) and drop in (
            order.place('pick'), order.refuge):
        why_not: Optional[str] = (f'{drop} is where its load is picked up: cancel the order to '
                                  'leave it there')
    elif coming is not None and drop in coming.places:
        why_not = f'a site change in progress affects {drop}: try again later'
    else:
        why_not = why_no_transport(replace(leg, drop=drop, alternates=()), view.site)
    return why_not and destinations.rejection(order, why_not)


def _is_next_to_fetch(order: OrderRecord, ledger: Ledger) -> bool:
    """Return whether the last transport of an order by load will find it where it is now."""
    return (order.follows_load and destinations.is_last_transport(order)
            and len(ledger.named_by[order.load]) == 1 and order.load not in ledger.claimed_by
            and not means_next_load(order, None))


def _why_unusable(order: OrderRecord, event: DestinationChanged, view: Availability,
                  groups: PlaceGroups) -> str:
    """Return why the robot of an order cannot deliver to the new destination."""
    drop, robot = event.drop, order.robot
    if not destinations.is_last_transport(order) or order.state in saga.SETTING_DOWN:
        places = places_for(view.site, drop, OrderKind.MOVE) if event.is_group else (drop,)
        return why_none(view.why_closed(robot, place) for place in places)
    amended = replace(order, spec=destinations.with_destination(order.spec, drop), target='',
                      place_groups=order.place_groups + (drop,) * event.is_group)
    if event.is_group:
        return groups.why_not_begin(amended, robot, {})
    pick = None if order.state in saga.CARRYING else order.place('pick')
    return (view.why_no_drop(amended, drop) or view.why_closed(robot, drop, pick)
            or groups.choice.why_needed(order.order_id, drop) or '')
