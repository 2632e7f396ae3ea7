# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs one seed of `swarm verify --sites --breakdowns`, and describes what happened."""

from collections import Counter
from math import inf
from time import process_time
from typing import Dict, Iterator

from robot_swarm_orch.sim.scenarios import load_scenario, Result
from robot_swarm_orch.sim.scenarios.checkers.breakdowns import Breakdowns
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.breakdowns import generate_breakdowns
from robot_swarm_orch.sim.sites.generator import Generated
from robot_swarm_orch.sim.verification.generated_trial import SeedOutcome
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.verification.shrinking import shrink_failure
from robot_swarm_orch.site.node_names import node_name


def run_breakdown_seed(seed: int, family: str = '', shrink_runs: int = 0) -> SeedOutcome:
    """Generate and run the scenario of a seed."""
    return run_breakdowns(generate_breakdowns(seed, family), shrink_runs)


def run_breakdowns(generated: Generated, shrink_runs: int = 0) -> SeedOutcome:
    """Run a scenario until all is decided; the explanation describes the whole run."""
    started_s = process_time()
    run = Run(load_scenario({**generated.scenario, 'checks': 'breakdowns'}))
    result, checkers = run.finish(), run.fleet.judges[Breakdowns]
    failure = next(iter(result.violations), '')
    record = SeedRecord(
        generated.seed, generated.family, generated.features, len(result.robots),
        len(result.orders), True, generated.is_at_limit, failure, result.time_s, None, False, 0.0,
        round(min(robot.battery_min for robot in result.robots), 3), 0.0,
        round(process_time() - started_s, 2), _counts(result, checkers),
        checkers=result.checkers)
    explanation = '\n'.join(_describe(generated, result, checkers))
    if not failure:
        return SeedOutcome(record, explanation)
    shrunk = shrink_failure(result, shrink_runs)
    return SeedOutcome(record, f'{explanation}\n{shrunk.summary}', shrunk.yaml)


def _counts(result: Result, checkers: Breakdowns) -> Dict[str, int]:
    checker, floor = checkers.breakdown, checkers.floor
    died_s = min((event.at_s for event in result.scenario.script.events
                  if event.action == 'kill' and event.target in floor.robots), default=inf)
    return {'deaths': sum(robot.is_dead for robot in floor.robots.values()),
            'closures': len(floor.closed), 'charges': checker.charges,
            'empty batteries': sum(one.battery <= 0.0 and not one.is_dead
                                   for one in floor.robots.values()),
            'orders done': sum(order.state == 'DONE' for order in result.orders),
            'orders done after a death': sum(
                order.state == 'DONE' and order.history[-1][0] > died_s
                for order in result.orders),
            **Counter(f'orders not done, {one.value}' for one in checker.verdicts.values()),
            **Counter(f'live robots, charging {one.value}' for one in checker.charging.values())}


def _describe(generated: Generated, result: Result, checkers: Breakdowns) -> Iterator[str]:
    """Yield the site, the timeline, and the final state of robots and orders."""
    site, scenario, checker = result.scenario.site, generated.scenario, checkers.breakdown
    yield 'lanes: ' + ', '.join(
        f'{node_name(site, a)}{"-" if site.is_edge(b, a) else ">"}{node_name(site, b)}'
        for a in site.points for b in site.successors[a] if a < b or not site.is_edge(b, a))
    for area in site.areas:
        yield (f'area for {", ".join(area.only) or area.robots_max}: '
               + ', '.join(node_name(site, node) for node in sorted(area.nodes)))
    yield from (f'{key}: {scenario["site"][key]}'
                for key in ('devices', 'place_groups', 'assigned') if key in scenario['site'])
    yield from (f'{key}: {scenario[key]}' for key in ('robot', 'robots'))
    yield from map(str, scenario['orders'])
    yield from (f'{time_s:6.1f} s  {text}' for time_s, text in sorted((
        *checkers.timeline,
        *((one.time_s, f'{one.text} {one.rejection}') for one in result.events),
        *((time_s, f'{one.order_id} {state} {robot}')
          for one in result.orders for time_s, state, robot in one.history))))
    whys = {robot.name: robot.why for robot in result.robots}
    for name, robot in checkers.floor.robots.items():
        nodes = ', '.join(node_name(site, node) for node in sorted(robot.reserved))
        state = f', charging {checker.charging[name].value}' if name in checker.charging else ''
        yield f'{name} ({robot.battery:.0%}{state}) on {nodes}: {whys[name]}'
    yield from (order.why for order in result.orders if order.why)
