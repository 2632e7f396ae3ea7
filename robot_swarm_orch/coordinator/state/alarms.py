# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Active alarms in the fleet state, with their sources.

The order of a robot that an alarm holds does not get on. The robot is told to go to a refuge
(`assignment/evacuation.py`) and keeps its order and load; where it was about to pick, drop or
work, it goes there again afterwards (saga.Event.LEFT). Who only falls silent is no new alarm once
a person has ended one in spite of that: such a fire panel counts again when it was heard.

An alarm without an area holds all robots. The state does not know the site, so for alarms in areas
the leader logs which robots they hold, and which lanes they close like an operator's block.
"""

from dataclasses import replace
from typing import FrozenSet, Iterable, Protocol, Tuple, Union

from robot_swarm_orch.coordinator.state import events, site_versions
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.domain.alarm_text import with_area
from robot_swarm_orch.domain.reasons import as_reason, Code, ReasonTable, WARNING
from robot_swarm_orch.types import CommandKind

MOST = 16
"""Alarms that are kept apart; with more, there is an alarm on the whole site."""

Lanes = Iterable[Tuple[int, int]]


class AlarmCause(ReasonTable):
    """What the leader adds to the `why` of an alarm. The log stores it as text for people."""

    WIDENED = Code(WARNING, '{given}the alarm covers the whole site: {cause}')


def key_of(source: str, area: str) -> Union[str, Tuple[str, str]]:
    """Return what tells alarms apart."""
    return (source, area) if area else source


class Alarms:
    """
    For reading: `standing` (events.AlarmRaised by `key_of`) and `excused` (silent panels).

    Of alarms in areas: the `robots` that they hold and the `lanes` that they close. `blocked` are
    those of the lanes that stay closed afterwards, because operators have blocked them.
    """

    def __init__(self, standing: Tuple[events.AlarmRaised, ...] = (),
                 excused: Tuple[str, ...] = (), since_ms: int = 0, robots: Iterable[str] = (),
                 lanes: Lanes = (), blocked: Lanes = ()):
        """Start with what is given; since_ms: log time of the first site-wide one, or of any."""
        self.standing = {key_of(one.source, one.area): one for one in standing}
        self.excused, self.since_ms = set(excused), since_ms
        self.robots, self.lanes, self.blocked = (
            frozenset(robots), frozenset(lanes), frozenset(blocked))

    def __bool__(self) -> bool:
        """Return whether there is an alarm."""
        return bool(self.standing)

    @property
    def is_site_wide(self) -> bool:
        """Return whether an alarm covers the whole site."""
        return bool(self.standing) and not all(one.area for one in self.standing.values())

    @property
    def areas(self) -> FrozenSet[str]:
        """Return the areas that have an alarm of their own."""
        return frozenset(one.area for one in self.standing.values() if one.area)

    def holds(self, robot: str) -> bool:
        """Return whether a robot has to take refuge."""
        return robot in self.robots or self.is_site_wide

    def causes(self) -> Tuple[Tuple[str, str], ...]:
        """Return what was raised where, and by whom or what."""
        return tuple((with_area(one.text + f' ({one.why})' * bool(one.why), one.area),
                      one.source or 'unknown') for one in self.standing.values())

    def in_words(self, ros_s: float) -> str:
        """Return the same with when it was raised; ros_s: ROS time. '': no alarm."""
        return '; '.join(
            f'{cause}, raised by {source}'
            + (f' {max(0.0, ros_s - one.raised_s) / 60.0:.0f} min ago' if one.raised_s else '')
            for (cause, source), one in zip(self.causes(), self.standing.values()))

    def to_plain(self) -> tuple:
        """Return all of it as plain values; () while there is nothing to tell."""
        if not (self.standing or self.excused):
            return ()
        cover = (self.robots, self.lanes, self.blocked) if self.areas else ()
        return (tuple(self.standing.values()), tuple(sorted(self.excused)), self.since_ms,
                *(tuple(sorted(part)) for part in cover))


class Fleet(site_versions.Fleet, Protocol):
    """The fleet state with its alarms."""

    alarms: Alarms


def begin(state: Fleet, event: events.AlarmRaised, effects: Effects) -> str:
    """Apply an AlarmRaised; a source that raised one there already is nothing new."""
    alarms = state.alarms
    if key_of(event.source, event.area) in alarms.standing:
        return ''
    if len(alarms.standing) >= MOST:
        if alarms.is_site_wide:
            return ''
        event = replace(event, area='')
    if not alarms or not (event.area or alarms.is_site_wide):
        alarms.since_ms = state.time_ms
    alarms.standing[key_of(event.source, event.area)] = event
    _look_again(state, effects)
    return ''


def end(state: Fleet, event: events.AlarmEnded, effects: Effects) -> str:
    """Apply an AlarmEnded: robots leave their refuges as soon as there is something to do."""
    alarms = state.alarms
    if not alarms:
        return 'there is no alarm'
    if event.area and event.area not in alarms.areas:
        return f'no alarm was raised for {event.area}; active: {_active(alarms)}'
    if alarms.is_site_wide and not event.area:
        _release(state, state.robots)
        for order_id in [name for name, order in state.live.items() if order.held_ms]:
            # Nobody could make room meanwhile.
            state.live[order_id].held_ms += state.time_ms - alarms.since_ms
    alarms.standing = {key: one for key, one in alarms.standing.items()
                       if event.area not in ('', one.area)}
    alarms.excused = set(event.excused).union(alarms.excused if event.area else ())
    _cover(state, alarms.robots if alarms.areas else (), alarms.lanes if alarms.areas else (),
           effects)
    return ''


def note_on(state: Fleet, event: object) -> str:
    """Return what an operator should know of an event that was applied, besides that."""
    alarms = state.alarms
    if isinstance(event, events.AlarmEnded):
        return f'done; still active: {_active(alarms)}'
    if isinstance(event, events.AlarmRaised) and alarms.is_site_wide and event.area:
        return f'done; active: {_active(alarms)}'
    if isinstance(event, events.WayUnblocked) and not alarms.lanes.isdisjoint(event.edges):
        return 'done; lanes into the area of an alarm stay closed until it is ended'
    return ''


def _active(alarms: Alarms) -> str:
    return ', '.join(['an alarm on the whole site'] * alarms.is_site_wide
                     + [f'an alarm in {area}' for area in sorted(alarms.areas)])


def widened(event: events.AlarmRaised, cause: str) -> events.AlarmRaised:
    """Return an alarm for the whole site in place of one whose area cannot be used."""
    why = AlarmCause.WIDENED(given=event.why and f'{event.why}; ', cause=cause)
    return replace(event, area='', why=why)


def note_on_proposed(event: object) -> str:
    """Return what an operator should know of how the leader has changed an alarm."""
    if isinstance(event, events.AlarmRaised) and as_reason(event.why).code is AlarmCause.WIDENED:
        return f'done; {event.why}'
    return ''


def cover(state: Fleet, event: events.AlarmCovered, effects: Effects) -> str:
    """Apply an AlarmCovered."""
    if not state.alarms.areas:
        return 'no area has an alarm'
    _cover(state, state.robots.keys() & event.robots, event.lanes, effects)
    return ''


def _cover(state: Fleet, robots: Iterable[str], lanes: Lanes, effects: Effects) -> None:
    """Hold these robots and close these lanes, and let go of all others."""
    alarms, keeper, coming = state.alarms, state.keeper, state.versions.coming
    robots, lanes = frozenset(robots), frozenset(lanes)
    freed = () if alarms.is_site_wide else sorted(alarms.robots - robots)
    _release(state, freed)
    for order in (state.live.get(state.robots[name].order_id) for name in freed):
        if order is not None and order.held_ms:
            order.held_ms = max(1, state.time_ms)
    blocked = alarms.blocked | (lanes - alarms.lanes).intersection(keeper.shut_edges)
    closing = coming.closing if coming is not None and state.versions.is_told else ()
    keeper.reopen((), sorted((alarms.lanes - lanes).difference(blocked, closing)))
    keeper.shut((), sorted(lanes))
    alarms.robots, alarms.lanes, alarms.blocked = robots, lanes, blocked & lanes
    _look_again(state, effects)


def _release(state: Fleet, names: Iterable[str]) -> None:
    """Let robots give up their refuges."""
    for record in map(state.robots.__getitem__, names):
        if record.open is not None and record.open.kind == CommandKind.PARK:
            record.open = None  # superseded by whatever comes next
        order = state.live.get(record.order_id)
        record.parking = state.parking_for(order)
        if order is not None and state.ledger.is_open:  # people had left, so a wait starts anew
            order.waited_ms, order.wait_ms = 0, order.wait_ms and state.time_ms


def hear(state: Fleet, event: events.PanelsHeard, effects: Effects) -> str:
    """Apply a PanelsHeard."""
    state.alarms.excused.difference_update(event.panels)
    return ''


def _look_again(state: Fleet, effects: Effects) -> None:
    """Look what each robot is to be told now; tell the world at once."""
    effects.ways = effects.alarm = True
    state.index_robots(state.robots)
