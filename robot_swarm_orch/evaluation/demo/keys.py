# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generate message authentication keys for a fleet on this machine."""

from dataclasses import replace
import os
from pathlib import Path

from robot_swarm_orch.network.security.key_authority import found
from robot_swarm_orch.network.security.key_files import KEYS
from robot_swarm_orch.operations.bringup import FleetPlan


def with_keys(plan: FleetPlan, folder: Path) -> FleetPlan:
    """
    Return the plan of a fleet whose members all have keys, made in a folder.

    This process, and commands that it starts, speak as the operator `demo` from now on.
    """
    authority = found(folder, plan.site_id)
    for role, names in {'coordinator': plan.coordinators, 'robot': plan.robots,
                        'device': ('sim', 'perception'), 'operator': ('gateway', 'demo')}.items():
        authority.issue(role, names)
    os.environ[KEYS] = str(folder / 'demo.key')
    return replace(plan, fleet_keys=str(folder))
