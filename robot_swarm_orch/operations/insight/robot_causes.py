# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes in the robot or its network link, by the reason of its safety limiter."""

from dataclasses import replace
from typing import Callable, Dict, Optional, Tuple

from robot_swarm_orch.domain import reasons
from robot_swarm_orch.domain.robot_reasons import Diagnosis, GrantReason, SafetyDetail
from robot_swarm_orch.domain.stops.overview import affecting
from robot_swarm_orch.network.link.quality import LinkState
from robot_swarm_orch.operations.insight.cause import Cause, CauseCode, remedy_for
from robot_swarm_orch.operations.insight.cause_table import (
    LinkFault, NoLeader, Part, StopSource, VehicleTrouble, Why)
from robot_swarm_orch.operations.insight.links import LinkRow
from robot_swarm_orch.operations.insight.locations import location
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.remedies import activating
from robot_swarm_orch.operations.insight.subject import Subject
from robot_swarm_orch.types import GrantStatus, Mode, Reason

_DOING = {'pick': 'picking', 'drop': 'dropping', 'dock': 'docking', 'charge': 'charging',
          'undock': 'undocking', 'inspect': 'inspecting'}

# The kinds of a vehicle's findings; the first that applies is shown. An earlier release numbers.
_VEHICLE = {**{row.name: row for row in VehicleTrouble.codes()}, '0': VehicleTrouble.CONNECTION}

_LINK = {LinkState.CONNECTED: LinkFault.NOT_REPORTING, LinkState.FULL: LinkFault.RELAY_FULL,
         LinkState.PORT_CLOSED: LinkFault.PROCESS_DEAD, LinkState.WRONG_KEY: LinkFault.WRONG_KEY,
         LinkState.WRONG_SITE: LinkFault.WRONG_SITE, LinkState.UNENCRYPTED: LinkFault.UNENCRYPTED}


def link_fault(link: LinkRow) -> reasons.Reason:
    """Return what the link of an offline robot tells of the cause."""
    return _LINK.get(link.state, LinkFault.UNREACHABLE)(address=link.address, relay=link.relay)


def vehicle_trouble(picture: Picture, robot: str) -> Optional[reasons.Reason]:
    """Return what stops a VDA 5050 vehicle, which the limiter of its agent does not know."""
    return next((row(text=text) for kind, row in _VEHICLE.items()
                 if (text := picture.lack(robot, f'vda5050 {kind}'))), None)


def no_position(picture: Picture, robot: str, row: CauseCode) -> Optional[Cause]:
    """Return a cause if a robot's diagnostics tell why it does not know its position."""
    lack = Diagnosis.read(picture.lack(robot, 'odom') or picture.lack(robot, 'pose'))
    if lack.code is Diagnosis.INPUT_REJECTED:
        return row.of(picture, robot, why=lack, advice=Why.STALE_ODOM(since=''))
    if lack:
        return row.of(picture, robot, why=lack)
    trouble = vehicle_trouble(picture, robot)
    return row.of(picture, robot, why=trouble, advice=trouble) if trouble else None


def no_leader(picture: Picture) -> reasons.Reason:
    """Return why no lease was received."""
    online, missing = ', '.join(sorted(picture.alive)), sorted(picture.voters - picture.alive)
    if not online:
        return NoLeader.NONE_ONLINE()
    if not missing:
        return NoLeader.ALL_ONLINE(online=online)
    return NoLeader.TOO_FEW(voters=len(picture.voters | picture.alive), online=online,
                            count=len(picture.alive), missing=', '.join(missing))


def no_lease(picture: Picture) -> Tuple[str, str]:
    """Return why no lease was received, and what to do."""
    why = no_leader(picture)
    return why, remedy_for(picture, why)


def leaderless(picture: Picture, who: str, row: CauseCode, **args: str) -> Cause:
    """Return a cause whose argument `why` tells why there is no leader."""
    why = no_leader(picture)
    return row.of(picture, who, -1, '', why, why=why, **args)


def _emergency(subject: Subject) -> Cause:
    """Return which stops hold a robot, and the command that ends each."""
    picture, robot = subject.picture, subject.robot
    held = affecting(picture.stops, [robot])
    # Robots of an older release publish no stops: then only the leader's summary tells the scope.
    scopes = sorted({one.stop.is_fleet for one in held}
                    or {picture.view is not None and picture.view.emergency_stop})
    source = (subject.report.safety == Reason.EMERGENCY and StopSource.read(str(subject.detail))
              or ', '.join(dict.fromkeys(one.stop.source or 'an unknown source' for one in held)))
    return subject.cause(
        Why.EMERGENCY, by=source and Part.BY(source=source),
        scope=' and '.join('of all robots' if fleet else 'of this robot' for fleet in scopes),
        command=' and '.join(
            picture.command('estop', '--release', *('--robot', robot) * (not fleet))
            for fleet in scopes))


def _inactive(subject: Subject) -> Cause:
    if subject.report.mode == Mode.MANUAL:
        return subject.cause(Why.MANUAL)
    if subject.detail:
        return subject.cause(Why.HALTED)
    return subject.cause(Why.INACTIVE, command=activating(subject.picture, subject.robot))


def _stale_odom(subject: Subject) -> Cause:
    rows: Dict[reasons.Code, CauseCode] = {
        SafetyDetail.FROZEN: Why.ODOM_FROZEN, SafetyDetail.REJECTED: Why.ODOM_REJECTED}
    return (no_position(subject.picture, subject.robot, Why.POSITION_MISSING)
            or subject.cause(rows.get(subject.detail.code, Why.STALE_ODOM)))


def _stale_scan(subject: Subject) -> Cause:
    """Return what is wrong with the laser: always the same scan, a wrong one, or none."""
    lack = Diagnosis.read(subject.lack('scan'))
    detail = lack.args.get('detail', subject.detail)  # diagnostics are the more recent
    if detail.code is SafetyDetail.REJECTED:
        return subject.cause(Why.SCAN_REJECTED, detail=detail)
    if detail.code is SafetyDetail.FROZEN:
        return subject.cause(Why.SCAN_FROZEN)
    return subject.cause(Why.SCAN_MISSING, why=lack) if lack else subject.cause(Why.STALE_SCAN)


def _pose(subject: Subject) -> Cause:
    """Return what is wrong with the pose: not known well enough, or not where it should be."""
    report, site = subject.report, subject.picture.site
    position = f'({report.pose.x_m:.2f}, {report.pose.y_m:.2f})'
    if report.mode == Mode.LOST:
        return subject.cause(Why.POSE_ERROR, why=subject.detail
                             or f'pose error {report.pose_error_m:.2f} m exceeds the limit')
    if report.mode != Mode.JOINING:
        return subject.cause(Why.POSE_OUTSIDE, position=position,
                             nodes=location(site, *report.held))
    grant = subject.picture.grants.get(report.robot)
    nodes = location(site, *grant.nodes) if grant and grant.nodes else 'unknown'
    return subject.cause(Why.JOINS_OUTSIDE, position=position, nodes=nodes)


def _joining(subject: Subject) -> Cause:
    """Return why a robot has not joined yet."""
    picture, robot = subject.picture, subject.robot
    grant, view = picture.grants.get(robot), picture.view
    if grant is not None and grant.status == GrantStatus.REFUSED:
        sent = GrantReason.read(grant.reason)
        why = sent.args.get('why', sent)
        cause = subject.cause(Why.JOINING_REFUSED, why=why)
        return replace(cause, remedy=why.remedy() or cause.remedy)
    is_unlisted = picture.lease is not None and view is not None and robot not in view.robots
    if is_unlisted if grant is None else grant.status == GrantStatus.UNENROLLED:
        return subject.cause(Why.UNENROLLED)
    missing = no_leader(picture) if picture.lease is None else ''
    return subject.cause(Why.JOINING, why=missing and Part.COLON(why=missing), advice=missing)


def _lease(subject: Subject) -> Cause:
    """Return why a robot has no lease: there is no leader, or messages are lost."""
    picture, term, lease = subject.picture, subject.report.term, subject.picture.lease
    braking = 'stopped' if subject.is_stopped else 'braking'
    if lease is None:
        return leaderless(picture, subject.robot, Why.NO_LEADER, braking=braking,
                          since=subject.since,
                          last=subject.brackets or (f' (last known term {term})' if term else ''))
    if any(lease.leader_id in one.coordinators for one in picture.stops):
        return _emergency(subject)  # the leader renews no lease during a fleet stop
    return subject.cause(Why.ROBOT_DEAF if subject.robot in dict(lease.heard) else Why.LEADER_DEAF,
                         braking=braking, leader=lease.leader_id, term=lease.term)


def _in_doubt(subject: Subject) -> Cause:
    order = subject.report.order_id
    return subject.cause(Why.IN_DOUBT, robot=subject.robot, what=(
        subject.detail or 'its pick or drop') + (order and f' of order {order}'))


def _payload(subject: Subject) -> Cause:
    """Return what the payload device does, and where."""
    detail, lack = subject.detail, subject.lack('load_state')
    if detail.code is SafetyDetail.CANNOT_UNDOCK:
        return subject.cause(Why.CANNOT_UNDOCK, subject.node)
    action = detail.args.get('action', detail) or ('drop' if subject.report.carrying else 'pick')
    at = Part.AT(place=detail.args['place']) if 'place' in detail.args else subject.at
    return subject.cause(Why.PAYLOAD_SILENT if lack else Why.PAYLOAD, subject.node, at=at,
                         doing=_DOING.get(action, f'doing {action}'), why=lack)


def _scan(subject: Subject) -> Cause:
    detail = subject.detail
    if detail.code is SafetyDetail.SCAN_SHORT_RANGE:
        return subject.cause(Why.SCAN_SHORT_RANGE)
    if detail.code is SafetyDetail.SCAN_TOO_NARROW:
        return subject.cause(Why.SCAN_TOO_NARROW)
    if detail.code is SafetyDetail.SCAN_BLIND:
        return subject.cause(Why.SCAN_BLIND)
    if detail.code is SafetyDetail.SCAN_UNCHECKED:
        return subject.cause(Why.SCAN_UNCHECKED)
    if detail.code is SafetyDetail.SCAN_REMEMBERED:
        return subject.cause(Why.SCAN_REMEMBERED)
    return subject.cause(Why.SCAN, distance=detail and f' about {detail}',
                         advice=None if subject.is_stopped else '')


def _peer(subject: Subject) -> Cause:
    other = str(subject.detail) if subject.picture.is_known(subject.detail) else ''
    return subject.cause(Why.PEER, -1, other, other=other or 'another robot',
                         slowly='is stopped' if subject.is_stopped else 'is driving slowly')


def _detection(subject: Subject) -> Cause:
    if subject.detail.code is SafetyDetail.CAMERA_BLIND:
        return subject.cause(Why.CAMERA_BLIND)
    if subject.detail.code is SafetyDetail.SCAN_REMEMBERED:
        return subject.cause(Why.SCAN_REMEMBERED)
    return subject.cause(Why.DETECTION, advice=None if subject.is_stopped else '')


def _rival(subject: Subject) -> Cause:
    if SafetyDetail.read(str(subject.detail)).code is SafetyDetail.NO_WATCHDOG:
        return subject.cause(Why.NO_WATCHDOG, why=subject.detail)
    return subject.cause(Why.RIVAL, why=subject.detail or 'another process also commands its base')


OWN_RULES: Dict[Reason, Callable[[Subject], Cause]] = {
    Reason.EMERGENCY: _emergency, Reason.INACTIVE: _inactive, Reason.STALE_ODOM: _stale_odom,
    Reason.POSE: _pose, Reason.JOINING: _joining, Reason.LEASE: _lease,
    Reason.IN_DOUBT: _in_doubt, Reason.PAYLOAD: _payload, Reason.STALE_SCAN: _stale_scan,
    Reason.SCAN: _scan, Reason.PEER: _peer, Reason.DETECTION: _detection,
    Reason.FENCED: lambda subject: subject.cause(Why.FENCED),
    Reason.FIRST_ORDER: lambda subject: subject.cause(Why.NEWCOMER),
    Reason.STALE_CAMERA: lambda subject: subject.cause(
        Why.CAMERA_FROZEN if subject.detail.code is SafetyDetail.FROZEN else Why.STALE_CAMERA),
    Reason.RIVAL: _rival,
}
