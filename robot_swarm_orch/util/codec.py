# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One canonical encoding of plain values, for the log, for snapshots and for signatures.

A registered dataclass becomes the list `[tag, field, ...]` in field order, and the whole becomes
MessagePack. Equal values give equal bytes on every machine: no maps with open order, no sets, no
floats of varying width (floats are always 64 bit). A tag is never used again for another meaning,
and fields are only ever appended, each with a default, so that old bytes stay readable.
"""

from dataclasses import dataclass, fields, is_dataclass
from enum import IntEnum
from operator import attrgetter
from typing import Any, Callable, dataclass_transform, Dict, List, Tuple, TypeVar

import msgpack

from robot_swarm_orch.errors import WireError

_Class = TypeVar('_Class', bound=type)
_MAX_BYTES = 64 * 1024 * 1024
_by_tag: Dict[int, Callable] = {}
_by_class: Dict[type, Tuple[int, Callable[[Any], tuple]]] = {}
_arrays = msgpack.Packer()
# Those that nobody uses now. A new one maps a large buffer, which takes longer than most packing.
_packers: List[msgpack.Packer] = []
_KEPT_BYTES = 1 << 20  # a packer whose buffer has grown beyond this is not used again


def register(tag: int, grown: Tuple[int, ...] = (), absent: tuple = ()):
    """
    Register a dataclass under a tag, as a class decorator.

    grown: how many fields at the end came with each later release. Those of the last ones are left
    out while all of them have their defaults. So what does not use them has the bytes that it had
    in releases without them, which read it. absent: what the last fields are taken to be where
    they are left out, if not their defaults.

    Tuples are the only sequences: lists come back as tuples. Enumerations must be IntEnum and
    come back as plain integers, which compare equal to them.
    """
    def decorate(cls):
        if not is_dataclass(cls):
            raise TypeError(f'{cls.__name__} must be a dataclass to be registered')
        names = [f.name for f in fields(cls)]
        values = _values_of(names)
        implied = (*(f.default for f in fields(cls)[:len(names) - len(absent)]), *absent)
        register_form(tag, cls, without_defaults(implied, grown, values) if grown else values,
                      _filled(cls, implied) if absent else cls)
        return cls
    return decorate


@dataclass_transform(frozen_default=True)
def stored(tag: int, grown: Tuple[int, ...] = (), absent: tuple = ()
           ) -> Callable[[_Class], _Class]:
    """Make a class a frozen dataclass with slots, and `register` it, as a class decorator."""
    return lambda cls: register(tag, grown, absent)(dataclass(frozen=True, slots=True)(cls))


def register_form(tag: int, cls: type, values: Callable[[Any], tuple], make: Callable) -> None:
    """Register a class that is stored as `values(instance)` and rebuilt by `make(*values)`."""
    if tag in _by_tag:
        raise ValueError(f'tag {tag} is taken by {_by_tag[tag].__name__}')
    _by_tag[tag] = make
    _by_class[cls] = (tag, values)


def convert_values(cls: type, convert: Callable[[Any, tuple], tuple]) -> None:
    """Store a registered class as `convert(instance, values)` in place of its values."""
    tag, values = _by_class[cls]
    _by_class[cls] = (tag, lambda instance: convert(instance, values(instance)))


def _filled(cls, implied):
    """Return a constructor that takes the fields which it is not given from `implied`."""
    def make(*values):
        return cls(*values, *implied[len(values):])
    make.__name__ = cls.__name__
    return make


def _values_of(names):
    """Return a function from an instance to the tuple of its fields."""
    if not names:
        return lambda value: ()
    getter = attrgetter(*names)
    return getter if len(names) > 1 else lambda value: (getter(value),)


def without_defaults(defaults, grown, values_of):
    """Return a function to the tuple of all fields, without the last if they are as by default."""
    ends = [len(defaults) - sum(grown[number:]) for number in range(len(grown))]
    tails = [(end, defaults[end:]) for end in ends]

    def values(value):
        found = values_of(value)
        for end, tail in tails:
            if found[end:] == tail:
                return found[:end]
        return found
    return values


def _plain(value):
    """Turn what MessagePack does not know into what it does; called for such values only."""
    known = _by_class.get(type(value))
    if known is not None:
        tag, values = known
        return msgpack.ExtType(1, pack((tag, *values(value))))
    if isinstance(value, IntEnum):
        return int(value)
    raise TypeError(f'{type(value).__name__} has no canonical encoding; register it')


def _from_ext(code, data):
    """Rebuild a registered value from its extension bytes."""
    if code != 1:
        raise WireError(f'unknown extension {code} in encoded data: it is from a newer release')
    tag, *values = msgpack.unpackb(data, ext_hook=_from_ext, use_list=False, raw=False)
    cls = _by_tag.get(tag)
    if cls is None:
        raise WireError(f'unknown tag {tag} in encoded data: it is from a newer release')
    return cls(*values)


def pack(value) -> bytes:
    """Return the canonical bytes of a registered dataclass, or of tuples and scalars of them."""
    try:
        packer = _packers.pop()
    except IndexError:
        packer = msgpack.Packer(default=_plain, use_bin_type=True)
    data = packer.pack(value)
    if len(data) <= _KEPT_BYTES:
        _packers.append(packer)
    return data


def array_header(count: int) -> bytes:
    """Return what `pack` writes before the `count` values of a tuple."""
    return _arrays.pack_array_header(count)


def unpack(data: bytes, max_bytes: int = _MAX_BYTES):
    """Return the value behind canonical bytes; raise WireError when they are not such bytes."""
    if len(data) > max_bytes:
        raise WireError(f'{len(data)} bytes exceed the limit of {max_bytes}')
    try:
        return msgpack.unpackb(data, ext_hook=_from_ext, use_list=False, raw=False)
    except WireError:
        raise
    except Exception as error:  # msgpack raises many kinds on hostile input
        raise WireError(f'not canonical data: {error}') from error
