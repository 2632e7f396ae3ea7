# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Ended orders answer for their ids within bounds, and take little room."""

from itertools import chain

from chronicle_rig import Fold
from hypothesis import given, HealthCheck, settings, strategies as st
import pytest
from robot_swarm_orch.coordinator.state import ended_orders as ended_module, events as ev
from robot_swarm_orch.coordinator.state.ended_orders import EndedOrders, WHOLE
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.orders import OrderState
from robot_swarm_orch.errors import InvariantError
from robot_swarm_orch.types import Outcome
from robot_swarm_orch.util import codec
from robot_swarm_orch.util.codec import pack


def record(number, state=State.DONE):
    return OrderRecord(f'o{number}', 'trace', 2, '', 'd', '', 100, 0.0, 0, state, 'r0',
                       index=number, changed_ms=1000 * number, reason='why', content=7)


def ended(count, state=State.DONE):
    result = EndedOrders()
    for number in range(count):
        result.add(record(number, state))
    result.shorten()
    return result


def test_the_newest_stay_whole_and_the_others_keep_what_an_id_needs():
    orders = ended(WHOLE + 10)
    assert len(orders) == WHOLE + 10
    assert orders['o10'] == record(10) and orders.newest()[0] == record(10)
    old = orders['o9']
    assert (old.order_id, old.content, old.state, old.index, old.changed_ms, old.robot) == (
        'o9', 7, State.DONE, 9, 9000, 'r0')
    assert old.trace_id == '' and old.reason == ''


def test_why_an_order_failed_is_kept():
    assert ended(WHOLE + 1, State.FAILED)['o0'].reason == 'why'


def test_an_order_stays_whole_while_its_own_entry_is_told():
    orders = EndedOrders()
    for number in range(2 * WHOLE):
        orders.add(record(number))
    assert orders['o0'] == record(0)


@pytest.fixture(params=(7, 64, 16_384))
def in_parts(request, monkeypatch):
    """Keep old orders in parts of different sizes."""
    monkeypatch.setattr(ended_module, 'PART', request.param)


@pytest.mark.tier('commit')
@settings(suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(count=st.integers(0, 3 * WHOLE), before_ms=st.integers(0, 400_000),
       keep=st.integers(0, 3 * WHOLE))
def test_the_oldest_go_by_age_and_by_number(in_parts, count, before_ms, keep):
    orders = ended(count)
    frozen, was = orders.freeze(), list(orders)
    orders.forget(before_ms, keep)
    assert [*chain(*frozen.old, *frozen.late), *(one.order_id for one in frozen.whole)] == was
    expected = [number for number in range(count) if 1000 * number >= before_ms]
    if keep:
        expected = expected[-keep:]
    assert list(orders) == [f'o{number}' for number in expected]
    assert orders.oldest_ms == (1000 * expected[0] if expected else None)


def test_a_copy_is_equal_and_goes_on_equally(in_parts):
    orders = ended(WHOLE + 50)
    copy = EndedOrders.from_plain(orders.to_plain())
    for one in (orders, copy):
        one.add(record(1000))
        one.shorten()
        one.forget(20_000, 100)
    assert copy.to_plain() == orders.to_plain()
    assert [copy[name] for name in copy] == [orders[name] for name in orders]


def test_a_short_record_takes_a_few_bytes_of_a_snapshot():
    many, more = (len(pack(ended(count).to_plain())) for count in (1000, 2000))
    assert (more - many) / 1000 < 40


def test_who_was_forgotten_is_unknown_and_the_missing_is_named():
    orders = ended(3)
    orders.forget(0, 2)
    assert 'o0' not in orders and orders.get('o0') is None and list(orders) == ['o1', 'o2']
    with pytest.raises(KeyError, match='o0'):
        orders['o0']


def test_an_old_id_answers_and_is_not_carried_out_again(tmp_path):
    fold = Fold(tmp_path).begin()
    for number in range(WHOLE + 20):
        fold.go(f'o{number}')
    copy = FleetState.restore(fold.state.snapshot())
    for state in (fold.state, copy):
        status = state.status_of(state.order('o3'), 5)
        assert (status.state, status.robot, status.seq) == (OrderState.DONE, 'r0', 17)
        batch = ev.Batch(0, (ev.OrderPlaced('o3', 'again', 2, '', 'd', '', 100, 0.0),))
        effects = state.apply(state.index + 1, batch)
        assert effects.orders == ['o3'] and not effects.changes and not state.live
    fold.chronicle.close()


def test_the_bound_travels_in_the_log_so_that_replicas_agree(tmp_path):
    fold = Fold(tmp_path).begin()
    for number in range(150):
        fold.go(f'o{number}')
    fold.apply(ev.OrdersForgotten(0, 120))
    assert len(fold.state.ended) == 120 and 'o29' not in fold.state.ended
    assert 'o30' in fold.state.ended
    fold.chronicle.close()


def test_a_snapshot_of_an_older_release_is_read(tmp_path):
    fold = Fold(tmp_path).begin().go('o1', outcome=Outcome.DONE)
    state = fold.state
    old = pack((1, state._plain(), tuple(state.ended.newest()), ()))
    copy = FleetState.restore(old)
    assert copy.order('o1') == state.order('o1') and copy.digest() == state.digest()
    with pytest.raises(InvariantError, match='newer release'):
        FleetState.restore(pack((99, state._plain(), ((), ()), ())))
    fold.chronicle.close()


def test_the_event_log_keeps_snapshots_without_the_orders_that_ended_long_ago(
        tmp_path, monkeypatch):
    monkeypatch.setattr(ended_module, 'PART', 10)
    fold = Fold(tmp_path).begin()
    for number in range(WHOLE + 35):
        fold.go(f'o{number}')
    whole, brief = (FleetState.restore(data) for data in (
        fold.state.snapshot(), fold.state.brief()))
    frozen = fold.state.freeze()
    assert frozen.whole() == fold.state.snapshot() and frozen.brief == fold.state.brief()
    assert brief.digest() == whole.digest() and len(whole.ended) == WHOLE + 35
    assert list(brief.ended) == list(whole.ended)[20:]
    fold.chronicle.close()


def test_a_snapshot_may_be_larger_than_any_message(monkeypatch):
    monkeypatch.setattr(codec, '_MAX_BYTES', 100)
    state = FleetState()
    state.apply(1, ev.Batch(0, (ev.SlotsLaid(tuple(f'slot {number}' for number in range(50))),)))
    assert FleetState.restore(state.snapshot()).slots.places == state.slots.places
