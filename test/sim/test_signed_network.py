# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Message authentication in virtual time, and planted faults that its checker must find."""

import pytest
from robot_swarm_orch.network.security import message_authentication
from robot_swarm_orch.network.security.message_authentication import Verifier
from robot_swarm_orch.network.security.topic_rules import TOPIC_RULES
from robot_swarm_orch.sim import signed_network
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.signed_network import Authentication, SignedNetwork

ERRAND = {
    'site': {'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
             'places': {'goal': ['station', 'c']}, 'devices': {'door': {'nodes': ['b']}}},
    'robots': {'r1': {'at': 'a'}}, 'authentication': True, 'step_s': 0.05, 'duration_s': 60,
    'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'goal'}],
    'events': [{'at_s': 2, 'for_s': 1, 'kill': 'r1'}, {'at_s': 4, 'for_s': 1, 'kill': 'leader'},
               {'at_s': 6, 'for_s': 1, 'stop': 'fleet'}]}


@pytest.mark.tier('commit')
def test_a_signed_fleet_works_through_restarts_and_a_stop():
    result = run_scenario(load_scenario(ERRAND))
    assert result.passed and not result.events_skipped, result.summary()


def test_reliable_messages_arrive_once_and_in_order_despite_loss_and_duplicates():
    keys = Authentication(['r1'], ['c1'])
    network = SignedNetwork(keys, 1, NetworkOptions(loss_ratio=0.3, duplicate_ratio=0.3))
    for number in range(500):
        network.send(0.001 * number, 'c1', 'r1', ('commands', number), True)
    assert [number for _, (_, number) in network.deliver(10.0)] == list(range(500))
    assert not keys.violations


@pytest.mark.parametrize(('owner', 'name', 'planted', 'finding'), [
    (message_authentication, '_is_tag', lambda *_: True, 'accepts a corrupt message'),
    (Verifier, '_note', lambda *_: None, 'accepts a repeated message'),
    (signed_network, 'TOPIC_RULES', {**TOPIC_RULES, 'lease': TOPIC_RULES['raft']},
     'r1 rejects an authentic message')], ids=['no_check', 'no_memory', 'wrong_role'])
def test_a_planted_fault_is_found(monkeypatch, owner, name, planted, finding):
    monkeypatch.setattr(owner, name, planted)
    assert finding in ' '.join(run_scenario(load_scenario(ERRAND)).violations)
