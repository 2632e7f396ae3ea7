# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The file of the stop record: lists, totals, copying, retention and size."""

from collections import Counter
from dataclasses import replace
from math import inf
from pathlib import Path
from random import Random

import pytest
from robot_swarm_orch.cli.monitor.standstills import optional_record, robots_at, StopLines
from robot_swarm_orch.coordinator.standstills.store import NAME
from robot_swarm_orch.coordinator.standstills.writer import Retention, StandstillWriter
from robot_swarm_orch.domain.standstills.outbox import KEPT_MAX, Outbox
from robot_swarm_orch.domain.standstills.records import (
    all_stops, DAY_MS, Standstill, StandstillQuery, View)

BEGIN_MS = 1_777_900_000_000


def store(name='c1', **retention):
    return StandstillWriter(Path(':memory:'), name, BEGIN_MS / 1000,
                            Retention(reserve_bytes=0, **retention))


def drawn(count, span_ms, durations=(1000, 9000, 400_000, DAY_MS)):
    """Return stops of 100 robots at 1,000 places, oldest first."""
    rng = Random(1)
    return [Standstill(
        f'r{rng.randrange(100):03}', (1 << 45) + number, BEGIN_MS + number * span_ms // count,
        rng.choice(durations), True, rng.choice(('obstacle', 'traffic')), 'pick at shelf_0123',
        123.45, 67.89, 1.57, 0.05, f'shelf_{rng.randrange(1000):04}', f'wms-{number // 5:012}',
        lost_time=rng.random() < 0.6, driven_ms=20_000) for number in range(count)]


def everything(one, **query):
    return list(all_stops(one.answer, StandstillQuery(**query)))


def test_lists_and_totals_of_any_range_equal_those_of_the_single_stops():
    stops, rng = drawn(300, 6 * DAY_MS), Random(2)
    early = [replace(stop, duration_ms=500, ended=False, place='n1') for stop in stops]
    with store() as one:
        one.add([*early, *stops, *early])
        for robot in (None, None, 'r007') * 6:
            since, until = sorted(BEGIN_MS + rng.randrange(7 * DAY_MS) for _ in range(2))
            query = {'since_ms': since, 'until_ms': until, 'robot': robot}
            inside = [stop for stop in stops if stop.begin_ms < until and stop.end_ms >= since
                      and robot in (None, stop.robot)]
            assert everything(one, limit=40, **query) == inside
            assert everything(one, limit=40, view=View.LATEST, **query) == inside[::-1]
            assert everything(one, limit=40, causes=('traffic', 'obstacle') * 2, **query) == inside
            lost = Counter()
            for stop in inside:
                for place in (None, stop.place) * stop.lost_time:
                    lost[stop.cause, place] += min(stop.end_ms, until) - max(stop.begin_ms, since)
            assert lost == {(total.cause, total.place): total.lost_ms for total in
                            one.answer(StandstillQuery(View.TOTALS, **query)).totals}


def test_neither_a_rare_cause_nor_a_long_stop_makes_a_query_read_all_stops():
    stops, steps = drawn(3000, DAY_MS, (4000,)), []
    stops[0] = replace(stops[0], cause='no_scan', duration_ms=DAY_MS, lost_time=True)
    late = {'since_ms': BEGIN_MS + DAY_MS - 60_000, 'until_ms': BEGIN_MS + DAY_MS}
    with store() as one:
        one.add(stops)
        one._db.set_progress_handler(lambda: steps.append(1), 1)
        for query in (StandstillQuery(View.LATEST, causes=('no_scan', 'door'), lost_only=True),
                      StandstillQuery(causes=('no_scan', 'traffic'), limit=5),
                      StandstillQuery(**late), StandstillQuery(View.TOTALS, **late)):
            steps.clear()
            page = one.answer(query)
            assert 'no_scan' in {row.cause for row in page.stops + page.totals}
            assert len(steps) < len(stops), query


def test_the_log_shows_each_stop_once_without_remembering_them_all():
    with store() as one:
        one.add(replace(stop, lost_time=True) for stop in drawn(1000, DAY_MS, (4000, 400_000)))
        lines = StopLines(one.answer, 0, None, None)
        assert len(list(lines.until(inf))) == 1000 and len(lines._shown) < 20
        lines.refresh()
        assert lines.pending is None


def test_a_replay_goes_on_without_a_damaged_stop_record(tmp_path, capsys):
    (tmp_path / NAME).write_text('damaged' * 100)
    assert robots_at(optional_record(tmp_path), 1.0) == []
    assert 'left out' in capsys.readouterr().err


def test_coordinators_converge_through_lost_messages_and_then_send_no_stops():
    stops, rng = drawn(450, DAY_MS, (4000,)), Random(3)
    explained = [replace(stop, fleet_cause='door', explained_ms=1000) for stop in stops[:50]]
    with store('c1') as first, store('c2') as second, store('c3') as empty:
        first.add(stops)
        second.add(replace(stop, duration_ms=1000, ended=False) for stop in explained)
        empty.receive(0.0, first.sync(0.0))
        assert empty.is_catching_up()
        group = first, second, empty
        for sender in group * 30:
            sync = sender.sync(0.0)
            for receiver in rng.sample(group, 2):
                receiver.receive(0.0, sync)
        for one in group:
            assert everything(one) == explained + stops[50:]
            assert not one.sync(0.0).stops and not one.is_catching_up()


def test_stops_are_kept_for_35_days():
    stops = drawn(40, 40 * DAY_MS)
    with store() as one:
        one.add(stops)
        assert not one.prune(BEGIN_MS + 40 * DAY_MS) and everything(one) == stops[5:]
        misdated = replace(stops[0], stop_id=1, begin_ms=9000)
        one.add([misdated])
        one.prune(BEGIN_MS + 40 * DAY_MS)
        assert everything(one)[0] == misdated, 'it is the newest, whatever its date'


def test_a_clock_that_is_weeks_ahead_leaves_the_last_30_days_alone():
    stops, wrong_ms = drawn(90, 30 * DAY_MS), BEGIN_MS + 100 * DAY_MS
    stops.append(replace(stops[0], stop_id=1, begin_ms=wrong_ms))
    with store() as one:
        one.add(stops)
        one.prune(wrong_ms + 5000)
        assert everything(one) == stops


@pytest.mark.tier('commit')
def test_the_default_size_holds_100_robots_and_a_full_record_drops_its_oldest_stops():
    """Each robot stops 120 times an hour, as the manual assumes."""
    stops, default = drawn(100 * 120, 3_600_000, (4000,)), Retention()
    with store(size_bytes=1 << 20) as one:
        one.add(stops)
        assert one.used_bytes() * 24 * default.days < default.size_bytes
        for _ in range(10):
            one.prune(0)  # also with a clock that was never set
        assert one.used_bytes() <= 1 << 20 and everything(one)[-1000:] == stops[-1000:]


def test_a_receipt_confirms_only_what_was_sent_and_the_outbox_is_bounded():
    outbox, stops = Outbox('r001', 7), drawn(KEPT_MAX + 1, DAY_MS)
    outbox.put(replace(stops[0], ended=False))
    batch = outbox.due(0.0, 0)
    outbox.put(stops[0])
    outbox.confirm(batch.batch_id - 1)
    assert outbox.due(1.0, 0) is None and outbox.due(3.0, 0) == batch
    outbox.confirm(batch.batch_id)
    assert outbox.due(3.0, 0).stops == (stops[0],)
    for stop in stops:
        outbox.put(stop)
    assert list(outbox.stops.values()) == stops[1:]


def test_setting_the_clock_after_a_restart_does_not_move_the_stops_from_before_it():
    outbox, (saved, own) = Outbox('r001', 7), drawn(2, DAY_MS)
    outbox.put(saved)
    outbox.put(own)
    outbox.shift(DAY_MS, {own.stop_id})
    assert outbox.due(0.0, 0).stops == (saved, replace(own, begin_ms=own.begin_ms + DAY_MS))
