# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The shape of what is left of a site while some lanes are closed."""

import numpy as np
import pytest
from robot_swarm_orch.routing.open_lanes import OpenLanes


@pytest.mark.parametrize('two_way, one_way, corridor', [
    ([(3, 0), (0, 4), (4, 1)], [], [1, 4, 0, 3]),
    ([(0, 1)], [(2, 0), (1, 3)], [0, 1]),
    ([(1, 2)], [], [0]),
    ([(0, 1), (0, 2), (0, 3)], [], []),
    ([], [(0, 1), (1, 2), (2, 0)], []),
    ([(0, 3)], [(0, 1), (1, 2), (2, 0)], [])])
def test_a_corridor_has_neither_a_junction_nor_a_loop(two_way, one_way, corridor):
    lanes = np.array([*two_way, *(lane[::-1] for lane in two_way), *one_way])
    assert OpenLanes(5, lanes).corridor(0) == corridor
