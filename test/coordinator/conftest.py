# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gives each fleet state of the tests in this folder a twin that is restored from a snapshot."""

import pytest
from robot_swarm_orch.coordinator.state.fleet_state import FleetState


@pytest.fixture(autouse=True)
def snapshot_twin(request, monkeypatch):
    """Check each entry against a restored twin, in all modules that build a state themselves."""
    from snapshot_twin import apply_with_twin
    builds_states = not {'Floor', 'FleetState'}.isdisjoint(vars(request.module))
    if builds_states and request.path.parent.name == 'coordinator':
        monkeypatch.setattr(FleetState, 'apply', apply_with_twin)
