# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the generated scenario of one seed, and compares the fleet with one robot alone."""

from dataclasses import dataclass
import gc
from time import process_time, thread_time
from typing import List, NamedTuple, Optional, Tuple, Type

from robot_swarm_orch.sim.checkers.liveness_checks import (
    liveness_limits, LivenessChecker, longest_trip_s, STALL)
from robot_swarm_orch.sim.scenarios import load_scenario, Result
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.invariants import ScenarioCheckers
from robot_swarm_orch.sim.scenarios.result import FAILED
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.generator import generate, Generated
from robot_swarm_orch.sim.sites.ordinary_day import FEATURE as DAY, with_ordinary_day
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.verification.storage_counts import StorageCounts
from robot_swarm_orch.types import OrderState
from robot_swarm_orch.util.documents import Document

_FEED_STEPS = 50


@dataclass(frozen=True)
class SeedOutcome:
    """A record and, for a failure, its explanation and the text of a scenario that replays it."""

    record: SeedRecord
    explanation: str = ''
    scenario_yaml: str = ''


class _Failure(NamedTuple):
    finding: str
    explanation: str
    replay: Document  # a scenario that fails for the same reason


class _Solo(NamedTuple):
    ratio: Optional[float]
    is_bound: bool
    failure: Optional[_Failure]


class LivenessCheckers(ScenarioCheckers):
    """All checkers of a scenario whose faults end, with liveness and the leader's longest step."""

    def __init__(self, fleet: ScenarioFleet):
        """Derive the limits from the site and the fleet."""
        super().__init__(fleet)
        script, world = fleet.script, fleet.options.world
        speeds_mps = {robot.name: robot.config.speed_mps for robot in script.robots}
        limits = liveness_limits(
            len(speeds_mps), len(fleet.site.chargers), longest_trip_s(fleet.site, speeds_mps),
            world.pick_s + world.drop_s, 3600.0 * world.charge_hours)
        calm_s = max([event.until_s or event.at_s for event in script.events]
                     + [order.at_s for order in script.orders] + [world.day_ends_s])
        self.liveness = LivenessChecker(list(speeds_mps), limits, calm_s)
        self.storage = StorageCounts(fleet, self)
        fleet.decision_clock = thread_time
        self.leader_step_s = self._decided_s = 0.0

    def stepped(self) -> None:
        """Measure the leader's decisions of this step, and feed the liveness checker."""
        super().stepped()
        fleet, world = self.cluster, self.cluster.world
        decided_s = fleet.measured_s.get('decide_s', 0.0)
        self.leader_step_s = max(self.leader_step_s, decided_s - self._decided_s)
        self._decided_s = decided_s
        if fleet.steps % _FEED_STEPS == 0:
            states = {name: changes[-1][1] if changes else OrderState.UNKNOWN
                      for name, changes in fleet.history.items()}
            self.liveness.feed(fleet.now_s, states, list(zip(world.x.tolist(), world.y.tolist())),
                               world.battery.tolist())

    def covered(self) -> Optional[List[str]]:
        """Return the pairs of features that the run has used; None, as they are not followed."""
        return None


def run_seed(seed: int, family: str = '', full_solo: bool = False,
             ordinary_day: Optional[float] = 0.0) -> SeedOutcome:
    """Generate and run the scenario of a seed; see `run_generated` and `with_ordinary_day`."""
    return run_generated(with_ordinary_day(generate(seed, family), ordinary_day), full_solo)


def run_generated(generated: Generated, full_solo: bool = False,
                  checkers: Type[LivenessCheckers] = LivenessCheckers) -> SeedOutcome:
    """Run a scenario; full_solo: let the solo robot finish even once it has lost."""
    started_s = process_time()
    result, found = _run(generated.scenario, checkers)
    failure, solo = _failure_of(result), _Solo(None, False, None)
    if failure is None and not generated.has_faults and DAY not in generated.features:
        solo = _compare_with_solo(generated, _makespan_s(result), full_solo)
        failure = solo.failure
    record = SeedRecord(
        generated.seed, generated.family, generated.features, len(result.robots),
        len(result.orders), generated.has_faults, generated.is_at_limit,
        failure.finding if failure else '', result.time_s, solo.ratio, solo.is_bound,
        round(found.liveness.longest_share, 3),
        round(min(robot.battery_min for robot in result.robots), 3),
        round(1e3 * found.leader_step_s, 1), round(process_time() - started_s, 2),
        covered=found.covered(), storage=found.storage.result())
    if failure is None:
        return SeedOutcome(record)
    return SeedOutcome(record, failure.explanation, load_scenario(failure.replay).to_yaml())


def _run(scenario: Document,
         checkers: Type[LivenessCheckers] = LivenessCheckers) -> Tuple[Result, LivenessCheckers]:
    run = Run(load_scenario(scenario), checkers=checkers)
    gc.freeze()  # or collecting the simulator's own objects counts as a step of the leader
    try:
        return run.finish(), run.fleet.judges
    finally:
        gc.unfreeze()


def _failure_of(result: Result, prefix: str = '') -> Optional[_Failure]:
    if result.passed:
        return None
    unmet = [f'{check.time_s:.2f} s: expected that {check.text}, but {check.found}'
             for check in result.checks if check.outcome == FAILED]
    replay = result.scenario.to_dict()
    if any(STALL in text for text in result.violations):
        replay['duration_s'] = result.time_s  # `swarm simulate` has no liveness checker
    return _Failure(prefix + (*result.violations, *unmet)[0], prefix + result.summary(), replay)


def _makespan_s(result: Result) -> float:
    return max(order.ended_s or result.time_s for order in result.orders)


def _compare_with_solo(generated: Generated, fleet_s: float, is_full: bool) -> _Solo:
    scenario = generated.solo_scenario()
    if not is_full:
        scenario = {**scenario, 'duration_s': round(fleet_s + 1.0, 1)}
    result, _ = _run(scenario)
    if not result.passed:
        if not is_full and not result.violations and result.time_s >= scenario['duration_s']:
            return _Solo(round(fleet_s / result.time_s, 4), True, None)
        return _Solo(None, False, _failure_of(result, 'one robot alone: '))
    solo_s = _makespan_s(result)
    finding = f'the fleet took {fleet_s:.1f} s, one robot alone {solo_s:.1f} s'
    replay = {**generated.scenario, 'expect': [{'state': 'done', 'by_s': solo_s}]}
    return _Solo(round(fleet_s / solo_s, 4), False,
                 _Failure(finding, finding, replay) if fleet_s > solo_s else None)
