# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The bound is never below the true CPU time, and leaves preemptions out."""

from random import Random

from robot_swarm_orch.util.cpu_bound import CpuBound, EXCESS_S


def test_the_bound_is_close_above_the_cpu_time_and_seldom_reads_the_clock():
    rng, spent_s, reads = Random(1), [0.0], []
    bound = CpuBound(lambda: reads.append(None) or spent_s[0])
    for _ in range(5000):
        cpu_s = 0.02 if rng.random() < 0.005 else rng.uniform(0.0, 1e-4)
        preempted_s = rng.choice((2e-4, 0.05)) if rng.random() < 0.02 else 0.0
        spent_s[0] += cpu_s
        assert cpu_s - 1e-12 <= bound.of(cpu_s + preempted_s) <= cpu_s + EXCESS_S
    assert len(reads) < 500
