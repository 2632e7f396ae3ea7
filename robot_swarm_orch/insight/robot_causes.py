# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Causes that lie with a robot or its link: a function for each reason of its limiter."""

from typing import Callable, Dict, Tuple

from robot_swarm_orch.insight.cause import (
    Cause, detail_of, for_how_long, gait, in_brackets, limiter_word, place_of)
from robot_swarm_orch.insight.picture import Picture, some
from robot_swarm_orch.insight.remedies import activating
from robot_swarm_orch.insight.vehicle_causes import vehicle_trouble
from robot_swarm_orch.stops.overview import affecting
from robot_swarm_orch.types import GrantStatus, Mode, Reason, Report

WIRING_REMEDY = 'start the node that is missing, or remap the topic (`-r TOPIC:=NAME`)'

ODOM_REMEDY = 'look after its base driver, the topic `odom` and the source of its pose'


def no_place(picture: Picture, robot: str) -> Tuple[str, str]:
    """Return (what a robot lacks to know its place, what to do), both '' if nothing is known."""
    lack = picture.lack(robot, 'odom') or picture.lack(robot, 'pose')
    if lack:
        return lack, WIRING_REMEDY
    return vehicle_trouble(picture, robot)


def _emergency(picture: Picture, report: Report) -> Cause:
    """Return which stops hold a robot, and the command that ends each."""
    held = affecting(picture.stops, [report.robot])
    # Robots of an older release publish no stops: then only the leader's summary tells the scope.
    scopes = ({one.stop.is_fleet for one in held}
              or {picture.view is not None and picture.view.emergency_stop})
    safety = limiter_word(picture, report)
    by = f' by {safety.detail}' if safety is not None and safety.detail else ''
    if not by or report.safety != Reason.EMERGENCY:
        sources = dict.fromkeys(one.stop.source or 'somebody' for one in held)
        by = f' by {", ".join(sources)}' if sources else ''
    whom = ' and '.join('of all robots' if fleet else 'of this robot' for fleet in sorted(scopes))
    commands = (picture.command('estop', '--release', *('--robot', report.robot) * (not fleet))
                for fleet in sorted(scopes))
    return Cause('emergency', report.robot, f'stands: emergency stop {whom}{by}', '',
                 'when all is safe, release it with ' + ' and '.join(commands))


def _inactive(picture: Picture, report: Report) -> Cause:
    if report.mode == Mode.MANUAL:
        return Cause('manual', report.robot, 'is in manual mode: a person drives it', '',
                     'give it back where it stands at a node, at its own panel or with '
                     + picture.command('manual', report.robot, '--off'))
    safety = limiter_word(picture, report)
    if safety is not None and safety.detail:
        return Cause('halted', report.robot, f'stands: its program failed ({safety.detail})', '',
                     'restart its edge node, and report the fault with its log')
    return Cause('inactive', report.robot, 'stands: its edge node is not active', '',
                 f'activate it with {activating(picture, report.robot)}')


def _rival(picture: Picture, report: Report) -> Cause:
    """Return who else drives the base, as the edge node found it in ROS's graph."""
    who = detail_of(picture, report) or 'another program drives its base too'
    return Cause('rival', report.robot, f'stands: {who}', '',
                 'let one program alone drive it: stop the other one, such as the controller of '
                 'Nav2, or give two sites of one network a ROS domain each')


def _first_order(picture: Picture, report: Report) -> Cause:
    wait = f'waits for its first order, or for `swarm resume --robot {report.robot}`'
    return Cause('newcomer', report.robot, f'stands: it was enrolled and {wait}',
                 f'was enrolled there and {wait}')


def _stale_odom(picture: Picture, report: Report) -> Cause:
    lack, remedy = no_place(picture, report.robot)
    if lack:
        return Cause('stale_odom', report.robot, f'stands: {lack}', '', remedy)
    detail = detail_of(picture, report)
    if detail.startswith('frozen'):
        return Cause('odom_frozen', report.robot, 'stands: its odometry is frozen, or its base '
                     f'does not obey{for_how_long(picture, report)}', '',
                     'see that the base is on and not stopped by a button of its own, then '
                     'restart its driver; the robot tries again by itself')
    if detail.startswith('refused'):
        return Cause('stale_odom', report.robot, f'stands: its odometry is {detail}', '',
                     ODOM_REMEDY)
    return Cause('stale_odom', report.robot,
                 f'stands: no fresh odometry{for_how_long(picture, report)}', '', ODOM_REMEDY)


def _stale_scan(picture: Picture, report: Report) -> Cause:
    """Return what is wrong with the laser: always the same scan, a wrong one, or none."""
    detail = detail_of(picture, report)
    if detail.startswith('refused'):
        return Cause('stale_scan', report.robot, f'stands: its laser scan is {detail}', '',
                     'mend the driver of its laser scanner')
    if detail.startswith('frozen'):
        return Cause('scan_frozen', report.robot, 'stands: its laser is frozen, always the same '
                     f'scan{for_how_long(picture, report)}', '',
                     'restart the laser and its driver')
    lack = picture.lack(report.robot, 'scan')
    if lack:
        return Cause('stale_scan', report.robot, f'stands: {lack}', '', WIRING_REMEDY)
    return Cause('stale_scan', report.robot,
                 f'stands: no fresh laser scan{for_how_long(picture, report)}', '',
                 'look after its laser scanner and the topic `scan`')


def _stale_camera(picture: Picture, report: Report) -> Cause:
    """Return what is wrong with the camera: always the same image, or none."""
    detail = detail_of(picture, report)
    if detail.startswith('frozen'):
        return Cause('camera_frozen', report.robot, 'stands: its camera is frozen, always the '
                     f'same image{for_how_long(picture, report)}', '', 'restart the camera driver')
    return Cause('stale_camera', report.robot,
                 f'stands: no fresh camera image{for_how_long(picture, report)}', '',
                 'look after its camera and the topic `camera/image_raw`')


def _fenced(picture: Picture, report: Report) -> Cause:
    return Cause('fenced', report.robot,
                 'stands: another program took its name over, or a person cleared it; it joins '
                 'anew by itself', '',
                 'if it does not, look for a second robot of this name, or enrol it where it '
                 f'stands ({picture.command("enrol", report.robot, "NODE")})')


def _pose(picture: Picture, report: Report) -> Cause:
    """Return what is wrong with the pose: not known well enough, or not where it should be."""
    robot, at = report.robot, f'({report.pose.x_m:.2f}, {report.pose.y_m:.2f})'
    if report.mode == Mode.LOST:
        detail = detail_of(picture, report)
        known = detail or f'pose error {report.pose_error_m:.2f} m is more than allowed'
        return Cause('pose_error', robot, f'stands: {known}', '',
                     'help it to find its place (initial pose, or drive it by hand past known '
                     'things); it goes on by itself')
    if report.mode == Mode.JOINING:
        grant = picture.grants.get(robot)
        owned = some(grant.nodes) if grant is not None and grant.nodes else 'others'
        return Cause('pose_outside', robot, f'stands: it may not join at {at}, outside the nodes '
                     f'that the log keeps for it ({owned})', '',
                     'push it there, or clear it and enrol it where it stands')
    return Cause('pose_outside', robot,
                 f'stands: at {at} it is off the nodes that it holds ({some(report.held)})', '',
                 'push it back onto its node, or check its position and clear and enrol it anew')


# What helps a robot that is refused, by a word of the reason.
_LET_IN = {'another boot': 'if it lasts, switch off the other one',
           'larger': 'correct its parameters if it is smaller, else draw the site for it'}


def _joining(picture: Picture, report: Report) -> Cause:
    """Return why a robot is not let in yet."""
    grant = picture.grants.get(report.robot)
    text = 'stands: joining, and no leader has answered yet'
    if grant is not None and grant.status == GrantStatus.REFUSED:
        why = grant.reason.split(': ', 1)[-1]
        return Cause('joining_refused', report.robot, f'stands: joining is refused, {why}', '',
                     next((remedy for word, remedy in _LET_IN.items() if word in why),
                          'if it lasts, give it that roadmap'))
    view = picture.view
    is_told = grant is None and picture.lease is not None
    if (grant is not None and grant.status == GrantStatus.UNENROLLED
            or is_told and view is not None and report.robot not in view.robots):
        return Cause('unenrolled', report.robot, 'stands: joining, but it is not enrolled', '',
                     'enrol it where it stands '
                     f'({picture.command("enrol", report.robot, "NODE")})')
    if picture.lease is None:
        return Cause('joining', report.robot, f'{text}: {no_lease(picture)[0]}', '',
                     no_lease(picture)[1])
    return Cause('joining', report.robot, text)


def _lease(picture: Picture, report: Report) -> Cause:
    """Return why a robot has no lease: nobody leads, or one does not hear the other."""
    robot, lease = report.robot, picture.lease
    since = for_how_long(picture, report)
    start = f'{"stands" if gait(report) == "stands" else "brakes"}: safe stop, no lease{since}'
    if lease is None:
        why, remedy = no_lease(picture)
        last = detail_of(picture, report)
        last = last or (f'last heard term {report.term}' if report.term else '')
        return Cause('no_leader', robot, f'{start}, {why}' + (f' ({last})' if last else ''), '',
                     remedy)
    if any(lease.leader_id in one.coordinators for one in picture.stops):
        return _emergency(picture, report)  # the leader renews no lease during a fleet stop
    if robot not in dict(lease.heard):
        return Cause('leader_deaf', robot, f'{start}: {lease.leader_id} leads (term {lease.term}) '
                     'but does not hear its reports', '', _LINK_REMEDY)
    return Cause('robot_deaf', robot, f'{start}: {lease.leader_id} leads (term {lease.term}) and '
                 'hears it, but its word does not reach the robot in time', '', _LINK_REMEDY)


_LINK_REMEDY = 'if it lasts, look after the network between the robot and the coordinators'


def no_lease(picture: Picture) -> Tuple[str, str]:
    """Return why no lease was heard, and what to do."""
    alive, voters = sorted(picture.alive), sorted(picture.voters | picture.alive)
    if not alive:
        return ('no coordinator leads and none is heard',
                'start the coordinators: a majority of them must run')
    missing = [name for name in voters if name not in picture.alive]
    if missing:
        return (f'no coordinator leads: of {len(voters)} only {", ".join(alive)} '
                f'{"is" if len(alive) == 1 else "are"} heard',
                f'start {", ".join(missing)}, or look after the network: a majority must run')
    return (f'no coordinator leads, though {", ".join(alive)} are heard',
            f'if it lasts, look at their logs, disks and cores ({picture.command("doctor")})')


def _in_doubt(picture: Picture, report: Report) -> Cause:
    safety = limiter_word(picture, report)
    what = safety.detail if safety is not None and safety.detail else 'its pick or drop'
    order = f' of order {report.order_id}' if report.order_id else ''
    call = picture.command('settle', report.robot, 'happened')
    return Cause('in_doubt', report.robot,
                 f'stands: nobody can tell whether {what}{order} took place', '',
                 f'look where the load is and settle it ({call}, or `not` for `happened`)')


def _payload(picture: Picture, report: Report) -> Cause:
    """Return what the payload device does, and where."""
    safety = limiter_word(picture, report)
    verb, _, place = (safety.detail if safety is not None else '').partition(' at ')
    guess = f'doing {verb}' if verb else 'dropping' if report.carrying else 'picking'
    doing = {'pick': 'picking', 'drop': 'dropping', 'dock': 'docking', 'charge': 'charging',
             'inspect': 'inspecting'}.get(verb, guess)
    place = place or place_of(picture, report)
    words = f'is {doing} at {place}' if place else f'is {doing}'
    lack = picture.lack(report.robot, 'load_state')
    if lack:
        return Cause('payload_silent', report.robot, f'{words}: {lack}', f'{words}: {lack}',
                     'look after its payload node', report.held[0] if report.held else -1)
    return Cause('payload', report.robot, words, words, '', report.held[0] if report.held else -1)


def _scan(picture: Picture, report: Report) -> Cause:
    safety = limiter_word(picture, report)
    if safety is not None and safety.detail.startswith('blind'):
        return Cause('scan_blind', report.robot, f'{gait(report)}: its laser sees nothing ahead, '
                     f'neither free floor nor an obstacle ({safety.detail})', '',
                     'clean the laser, and see that it looks the way that the robot drives')
    near = f' about {safety.detail} ahead' if safety is not None and safety.detail else ' ahead'
    remedy = 'clear the way' if gait(report) == 'stands' else ''
    return Cause('scan', report.robot, f'{gait(report)}: the laser sees something{near}', '',
                 remedy)


def _peer(picture: Picture, report: Report) -> Cause:
    safety = limiter_word(picture, report)
    other = safety.detail if safety is not None else ''
    slows = 'stands' if gait(report) == 'stands' else 'drives slowly'
    if not picture.is_known(other):
        return Cause('peer', report.robot, f'{slows}: a neighbour is near')
    return Cause('peer', report.robot, f'{slows}: {other} is near', '', '', -1, other)


def _detection(picture: Picture, report: Report) -> Cause:
    return Cause('detection', report.robot, f'{gait(report)}: the camera sees something ahead'
                 f'{in_brackets(limiter_word(picture, report))}', '',
                 'clear the lane' if gait(report) == 'stands' else '')


OWN_RULES: Dict[Reason, Callable[[Picture, Report], Cause]] = {
    Reason.EMERGENCY: _emergency, Reason.INACTIVE: _inactive, Reason.STALE_ODOM: _stale_odom,
    Reason.FENCED: _fenced, Reason.POSE: _pose, Reason.JOINING: _joining, Reason.LEASE: _lease,
    Reason.IN_DOUBT: _in_doubt, Reason.PAYLOAD: _payload, Reason.STALE_SCAN: _stale_scan,
    Reason.STALE_CAMERA: _stale_camera, Reason.SCAN: _scan, Reason.PEER: _peer,
    Reason.DETECTION: _detection, Reason.RIVAL: _rival, Reason.FIRST_ORDER: _first_order,
}
