# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm bench site` says, on a small hall."""

from dataclasses import replace
import json

from robot_swarm_orch.benchmarks.driving import site_change
from robot_swarm_orch.cli import main


def test_it_counts_orders_on_the_changed_site_beside_a_fleet_that_began_with_it(
        capsys, tmp_path, monkeypatch):
    # Four robots need no warm-up beyond the minute in which their motion is measured.
    run_bench = site_change.run_bench
    monkeypatch.setattr(site_change, 'run_bench', lambda options, as_json: run_bench(
        replace(options, settle_s=65.0), as_json))
    hall = tmp_path / 'hall.yaml'
    hall.write_text('warehouse: {columns: 8, blocks: 1, block_cells: 6}\n')
    assert main(['bench', 'site', '--map', str(hall), '--robots', '4', '--duration', '90',
                 '--json']) == 0
    report = json.loads(capsys.readouterr().out)
    changed, peer = report['changed'], report['began_with_it']
    assert all(changed['edits']) and 0.0 < changed['took_s'] < 600.0
    assert changed['orders_per_hour'] > 0.0 and peer['orders_per_hour'] > 0.0
