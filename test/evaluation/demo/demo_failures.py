# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which failures in the report of a demo count in a test; test_verdict.py covers the others."""

from typing import Any, List, Mapping, Tuple

from robot_swarm_orch.evaluation.demo.report import LATENESS, OF_SIMULATION_TIME

CPU_TIMES = OF_SIMULATION_TIME
"""Measurements that depend on the machine even on simulation time."""
ALL_TIMES = (*LATENESS, 'resume_s_max', 'safe_stop_s_max', 'robots_stopped_in_failover')


def failures_but(ignored: Tuple[str, ...], report: Mapping[str, Any]) -> List[str]:
    """Return the failures of a report, without those of some measurements."""
    return [failure for failure in report['failures'] if not failure.startswith(ignored)]
