# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the immediate cause of a robot's current behavior.

`Cause.kind` is the word for programs; docs/how_to/troubleshoot.md lists all of them, with
what to do.
"""

from typing import Optional, Sequence, Tuple

from robot_swarm_orch.domain.charging import CHARGER_QUEUE, CHARGING
from robot_swarm_orch.domain.robot_states import OF_REASON
from robot_swarm_orch.insight.cause import (
    Cause, CLEAR_AWAY, gait, in_brackets, is_stopped, name_of, names_of, NO_WAIT, place_of)
from robot_swarm_orch.insight.charging_causes import charging_cause
from robot_swarm_orch.insight.confirmation_causes import robot_wait
from robot_swarm_orch.insight.picture import in_words, Picture, some
from robot_swarm_orch.insight.remedies import closed_part, resuming, unblocking
from robot_swarm_orch.insight.robot_causes import (  # noqa: F401: no_lease, released
    no_lease, no_place, ODOM_REMEDY, OWN_RULES, WIRING_REMEDY)
from robot_swarm_orch.insight.route_causes import authority, drive, not_ready, ride
from robot_swarm_orch.insight.vehicle_causes import vehicle_cause
from robot_swarm_orch.moved import old_names
from robot_swarm_orch.site.named_areas import part_named
from robot_swarm_orch.types import Mode, Reason, Report

# A robot that was not heard for this long is silent [s]: it reports five times a second.
SILENT_S = 1.5

# With less charge than this a robot that nobody charges is as good as empty, 0 to 1.
EMPTY = 0.1
_CHARGE_REMEDY = 'check that a charger is free and reachable, or move the robot to one'

# What the limiter of a robot may report while it waits for a person, who may stand next to it.
_AT_REST = (Reason.NONE, Reason.AUTHORITY, Reason.SCAN, Reason.PEER, Reason.DETECTION,
            Reason.PAYLOAD)


def cause_of(picture: Picture, robot: str) -> Cause:
    """Return the nearest cause of what a robot does now."""
    report = picture.reports.get(robot)
    if report is None and picture.is_paused:
        return simulation_paused(picture, robot)
    if report is None and not picture.is_known(robot):
        return _unknown(picture, robot)
    if report is None or picture.report_ages_s.get(robot, 0.0) > SILENT_S:
        return _silent(picture, robot)
    if has_twin(picture.boots.get(robot, ())):
        return Cause('twins', robot, 'is stopped: two processes report under this name', '',
                     'rename one of the two robots and restart it')
    vehicle = vehicle_cause(picture, report)
    if vehicle is not None:
        return vehicle
    if robot in picture.rejected and report.safety in (Reason.LEASE, Reason.JOINING):
        return Cause('key_rejected', robot, f'is stopped: {picture.rejected[robot]}', '',
                     'give it a valid key and every machine the current roster (`swarm keys '
                     'list`, docs/how_to/authentication.md)')
    waiting = robot_wait(picture, robot) if report.safety in _AT_REST else None
    if waiting is not None:
        return waiting
    rule = {**OWN_RULES, Reason.AUTHORITY: authority}.get(report.safety)
    if rule is not None:
        return rule(picture, report)
    if report.safety in OF_REASON:  # it has no rule of its own
        state = OF_REASON[report.safety]
        return Cause(report.safety.name.lower(), robot, f'{gait(report)}: {state.label.lower()}',
                     '', state.alert[1] if state.alert else '')
    return _at_work(picture, report)


def simulation_paused(picture: Picture, subject: str) -> Cause:
    """Return the cause that holds for every robot and order of a paused simulation."""
    return Cause('simulation_paused', subject, 'is waiting: the simulation is paused', '',
                 f'resume it with {picture.command("sim", "resume")}')


def has_twin(boots: Sequence[int]) -> bool:
    """Return whether boot ids, each change noted once, come from two programs at once."""
    return len(boots) > len(set(boots))


def _unknown(picture: Picture, robot: str) -> Cause:
    return Cause(
        'unknown', robot,
        f'is unknown on site {picture.site_id}: it is not enrolled, and no report from it was '
        f'received within {picture.listened_s:.0f} s', '',
        f'check its name (known: {some(picture.robots())}), site id and ROS domain, or enrol it '
        f'({picture.command("enrol", robot, "NODE")})')


def _silent(picture: Picture, robot: str) -> Cause:
    """Return why nothing is heard of a robot, as far as it can be told."""
    age_s = picture.silent_s.get(robot)
    if age_s is None:
        age_s = picture.report_ages_s.get(robot)
    for_s = f'at least {picture.listened_s:.0f} s' if age_s is None else f'{age_s:.0f} s'
    safety = picture.safeties.get(robot)
    if safety is not None and safety.reason == Reason.INACTIVE and safety.detail:
        return Cause('halted', robot, f'is stopped: its agent failed ({safety.detail})', '',
                     'restart its edge node, and report the fault with its log')
    lack, remedy = no_place(picture, robot)
    if lack:
        return Cause('stale_odom', robot, f'cannot report its position: {lack}', '', remedy)
    if safety is not None and safety.reason == Reason.STALE_ODOM:
        return Cause('stale_odom', robot, f'has been offline for {for_s}: it has no odometry'
                     f'{in_brackets(safety)}, so it has no position to report', '', ODOM_REMEDY)
    mode = picture.mode_in_view(robot)
    if age_s is None and mode not in (None, Mode.UNKNOWN, Mode.LOST):
        return Cause('unheard', robot, f'reports to the leader ({mode.name}), but no report '
                     f'arrived here within {picture.listened_s:.0f} s: try again')
    lost = mode == Mode.LOST
    held = ' and is marked as lost; its nodes stay reserved' if lost else ''
    last = picture.last_place(robot)
    where = '' if last is None else f', last at {in_words(last, picture.site)},'
    return Cause(
        'silent', robot, f'has been offline for {for_s}{where if held else where[:-1]}{held}', '',
        'check its power, its network and its edge node; if it was removed, clear it '
        f'({picture.command("clear", robot)})')


def alarm_of(picture: Picture, who: str, does: str) -> Cause:
    """Return the cause of who does something since there is an alarm."""
    alarm = '' if picture.view is None else picture.view.alarm
    return Cause('alarm', who, f'{does}: there is an alarm ({alarm})',
                 f'{does} because of the alarm', 'when all is safe, end it with '
                 + picture.command('alarm', 'end'))


def _at_work(picture: Picture, report: Report) -> Cause:
    """Return what a robot does that nothing limits."""
    robot = report.robot
    if 'journal' in report.errors:
        return Cause('journal', robot, 'cannot write its journal, so it starts and completes no '
                     'command', '', "free or repair the robot's disk; it then continues by itself")
    if picture.view is not None and picture.view.alarm and 'no_way' not in report.errors:
        if not is_stopped(report):
            goal = name_of(picture, report.goal) if report.goal >= 0 else 'the end of its route'
            return alarm_of(picture, robot, f'is driving to its refuge, {goal}')
        return alarm_of(picture, robot,
                        f'is stopped at {place_of(picture, report) or "its position"}')
    if 'no_way' in report.errors:
        blocked = () if picture.view is None else picture.view.blocked
        part = closed_part(picture, report.goal)
        if part:
            return Cause('no_way', robot, f'is stopped: no route leads to '
                         f'{name_of(picture, report.goal)} in {part}, which an operator closed',
                         '', f'{unblocking(picture, report.goal)} when it is clear')
        things = picture.obstacles
        return Cause('no_way', robot, 'is stopped: no route leads to '
                     f'{name_of(picture, report.goal)}'
                     + (f' (blocked: {names_of(picture, blocked)})' if blocked else '')
                     + (f'; {some(things)}' if things else ''), '',
                     CLEAR_AWAY if things and not blocked else
                     'unblock the nodes, remove the obstacles, or check the lane directions')
    if report.goal >= 0:
        if not is_stopped(report):
            return drive(picture, report)
        lack = picture.lack(robot, 'cmd_vel')
        if lack:
            return Cause('base_deaf', robot, f'is stopped: {lack}', '', WIRING_REMEDY)
        riding = ride(picture, report)
        if riding is not None:
            return riding
        goal = name_of(picture, report.goal)
        return Cause('starting', robot, f'is turning, or about to start, on its route to {goal}',
                     f'is about to drive to {goal}')
    wait = picture.waits.get(robot, NO_WAIT)
    if wait.kind == 'device':
        return not_ready(picture, report, wait)
    if report.order_id:
        return Cause('between_steps', robot, f'is between two steps of order '
                     f'{report.order_id}', f'is between two steps of order {report.order_id}')
    place = place_of(picture, report)
    place = f' at {place}' if place else ''
    charging = charging_cause(picture, report)
    # One that is nearly empty and has no charger needs a person: the cause `battery` says so.
    if charging is not None and (charging.kind == CHARGING or not report.battery < EMPTY):
        return charging
    if wait.kind == 'load':
        return _stray_load(picture, robot, place, wait.holder)
    return _held_back(picture, report, place) or Cause(
        'idle', robot, f'is idle{place}: it has no order', f'is idle{place}')


def _stray_load(picture: Picture, robot: str, place: str, stranded_at: str) -> Cause:
    """Return the cause for a robot that reports a load but has no order."""
    text = (f'its load was recorded at {stranded_at}, yet it still reports one' if stranded_at
            else 'it carries a load that belongs to no order')
    unload = picture.command('unload', robot, 'PLACE')
    remedy = ('if it is empty, check its load sensor; only if a load is really on board, remove '
              f'it by hand or deliver it with {unload}')
    if stranded_at and picture.simulation is not None:
        remedy = ('a simulated robot keeps its load: deliver this copy to a free place with '
                  f'{unload}, then delete it with {picture.command("vacate", "PLACE")}')
    return Cause('stray_load', robot, f'is stopped{place}: {text}, so it gets no orders',
                 f'is stopped{place} with a load that belongs to no order', remedy)


def _held_back(picture: Picture, report: Report, place: str) -> Optional[Cause]:
    """Return why an idle robot gets no orders, None if it does."""
    robot, view = report.robot, picture.view
    if report.battery < EMPTY:
        return Cause('battery', robot, f'is stopped{place}: its battery is at '
                     f'{100.0 * report.battery:.0f} %, and it gets no orders',
                     f'is stopped{place} with an empty battery', _CHARGE_REMEDY)
    if view is not None and _is_paused(picture, report):
        return Cause('paused', robot, f'is idle{place}: an operator paused it or its area, so it '
                     'gets no orders', f'is paused{place}',
                     f'{resuming(picture, robot)} when it may continue')
    if view is not None and robot in view.drained:
        return Cause('drained', robot, f'is idle{place}: it is drained, so it gets no orders '
                     f'until {picture.command("undrain", robot)}',
                     f'is idle{place} and drained')
    return None


def soon_held_back(picture: Picture, robot: str) -> Tuple[Cause, ...]:
    """Return what people have told a robot that still works, and that it will feel later."""
    report, view = picture.reports.get(robot), picture.view
    if report is None or view is None or not (report.order_id or report.goal >= 0):
        return ()
    found = []
    if _is_paused(picture, report):
        found.append(Cause('paused', robot, 'is paused, or its area is: it will stop at the end '
                           'of its reserved route', '',
                           f'{resuming(picture, robot)} when it may continue'))
    if robot in view.drained:
        found.append(Cause('drained', robot, 'is drained: it gets no further orders until '
                           + picture.command('undrain', robot)))
    return tuple(found)


def running_empty(picture: Picture, robot: str, causes: Sequence[Cause]) -> Tuple[Cause, ...]:
    """Return that a robot is nearly empty, if its causes need a person and do not say so."""
    report, own = picture.reports.get(robot), {one.kind for one in causes if one.who == robot}
    if (report is None or not report.battery < EMPTY or not any(one.remedy for one in causes)
            or own & {'battery', 'silent', CHARGING, CHARGER_QUEUE}):
        return ()
    return (Cause('battery', robot, 'is nearly empty: its battery is at '
                  f'{100.0 * report.battery:.0f} %', '', _CHARGE_REMEDY),)


def _is_paused(picture: Picture, report: Report) -> bool:
    """Return whether people have paused the fleet, a robot, or the area where it stands."""
    paused = () if picture.view is None else picture.view.paused
    parts = [] if picture.site is None else [part_named(name, picture.site) for name in paused]
    return not {'*', report.robot}.isdisjoint(paused) or any(
        part is not None and not part.nodes.isdisjoint(report.held[:1]) for part in parts)


__getattr__ = old_names(__name__)
