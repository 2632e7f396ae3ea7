# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How long an edge node without a camera takes to become active, and its memory then.

Each run is a new process on the default site, with the environment of either way to start it.
With --against, runs of another set-up checkout alternate with those of this one.
"""

import json
from pathlib import Path
import subprocess
import time
from typing import Dict, List

from robot_swarm_orch.evaluation.benchmarks.catalog import StartOptions
from robot_swarm_orch.evaluation.benchmarks.figures import medians
from robot_swarm_orch.evaluation.benchmarks.other_python import environments
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.util.documents import Document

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


def start(script: Path, variables: Dict[str, str]) -> List[float]:
    """Return wall time [s], CPU time [s] and peak memory [MiB] of one start."""
    began_s = time.monotonic()
    done = subprocess.run(['python', str(script), *ARGUMENTS], env=variables, text=True,
                          capture_output=True)
    if done.returncode:
        raise BenchFailed(f'the edge node did not start: {done.stderr[-1000:]}')
    active_s, *rest = json.loads(done.stdout.splitlines()[-1])
    return [active_s - began_s, *rest]


def build_report(options: StartOptions, folder: Path) -> Document:
    """Return medians by way and checkout; a first run, which writes bytecode, does not count."""
    checkouts, script, report = environments(options.against), folder / 'edge_node', {}
    script.write_text(START, encoding='utf-8')
    for variables in checkouts.values():
        variables.pop('NUMBA_DISABLE_JIT', None)
        variables.pop('PYTHONDONTWRITEBYTECODE', None)
    for way, more in WAYS.items():
        rounds = [[start(script, {**variables, **more}) for variables in checkouts.values()]
                  for _ in range(options.runs + 1)][1:]
        report[way] = {name: medians(runs, 'wall_s', 'cpu_s', 'memory_mib')
                       for name, runs in zip(checkouts, zip(*rounds))}
    return report
