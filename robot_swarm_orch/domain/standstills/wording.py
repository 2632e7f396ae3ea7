# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stops and lost time as sentences and as JSON, the same in every view."""

from typing import Dict, Iterable, Optional

from robot_swarm_orch.domain.standstills.causes import cause_named
from robot_swarm_orch.domain.standstills.records import RobotMoment, Standstill, Total
from robot_swarm_orch.util.documents import Document

CATCHING_UP = 'This coordinator is still copying the stop record, so stops may be missing.'
_EXACT_M = 0.5


def lasting(duration_ms: int) -> str:
    """Return a duration such as `4.2 s`, `3 min 5 s` or `2 h 10 min`."""
    minutes, seconds = divmod(round(duration_ms / 1000), 60)
    if minutes >= 60:
        return f'{minutes // 60} h {minutes % 60} min'
    return f'{minutes} min {seconds} s' if minutes else f'{duration_ms / 1000:.1f} s'


def location(stop: Standstill) -> str:
    """Return where a stop was, and how uncertain that is if it matters."""
    if stop.x_m is None or stop.y_m is None:
        return 'at an unknown place'
    position = f'({stop.x_m + 0.0:.2f}, {stop.y_m + 0.0:.2f})' + (
        f' near {stop.place}' if stop.place else '')
    if stop.position_error_m is None:
        return f'at an unknown place, last seen at {position}'
    if stop.position_error_m > _EXACT_M:
        return f'within {stop.position_error_m:.1f} m of {position}'
    return f'at {position}'


def _detail(stop: Standstill) -> Optional[str]:
    return stop.fleet_detail if stop.fleet_cause else stop.detail


def _duration(stop: Standstill) -> str:
    return 'at least ' * (not stop.ended) + lasting(stop.duration_ms)


def sentence(stop: Standstill) -> str:
    """Return a stop in one line, without its time."""
    detail = _detail(stop)
    return (f'{stop.robot} stopped for {_duration(stop)} {location(stop)}: '
            + cause_named(stop.best_cause).label.lower() + (f' ({detail})' if detail else '')
            + (f', during order {stop.order_id}' if stop.order_id else ''))


def as_json(stop: Standstill) -> Document:
    """Return a stop for programs and for the web UI."""
    return {
        'robot': stop.robot, 'time_s': stop.begin_ms / 1000, 'duration_s': stop.duration_ms / 1000,
        'ended': stop.ended, 'cause': stop.best_cause, 'label': cause_named(stop.best_cause).label,
        'detail': _detail(stop), 'x_m': stop.x_m, 'y_m': stop.y_m,
        'position_error_m': stop.position_error_m, 'place': stop.place, 'order_id': stop.order_id,
        'lost_time': stop.lost_time, 'duration': _duration(stop), 'location': location(stop),
        'text': sentence(stop)}


def moment_as_json(robot: str, moment: RobotMoment) -> Document:
    """Return what a robot did at a time, with the stops around it if it was in none."""
    stop = moment.stop
    text = sentence(stop) if stop else (
        f'{robot} was driving; positions between stops are not recorded'
        if moment.state == 'driving' else f'it is not known what {robot} was doing, or where')
    stops = {'stop': stop, 'previous': None if stop else moment.last,
             'next': None if stop else moment.following}
    return {'robot': robot, 'state': moment.state, 'text': text,
            **{name: one and as_json(one) for name, one in stops.items()}}


def ranking(totals: Iterable[Total]) -> Document:
    """Return the causes, and the places with their causes, each by falling lost time."""
    causes = []
    places: Dict[str, Document] = {}
    for total in sorted(totals, key=lambda one: (-one.lost_ms, one.cause)):
        row = {'cause': total.cause, 'label': cause_named(total.cause).label,
               'stops': total.stops, 'lost_s': total.lost_ms / 1000}
        if total.place is None:
            causes.append(row)
            continue
        place = places.setdefault(total.place, {
            'place': total.place, 'x_m': total.x_m, 'y_m': total.y_m, 'stops': 0, 'lost_s': 0.0,
            'causes': []})
        place['stops'] += total.stops
        place['lost_s'] = round(place['lost_s'] + total.lost_ms / 1000, 3)
        place['causes'].append(row)
    return {'causes': causes, 'places': sorted(places.values(), key=lambda one: -one['lost_s'])}
