# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reconstructs the fleet's state at a past time.

The stop record says where robots were stopped, and why. The event log adds their commands, for as
long as it is kept. Neither has the position of a driving robot, so that one gets none.
"""

import asyncio
import json
from typing import Dict, List, Mapping, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.domain.standstills.causes import cause_named
from robot_swarm_orch.domain.standstills.records import (
    robot_moments, RobotMoment, StandstillPage, StandstillQuery, to_ms, View)
from robot_swarm_orch.domain.standstills.wording import moment_as_json
from robot_swarm_orch.network.client.port import FleetPort, GetLog, NoConsensus
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import CommandKind, LogLine, Outcome
from robot_swarm_orch.util.documents import Document

# So many lines a page, and so many pages for one look at most. Who did nothing for longer is
# missing from it.
_LINES, _PAGES_MAX = 500, 12
# The first look back spans so many entries, each further one twice as many.
_SPAN = 4000


class Moment(NamedTuple):
    """A moment: the log entry before it, when that was [s], and a full frame as `frames.py`'s."""

    entry: int
    time_s: float
    frame: Document


async def recall(port: FleetPort, site: Site, time_s: float) -> Moment:
    """Return the fleet as it was at the fleet's time `time_s`; no frame: that is not kept."""
    time_ms = to_ms(time_s)
    (entry, then_s, known), page = await asyncio.gather(_from_log(port, time_s),
                                                        _from_stop_record(port, time_ms))
    if not entry and not (page.stops and page.oldest_ms <= time_ms):
        return Moment(0, min(filter(None, (then_s, page.oldest_ms / 1000)), default=0.0), {})
    return Moment(entry, then_s if entry else time_s,
                  frame_of(known, site, time_s, robot_moments(page.stops, time_ms)))


async def _from_stop_record(port: FleetPort, time_ms: int) -> StandstillPage:
    try:
        return await port.ask(StandstillQuery(View.MOMENT, time_ms))
    except NoConsensus:  # coordinators of earlier releases keep none
        return StandstillPage()


async def _from_log(port: FleetPort, time_s: float) -> Tuple[int, float, Dict[str, Document]]:
    """Return the entry before a time, when it was, and `fold` up to it; entry 0: none is kept."""
    page = await port.ask(GetLog(0, 1))
    first = max(0, page.oldest - 1)
    oldest = await _first_stamp(port, first)
    if not oldest[1] or oldest[1] > time_s:
        return 0, oldest[1], {}
    end, then_s = await _entry_before(port, oldest, time_s)
    view = port.last_view()
    wanted = set(view.robots) if view else set()
    known: Dict[str, Document] = {}
    upto, span, pages = end, _SPAN, 0
    while upto > first and pages < _PAGES_MAX and not (
            known and wanted <= {name for name, told in known.items() if 'node' in told}):
        lines: List[LogLine] = []
        after = begin = max(first, upto - span)
        while after < upto and pages < _PAGES_MAX:
            page, pages = await port.ask(GetLog(after, _LINES)), pages + 1
            lines += [line for line in page.lines if line.index <= upto]
            if page.next <= after:
                break
            after = page.next
        earlier = fold(lines)
        known = {name: {**earlier.get(name, {}), **known.get(name, {})}
                 for name in {**earlier, **known}}
        upto, span = begin, 2 * span
    return end, then_s, known


async def _first_stamp(port: FleetPort, after: int) -> Tuple[int, float]:
    """
    Return (index, time [s]) of the first line behind an index that says when it was.

    Lines of the coordinators' own affairs do not. Returns (0, 0.0) for none.
    """
    while True:
        page = await port.ask(GetLog(after, 8))
        for line in page.lines:
            if line.time_s:
                return line.index, line.time_s
        if page.next <= after:
            return 0, 0.0
        after = page.next


async def _entry_before(port: FleetPort, found: Tuple[int, float],
                        time_s: float) -> Tuple[int, float]:
    """Return (index, when it was [s]) of an entry just before a time, from an older one on."""
    step = 1024
    while True:  # ever longer steps, until one leads too far
        index, at_s = await _first_stamp(port, found[0] + step)
        if not index or at_s > time_s:
            break
        found, step = (index, at_s), 2 * step
    while step > 1:
        step //= 2
        index, at_s = await _first_stamp(port, found[0] + step)
        if index and at_s <= time_s:
            found = index, at_s
    return found


def fold(lines: Sequence[LogLine]) -> Dict[str, Document]:
    """Return what lines, oldest first, tell of each robot: node, goal, order, load, silence."""
    known: Dict[str, Document] = {}
    for line in lines:
        event = json.loads(line.json) if line.json else {}
        name = event.get('robot')
        if name and not event.get('why_not'):
            _hear(known.setdefault(name, {}), line.kind, event)
    return known


def _hear(told: Document, kind: str, event: Document) -> None:
    """Note what an event tells of its robot."""
    if kind == 'Enrolled':
        told.update(node=event['node'], goal=None, is_gone=False, carrying=False)
    elif kind == 'Cleared':
        told.update(is_gone=True)
    elif kind in ('RobotLost', 'RobotFound'):
        told.update(is_heard=kind == 'RobotFound')
    elif kind == 'CommandSent':
        told.update(goal=event['node'] if event['node'] >= 0 else None, does=event['kind'],
                    order_id=event['order_id'] or None)
    elif kind == 'CommandAcked' and event['outcome'] == Outcome.DONE and 'does' in told:
        if told['goal'] is not None:
            told.update(node=told['goal'], goal=None)
        if told['does'] in (CommandKind.PICK, CommandKind.DROP):
            told.update(carrying=told['does'] == CommandKind.PICK)


def frame_of(known: Dict[str, Document], site: Site, time_s: float,
             moments: Optional[Mapping[str, RobotMoment]] = None) -> Document:
    """Return a full frame of the robots that have a position, with the others in `unplaced`."""
    moments, nothing = moments or {}, RobotMoment(to_ms(time_s))
    frame: Document = {'number': 0, 'time': round(time_s, 2), 'is_full': True, 'names': [],
                       'places': [], 'facts': {}, 'unplaced': {}}
    for name in sorted(one for one in {*known, *moments} if not known.get(one, {}).get('is_gone')):
        moment, index = moments.get(name, nothing), len(frame['names'])
        facts, stop = _facts(name, known.get(name, {}), moment, site), moment.stop
        if stop is None or stop.position_error_m is None:
            frame['unplaced'][name] = facts
        else:
            pose = [value or 0.0 for value in (stop.x_m, stop.y_m, stop.yaw_rad)]
            frame['names'].append(name)
            frame['places'] += [index, *(round(100.0 * value) for value in pose), 0]
            frame['facts'][index] = {**facts, 'held': [site.node_near(pose[0], pose[1])]}
    return frame


def _facts(name: str, logged: Document, moment: RobotMoment, site: Site) -> Document:
    facts = {
        'mode': 'unknown', 'held': [], 'goal': logged.get('goal'),
        'last_node': logged['node'] if site.is_point(logged.get('node', -1)) else None,
        'order_id': logged.get('order_id'), 'carrying': logged.get('carrying'),
        'is_heard': logged.get('is_heard', True), 'recorded': moment_as_json(name, moment)}
    if (stop := moment.stop) is not None:
        facts.update(
            mode='manual' if stop.cause == 'manual' else 'automatic', order_id=stop.order_id,
            limited_by=cause_named(stop.best_cause).limited_by, carrying=stop.carrying,
            emergency_stop=stop.cause == 'emergency_stop', is_heard=stop.cause != 'offline')
    return facts
