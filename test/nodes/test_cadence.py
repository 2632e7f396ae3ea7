# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An idle coordinator wakes rarely, and never so rarely that consensus would notice."""

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.nodes.coordinator.cadence import BUSY_S, Cadence

USUAL = CoordinatorConfig(node_id='c1', voters=('c1',))
SLOW = CoordinatorConfig(node_id='c1', voters=('c1',), heartbeat_s=0.2, election_min_s=0.6,
                         election_max_s=1.2, lease_s=3.0)


@pytest.mark.parametrize('config', [USUAL, SLOW])
def test_no_heartbeat_lease_or_election_is_due_between_two_steps(config):
    cadence = Cadence(config)
    leader_s, follower_s = (cadence.after_step(9.0, leads, True) for leads in (True, False))
    assert cadence.busy_period_s < leader_s <= min(config.heartbeat_s, config.lease_period_s)
    assert config.heartbeat_s < follower_s < config.election_min_s
    assert cadence.after_step(9.0, False, False) == config.tick_s
    for period_s in (leader_s, follower_s):
        assert period_s + cadence.slack_s(period_s) < config.election_min_s


def test_a_leader_steps_often_while_it_has_work():
    cadence = Cadence(USUAL)
    cadence.note_work(9.0)
    assert cadence.after_step(9.0 + 0.9 * BUSY_S, True, True) == cadence.busy_period_s
    assert cadence.after_step(9.0 + 1.1 * BUSY_S, True, True) == USUAL.heartbeat_s


def test_a_follower_steps_with_each_heartbeat_but_not_with_each_append():
    cadence = Cadence(USUAL)
    cadence.after_step(9.0, False, True)
    assert not cadence.steps_early(9.01) and cadence.steps_early(9.0 + USUAL.heartbeat_s)
