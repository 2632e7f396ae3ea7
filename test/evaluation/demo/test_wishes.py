# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Faults that somebody at the page wishes for are done, undone and judged like all others."""

from types import SimpleNamespace

import demo_evidence as made
import pytest
from robot_swarm_orch.domain.fault_requests import FaultRequests
from robot_swarm_orch.evaluation.demo.faults import Injector, RECOVER_S
from robot_swarm_orch.evaluation.demo.timeline import KINDS, LEADER, NETWORK_KINDS

AT_S = made.START_S + 50.0


class Hands:
    """Stands in for the supervisor: notes whom it was told to kill and to start."""

    def __init__(self):
        self.killed, self.started = [], []

    def kill(self, *names):
        self.killed += names
        return AT_S

    def runs(self, name):
        return self.killed.count(name) <= self.started.count(name)

    def start(self, *names):
        self.started += names


@pytest.fixture
def demo():
    """Return an injector without a schedule, its evidence and its hands."""
    evidence, hands = made.evidence('none'), Hands()
    specs = [SimpleNamespace(name=f'coordinator_{node_id}', executable='coordinator_node',
                             parameters={'node_id': node_id, 'site_id': 's'})
             for node_id in ('c1', 'c2', 'c3')]
    specs.append(SimpleNamespace(name='edge', executable='edge_node', parameters={}))
    return Injector(hands, specs, evidence, lambda text: None), evidence, hands


def test_a_wish_passes_once_from_the_page_to_the_demo(tmp_path):
    page, demo = FaultRequests(tmp_path / 'wishes'), FaultRequests(tmp_path / 'wishes')
    assert page.offered() == {}
    demo.offer({LEADER: 'Kill the leader'})
    assert page.offered() == {LEADER: 'Kill the leader'}
    page.add(LEADER)
    page.add(LEADER)
    assert demo.take() == [LEADER]
    assert demo.take() == []


def test_a_leader_that_somebody_wishes_dead_is_killed_and_started_again(demo):
    injector, evidence, hands = demo
    injector.wish(LEADER, AT_S)
    injector.turn(AT_S)
    assert hands.killed == ['coordinator_c1']
    record, = evidence.faults
    assert record.by_hand and str(record.fault) == 'leader@50+10'
    injector.turn(AT_S + 10.1)
    assert hands.started == ['coordinator_c1']


def test_a_second_wish_waits_until_the_first_one_is_over(demo):
    injector, evidence, hands = demo
    injector.wish(LEADER, AT_S)
    injector.turn(AT_S)
    injector.wish('edge', AT_S + 1.0)
    injector.turn(AT_S + 1.0)
    assert hands.killed == ['coordinator_c1']
    injector.turn(AT_S + 10.1)
    assert hands.killed == ['coordinator_c1', 'edge']


def test_links_are_offered_only_where_they_can_be_cut(demo):
    injector, _, _ = demo
    assert not NETWORK_KINDS & injector.possible(AT_S).keys()
    assert LEADER in injector.possible(AT_S)


def test_nothing_is_offered_before_the_first_order_and_too_late_to_be_judged(demo):
    injector, evidence, hands = demo
    end_s = made.START_S + made.DURATION_S
    last_s = end_s - KINDS[LEADER].down_s - RECOVER_S
    assert LEADER in injector.possible(last_s)
    assert LEADER not in injector.possible(last_s + 1.0)
    injector.wish(LEADER, last_s + 1.0)
    injector.turn(last_s + 1.0)
    assert hands.killed == [] and injector.not_begun() == []
    evidence.start_s = 0.0
    assert injector.possible(AT_S) == {}
