# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One version of the site, with everything that requests need derived from it."""

import json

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
        self.map = StaticContent.of(json.dumps(tell_site(site), separators=(',', ':')).encode(),
                                    'application/json')
        self.wording = Wording(site)
