# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reach and deep lanes also hold for places that dispatch did not choose."""

from types import SimpleNamespace

from lane_hall import lane_hall
import pytest
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.coordinator.state.unloading import why_not_unload
from robot_swarm_orch.domain.operator_commands import SlotWord, Unloading
from small_store import SITE, Store

RACK = {**SITE, 'robots': {'low': {'names': 'r1', 'reach_m': 1}},
        'places': {**SITE['places'], 'top': ['storage', 'n1', {'height_m': 3}],
                   'C': ['storage', 'n1', {'height_m': 0}]}}


def after_a_drop_at_the_rack(**leg):
    return Store({'order_id': 'o', 'kind': 'sequence', 'legs': [
        {'kind': 'move', 'load_id': 'P', 'drop': 'C'}, {'kind': 'move', **leg}]}, site=RACK,
        robots={'r1': {'at': 'A'}, 'r2': {'at': 'p2'}}, coordinator={'allocation_period_s': 2})


@pytest.mark.tier('commit')
def test_a_later_leg_does_not_drop_at_an_alternate_beyond_the_reach_of_its_robot():
    store = after_a_drop_at_the_rack(load_id='P', drop='D', alternates=['top', 'B'])
    assert store.finish() == ['C', 'B']


@pytest.mark.tier('commit')
def test_a_later_leg_whose_load_was_put_beyond_reach_goes_to_a_taller_robot():
    store = after_a_drop_at_the_rack(load_id='Q', drop='dock')
    assert store.reach(State.TO_DROP).command(SlotWord('top', True, 'Q'))[0]
    assert store.finish() == ['C', 'dock'] and store.order().robot == 'r2'


@pytest.mark.parametrize('site, start, stock, answers', [
    (RACK, 'p1', {'A': 'P'}, {'C': '', 'top': 'top at 3 m is beyond the reach of r1'}),
    (lane_hall(), 'park_1', {'A2': 'P', 'F2': 'Q'}, {
        'A1': '', 'F1': '', 'F3': '', 'A3': 'A3 is behind a load in the deep lane A'})],
    ids=['rack', 'lane'])
def test_a_load_without_an_order_is_not_sent_beyond_reach_or_behind_a_load(
        site, start, stock, answers):
    store = Store(site=site, robots={'r1': {'at': start}}, pallets={'stock': stock})
    state = store.fleet.replicas['c1'].state
    store.until(lambda: state.ledger.stock == stock and state.is_idle('r1'))
    reports = SimpleNamespace(report_of=lambda number: SimpleNamespace(carrying=True))
    assert answers == {
        place: why_not_unload(Unloading('r1', place), state, reports, store.fleet.site)
        for place in answers}
