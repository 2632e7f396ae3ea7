# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
CPU time per simulated second of `swarm demo`, for several checkouts in turn.

Each run has no faults and is measured from outside, over all its processes, between two of its
progress lines. That leaves the start out, and works for every release.
"""

import re
import shlex
from statistics import median
import subprocess
from tempfile import TemporaryDirectory
from typing import Dict

from robot_swarm_orch.evaluation.benchmarks.catalog import DemoCpuOptions
from robot_swarm_orch.evaluation.benchmarks.harness import family_cpu_s
from robot_swarm_orch.evaluation.benchmarks.other_python import environments
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.documents import Document

WARM_UP_S = 8.0


def measure(variables: Dict[str, str], options: DemoCpuOptions) -> float:
    """Run one demo in an environment, and return its CPU seconds per simulated second."""
    with TemporaryDirectory() as out, subprocess.Popen(
            ['python3', '-m', 'robot_swarm_orch.cli', 'demo', '--no-open', '--faults', 'none',
             '--duration', str(options.duration_s), '--out', out, *shlex.split(options.arguments)],
            env=variables, cwd=out, stdout=subprocess.PIPE, text=True) as demo:
        samples = [(float(progress[1]), family_cpu_s(demo.pid)) for line in demo.stdout or ()
                   if (progress := re.match(r' *([0-9.]+)/', line))
                   and WARM_UP_S <= float(progress[1]) <= options.duration_s]
    if len(samples) < 2:
        raise BenchFailed('the demo showed too little progress: raise --duration')
    (first_s, first_cpu_s), (last_s, last_cpu_s) = samples[0], samples[-1]
    return (last_cpu_s - first_cpu_s) / (last_s - first_s)


def build_report(options: DemoCpuOptions) -> Document:
    """Return each run, the medians, and their ratios to that of the last checkout."""
    checkouts = environments(options.against)
    runs = list(zip(*([measure(variables, options) for variables in checkouts.values()]
                      for _ in range(options.rounds))))
    return {name: {'runs': list(found), 'median': median(found),
                   'ratio': median(found) / median(runs[-1])}
            for name, found in zip(checkouts, runs)}
