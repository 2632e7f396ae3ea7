# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs one seed of `swarm verify --vehicles`, and counts what the vehicles were put through."""

from collections import Counter
from dataclasses import fields, replace
import re
from typing import Dict, List, Sequence

from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.liberties.strict_vehicle import StrictVehicle
from robot_swarm_orch.sim.injection.order_points import POINTS
from robot_swarm_orch.sim.injection.vehicle_interruptions import INTERRUPTIONS
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.verification.generated_trial import run_generated, SeedOutcome
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.verification.vehicle_scenarios import generate_vehicles

_INTERRUPTED = re.compile(r'(\w+): .* at the point (\w+)')
_LIBERTY, _LACK, _BREACH = 'liberty', 'lack', 'breach'


def run_vehicle_seed(seed: int, shrink_runs: int = 0) -> SeedOutcome:
    """Generate and run the scenario of a seed."""
    runs: List[Run] = []
    outcome = run_generated(generate_vehicles(seed), shrink_runs=shrink_runs, prepare=runs.append,
                            is_compared=False)
    return replace(outcome, record=replace(outcome.record, vehicles=_counts(runs[0])))


def _counts(run: Run) -> Dict[str, int]:
    counts = Counter(f'{found[1]} {found[2]}' for event in run.director.log
                     if (found := _INTERRUPTED.match(event.text)))
    for here in run.fleet.bought.values():
        assert isinstance(here.robot, StrictVehicle)
        liberties = here.robot.liberties
        counts.update(f'{_LIBERTY} {item.name}' for item in fields(liberties)
                      if item.name == 'version' or getattr(liberties, item.name) != item.default)
        counts.update(f'{_LACK} {name}' for name in liberties.lacks)
        counts.update({f'{_BREACH} {rule}': count for rule, count in here.robot.breaches.items()})
    return dict(counts)


def vehicles_table(records: Sequence[SeedRecord]) -> List[str]:
    """Return the interruptions by point, and what the vehicles were, lacked and rejected."""
    totals = sum((Counter(one.vehicles) for one in records), Counter[str]())

    def listed(group: str) -> str:
        return ', '.join(f'{name.split()[1]} {count}' for name, count in sorted(totals.items())
                         if name.split()[0] == group) or 'none'
    undrawn = [item.name for item in fields(Liberties) if not totals[f'{_LIBERTY} {item.name}']]
    return [f'{"point":14}' + ''.join(f'{kind:>19}' for kind in INTERRUPTIONS),
            *(f'{point:14}' + ''.join(f'{totals[f"{kind} {point}"]:19}' for kind in INTERRUPTIONS)
              for point in POINTS),
            f'vehicles: {totals[f"{_LIBERTY} version"]}; liberties that none of them had: '
            + (', '.join(undrawn) or 'none'),
            f'unfit vehicles, by what they lack: {listed(_LACK)}',
            f'messages that vehicles rejected, by rule: {listed(_BREACH)}']
