# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Replays a run with a planted bug under every value of the scenario key `checks`."""

import re

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.parse_actors import CHECKS
from robot_swarm_orch.sim.scenarios.running import Run


def values_that_miss(scenario, finding, limit_s):
    """Return the values that a scenario accepts, and under which it lacks a finding in time."""
    missed = []
    for checks in ([], *CHECKS):
        try:
            run = Run(load_scenario({**scenario, 'checks': checks}))
        except ConfigError as error:  # this value cannot be combined with the scenario
            assert checks and '`checks' in str(error)
            continue
        # In full, so that an earlier finding of an added checker does not end the run.
        result = run.finish(full=True, until=lambda: run.fleet.now_s > limit_s)
        if not any(re.search(finding, text) for text in result.violations):
            missed.append(checks)
    return missed
