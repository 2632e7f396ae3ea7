# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Typed reasons: a code with arguments, and the tables that turn them into sentences.

A table is a subclass of `ReasonTable` whose attributes are `Code` rows. Calling a row makes a
`Reason`. Programs branch on `reason.code` and read `reason.args`, never the sentence.

A `Reason` is also the engineer's sentence, as a `str`, because messages carry that. Their
receivers get the reason back from `ReasonTable.read`. The coordinator never needs to: it stores
codes (`coordinator/state/stored_reasons.py`), and `as_reason` does not look at the text.
"""

from enum import Enum
from functools import lru_cache
from math import isfinite
import re
from string import Formatter
from typing import Any, Callable, Dict, Iterator, Optional, Sequence, Tuple

_FLOAT = (r'-?(?:\d+(?:\.\d+)?(?:e[+-]\d+)?|inf|nan)', float)
_TYPES = {'d': (r'-?\d{1,20}', int), 'f': _FLOAT, 'g': _FLOAT, 's': (r'\S+', str)}
_TEXT = '.*?', str
_READ_MAX = 600  # characters; it bounds the time of a match and the depth of nesting


class Severity(Enum):
    """How much attention a reason needs."""

    INFO = 'info'        # normal operation
    WARNING = 'warning'  # work is delayed, and may continue without help
    ERROR = 'error'      # a person must act


INFO, WARNING, ERROR = Severity.INFO, Severity.WARNING, Severity.ERROR


class Who(Enum):
    """Whether a reason needs a person. The values are those of the reference pages."""

    PERSON = 'yes'             # it lasts until somebody acts
    NOBODY = 'no'              # it passes by itself, or only informs
    AS_CAUSE = 'as its cause'  # a nested reason decides; of a list, all must need one


PERSON, NOBODY, AS_CAUSE = Who.PERSON, Who.NOBODY, Who.AS_CAUSE


class Code:
    """
    One row of a table. Its name in lower case is the code that HTTP and ROS give.

    Sentences are `str.format` templates. `{x:d}` is an int, `{x:g}` and `{x:.1f}` are floats,
    `{x:s}` is one word, and `{x}` is any text, unless `nested` lists the codes of the reason that
    it holds (none: any). With a format, such as `{x:, }`, that is a list with this separator.

    text: the engineer's sentence; one: the same if the argument `count` is 1. operator: the
    operator's sentence, if it differs. remedy, operator_remedy: what each of them can do.
    earlier: the sentences of earlier releases, which are only read.
    """

    name = ''
    who = NOBODY

    def __init__(self, severity: Severity, text: str, operator: str = '', remedy: str = '',
                 operator_remedy: str = '', *, one: str = '', operator_one: str = '',
                 earlier: Sequence[str] = (), **nested: Sequence['Code']) -> None:
        self.severity, self.text, self.one = severity, text, one or text
        self.operator, self.operator_one = operator or text, operator_one or operator or self.one
        self.remedy, self.operator_remedy = remedy, operator_remedy or remedy
        self.nested = nested
        self.templates = (*filter(None, [one]), text, *earlier)
        self.formats = {name: spec or '' for _, name, spec, _ in Formatter().parse(text) if name}
        self._lists = [name for name in nested if self.formats[name]]

    def __set_name__(self, table: type, name: str) -> None:
        self.name = name.lower()

    def __repr__(self) -> str:
        return self.name

    def __call__(self, **args: Any) -> 'Reason':
        """Return the reason with these arguments."""
        for name in self.nested:  # one that is left out or empty is NONE
            value = args.get(name) or ReasonTable.NONE()
            args[name] = _Several(value) if name in self._lists else value
        return Reason(self.sentence(args), self, args)

    def sentence(self, args: Dict[str, Any]) -> str:
        """Return the engineer's sentence for some arguments."""
        return (self.one if args.get('count') == 1 else self.text).format_map(args)

    def also_read(self, templates: Sequence[str]) -> None:
        """Add sentences that `ReasonTable.read` takes for this row."""
        self.templates = tuple(dict.fromkeys((*self.templates, *templates)))

    def pattern(self, name: str) -> str:
        """Return the regular expression of an argument; of a list, that of one item."""
        if name not in self.nested:
            return _TYPES.get(self.formats[name][-1:], _TEXT)[0]
        options = [code.expression(template, False) for code in self.nested[name]
                   for template in code.templates]
        return f'(?:{"|".join(options) if options else _TEXT[0]})'

    def expression(self, template: str, captures: bool = True) -> str:
        """Return the regular expression of one of the templates."""
        expression = ''
        for literal, name, _, _ in Formatter().parse(template):
            expression += re.escape(literal)
            if name:
                value = _TEXT[0] if name in self._lists else self.pattern(name)
                is_first = captures and f'(?P<{name}>' not in expression
                expression += f'(?P<{name}>{value})' if is_first else value
        return expression


class Need(Code):
    """A row about an order or a robot. `who` decides whether it is on the operator's list."""

    def __init__(self, who: Who, severity: Severity, *texts: str, **more: Any) -> None:
        if not isinstance(who, Who):
            raise TypeError(f'the first argument of a reason must be PERSON, NOBODY or AS_CAUSE, '
                            f'got {who!r}')
        super().__init__(severity, *texts, **more)
        self.who = who


class Reason(str):
    """A code with its arguments. As a `str` it is the engineer's sentence."""

    __slots__ = ('code', 'args')
    code: Code
    args: Dict[str, Any]

    def __new__(cls, text: str, code: Code, args: Dict[str, Any]) -> 'Reason':
        reason = super().__new__(cls, text)
        reason.code, reason.args = code, args
        return reason

    def __reduce__(self) -> tuple:
        """Copy and pickle the sentence only, as messages do."""
        return str, (str(self),)

    def with_parts(self, convert: Callable[['Reason'], Any]) -> Dict[str, Any]:
        """Return the arguments, with `convert` applied to each nested reason."""
        def converted(value: Any) -> Any:
            if isinstance(value, _Several):
                return _Several(map(converted, value))
            return convert(value) if isinstance(value, Reason) else value
        return {name: converted(value) for name, value in self.args.items()}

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

    def needing_person(self) -> Optional['Reason']:
        """Return the part for which a person is needed, None if this passes by itself."""
        if self.code.who is not AS_CAUSE:
            return self if self.code.who is PERSON else None
        for value in self.args.values():
            if isinstance(value, _Several) and all(part.needing_person() for part in value):
                return self
            if isinstance(value, Reason) and (part := value.needing_person()):
                return part
        return None

    @property
    def operator_text(self) -> str:
        """Return the operator's sentence."""
        template = self.code.operator_one if self.args.get('count') == 1 else self.code.operator
        return template.format_map({name: getattr(value, 'operator_text', value)
                                    for name, value in self.args.items()})

    @property
    def arguments(self) -> Dict[str, Any]:
        """Return the arguments for JSON; a nested reason is an object, or None if it is absent."""
        return {name: _plain(value) for name, value in self.args.items()}

    def remedy(self, for_operator: bool = False, /, **context: Any) -> str:
        """Return the first remedy among `parts`, or ''; `context` adds to the arguments."""
        for part in self.parts():
            if template := part.code.operator_remedy if for_operator else part.code.remedy:
                return template.format_map({**context, **part.args})
        return ''


def _plain(value: Any) -> Any:
    if isinstance(value, _Several):
        return [_plain(part) for part in value]
    if isinstance(value, Reason):
        return {'code': value.code.name, 'arguments': value.arguments} if value else None
    return None if isinstance(value, float) and not isfinite(value) else value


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
    OTHER = Need(PERSON, WARNING, '{text}')  # free text: of a person, a device or a later release

    @classmethod
    def codes(cls) -> Tuple[Code, ...]:
        """Return the rows in the order in which they are written, and then the inherited ones."""
        return tuple(row for table in cls.__mro__ if table is not ReasonTable
                     for row in vars(table).values() if isinstance(row, Code))

    @classmethod
    def read(cls: Any, text: str) -> Reason:
        """Return the reason behind a stored or received text: that of the first matching row."""
        if isinstance(text, Reason) and not any(  # a part that came in a message is only text
                type(part.args[name]) is str
                for part in text.parts() for name in part.code.nested):
            return text
        return _read(cls, str(text))


def as_reason(value: Optional[str]) -> Reason:
    """Return a value as a reason, without reading it: plain text has the code OTHER."""
    if isinstance(value, Reason):
        return value
    return Reason(value, ReasonTable.OTHER, {'text': value}) if value else _NO_REASON


_NO_REASON = ReasonTable.NONE()


@lru_cache(maxsize=4096)
def _templates(table: Any, among: Tuple[Code, ...]) -> Tuple[Tuple[str, str, Code], ...]:
    """Return each template with its longest literal, which rules out most texts quickly."""
    return tuple((max((part[0] for part in Formatter().parse(template)), key=len, default=''),
                  template, code)
                 for code in among or table.codes() for template in code.templates)


@lru_cache(maxsize=4096)
def _compiled(code: Code, template: str) -> 're.Pattern[str]':
    return re.compile(code.expression(template), re.DOTALL)


@lru_cache(maxsize=4096)
def _read(table: Any, text: str, among: Tuple[Code, ...] = ()) -> Reason:
    if not text:
        return ReasonTable.NONE()
    for literal, template, code in _templates(table, among) if len(text) <= _READ_MAX else ():
        if literal in text and (match := _compiled(code, template).fullmatch(text)):
            found = match.groupdict()
            args = {name: _argument(table, code, name, found.get(name, ''))
                    for name in code.formats}
            if template == code.one != code.text:
                args['count'] = 1
            return Reason(text, code, args)
    return ReasonTable.OTHER(text=text)


def _argument(table: Any, code: Code, name: str, text: str) -> Any:
    """Return the value of an argument. One that the matching template lacks is 1 or empty."""
    spec = code.formats[name]
    if name not in code.nested:
        kind = _TYPES.get(spec[-1:], _TEXT)[1]
        return text if kind is str else kind(text or 1)
    among = tuple(code.nested[name])
    if not spec:
        return _read(table, text, among)
    items = re.findall(f'({code.pattern(name)}|.*?)(?:{re.escape(spec)}|$)', text, re.DOTALL)
    return _Several(_read(table, item, among) for item in items if item)
