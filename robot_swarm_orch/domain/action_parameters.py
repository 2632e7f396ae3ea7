# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parameters for a robot's payload device, and custom actions, in the steps of an order.

They travel from the order to the device as they are: the fleet knows no more of an action than its
name, which is one of the `tools` of the robots that can do it.
"""

from dataclasses import dataclass
import json
from math import isfinite
import re
from typing import Iterator, Mapping, Optional, Tuple, Union

from robot_swarm_orch.domain import confirmations
from robot_swarm_orch.domain.confirmations import Confirm

Value = Union[bool, int, float, str]
Parameters = Tuple[Tuple[str, Value], ...]

PARAMETERS_MAX, TEXT_MAX = 16, 256
"""Parameters of one step, and characters of one that is a text."""

DEVICE_PARAMETERS_MAX = PARAMETERS_MAX + 2
"""A payload device also gets the height and side of the place."""

is_name = re.compile(r'[A-Za-z_][A-Za-z0-9_.-]{0,63}').fullmatch
"""Whether a text names an action or parameter."""

_NAME = 'must be 1 to 64 of A-Z a-z 0-9 _ . -, beginning with a letter or _'
_INTEGER_MAX = 1 << 63
# What stands between semicolons, but for those in quotes.
_PAIR = re.compile(r'(?:[^;"\s]|"(?:[^"\\]|\\.)*"|\s(?!\s*(?:;|$)))+')
_separates = re.compile(r'[;"]').search
_control = re.compile(r'[\x00-\x1f\x7f]').search
_STEPS = ('parameters', 'pick_parameters', 'drop_parameters')


@dataclass(frozen=True)
class Work:
    """
    How the steps of one leg are done.

    action: name of what an ACT does. repeatable: doing that twice does no harm. parameters: of
    an ACT or INSPECT; pick_parameters, drop_parameters: of those steps of a MOVE. Each has its
    (name, value) pairs by name. confirm: where the robot waits for a person, or None.
    """

    action: str = ''
    repeatable: bool = False
    parameters: Parameters = ()
    pick_parameters: Parameters = ()
    drop_parameters: Parameters = ()
    confirm: Optional[Confirm] = None

    def __post_init__(self) -> None:
        """Put parameters in order, so that the same ones are equal."""
        for step in _STEPS:
            object.__setattr__(self, step, tuple(sorted(
                map(tuple, getattr(self, step)), key=lambda pair: pair[0])))

    @property
    def waits_for_trigger(self) -> bool:
        """Return whether the action itself is the wait, so that the vehicle can end it too."""
        return self.confirm is not None and self.action == confirmations.TRIGGER


PLAIN = Work()
"""The work of an order that says nothing about it."""


def parameters_of(given: Mapping[str, Value]) -> Parameters:
    """Return the parameters of a mapping."""
    return tuple(sorted(given.items()))


def read_pair(text: str) -> Tuple[str, Value]:
    """Return a parameter written as `lane=3`; ValueError for what is none."""
    name, equals, value = text.partition('=')
    if not equals or not is_name(name.strip()):
        raise ValueError(f'{text[:80]!r} is not written as name=value, such as lane=3; a name '
                         + _NAME)
    read = value_of(value.strip())
    why_not = why_no_value(read)
    if why_not:
        raise ValueError(f'{name.strip()} {why_not}')
    return name.strip(), read


def value_of(text: str) -> Value:
    """Return the value that a text writes: true, 3, 1.2; all else, and what is quoted, is text."""
    if text in ('true', 'false'):
        return text == 'true'
    if len(text) > 1 and text[0] == text[-1] == '"':
        try:
            return str(json.loads(text))
        except ValueError:
            return text
    if re.fullmatch(r'-?(0|[1-9][0-9]*)', text):
        return int(text)
    if re.fullmatch(r'-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?', text):
        return float(text)
    return text


def text_of(value: Value) -> str:
    """Return a value as `value_of` reads it, quoted where more than a word could be meant."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, str):
        is_plain = value_of(value) == value == value.strip() and not _separates(value)
        return value if is_plain else json.dumps(value, ensure_ascii=False)
    return str(value)


def read_pairs(text: str) -> Parameters:
    """Return parameters written as `lane=3; height_m=1.2`; ValueError for what is none."""
    return tuple(map(read_pair, _PAIR.findall(text)))


def pairs_text(parameters: Parameters) -> str:
    """Return parameters as `read_pairs` reads them."""
    return '; '.join(f'{name}={text_of(value)}' for name, value in parameters)


def faults_of(work: Work) -> Iterator[Tuple[str, str]]:
    """Yield what is wrong with work, in words, and which field that is about."""
    if work.action and not is_name(work.action):
        yield f'action {work.action[:80]!r} {_NAME}', 'action'
    if work.confirm is not None:
        yield from confirmations.faults_of(work.confirm)
    for step in _STEPS:
        parameters = getattr(work, step)
        names = [name for name, _ in parameters]
        if len(names) > PARAMETERS_MAX:
            yield f'it has {len(names)} {step}; at most {PARAMETERS_MAX} are allowed', step
            continue
        for name, value in parameters:
            why_not = _NAME if not is_name(name) else why_no_value(value)
            if names.count(name) > 1:
                why_not = 'is given twice'
            if why_not:
                yield f'parameter {name[:80]!r} {why_not}', step
                break


def why_no_value(value: object) -> str:
    """Return why a parameter can't have a value, '' if it can."""
    if isinstance(value, str):
        if len(value) > TEXT_MAX:
            return f'has {len(value)} characters; at most {TEXT_MAX} are allowed'
        return 'must be a string without control characters' if _control(value) else ''
    if isinstance(value, int):
        return '' if -_INTEGER_MAX <= value < _INTEGER_MAX else 'must fit 64 bits'
    if isinstance(value, float):
        return '' if isfinite(value) else 'must be a finite number'
    return 'must be a string, a number, true or false'
