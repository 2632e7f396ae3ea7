# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What small robots lose to large ones in one hall, beside a fleet of small ones alone.

Both fleets drive on the streets of the demo, in virtual time. That of the small ones alone has a
site file for robots of their size, so that nothing is left for larger ones.
"""

from typing import Any

from robot_swarm_orch.evaluation.benchmarks.catalog import SizesOptions
from robot_swarm_orch.evaluation.benchmarks.harness import require_no_violation, side_by_side
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.sim.shelves import SMALL_RADIUS_M
from robot_swarm_orch.site import load_site, read_site, written_out
from robot_swarm_orch.util.documents import Document

SMALL, LARGE = 80, 20
SETTLE_S, COUNT_S = 150.0, 600.0


def orders_of_small_ones(large: int, seed: int) -> int:
    """Return how many orders the small robots do beside so many large ones."""
    drawing = written_out(read_site(default_site_file()))
    names = [f'r{number:03d}' for number in range(1, SMALL + 1)]
    if large:
        drawing['robots'] = {'small': {'names': names, 'footprint_radius_m': SMALL_RADIUS_M}}
    else:
        drawing['footprint_radius_m'] = SMALL_RADIUS_M
    run = measured_run(load_site(drawing), SMALL + large, seed)
    run.advance(SETTLE_S + COUNT_S)
    fleet: Any = run.fleet
    require_no_violation(fleet)
    return sum(at_s > SETTLE_S and fleet.client.status[name].robot in names
               for name, at_s in fleet.client.done_s.items())


def build_report(options: SizesOptions) -> Document:
    """Return the orders of the small robots, by seed."""
    found = {f'seed {seed}': side_by_side(orders_of_small_ones, [(0, seed), (LARGE, seed)])
             for seed in options.seeds}
    return {name: {'alone': alone, 'beside_large_ones': mixed, 'ratio': mixed / alone}
            for name, (alone, mixed) in found.items()}
