# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the immediate cause of a robot's current behavior, as a row of `cause_table.Why`."""

from dataclasses import replace
from typing import List, Optional, Sequence, Tuple

from robot_swarm_orch.domain import confirmations, reasons
from robot_swarm_orch.domain.alarm_text import areas_of
from robot_swarm_orch.domain.charging import CHARGER_QUEUE, CHARGING, DETAINED, NO_CURRENT
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.robot_reasons import Diagnosis, ObstacleReport, REMEMBERED, TOO_NARROW
from robot_swarm_orch.domain.robot_states import OF_REASON, Passing
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.operations.insight.cause import Cause, CauseCode
from robot_swarm_orch.operations.insight.cause_table import Part, Why
from robot_swarm_orch.operations.insight.links import GONE, SAME_OUTAGE_S
from robot_swarm_orch.operations.insight.locations import location, location_named
from robot_swarm_orch.operations.insight.picture import Picture, some, Wait
from robot_swarm_orch.operations.insight.remedies import (
    alarm_at, closed_part, ending_alarm, resuming, unblocking)
from robot_swarm_orch.operations.insight.robot_causes import (  # noqa: F401 - no_lease, released
    link_fault, no_lease, no_position, OWN_RULES, vehicle_trouble)
from robot_swarm_orch.operations.insight.route_causes import at_device, authority, drive, ride
from robot_swarm_orch.operations.insight.subject import Subject
from robot_swarm_orch.site.named_areas import part_named
from robot_swarm_orch.types import Mode, Reason
from robot_swarm_orch.util.graphs import breadth_first

# A robot that was not heard for this long is silent [s]: it reports five times a second.
SILENT_S = 1.5

# With less charge than this a robot that nobody charges is as good as empty, 0 to 1.
EMPTY = 0.1

# With these reasons a VDA 5050 vehicle knows better than its agent what stops it.
_WOULD_WORK = (Reason.NONE, Reason.AUTHORITY, Reason.PAYLOAD, Reason.PEER, Reason.SCAN)
# What the limiter of a robot may report while it waits for a person, who may stand next to it.
_AT_REST = (*_WOULD_WORK, Reason.DETECTION)
_RULES = {**OWN_RULES, Reason.AUTHORITY: authority}
_PASSING = {Passing.REQUESTED: Why.WAITING_TO_PASS, Passing.DRIVING: Why.PASSING,
            Passing.RETURNING: Why.PASS_ABANDONED}
_NO_WAIT = Wait('', -1, '')


def cause_of(picture: Picture, robot: str) -> Cause:
    """Return the nearest cause of what a robot does now."""
    report, wait = picture.reports.get(robot), picture.waits.get(robot, _NO_WAIT)
    if report is None and picture.is_paused:
        return Why.SIMULATION_PAUSED.of(picture, robot)
    if report is None and not picture.is_known(robot):
        return Why.UNKNOWN.of(picture, robot, site=picture.site_id, listened_s=picture.listened_s,
                              robots=some(picture.robots()))
    if report is None or picture.report_ages_s.get(robot, 0.0) > SILENT_S:
        return _silent(picture, robot)
    subject, limit = Subject(picture, report), report.safety
    if has_twin(picture.boots.get(robot, ())):
        return subject.cause(Why.TWINS)
    is_ready = limit in _WOULD_WORK or limit == Reason.FIRST_ORDER
    if is_ready and subject.is_stopped and (why := vehicle_trouble(picture, robot)):
        return subject.cause(Why.VEHICLE, why=why, advice=why)
    if robot in picture.rejected and limit in (Reason.LEASE, Reason.JOINING):
        return subject.cause(Why.KEY_REJECTED, why=picture.rejected[robot])
    if limit in _AT_REST and wait.kind == confirmations.WAIT_KIND:
        order_id, _, reason = wait.holder.partition(' ')
        if waiting := confirmation(picture, robot, order_id, reason):
            return waiting
    if limit in _RULES:
        return _RULES[limit](subject)
    if state := OF_REASON.get(limit):  # it has no rule of its own
        return replace(subject.cause(Why.OWN_STATE, label=state.label.lower(),
                                     action=state.alert[1] if state.alert else ''),
                       kind=limit.name.lower())
    return _at_work(subject, wait)


def confirmation(picture: Picture, who: str, order_id: str, reason: str) -> Optional[Cause]:
    """Return the cause if the reason of an order's status is a wait for a person, else None."""
    why = OrderReason.read(reason)
    if why.code is not OrderReason.WAITS_FOR_CONFIRMATION:
        return None
    return Why.CONFIRMATION.of(picture, who, advice=why, why=why, order=order_id, **why.args)


def has_twin(boots: Sequence[object]) -> bool:
    """Return whether boot ids, each change noted once, come from two programs at once."""
    return len(boots) > len(set(boots))


def _silent(picture: Picture, robot: str) -> Cause:
    """Return why nothing is heard of a robot, as far as it can be told."""
    age_s = picture.silent_s.get(robot, picture.report_ages_s.get(robot))
    duration, last = _offline_for(picture, robot), picture.last_place(robot)
    where = '' if last is None else Part.LAST_AT(place=location(picture.site, last.node),
                                                 x_m=last.x_m, y_m=last.y_m)
    by_link = None
    if (link := picture.link(robot)) and link.address:
        why = link_fault(link)
        by_link = Why.LINK_DOWN.of(picture, robot, advice=why, why=why, duration=duration,
                                   last=where)
        if not link.is_up:  # a relay may still publish the robot's last safety state
            return by_link
    safety, mode = picture.safeties.get(robot), picture.mode_in_view(robot)
    if safety is not None and safety.reason == Reason.INACTIVE and safety.detail:
        return Why.HALTED.of(picture, robot, detail=safety.detail)
    if cause := no_position(picture, robot, Why.NO_POSITION):
        return cause
    if safety is not None and safety.reason == Reason.STALE_ODOM:
        return Why.NO_ODOM.of(picture, robot, duration=duration,
                              brackets=safety.detail and Part.BRACKETS(why=safety.detail))
    if age_s is None and mode not in (None, Mode.UNKNOWN, Mode.LOST):
        return Why.UNHEARD.of(picture, robot, mode=mode.name, listened_s=picture.listened_s)
    if by_link and (age_s or 0.0) > SAME_OUTAGE_S:  # the relays would have noticed an outage
        return by_link
    return (Why.LOST if mode == Mode.LOST else Why.SILENT).of(
        picture, robot, duration=duration, last=where, comma=where and ',')


def _offline_for(picture: Picture, robot: str) -> str:
    age_s, link = picture.offline_s(robot), picture.link(robot)
    if age_s is None and link is not None and link.state in GONE:
        age_s = link.silent_s
    if age_s is not None:
        return f'{age_s:.0f} s'
    bound = f'at least {max(picture.listened_s, picture.silent_s.get(robot, 0.0)):.0f} s'
    return bound + (' (since before the last failover)' if robot in picture.silent_s else '')


def obstacles_in(picture: Picture) -> reasons.Reason:
    """Return what lies in the robots' way; an operator is shown the first."""
    if not picture.obstacle_reports:
        return Part.NONE()
    first = picture.obstacle_reports[0].args
    return Part.OBSTACLES(all=some(picture.obstacles), what=first['what'],
                          where=location_named(picture.site, first['end']))


def _no_way(subject: Subject) -> Cause:
    picture, goal = subject.picture, subject.report.goal
    if picture.view and areas_of(picture.view.alarms) and (alarm := alarm_at(picture, goal)):
        return subject.cause(Why.ALARM, **alarm)
    if area := closed_part(picture, goal):
        return subject.cause(Why.GOAL_CLOSED, area=area, command=unblocking(picture, goal))
    blocked, has_route = picture.view and picture.view.blocked, _has_route(subject)
    obstacles = has_route and _obstacle_on_route(subject) or obstacles_in(picture)
    also = obstacles and Part.ALSO(why=obstacles)
    # The leader reports no people, and things only after a while. But nothing else bars a lane.
    if has_route or has_route is None and obstacles and not blocked:
        rows = {REMEMBERED: Why.WAY_REMEMBERED, TOO_NARROW: Why.WAY_TOO_NARROW}
        what = obstacles.args['what'] if obstacles else ''
        return subject.cause(rows.get(what, Why.WAY_OBSTRUCTED), obstacles=also)
    return subject.cause(
        Why.NO_WAY, obstacles=also,
        blocked=Part.BLOCKED(nodes=location(picture.site, *blocked)) if blocked else '')


def _obstacle_on_route(subject: Subject) -> Optional[reasons.Reason]:
    """Return the first reported obstacle that, with those before it, leaves a robot no route."""
    site = subject.picture.site
    lanes: List[Tuple[int, int]] = []
    for one in subject.picture.all_obstacles:
        if site and site.is_point(one.start) and site.is_point(one.node) and not one.passable:
            lanes += [(one.start, one.node), (one.node, one.start)]
            if not _has_route(subject, lanes):
                start, end = site.node_names[one.start], site.node_names[one.node]
                report = Diagnosis.OBSTACLE(what=one.what, start=start, end=end, age_s=one.age_s,
                                            robot=one.robot, advice='remove it')
                return Part.OBSTACLES(all=ObstacleReport.read(str(report)).args['sighting'],
                                      what=one.what, where=location_named(site, end))
    return None


def _has_route(subject: Subject, without: Sequence[Tuple[int, int]] = ()) -> Optional[bool]:
    """Return whether open lanes lead a robot to its goal, None if that is not known."""
    site, view, report = subject.picture.site, subject.picture.view, subject.report
    if site is None or view is None or report.site_hash != site.hash or not site.is_point(
            subject.node):
        return None
    rules, barred = site.driving_of(report.robot, report.carrying), site.barred_to(report.robot)
    closed = rules.closed.union(view.closed_edges, without)
    return report.goal in breadth_first([subject.node], lambda node: (
        after for after in site.successors[node]
        if after not in barred and (node, after) not in closed))


def _at_work(subject: Subject, wait: Wait) -> Cause:
    """Return what a robot does that nothing limits."""
    picture, report = subject.picture, subject.report
    if 'journal' in report.errors:
        return subject.cause(Why.JOURNAL)
    if 'no_way' in report.errors:
        return _no_way(subject)
    if alarm := alarm_at(picture, *report.held[-1:]):
        return subject.cause(Why.ALARM if subject.is_stopped else Why.EVACUATING, **alarm)
    if report.passing and (subject.is_stopped or report.passing != Passing.REQUESTED):
        return subject.cause(_PASSING[report.passing])
    if report.goal >= 0:
        if not subject.is_stopped:
            return drive(subject)
        if lack := subject.lack('cmd_vel'):
            return subject.cause(Why.BASE_DEAF, why=lack)
        return ride(subject) or subject.cause(Why.STARTING)
    if wait.kind == 'device':
        return at_device(subject, Why.NOT_READY, 'device', wait.holder, wait.node)
    if report.order_id:
        return subject.cause(Why.BETWEEN_STEPS, order=report.order_id)
    return _without_order(subject, wait)


def _without_order(subject: Subject, wait: Wait) -> Cause:
    """Return why a robot gets no orders, or that it is idle."""
    picture = subject.picture
    if wait.kind == CHARGING:
        is_there = picture.place(wait.node) == wait.holder
        return subject.cause(Why.CHARGING if is_there else Why.RETURNING, charger=wait.holder)
    if wait.kind == 'load':
        kept = Why.LOAD_KEPT if picture.simulation is None else Why.SIMULATED_LOAD_KEPT
        return subject.cause(kept if wait.holder else Why.STRAY_LOAD, recorded=wait.holder)
    if subject.report.battery < EMPTY:  # it needs a person, even in the queue for a charger
        return subject.cause(Why.BATTERY)
    if wait.kind == DETAINED:
        why = OrderReason.read(wait.holder)
        why = why.args.get('why', why)
        place = why.args['place'] if why.code is OrderReason.PLACE_BLOCKED else 'NODE'
        return subject.cause(Why.DETAINED, why=why, advice=why, command=(
            ending_alarm(picture, why) or picture.command('unblock', place)))
    if wait.kind == CHARGER_QUEUE:
        return subject.cause(Why.CHARGER_QUEUE)
    return (*_held_back(subject, Why.PAUSED, Why.DRAINED), subject.cause(Why.IDLE))[0]


def _held_back(subject: Subject, paused: CauseCode, drained: CauseCode) -> Tuple[Cause, ...]:
    """Return those of the two causes that operators have brought about."""
    picture, robot, found = subject.picture, subject.robot, []
    view, site = picture.view, picture.site
    if view is None:
        return ()
    areas = [] if site is None else [part_named(name, site) for name in view.paused]
    if {'*', robot} & {*view.paused} or any(area and subject.node in area.nodes for area in areas):
        found.append(subject.cause(paused, command=resuming(picture, robot)))
    if robot in view.drained:
        found.append(subject.cause(drained, command=picture.command('undrain', robot)))
    return tuple(found)


def further_causes(picture: Picture, robot: str, causes: Sequence[Cause]) -> Tuple[Cause, ...]:
    """Return what will hold a robot up later, unless its `causes` say so, and failed chargers."""
    report, own = picture.reports.get(robot), {one.kind for one in causes if one.who == robot}
    found = []
    if report is not None:
        subject = Subject(picture, report)
        if report.order_id or report.goal >= 0:
            found += [cause for cause in _held_back(subject, Why.PAUSING, Why.DRAINING)
                      if cause.kind not in own]
        if (report.battery < EMPTY and any(one.remedy for one in causes)
                and not own & {'battery', 'silent', CHARGING, CHARGER_QUEUE}):
            found.append(subject.cause(Why.NEARLY_EMPTY))
    return (*found, *(Why.CHARGER_FAILED.of(picture, f'charger {name}', why=state)
                      for name, state in sorted(picture.doors.items()) if state == NO_CURRENT))


__getattr__ = old_names(__name__)
