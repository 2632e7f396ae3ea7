# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The benchmark of VDA 5050 breaks its bounds where it must."""

from robot_swarm_orch.evaluation.benchmarks.catalog import VdaOptions
from robot_swarm_orch.evaluation.benchmarks.services.vda5050 import vda_report
from robot_swarm_orch.evaluation.benchmarks.text import report_lines
from robot_swarm_orch.util.metrics import Metrics


def figures(cpu_s=20.0, late_s=0.05, held_twice=0):
    """Return the report of a span of 100 s with these figures."""
    metrics = Metrics()
    metrics.set('wall_s', 100.0)
    metrics.set('cpu_s', cpu_s)
    for _ in range(99 * bool(late_s)):
        metrics.observe('order_update_s', 0.02)
    for _ in range(2 * bool(late_s)):
        metrics.observe('order_update_s', late_s)
    return vda_report(metrics, 7, held_twice, VdaOptions())


def test_each_bound_is_broken_by_what_it_is_about_and_by_nothing_else():
    assert figures()['cores'] == 0.2 and not figures()['broken']
    for broken, word in ((figures(cpu_s=60.0), 'process: 0.6'), (figures(late_s=0.3), '0.3'),
                         (figures(late_s=0.0), 'order updates: 0'),
                         (figures(held_twice=1), 'reserved twice: 1')):
        assert len(broken['broken']) == 1 and word in broken['broken'][0]
        assert report_lines(broken)[-1].startswith('BROKEN: ')
