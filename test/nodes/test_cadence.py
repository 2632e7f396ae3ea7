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


@pytest.mark.parametrize(('late_s', 'worked_s', 'leading_s', 'extra_s'), [
    (0.05, 0.05, 60.0, 0.0), (0.3, 0.08, 60.0, 0.08), (0.15, 0.08, 60.0, 0.05),
    (2.0, 2.0, 60.0, 0.25), (0.0, 0.0, 0.0, 0.25), (0.0, 0.0, 0.9, 0.25), (0.0, 0.0, 1.0, 0.0)],
    ids=['in time', 'as long as it worked', 'as long as it is behind', 'a quarter of a lease',
         'new', 'while the last leases may run', 'once they have ended'])
def test_a_leader_reads_for_longer_while_it_is_new_or_behind(late_s, worked_s, leading_s, extra_s):
    assert Cadence(USUAL).extra_reading_s(late_s, worked_s, leading_s) == pytest.approx(extra_s)
