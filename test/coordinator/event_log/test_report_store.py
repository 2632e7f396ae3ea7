# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the report database holds besides hourly sums: quarters, overdue orders, the audit."""

from chronicle_rig import Fold, START_MS
import pytest
from robot_swarm_orch.coordinator.event_log import audit_store, report_store
from robot_swarm_orch.coordinator.event_log.report_store import ReportStore, ReportWriter
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.audit import AuditQuery, COMMANDS, ROUTINE
from robot_swarm_orch.domain.report_fields import HOUR_S, QUARTER_S, told

BEGIN_S = (START_MS // 1000 // HOUR_S + 1) * HOUR_S
ALL = AuditQuery(0, (1 << 62, 0, 0), (*COMMANDS, *ROUTINE))


@pytest.fixture
def fold(tmp_path):
    made = Fold(tmp_path).begin()
    yield made
    made.chronicle.close()


def at(fold, minutes, *events):
    """Apply events some minutes after a full hour."""
    fold.apply(*events, step_ms=1000 * (BEGIN_S + 60 * minutes) - START_MS - fold.state.time_ms)
    return fold


def due(order_id, minutes):
    return ev.OrderPlaced(order_id, 't', 2, '', 'd', '', 100, BEGIN_S + 60.0 * minutes)


def followed(fold):
    fold.write()
    store = ReportWriter(fold.folder / report_store.NAME)
    while store.follow(fold.chronicle):
        pass
    return store


def column(store, figure, quarters, group=''):
    spans = [BEGIN_S + QUARTER_S * quarter for quarter in quarters]
    return [figures[figure] for *_, figures in told(store.report(spans, group, True), spans,
                                                    group)]


def as_an_earlier_release_left_it(fold):
    with followed(fold) as store:
        for table in ('audit', 'due', 'listed', 'backlog'):
            store._rows(f'DROP TABLE {table}')
        store._rows('DELETE FROM sums WHERE hours = 0')


def test_a_span_may_begin_and_end_on_any_quarter_hour(fold):
    for number, minutes in enumerate((10, 20, 40, 70, 100)):
        at(fold, minutes).go(f'o{number}')
    with followed(at(fold, 125)) as store:
        assert column(store, 'done', (0, 1, 2, 6, 8)) == [1, 1, 2, 1]
        assert column(store, 'robots', (1, 2, 7)) == [2.0, 2.0]
        assert store.answer((BEGIN_S + QUARTER_S, BEGIN_S + HOUR_S), '').rows == ()  # as released


def test_an_open_order_is_late_from_its_deadline_until_it_ends_or_gets_more_time(fold):
    at(fold, 1, due('cancelled', 20), due('extended', 20), due('open', 50), due('early', 999))
    at(fold, 65, ev.OrderAmended('extended', -1, BEGIN_S + 1e5))
    at(fold, 80, ev.OrderCancelled('cancelled'))
    with followed(at(fold, 100)) as store:
        for group in ('', 'station', 'kind'):
            assert column(store, 'late_total', (0, 2, 4, 5, 8), group) == [2, 3, 2, 1]
        assert column(store, 'overdue', (0, 1)) == column(store, 'late', (0, 8)) == [0]
        assert column(store, 'overdue', (12, 16)) == []


def test_a_file_of_an_earlier_release_opens_and_is_completed_from_the_event_log(fold):
    at(fold, 1, due('open', 5), ev.DrainSet('r1', True, 'kim')).go('o1')
    at(fold, 9, ev.Noted('emergency stop of all robots: oil', '2 of 2 robots confirmed', 'sam'))
    as_an_earlier_release_left_it(fold)
    with ReportStore.of(fold.folder) as old:
        assert (column(old, 'done', (0, 2, 4)), old.audit(ALL)) == ([1], [])
    with followed(at(fold, 20, ev.DrainSet('r1', False, 'kim'))) as store:
        assert column(store, 'overdue', (0, 4)) == column(store, 'done', (0, 4)) == [1]
        assert [(one.kind, one.who) for one in store.audit(ALL) if one.category in COMMANDS] == [
            ('DrainSet', 'kim'), ('Stop', 'sam'), ('DrainSet', 'kim'), *[('Enrolled', 'ann')] * 2]


def test_missed_entries_show_as_a_gap_and_overdue_orders_are_taken_from_the_snapshot(
        fold, tmp_path):
    followed(at(fold, 1, due('gone', 2))).close()
    other = Fold(tmp_path / 'other')
    for entry, batch in fold.log:
        other.take(entry, batch)
    snapshot = at(other, 3, ev.OrderCancelled('gone'), due('a', 4), due('b', 4)).snapshot()
    other.chronicle.close()
    fold.notes.snapshot(snapshot, other.state.time_ms)
    fold.state = FleetState.restore(snapshot.data)
    with followed(at(fold, 10)) as store:
        assert store.audit(AuditQuery(0, ALL.before, ('stock',)))[0].kind == 'Gap'
        assert column(store, 'overdue', (0, 4)) == [2]


def test_many_orders_never_push_commands_out_of_the_trail(fold, monkeypatch):
    monkeypatch.setattr(audit_store, 'ROUTINE_KEPT', 3)
    for number in range(10):
        fold.go(f'o{number}')
    with followed(fold) as store:
        assert [one.kind for one in store.audit(ALL)] == (
            ['OrderPlaced'] * 3 + ['BootRegistered'] * 2 + ['Enrolled'] * 2)
        assert store.answer((), '~audit [1]').reason and store.answer((), '~audit x').reason


def test_a_flood_in_one_category_pushes_nothing_out_of_another(fold, monkeypatch):
    monkeypatch.setattr(audit_store, 'ROUTINE_KEPT', 1)
    monkeypatch.setattr(audit_store, 'COMMANDS_KEPT', 2)
    for minutes in range(5):
        at(fold, minutes, ev.Noted('POST /orders', 'refused: needs the role operator', 'wms'),
           ev.PauseSet(is_paused=not minutes % 2))
    with followed(fold) as store:
        assert sorted(one.category for one in store.audit(ALL)) == [
            'closures', 'closures', 'faults', 'rejected', 'robots', 'robots']


@pytest.mark.parametrize('error_days', [500, 40, -500])
def test_a_wrong_date_deletes_neither_earlier_records_nor_its_own(fold, error_days):
    at(fold, 10, due('late', 12)).go('o1')
    at(fold, 20, ev.OrderCancelled('late'))
    with followed(fold) as store:
        before = store.audit(ALL)
    fold.apply(ev.PauseSet(is_paused=True), clock_error_ms=error_days * 24 * HOUR_S * 1000)
    followed(fold).close()
    with followed(at(fold, 70, ev.PauseSet(is_paused=False))) as store:
        assert [one.kind for one in store.audit(ALL) if one not in before] == ['PauseSet'] * 2
        assert len(store.audit(ALL)) == len(before) + 2
        assert column(store, 'done', (0, 1, 4)) == column(store, 'overdue', (0, 1, 4)) == [1, 0]
