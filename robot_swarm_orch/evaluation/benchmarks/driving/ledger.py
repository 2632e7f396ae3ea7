# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ledger of `swarm bench contacts`: what was driven, a JSON line for each seed.

Lines are only ever added, so runs of days and of several versions stand in one file. The same seed
of the same commit, map and number of robots counts once, the longest run of it: to drive it again
shows nothing new.
"""

from dataclasses import dataclass, fields
import json
from math import isfinite
import os
from pathlib import Path
from typing import Dict, List, Sequence, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.documents import Document


@dataclass(frozen=True)
class Entry:
    """One seed, as a line of the ledger holds it; a line may hold more."""

    commit: str
    map: str
    robots: int
    seed: int
    coordinators: int
    robot_seconds: float
    driven_m: float
    contacts: int
    violations: int  # broken rules, contacts among them; a line names at most twenty

    @property
    def key(self) -> Tuple[str, str, int, int]:
        """Return what makes two lines the same work."""
        return self.commit, self.map, self.robots, self.seed


def add_line(path, values: dict) -> None:
    """Add a line, which outlives a power cut once this returns."""
    with open(path, 'a', encoding='utf-8') as file:
        file.write(json.dumps(values) + '\n')
        file.flush()
        os.fsync(file.fileno())


def read_ledger(path) -> List[Entry]:
    """Return what counts of a ledger, [] if there is no file; ConfigError names a bad line."""
    path, kept = Path(path), {}
    try:
        lines = path.read_text(encoding='utf-8').splitlines()
    except FileNotFoundError:
        return []
    except (OSError, UnicodeDecodeError) as error:
        raise ConfigError(f'{path}: cannot read the ledger: {error}') from error
    for number, line in enumerate(lines, 1):
        try:
            entry = _entry(json.loads(line))
        except (ValueError, KeyError, TypeError) as error:
            raise ConfigError(
                f'{path}:{number}: not a ledger line of swarm bench contacts '
                f'({type(error).__name__}: {error}). If a killed run left a partial last line, '
                'delete it; otherwise use another file') from error
        other = kept.get(entry.key)
        if other is None or other.robot_seconds < entry.robot_seconds:
            kept[entry.key] = entry
    return list(kept.values())


def _entry(values):
    """Return a line's values, checked; raises ValueError, KeyError or TypeError."""
    entry = Entry(*(values[item.name] for item in fields(Entry)[:-1]),
                  len(values['violations']))
    if not isinstance(entry.commit, str) or not isinstance(entry.map, str):
        raise ValueError('commit and map must be text')
    whole = (entry.robots, entry.seed, entry.coordinators, entry.contacts)
    if not all(type(number) is int for number in whole) or min(
            entry.robots, entry.coordinators) < 1 or entry.contacts < 0:
        raise ValueError('robots, seed, coordinators and contacts must be whole numbers, robots '
                         'and coordinators at least 1')
    for number in (entry.robot_seconds, entry.driven_m):
        if not isinstance(number, (int, float)) or not isfinite(number) or number < 0.0:
            raise ValueError('robot_seconds and driven_m must be numbers of at least 0')
    return entry


def next_seed(entries, commit: str, of_map: str, robots: int) -> int:
    """Return the seed after the last one driven by this commit on this map; 1 if there is none."""
    return max((entry.seed for entry in entries
                if entry.key[:3] == (commit, of_map, robots)), default=0) + 1


def totals(entries: Sequence[Entry]) -> Document:
    """Return the sums of a ledger by commit, and over all if there are several."""
    groups: Dict[str, List[Entry]] = {}
    for entry in entries:
        groups.setdefault(entry.commit or 'unknown', []).append(entry)
    if len(groups) > 1:
        groups['all'] = list(entries)
    return {name: {
        'seeds': len(some), **{key: sum(getattr(one, key) for one in some) for key in (
            'robot_seconds', 'driven_m', 'contacts', 'violations')},
        'of_them_replicated': sum(one.robot_seconds for one in some if one.coordinators > 1)}
        for name, some in groups.items()}
