# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm bench site` says, on a small hall."""

from functools import partial

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import SiteBenchOptions
from robot_swarm_orch.evaluation.benchmarks.driving import site_change
from robot_swarm_orch.evaluation.benchmarks.driving.site_change import build_report
from robot_swarm_orch.evaluation.benchmarks.harness import side_by_side
from robot_swarm_orch.sim.engine.options import COARSEST_STEP_S, FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run

pytestmark = pytest.mark.tier('commit')


def test_jobs_in_other_processes_return_their_results_in_order():
    assert side_by_side(pow, [(2, 3), (3, 2)]) == [8, 9]


@pytest.mark.tier('rotation')
def test_it_counts_orders_on_the_changed_site_beside_a_fleet_that_began_with_it(
        tmp_path, monkeypatch):
    """One coordinator is enough here: test_site_changes.py changes a site under three."""
    monkeypatch.setattr(site_change, 'measured_run', partial(measured_run, options=FleetOptions(
        coordinator=CoordinatorConfig(voters=('c1',)), step_s=COARSEST_STEP_S)))
    monkeypatch.setattr(site_change, 'side_by_side', lambda run, jobs: [run(*job) for job in jobs])
    hall = tmp_path / 'hall.yaml'
    hall.write_text('warehouse: {columns: 8, blocks: 1, block_cells: 6}\n')
    # Four robots need no warm-up beyond the minute in which their motion is measured.
    report = build_report(SiteBenchOptions(str(hall), robots=4, settle_s=65.0, count_s=90.0))
    changed, peer = report['changed'], report['began_with_it']
    assert all(changed['edits']) and 0.0 < changed['took_s'] < 600.0 and not report['broken']
    assert changed['orders_per_hour'] > 0.0 and peer['orders_per_hour'] > 0.0
