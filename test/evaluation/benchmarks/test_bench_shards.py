# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench shards`: what its report says of measured times."""

import pytest
from robot_swarm_orch.evaluation.benchmarks.text import report_lines

pytest.importorskip('rclpy', reason='rclpy is not installed')
from robot_swarm_orch.evaluation.benchmarks.fleet import shards as shard_bench  # noqa: E402,I100
from robot_swarm_orch.evaluation.benchmarks.fleet.shards import ShardBenchOptions  # noqa: E402


def report(flooded_p99_s):
    """Return the report on 100 commits of each kind, all of 10 ms but for the slowest ones."""
    options = ShardBenchOptions(windows=2)
    calm, flooded = [0.01] * 98 + [0.05] * 2, [0.01] * 98 + [flooded_p99_s] * 2
    return shard_bench._report(options, {
        'calm': {'commit_s': calm, 'busy_per_s': [19.0, 21.0]},
        'flooded': {'commit_s': flooded, 'busy_per_s': [190.0, 210.0]}})


def test_the_bound_is_on_the_slowest_commits_and_is_judged():
    kept, broken = report(0.06), report(0.061)
    assert kept['kept'] and not broken['kept']
    assert kept['ratio'] == {'p50': 1.0, 'p99': pytest.approx(1.2)}
    assert (kept['calm']['busy_per_s'], kept['flooded']['busy_per_s']) == (20.0, 200.0)


def test_people_read_milliseconds_and_the_verdict():
    lines = report_lines(report(0.1))
    assert 'flooded, commit 10 ms 10 ms 100 ms 100 ms 100' in [
        ' '.join(one.split()) for one in lines]
    assert lines[-1].startswith('BROKEN') and lines[-1].endswith(': 2, limit 1.2')
