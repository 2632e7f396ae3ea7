# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads and writes the bytes of any ROS message without a message object.

The functions are generated from the message's definition, as `dataclasses` generates methods: a
loop over the fields would cost several times as much. The encoding is that of `cdr.py`. ROS itself
reads whatever is unusual, such as another byte order or a message of an earlier release.
"""

from functools import lru_cache
from importlib import import_module
from itertools import chain, groupby, takewhile
import re
from struct import calcsize, error as StructError, Struct
from typing import Any, Callable, Dict, Iterator, List, Sequence, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.security.message_authentication import without_seal
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.packed import cdr

_STRING = '$'
_CODES = {'boolean': '?', 'uint8': 'B', 'uint16': 'H', 'uint32': 'I', 'uint64': 'Q', 'int32': 'i',
          'int64': 'q', 'float': 'f', 'double': 'd', 'string': _STRING}
_TYPE = re.compile(r'(?:sequence<(.+)>|([\w/]+)(?:\[(\d+)\])?)')
_MALFORMED = (StructError, TypeError, ValueError)
_REMEMBERED_BYTES = 1 << 16  # for each place with strings


def fields_of(data: bytes, message: type, upto: str = '') -> Any:
    """
    Return an object with the fields of a serialized message; raises WireError.

    Lists of floats and of bytes are views of `data`. upto: the first field that is not needed.
    """
    try:
        return _reader(message, upto)(without_seal(data))
    except _MALFORMED:
        return read_message(data, message)


def sensor_fields(data: bytes, message: type, upto: str = '') -> Any:
    """Return the same for a message of a driver; ROS reads it only in another encoding."""
    try:
        return _reader(message, upto, True)(data)
    except _MALFORMED as error:
        if not data.startswith(cdr.PLAIN):
            return read_message(data, message)
        raise WireError(f'{message.__name__}.header: the message is truncated: {error}') from error


def message_fields(message: Any) -> Iterator[Tuple[str, Any, bool, int]]:
    """Yield name, type name or message class, whether it is a sequence, and array size or 0."""
    for name, written in message.get_fields_and_field_types().items():
        (item, single, size), = _TYPE.findall(written)
        package, _, kind = (item or single).rpartition('/')
        yield (name, getattr(import_module(f'{package}.msg'), kind) if package else kind,
               bool(item), int(size or 0))


def _struct(codes: Sequence[str], at: int) -> Struct:
    """Return the layout of values that follow each other from an offset, each of them aligned."""
    layout = '<'
    for code in codes:
        alignment = 1 if code[-1] == 's' else calcsize(f'<{code[-1]}')
        layout += f'{(cdr.HEADER_AT - at - calcsize(layout)) % alignment}x{code}'
    return Struct(layout)


# -- reading -------------------------------------------------------------------------------------

@lru_cache(maxsize=None)
def _reader(message: type, upto: str, is_lenient: bool = False) -> Callable[[bytes], Any]:
    """Return the function that reads a message; it raises one of `_MALFORMED`."""
    source = _ReaderSource(is_lenient)
    result = source.message(message, upto)
    source.flush()
    exec('\n'.join([
        'def read(data):',
        f' if not data.startswith({cdr.PLAIN!r}): raise ValueError("not plain CDR")',
        f' at = {cdr.HEADER_AT}', *source.lines,
        ' if at > len(data): raise ValueError("a list is longer than the message")',
        f' return {result}']), source.scope)
    return source.scope['read']


class _ReaderSource:
    """The lines of a reader. Numbers that follow each other are read at once, as are strings."""

    def __init__(self, is_lenient: bool) -> None:
        self._is_lenient = is_lenient
        self.lines: List[str] = []
        self.scope: Dict[str, Any] = {}
        self._indent = ' '
        self._run: List[Tuple[str, str]] = []  # target and code of the fields not read yet

    def message(self, message: type, upto: str = '') -> str:
        """Read a message into an object of a class of the same name; return its variable."""
        fields = list(takewhile(lambda field: field[0] != upto, message_fields(message)))
        kind = self._name(type(message.__name__, (), {'__slots__': [one[0] for one in fields]}))
        self._add(f'a{kind} = {kind}()')
        for name, item, is_sequence, size in fields:
            target = f'a{kind}.{name}'
            if is_sequence or size:
                self._list(target, item, size)
            elif isinstance(item, type):
                self._add(f'{target} = {self.message(item)}')
            else:
                self._queue(target, _CODES[item])
        return f'a{kind}'

    def flush(self) -> None:
        """Read the fields that wait; the padding of numbers depends on the offset modulo 8."""
        if self._run:
            targets, codes = zip(*self._run)
            self._run = []
            if codes[0] == _STRING:
                self._strings(f'({", ".join(targets)},)', 'at', len(codes))
            else:
                self._add(f'run = {self._name([_struct(codes, at) for at in range(8)])}[at & 7]',
                          f'{", ".join(targets)}, = run.unpack_from(data, at)', 'at += run.size')

    def _queue(self, target: str, code: str) -> None:
        if self._run and (self._run[0][1] == _STRING) != (code == _STRING):
            self.flush()
        self._run.append((target, code))

    def _strings(self, target: str, start: str, count: object) -> None:
        known = self._name(_Strings(self._is_lenient))
        self._add('at += -at & 3',
                  f'{target}, size = ({known}.get(data[{start}:at + {known}.size]) '
                  f'or {known}.read(data, {start}, at, {count}))', 'at += size')

    def _list(self, target: str, item: Any, size: int) -> None:
        code = _CODES.get(item, '')
        if not size:
            self._queue('n', 'I')
        self.flush()
        self._add(f'n = {size}' if size else f'{target} = {b"" if code in ("B", "f") else ()!r}',
                  'if n:')
        outer, self._indent = self._indent, self._indent + ' '
        if code == _STRING:
            self._strings(target, 'at - 4', 'n')
        elif code:
            width = calcsize(f'<{code}')
            unpacker = self._name(lru_cache(256)(lambda n: Struct(f'<{n}{code}').unpack_from))
            if size or width > 4:  # behind a length, narrower values are aligned
                self._add(f'at += ({cdr.HEADER_AT} - at) % {width}')
            self._add(f'{target} = ' + (
                f'memoryview(data)[at:at + {width} * n].cast({code!r})' if code in 'Bfd'
                else f'{unpacker}(n)(data, at)'), f'at += {width} * n')
        else:
            self._add(f'{target} = []', 'for _ in range(n):')
            self._indent += ' '
            self._add(f'{target}.append({self.message(item)})')
            self.flush()
        self._indent = outer

    def _name(self, value: object) -> str:
        name = f'_{len(self.scope)}'
        self.scope[name] = value
        return name

    def _add(self, *lines: str) -> None:
        self.lines += [self._indent + line for line in lines]


class _Strings(dict):
    """The strings at one place of a message, and their size, by their bytes: most repeat."""

    __slots__ = ('size', '_is_lenient')

    def __init__(self, is_lenient: bool) -> None:
        self._is_lenient = is_lenient  # a driver's frame may be padded with NUL, or not UTF-8
        self.size = 0  # of those read last, and probably of the next

    def read(self, data: bytes, start: int, first: int, count: int) -> Tuple[Tuple[str, ...], int]:
        """Read and remember the strings from `first` on; their bytes count from `start`."""
        texts, end = [], first
        for _ in range(count):
            at = end + -end % 4 + 4
            end = at + cdr.LENGTH.unpack_from(data, at - 4)[0]
            if self._is_lenient and end <= len(data):
                texts.append(data[at:end].partition(b'\0')[0].decode(errors='replace'))
            elif end > at and data.find(0, at) != end - 1:  # an unset string may have length 0
                raise ValueError('a string does not end where it should')
            else:
                texts.append(data[at:end - 1].decode())
        self.size = end - first
        if len(self) * self.size > _REMEMBERED_BYTES:
            self.clear()
        found = self[data[start:end]] = tuple(texts), end - first
        return found


# -- writing -------------------------------------------------------------------------------------

@lru_cache(maxsize=None)
def packer(message: Any) -> Callable[..., bytes]:
    """
    Return a function that takes a message's fields, by name or in order, and returns its bytes.

    A list of messages is given as tuples, and must be empty unless they have only numbers. That,
    and a number out of range, raises struct.error or OverflowError.
    """
    lines: List[str] = []
    shape: List[Tuple[bool, Sequence[str]]] = []  # whether a size is given, and the codes
    lengths, values = [], []
    leaves = list(_leaves(message, '', lines))
    for is_string, run in groupby(leaves, lambda leaf: leaf[1] == _STRING):
        if is_string:
            lines.append(f' text{len(shape)} = strings({", ".join(path for path, _ in run)})')
            lengths.append(f'len(text{len(shape)})')
            values.append(f'text{len(shape)}')
            shape.append((True, _STRING))
        for path, codes in run:
            shape.append((path[0] == '*', codes))
            lengths += [f'len({path[1:]})'] * (path[0] == '*')
            values.append(f'*chain({path})' if len(codes) > 1 else path)

    @lru_cache(maxsize=4096)
    def layout(*sizes: int) -> Struct:
        codes, left = [f'{cdr.HEADER_AT}s'], iter(sizes)
        for is_sized, kinds in shape:
            size = next(left) if is_sized else 1
            codes += ['0I', f'{size}s'] if kinds == _STRING else list(kinds) * size
        return _struct(codes, 0)

    keywords = ', '.join(f'{name}=empty.{name}' for name, *_ in message_fields(message))
    scope = {'layout': layout, 'chain': chain, 'empty': message(),
             'strings': lru_cache(maxsize=1024)(cdr.strings)}
    exec('\n'.join([
        f'def pack({keywords}):', *lines,
        f' return layout({", ".join(lengths)}).pack({cdr.PLAIN!r}, {", ".join(values)})']), scope)
    return scope['pack']


def _leaves(message: Any, prefix: str, lines: List[str]) -> Iterator[Tuple[str, str]]:
    """Yield an argument of `Struct.pack` and its codes for all that a message consists of."""
    for name, item, is_sequence, _ in message_fields(message):
        path = prefix + name
        if is_sequence:
            kinds = [one[1] for one in message_fields(item)] if isinstance(item, type) else [item]
            yield f'len({path})', 'I'
            yield f'*{path}', ''.join(_CODES.get(kind, _STRING) for kind in kinds)
        elif isinstance(item, type):
            lines.append(f' {path.replace(".", "_")} = {path}')
            yield from _leaves(item, f'{path.replace(".", "_")}.', lines)
        else:
            yield path, _CODES[item]
