# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Points commands at the fleet that is installed on this machine."""

import os
from typing import Sequence

from robot_swarm_orch.cli.commands import commands_in
from robot_swarm_orch.util.installation import find_installation

# These start or disturb fleets of their own, and must not meet the real one unasked.
_SEPARATE = (*commands_in('simulate'), 'shards', 'gateway')


def command_in(arguments: Sequence[str]) -> str:
    """Return the first word of a command line that is not an option."""
    return next((word for word in arguments if not word.startswith('-')), '')


def use_installation(command: str) -> None:
    """Add the installation's site, key, domain and discovery to the environment."""
    installation = None if command in _SEPARATE else find_installation()
    if installation:
        os.environ.update(installation.command_variables(os.environ))
