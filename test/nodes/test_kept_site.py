# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A coordinator that is started with a changed site file goes on with the log's own site."""

from random import Random

from coordinator_rig import ring_site, ROBOT
import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.errors import OtherSite
from robot_swarm_orch.nodes.coordinator.stored_site import StoredSite
from robot_swarm_orch.raft import MemoryStore

OLD, NEW = ring_site(12), ring_site(16)


@pytest.fixture
def make():
    """Return what starts the only coordinator on one disk, and lets it lead for a while."""
    store = MemoryStore()

    def made(site):
        replica = Replica(CoordinatorConfig(voters=('c1',)), site, ROBOT, store, Random(1))
        for step in range(100):
            replica.tick(0.01 * step)
            replica.poll(0.01 * step)
        return replica
    return made


def test_it_goes_on_with_the_site_that_is_kept_beside_the_log(tmp_path, make):
    kept = StoredSite(tmp_path)
    assert kept.opened(OLD, make).site is OLD and not kept.trouble
    assert kept.opened(NEW, make).site.hash == OLD.hash
    assert 'swarm site apply' in kept.trouble
    again = StoredSite(tmp_path)
    assert again.opened(OLD, make).site is OLD and not again.trouble


def test_without_the_old_site_it_says_what_to_do(tmp_path, make):
    make(OLD)
    with pytest.raises(OtherSite, match='the old site file, then `swarm site apply FILE`'):
        StoredSite(tmp_path).opened(NEW, make)
