# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The outcomes of `swarm verify --sites`: one JSON line per seed, and a summary by family."""

from collections import Counter
from dataclasses import asdict, dataclass, field
import json
from pathlib import Path
from textwrap import fill
from typing import Dict, Iterable, List, Optional, Sequence, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.sites.energy import FEATURES as ENERGY_FEATURES
from robot_swarm_orch.util.text_files import read_text


@dataclass(frozen=True)
class SeedRecord:
    """
    The outcome of one seed.

    failure: its first finding, '' if it passed. solo_ratio: the fleet's time over that with all
    orders pinned to one robot, None if not compared; only an upper bound if `solo_is_bound`, as
    that run was cut short. stall_share: see `LivenessChecker.longest_share`. counts: what happened
    in a run with breakdowns, which measures neither stall_share nor leader_step_ms; else empty.
    covered: the pairs of features that a run with combinations has used; else None.
    requests: what happened how often in a run of the random operator; else None.
    storage: what robots did in racks and deep lanes; None if the site has none.
    vehicles: what happened how often in a run with drawn vehicles; else None.
    checkers: the names of the invariant checkers that ran.
    """

    seed: int
    family: str
    features: Tuple[str, ...]
    robots: int
    orders: int
    has_faults: bool
    is_at_limit: bool
    failure: str
    time_s: float
    solo_ratio: Optional[float]
    solo_is_bound: bool
    stall_share: float
    battery_min: float
    leader_step_ms: float
    cpu_s: float
    counts: Dict[str, int] = field(default_factory=dict, hash=False)
    covered: Optional[List[str]] = field(default=None, hash=False)
    requests: Optional[Dict[str, int]] = field(default=None, hash=False)
    storage: Optional[Dict[str, int]] = field(default=None, hash=False)
    vehicles: Optional[Dict[str, int]] = field(default=None, hash=False)
    checkers: Tuple[str, ...] = ()


def read_records(path: Path) -> List[SeedRecord]:
    """Return the records in a results file; none if it does not exist."""
    records = []
    text = read_text(path, 'results file') if path.exists() else ''
    for number, line in enumerate(text.splitlines(), 1):
        try:
            if line.strip():
                records.append(_record(line))
        except (KeyError, TypeError, ValueError) as error:
            raise ConfigError(f'{path}, line {number} is not a result of `swarm verify --sites`: '
                              'delete the line, or name another file') from error
    return records


def _record(line: str) -> SeedRecord:
    values = json.loads(line)
    return SeedRecord(**{**values, 'features': tuple(values['features']),
                         'checkers': tuple(values.get('checkers', ()))})


def append_records(path: Path, records: Iterable[SeedRecord]) -> None:
    """Add records to a results file, which is created if need be."""
    text = ''.join(f'{json.dumps(asdict(record))}\n' for record in records)
    try:
        with path.open('a+b') as file:
            file.seek(max(0, file.tell() - 1))
            file.write((text if file.read() in (b'', b'\n') else f'\n{text}').encode())
    except OSError as error:
        raise ConfigError(f'cannot write the results file {path} ({error.strerror}): name '
                          'another file with --results') from error


def summary_table(records: Sequence[SeedRecord]) -> List[str]:
    """Return a line for each family and one for all."""
    families = sorted({record.family for record in records})
    return [f'{"family":14}{"seeds":>6}{"faults":>7}{"failed":>7}{"robots":>8}{"longest run":>13}'
            f'{"min battery":>13}{"fleet/solo":>12}{"leader step":>13}',
            *(_row(name, [one for one in records if one.family == name]) for name in families),
            _row('all', records)]


def figure_lines(records: Sequence[SeedRecord]) -> List[str]:
    """Return how many fleets were slower than one robot, and how many competed for energy."""
    ratios = [one.solo_ratio for one in records if one.solo_ratio is not None]
    slower = [ratio for ratio in ratios if ratio > 1.0]
    lines = []
    if ratios:
        lines.append(f'slower than one robot alone: {len(slower)} of {len(ratios)} fleets'
                     + (f', by up to {max(slower) - 1.0:.0%}' if slower else ''))
    for name, text in ENERGY_FEATURES.items():
        if count := sum(name in one.features for one in records):
            lines.append(f'with {text}: {count} of {len(records)} seeds')
    return lines


def checkers_text(names_by_seed: Iterable[Sequence[str]]) -> str:
    """Return in how many seeds each invariant checker ran."""
    seeds = Counter(name for names in names_by_seed for name in names)
    counts = ', '.join(f'{name}={count}' for name, count in sorted(seeds.items()))
    return fill(f'seeds in which each checker ran: {counts or "none"}', 99,
                subsequent_indent='  ').replace('=', ' ')


def counts_table(records: Sequence[SeedRecord]) -> List[str]:
    """Return the totals of runs with breakdowns."""
    totals: Counter[str] = Counter()
    for record in records:
        totals.update(record.counts)
    return [*(f'{count:7} {name}' for name, count in sorted(totals.items())),
            f'{sum(one.time_s for one in records) / len(records):7.0f} virtual seconds per seed',
            f'{sum(one.cpu_s for one in records) / len(records):7.2f} CPU seconds per seed']


def _row(name: str, records: Sequence[SeedRecord]) -> str:
    robots = f'{min(one.robots for one in records)}-{max(one.robots for one in records)}'
    ratios = [(one.solo_ratio, one.solo_is_bound) for one in records if one.solo_ratio is not None]
    ratio = f'{"< " * max(ratios)[1]}{max(ratios)[0]:.2f}' if ratios else '-'
    return (f'{name:14}{len(records):6}{sum(one.has_faults for one in records):7}'
            f'{sum(bool(one.failure) for one in records):7}{robots:>8}'
            f'{max(one.time_s for one in records):11.0f} s'
            f'{100.0 * min(one.battery_min for one in records):11.0f} %{ratio:>12}'
            f'{max(one.leader_step_ms for one in records):10.1f} ms')
