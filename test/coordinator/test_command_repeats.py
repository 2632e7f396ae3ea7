# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A command is repeated only while it, or its result, may have been lost."""

import pytest
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

TRIP = {'site': {'nodes': {'a': [0, 0], 'b': [20, 0]}, 'edges': [['a', 'b']],
                 'places': {'east': ['station', 'b']}},
        'robots': {'r1': {'at': 'a'}}, 'orders': [{'kind': 'go', 'drop': 'east'}]}


def times_sent():
    run, sent_s = Run(load_scenario(TRIP)), []
    run.fleet.listeners.append(
        lambda _, said: sent_s.extend(run.fleet.now_s for _ in said.commands))
    assert run.finish().passed
    return sent_s


@pytest.mark.tier('commit')
def test_a_robot_that_drives_to_its_goal_is_not_reminded():
    assert len(times_sent()) == 1


def test_a_lost_result_is_asked_for_again(monkeypatch):
    lost_s, hear = [], Leader.receive_ack
    monkeypatch.setattr(Leader, 'receive_ack', lambda leader, now_s, ack: (
        lost_s.append(now_s) if len(lost_s) < 2 else hear(leader, now_s, ack)))
    _, again_s = times_sent()
    assert lost_s[1] <= again_s < lost_s[1] + 3.3
