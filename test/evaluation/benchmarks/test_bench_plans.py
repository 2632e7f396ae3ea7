# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench dispatch --plans`: workloads, the two plans, and what a run measures."""

import json
from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.evaluation.benchmarks.driving.plans import offline
from robot_swarm_orch.evaluation.benchmarks.driving.plans.drive import drive
from robot_swarm_orch.evaluation.benchmarks.driving.plans.insertion import by_insertion
from robot_swarm_orch.evaluation.benchmarks.driving.plans.layouts import LAYOUTS
from robot_swarm_orch.evaluation.benchmarks.driving.plans.workload import Workload
from robot_swarm_orch.evaluation.benchmarks.other_python import with_package_of

ROOT = Path(__file__).parents[3]
LINE = {'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [10, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
        'places': {'near': ['station', 'b'], 'far': ['station', 'c']}}
ONE_MOVE = {'site': LINE, 'robots': {'r1': {'at': 'a'}}, 'coordinators': 1, 'step_s': 0.1,
            'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'near', 'drop': 'far',
                        'at_s': 5, 'deadline': 6}]}


@pytest.mark.parametrize('layout', LAYOUTS)
@pytest.mark.parametrize('kind', ['wave', 'stream'])
def test_a_plan_has_every_order_of_its_seed_once(layout, kind):
    workload, again = (Workload(LAYOUTS[layout](2), 2, kind, 3) for _ in range(2))
    assert workload.orders == again.orders and len(workload.orders) >= 16
    assert sorted(sum(by_insertion(workload), [])) == workload.orders


def test_a_run_measures_from_the_arrival_and_counts_only_the_way_to_the_pick_as_empty():
    figures = drive(ONE_MOVE)
    assert figures['empty_m'] == pytest.approx(4.0, abs=0.3) and figures['late_orders'] == 1
    assert figures['mean_order_s'] == pytest.approx(figures['last_order_s'] - 5.0)
    assert 'o is DONE' in drive({**ONE_MOVE, 'duration_s': 8})['failure']


@pytest.mark.tier('rotation')
def test_another_checkout_drives_the_same_scenario():
    assert with_package_of(str(ROOT), drive, ONE_MOVE) == drive(ONE_MOVE)


@pytest.mark.tier('rotation')
def test_the_command_compares_the_fleet_with_insertion_on_a_site_file(tmp_path, capsys):
    site = tmp_path / 'line.yaml'
    site.write_text(json.dumps(LINE))
    assert main(['bench', 'dispatch', '--plans', str(site), '--robots', '1', '--kinds', 'wave',
                 '--seeds', '1', '--json']) == 0
    ratios = json.loads(capsys.readouterr().out)['this_version_divided_by']
    assert 0.5 < ratios['line, 1 robots, wave, insertion']['last_order'] < 2.0


@pytest.mark.tier('rotation')
@pytest.mark.skipif(not offline.is_installed(), reason='PyVRP is not installed')
def test_the_offline_plan_ends_a_wave_sooner_than_insertion():
    workload = Workload(LAYOUTS['two_way'](3), 3, 'wave', 1)
    known = by_insertion(workload)
    plan = offline.offline(workload, known)
    assert sorted(sum(plan, [])) == workload.orders
    assert offline.slowest_order_s(workload, plan) < offline.slowest_order_s(workload, known)
