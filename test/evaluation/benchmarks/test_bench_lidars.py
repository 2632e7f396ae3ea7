# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench lidars` times a robot that really drives by its sensor messages."""

from pathlib import Path

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.evaluation.benchmarks.catalog import LidarBenchOptions  # noqa: E402,I100
from robot_swarm_orch.evaluation.benchmarks.fleet.lidars import build_report  # noqa: E402

pytestmark = pytest.mark.tier('rotation')


def test_the_robot_drives_with_both_sets_of_sensors():
    site = Path(__file__).parents[3] / 'examples' / 'tutorial_site.yaml'
    report = build_report(LidarBenchOptions(str(site), 500, 2000, 10.0))
    for name in 'two_lidars', 'cloud':
        assert report[name]['driven_m'] > 0.5 and report[name]['tick_cpu_s']['count'] > 10
