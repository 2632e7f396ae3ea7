# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sums for each hour: the same however the log is cut, and what a plain count of it gives."""

from collections import Counter
from itertools import chain
import json
from random import Random

from chronicle_rig import any_event, Fold, robots, START_MS
from coordinator_rig import Group, ring_site, ROBOT
from hypothesis import given, HealthCheck, settings, strategies as st
import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.event_log import report_store
from robot_swarm_orch.coordinator.event_log.chronicle_file import ChronicleRefused
from robot_swarm_orch.coordinator.event_log.hourly_aggregation import Places
from robot_swarm_orch.coordinator.event_log.notes import Notebook
from robot_swarm_orch.coordinator.event_log.report_store import ReportStore, ReportWriter
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state import events as ev, saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import NOBODY
from robot_swarm_orch.domain.report_fields import bounds, GROUPS, HOUR_S, OF_ROBOTS, SUMS, told
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.types import Cancellation, CommandKind, Order, OrderKind, Outcome

HOUR_MS = 1000 * HOUR_S
EVER = (0, 2 ** 31)
STRIKES_S = 500_000 * HOUR_S
PLACES = Places(chargers=frozenset('p'))
same_folder = settings(
    max_examples=25, suppress_health_check=[HealthCheck.function_scoped_fixture])
acts_of_people = st.one_of(
    st.builds(ev.PauseSet, st.sampled_from(('', 'r0')), st.just(''), st.booleans()),
    st.builds(ev.ManualSet, robots, st.booleans()))
steps = st.tuples(st.sampled_from((0, 70, 9_000, 61_000, HOUR_MS + 1, 3 * HOUR_MS)),
                  st.lists(st.one_of(any_event, acts_of_people), max_size=4))
long_logs = st.lists(steps, min_size=1, max_size=25)


@pytest.fixture
def fold(tmp_path):
    made = Fold(tmp_path)
    yield made
    made.chronicle.close()


def opened(fold, places=PLACES):
    return ReportWriter(fold.folder / report_store.NAME, places)


def kept(sums):
    """Return all rows but for the file's own order."""
    return sorted(sums._rows('SELECT * FROM sums'))


def total(sums, group='', name=''):
    """Return the sums of all time by name."""
    rows = [row for row in sums.report(EVER, group).rows if row.name == name]
    return dict(zip(SUMS, rows[0].sums)) if rows else dict.fromkeys(SUMS, 0)


@pytest.mark.tier('commit')
@same_folder
@given(log=long_logs, cuts=st.sets(st.integers(0, 25)), at_once=st.integers(1, 9))
def test_sums_are_the_same_however_the_log_is_cut(tmp_path_factory, log, cuts, at_once):
    """One replica folds all in one go; the other in parts, and starts anew after some of them."""
    whole, parts = (Fold(tmp_path_factory.mktemp('log')) for _ in range(2))
    sums = opened(parts)
    for number, (step_ms, events) in enumerate(log):
        for one in (whole, parts):
            one.apply(*events, step_ms=step_ms)
        if number in cuts:
            parts.write()
            with pytest.MonkeyPatch.context() as patch:
                patch.setattr(report_store, '_AT_ONCE', at_once)
                sums.follow(parts.chronicle)
            sums.close()
            sums = opened(parts)
    for one in (whole, parts):
        one.write()
    in_one_go = opened(whole)
    for writer, one in ((in_one_go, whole), (sums, parts)):
        while writer.follow(one.chronicle):
            pass
    assert kept(sums) == kept(in_one_go)
    for one in (sums, in_one_go, whole.chronicle, parts.chronicle):
        one.close()


def doing(state, name):
    """Return what a robot does as the fleet's state has it, None if it is not there."""
    number, record, pauses = state.keeper.numbers[name], state.robots[name], state.pauses
    if not state.keeper.enrolled[number] or state.keeper.boots[number] == NOBODY:
        return None
    order = state.live.get(record.order_id)
    return ('silent_ms' if record.lost else 'manual_ms' if name in pauses.manual
            else 'paused_ms' if pauses.holds(name)
            else '' if order is None
            else 'doubt_ms' if order.state in saga.IN_DOUBT else 'working_ms')


@pytest.mark.tier('commit')
@same_folder
@given(log=long_logs)
def test_robots_time_is_that_of_the_fleets_state_at_each_moment(tmp_path_factory, log):
    fold, spent = Fold(tmp_path_factory.mktemp('log')), Counter()
    for step_ms, events in [*log, (2 * HOUR_MS, ())]:
        for name in fold.state.robots:
            what = doing(fold.state, name)
            if what is not None:
                spent[name, 'present_ms'] += step_ms
                spent[name, what] += step_ms
        fold.apply(*events, step_ms=step_ms)
    fold.write()
    sums = opened(fold, Places())
    sums.follow(fold.chronicle)
    for name in fold.state.robots:
        found = total(sums, 'robot', name)
        for what in OF_ROBOTS:
            if what.endswith('_ms'):
                assert found[what] == spent[name, what], (name, what)
    by_robot = [total(sums, 'robot', name) for name in ('r0', 'r1')]
    assert all(total(sums)[what] == sum(one[what] for one in by_robot) for what in OF_ROBOTS)
    sums.close()
    fold.chronicle.close()


class Warehouse(Group):
    """Replicas of which each has an event log, and a clock that strikes soon."""

    def __init__(self, folder, **options):
        self.folder, self.notes = folder, {}
        super().__init__(**options)

    def ros_time(self):
        return STRIKES_S - 102.5 + self.now_s

    def start(self, voter):
        self.notes[voter] = Notebook()
        config = CoordinatorConfig(node_id=voter, voters=self.voters, **self.settings)
        self.replicas[voter] = Replica(
            config, self.site, ROBOT, self.stores[voter], Random(f'{self.seed}/{voter}'),
            self.planner, self.placement, ros_time=self.ros_time, notes=self.notes[voter])

    def event_log(self, voter):
        """Return a fold whose event log holds all that a replica noted."""
        fold = Fold(self.folder / voter)
        fold.notes = self.notes[voter]
        fold.write()
        return fold


def counted(lines, storage):
    """Count in the lines that `swarm log --json` prints what became of orders, in plain words."""
    count, order, state_of, since_s, spent = Counter(), {}, {}, {}, Counter()
    for line in lines:
        event, hour = json.loads(line.json), int(line.time_s // HOUR_S)
        if event.get('why_not'):
            continue
        if line.kind == 'OrderPlaced':
            order[line.order_id] = event
            count[hour, '', 'accepted'] += 1
        for change in event.get('orders', ()):
            name, state = change['order_id'], change['state']
            if name in state_of:
                spent[name, state_of[name]] += line.time_s - since_s[name]
            state_of[name], since_s[name] = state, line.time_s
            if state in ('DONE', 'FAILED', 'CANCELLED'):
                placed = order[name]
                ends = placed['drop'] if placed['drop'] not in storage else placed['pick']
                for key in {'', change['robot'], ends, OrderKind(placed['kind']).name.lower()}:
                    count[hour, key, state.lower()] += 1
                if state == 'DONE' and 0 < placed['deadline_s'] < line.time_s:
                    count[hour, '', 'late'] += 1
                    count[hour, '', 'late_s'] += line.time_s - placed['deadline_s']
                if state == 'DONE':
                    count[hour, '', 'waiting_s'] += spent[name, 'ACCEPTED']
                    count[hour, '', 'driving_s'] += spent[name, 'ASSIGNED'] + spent[
                        name, 'CARRYING']
                    count[hour, '', 'handling_s'] += spent[name, 'PICKING'] + spent[
                        name, 'DROPPING']
    return count


def handed_in(group, number):
    """Hand in an order: to go somewhere, to fetch a load out of storage, one to bring it there."""
    places = ('shelf_0', 'shelf_1') if number == 4 else ('shelf_1', 'shelf_2')
    kind, *places = ((OrderKind.MOVE, *places) if number % 3 else (OrderKind.GO, '', 'shelf_3'))
    group.submit(Order(f'o{number}', f't{number}', kind, *places,
                       deadline_s=group.ros_time() + number if number % 4 == 0 else 0.0))


@pytest.mark.tier('commit')
def test_figures_agree_with_a_plain_count_over_the_log_of_a_simulated_run(tmp_path):
    """Orders of two kinds, some late, one cancelled; the clock strikes meanwhile."""
    group = Warehouse(tmp_path, robots=2, site=ring_site(more={'shelf_1': 'storage'}.items()))
    group.run(until=lambda: group.leader is not None)
    for number in range(14):
        handed_in(group, number)
        group.run(seconds=0.2)
    group.operate(Cancellation('o13', 'ann'), 'request')
    state = group.replicas[group.leader].state
    group.run(until=lambda: not state.live)
    group.run(seconds=1.0)
    files = []
    for voter in group.voters:
        fold = group.event_log(voter)
        sums = opened(fold, Places(frozenset(group.site.storage)))
        sums.follow(fold.chronicle)
        files.append((fold.chronicle, sums))
    chronicle, sums = files[0]
    plain = counted(chronicle.lines(0, 1_000_000)[0], group.site.storage)
    assert len({hour for hour, _, _ in plain}) == 2
    assert {what for _, _, what in plain} >= {'accepted', 'done', 'cancelled', 'late', 'waiting_s'}
    for (hour, name, figure), number in plain.items():
        found = figures_of(sums, hour, name)
        if figure.endswith('_s'):  # each of its parts was rounded to a millisecond
            assert found[f'{figure[:-1]}ms'] == pytest.approx(1000 * number, abs=100), figure
        else:
            assert found[figure] == number, (hour, name, figure)
    assert total(sums)['done'] == 13
    assert kept(files[1][1]) == kept(files[2][1]) == kept(sums)
    for one in chain(*files):
        one.close()


def figures_of(sums, hour, name):
    """Return the sums of an hour for whatever has this name."""
    for group in ('', *GROUPS):
        for row in sums.report((hour * HOUR_S, (hour + 1) * HOUR_S), group).rows:
            if row.name == name:
                return dict(zip(SUMS, row.sums))
    raise AssertionError(f'no row for {name}')


@pytest.mark.tier('commit')
@same_folder
@given(cuts=st.lists(st.integers(0, 130), min_size=2, max_size=5).map(sorted))
def test_a_report_sums_up_the_hours_between_its_times(a_week, cuts):
    sums, plain = a_week
    times = [(START_MS // HOUR_MS + hour) * HOUR_S for hour in cuts]
    found = {row.span: row.sums[SUMS.index('done')] for row in sums.report(times).rows}
    for span, (since_s, until_s) in enumerate(zip(times, times[1:])):
        assert found.get(span, 0) == sum(
            done for hour, done in plain if since_s <= hour * HOUR_S < until_s)


@pytest.fixture(scope='module')
def a_week(tmp_path_factory):
    """Return sums of 120 hours, and (hour, how many orders were done in it)."""
    fold = Fold(tmp_path_factory.mktemp('week')).begin()
    for number in range(120):
        fold.go(f'o{number}').apply(step_ms=HOUR_MS - 400)
    fold.write()
    sums = opened(fold)
    while sums.follow(fold.chronicle):
        pass
    yield sums, sums._rows(
        "SELECT hour, done FROM sums WHERE dimension = '' AND hours = 1")
    sums.close()
    fold.chronicle.close()


def test_the_fold_goes_on_behind_a_gap_and_says_how_much_it_missed(fold, tmp_path):
    fold.begin().go('o1').write()
    sums = opened(fold)
    sums.follow(fold.chronicle)
    other = Fold(tmp_path / 'c2')
    for entry, batch in fold.log:
        other.take(entry, batch)
    other.go('o2').apply(step_ms=90_000)
    other.apply(ev.OrderPlaced('o3', 't', 2, '', 'd', '', 100, 0.0))
    snapshot = other.snapshot()
    fold.notes.snapshot(snapshot, other.state.time_ms)
    fold.state = FleetState.restore(snapshot.data)
    fold.apply(ev.TaskAssigned('o3', 'r1'))
    fold.apply(ev.CommandSent('r1', 'id', int(CommandKind.GO), 3, 'd', 'o3'))
    fold.apply(ev.CommandAcked('r1', fold.state.robots['r1'].open.seq, int(Outcome.DONE)))
    fold.write()
    while sums._upto < fold.state.index:
        sums.follow(fold.chronicle)
    found = total(sums)
    assert (found['accepted'], found['done'], found['missing_ms']) == (1, 2, 90_500)
    assert (found['waiting_ms'], found['driving_ms']) == (200, 400)
    for one in (sums, other.chronicle):
        one.close()


def test_averages_of_the_first_hour_count_from_the_first_start(fold):
    fold.begin()
    for step_ms in (600_000, 2 * HOUR_MS):
        fold.apply(ev.RobotFound('r0'), step_ms=step_ms)
        fold.write()
        sums = opened(fold)
        sums.follow(fold.chronicle)
        spans = bounds(START_MS // 1000, START_MS // 1000 + 3 * HOUR_S)
        [(_, _, _, figures)] = told(sums.report(spans), spans, '')
        assert figures['robots'] == pytest.approx(2.0, abs=0.01)
        sums.close()


def test_an_order_does_not_wait_before_it_may_begin(fold):
    fold.begin().apply(ev.OrderPlaced('o1', 't', 2, '', 'd', '', 100, 0.0,
                                      not_before_s=0.001 * (START_MS + 5_000)))
    fold.apply(ev.TaskAssigned('o1', 'r0'), step_ms=7_000)
    fold.apply(ev.CommandSent('r0', 'id', int(CommandKind.GO), 3, 'd', 'o1'))
    fold.apply(ev.CommandAcked('r0', fold.state.robots['r0'].open.seq, int(Outcome.DONE)))
    fold.write()
    sums = opened(fold)
    sums.follow(fold.chronicle)
    assert (total(sums)['waiting_ms'], total(sums)['driving_ms']) == (2_200, 200)
    sums.close()


def test_what_robots_drove_is_summed_up_also_in_a_file_of_an_earlier_release(fold):
    later = [name for name in SUMS if name == 'driven_m' or name.startswith('stops_')]
    fold.begin().go('o1').write()
    sums = opened(fold)
    sums.follow(fold.chronicle)
    for name in later:
        sums._rows(f'ALTER TABLE sums DROP COLUMN {name}')
    before = kept(sums)
    sums.close()
    with ReportStore.of(fold.folder) as old:
        assert (total(old)['done'], total(old)['driven_m']) == (1, 0)
    fold.apply(ev.RobotsDrove((('r0', 1200, 3, 0, 1, 0), ('r1', 800, 0, 2, 0, 0))))
    fold.write()
    sums = opened(fold)
    sums.follow(fold.chronicle)
    assert [row[:len(before[0])] for row in kept(sums)][0][:4] == before[0][:4]
    assert [total(sums)[name] for name in later] == [2000, 3, 2, 1, 0]
    assert total(sums, 'robot', 'r1')['driven_m'] == 800
    sums.close()


def test_hours_of_more_than_a_year_ago_go(fold, monkeypatch):
    monkeypatch.setattr(report_store, 'KEPT_HOURS', 48)
    fold.begin()
    for number in range(60):
        fold.go(f'o{number}').apply(step_ms=2 * HOUR_MS)
    fold.write()
    sums = opened(fold)
    sums.follow(fold.chronicle)
    sums.follow(fold.chronicle)
    fold.go('last').write()
    sums.follow(fold.chronicle)
    assert 23 <= total(sums)['done'] <= 26
    sums.close()


@pytest.mark.tier('commit')
def test_a_write_that_fails_counts_nothing_and_is_made_up_for(fold):
    fold.begin().go('o1').write()
    sums = opened(fold)
    sums._db.execute('PRAGMA max_page_count = 1')  # SQLite sets it to the size that the file has
    for number in range(300):
        fold.apply(ev.OrderPlaced(f'w{number}', 't', 2, '', f'place {number}', '', 100, 0.0))
    fold.write()
    with pytest.raises(ChronicleRefused, match='full'):
        sums.follow(fold.chronicle)
    assert total(sums)['accepted'] == 0
    sums._db.execute('PRAGMA max_page_count = 1000000')
    sums.follow(fold.chronicle)
    assert (total(sums)['accepted'], total(sums)['done']) == (301, 1)
    sums.close()


def test_a_folder_without_sums_is_named(tmp_path):
    with pytest.raises(ConfigError, match='does not exist: name the data_dir'):
        ReportStore.of(tmp_path)
