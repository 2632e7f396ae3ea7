# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes that lie on a robot's way: who or what it waits for."""

from typing import Optional

from robot_swarm_orch.insight.cause import Cause, gait, name_of
from robot_swarm_orch.insight.picture import Picture, Wait
from robot_swarm_orch.insight.remedies import closed_part, resuming, unblocking
from robot_swarm_orch.types import Report


# What keeps a robot from a node, as the leader calls it: the cause, and why, in words.
_WHY = {
    'shut': ('way_blocked', 'which people have blocked, or the street to it'),
    'area': ('area_full', 'in an area that has as many robots as it takes'),
    'barred': ('barred', 'where robots of its kind may not be'),
    'paused': ('paused', 'but people have paused it, or the area'),
    'plan': ('making_way', 'which it may enter when others have made way'),
    'junction': ('junction',
                 'a junction where nobody may wait, and it asks for nothing behind it'),
}


def _remedy(picture: Picture, report: Report, wait: Wait) -> str:
    """Return what a person must do, '' if it passes by itself."""
    if wait.kind == 'shut':
        return f'{unblocking(picture, wait.node)}, once it is free again'
    if wait.kind == 'paused':
        return f'{resuming(picture, report.robot)}, once it may go on'
    return 'drive it out by hand if it stands there' if wait.kind == 'barred' else ''


def authority(picture: Picture, report: Report) -> Cause:
    """Return which node a robot waits for, and who has it."""
    wait = picture.waits.get(report.robot) or _wait_seen(picture, report)
    if wait is not None and wait.kind == 'device':
        return _door(picture, report, wait)
    if wait is None or wait.node in report.held:
        if gait(report) == 'drives':
            return drive(picture, report, ', slowing towards the end of what it holds')
        return Cause('grant', report.robot, 'stands: waiting for its next node, which nobody '
                     'holds', 'waits for its next node, which nobody holds')
    node, holder = name_of(picture, wait.node), wait.holder
    stands = (f'stands: waiting for {node}' if gait(report) == 'stands'
              else f'slows down: it has to wait for {node}')
    if wait.kind == 'held' and holder:
        return Cause('node_held', report.robot, f'{stands} held by {holder}',
                     f'waits for {node} held by {holder}', '', wait.node, holder)
    if wait.kind == 'promised':
        return Cause('node_promised', report.robot, f'{stands}, which {holder} takes first',
                     f'waits for {node}, which {holder} takes first', '', wait.node, holder)
    if wait.kind in _WHY:
        kind, why = _WHY[wait.kind]
        part = closed_part(picture, wait.node)
        if wait.kind == 'shut' and part:
            why = f'in {part}, which people have closed'
        return Cause(kind, report.robot, f'{stands}, {why}', f'waits for {node}, {why}',
                     _remedy(picture, report, wait), wait.node)
    if wait.kind == 'ring':
        why = 'free, but to enter it would close a ring of waiting robots'
        return Cause('node_kept_free', report.robot, f'{stands} ({why})',
                     f'waits for {node} ({why})', '', wait.node)
    by = f' by the body of {holder}' if holder else ''
    return Cause('node_blocked', report.robot, f'{stands} blocked{by}',
                 f'waits for {node} blocked{by}',
                 f'remove {holder or "what blocks it"} and enrol it anew, which unblocks the node',
                 wait.node)


def _door(picture: Picture, report: Report, wait: Wait) -> Cause:
    """Return which door or lift a robot waits for, and what that says."""
    devices = () if picture.site is None else picture.site.devices
    kind = 'lift' if any(device.name == wait.holder and device.is_lift
                         for device in devices) else 'door'
    says = picture.doors.get(wait.holder, 'was not heard here')
    stands = 'stands' if gait(report) == 'stands' else 'slows down'
    return Cause('door_shut', report.robot, f'{stands}: waiting for the {kind} {wait.holder} '
                 f'({says})', f'waits for the {kind} {wait.holder} ({says})',
                 _look_after(kind, says), wait.node)


def _look_after(kind: str, says: str) -> str:
    return (f'look after the {kind} and the program that speaks for it'
            if says.startswith(('silent', 'fault', 'was')) else '')


def ride(picture: Picture, report: Report) -> Optional[Cause]:
    """Return in which lift a robot stands, None if it is in none."""
    guards = {} if picture.site is None else picture.site.guards
    device = guards.get(report.held[0]) if report.held else None
    if device is None or not device.is_lift:
        return None
    says = picture.doors.get(device.name, 'was not heard here')
    return Cause('riding', report.robot, f'stands in the lift {device.name} ({says})',
                 f'is in the lift {device.name} ({says})', _look_after('lift', says),
                 report.held[0])


def not_ready(picture: Picture, report: Report, wait: Wait) -> Cause:
    """Return which conveyor or dispenser a robot waits for at its place, and what that says."""
    says = picture.doors.get(wait.holder, 'was not heard here')
    is_wrong = says.startswith(('silent', 'fault', 'was', 'did'))
    return Cause('not_ready', report.robot, f'stands: waiting until {wait.holder} is ready '
                 f'({says})', f'waits until {wait.holder} is ready ({says})',
                 'look after the device and the program that speaks for it' if is_wrong else '',
                 wait.node)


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
    goal = name_of(picture, report.goal) if report.goal >= 0 else 'the end of its base'
    words = f'drives to {goal}{order} at {abs(report.speed_mps):.1f} m/s'
    return Cause('driving', report.robot, words + (more or ', and nothing limits it'),
                 f'is driving on to {goal}')
