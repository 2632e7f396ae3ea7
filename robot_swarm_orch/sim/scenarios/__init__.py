# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Scenarios: a site, robots, orders and timed events, run in virtual time and checked.

    result = run_scenario(load_scenario('scenario.yaml'))
    print(result.summary())

Reading order: `model.py` (a scenario, frozen), `loading.py` (from a file to it, with the
`parse_*.py` modules), `fleet.py` (the simulated fleet and its client), `actions.py` (what events
do), `checking.py` (expectations), `checkers/catalog.py` (invariants), `running.py` (the loop),
`result.py` and `drawing.py`.
"""

from robot_swarm_orch.sim.scenarios.drawing import draw_result
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.model import Scenario
from robot_swarm_orch.sim.scenarios.result import (
    Check, EventResult, OrderResult, PalletResult, Result, RobotResult, Sample)
from robot_swarm_orch.sim.scenarios.running import run_scenario

__all__ = ['Check', 'draw_result', 'EventResult', 'load_scenario', 'OrderResult', 'PalletResult',
           'Result', 'RobotResult', 'run_scenario', 'Sample', 'Scenario']
