# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads YAML files that people write, and says where they are wrong: file, line and column.

*Names stay as written.* YAML takes `010` for 8, `10:15` for 615, `no` for False and `~` for
nothing, and nobody who names a place so thinks of quotes. So whoever reads a file says where names
stand in it, by a *form* that mirrors the file:

    str                   a name; lists and mappings of names only
    {'edges': form, ...: form}    a mapping whose keys are names; `...`: any other key
    [form]                a list, all its items alike
    (form, form)          a list, its first items as said
    None                  values as YAML has them, but numbers as people count: 010 is ten

*A key that stands twice* in one mapping is refused: YAML forbids it, parsers do not notice, and
the earlier value would be lost without a word.

*Limits.* Nesting, the number of values and what aliases expand to are bounded. Whoever walks or
prints the result sees each alias expanded, so ten nested ones could stand for a billion values.

Values are made straight from the parser's events, without a tree of nodes between: that, and
libyaml's parser where it is there, reads a site twenty times as fast as PyYAML's safe loader.
"""

from functools import lru_cache
from pathlib import Path
import re
from typing import Hashable, Optional

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.spelling import as_name
from robot_swarm_orch.util.text_files import read_text
import yaml
from yaml.events import (
    AliasEvent, MappingEndEvent, ScalarEvent, SequenceEndEvent, SequenceStartEvent,
    StreamEndEvent)

DEPTH_MAX = 64
VALUES_MAX = 5_000_000
ALIASED_MAX = 1_000_000
"""What all aliases together may expand to: each value counts 1, and each character of it 1."""

_TYPED_MAX = 1000  # longer unquoted text is no number or date; converting it takes quadratic time
_Parser = getattr(yaml, 'CSafeLoader', yaml.SafeLoader)
_TAG = 'tag:yaml.org,2002:'
_LISTS = (None, '!', f'{_TAG}seq',
          f'{_TAG}python/tuple')  # as launch_ros writes lists; rcl takes no notice of it
_MAPPINGS = (None, '!', f'{_TAG}map')
_SCALARS = {f'{_TAG}{kind}': getattr(yaml.SafeLoader, f'construct_yaml_{kind}')
            for kind in ('null', 'bool', 'int', 'float', 'timestamp', 'binary', 'str')}
_MAKER = yaml.SafeLoader('')
_NUMBER = re.compile(r'[-+]?(?:\d+(\.\d*)?|(\.\d+))([eE][-+]?\d+)?').fullmatch
_SIXTIES = re.compile(r'[-+]?\d[\d_]*:[\d:.]*').fullmatch

# Blanks that only look like blanks, as copied from a web page or a text document, where YAML wants
# plain ones: before and behind what is written.
_ODD_BLANKS = re.compile(
    '(?m)^[ \u00a0\u202f]+|(?<=[-:,[{])[\u00a0\u202f]+'
    '|(?<![\u00a0\u202f])[\u00a0\u202f]+(?=[]},:#\r]|$)')
_QUOTED = re.compile('[“„”](.*)[”“]|[‘‚’](.*)[’‘]|«(.*)»|»(.*)«', re.DOTALL).fullmatch


def read_yaml(path, what: str, form=None):
    """
    Return the content of a YAML file; `what` names its purpose, as in 'site file'.

    form: where names stand in it, see above. Raises ConfigError with file, line, column and what
    is wrong there.
    """
    return told_yaml(read_text(path, what), Path(path), what, form)


def told_yaml(text: str, path, what: str, form=None):
    """Return the content of a text as `read_yaml` does; `path` is what people call it."""
    try:
        return parse(text, form)
    except yaml.MarkedYAMLError as error:
        raise ConfigError(f'the {what} {_place(path, error)}: {_trouble(error, text)}') from error
    except (yaml.YAMLError, ValueError) as error:  # a date that is none, a character that is none
        raise ConfigError(f'the {what} {path} is not YAML: {" ".join(str(error).split())}'
                          ) from error
    except RecursionError as error:
        raise ConfigError(f'the {what} {path} is nested too deeply') from error


def parse(text: str, form=None):
    """Return the content of a YAML text; raises yaml.YAMLError, ValueError or RecursionError."""
    if '\u00a0' in text or '\u202f' in text:
        text = _ODD_BLANKS.sub(lambda blanks: ' ' * len(blanks[0]), text)
    parser = _Parser(text)
    try:
        return _Reader(parser.get_event).document(form)
    finally:
        parser.dispose()


class _Reader:
    """Makes values of the events of a parser."""

    def __init__(self, next_event):
        """Read from a function that returns the next event."""
        self._next = next_event
        self._anchors = {}  # name -> event of a scalar, or value of a list or mapping
        self._extents = {}  # name -> (size, levels) of its value, once that is complete
        self._values = self._aliased = 0
        self._size = 0  # of all values so far, with aliases expanded
        self._depth = self._deepest = 0

    def document(self, form):
        """Return the only document of the text, None if there is none."""
        self._next()
        if type(self._next()) is StreamEndEvent:
            return None
        value = self._value(self._next(), form)
        self._next()
        more = self._next()
        if type(more) is not StreamEndEvent:
            raise _wrong('a second document begins here, but only one is allowed', more)
        return value

    def _value(self, event, form):
        """Return the value that begins with an event."""
        kind = type(event)
        self._values += 1
        if self._values > VALUES_MAX:
            raise _wrong(f'the file has more than {VALUES_MAX:,} values: split it', event)
        if kind is AliasEvent:
            return self._alias(event, form)
        if kind is ScalarEvent:
            self._size += 1 + len(event.value)
            if event.anchor is not None:
                self._anchors[event.anchor] = event
                self._extents[event.anchor] = 1 + len(event.value), 0
            return _scalar(event, form)
        is_list = kind is SequenceStartEvent
        if event.tag not in (_LISTS if is_list else _MAPPINGS):
            raise _wrong(f'unsupported tag {event.tag}', event)
        value = [] if is_list else {}
        if event.anchor is not None:
            self._anchors[event.anchor] = value
            self._extents.pop(event.anchor, None)
        size, deepest = self._size, self._deepest
        self._size += 1
        self._depth = self._deepest = self._depth + 1
        self._reach(self._depth, event)
        (self._fill_list if is_list else self._fill_mapping)(value, form)
        self._depth -= 1
        if event.anchor is not None and self._anchors[event.anchor] is value:
            self._extents[event.anchor] = self._size - size, self._deepest - self._depth
        self._reach(deepest, event)
        return value

    def _alias(self, event, form):
        """Return the value of an alias, which counts towards the limits as if written out."""
        name = event.anchor
        if name not in self._anchors:
            raise _wrong(f'*{name} is undefined: there is no &{name} before it', event)
        if name not in self._extents:
            raise _wrong(f'*{name} is inside the value that it refers to: remove it', event)
        size, levels = self._extents[name]
        self._size += size
        self._aliased += size
        if self._aliased > ALIASED_MAX:
            raise _wrong(f'aliases such as *{name} expand to more than {ALIASED_MAX:,} '
                         'characters: use fewer, and do not nest them', event)
        self._reach(self._depth + levels, event)
        value = self._anchors[name]
        return _scalar(value, form) if type(value) is ScalarEvent else value

    def _reach(self, depth, event):
        """Record a level of nesting; raise if it is too deep."""
        if depth > self._deepest:
            self._deepest = depth
        if depth > DEPTH_MAX:
            raise _wrong(f'lists and mappings are nested more than {DEPTH_MAX} levels deep: '
                         'check the brackets and the indentation', event)

    def _fill_list(self, items, form):
        first = form if type(form) is tuple else ()
        rest = form if form is str else form[0] if type(form) is list else None
        while type(event := self._next()) is not SequenceEndEvent:
            items.append(self._value(event, first[len(items)] if len(items) < len(first)
                                     else rest))

    def _fill_mapping(self, mapping, form):
        forms = form if type(form) is dict else {}
        rest = form if form is str else forms.get(...)
        lines, merged = {}, []  # lines: key -> where it stands
        while type(event := self._next()) is not MappingEndEvent:
            if type(event) is ScalarEvent and event.value == '<<' and event.implicit[0]:
                merged.append((event, self._value(self._next(), form)))
                continue
            key = self._value(event, None if form is None else str)
            if not isinstance(key, Hashable):
                raise _wrong('a list or mapping cannot be a key', event)
            if key in lines:
                raise _wrong(f'duplicate key {getattr(event, "value", key)!r}, first used in line '
                             f'{lines[key] + 1}', event)
            lines[key] = event.start_mark.line
            mapping[key] = self._value(self._next(), forms.get(key, rest))
        if merged:
            _merge(mapping, merged)


def _wrong(problem, event):
    return yaml.MarkedYAMLError(problem=problem, problem_mark=event.start_mark)


def _merge(mapping, merged) -> None:
    """Put what `<<` names before a mapping's own keys; of two values the own one counts."""
    own = dict(mapping)
    mapping.clear()
    for event, value in merged:
        for part in reversed(value) if isinstance(value, list) else (value,):
            if not isinstance(part, dict):
                raise _wrong('<< accepts only mappings', event)
            mapping.update(part)
    mapping.update(own)


# -- scalars -------------------------------------------------------------------------------------

def _scalar(event, form):
    """Return what a scalar says: a name, if the form has one there, or a value."""
    text, is_plain = event.value, event.implicit[0]
    if form is str:
        tag = _tag_of(text) if is_plain else None
        if is_plain and tag is None and text.isascii():
            return text
        quoted = _QUOTED(text) if is_plain else None
        return as_name(quoted[quoted.lastindex] if quoted else text,
                       text if tag is None else _text_before(text, tag))
    if not is_plain and event.tag in (None, '!'):
        return text
    if event.tag not in _SCALARS and event.tag not in (None, '!'):
        raise _wrong(f'unsupported tag {event.tag}', event)
    try:
        return _value_of(text) if is_plain else _made(text, event.tag)
    except ValueError as error:  # a date that is none
        raise _wrong(f'{text[:80]!r}: {error}', event) from error
    except (LookupError, AttributeError, OverflowError) as error:  # such as `!!bool maybe`
        raise _wrong(f'{text[:80]!r} is not a valid {event.tag or "value"}', event) from error


@lru_cache(maxsize=4096)
def _value_of(text: str):
    """Return the value that unquoted text stands for."""
    number = _NUMBER(text)
    if number:
        return float(text) if any(number.groups()) else int(text)
    tag = None if _SIXTIES(text) else _tag_of(text)
    return text if tag is None else _made(text, tag)


def _tag_of(text: str) -> Optional[str]:
    """Return the tag of what YAML 1.1 takes unquoted text for, None for text."""
    if len(text) > _TYPED_MAX:
        return None
    for tag, pattern in yaml.SafeLoader.yaml_implicit_resolvers.get(text[:1], ()):
        if pattern.match(text):
            return tag if tag in _SCALARS else None
    return None


def _made(text: str, tag: str):
    if len(text) > _TYPED_MAX and tag in (f'{_TAG}int', f'{_TAG}float'):
        raise ValueError('the number is too long')
    return _SCALARS[tag](_MAKER, yaml.ScalarNode(tag, text))


def _text_before(text: str, tag: str) -> str:
    """Return the name that a log may have for what YAML 1.1 takes for a value."""
    try:
        return str(_made(text, tag))
    except (ValueError, OverflowError):  # a date that is none
        return text


# -- what is wrong -------------------------------------------------------------------------------

def _place(path, error) -> str:
    """Return `file:line:column` as editors understand it, counted from 1."""
    mark = error.problem_mark or error.context_mark
    return f'{path}:{mark.line + 1}:{mark.column + 1}' if mark is not None else str(path)


def _trouble(error, text) -> str:
    """Return what the parser says, and what it was busy with if that began elsewhere."""
    words, mark = error.problem or 'this is not YAML', error.problem_mark
    began = error.context_mark
    if error.context and began is not None and (mark is None or began.line < mark.line):
        words += f' ({error.context} that begins in line {began.line + 1})'
    at = '' if mark is None else ''.join(text.split('\n')[mark.line:][:1])[mark.column:][:1]
    words = words.replace('character that', f'the character {at!r} that')
    if 'escape character' in words:
        words += ('; a backslash in "double quotes" starts an escape sequence: '
                  "use 'single quotes' for Windows paths")
    return f'{words}; indent with spaces, not with tabs' if at == '\t' else words
