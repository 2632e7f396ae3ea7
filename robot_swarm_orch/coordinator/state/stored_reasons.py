# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How the log, snapshots and digests store a reason: as the name of its code, with its arguments.

Releases up to 0.3.0 stored its sentence. Until `events.ReasonCodesEnabled` is applied, such a
release may be a member, so events and orders carry a `ReleasedSentence`, which is stored as its
text. Either form is decoded to a `Reason`, and is encoded to the same bytes again. Neither depends
on the texts that users see today.
"""

from dataclasses import dataclass, replace
from numbers import Integral, Real
from typing import Any, Callable, Dict, Tuple, TypeVar

from robot_swarm_orch.domain.order_reasons import (
    read_released, released_sentence, ReleasedSentence, STORED_CODES)
from robot_swarm_orch.domain.reasons import Code, Reason, WARNING
from robot_swarm_orch.util.codec import convert_values, dataclass_transform, register_form, stored

_Class = TypeVar('_Class', bound=type)

_REASON_FIELDS: Dict[type, str] = {}  # of the events that have one


@dataclass(frozen=True, slots=True)
class _Coded:
    """A reason for the codec: its code, then the name and value of each argument, sorted."""

    values: Tuple[Any, ...]


class _LaterCode(Code):
    """A code that this release cannot put into words. It is shown by name, and stored again."""

    def __init__(self, name: str):
        super().__init__(WARNING, name)
        self.name = name


def stored_form(reason: str) -> object:
    """Return a reason as the codec stores it. Two are the same if their stored forms are equal."""
    if not reason or not isinstance(reason, Reason) or isinstance(reason, ReleasedSentence):
        return str(reason)
    code = reason.code
    if STORED_CODES.get(code.name) is not code and not isinstance(code, _LaterCode):
        return str(reason)  # a row of another table is only text here
    values: list = [code.name]
    for name, value in sorted(reason.args.items()):
        values += name, _stored_argument(value)
    return _Coded(tuple(values))


def _stored_argument(value: object) -> object:
    if isinstance(value, str):
        return stored_form(value)
    if isinstance(value, tuple):
        return tuple(map(_stored_argument, value))
    if isinstance(value, Integral):  # NumPy's numbers too
        return int(value)
    if isinstance(value, Real):
        return float(value)
    return None if value is None else str(value)


def _decode(name: str, *pairs: Any) -> Reason:
    args = dict(zip(pairs[::2], pairs[1::2]))
    code = STORED_CODES.get(name)
    if code is not None and code.formats.keys() <= args.keys():
        for nested in code.nested:
            value = args[nested]
            args[nested] = tuple(map(typed, value)) if isinstance(value, tuple) else typed(value)
        return code(**args)
    shown = ', '.join(f'{key}: {value}' for key, value in args.items())
    return Reason(f'{name} ({shown})' if shown else name, _LaterCode(name), args)


register_form(170, _Coded, lambda coded: coded.values, _decode)


def typed(reason: str) -> str:
    """Return a stored reason with its code; plain text is a sentence of an earlier release."""
    return reason if not reason or isinstance(reason, Reason) else read_released(reason)


def as_released(reason: str) -> str:
    """Return a reason as it is after an earlier release has stored it."""
    return read_released(released_sentence(reason)) if reason else reason


def stored_values(values: tuple) -> tuple:
    """Return the values of a record or event, with each reason in its stored form."""
    return tuple(stored_form(value) if isinstance(value, Reason)
                 else stored_values(value) if type(value) is tuple else value for value in values)


@dataclass_transform(frozen_default=True)
def stored_with_reason(tag: int, field: str = 'reason', grown: Tuple[int, ...] = ()
                       ) -> Callable[[_Class], _Class]:
    """Do what `codec.stored` does, for an event with a reason in `field`."""
    def keep_typed(event: object) -> None:
        object.__setattr__(event, field, typed(getattr(event, field)))

    def decorate(cls: Any) -> Any:
        cls.__post_init__ = keep_typed
        cls = stored(tag, grown)(cls)
        convert_values(cls, lambda event, values: stored_values(values))
        _REASON_FIELDS[cls] = field
        return cls
    return decorate


def for_earlier_releases(event: Any) -> Any:
    """Return an event whose reason, if it has one, earlier releases can read."""
    field = _REASON_FIELDS.get(type(event))
    if field is None:
        return event
    return replace(event, **{field: as_released(getattr(event, field))})
