# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the row of a covering array, and reports which pairs of features the runs covered."""

from collections import Counter
from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.checkers.feature_use import PAIRS
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.combinations import (
    extras_of, FEATURES, features_of, generate_combination)
from robot_swarm_orch.sim.sites.ordinary_day import with_ordinary_day
from robot_swarm_orch.sim.sites.storage import has_storage, STORAGE
from robot_swarm_orch.sim.verification.generated_trial import run_generated, SeedOutcome
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.util.wording import counted


def run_combination(seed: int, relays: bool = False,
                    ordinary_day: Optional[float] = 0.0,
                    storage: Optional[bool] = False, shrink_runs: int = 0) -> SeedOutcome:
    """Generate and run the row of a seed; it fails if the product refuses it."""
    features = (*features_of(seed, relays), *extras_of(seed, relays),
                *[STORAGE] * has_storage(seed, storage))
    try:
        return run_generated(with_ordinary_day(generate_combination(seed, features), ordinary_day),
                             checks='features', shrink_runs=shrink_runs)
    except SwarmError as error:
        return SeedOutcome(SeedRecord(seed, 'refused', features, 0, 0, True, False, str(error),
                                      0.0, None, False, 0.0, 1.0, 0.0, 0.0, covered=[]),
                           str(error))


def refusal_of(features: Tuple[str, ...]) -> str:
    """Return the product's message if it does not let one robot use some features, else ''."""
    try:
        Run(load_scenario(generate_combination(1, features, keeps_out=False).scenario))
    except SwarmError as error:
        return str(error)
    return ''


def missed_pairs(records: Sequence[SeedRecord]) -> Dict[str, str]:
    """Return the pairs that were drawn and met in no passed seed, with the product's refusal."""
    met = {name for one in records if not one.failure for name in one.covered or ()}
    return {name: refusal_of(pair) for name, pair in PAIRS.items() if name not in met
            and any(set(pair) <= set(one.features) for one in records)}


def shortfall(missed: Dict[str, str]) -> str:
    """Return the end of a run's last line if pairs did not meet that the product allows."""
    names = [name for name, refusal in missed.items() if not refusal]
    return (f'; INCOMPLETE: {counted(len(names), "drawn pair")} did not meet, so run more seeds: '
            f'{", ".join(names)}') if names else ''


def coverage_table(records: Sequence[SeedRecord],
                   missed: Optional[Dict[str, str]] = None) -> List[str]:
    """Return in how many passed seeds each pair was covered; missed: as from `missed_pairs`."""
    seeds = Counter(name for one in records if not one.failure for name in one.covered or ())
    missed = missed_pairs(records) if missed is None else missed
    cells = {pair: 'R' if missed.get(name) else seeds[name] for name, pair in PAIRS.items()}
    return [
        'passed seeds in which one robot used both features (R: refused)',
        ' ' * 18 + ''.join(f'{number:4}' for number in range(1, len(FEATURES))),
        *(f'{row + 1:2} {name:15}' + ''.join(f'{cells[one, name]:>4}' for one in FEATURES[:row])
          for row, name in enumerate(FEATURES)),
        *(f'refused: {name}: {why}' if why else f'drawn, but not covered: {name}'
          for name, why in missed.items()),
        f'{len(seeds)} of {len(PAIRS)} pairs covered, each in at least '
        f'{counted(min(seeds.values(), default=0), "seed")}; '
        f'{sum(map(bool, missed.values()))} refused']
