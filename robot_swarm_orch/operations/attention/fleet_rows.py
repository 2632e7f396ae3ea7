# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The rows about the whole fleet, its devices and its machines."""

from typing import Iterable, Iterator

from robot_swarm_orch.domain.alarm_text import area_in
from robot_swarm_orch.domain.charging import NO_CURRENT
from robot_swarm_orch.domain.robot_reasons import DeviceTrouble
from robot_swarm_orch.domain.stops.overview import HeldStop, NO_REASON
from robot_swarm_orch.operations.attention import remedies
from robot_swarm_orch.operations.attention.row import (
    ALARM, COORDINATOR_OFFLINE, CRITICAL, DELAY_S, DEVICE, FLEET, INTERNAL_ERROR, NO_QUORUM,
    QUEUE_FULL, Row, STOP, Subject, WARNING)
from robot_swarm_orch.operations.upkeep.finding import CLOCK, Finding
from robot_swarm_orch.types import FleetView

_CLOCK_S = 30.0  # delayed messages look like a clock that is behind
_DEVICE_S = 10.0  # a new leader has not heard any device yet

QUORUM_LOST = Row(
    NO_QUORUM, '', 'Fleet control is down',
    'Too few coordinators are reachable, so robots stop and no orders are accepted',
    'Call IT to restart the coordinators or repair the network.', severity=CRITICAL,
    delay_s=1.0)  # the fleet status has been missing for three seconds by then


def of_stops(stops: Iterable[HeldStop]) -> Iterator[Row]:
    """Yield one row for each stop and its repeats."""
    seen = set()
    for held in stops:
        stop = held.stop
        for robot in ('',) if stop.is_fleet else held.robots:
            identity = repr((robot, stop.source, stop.reason))
            if identity not in seen:
                seen.add(identity)
                yield Row(
                    STOP, identity, f'Emergency stop of {robot or "all robots"}',
                    '' if stop.reason in NO_REASON else stop.reason,
                    'Check on site that it is safe, then release the stop.',
                    Subject('robot', robot) if robot else FLEET, severity=CRITICAL,
                    robots=(robot,) * bool(robot), remedies=(remedies.release(robot),),
                    since_s=1e-9 * stop.sent_ns, source=stop.source, stop_id=held.stop_id)


def of_view(view: FleetView) -> Iterator[Row]:
    """Yield the alarms and a full queue."""
    for cause, source in view.alarms or [(view.alarm, '')] * bool(view.alarm):
        yield Row(ALARM, f'{source} {area_in(cause)}'.rstrip(), 'Alarm', cause,
                  'Follow the emergency plan of the site. End the alarm when all is safe.',
                  severity=CRITICAL, remedies=(remedies.end_alarm(area_in(cause)),), source=source)
    if 0 < view.queue_bound <= view.orders_waiting:
        yield Row(QUEUE_FULL, '', 'The order queue is full', 'New orders are rejected',
                  'Find out why orders wait, or cancel some.', delay_s=DELAY_S)


def of_device(name: str, state: str) -> Row:
    """Return the row of a door, lift, conveyor, dispenser or charger that is out of order."""
    if state == NO_CURRENT:
        return Row(DEVICE, f'charger_dead {name}', f'Charger {name} gives no current',
                   'Robots avoid it, and try it again later', 'Check its power and contacts.',
                   Subject('place', name), 'charger_dead', place=name, delay_s=_DEVICE_S)
    why = DeviceTrouble.read(state)
    text = 'offline' if why.code is DeviceTrouble.OFFLINE else why.operator_text
    return Row(DEVICE, f'{why.code.name} {name}', f'{name} is out of order', f'State: {text}',
               f'Call maintenance to check {name} and its controller.', Subject('device', name),
               why.code.name, delay_s=_DEVICE_S)


def of_internal_error(part: str, text: str) -> Row:
    """Return the row of an exception that the leader has contained."""
    return Row(INTERNAL_ERROR, part, 'Software error in fleet control', text,
               'Call IT to report it, with the crash report. An order that is set aside can be '
               'cancelled.', delay_s=DELAY_S)


def of_offline_coordinator(name: str) -> Row:
    """Return the row of a coordinator that does not answer the leader."""
    return Row(COORDINATOR_OFFLINE, name, f'Coordinator {name} does not respond',
               'The fleet keeps working, but another failure may stop it',
               'Call IT to check whether it is stopped, overloaded or cut off from the network.',
               Subject('machine', name), delay_s=DELAY_S)


def of_upkeep(finding: Finding) -> Row:
    """Return the row of a finding; one that turns critical is a new row."""
    severity = CRITICAL if finding.is_critical else WARNING
    return Row(finding.kind, f'{severity} {finding.title}', finding.title,
               finding.text[0].upper() + finding.text[1:], f'Call IT to {finding.remedy}.',
               Subject('machine', finding.machine), severity=severity,
               delay_s=_CLOCK_S if finding.kind == CLOCK else 0.0)
