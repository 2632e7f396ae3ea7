# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends a robot that carries a load without an order to a place chosen by an operator.

So it is with a robot that comes back after its load was said to stand elsewhere, or that somebody
loaded by hand. It gets no order, since it could not pick, and no order calls for its drop.

It gets one that begins after the pick: an order to move the load from the place where it goes to
that same place, with the way there and the pick told as done. These are the events of any order,
so every release folds them alike.
"""

from typing import Callable, Optional

from robot_swarm_orch.coordinator.intake import why_no_load_place
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.lane_stock import is_enclosed, occupied
from robot_swarm_orch.domain.ack_reasons import AckReason
from robot_swarm_orch.domain.operator_commands import Unloading
from robot_swarm_orch.domain.order_reasons import Bar, OrderReason
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import CommandKind, OrderKind, Outcome

WHY = OrderReason.HAS_STRAY_LOAD()


def why_not_unload(act: Unloading, state: FleetState, reports: ReportBook, site: Site) -> str:
    """
    Return why a robot can't bring the load that it carries somewhere (Unloading), '' if it can.

    state: FleetState. reports: ReportBook. site: Site.
    """
    robot, record = act.robot, state.robots.get(act.robot)
    if record is None:
        return OrderReason.ROBOT_UNKNOWN(robot=robot)
    if record.order_id:
        return (f'{robot} is executing order {record.order_id}: cancel the order to make it set '
                'its load down')
    report, bar = reports.report_of(state.keeper.numbers[robot]), state.why_not_idle(robot)
    if bar is None and report is None:
        bar = Bar.OFFLINE
    if bar is None and robot in state.pauses.drained:
        bar = Bar.DRAINED
    if bar is not None:
        return bar(who=robot, count=1)
    if not report.carrying:
        return f'{robot} reports no load'
    return (why_no_load_place(act.place, site) or state.slots.why_taken(act.place)
            or _why_inaccessible(robot, act.place, state, site) or '')


def _why_inaccessible(robot: str, place: str, state: FleetState, site: Site) -> Optional[str]:
    """Return that a place is beyond a robot's reach, or behind loads from each end of its lane."""
    if not site.can_reach(robot, place):
        return OrderReason.PLACE_OUT_OF_REACH(place=place, robot=robot,
                                              height_m=site.places[place].height_m)
    lane = site.deep_lane_of(place)
    if lane and is_enclosed(lane, site.places[place].node, occupied(state, lane)):
        return f'{place} is behind a load in the deep lane {lane.name}'
    return None


def unload(act: Unloading, state: FleetState, command: Callable) -> tuple:
    """
    Return the events that let a robot bring the load that it carries to a place.

    act: Unloading. command(robot, kind, place, order_id): makes an events.CommandSent. The second
    one tells whether it was done.
    """
    # With what stands behind it, an id of an order fits its 64 characters.
    robot, place, order_id = act.robot, act.place, state.free_id(act.robot[:56])
    seq, steps = state.robots[robot].command_seq, []
    for kind in (CommandKind.GO, CommandKind.PICK):
        seq += 1
        steps += [command(robot, kind, place, order_id),
                  events.CommandAcked(robot, seq, int(Outcome.DONE), AckReason(WHY))]
    spec = OrderSpec(order_id, order_id, OrderKind.MOVE, place, place, robot=robot,
                     client=act.operator_id)
    return (events.OrderPlaced(spec),
            events.TaskAssigned(order_id, robot, WHY), *steps,
            command(robot, CommandKind.GO, place, order_id))
