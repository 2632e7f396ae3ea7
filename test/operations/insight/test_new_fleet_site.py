# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A new fleet first publishes its site without a hash, and again only a minute later."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import SITE  # noqa: E402,I100
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.client.fleet_site import known_site  # noqa: E402
from robot_swarm_orch.nodes.client.lookout import Lookout  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.site.versions import first_drawing, SiteWord  # noqa: E402

pytestmark = pytest.mark.dds


def test_a_site_without_a_hash_replaces_the_demo_site_for_naming_nodes(new_fleet):
    fleet, site = new_fleet(0), load_site(SITE)
    watcher = fleet.watcher
    lookout = Lookout(watcher.node, 'ring', known_site(''))
    assert lookout._follow_site().hash != site.hash
    watcher.endpoints.outlet(watcher.node, topics.SITE).send(
        watcher.wire.write_site(SiteWord(0, 0, first_drawing(site)), 'main', 'c1'))
    fleet.until(lambda: lookout._follow_site().hash == site.hash, 'the site is adopted')
    lookout.close()
