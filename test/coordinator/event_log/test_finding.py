# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The event log finds orders by what they are about, and loads by name, with when that was."""

from dataclasses import replace
from itertools import islice

from chronicle_rig import Fold, START_MS
import pytest
from robot_swarm_orch.coordinator.event_log.log_clock import LogClock
from robot_swarm_orch.coordinator.event_log.order_search import facts_of, filter_of, page_of
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.commands import due
from robot_swarm_orch.domain.orders import OrderSearch
from robot_swarm_orch.raft import Entry
from robot_swarm_orch.types import Outcome
from robot_swarm_orch.util.codec import pack


@pytest.fixture
def fold(tmp_path):
    fold = Fold(tmp_path / 'c1')
    yield fold.begin()
    fold.chronicle.close()


def move(fold, order_id, load, pick='p', drop='d'):
    """Let r0 move a load."""
    fold.apply(ev.OrderPlaced(order_id, 'trace', 1, pick, drop, load, 100, 0.0, client='wms'))
    fold.apply(ev.TaskAssigned(order_id, 'r0'))
    while order_id in fold.state.live:
        kind, place = due(fold.state, 'r0')
        fold.apply(ev.CommandSent('r0', 'id', int(kind), 3, place, order_id))
        fold.apply(ev.CommandAcked('r0', fold.state.robots['r0'].open.seq, int(Outcome.DONE)))


def found(fold, search):
    """Return the ids of orders that ended, as a leader finds them, page by page."""
    fold.write()
    told = []
    while True:
        fits = filter_of(search, fold.notes.clock)
        page, has_more = page_of(
            search, (), islice(fold.chronicle.find_orders(search, fits), search.limit + 1),
            fold.chronicle.placed_ms(search.after))
        told += [order.order_id for order in page]
        if not has_more:
            return told
        search = replace(search, after=told[-1])


def test_orders_that_ended_are_found_by_load_place_and_time_in_pages_of_any_size(fold):
    for number, load in enumerate(('PAL-1', 'PAL-2', 'PAL-1', '')):
        move(fold, f'o{9 - number}', load, drop=f'd{number % 2}')
    for limit in (1, 2, 100):
        every = OrderSearch(limit=limit)
        assert found(fold, every) == ['o6', 'o7', 'o8', 'o9']
        assert found(fold, replace(every, newest_first=True)) == ['o6', 'o7', 'o8', 'o9']
        assert found(fold, replace(every, load_id='pal-1')) == ['o7', 'o9']
        assert found(fold, replace(every, load_id='pal-1', newest_first=True)) == ['o7', 'o9']
        assert found(fold, replace(every, place='d1')) == ['o6', 'o8']
        assert found(fold, replace(every, load_id='PAL-1', place='d1')) == []
        assert found(fold, replace(every, load_id='o6')) == ['o6'], 'a load without a name'
    ended_s = facts_of(fold.state.order('o8'), fold.notes.clock).ended_s
    assert found(fold, OrderSearch(since_s=ended_s)) == ['o6', 'o7', 'o8']
    assert found(fold, OrderSearch(until_s=ended_s)) == ['o8', 'o9']


def test_a_file_of_an_earlier_release_is_searched_alike(fold):
    move(fold, 'o1', 'PAL-1')
    fold.write()
    fold.chronicle._db.execute('DROP TABLE named')
    fold.chronicle._db.execute('DROP TABLE moved')
    fold.reopen()
    assert found(fold, OrderSearch(load_id='PAL-1', newest_first=True)) == ['o1']
    assert fold.chronicle.load_history('PAL-1') == []


def test_the_history_of_a_load_outlives_the_entries(fold):
    move(fold, 'o1', 'PAL-1')
    move(fold, 'o2', 'PAL-1', 'd', 'e')
    fold.snapshot()
    fold.write()
    told = [(one.state.name, one.place, one.order_id) for one in fold.chronicle.load_history(
        ' pal-1')]
    assert told == [('STANDS', 'e', 'o2'), ('CARRIED', 'e', 'o2'), ('STANDS', 'd', 'o2'),
                    ('STANDS', 'd', 'o1'), ('CARRIED', 'd', 'o1'), ('STANDS', 'p', 'o1')]
    fold.apply(ev.RobotLost('r1'), step_ms=2 * 86_400_000)
    fold.write()
    while fold.chronicle.prune():
        pass
    assert fold.chronicle.ended_order('o1') is None
    assert len(fold.chronicle.load_history('PAL-1')) == 6
    assert fold.chronicle.moved_loads() == ['PAL-1']


def test_moments_are_right_after_a_night_without_a_leader_and_a_restart(fold):
    evening_ms = fold.state.time_ms
    entry = fold.apply(ev.RobotLost('r1'))
    night = ev.Batch(fold.state.time_ms + 100, (ev.RobotFound('r1'),),
                     START_MS + fold.state.time_ms + 8 * 3_600_000)
    fold.take(Entry(1, entry + 1, pack(night)), night)
    fold.write()
    clock = LogClock()
    for times in fold.chronicle.times():
        clock.note(*times)
    for known in (clock, fold.notes.clock):
        assert known.ros_s(evening_ms) == pytest.approx(0.001 * (START_MS + evening_ms), abs=0.5)
        assert known.ros_s(night.time_ms) == pytest.approx(0.001 * night.ros_time_ms, abs=0.5)
    assert LogClock().ros_s(5) == 0.0
