# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Check the CPU use and update latency of the process that drives VDA 5050 vehicles."""

from typing import Dict

from robot_swarm_orch.evaluation.benchmarks.catalog import VdaOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above, below
from robot_swarm_orch.util.metrics import Metrics

CORES_MAX = 0.5
UPDATE_S_MAX = 0.1  # from the leader's grant to the order update, 99 of 100


def vda_report(metrics: Metrics, done: int, held_twice: int,
               options: VdaOptions) -> Dict[str, object]:
    """Return the figures of a span; metrics: of the process, in that span alone."""
    counters, updates = metrics.counters, metrics.histogram('order_update_s')
    cores = counters.get('cpu_s', 0.0) / max(counters.get('wall_s', 0.0), 1e-3)
    late_s = updates.quantile(0.99)
    broken = [*above('cores of the process', cores, CORES_MAX),
              *below('order updates', updates.count, 1),
              *above('p99 from grant to order update', late_s or 0.0, UPDATE_S_MAX, ' s'),
              *above('nodes reserved twice', held_twice)]
    span_s, ticks = counters.get('wall_s', 0.0), metrics.histogram('decision_s').count
    return {'vehicles': options.vehicles, 'span_s': round(span_s, 1), 'cores': round(cores, 3),
            # Fewer than five of each vehicle say that the machine was too busy to measure on.
            'ticks_per_vehicle_s': round(ticks / max(span_s, 1e-3) / options.vehicles, 2),
            'processor_ms_per_tick': round(1e3 * cores * span_s / max(1, ticks), 3),
            'order_updates': updates.count,
            'order_update_p50_s': updates.quantile(0.5), 'order_update_p99_s': late_s,
            'orders_done': done, 'nodes_held_twice': held_twice, 'broken': broken}
