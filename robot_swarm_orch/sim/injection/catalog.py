# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The list of all faults. Its order decides which of them a seed draws."""

from robot_swarm_orch.sim.injection import (
    coordinator_faults, device_faults, membership_faults, network_faults, operations,
    process_faults, restore_faults, robot_faults, site_faults, timing_faults, vehicle_faults,
    vehicle_interruptions)
from robot_swarm_orch.sim.injection.kinds import DrawnFault, TargetedFault

_VALUES = [value for module in (
    coordinator_faults, network_faults, robot_faults, membership_faults, site_faults,
    timing_faults, operations, vehicle_faults, vehicle_interruptions, process_faults,
    device_faults, restore_faults)
    for value in vars(module).values()]

DRAWN = {value.name: value for value in _VALUES if isinstance(value, DrawnFault)}
TARGETED = {value.name: value for value in _VALUES if isinstance(value, TargetedFault)}
UNDOES = {kind.undone_by: kind for kind in TARGETED.values() if kind.undone_by}
"""The actions that end a fault. Faults that share one end each other."""
