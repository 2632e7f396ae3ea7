# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The options of `swarm obstacles`."""

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb


def add_obstacles(verbs: Subcommands) -> None:
    """Add `swarm obstacles`."""
    add_json(add_command(verbs, 'obstacles', FleetVerb('obstacle_verbs.list_obstacles', True),
                         more=' `swarm unblock A-B` clears the report of a lane.'))
