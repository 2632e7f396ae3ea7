# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the careful operator does to a fleet; each is a routine of `simulated_operator.py`."""

from robot_swarm_orch.sim.injection.kinds import DrawnFault
from robot_swarm_orch.sim.injection.simulated_operator import Operator


def _routine(name: str, description: str, lasts: str = 'down_s') -> DrawnFault:
    return DrawnFault(name, description,
                      lambda injector, fault, rng: injector.part(Operator).begin(fault, rng),
                      lasts, is_mixed=False, needs_clients=True)


pause = _routine('pause', 'Pause a robot, an area or the fleet.', 'spell_s')
drain = _routine('drain', 'Drain one or several robots.', 'spell_s')
block = _routine('block', 'Block a node or a lane.', 'spell_s')
manual = _routine('manual', 'Take a robot over, drive it by hand, and hand it back.')
strand = _routine('strand', 'Pause a loaded robot, put its load elsewhere, and strand it.')
load_by_hand = _routine('load_by_hand', 'Put a load on an idle robot, and have it delivered.')
occupy = _routine('occupy', 'Put a pallet on a storage place.', 'spell_s')
clear = _routine('clear', 'Switch a robot off, clear it, see to its load, and enrol it again.')
