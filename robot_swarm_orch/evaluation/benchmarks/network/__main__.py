# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the `Trial` on standard input in a new network namespace; the argument is its folder."""

import json
from pathlib import Path
import pickle
import sys

from robot_swarm_orch.evaluation.demo import namespaces

if __name__ == '__main__':
    namespaces.enter(sys.argv[1:], 'robot_swarm_orch.evaluation.benchmarks.network')
    from robot_swarm_orch.evaluation.benchmarks.network.scenarios import run_trial
    folder = Path(sys.argv[1])
    result = run_trial(pickle.loads(sys.stdin.buffer.read()), folder)
    (folder / 'result.json').write_text(json.dumps(result, indent=2), encoding='utf-8')
