# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How long an edge node without a camera takes to become active, and its memory then.

    python test/nodes/edge_start_bench.py [--against CHECKOUT] [--runs 9]

Each run is a new process on the default site, with the environment of either way to start it.
With --against, runs of another set-up checkout alternate with those of this one.
"""

import argparse
import json
from pathlib import Path
from statistics import median
import subprocess
import tempfile
import time

# As the installed executable, but it ends when the node has become active.
START = """
from robot_swarm_orch.nodes.edge_node import main
from robot_swarm_orch.nodes.edge_node import EdgeNode
import json, os, resource, sys, time
activate = EdgeNode.trigger_activate
def measure(node):
    activate(node)
    assert node.active
    print(json.dumps([time.monotonic(), time.process_time(),
                      resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024]), flush=True)
    os._exit(0)
EdgeNode.trigger_activate = measure
main()
"""
ARGUMENTS = ('--ros-args', '-r', '__ns:=/r001', '-p', 'pose_source:=pose')
WAYS = {'ros2 launch': {'NUMBA_DISABLE_JIT': '1'}, 'ros2 run': {}}


def environment(checkout):
    """Return the environment of a checkout's nodes; the first run writes their bytecode."""
    text = subprocess.check_output(['bash', '-c', 'eval "$(./swarm env)" && env -0'],
                                   cwd=checkout, text=True)
    found = dict(entry.split('=', 1) for entry in text.split('\0') if entry)
    found.pop('NUMBA_DISABLE_JIT', None)
    return {**found, 'PYTHONDONTWRITEBYTECODE': ''}


def start(script, variables):
    """Return wall time [s], CPU time [s] and peak memory [MiB] of one start."""
    began_s = time.monotonic()
    text = subprocess.check_output(['python', str(script), *ARGUMENTS], env=variables, text=True,
                                   stderr=subprocess.STDOUT)
    active_s, *rest = json.loads(text.splitlines()[-1])
    return active_s - began_s, *rest


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[1])
    parser.add_argument('--against', type=Path)
    parser.add_argument('--runs', type=int, default=9)
    options = parser.parse_args()
    checkouts = {checkout: environment(checkout) for checkout in filter(
        None, (Path(__file__).resolve().parents[2], options.against))}
    with tempfile.TemporaryDirectory() as folder:
        script = Path(folder, 'edge_node')
        script.write_text(START)
        for way, more in WAYS.items():
            rounds = [[start(script, {**variables, **more}) for variables in checkouts.values()]
                      for _ in range(options.runs + 1)][1:]
            medians = [[median(column) for column in zip(*runs)] for runs in zip(*rounds)]
            for checkout, (wall_s, cpu_s, memory) in zip(checkouts, medians):
                print(f'{way}, {checkout}: {wall_s:.2f} s, {cpu_s:.2f} s of CPU time, '
                      f'{memory:.0f} MiB')
            if options.against:
                print('ratios:', *(f'{one / other:.2f}' for one, other in zip(*medians)))


if __name__ == '__main__':
    main()
