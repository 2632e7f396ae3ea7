# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Names as people write them: which are the same, which may be, and what was probably meant.

Doors compare names letter by letter, in one form (`composed`). What does not fit is answered with
the names that somebody may have meant: `Station_3` is `station_03`, `1` is `r001`. A number counts
as a number and is never taken for another one, since the next aisle is not what anybody meant.
"""

from difflib import get_close_matches
from heapq import nsmallest
from os.path import commonprefix
import re
from typing import Dict, Iterable, List
from unicodedata import normalize

# Comparing two names takes tens of microseconds, and a leader that is asked for thousands of
# unknown places must not miss its heartbeats: so few are compared, found by a search through all.
_COMPARED_AT_MOST = 64
_NAMED_AT_MOST = 3
# What spreadsheets, web pages and file managers leave in copied names, and nobody sees: blanks of
# other kinds, soft hyphens, zero-width spaces, marks of the direction of writing.
_UNSEEN = {**dict.fromkeys((0xa0, *range(0x2000, 0x200b), 0x202f, 0x205f, 0x3000), ' '),
           **dict.fromkeys((0xad, 0x200b, 0x200e, 0x200f, *range(0x202a, 0x202f), 0x2060,
                            *range(0x2066, 0x206a), 0xfeff))}
_PARTS = re.compile(r'[0-9]+|[^\W0-9_]+')
_BETWEEN, _NO_NUMBER = r'(?:[^\w\n]|_)', r'[^0-9\n]'

_ros_name = re.compile(r'(?=.{1,64}\Z)[A-Za-z](?:_?[A-Za-z0-9])*').fullmatch
_id = re.compile(r'[A-Za-z0-9_.-]{1,64}').fullmatch


def is_ros_name(text: str) -> bool:
    """Return whether a robot or site may be called so: its topics are named after it."""
    return _ros_name(text) is not None


def is_id(text: str) -> bool:
    """Return whether an order, a command, a coordinator or a group of them may be called so."""
    return _id(text) is not None


class Renamed(str):
    """A name that logs and robots of earlier releases know by another one, `before`."""

    def __new__(cls, name: str, before: str):
        """Return a name with the other one."""
        self = super().__new__(cls, name)
        self.before = before
        return self


def composed(text: str) -> str:
    """
    Return a name in the one form that all doors compare.

    That is composed Unicode (NFC), without blanks around it and without what cannot be seen.
    """
    return (text if text.isascii() else normalize('NFC', text.translate(_UNSEEN))).strip()


def composed_fields(thing: object, *fields: str) -> Dict[str, object]:
    """Return {field: value} of the fields, a name or several each, that have another form."""
    result = {}
    for field in fields:
        value = getattr(thing, field)
        form = composed(value) if isinstance(value, str) else tuple(map(composed, value))
        if form != value:
            result[field] = form
    return result


def as_name(written: object, before: str = '') -> str:
    """
    Return the name that a file means, composed.

    before: what earlier releases took for the name, if not what is written. Where that is another
    one, the name comes back as `Renamed`.
    """
    if type(written) is Renamed:
        return written
    text = str(written)
    name, before = composed(text), before or text
    return name if name == before else Renamed(name, before)


def name_before(name: str) -> str:
    """Return what earlier releases call a name that `as_name` returned, '' for just the same."""
    return getattr(name, 'before', '')


def words_and_numbers(name: str) -> List[str]:
    """Return what a name is made of: `storage_07_2` of `storage`, `07` and `2`."""
    return _PARTS.findall(name)


def did_you_mean(word: str, known: Iterable[str]) -> str:
    """Return a question such as `: did you mean 'desk'?`, '' when no known name is alike."""
    found = alike(word, known)
    return f': did you mean {" or ".join(map(repr, found))}?' if found else ''


def alike(word: str, known: Iterable[str]) -> List[str]:
    """Return the known names that may be meant, the likeliest first."""
    text = '\n'.join(known)
    return (_same(word, text) or _near(word, text))[:_NAMED_AT_MOST]


def meant(word: str, known: Iterable[str]) -> str:
    """Return the name that is meant beyond doubt, '' if there is none, or more than one."""
    same = _same(word, '\n'.join(known))
    return same[0] if len(same) == 1 else ''


def _same(word: str, text: str) -> List[str]:
    """
    Return the lines of a text that say the same: but for case, blanks, dashes and leading zeros.

    A bare number means what has this number alone.
    """
    parts = words_and_numbers(composed(word))
    if not parts:
        return []
    if len(parts) == 1 and parts[0].isdigit():
        return _lines(f'{_NO_NUMBER}*{_exactly(parts)}{_NO_NUMBER}*', text)
    pattern = ''
    for before, part in zip(['', *parts], parts):
        must = '+' if before.isdigit() and part.isdigit() else '*'
        pattern += f'{_BETWEEN}{must}' + (_exactly([part]) if part.isdigit() else re.escape(part))
    return _lines(f'{pattern}{_BETWEEN}*', text)


def _near(word: str, text: str) -> List[str]:
    """Return the lines of a text that a slip of the pen may have turned into a word."""
    numbers = re.findall('[0-9]+', word)
    if numbers and not int(numbers[-1][-9:]):  # station_0: there is more to come
        del numbers[-1]
    found = _lines(f'{_NO_NUMBER}*{_exactly(numbers)}(?:{_NO_NUMBER}.*)?', text)
    if not found and len(numbers) > 1:  # in the same aisle at least
        found = _lines(f'{_NO_NUMBER}*{_exactly(numbers[:-1])}{_NO_NUMBER}.*', text)
    if len(found) > _COMPARED_AT_MOST:
        folded = word.casefold()
        found = nsmallest(_COMPARED_AT_MOST, found, lambda name: (-_kept(folded, name), name))
    return get_close_matches(word, found, _NAMED_AT_MOST)


def _kept(folded: str, name: str) -> int:
    """Return how many letters at both ends of a folded word are those of a name."""
    pair = folded, name.casefold()
    return len(commonprefix(pair)) + len(commonprefix([text[::-1] for text in pair]))


def _exactly(numbers) -> str:
    """Return a pattern of these numbers, one after another, whatever zeros lead them."""
    return f'{_NO_NUMBER}+'.join(f'0*{number.lstrip("0")}' if number.strip('0') else '0+'
                                 for number in numbers)


def _lines(pattern: str, text: str) -> List[str]:
    return re.findall(f'(?im)^{pattern}$', text)
