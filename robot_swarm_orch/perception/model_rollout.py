# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Canary rollout of a model: a few robots test it, then all adopt it or it is rolled back.

A person signs a `Plan`: the model, the one before, and who tries it first. Robots pass the newest
plan on, and each that tries the model says once what came of it. Plan and words together are a
`Rollout`, from which every robot knows what to go by. Nobody is in charge: whoever has heard the
same does the same, whatever came first or twice (a state-based CRDT: of plans the higher number,
of one plan's words their union).
"""

from dataclasses import asdict, dataclass, field
from enum import Enum
import json
from types import MappingProxyType
from typing import Any, List, Mapping, Optional, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.domain.error_codes import cut
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import is_ros_name

MODEL_BYTES_MAX = 200_000_000
"""No robot takes a larger model."""

_WORDS_MAX = 200


@dataclass(frozen=True)
class Model:
    """A model's file: SHA-256, bytes, and where robots find it (a URL, or a path on them all)."""

    name: str
    digest: str
    size: int
    place: str

    def __post_init__(self) -> None:
        """Check what a robot relies on when it fetches the file."""
        check(len(self.digest) == 64 and set(self.digest) <= set('0123456789abcdef'),
              f'{self.digest[:80]!r} is not a SHA-256 digest')
        check(0 < self.size <= MODEL_BYTES_MAX,
              f"{self.name} has {self.size} bytes: a robot's model must have 1 to "
              f'{MODEL_BYTES_MAX}')
        check(self.place.startswith(('/', 'http://', 'https://')),
              f'{self.place[:200]!r} is neither an absolute path nor a URL')


@dataclass(frozen=True)
class Plan:
    """
    What a person wants of a site's robots; of two plans the one with the higher `number` counts.

    model, before: None is the model with which each robot was started. first: robots that try it;
    none: all take it at once. images: so many each of them looks at. Of these more may be late by
    the share `may_be_late` than the old model has, and the two may differ on `may_differ`.
    """

    number: int
    site: str
    model: Optional[Model]
    before: Optional[Model]
    first: Tuple[str, ...] = ()
    images: int = 500
    may_differ: float = 0.1
    may_be_late: float = 0.02

    def __post_init__(self) -> None:
        """Check it."""
        object.__setattr__(self, 'first', tuple(self.first))
        check(0 < self.number < 1 << 62, f'{self.number} is not a valid plan number')
        check(all(map(is_ros_name, self.first)), f'{self.first} are not all valid robot ids')
        check(10 <= self.images <= 1_000_000, f'{self.images} images: the trial needs 10 to '
              '1,000,000')
        check(0.0 <= self.may_differ <= 1.0 and 0.0 <= self.may_be_late <= 1.0,
              'fractions must be between 0 and 1')


def to_text(plan: Plan) -> str:
    """Return a plan as the text that is signed."""
    return json.dumps(asdict(plan), sort_keys=True)


def read_plan(text: str) -> Plan:
    """Return the plan in a text; ConfigError if there is none."""
    with explained('invalid model rollout plan', AttributeError, KeyError, TypeError, ValueError):
        fields = json.loads(text)
        for name in ('model', 'before'):
            fields[name] = None if fields[name] is None else Model(**fields[name])
        return Plan(**fields)


class Stage(Enum):
    """How far a roll-out is."""

    TRIED = 'tried'
    EVERYWHERE = 'everywhere'
    UNDONE = 'undone'


@dataclass(frozen=True)
class Rollout:
    """A plan, and what those said who tried its model: '' if it is good, else why it is not."""

    plan: Plan
    said: Mapping[str, str] = field(default_factory=lambda: MappingProxyType({}))

    @property
    def stage(self) -> Stage:
        """Return how far it is: never back, but by a new plan."""
        words = [self.said.get(robot) for robot in self.plan.first]
        if any(words):
            return Stage.UNDONE
        return Stage.TRIED if None in words else Stage.EVERYWHERE

    @property
    def good(self) -> Optional[Model]:
        """Return the last good model."""
        return self.plan.model if self.stage is Stage.EVERYWHERE else self.plan.before

    def tries(self, robot: str) -> bool:
        """Return whether a robot is to try the model, and to say what comes of it."""
        return (self.stage is Stage.TRIED and robot in self.plan.first
                and robot not in self.said)

    def model_for(self, robot: str) -> Optional[Model]:
        """Return what a robot goes by."""
        is_tried = self.stage is Stage.TRIED and robot in self.plan.first
        return self.plan.model if is_tried else self.good

    def with_word(self, robot: str, why_not: str) -> 'Rollout':
        """Return it with what one of the first says; '' if the model is good."""
        return self.joined(Rollout(self.plan, {robot: cut(why_not, _WORDS_MAX)}))

    def joined(self, other: 'Rollout') -> 'Rollout':
        """Return what is known by whoever knows both."""
        if other.plan.number != self.plan.number:
            return max(self, other, key=lambda one: one.plan.number)
        return Rollout(self.plan, {
            robot: max(self.said.get(robot, ''), other.said.get(robot, ''))
            for robot in self.plan.first if robot in self.said or robot in other.said})


def next_plan(known: Optional[Rollout], now_ms: int, site: str, model: Model,
              **terms: Any) -> Plan:
    """Return the plan for a new model; ConfigError while another one is being tried."""
    if known is not None and known.stage is Stage.TRIED:
        raise ConfigError(
            f'{name_of(known.plan.model)} is still being tested by {", ".join(_silent(known))}: '
            'wait for the trial to finish, or end it with `swarm model rollback`')
    return Plan(_number(known, now_ms), site, model, None if known is None else known.good,
                **terms)


def way_back(known: Optional[Rollout], now_ms: int) -> Plan:
    """Return the plan by which all robots go back to the model before; ConfigError if none."""
    if known is None or known.stage is Stage.UNDONE or known.plan.model == known.plan.before:
        raise ConfigError('the robots already use the last good model')
    plan = known.plan
    return Plan(_number(known, now_ms), plan.site, plan.before, plan.before)


def _number(known: Optional[Rollout], now_ms: int) -> int:
    """Return the number of a new plan: the time, or more if a clock was ahead."""
    return max(now_ms, 1 if known is None else known.plan.number + 1)


def _silent(known: Rollout) -> List[str]:
    return [robot for robot in known.plan.first if robot not in known.said]


def name_of(model: Optional[Model]) -> str:
    """Return what people call a model."""
    return (f'{model.name} ({model.digest[:8]})' if model
            else 'their startup model')


def in_words(known: Rollout) -> str:
    """Return how far a roll-out is, for people."""
    plan, name, before = known.plan, name_of(known.plan.model), name_of(known.plan.before)
    if known.stage is Stage.UNDONE:
        why = '; '.join(f'{robot}: {word}' for robot, word in known.said.items() if word)
        return f'{name} was rolled back, robots use {before}: {why}'
    if known.stage is Stage.EVERYWHERE:
        return f'all robots use {name}'
    return (f'{name} is being tested by {", ".join(plan.first)}, the others use {before}; not '
            f'finished: {", ".join(_silent(known))}')
