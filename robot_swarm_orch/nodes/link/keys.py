# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The keys of a process's link."""

from importlib import import_module
import os
import time
from typing import Optional

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.link.datagram import LinkKeys
from robot_swarm_orch.nodes.process.signed_endpoints import Guard
from robot_swarm_orch.util.missing_packages import repair_pyopenssl


def link_keys(guard: Optional[Guard], name: str, peer_role: str) -> LinkKeys:
    """Return the keys of the member `name`; ConfigError if the link cannot be protected."""
    check(guard is not None or os.environ.get('ROS_SECURITY_ENABLE') != 'true',
          'DDS Security does not cover the link between robots and relays: set `fleet_keys` '
          '(docs/how_to/authentication.md)')
    if guard is not None:
        try:
            import_module('OpenSSL.SSL').Connection.DTLSv1_handle_timeout
        except (AttributeError, ImportError) as error:  # also beside a much newer `cryptography`
            raise ConfigError(f'with `fleet_keys` the link needs a working pyOpenSSL ({error}): '
                              f'{repair_pyopenssl()}') from error
    return LinkKeys(None if guard is None else guard.files.ring, name, peer_role, time.time)
