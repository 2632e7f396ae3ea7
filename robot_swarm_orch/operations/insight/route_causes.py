# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes on a robot's route: the robot, node or device that it is waiting for."""

from typing import Optional

from robot_swarm_orch.domain.robot_reasons import DeviceTrouble
from robot_swarm_orch.operations.insight.cause import Cause, CauseCode
from robot_swarm_orch.operations.insight.cause_table import Part, Why
from robot_swarm_orch.operations.insight.picture import Wait
from robot_swarm_orch.operations.insight.remedies import closed_part, resuming, unblocking
from robot_swarm_orch.operations.insight.stalls import first_stall
from robot_swarm_orch.operations.insight.subject import Subject

# By the kind of a wait: those for another robot, and those that need no further argument.
_FOR_ROBOT = {'held': Why.NODE_HELD, 'promised': Why.NODE_PROMISED, 'oncoming': Why.ONCOMING,
              'turn': Why.SCHEDULED_LATER}
_PLAIN = {'area': Why.AREA_FULL, 'barred': Why.BARRED, 'plan': Why.MAKING_WAY,
          'turn': Why.AWAITS_ROUTE, 'junction': Why.JUNCTION, 'ring': Why.NODE_KEPT_FREE}


def authority(subject: Subject) -> Cause:
    """Return which node a robot waits for, and who has it."""
    picture = subject.picture
    wait = picture.waits.get(subject.robot) or _wait_seen(subject)
    if wait is not None and wait.kind == 'device':
        devices = () if picture.site is None else picture.site.devices
        is_lift = any(device.name == wait.holder and device.is_lift for device in devices)
        return at_device(subject, Why.DOOR_SHUT, 'lift' if is_lift else 'door', wait.holder,
                         wait.node)
    if wait is None or wait.node in subject.report.held:
        return subject.cause(Why.GRANT) if subject.is_stopped else drive(subject, Why.SLOWING)
    node, holder, target = wait.node, wait.holder, subject.located(wait.node)
    if wait.kind in _FOR_ROBOT and holder:
        return subject.cause(_FOR_ROBOT[wait.kind], node, holder, target=target)
    if wait.kind == 'barred' and picture.site and picture.site.deep_lane_at(node) and (
            node not in picture.site.barred_to(subject.robot)):
        return subject.cause(Why.LOAD_IN_LANE, node, target=target)
    if wait.kind in _PLAIN:
        return subject.cause(_PLAIN[wait.kind], node, target=target)
    if wait.kind == 'shut':
        area = closed_part(picture, node)
        return subject.cause(Why.AREA_CLOSED if area else Why.WAY_BLOCKED, node, target=target,
                             area=area, command=unblocking(picture, node))
    if wait.kind == 'paused':
        return subject.cause(Why.WAY_PAUSED, node, target=target,
                             command=resuming(picture, subject.robot))
    return subject.cause(Why.NODE_BLOCKED, node, target=target, blocker=holder or 'what blocks it',
                         by=holder and Part.BY_CLEARED(robot=holder))


def at_device(subject: Subject, row: CauseCode, device: str, name: str, node: int) -> Cause:
    """Return a cause that names a device and its state; device: what kind of device it is."""
    state = DeviceTrouble.read(subject.picture.doors.get(name, DeviceTrouble.NO_STATUS()))
    return subject.cause(row, node, device=device, name=name, state=state,
                         advice=None if state.code in DeviceTrouble.codes() else '')


def ride(subject: Subject) -> Optional[Cause]:
    """Return in which lift a robot stands, None if it is in none."""
    site = subject.picture.site
    device = None if site is None else site.guards.get(subject.node)
    if device is None or not device.is_lift:
        return None
    return at_device(subject, Why.RIDING, 'lift', device.name, subject.node)


def _wait_seen(subject: Subject) -> Optional[Wait]:
    """Return what a robot waits for according to the reports, for lack of the leader's waits."""
    picture, robot = subject.picture, subject.robot
    holders = {node: other.robot for other in picture.reports.values() for node in other.held
               if other.robot != robot}
    blocked = () if picture.view is None else picture.view.blocked
    for node in subject.report.wanted:
        if node in holders:
            return Wait(robot, node, 'held', holders[node])
        if node in blocked:
            return Wait(robot, node, 'blocked')
    return None


def drive(subject: Subject, row: Optional[CauseCode] = None) -> Cause:
    """Return where a robot is driving to."""
    order = subject.report.order_id
    row = row or (Why.DRIVING if first_stall(subject.picture, [subject.robot]) else Why.UNLIMITED)
    return subject.cause(row, order=order and f' for order {order}',
                         speed_mps=abs(subject.report.speed_mps))
