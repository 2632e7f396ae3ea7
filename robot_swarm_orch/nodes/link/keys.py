# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The keys of a process's link."""

import os
import time
from typing import Optional

from robot_swarm_orch.config import check
from robot_swarm_orch.link.datagram import LinkKeys
from robot_swarm_orch.nodes.process.signed_endpoints import Guard


def link_keys(guard: Optional[Guard], name: str, peer_role: str) -> LinkKeys:
    """Return the keys of the member `name`; ConfigError if the link would bypass DDS Security."""
    check(guard is not None or os.environ.get('ROS_SECURITY_ENABLE') != 'true',
          'DDS Security does not cover the link between robots and relays: set `fleet_keys` '
          '(docs/how_to/authentication.md)')
    return LinkKeys(None if guard is None else guard.files.ring, name, peer_role, time.time)
