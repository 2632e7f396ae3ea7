# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the random operator for one seed, and shrinks the recorded scenario if it fails."""

from collections import Counter
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from time import process_time
from typing import Collection, Dict, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.sim.checkers.liveness_checks import STALL
from robot_swarm_orch.sim.checkers.reservation_checks import ReservationChecker
from robot_swarm_orch.sim.scenarios import load_scenario, Result
from robot_swarm_orch.sim.scenarios.attention_check import HANDS_OFF_MAX_S
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.scenarios.stall_check import ENDING_MAX_S
from robot_swarm_orch.sim.sites.restores import RESTORE
from robot_swarm_orch.sim.sites.storage import has_storage, STORAGE
from robot_swarm_orch.sim.verification.generated_trial import SeedOutcome
from robot_swarm_orch.sim.verification.random_operator.behavior import PERIOD_S, RandomOperator
from robot_swarm_orch.sim.verification.random_operator.setups import draw_setup
from robot_swarm_orch.sim.verification.random_operator.surroundings import (
    SURROUNDINGS, surroundings_of, with_surroundings)
from robot_swarm_orch.sim.verification.random_operator.values import Values
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.verification.shrinking import shrink_failure
from robot_swarm_orch.sim.verification.storage_counts import StorageCounts
from robot_swarm_orch.util.documents import Document

_REJECTED = ' rejected'


class Recording(NamedTuple):
    """A run: the scenario that replays it, and what happened how often."""

    scenario: Document
    result: Result
    features: Tuple[str, ...]
    counts: Dict[str, int]
    storage: Optional[Dict[str, int]] = None


def record(seed: int, storage: bool = False, checks_stalls: bool = False,
           surroundings: Collection[str] = (), folder: Path = Path(),
           ordinary_day: Optional[float] = None) -> Recording:
    """
    Let the operator of a seed work until the time is up, then the fleet if `checks_stalls`.

    folder: gets the map of the walls, if those are among the surroundings.
    """
    setup = draw_setup(seed, storage, lambda drawn: with_surroundings(
        drawn, surroundings, folder, ordinary_day))
    work_s = setup['duration_s']
    if checks_stalls:
        setup.update(duration_s=work_s + ENDING_MAX_S + 2 * HANDS_OFF_MAX_S,
                     actors={'clean_up_from_s': work_s, 'checks_attention': True})
    run = Run(load_scenario(setup))
    fleet, client = run.fleet, run.director.client
    assert client is not None
    operator = RandomOperator(
        Values(Random(f'operator {seed}'), fleet, client.log.state, setup['site']), client,
        awaits_restore=RESTORE in surroundings)
    events: List[Document] = list(setup.get('events', ()))
    stored = StorageCounts(fleet)

    def operate() -> None:
        for event in operator.events() if round(fleet.now_s, 1) <= work_s else ():
            events.append(event)
            run.director.add_written(event)
    run.every(PERIOD_S, operate)
    result = run.finish()
    counts = Counter(f'order {status.state.name}' for status in fleet.statuses.values())
    for event in result.events:
        words = event.text.split()
        counts[' '.join(words[:2 if words[0] in ('send', 'ask') else 1]).rstrip(':')
               + _REJECTED * bool(event.rejection)] += 1
    counts['obstacles passed'] = sum(fleet.judges[ReservationChecker].passes.values())
    features = (*operator.features, *surroundings, *[STORAGE] * storage)
    return Recording({**setup, 'events': events}, result, features, dict(+counts), stored.result())


def run_operator_seed(seed: int, shrink_runs: int, storage: Optional[bool] = False,
                      relays: bool = False, ordinary_day: Optional[float] = None) -> SeedOutcome:
    """Run a seed; shrink_runs: the most runs to spend on shrinking its scenario if it fails."""
    started_s = process_time()
    with TemporaryDirectory(prefix='swarm-verify-') as name:
        folder = Path(name).resolve()
        scenario, result, features, counts, stored = record(
            seed, has_storage(seed, storage), True, surroundings_of(seed, relays, ordinary_day),
            folder, ordinary_day)
        failure = next(iter(result.violations), '')
        seed_record = SeedRecord(
            seed, result.scenario.site.name, features, len(result.robots), counts.get('submit', 0),
            True, False, failure, result.time_s, None, False, 0.0,
            round(min(robot.battery_min for robot in result.robots), 3), 0.0,
            round(process_time() - started_s, 2), requests=counts, storage=stored,
            checkers=result.checkers)
        if not failure:
            return SeedOutcome(seed_record)
        shrunk = shrink_failure(result, shrink_runs, scenario,
                                removes_settings=STALL not in failure)
        return SeedOutcome(seed_record, f'{failure}\n{shrunk.summary}',
                           shrunk.yaml.replace(f'{folder}/', ''),
                           {path.name: path.read_bytes() for path in folder.iterdir()})


def requests_table(records: Sequence[SeedRecord]) -> List[str]:
    """Return how often each request and fault took place, and the last states of the orders."""
    totals: Counter[str] = Counter()
    for one in records:
        totals.update(one.requests)
    names = sorted({name.removesuffix(_REJECTED) for name in totals},
                   key=lambda name: (name.startswith('order '), ' ' in name, name))
    return [f'{"":24}{"count":>8}{"rejected":>10}',
            *(f'{name:24}{totals[name] + totals[name + _REJECTED]:8}'
              f'{totals[name + _REJECTED] or "":>10}'.rstrip() for name in names),
            'seeds with: ' + ', '.join(f'{name} {sum(name in one.features for one in records)}'
                                       for name in (*SURROUNDINGS, STORAGE)),
            f'{sum(one.cpu_s for one in records) / len(records):.2f} CPU seconds per seed']
