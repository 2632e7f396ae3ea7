# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The rows about robots: offline, with a fault, to be recovered, stalled, or awaiting a person."""

from dataclasses import replace
from typing import Iterator, List, Optional

from robot_swarm_orch.domain import confirmations, recovery
from robot_swarm_orch.domain.needs import Needs, OpenIncident
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.robot_reasons import StallCause
from robot_swarm_orch.domain.robot_states import OF_REASON
from robot_swarm_orch.domain.stalls import Stall
from robot_swarm_orch.operations.attention import remedies
from robot_swarm_orch.operations.attention.row import (
    CONFIRMATION, DELAY_S, RECOVERY, Remedy, ROBOT_FAULT, ROBOT_OFFLINE, Row, sentence, STALL,
    STOCK_DIFFERENCE, Subject)
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.operations.insight.causes import cause_of, EMPTY, SILENT_S
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.stalls import stalls_in
from robot_swarm_orch.site.node_names import describe_node, nearest_place
from robot_swarm_orch.types import FleetView, Mode, Reason, Report

BATTERY = 'has a low battery', 'Check that a charger is free and reachable.'
DEAF = ('gets no answers from fleet control',
        'It stays stopped, and may miss an emergency stop. Call IT to check its Wi-Fi connection.')

_DEAF_S = 5.0  # longer than the fleet status outlasts its leader
_OTHER_FAULT_S = 10.0
# With these, and without an error, `swarm why` finds nothing that another row does not show.
_ORDINARY = frozenset((Reason.NONE, Reason.AUTHORITY, Reason.PEER, Reason.PAYLOAD, Reason.LEASE,
                       Reason.EMERGENCY, Reason.SCAN, Reason.DETECTION))
# Operators know of these. They are listed when they hold up an order, or as a stop or stall.
_LISTED_OTHERWISE = frozenset(row.kind for row in (
    Why.MANUAL, Why.PAUSED, Why.DRAINED, Why.EMERGENCY, Why.ALARM, Why.NO_LEADER, Why.LEADER_DEAF,
    Why.ROBOT_DEAF, Why.CONFIRMATION, Why.NO_WAY, Why.WAY_BLOCKED, Why.DOOR_SHUT, Why.DETAINED,
    Why.NOT_READY, Why.RIDING, Why.SILENT, Why.STRAY_LOAD))
_TITLES = {recovery.REMOVED: 'is out of the fleet', recovery.AWAITED: 'is not online yet',
           recovery.STRAY_LOAD: 'has a load without an order'}
_FAULTS = {recovery.MISPLACED: Reason.POSE, recovery.POSE_UNCERTAIN: Reason.POSE,
           recovery.IN_DOUBT: Reason.IN_DOUBT}


def of_robots(picture: Picture) -> Iterator[Row]:
    """Yield at most one row for each robot with a problem of its own, and stock differences."""
    needs, rows = picture.needs or Needs(), {}
    led = picture.view if picture.lease else None  # a listener keeps the last leader's view
    for last in picture.view.silent if picture.view else ():
        if last.robot not in needs.set_aside:
            rows[last.robot] = _offline(picture, last.robot, last.node)
    for report in picture.reports.values():
        if picture.report_ages_s.get(report.robot, 0.0) <= SILENT_S and (
                report.robot not in rows and (row := of_report(report, led))):
            rows[report.robot] = replace(row, place=_place(picture, *report.held[:1]))
    for incident in needs.incidents:
        rows[incident.name] = _with_incident(picture, incident, rows.get(incident.name))
    yield from rows.values()
    for report in picture.reports.values():
        if report.robot not in rows and (row := _other_fault(picture, report)):
            yield row


def _place(picture: Picture, node: int = -1) -> str:
    return nearest_place(picture.site, node) if picture.site else ''


def _about(robot: str, kind: str, identity: str, title: str, text: str, action: str) -> Row:
    return Row(kind, identity, f'{robot} {title}', text, action, Subject('robot', robot),
               robots=(robot,), delay_s=DELAY_S)


def _offline(picture: Picture, robot: str, node: int) -> Row:
    return replace(_about(
        robot, ROBOT_OFFLINE, robot, 'is offline', '', 'Check its power and Wi-Fi. If it stays '
        'offline, recover it and any load on it: it blocks its lane.'),
        place=_place(picture, node), remedies=(remedies.recover(robot, f'Recover {robot}'),))


def of_report(report: Report, view: Optional[FleetView] = None) -> Optional[Row]:
    """Return a fault that has an alert in `STATES`, or a low battery. `view`: of a leader."""
    state = None if report.mode == Mode.MANUAL else OF_REASON.get(report.safety)
    fault, why = state.alert if state else None, report.safety
    if why == Reason.LEASE and view is not None and not view.emergency_stop:
        return replace(_fault(report.robot, *DEAF, 'lease'), delay_s=_DEAF_S)
    if fault is not None:
        return _fault(report.robot, *fault, why.name.lower())
    return _fault(report.robot, *BATTERY, 'battery') if report.battery < EMPTY else None


def _fault(robot: str, title: str, action: str, code: str) -> Row:
    return replace(_about(robot, ROBOT_FAULT, f'{robot} {title}', title, '', action), code=code)


def _other_fault(picture: Picture, report: Report) -> Optional[Row]:
    """Return any other cause of `swarm why` that needs a person."""
    robot = report.robot
    if report.safety in _ORDINARY and not (
            report.faults or picture.lacks.get(robot) or robot in picture.safeties):
        return None
    cause = cause_of(picture, robot)
    if cause.kind in _LISTED_OTHERWISE or not cause.text.needing_person():
        return None
    code = cause.text.code.name
    return replace(_about(robot, ROBOT_FAULT, f'{robot} {code}', 'needs help',
                          f'It {cause.text.operator_text}', sentence(cause.operator_remedy)),
                   code=code, place=_place(picture, *report.held[:1]), delay_s=_OTHER_FAULT_S,
                   remedies=(remedies.enrol(robot),) * (cause.text.code is Why.UNENROLLED))


def _with_incident(picture: Picture, incident: OpenIncident, own: Optional[Row]) -> Row:
    """Return the row of an incident. That of its robot keeps its identity."""
    name, kind, place = incident.name, incident.kind, _place(picture, incident.node)
    alert = OF_REASON[_FAULTS[kind]].alert if kind in _FAULTS else None
    if kind == recovery.STOCK_DIFFERENCE:
        row = Row(STOCK_DIFFERENCE, name, 'The stock differs' + (place and f' at {place}'), '',
                  'Check on site, and record what you find.',
                  Subject('place', place) if place else Subject('fleet'))
    elif own is not None and (alert or own.kind == ROBOT_OFFLINE):
        row = own
    elif alert:
        row = _fault(name, *alert, _FAULTS[kind].name.lower())
    else:
        row = replace(_about(name, RECOVERY, f'{kind} {name}', _TITLES.get(kind, 'needs recovery'),
                             '', 'Check on site, and record what you find.'), code=kind)
    orders = (incident.order_id,) * bool(incident.order_id and row.kind == STOCK_DIFFERENCE)
    text = incident.text.removeprefix(f'{name}: ')  # the id of a stock difference
    return replace(row, text=text, place=place, orders=orders, order_count=len(orders),
                   remedies=(remedies.recover(name, f'Recover {name}' if row.robots
                                              else 'Correct the stock'),))


def of_stalls(picture: Picture) -> Iterator[Row]:
    """Yield the robots that make no progress, and the obstacles that stay."""
    for stall in stalls_in(picture.waits):
        why, place = stall.explanation, _place(picture, stall.node)
        where = describe_node(picture.site, stall.node) if picture.site else stall.places[0]
        who = (stall.robots or stall.places)[0]
        yield Row(
            STALL, who, f'{who} is stuck' if stall.robots else
            'A lane is obstructed' + (place and f' near {place}'),
            f'At {where}: {why.operator_text}', sentence(why.remedy(True)),
            Subject('robot', who) if stall.robots else Subject('place', place), why.code.name,
            place=place, robots=stall.robots, remedies=tuple(_unstalling(picture, stall)),
            for_engineers=(str(why), why.remedy()))


def _unstalling(picture: Picture, stall: Stall) -> List[Remedy]:
    code, culprit, view = stall.explanation.code, stall.culprit, picture.view
    if code is StallCause.FAILED_ROBOT:
        return [remedies.recover(culprit, f'Recover {culprit}')]
    if code is StallCause.STOPPED_ROBOT and picture.mode_in_view(culprit) == Mode.MANUAL:
        return remedies.ending_manual_mode([culprit])
    if code is StallCause.STOPPED_ROBOT:
        report = picture.reports.get(culprit)
        is_new = report is not None and report.safety == Reason.FIRST_ORDER
        return [remedies.starting(culprit)] if is_new else remedies.resuming(picture, [culprit])
    if code is StallCause.CLOSED and picture.site and view:
        node = picture.site.node_named(culprit)
        return [*remedies.reopening(picture, [] if node is None else [node]),
                *remedies.resuming(picture, stall.robots)]
    return []


def of_confirmations(picture: Picture) -> Iterator[Row]:
    """Yield the orders whose robots wait for a person at a place."""
    for wait in picture.waits.values():
        order, _, text = wait.holder.partition(' ')
        why = OrderReason.read(text if wait.kind == confirmations.WAIT_KIND else '')
        if why.code is OrderReason.WAITS_FOR_CONFIRMATION:
            number = why.args['wait']
            yield Row(CONFIRMATION, f'{order} {number}', f'Order {order} waits for confirmation',
                      f'{wait.robot} is {why.operator_text}', 'Confirm it when you are done.',
                      Subject('order', order), why.code.name, place=why.args['place'],
                      robots=(wait.robot,), remedies=(remedies.confirm(order, number),),
                      for_s=wait.waited_s)
