# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leader's part of the list of what needs a person: its size, its cost and its storage."""

from random import Random
from unittest.mock import patch

import pytest
from robot_swarm_orch.coordinator.needs import blocked_orders, survey
from robot_swarm_orch.coordinator.needs.grouping import CAUSES_MAX
from robot_swarm_orch.coordinator.state import failures
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.domain.dig_orders import dig_client, dig_id
from robot_swarm_orch.domain.needs import needs_from_json, needs_to_json, OTHERS, retry_id
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import OrderSpec
from robot_swarm_orch.evaluation.benchmarks.services.instant_fleet import InstantFleet
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import AuditNote, Order, OrderKind, Pause, SlotWord
from work_counts import count_calls

SHELVES = [f's{number}' for number in range(CAUSES_MAX + 3)]
SITE = load_site({
    'name': 'row', 'nodes': {f'n{x}': [3 * x, 0] for x in range(len(SHELVES) + 2)},
    'edges': [[f'n{x}', f'n{x + 1}'] for x in range(len(SHELVES) + 1)],
    'place_groups': {'first': ['s0']},
    'places': {'dock': ['station', 'n1'],
               **{name: ['storage', f'n{x}'] for x, name in enumerate(SHELVES, 2)}}})


@pytest.fixture
def fleet():
    made = InstantFleet(SITE, [0], 1000, Random(1))
    made.run_until(lambda: made.replica.state.ledger.is_open, 'the ledger')
    return made


def submit(fleet, order_id, drop, load=''):
    assert not fleet.replica.submit(
        fleet.now_s, Order(order_id, f'trace-{order_id}', OrderKind.MOVE, 'dock', drop, load))


def fail(fleet, **drops):
    """Let orders fail at their full drop places."""
    for place in set(drops.values()):
        fleet.operate(SlotWord(place, True, f'old {place}'))
    fleet.step()
    for order_id, place in drops.items():
        submit(fleet, order_id, place, f'load {order_id}')
    fleet.step()
    fleet.run_until(lambda: not fleet.replica.state.live, 'the failures')


def listed(state):
    return [one.order_id for one in state.failures]


def test_a_failure_is_kept_in_snapshots_until_somebody_deals_with_it(fleet):
    state = fleet.replica.state
    for order_id, place in zip('abcde', ['s0', 's1', 's0', 's0', 's2']):
        fail(fleet, **{order_id: place})
    fleet.operate(AuditNote(NoteTopic.DISMISS(order='c'), ''))
    fleet.step()
    assert listed(state) == listed(FleetState.restore(state.snapshot())) == ['b', 'd', 'e']
    submit(fleet, retry_id('b'), 's5')
    submit(fleet, 'other', 's6', 'LOAD E')
    fleet.step()
    assert listed(state) == ['d']


def test_digging_hides_no_failure_of_a_client_and_is_not_offered_for_a_retry():
    def order(name, client):
        return OrderRecord(OrderSpec(name, 't', OrderKind.MOVE, 's0', 's1', 'P', client=client))

    kept, why = failures.Failures(), OrderReason.PLACE_BLOCKED(place='s1')
    kept.failed(order('mine', 'wms'), why)
    kept.failed(order(dig_id('ship', 1), dig_client('ship')), why)
    assert [one.can_retry for one in kept] == [True, False]
    kept.accepted(order(dig_id('ship', 2), dig_client('ship')))
    assert [one.order_id for one in kept] == ['mine']


def test_failures_and_their_causes_are_bounded(fleet, monkeypatch):
    monkeypatch.setattr(failures, 'KEPT', CAUSES_MAX + 2)
    fail(fleet, **{f'to_{place}': place for place in SHELVES})
    needs = fleet.replica.needs()
    assert [group.count for group in needs.failed] == [1] * CAUSES_MAX + [2]
    assert needs.failed[-1].key == OTHERS and needs_from_json(needs_to_json(needs)) == needs


def test_an_order_is_counted_with_the_blocked_order_that_names_the_place_that_it_needs(fleet):
    assert not fleet.replica.submit(
        fleet.now_s, Order('hoist', 'trace', OrderKind.MOVE, 'dock', 's0', tools=('crane',)))
    submit(fleet, 'behind', 'first')
    fleet.run_until(lambda: fleet.replica.state.live.get('behind'), 'the orders')
    fleet.run_until(lambda: fleet.replica.state.live['behind'].held_ms, 'the wait')
    with patch.object(blocked_orders, 'PATIENCE_MS', 0):
        (group,) = fleet.replica.needs().blocked
    assert (group.orders, group.direct) == (('hoist', 'behind'), ('hoist',))


def test_a_longer_queue_takes_more_calls_but_none_of_them_more_work(fleet, monkeypatch):
    monkeypatch.setattr(survey, 'WORK_PER_CALL', 50)
    fleet.operate(Pause())
    most = []
    for count in (100, 500):
        for number in range(len(fleet.replica.state.waiting), count):
            submit(fleet, f'o{number}', SHELVES[number % 3])
        for _ in range(12):
            fleet.step()
        most.append(max(count_calls(fleet.replica.needs).total() for _ in range(count // 10)))
        assert [group.count for group in fleet.replica.needs().blocked] == [count]
    assert most[1] < 1.5 * most[0]


@pytest.mark.parametrize('text', ['', '[]', '{"blocked": 1}', '[' * 100_000], ids=len)
def test_diagnostics_of_another_form_are_no_list(text):
    assert needs_from_json(text) is None


def test_a_retry_of_any_order_has_a_valid_id_of_its_own():
    ids = {retry_id(name) for name in ('a', 'a-again', 'x' * 56, 'x' * 55, 'x' * 64)}
    assert len(ids) == 5 and max(map(len, ids)) <= 56
