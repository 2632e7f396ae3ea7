# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets in virtual time whose site changes while they drive."""

from concurrent.futures import Future
import random

import pytest
from robot_swarm_orch.coordinator.state.site_versions import in_the_way
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.injection.site_edits import SiteEdits
from robot_swarm_orch.site import load_site, written_out
from robot_swarm_orch.types import SiteChange
from robot_swarm_orch.util.background_jobs import BackgroundJobs

DRAWING = written_out({'name': 'hall', 'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6}})

SITE = load_site(DRAWING)
AISLE = 'storage_03_'


def judged(cluster):
    """Return what the judges found, with the orders' ends included."""
    cluster.judges[OrderJudge].close(
        {name: cluster.client.orders[name].drop for name in cluster.client.done_s})
    return cluster.judges.violations()


def versions(cluster):
    """Return the version that each coordinator is at."""
    return {replica.state.versions.number for replica in cluster.replicas.values()}


def propose(cluster, text):
    """Hand a site file in, as an operator does; return the answer."""
    told = []
    leader = cluster.replicas[cluster.leader()]
    leader.operate(cluster.hosts[cluster.leader()].clock.at(cluster.now_s),
                   SiteChange(text, 'a test', 'tester'), 'change')
    published = cluster.judges.published

    def overhear(name, outputs):
        told.extend(answer for answer in outputs.answers if answer[0] == 'change')
        published(name, outputs)
    cluster.judges.published = overhear
    cluster.run(5.0, until=lambda: told)
    cluster.judges.published = published
    return told[0][1:]


def ordered(cluster):
    """Return the places that customers order loads to."""
    return {place for order in cluster.client.orders.values()
            for place in (order.pick, order.drop)}


@pytest.mark.tier('commit')
@pytest.mark.parametrize('seed', [2])
def test_a_fleet_goes_over_to_a_changed_site_while_it_works(seed):
    cluster = SimFleet(SITE, 10, seed)
    cluster.run(20.0)
    edits = SiteEdits(DRAWING, random.Random(seed), {
        place for place in (*SITE.storage, *SITE.stations) if not place.startswith(AISLE)})
    words = [edits.do(act) for act in (edits.add_place, edits.remove_aisle, edits.turn_street,
                                       edits.move_node, edits.move_node, edits.move_node)]
    assert all(words), words
    assert propose(cluster, edits.text) == (True, '')
    cluster.run(300.0, until=lambda: versions(cluster) == {1})
    assert versions(cluster) == {1}, words
    cluster.run(60.0)
    assert judged(cluster) == [] and not cluster.stuck(30.0)
    place = words[0].split()[0]
    assert all(place in robot.agent.site.places for robot in cluster.robots.values())


@pytest.mark.tier('commit')
def test_robots_that_are_too_large_for_a_changed_site_do_not_go_over():
    cluster = SimFleet(SITE, 2, 1)
    cluster.run(5.0)
    smaller = {**DRAWING, 'footprint_radius_m': 0.3}
    assert propose(cluster, SiteEdits(smaller, random.Random(1)).text) == (True, '')
    cluster.run(30.0)
    leader = cluster.replicas[cluster.leader()]
    assert versions(cluster) == {0} and in_the_way(leader.state) == [
        'r001 has not switched yet', 'r002 has not switched yet']


class SlowJob(Future):
    """A background job that does not end until somebody waits for it."""

    def __init__(self, make, waits):
        super().__init__()
        self._make, self._waits = make, waits

    def result(self, timeout=None):
        self._waits.append(self)
        return self._make()


def test_followers_do_not_wait_for_a_new_site_until_they_lead():
    cluster, waits = SimFleet(SITE, 1, 1, FleetOptions(orders=False)), []
    cluster.run(5.0, until=cluster.leader)
    cluster.run(1.0)
    first = cluster.leader()
    for name in cluster.replicas.keys() - {first}:
        cluster.replicas[name]._parts.workshop = BackgroundJobs(
            lambda make: SlowJob(make, waits), BackgroundJobs())
    edits = SiteEdits(DRAWING, random.Random(1))
    place = edits.do(edits.add_place).split()[0]
    assert propose(cluster, edits.text) == (True, '')
    cluster.run(30.0, until=lambda: versions(cluster) == {1})
    assert versions(cluster) == {1} and not waits
    cluster.kill_replica(first)
    cluster.run(2.0)
    assert len(waits) == 1 and place in cluster.replicas[cluster.leader()].site.places
