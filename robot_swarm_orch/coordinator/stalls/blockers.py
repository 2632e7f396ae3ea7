# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds what keeps one robot from advancing: another robot, a device, an operator or a fault."""

from typing import NamedTuple, Optional, Protocol, Tuple

from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.right_of_way.devices import Devices, patience_s
from robot_swarm_orch.coordinator.right_of_way.handovers import Handovers
from robot_swarm_orch.coordinator.right_of_way.reservation_request import Obstacle
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import Mode, Reason, Report, UNDOCK_FAILED

_NO_FAULT = frozenset((Reason.NONE, Reason.AUTHORITY, Reason.PEER))
_BY_OPERATOR = frozenset((Reason.EMERGENCY, Reason.FIRST_ORDER))


class Fleet(Protocol):
    """The part of `Leader` that stall detection reads; importing it would be circular."""

    keeper: Keeper
    state: FleetState
    reports: ReportBook
    devices: Devices
    handovers: Handovers
    traffic: Traffic


class Blocker(NamedTuple):
    """
    What one robot waits for; all empty if that is unknown.

    cause: (cause, culprit) that does not pass by itself. robots: it waits for any of these.
    works: it works, or must charge, at a place. device_s: how long its door or lift may take [s].
    to_confirm: its order, if that work is to wait for a confirmation.
    """

    cause: Optional[Tuple[str, str]] = None
    robots: Tuple[int, ...] = ()
    works: bool = False
    device_s: float = 0.0
    to_confirm: str = ''


def out_of_service(fleet: Fleet, number: int) -> str:
    """Return the cause if a robot is not expected to drive, else ''."""
    report, name = fleet.reports.report_of(number), fleet.keeper.names[number]
    if report is None or not fleet.keeper.enrolled[number] or fleet.state.robots[name].lost:
        return 'failed_robot'
    if (report.mode == Mode.MANUAL or report.emergency_stop or report.safety in _BY_OPERATOR
            or fleet.traffic.is_paused(number)):
        return 'stopped_robot'
    return '' if report.mode == Mode.AUTOMATIC else 'failed_robot'


def blocker_of(now_s: float, fleet: Fleet, site: Site, number: int) -> Blocker:
    """Return what a robot waits for."""
    name, cause = fleet.keeper.names[number], out_of_service(fleet, number)
    if cause:
        return Blocker((cause, name))
    report = fleet.reports.report_of(number)
    order = fleet.state.live.get(fleet.state.robots[name].order_id)
    handover = '' if order is None else fleet.handovers.needed_by(now_s, order)
    if handover and any(one.name == handover and one.place in fleet.handovers.out_of_order(now_s)
                        for one in site.handovers):
        return Blocker(('device', handover))
    if UNDOCK_FAILED in report.errors:
        return Blocker(('fault', name))
    if order is not None and order.wait_ms:
        return Blocker(works=True, to_confirm=order.order_id)
    must_charge = report.goal < 0 and fleet.traffic.is_pinned(number, report)
    if handover or report.safety == Reason.PAYLOAD or must_charge:
        return Blocker(works=True)
    if 'no_way' in report.errors:
        return Blocker(('closed', node_name(site, report.goal)))
    if report.safety in (Reason.SCAN, Reason.DETECTION):
        ahead = fleet.keeper.owner.get(report.wanted[0], number) if report.wanted else number
        return Blocker(robots=(ahead,)) if ahead != number else Blocker(('obstacle', name))
    if report.safety not in _NO_FAULT:
        return Blocker(('fault', name))
    return _on_route(fleet, site, number, report, fleet.traffic.obstacle(number))


def _on_route(fleet: Fleet, site: Site, number: int, report: Report,
              obstacle: Optional[Obstacle]) -> Blocker:
    """Return what keeps a robot that could drive from its next node."""
    if obstacle is None or obstacle.kind == 'device':
        nodes = report.held if obstacle is None else (obstacle.node,)
        devices = [site.guards[node] for node in nodes if node in site.guards]
        for device in devices:
            if not fleet.devices.closed.isdisjoint(device.nodes):
                return Blocker(('device', f'{device.kind} {device.name}'))
        if devices:
            return Blocker(device_s=max(map(patience_s, devices)))
    elif obstacle.kind in ('shut', 'paused', 'barred'):
        return Blocker(('closed', node_name(site, obstacle.node)))
    robots = fleet.traffic.waits.waits_for(number)
    return Blocker(robots=tuple(robots if obstacle and obstacle.kind == 'area' else robots[:1]))
