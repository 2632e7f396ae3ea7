# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A payload device accepts the action ids of docking maneuvers."""

import pytest
from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIX


def test_the_longest_id_of_a_maneuver_passes_the_check_of_messages():
    checks = pytest.importorskip('robot_swarm_orch.nodes.messages.wire_checks',
                                 reason='ROS is not installed')
    assert checks.is_id(f'{ACTION_PREFIX}{2 ** 63 - 1:x}-{10 ** 9}')
