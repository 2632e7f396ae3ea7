# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What raises an alert, and what the operator is told to do about it."""

from typing import Iterable, Iterator, Optional

from robot_swarm_orch.domain.alarm_text import area_in
from robot_swarm_orch.domain.robot_reasons import StallCause
from robot_swarm_orch.domain.robot_states import OF_REASON
from robot_swarm_orch.domain.stalls import CAUSES
from robot_swarm_orch.domain.stops.overview import HeldStop, NO_REASON
from robot_swarm_orch.gateway.alerts.book import Condition
from robot_swarm_orch.operations.upkeep.finding import CLOCK, Finding
from robot_swarm_orch.types import FleetView, Mode, Reason, Report
from robot_swarm_orch.util.documents import Document

CRITICAL, WARNING = SEVERITIES = 'critical', 'warning'
KINDS = (STOP, ALARM, NO_QUORUM, ROBOT_OFFLINE, QUEUE_FULL, ROBOT_FAULT, STALL,
         COORDINATOR_OFFLINE, INTERNAL_ERROR) = (
    'stop', 'alarm', 'no_quorum', 'robot_offline', 'queue_full', 'robot_fault', 'stall',
    'coordinator_offline', 'internal_error')

STALL_TITLES = {'stalled': '{} is stuck', 'lane_obstructed': 'Lane {} is obstructed'}

# What passes by itself within this time, such as an election or one late scan, is no alert [s].
_DELAY_S = 3.0
_DEAF_S = 5.0  # longer than the fleet status outlasts its leader
_CLOCK_S = 30.0  # delayed messages look like a clock that is behind
_BATTERY_LOW = 0.1
_BATTERY = 'has a low battery', 'Check that a charger is free and reachable.'
_DEAF = ('gets no answers from fleet control',
         'It stays stopped, and may miss an emergency stop. Call IT to check its Wi-Fi '
         'connection.')

QUORUM_LOST = Condition(
    NO_QUORUM, '', CRITICAL, 'Fleet control is down',
    'Call IT to restart the coordinators or repair the network.',
    'Too few coordinators are reachable, so robots stop and no orders are accepted',
    delay_s=1.0)  # the fleet status has been missing for three seconds by then


def stored_reason_code(stored: Condition) -> str:
    """Return the reason code of a condition from the alert history, which holds only its texts."""
    if stored.kind == STALL:
        return StallCause.read(stored.cause).code.name
    codes = {state.alert[0]: why.name.lower() for why, state in OF_REASON.items() if state.alert}
    codes.update({_BATTERY[0]: 'battery', _DEAF[0]: 'lease'})
    return codes.get(stored.title.removeprefix(f'{stored.robot} '), '')


def of_stops(stops: Iterable[HeldStop]) -> Iterator[Condition]:
    """Yield one condition for each stop and its repeats."""
    seen = set()
    for held in stops:
        stop = held.stop
        for robot in ('',) if stop.is_fleet else held.robots:
            identity = repr((robot, stop.source, stop.reason))
            if identity not in seen:
                seen.add(identity)
                yield Condition(
                    STOP, identity, CRITICAL, f'Emergency stop of {robot or "all robots"}',
                    'Check on site that it is safe, then release the stop.',
                    '' if stop.reason in NO_REASON else stop.reason, robot,
                    stop.source, 1e-9 * stop.sent_ns, stop_id=held.stop_id)


def of_view(view: FleetView) -> Iterator[Condition]:
    """Yield the alarms, offline robots and a full queue."""
    for cause, source in view.alarms or [(view.alarm, '')] * bool(view.alarm):
        yield Condition(ALARM, f'{source} {area_in(cause)}'.rstrip(), CRITICAL, 'Alarm',
                        'Follow the emergency plan of the site. End the alarm when all is safe.',
                        cause, source=source)
    for last in view.silent:
        yield Condition(ROBOT_OFFLINE, last.robot, WARNING, f'{last.robot} is offline',
                        'Check its power and Wi-Fi. If it stays offline, recover it and any load '
                        'on it: it blocks its lane.', robot=last.robot, delay_s=_DELAY_S)
    if 0 < view.queue_bound <= view.orders_waiting:
        yield Condition(QUEUE_FULL, '', WARNING, 'The order queue is full',
                        'Find out why orders wait, or cancel some.', 'New orders are rejected',
                        delay_s=_DELAY_S)


def of_report(report: Report, view: Optional[FleetView] = None) -> Optional[Condition]:
    """Return the fault of a robot, None if it has none. `view` is None without a leader."""
    state = None if report.mode == Mode.MANUAL else OF_REASON.get(report.safety)
    fault, code = state.alert if state else None, report.safety.name.lower()
    if report.safety == Reason.LEASE and view is not None and not view.emergency_stop:
        fault = _DEAF  # its reports arrive, so it does not count as offline
    if fault is None and report.battery < _BATTERY_LOW:
        fault, code = _BATTERY, 'battery'
    return fault and Condition(
        ROBOT_FAULT, f'{report.robot} {fault[0]}', WARNING, f'{report.robot} {fault[0]}', fault[1],
        robot=report.robot, delay_s=_DEAF_S if fault is _DEAF else _DELAY_S, reason_code=code)


def of_upkeep(finding: Finding) -> Condition:
    """Return the condition of a finding; one that turns critical is a new alert."""
    severity = CRITICAL if finding.is_critical else WARNING
    return Condition(finding.kind, f'{severity} {finding.title}', severity, finding.title,
                     f'Call IT to {finding.remedy}.', finding.text[0].upper() + finding.text[1:],
                     delay_s=_CLOCK_S if finding.kind == CLOCK else 0.0)


def of_explanation(why: Document) -> Iterator[Condition]:
    """Yield the stalls, internal errors and offline coordinators in the fleet's explanation."""
    for cause in why['causes']:
        if cause['kind'] in STALL_TITLES:
            found, who = cause['arguments']['why'], cause['who']
            yield Condition(STALL, who, WARNING, STALL_TITLES[cause['kind']].format(who),
                            cause['remedy'], CAUSES[found['code']](**found['arguments']),
                            who if cause['kind'] == 'stalled' else '', reason_code=found['code'])
    for part, text in why.get('internal_errors', {}).items():
        yield Condition(INTERNAL_ERROR, part, WARNING, 'Software error in fleet control',
                        'Call IT to report it, with the crash report. An order that is set aside '
                        'can be cancelled.', text, delay_s=_DELAY_S)
    for name in why.get('offline_coordinators', ()):
        yield Condition(COORDINATOR_OFFLINE, name, WARNING, f'Coordinator {name} does not respond',
                        'Call IT to check whether it is stopped, overloaded or cut off from the '
                        'network.',
                        'The fleet keeps working, but another failure may stop it',
                        delay_s=_DELAY_S)
