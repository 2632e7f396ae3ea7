# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When nobody receives the leader any more, robots stop only if a second election is needed."""

import pytest
from robot_swarm_orch.raft import Role
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.site import load_site

SITE = load_site({
    'name': 'row', 'nodes': {f'n{i}': [3 * i, 0] for i in range(6)},
    'edges': [[f'n{i}', f'n{i + 1}'] for i in range(5)],
    'places': {'a': ['storage', 'n2'], 'b': ['station', 'n3'], 'p': ['parking', 'n0'],
               'q': ['parking', 'n5']}})


def mute_leader(seed, stall_s=0.0):
    """
    Return (new terms, least time left of any lease [s], whether all have a lease again).

    stall_s: for how long the next leader gets no CPU time, right after its election.
    """
    cluster = SimFleet(SITE, 2, seed)
    cluster.run(2.0 + 0.01 * (seed % 20))
    old = cluster.leader()
    term, others = cluster.replicas[old].raft.term, set(cluster.hosts) - {old}
    cluster.coordinator_network.cut_pairs([(old, other) for other in others])
    cluster.network.cut_pairs([(old, robot) for robot in cluster.robots])
    left_s, end_s = [], cluster.now_s + 2.0
    while cluster.now_s < end_s:
        cluster.step()
        left_s.append(min(robot.agent.clock.until_s - robot.clock.at(cluster.now_s)
                          for robot in cluster.robots.values()))
        for name in others:
            if stall_s and cluster.replicas[name].raft.role is Role.LEADER:
                cluster.freeze_replica(name, cluster.now_s + stall_s)
                stall_s = 0.0
    return cluster.replicas[min(others)].raft.term - term, min(left_s), left_s[-1] > 0.0


@pytest.mark.tier('commit')
def test_one_election_replaces_it_within_the_lease():
    for seed in range(5):
        terms, left_s, _ = mute_leader(seed)
        assert terms == 1 and left_s > 0.0


def test_a_successor_that_stalls_costs_a_second_election_and_the_lease_but_the_fleet_recovers():
    terms, left_s, has_recovered = mute_leader(1, stall_s=0.6)
    assert terms == 2 and left_s < 0.0 and has_recovered
