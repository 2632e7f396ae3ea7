# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm strand` names the order and its rescue, and still prints only `done` on stdout."""

from types import SimpleNamespace

import pytest
from robot_swarm_orch.cli.verbs.coordinator_verbs import strand_load
from robot_swarm_orch.network.client.port import GetOrder, ListOrders, OrdersPage
from robot_swarm_orch.nodes.client.fleet_client import NoAnswer
from robot_swarm_orch.types import OrderState, OrderStatus, Stranding

REASON = 'its load was left at bin; order a.r1 goes on from there'


@pytest.mark.parametrize('answers_queries, note', [(True, f'order a: {REASON}\n'), (False, '')])
def test_the_rescue_is_named_if_the_leader_answers_queries(answers_queries, note, capsys):
    def call(asked, meet_s=0.0):
        if isinstance(asked, Stranding):
            return True, ''
        if not answers_queries:
            raise NoAnswer('no answer')
        if isinstance(asked, ListOrders):
            return OrdersPage((OrderStatus('a', '', 1, 1, OrderState.CARRYING, asked.robot),))
        assert asked == GetOrder('a')
        return SimpleNamespace(status=OrderStatus('a', '', 1, 2, OrderState.FAILED, 'r1', REASON))
    port = SimpleNamespace(ask=lambda question: question, operate=lambda act: act)
    assert strand_load(SimpleNamespace(call=call, port=port), None, Stranding('r1', 'bin')) == 0
    assert capsys.readouterr() == ('done\n', note)
