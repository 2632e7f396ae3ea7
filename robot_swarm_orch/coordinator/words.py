# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a leader can tell people about robots that stand: who waits for what, who is silent."""

from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain import own_places
from robot_swarm_orch.domain.charging import CHARGER_QUEUE, CHARGING, DETAINED
from robot_swarm_orch.domain.confirmations import WAIT_KIND
from robot_swarm_orch.domain.order_reasons import STRANDED
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.types import OrderKind, Reason

_FRESH_S = 1.0
_TO_PICK = State.TO_PICK, State.AT_PICK, State.PICKING, State.PICK_IN_DOUBT


def waits(leader, now_s):
    """
    Return what keeps robots from their next node, as rows (robot, node, kind, holder, waited [s]).

    leader: coordinator.leader.Leader. Robots that say themselves that they are at the end of what
    they hold, with the kinds of `Traffic.obstacle`; those at a place whose conveyor is not ready;
    and those that get no order since they carry a load of none (`load`). The holder of a `device`
    is its name, that of a `confirmation` the order's id and reason, and that of a `load` the place
    where the robot's last order was stranded, if it was. Each stall adds a row (`Stall.as_wait`),
    and so does an order at a rack (`domain/own_places.py`).
    """
    names, rows = leader.keeper.names, []
    charging = dict(leader.dispatch.fleet.charging.waits())
    detained = {} if leader.state.alarms.is_site_wide else leader.dispatch.round.claims.detained
    for number, name in enumerate(names):
        report = leader.reports.report_of(number)
        if report is None or not leader.reports.is_heard(now_s, number, _FRESH_S):
            continue
        at = leader.availability.node(name)
        if report.carrying and leader.state.is_idle(name):
            rows.append((name, at, 'load', stranded_at(leader.state, name), 0.0))
        order = leader.state.live.get(leader.state.robots[name].order_id)
        if order is not None:
            rows += _own_place(leader.availability.site, order)
        if order is not None and order.wait_ms:
            rows.append((name, at, WAIT_KIND, f'{order.order_id} {order.wait_reason}',
                         round(0.001 * (leader.log_time_ms(now_s) - order.wait_ms), 1)))
            continue
        device = '' if order is None else leader.handovers.needed_by(now_s, order)
        if device:
            rows.append((name, at, 'device', device,
                         round(leader.handovers.asked_for_s(now_s, device), 1)))
            continue
        if name in detained and report.goal < 0:
            rows.append((name, at, DETAINED, str(detained[name]), 0.0))
        elif name in charging and report.goal < 0 and report.held:
            rows.append((name, at, CHARGING if charging[name] else CHARGER_QUEUE,
                         charging[name], 0.0))
        if report.safety != Reason.AUTHORITY:
            continue
        obstacle = leader.traffic.obstacle(number)
        door = leader.devices.shut_before(now_s, report.held if obstacle is None else (
            obstacle.node,) if obstacle.kind == 'device' else ())
        if door is not None:
            rows.append((name, *door, round(leader.traffic.waiting_s(now_s, number), 1)))
        elif obstacle is not None:
            node, kind, holder = obstacle
            rows.append((name, node, kind, '' if holder is None else names[holder],
                         round(leader.traffic.waiting_s(now_s, number), 1)))
    return rows + [stall.as_wait() for stall in leader.stall_monitor.stalls]


def _own_place(site, order):
    """Return a row with the next place of a running order, if its node has another name."""
    is_to_pick = order.leg_kind == OrderKind.MOVE and order.state in _TO_PICK
    place = site.places.get(order.refuge or order.place('pick' if is_to_pick else 'drop'))
    return [] if place is None or site.place_at(place.node) is place else [
        own_places.as_wait(order.robot, place.node, place.name)]


def stranded_at(state, robot: str) -> str:
    """Return where the load of a robot's last order was stranded, '' if not or long ago."""
    last = next((order for order in reversed(state.ended.newest()) if order.robot == robot), None)
    reason = as_reason(last.reason if last else '')
    return reason.args['place'] if reason.code in STRANDED else ''


def silent(leader, now_s):
    """Return for how long [s] the leader has not heard robots, of those silent for over 1 s."""
    ages = leader.reports.ages_s(now_s)
    return {name: round(age_s, 1) for name, age_s in ages if age_s > _FRESH_S}
