# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An id answers for its order for weeks; who comes later, and says so, is refused."""

from dataclasses import replace

from types import SimpleNamespace

from hypothesis import given, strategies as st
from order_rig import Floor
import pytest
from reason_checks import has_reason
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.state import id_retention
from robot_swarm_orch.coordinator.state.id_retention import IdRetention
from robot_swarm_orch.domain.error_codes import code_of, Refusal
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import Order, OrderKind, OrderState
from test_tally import MeasuredGroup, NOON_S

DAY_S = 86_400.0


def go(order_id, created_s=0.0):
    return Order(order_id, f'trace-{order_id}', OrderKind.GO, '', 'shelf_2', created_s=created_s)


class Fleet:
    """Orders that end as they come, and the leader's housekeeping; its clock may stand still."""

    def __init__(self, most=CoordinatorConfig().orders_remembered):
        self.floor, self.ended_s = Floor(('r0',)), {}
        self.memory = IdRetention(SimpleNamespace(
            orders_remembered=most, order_memory_s=CoordinatorConfig().order_memory_s),
            self.floor.state)
        self.led_s = self.now_s = NOON_S

    @property
    def log_ms(self):
        return int(1000.0 * (self.led_s - NOON_S))

    def end_one(self):
        order_id = f'o{len(self.ended_s)}'
        self.floor.state.time_ms = self.log_ms
        self.floor.place_kind(OrderKind.GO, order_id, 'd0')
        self.floor.assign(order_id)
        self.floor.step()
        self.ended_s[order_id] = self.now_s

    def wait(self, seconds, is_led=True):
        self.now_s += seconds
        self.led_s += seconds * is_led

    def keep_house(self):
        while events := self.memory.forget(self.log_ms):
            self.floor.apply(*events)
            self.memory._due_ms = 0  # as if its period had passed

    def why_too_old(self, created_s):
        return self.memory.why_too_old(go('new', created_s), self.log_ms, self.now_s)


def test_an_id_is_known_for_four_weeks_by_default():
    fleet = Fleet()
    fleet.end_one()
    fleet.wait(27.9 * DAY_S)
    fleet.end_one()
    fleet.keep_house()
    assert list(fleet.floor.state.ended) == ['o0', 'o1']
    fleet.wait(0.2 * DAY_S)
    fleet.memory._due_ms = 0
    fleet.keep_house()
    assert list(fleet.floor.state.ended) == ['o1']


steps = st.lists(st.one_of(
    st.just('end'), st.tuples(st.floats(1.0, 20.0 * DAY_S), st.booleans())), max_size=30)


@pytest.mark.tier('commit')
@given(steps, st.integers(1, 9))
def test_an_order_that_may_have_been_forgotten_is_refused_whenever_it_was_made(history, most):
    """Whatever was forgotten was made before its end, so its repetition is refused."""
    fleet = Fleet(most)
    for step in history:
        if step == 'end':
            fleet.end_one()
        else:
            fleet.wait(*step)
        fleet.memory._due_ms = 0
        fleet.keep_house()
    known = fleet.floor.state.ended
    assert len(known) <= most
    for order_id, ended_s in fleet.ended_s.items():
        if order_id not in known:
            assert code_of(fleet.why_too_old(ended_s - 1.0)) is Refusal.TOO_OLD
    assert not fleet.why_too_old(0.0), 'who does not say when is taken at his word'
    assert not fleet.why_too_old(fleet.now_s + 1.0)
    if len(known) == len(fleet.ended_s):
        assert not fleet.why_too_old(1.0), 'nothing was forgotten'


def test_an_order_is_new_however_long_the_fleet_had_nothing_to_do():
    fleet = Fleet()
    for _ in range(2):
        fleet.end_one()
        fleet.wait(60 * DAY_S)
        fleet.keep_house()
    assert len(fleet.floor.state.ended) == 1
    assert not fleet.why_too_old(fleet.now_s - 600.0)
    reason = fleet.why_too_old(fleet.now_s - 61 * DAY_S)
    assert code_of(reason) is Refusal.TOO_OLD
    assert '61.0 days ago' in reason and 'for 60.0 days' in reason


@pytest.mark.tier('commit')
def test_a_leader_forgets_a_few_at_a_time(monkeypatch):
    monkeypatch.setattr(id_retention, '_AT_ONCE', 10)
    fleet = Fleet(100)
    for _ in range(150):
        fleet.end_one()
        fleet.wait(1.0)
    left = []
    while events := fleet.memory.forget(fleet.log_ms):
        fleet.floor.apply(*events)
        left.append(len(fleet.floor.state.ended))
        assert not fleet.memory.forget(fleet.log_ms), 'the next ones go a second later'
        fleet.wait(1.0)
    assert left == [140, 130, 120, 110, 100]
    fleet.wait(40 * DAY_S)
    while events := fleet.memory.forget(fleet.log_ms):
        fleet.floor.apply(*events)
        left.append(len(fleet.floor.state.ended))
        fleet.wait(1.0)
    assert left[5:] == [*range(90, 9, -10), 1]


def test_an_outbox_replayed_after_a_long_time_moves_nothing_twice(monkeypatch):
    """Whole replicas that remember few orders; a client says when it made each."""
    monkeypatch.setattr(id_retention, '_PERIOD_MS', 1000)
    group = MeasuredGroup(robots=2, orders_remembered=100, order_memory_s=1.0)
    old = go('old', NOON_S + group.now_s)
    group.finish(old)
    group.run(seconds=3.0)
    group.finish(go('newer', NOON_S + group.now_s))
    state = group.replicas[group.leader].state
    group.run(seconds=2.0)
    assert state.order('old') is None and state.order('newer') is not None
    group.submit(old)
    group.run(seconds=1.0)
    assert group.status('old').state == OrderState.REFUSED
    assert has_reason(group.status('old').reason, OrderReason.TOO_OLD)
    group.finish(go('fresh', NOON_S + group.now_s))
    group.finish(replace(old, created_s=0.0))
    assert state.done == 4
