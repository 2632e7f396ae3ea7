# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs of one scenario with different allocators, side by side."""

from statistics import mean
from typing import List, Mapping

from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.model import Scenario
from robot_swarm_orch.sim.scenarios.result import Result
from robot_swarm_orch.util.wording import aligned

_HEADINGS = ['allocator', 'verdict', 'orders done', 'mean order [s]', 'longest [s]',
             'last done at [s]', 'driven [m]', 'plugin failures']


def with_allocator(scenario: Scenario, allocator: str) -> Scenario:
    """Return a scenario whose coordinators use another allocator."""
    document = scenario.to_dict()
    return load_scenario({**document, 'coordinator': {**(document.get('coordinator') or {}),
                                                      'allocator': allocator}})


def comparison(results: Mapping[str, Result]) -> str:
    """Return a table with a row for the result of each allocator."""
    rows = [_HEADINGS, *([name, *_figures(result)] for name, result in results.items())]
    return '\n'.join(aligned(rows, right=range(1, len(_HEADINGS))))


def _figures(result: Result) -> List[str]:
    done = [(order.submitted_s, order.ended_s) for order in result.orders
            if order.state == 'DONE' and order.ended_s is not None]
    took_s = [ended_s - submitted_s for submitted_s, ended_s in done]
    times = [f'{time_s:.1f}' for time_s in (
        mean(took_s), max(took_s), max(ended_s for _, ended_s in done))] if done else ['-'] * 3
    return ['PASS' if result.passed else 'FAIL', f'{len(done)} of {len(result.orders)}', *times,
            f'{result.driven_m:.0f}', str(len(result.plugin_failures))]
