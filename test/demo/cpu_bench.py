# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
CPU time per simulated second of `swarm demo`, for several checkouts in turn.

    python test/demo/cpu_bench.py . ../last-release --rounds 3 -- --robots 60

Each run has no faults and is measured from outside, over all its processes, between two of its
progress lines. That leaves the start out, and works for every release.
"""

import argparse
from pathlib import Path
import re
from statistics import median
import subprocess
import sys
import tempfile

import psutil

WARM_UP_S = 8.0


def cpu_s(process):
    """Return the CPU time of a process and all its descendants."""
    return sum(sum(one.cpu_times()[:2]) for one in (process, *process.children(recursive=True)))


def measure(checkout, duration_s, arguments):
    """Run one demo, and return its CPU seconds per simulated second."""
    samples = []
    with tempfile.TemporaryDirectory() as out, subprocess.Popen(
            ['./swarm', 'demo', '--no-open', '--faults', 'none', '--duration', str(duration_s),
             '--out', out, *arguments], cwd=checkout, stdout=subprocess.PIPE, text=True) as demo:
        for line in demo.stdout:
            progress = re.match(r' *([0-9.]+)/', line)
            if progress and WARM_UP_S <= float(progress[1]) <= duration_s:
                samples.append((float(progress[1]), cpu_s(psutil.Process(demo.pid))))
    if len(samples) < 2:
        sys.exit(f'the demo of {checkout} showed too little progress: raise --duration')
    (first_s, first_cpu_s), (last_s, last_cpu_s) = samples[0], samples[-1]
    return (last_cpu_s - first_cpu_s) / (last_s - first_s)


def main():
    """Print each run, then the medians and their ratios to that of the last checkout."""
    words = sys.argv[1:]
    split = words.index('--') if '--' in words else len(words)
    parser = argparse.ArgumentParser(description=__doc__.strip().splitlines()[0])
    parser.add_argument('checkouts', nargs='+', type=Path)
    parser.add_argument('--rounds', type=int, default=3)
    parser.add_argument('--duration', type=float, default=40.0)
    options = parser.parse_args(words[:split])
    results = {checkout: [] for checkout in options.checkouts}
    for number in range(1, options.rounds + 1):
        for checkout, found in results.items():
            found.append(measure(checkout, options.duration, words[split + 1:]))
            print(f'round {number}  {checkout}  {found[-1]:.3f}', flush=True)
    reference = median(results[options.checkouts[-1]])
    for checkout, found in results.items():
        print(f'median   {checkout}  {median(found):.3f}  ratio {median(found) / reference:.2f}')


if __name__ == '__main__':
    main()
