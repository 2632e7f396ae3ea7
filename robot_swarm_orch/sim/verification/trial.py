# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One seed of plain `swarm verify`: runs its scenario, and counts what happened.

While the faults last, only safety is required. Then the fleet has to recover
(`sim/actors/recovery_check.py`).
"""

from collections import Counter
from dataclasses import dataclass, field, fields
from typing import Any, Tuple

from robot_swarm_orch.sim.actors.recovery_limits import Bounds, bounds_of
from robot_swarm_orch.sim.checkers.word_checks import CommandJudge, RestJudge
from robot_swarm_orch.sim.engine.checkers.consensus import Elections
from robot_swarm_orch.sim.engine.checkers.statistics import DispatchCounts, RunDigest
from robot_swarm_orch.sim.injection.restore_faults import Restores
from robot_swarm_orch.sim.scenarios import load_scenario, Result
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.verification.features import features_in
from robot_swarm_orch.sim.verification.profiles import draw_schedule, FaultOptions, Schedule
from robot_swarm_orch.sim.verification.shrinking import findings_of, shrink_failure
from robot_swarm_orch.sim.verification.warehouse_scenarios import generate_warehouse
from robot_swarm_orch.types import OrderState


@dataclass(frozen=True)
class Trial:
    """What to run: a seed, a fleet and its faults."""

    seed: int
    robots: int = 10
    faults: FaultOptions = FaultOptions()
    ordinary_day: float = 0.0  # lasts as long as the faults
    shrink_runs: int = 0       # the most to spend on the scenario if it fails


def _shown(label: str) -> Any:
    """Return a counted field of an Outcome, which the summary shows under this label."""
    return field(default=0, metadata={'label': label})


@dataclass
class Outcome:
    """What came of a seed; `violations` is empty if it passed."""

    seed: int
    profile: str
    virtual_s: float = _shown('virtual time [s]')
    faults: int = _shown('faults')
    leader_changes: int = _shown('leader changes')
    orders_done: int = _shown('orders done')
    orders_failed: int = _shown('orders failed')
    orders_cancelled: int = _shown('orders cancelled')
    calls: int = _shown('client calls')
    stop_acts: int = _shown('emergency stops and releases')
    refused_stale: int = _shown('stale commands rejected')
    held_back: int = _shown('messages held back')
    leader_found_s: float = _shown('leader after last fault [s]')
    orders_ended_s: float = _shown('orders ended after last fault [s]')
    rest_s: float = _shown('motion after loss of quorum [s]')
    digest: str = ''
    bounds: Bounds = Bounds(0.0, 0.0, 0.0)
    violations: list = field(default_factory=list)
    log: list = field(default_factory=list)
    schedule: str = ''
    features: dict = field(default_factory=dict)  # see `feature_counts.py`
    plugin_faults: int = 0
    fault_counts: dict = field(default_factory=dict)  # by kind
    accepted: dict = field(default_factory=dict)      # operator commands, by name
    rejected: dict = field(default_factory=dict)
    scenario_features: Tuple[str, ...] = ()           # see `features.py`
    scenario_yaml: str = ''                           # replays a failure
    shrinking: str = ''                               # how much of the seed's scenario that has
    resent: int = 0                                   # orders sent again after a restore
    resent_executed: int = 0                          # ... begun, and not in the backup
    checkers: Tuple[str, ...] = ()                    # the names of those that ran


def start_trial(trial: Trial) -> Tuple[Run, Schedule]:
    """Return the run of a seed before its first step, and its faults."""
    schedule = draw_schedule(trial.seed, trial.faults)
    scenario = generate_warehouse(trial.seed, trial.robots, schedule, trial.faults,
                                  trial.ordinary_day)
    return Run(load_scenario(scenario)), schedule


def run_trial(trial: Trial) -> Outcome:
    """Run one seed and return what came of it."""
    run, schedule = start_trial(trial)
    result = run.finish()
    outcome = (_outcome if run.cast.clients else _outcome_of_restores)(run, result, schedule)
    if outcome.violations:
        outcome.scenario_yaml, outcome.shrinking = shrink_failure(result, trial.shrink_runs)
    return outcome


def _outcome(run: Run, result: Result, schedule: Schedule) -> Outcome:
    fleet, checkers, console = run.fleet, run.fleet.judges, run.injector.console
    clients, recovery = run.cast.clients, run.recovery
    assert clients is not None and recovery is not None
    for command, _, answer in clients.acts:
        if answer is not None:
            console.count(command, *answer)
    return Outcome(
        seed=result.seed, profile=schedule.profile, virtual_s=result.time_s,
        faults=run.injector.counts.total(),
        leader_changes=max(0, len(checkers[Elections].leaders) - 1),
        orders_done=len(clients.ended(OrderState.DONE)),
        orders_failed=len(clients.ended(OrderState.FAILED)),
        orders_cancelled=len(clients.ended(OrderState.CANCELLED)),
        calls=len(clients.history), stop_acts=run.cast.stops.count if run.cast.stops else 0,
        refused_stale=checkers[CommandJudge].refused_stale,
        held_back=fleet.network.held_back + fleet.coordinator_network.held_back,
        leader_found_s=recovery.leader_found_s, orders_ended_s=recovery.orders_ended_s,
        rest_s=checkers[RestJudge].longest_s, digest=checkers[RunDigest].digest,
        bounds=recovery.bounds, violations=findings_of(result),
        log=[f'{event.time_s:7.2f} s  {event.text}' for event in result.events],
        schedule=str(schedule), features=checkers[DispatchCounts].counts,
        plugin_faults=run.plugins.faults if run.plugins else 0,
        fault_counts=dict(run.injector.counts), accepted=dict(console.accepted),
        rejected=dict(console.rejected), scenario_features=features_in(result.scenario),
        checkers=result.checkers)


def _outcome_of_restores(run: Run, result: Result, schedule: Schedule) -> Outcome:
    injector, states = run.injector, Counter(order.state for order in result.orders)
    restores = injector.part(Restores)
    return Outcome(
        seed=result.seed, profile=schedule.profile, virtual_s=result.time_s,
        faults=injector.counts.total(), orders_done=states['DONE'], orders_failed=states['FAILED'],
        orders_cancelled=states['CANCELLED'], calls=len(result.orders) + restores.resent,
        bounds=bounds_of(run.fleet, len(result.orders), 0), violations=findings_of(result),
        log=[f'{event.time_s:7.2f} s  {event.text}' for event in result.events],
        schedule=str(schedule), fault_counts=dict(injector.counts),
        accepted=dict(injector.console.accepted), rejected=dict(injector.console.rejected),
        scenario_features=features_in(result.scenario), resent=restores.resent,
        resent_executed=restores.resent_executed, checkers=result.checkers)


def summary_fields() -> Tuple[str, ...]:
    """Return the counted fields of an Outcome, in the order in which a summary shows them."""
    return tuple(item.name for item in fields(Outcome) if item.metadata)
