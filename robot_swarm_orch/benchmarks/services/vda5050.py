# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Check the CPU use and update latency of the process that drives VDA 5050 vehicles."""

from dataclasses import dataclass
from typing import Dict, List

from robot_swarm_orch.util.metrics import Metrics


@dataclass(frozen=True)
class VdaOptions:
    """What is measured; what ends with `_max` are the bounds."""

    vehicles: int = 100
    span_s: float = 60.0
    seed: int = 1
    cores_max: float = 0.5
    update_s_max: float = 0.1  # from the leader's grant to the order update, 99 of 100


def vda_report(metrics: Metrics, done: int, held_twice: int,
               options: VdaOptions) -> Dict[str, object]:
    """Return the figures of a span; metrics: of the process, in that span alone."""
    counters, updates = metrics.counters, metrics.histogram('order_update_s')
    cores = counters.get('cpu_s', 0.0) / max(counters.get('wall_s', 0.0), 1e-3)
    late_s = updates.quantile(0.99)
    broken = []
    if cores > options.cores_max:
        broken.append(f'the process used {cores:.2f} cores, limit {options.cores_max:g}')
    if late_s is None:
        broken.append('no vehicle got an order')
    elif late_s > options.update_s_max:
        broken.append(f'p99 from grant to order update is {late_s:.3f} s, limit '
                      f'{options.update_s_max:g} s')
    if held_twice:
        broken.append(f'{held_twice} nodes were reserved twice')
    span_s, ticks = counters.get('wall_s', 0.0), metrics.histogram('decision_s').count
    return {'vehicles': options.vehicles, 'span_s': round(span_s, 1), 'cores': round(cores, 3),
            # Fewer than five of each vehicle say that the machine was too busy to measure on.
            'ticks_per_vehicle_s': round(ticks / max(span_s, 1e-3) / options.vehicles, 2),
            'processor_ms_per_tick': round(1e3 * cores * span_s / max(1, ticks), 3),
            'order_updates': updates.count,
            'order_update_p50_s': updates.quantile(0.5), 'order_update_p99_s': late_s,
            'orders_done': done, 'nodes_held_twice': held_twice, 'broken': broken}


def vda_lines(figures: Dict[str, object]) -> List[str]:
    """Return the report for people."""
    lines = [f'{name}: {value}' for name, value in figures.items() if name != 'broken']
    broken = figures['broken']
    assert isinstance(broken, list)
    return lines + [f'BROKEN: {text}' for text in broken]
