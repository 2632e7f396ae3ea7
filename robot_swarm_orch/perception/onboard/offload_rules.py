# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Named rules for when a robot offloads inference; the first match applies.

    rules:
      people: {classes: [person], below: 0.9, within_m: 3.0}
      unsure: {below: 0.7, every_s: 0.5}
"""

from dataclasses import dataclass, fields
from math import inf
from pathlib import Path
from typing import List, Sequence, Tuple

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.detector import Thing
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.yaml_files import read_yaml

_ANYWHERE_M = 1e3


@dataclass(frozen=True)
class Rule:
    """One reason to ask."""

    name: str
    below: float = param(
        0.7, 'offload if the highest confidence among the detections is below this', 0.01, 1.0)
    classes: Tuple[str, ...] = param((), 'consider only detections of these classes; empty: all')
    within_m: float = param(
        _ANYWHERE_M, 'consider only detections within this distance [m]', 0.0, _ANYWHERE_M)
    every_s: float = param(0.0, 'minimum interval between requests [s]', 0.0, 3600.0)
    deadline_s: float = param(0.03, 'deadline after which a result is discarded [s]', 0.001, 5.0)

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)

    def picks(self, things: Sequence[Thing]) -> List[Thing]:
        """Return the things to ask about, none if the rule does not fit."""
        within_m = self.within_m if self.within_m < _ANYWHERE_M else inf
        mine = [thing for thing in things if (not self.classes or thing.label in self.classes)
                and thing.ahead_m <= within_m]
        return mine if max((thing.sure for thing in mine), default=inf) < self.below else []


USUAL = (Rule('unsure'),)
"""What holds without a file: the best confidence is below 0.7."""

_KEYS = tuple(item.name for item in fields(Rule) if item.name != 'name')


def read_rules(path: str) -> Tuple[Rule, ...]:
    """Return the rules of a file, the usual ones without; ConfigError names what is wrong."""
    if not path:
        return USUAL
    drawn = read_yaml(Path(path), 'offload rules', {'rules': {...: {'classes': str}}})
    rules = drawn.get('rules') if isinstance(drawn, dict) and set(drawn) == {'rules'} else None
    if not isinstance(rules, dict) or not rules:
        raise ConfigError(f'the offload rules {path}: the file must contain only `rules`, a '
                          'mapping of named rules')
    return tuple(_rule(f'the offload rules {path}: {name}', str(name), told)
                 for name, told in rules.items())


def _rule(where: str, name: str, told: Json) -> Rule:
    """Return one rule as the file has it."""
    told = {} if told is None else told
    check(isinstance(told, dict) and set(told) <= set(_KEYS),
          f'{where}: it is {told!r}; valid keys: {", ".join(_KEYS)}')
    for key, value in told.items():
        is_list = key == 'classes'
        is_right = isinstance(value, list if is_list else (int, float)) and value is not True
        check(is_right and value is not False, f'{where}: {key} is {value!r}, which is not a '
              f'{"list of names" if is_list else "number"}')
    values: Document = {key: tuple(value) if key == 'classes' else float(value)
                        for key, value in told.items()}
    with located(where):
        return Rule(name, **values)
