# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Typed reasons: a code with arguments, and the tables that turn them into sentences.

A table is a subclass of `ReasonTable` whose attributes are `Code` rows. Calling a row makes a
`Reason`. Programs branch on `reason.code` and read `reason.args`, never the sentence.

A `Reason` is also the engineer's sentence, as a `str`, because logs, stores and messages hold
that. `ReasonTable.read` is the only place where such a text becomes a reason again.
"""

from enum import Enum
from functools import cached_property, lru_cache
import re
from string import Formatter
from typing import Any, Dict, Iterator, Optional, Sequence, Tuple

_FLOAT = (r'-?(?:\d+(?:\.\d+)?(?:e[+-]\d+)?|inf|nan)', float)
_NUMBERS = {'d': (r'-?\d{1,20}', int), 'f': _FLOAT, 'g': _FLOAT}
_READ_MAX = 2000  # characters; no longer text is matched against a table


class Severity(Enum):
    """How much attention a reason needs."""

    INFO = 'info'        # normal operation
    WARNING = 'warning'  # work is delayed, and may continue without help
    ERROR = 'error'      # a person must act


INFO, WARNING, ERROR = Severity.INFO, Severity.WARNING, Severity.ERROR


class Code:
    """
    One row of a table. Its name in lower case is the code that HTTP and ROS give.

    Sentences are `str.format` templates. `{x:d}` is an int, `{x:g}` and `{x:.1f}` are floats, and
    `{x}` is a text, unless `nested` lists the codes of the reason that it holds (none: any). A
    nested argument with a format, such as `{x:, }`, is a tuple of reasons with that separator.

    text: the engineer's sentence; one: the same if the argument `count` is 1. operator: the
    operator's sentence, if it differs. remedy, operator_remedy: what each of them can do.
    earlier: the sentences of earlier releases, which are only read.
    """

    name = ''

    def __init__(self, severity: Severity, text: str, operator: str = '', remedy: str = '',
                 operator_remedy: str = '', *, one: str = '', operator_one: str = '',
                 earlier: Sequence[str] = (), **nested: Sequence['Code']) -> None:
        self.severity, self.text, self.one = severity, text, one or text
        self.operator, self.operator_one = operator or text, operator_one or operator or self.one
        self.remedy, self.operator_remedy = remedy, operator_remedy or remedy
        self.nested = nested
        self.templates = tuple(filter(None, (one, text, *earlier)))
        self.formats = {name: spec or '' for _, name, spec, _ in Formatter().parse(text) if name}
        self._lists = [name for name in nested if self.formats[name]]

    def __set_name__(self, table: type, name: str) -> None:
        self.name = name.lower()

    def __repr__(self) -> str:
        return self.name

    def __call__(self, **args: Any) -> 'Reason':
        """Return the reason with these arguments."""
        for name in self._lists:
            args[name] = _Several(args[name])
        return Reason((self.one if args.get('count') == 1 else self.text).format_map(args),
                      self, args)

    def pattern(self, name: str) -> str:
        """Return the regular expression of an argument; of a list, that of one item."""
        if name not in self.nested:
            return _NUMBERS.get(self.formats[name][-1:], ('.*?',))[0]
        return '(?:' + ('|'.join(code._expression(template, False) for code in self.nested[name]
                                 for template in code.templates) or '.*?') + ')'

    def _expression(self, template: str, captures: bool) -> str:
        expression = ''
        for literal, name, _, _ in Formatter().parse(template):
            expression += re.escape(literal)
            if name:
                value = self.pattern(name)
                if name in self._lists:
                    value += f'(?:{re.escape(self.formats[name])}{value})*'
                expression += f'(?P<{name}>{value})' if captures else value
        return expression

    @cached_property
    def expressions(self) -> Tuple['re.Pattern[str]', ...]:
        """Return what matches each of the templates."""
        return tuple(re.compile(self._expression(template, True), re.DOTALL)
                     for template in self.templates)


class Reason(str):
    """A code with its arguments. As a `str` it is the engineer's sentence."""

    code: Code
    args: Dict[str, Any]

    def __new__(cls, text: str, code: Code, args: Dict[str, Any]) -> 'Reason':
        reason = super().__new__(cls, text)
        reason.code, reason.args = code, args
        return reason

    def __reduce__(self) -> tuple:
        """Copy and pickle the sentence only, as every other encoding does."""
        return str, (str(self),)

    def parts(self) -> Iterator['Reason']:
        """Yield this reason, and then all that are nested in it."""
        yield self
        for value in self.args.values():
            for part in value if isinstance(value, _Several) else (value,):
                if isinstance(part, Reason):
                    yield from part.parts()

    def part(self, *codes: Code) -> Optional['Reason']:
        """Return the first of `parts` that has one of the codes."""
        return next((part for part in self.parts() if part.code in codes), None)

    @property
    def operator_text(self) -> str:
        """Return the operator's sentence."""
        template = self.code.operator_one if self.args.get('count') == 1 else self.code.operator
        return template.format_map({name: getattr(value, 'operator_text', value)
                                    for name, value in self.args.items()})

    def remedy(self, for_operator: bool = False, **context: Any) -> str:
        """Return the first remedy among `parts`, or ''; `context` adds to the arguments."""
        for part in self.parts():
            if template := part.code.operator_remedy if for_operator else part.code.remedy:
                return template.format_map({**context, **part.args})
        return ''


class _Several(tuple):
    """The reasons of a list argument."""

    def __format__(self, separator: str) -> str:
        return separator.join(self)

    @property
    def operator_text(self) -> '_Several':
        return _Several(getattr(part, 'operator_text', part) for part in self)


class ReasonTable:
    """The base of the tables of reasons."""

    NONE = Code(INFO, '')
    OTHER = Code(WARNING, '{text}')  # free text: from a person, a device or a later release

    @classmethod
    def codes(cls) -> Tuple[Code, ...]:
        """Return the rows, in the order in which they are written."""
        return tuple(row for row in vars(cls).values() if isinstance(row, Code))

    @classmethod
    def read(cls, text: str) -> Reason:
        """Return the reason behind a stored or received text: that of the first matching row."""
        return text if isinstance(text, Reason) else _read(cls, text)


@lru_cache(maxsize=4096)
def _read(table: Any, text: str, among: Tuple[Code, ...] = ()) -> Reason:
    if not text:
        return ReasonTable.NONE()
    for code in among or table.codes() if len(text) <= _READ_MAX else ():
        for expression in code.expressions:
            if match := expression.fullmatch(text):
                return Reason(text, code, {name: _argument(table, code, name, match.groupdict())
                                           for name in code.formats})
    return ReasonTable.OTHER(text=text)


def _argument(table: Any, code: Code, name: str, found: Dict[str, str]) -> Any:
    """Return the value of an argument. One that the matching template lacks is 1 or empty."""
    text, spec = found.get(name, ''), code.formats[name]
    if name not in code.nested:
        return _NUMBERS[spec[-1]][1](text or 1) if spec[-1:] in _NUMBERS else text
    among = tuple(code.nested[name])
    if not spec:
        return _read(table, text, among)
    items = re.findall(f'({code.pattern(name)})(?:{re.escape(spec)}|$)', text, re.DOTALL)
    return _Several(_read(table, item, among) for item in items if item)
