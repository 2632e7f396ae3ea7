# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The stop record on the command line: `swarm lost-time`, `swarm why --at 2h`, and log lines."""

from argparse import Namespace
from dataclasses import replace
from functools import cache, partial
import json
from pathlib import Path
import sys
import time
from typing import Any, Callable, Dict, Iterator, List, Optional, Tuple

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_common, add_json, on_fleet, show
from robot_swarm_orch.cli.times import a_moment, TypedTime, when
from robot_swarm_orch.coordinator.standstills.store import NAME, StandstillStore
from robot_swarm_orch.domain.orders import LogLine
from robot_swarm_orch.domain.standstills import wording
from robot_swarm_orch.domain.standstills.causes import CAUSES
from robot_swarm_orch.domain.standstills.records import (
    all_stops, Ask, DAY_MS, END_OF_TIME_MS, PAGE_MAX, robot_moments, Standstill, StandstillPage,
    StandstillQuery, to_ms, View)
from robot_swarm_orch.errors import ConfigError, SwarmError
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import nearest_place
from robot_swarm_orch.site.versions import site_of
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.wording import aligned

_MINUTE_MS, _FOLLOWED_MS = 60_000, 120_000
_SITE_S = 1.0  # within which the leader's site arrives
_LEFT_OUT = 'swarm: stops of robots are left out'


def add_lost_time(verbs: Subcommands) -> None:
    """Add `swarm lost-time`."""
    command = add_command(verbs, 'lost-time', lambda options: _run(_lost_time, options),
                          more=' See docs/how_to/incidents.md.')
    add = command.add_argument
    add_common(command)
    add('--data', metavar='DIR', help='read this data_dir of a coordinator, or a copy of it')
    add('--since', type=a_moment, metavar='TIME',
        help='start time, such as 8h, 7d or 2026-05-04T06:00 (default: a day before the end)')
    add('--until', type=a_moment, metavar='TIME', help='end time (default: now)')
    add('--robot', metavar='ID', help='only stops of this robot')
    add('--cause', action='append', default=[], choices=CAUSES, metavar='CAUSE',
        help='only stops with this cause, such as obstacle; repeatable')
    add('--places', type=int, default=10, metavar='N',
        help=f'number of places to list, 1 to {PAGE_MAX} (default: %(default)s)')
    add_json(command)


def file_record(folder: Path) -> Ask:
    """Return what answers queries from a data_dir."""
    def ask(query: StandstillQuery) -> StandstillPage:
        with StandstillStore.of(folder) as store:
            return store.answer(query)
    return ask


def optional_record(folder: Path) -> Ask:
    """Return the same, with empty answers if there is no record, or it cannot be read."""
    is_readable = (folder / NAME).is_file()

    def ask(query: StandstillQuery) -> StandstillPage:
        nonlocal is_readable
        try:
            return file_record(folder)(query) if is_readable else StandstillPage()
        except SwarmError as error:
            is_readable = False
            print(f'{_LEFT_OUT}: {error}', file=sys.stderr)
            return StandstillPage()
    return ask


def _run(verb: Callable[[Ask, float, Namespace], int], options: Namespace) -> int:
    if options.data:
        return verb(file_record(Path(options.data)), time.time(), options)
    return on_fleet(lambda client, _: verb(client.ask if options.json else _in_places(client),
                                           client.fleet_time_s(), options),
                    options, only_reads=True)


def _in_places(client: Any) -> Ask:
    """Return what answers from the fleet, with the nearest place for each node that it names."""
    from robot_swarm_orch.nodes.client.fleet_site import SiteEar

    @cache
    def site() -> Optional[Site]:
        word = SiteEar(client).next_word(_SITE_S)
        return None if word is None else site_of(word.now, word.before)

    def placed(one: Any) -> Any:
        known = site() if one.place else None
        node = known.node_named(one.place) if known and one.place not in known.places else None
        return one if known is None or node is None else replace(
            one, place=nearest_place(known, node) or one.place)

    def ask(query: StandstillQuery) -> StandstillPage:
        page: StandstillPage = client.ask(query)
        return replace(page, stops=tuple(map(placed, page.stops)),
                       totals=tuple(map(placed, page.totals)))
    return ask


def _checked(page: StandstillPage) -> StandstillPage:
    if page.catching_up:
        print(f'swarm: {wording.CATCHING_UP}', file=sys.stderr)
    return page.checked()


def _clock(time_ms: float) -> str:
    return when(time_ms / 1000).partition('.')[0].strip()


def _lost_time(ask: Ask, now_s: float, options: Namespace) -> int:
    until_ms = to_ms(now_s if options.until is None else options.until)
    since_ms = max(0, until_ms - DAY_MS) if options.since is None else to_ms(options.since)
    if since_ms >= until_ms or not 0 < options.places <= PAGE_MAX:
        raise ConfigError(f'--since must be before --until, and --places from 1 to {PAGE_MAX}')
    page = _checked(ask(StandstillQuery(View.TOTALS, since_ms, until_ms, options.robot,
                                        causes=tuple(options.cause), limit=options.places)))
    ranked = wording.ranking(page.totals)

    def figures(row: Document) -> List[str]:
        return [wording.lasting(round(1000 * row['lost_s'])), str(row['stops'])]
    lines = [f'Lost time from {_clock(since_ms)} to {_clock(until_ms)}' + (
        f'; the record begins {_clock(page.oldest_ms)}' if page.oldest_ms > since_ms else ''), '']
    lines += aligned([('cause', 'lost', 'stops', 'meaning'), *(
        (row['cause'], *figures(row), row['label']) for row in ranked['causes'])], (1, 2)
    ) if page.totals else ['No such stop is on record.']
    if ranked['places']:
        lines += ['', *aligned([('place', 'x', 'y', 'lost', 'stops', 'main cause'), *(
            (row['place'], *(f'{row[axis] or 0:.1f}' for axis in ('x_m', 'y_m')), *figures(row),
             row['causes'][0]['cause']) for row in ranked['places'])], (1, 2, 3, 4))]
    return show(options, {'since_s': since_ms / 1000, 'until_s': until_ms / 1000, **ranked}, lines)


def robots_at(ask: Ask, time_s: float) -> List[Document]:
    """Return what each robot in the record did at a time."""
    page = _checked(ask(StandstillQuery(View.MOMENT, to_ms(time_s))))
    return [wording.moment_as_json(*pair)
            for pair in robot_moments(page.stops, to_ms(time_s)).items()]


def dated(stop: Document) -> str:
    """Return a stop of `wording.as_json` as a line that starts with its time."""
    return f'{_clock(1000 * stop["time_s"])}  {stop["text"]}'


def explain_past(options: Namespace) -> int:
    """Run `swarm why --at 2h`; the exit status is 1 if the record does not know."""
    whole_minute = isinstance(options.at, TypedTime) and options.at.names_minute
    return _run(partial(_explain, whole_minute=whole_minute), options)


def _explain(ask: Ask, _: float, options: Namespace, whole_minute: bool) -> int:
    robots, subject, at_ms = robots_at(ask, options.at), options.subject, to_ms(options.at)
    names = [one['robot'] for one in robots]
    if subject in names and not options.order:
        robots = [robots[names.index(subject)]]
    elif subject is not None:
        stops = list(all_stops(ask, StandstillQuery(order_id=subject)))
        if not stops:
            raise ConfigError(f'the stop record has no robot or order {subject!r}'
                              + did_you_mean(subject, names))
        nearest = min(stops, key=lambda stop: max(stop.begin_ms - at_ms, at_ms - stop.end_ms))
        robots = [one for one in robots if one['robot'] == nearest.robot]
    lines = []
    for one in robots:
        lines.append(dated(one['stop']) if one['stop'] else f'{_clock(at_ms)}  {one["text"]}')
        lines += [f'  {name} stop: {dated(one[name])}' for name in ('previous', 'next')
                  if one[name] and subject]
        if subject and whole_minute:
            query = StandstillQuery(View.LIST, at_ms, at_ms + _MINUTE_MS, one['robot'])
            one['same_minute'] = list(map(wording.as_json, all_stops(ask, query)))
            shown = {one[name]['time_s'] for name in ('stop', 'previous', 'next') if one[name]}
            lines += [f'  in the same minute: {dated(stop)}' for stop in one['same_minute']
                      if stop['time_s'] not in shown]
    show(options, {'time_s': at_ms / 1000, 'robots': robots}, lines or ['No stop is on record.'])
    return int(all(one['state'] == 'unknown' and not one.get('same_minute') for one in robots))


class StopLines:
    """The stops that lost time, as lines to merge into the event log."""

    def __init__(self, ask: Optional[Ask], since_ms: int, robot: Optional[str],
                 order_id: Optional[str]):
        """Begin to read; if the record cannot be read, say so and give no lines."""
        self._ask = ask
        self._query = StandstillQuery(View.LIST, since_ms, END_OF_TIME_MS, robot, order_id,
                                      lost_only=True)
        self._shown: Dict[Tuple[str, int, bool], int] = {}  # with the end of each [ms]
        self._newest_ms = 0
        self.refresh()

    def refresh(self) -> None:
        """Look for stops that have begun or ended since they were last read."""
        self._stops = self._read(replace(self._query, since_ms=max(
            self._query.since_ms, self._newest_ms - _FOLLOWED_MS)))
        self.pending = next(self._stops, None)

    def _read(self, query: StandstillQuery) -> Iterator[Standstill]:
        before, self._shown = self._shown, {}
        try:
            for count, stop in enumerate(all_stops(self._ask, query) if self._ask else (), 1):
                if count % PAGE_MAX == 0:
                    self._forget_ended()
                key = stop.robot, stop.stop_id, stop.ended
                self._shown[key] = stop.end_ms
                self._newest_ms = max(self._newest_ms, stop.begin_ms)
                if key not in before:
                    yield stop
        except SwarmError as error:
            self._ask = None
            print(f'{_LEFT_OUT}: {error}', file=sys.stderr)

    def _forget_ended(self) -> None:
        """Forget the stops that no later `refresh` will read again."""
        self._shown = {key: end_ms for key, end_ms in self._shown.items()
                       if not key[2] or end_ms >= self._newest_ms - _FOLLOWED_MS}

    def until(self, time_s: float) -> Iterator[LogLine]:
        """Yield the lines of stops that began before a time. They have no log index."""
        while (stop := self.pending) is not None and stop.begin_ms < 1000 * time_s:
            yield LogLine(0, 0, stop.begin_ms / 1000, 0, 'RobotStopped', wording.sentence(stop),
                          stop.order_id or '', stop.robot, json=json.dumps(wording.as_json(stop)))
            self.pending = next(self._stops, None)
