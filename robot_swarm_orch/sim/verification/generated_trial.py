# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the generated scenario of one seed, and compares the fleet with one of its robots."""

from dataclasses import dataclass, field
import gc
from time import process_time
from typing import Callable, Dict, NamedTuple, Optional

from robot_swarm_orch.sim.checkers.liveness_checks import LivenessChecker
from robot_swarm_orch.sim.scenarios import load_scenario, Result
from robot_swarm_orch.sim.scenarios.checkers.feature_use import FeatureUse
from robot_swarm_orch.sim.scenarios.checkers.progress import LeaderSteps
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.energy import with_energy_conflicts, with_ordinary_batteries
from robot_swarm_orch.sim.sites.generator import generate, Generated
from robot_swarm_orch.sim.sites.ordinary_day import FEATURE as DAY, with_ordinary_day
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.verification.shrinking import findings_of, shrink_failure
from robot_swarm_orch.sim.verification.storage_counts import StorageCounts
from robot_swarm_orch.util.documents import Document

SOLO_RATIO_MAX = 2.0
"""A fleet in which each robot has a place to rest may take so many times as long as one robot."""


@dataclass(frozen=True)
class SeedOutcome:
    """A record and, for a failure, its explanation and a scenario that replays it."""

    record: SeedRecord
    explanation: str = ''
    scenario_yaml: str = ''
    files: Dict[str, bytes] = field(default_factory=dict)  # that the scenario needs beside it


class _Failure(NamedTuple):
    finding: str
    explanation: str
    result: Result  # of a scenario that fails for this reason


class _Solo(NamedTuple):
    ratio: Optional[float] = None
    is_bound: bool = False
    failure: Optional[_Failure] = None


def run_seed(seed: int, family: str = '', full_solo: bool = False,
             ordinary_day: Optional[float] = 0.0, shrink_runs: int = 0,
             energy_conflicts: bool = False) -> SeedOutcome:
    """
    Generate and run the scenario of a seed.

    See `run_generated`, `with_ordinary_day` and `with_energy_conflicts` for the arguments.
    """
    generated = generate(seed, family)
    if energy_conflicts:
        generated = with_energy_conflicts(generated)
    return run_generated(with_ordinary_day(generated, ordinary_day), full_solo,
                         shrink_runs=shrink_runs)


def run_generated(generated: Generated, full_solo: bool = False, checks: str = 'liveness',
                  shrink_runs: int = 0, prepare: Callable[[Run], object] = lambda run: None,
                  is_compared: bool = True) -> SeedOutcome:
    """
    Run a scenario; full_solo: let the solo robot finish even once it has lost.

    prepare: gets the run before its first step. is_compared: False leaves out the solo robot.
    """
    started_s = process_time()
    run = Run(load_scenario({**generated.scenario, 'checks': checks}))
    prepare(run)
    checkers = run.fleet.judges
    storage = StorageCounts(run.fleet)
    result = _finish(run)
    failure, solo = _failure_of(result), _Solo()
    if is_compared and not (failure or generated.has_faults or DAY in generated.features):
        solo = _compare_with_solo(generated, result, full_solo)
        failure = solo.failure
    finding = failure.finding if failure else ''
    record = SeedRecord(
        generated.seed, generated.family, generated.features, len(result.robots),
        len(result.orders), generated.has_faults, generated.is_at_limit, finding, result.time_s,
        solo.ratio, solo.is_bound, round(checkers[LivenessChecker].longest_share, 3),
        round(min(robot.battery_min for robot in result.robots), 3),
        round(1e3 * checkers[LeaderSteps].longest_s, 1), round(process_time() - started_s, 2),
        covered=checkers[FeatureUse].covered() if checks == 'features' else None,
        storage=storage.result(), checkers=result.checkers)
    if failure is None:
        return SeedOutcome(record)
    shrunk = shrink_failure(failure.result, shrink_runs)
    return SeedOutcome(record, f'{failure.explanation}\n{shrunk.summary}', shrunk.yaml)


def _finish(run: Run) -> Result:
    gc.freeze()  # or collecting the simulator's own objects counts as a step of the leader
    try:
        return run.finish()
    finally:
        gc.unfreeze()


def _run(scenario: Document) -> Result:
    return _finish(Run(load_scenario({**scenario, 'checks': 'liveness'})))


def _failure_of(result: Result, prefix: str = '') -> Optional[_Failure]:
    if result.passed:
        return None
    return _Failure(prefix + findings_of(result)[0], prefix + result.summary(), result)


def _makespan_s(result: Result) -> float:
    return max(order.ended_s or result.time_s for order in result.orders)


def _compare_with_solo(generated: Generated, fleet: Result, is_full: bool) -> _Solo:
    """
    Compare a fleet with the same fleet whose orders are all pinned to one robot.

    Both have ordinary batteries: with small ones, the times would measure the queue at a charger.
    """
    ordinary = with_ordinary_batteries(generated)
    if ordinary is not generated:
        fleet = _run(ordinary.scenario)
        if not fleet.passed:
            return _Solo(failure=_failure_of(fleet, 'with ordinary batteries: '))
    scenario, fleet_s = ordinary.solo_scenario(), _makespan_s(fleet)
    if not is_full:
        scenario = {**scenario, 'duration_s': round(fleet_s + 1.0, 1)}
    solo = _run(scenario)
    if not solo.passed:
        if not is_full and not solo.violations and solo.time_s >= scenario['duration_s']:
            return _Solo(round(fleet_s / solo.time_s, 4), is_bound=True)
        return _Solo(failure=_failure_of(solo, 'one robot alone: '))
    solo_s, site = _makespan_s(solo), fleet.scenario.site
    ratio, limit_s = round(fleet_s / solo_s, 4), SOLO_RATIO_MAX * solo_s
    # Robots without a place to rest are in each other's way, whatever a planner does.
    if fleet_s <= limit_s or len(site.parking) + len(site.chargers) < len(fleet.robots):
        return _Solo(ratio)
    late = _run({**ordinary.scenario, 'expect': [{'state': 'done', 'by_s': limit_s}]})
    finding = f'the fleet took {fleet_s:.1f} s, one robot alone {solo_s:.1f} s'
    return _Solo(ratio, failure=None if late.passed else _Failure(finding, finding, late))
