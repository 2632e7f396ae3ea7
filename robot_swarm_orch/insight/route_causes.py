# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes on a robot's route: the robot, node or device that it is waiting for."""

from typing import Optional

from robot_swarm_orch.insight.cause import Cause, is_stopped, name_of
from robot_swarm_orch.insight.picture import Picture, Wait
from robot_swarm_orch.insight.remedies import closed_part, resuming, unblocking
from robot_swarm_orch.insight.stalls import first_stall
from robot_swarm_orch.types import Report


# What keeps a robot from a node, as the leader calls it: the cause, and why, in words.
_WHY = {
    'shut': ('way_blocked', 'but an operator blocked it or the lane to it'),
    'area': ('area_full', 'in an area that is at its robot limit'),
    'barred': ('barred', 'where robots of its kind are not allowed'),
    'paused': ('paused', 'but an operator paused the robot or the area'),
    'plan': ('making_way', 'which it may enter after other robots have moved aside'),
    'junction': ('junction',
                 'a junction where waiting is not allowed, and it has requested no node beyond '
                 'it'),
}

_NO_STATUS = 'no status received here'
# How the state of a device that needs attention begins; the second row is that of release 0.1.
_DEVICE_TROUBLE = ('offline', 'fault', 'never', 'timed out', _NO_STATUS,
                   'silent', 'was', 'did')


def _remedy(picture: Picture, report: Report, wait: Wait) -> str:
    """Return what a person must do, '' if it passes by itself."""
    if wait.kind == 'shut':
        return f'{unblocking(picture, wait.node)} when it is clear'
    if wait.kind == 'paused':
        return f'{resuming(picture, report.robot)} when it may continue'
    return 'if it is in that area, drive it out manually' if wait.kind == 'barred' else ''


def authority(picture: Picture, report: Report) -> Cause:
    """Return which node a robot waits for, and who has it."""
    wait = picture.waits.get(report.robot) or _wait_seen(picture, report)
    if wait is not None and wait.kind == 'device':
        return _door(picture, report, wait)
    if wait is None or wait.node in report.held:
        if not is_stopped(report):
            return drive(picture, report, ', slowing toward the end of its reserved route')
        return Cause('grant', report.robot, 'is waiting for its next node, which is free',
                     'is waiting for its next node, which is free')
    node, holder = name_of(picture, wait.node), wait.holder
    waiting = _waiting(report)
    if wait.kind == 'held' and holder:
        return Cause('node_held', report.robot, f'{waiting} for {holder} to clear {node}',
                     f'is waiting for {holder} to clear {node}', '', wait.node, holder)
    if wait.kind == 'promised':
        return Cause('node_promised', report.robot, f'{waiting} for {holder} to pass {node} first',
                     f'is waiting for {holder} to pass {node} first', '', wait.node, holder)
    if wait.kind == 'oncoming':
        what = f'for {holder} to leave the single lane at {node}'
        return Cause('oncoming', report.robot, f'{waiting} {what}', f'is waiting {what}', '',
                     wait.node, holder)
    if wait.kind in _WHY:
        kind, why = _WHY[wait.kind]
        part = closed_part(picture, wait.node)
        if wait.kind == 'shut' and part:
            why = f'in {part}, which an operator closed'
        return Cause(kind, report.robot, f'{waiting} for {node}, {why}',
                     f'is waiting for {node}, {why}',
                     _remedy(picture, report, wait), wait.node)
    if wait.kind == 'ring':
        why = 'free, but entering it would cause a deadlock'
        return Cause('node_kept_free', report.robot, f'{waiting} for {node} ({why})',
                     f'is waiting for {node} ({why})', '', wait.node)
    by = f' by the cleared robot {holder}' if holder else ''
    return Cause('node_blocked', report.robot, f'{waiting} for {node}, which is blocked{by}',
                 f'is waiting for {node}, which is blocked{by}',
                 f'remove {holder or "what blocks it"} and enrol it again, which unblocks the '
                 'node',
                 wait.node)


def _waiting(report: Report) -> str:
    return 'is waiting' if is_stopped(report) else 'is slowing down to wait'


def _door(picture: Picture, report: Report, wait: Wait) -> Cause:
    """Return which door or lift a robot waits for, and what that says."""
    devices = () if picture.site is None else picture.site.devices
    kind = 'lift' if any(device.name == wait.holder and device.is_lift
                         for device in devices) else 'door'
    says = picture.doors.get(wait.holder, _NO_STATUS)
    return Cause('door_shut', report.robot, f'{_waiting(report)} for the {kind} {wait.holder} '
                 f'({says})', f'is waiting for the {kind} {wait.holder} ({says})',
                 _look_after(kind, says), wait.node)


def _look_after(kind: str, says: str) -> str:
    return f'check the {kind} and its driver' if says.startswith(_DEVICE_TROUBLE) else ''


def ride(picture: Picture, report: Report) -> Optional[Cause]:
    """Return in which lift a robot stands, None if it is in none."""
    guards = {} if picture.site is None else picture.site.guards
    device = guards.get(report.held[0]) if report.held else None
    if device is None or not device.is_lift:
        return None
    says = picture.doors.get(device.name, _NO_STATUS)
    return Cause('riding', report.robot, f'is in the lift {device.name} ({says})',
                 f'is in the lift {device.name} ({says})', _look_after('lift', says),
                 report.held[0])


def not_ready(picture: Picture, report: Report, wait: Wait) -> Cause:
    """Return which conveyor or dispenser a robot waits for at its place, and what that says."""
    says = picture.doors.get(wait.holder, _NO_STATUS)
    return Cause('not_ready', report.robot, f'is waiting until {wait.holder} is ready '
                 f'({says})', f'is waiting until {wait.holder} is ready ({says})',
                 _look_after('device', says), wait.node)


def _wait_seen(picture: Picture, report: Report) -> Optional[Wait]:
    """Return what a robot waits for as the reports tell it, when the leader's word is missing."""
    holders = {node: other.robot for other in picture.reports.values() for node in other.held
               if other.robot != report.robot}
    blocked = () if picture.view is None else picture.view.blocked
    for node in report.wanted:
        if node in holders:
            return Wait(report.robot, node, 'held', holders[node])
        if node in blocked:
            return Wait(report.robot, node, 'blocked')
    return None


def drive(picture: Picture, report: Report, more: str = '') -> Cause:
    order = f' for order {report.order_id}' if report.order_id else ''
    goal = name_of(picture, report.goal) if report.goal >= 0 else 'the end of its reserved route'
    words = f'is driving to {goal}{order} at {abs(report.speed_mps):.1f} m/s'
    if not more and first_stall(picture.waits, (report.robot,)) is None:
        more = ', and nothing limits it'
    return Cause('driving', report.robot, words + more,
                 f'is driving to {goal}')
