# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One version of the site, with everything that requests need derived from it."""

import json
from zlib import crc32

from robot_swarm_orch.gateway.audit.wording import Wording
from robot_swarm_orch.gateway.site_map import tell_site
from robot_swarm_orch.gateway.static_content import StaticContent
from robot_swarm_orch.site import Site


class ServedSite:
    """Slow to build for a large site, so a running gateway builds it in a background thread."""

    def __init__(self, site: Site):
        """Derive the node index, the answer of GET /site, and the names for audit records."""
        self.site = site
        self.nodes = {site.node_names[node]: node for node in site.points}
        # Unlike the hash, it also changes with areas and other rules.
        self.revision = f'{crc32(site.source, site.hash & 0xffffffff):08x}'
        self.map = StaticContent.of(json.dumps({**tell_site(site), 'revision': self.revision},
                                               separators=(',', ':')).encode(), 'application/json')
        self.wording = Wording(site)
