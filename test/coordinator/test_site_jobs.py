# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The result of a background job goes to the request that started it, or to nobody."""

import gc
import json
import weakref

from coordinator_rig import Group, ring_site
from robot_swarm_orch.edge.site_versions import SiteVersion, SiteVersions
from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.types import SiteChange


def without(site, place):
    drawing = json.loads(unpacked(site.source))
    del drawing['places'][place]
    return json.dumps(drawing)


def test_a_site_file_that_an_election_interrupted_does_not_replace_a_later_one():
    group = Group(robots=0, replicas=1)
    group.run(3.0)
    replica, request = group.replicas['c1'], SiteChange(without(group.site, 'shelf_0'))
    group.operate(request, 'first')
    replica.raft.step_down('an election')
    group.run(3.0)
    # A later request at the same address, as happens once the first one is freed.
    object.__setattr__(request, 'text', without(group.site, 'shelf_1'))
    group.operate(request, 'second')
    group.run(until=lambda: replica.state.versions.number)
    assert {'shelf_0', 'shelf_1'} & set(replica.site.places) == {'shelf_0'}


def test_a_robot_keeps_no_site_version_that_was_superseded_before_it_was_used():
    versions, built = SiteVersions(SiteVersion(ring_site(), None), None), []

    def build(announcement):
        result = {announcement.number}
        built.append(weakref.ref(result))
        return result
    versions.charts_of = build
    for number in (1, 2, 3):
        versions.hear(SiteWord(number=number, hash=number, now=None))
    gc.collect()
    assert [result() for result in built] == [None, None, {3}]
