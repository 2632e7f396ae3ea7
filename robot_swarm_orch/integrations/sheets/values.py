# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses numbers, timestamps, priorities and order kinds as people type them into cells.

ValueError says what is wrong with a cell, and how to write it. What may mean two things, such as
03/04/2026 or 1.234, is settled by the other cells of its column (`style_of`), or not read.
"""

from datetime import datetime, time, timezone, tzinfo
from functools import lru_cache
from math import isfinite
import re
from typing import Iterable, NamedTuple, Optional

from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.integrations.sheets.cells import CELL_MAX, Moment, Number, plain
from robot_swarm_orch.integrations.sheets.file_options import OptionHint
from robot_swarm_orch.integrations.sheets.time_zones import is_unique
from robot_swarm_orch.util.error_messages import explained

KINDS = {
    OrderKind.MOVE: 'move transport transfer umlagerung umlagern bewegen transporter deplacer '
                    'mover traslado transporte spostare trasporto verplaatsen transportuj '
                    'przewoz mover',
    OrderKind.GO: 'go drive fahren fahrt aller ir andare rijden jedz',
    OrderKind.ACT: 'act',
    OrderKind.INSPECT: 'inspect inspection inspizieren inspektion inspecter inspeccionar '
                       'ispezionare inspecteren inspekcja inspecionar',
    OrderKind.CHARGE: 'charge laden recharger cargar caricare opladen ladowanie carregar',
    OrderKind.PARK: 'park parken garer aparcar parcheggiare parkeren parkuj estacionar'}
PRIORITIES = {0: 'low niedrig basse baja bassa laag niski baixa',
              100: 'normal mittel normale normaal normalny',
              200: 'high urgent hoch haute alta hoog wysoki'}
EMPTY = frozenset(
    'empty free none leer frei vide libre vacio vuoto libero leeg vrij pusty puste wolny wolne '
    'vazio livre'.split())
FULL = frozenset(
    'full occupied taken stands stranded belegt voll besetzt occupe plein ocupado lleno occupato '
    'pieno bezet vol zajety zajete pelne ocupada cheio'.split())
"""What people write beside a storage place where nothing stands, or something."""

# Jan, January, Januar, janvier, ...: how the months begin, in the order of the year.
MONTHS = ('jan ene gen sty', 'feb fev lut', 'mar mrt mae', 'apr avr abr kwi',
          'may mai mei mag maj', 'jun juin giu cze', 'jul juil lug lip', 'aug aou ago sie',
          'sep set wrz', 'oct okt ott out paz', 'nov lis', 'dec dez dic gru')

DAYS_END = time(23, 59, 59)

_MONTHS = {start: number for number, starts in enumerate(MONTHS, 1) for start in starts.split()}
_KINDS = {word: kind for kind, words in KINDS.items() for word in words.split()}
_PRIORITIES = {word: value for value, words in PRIORITIES.items() for word in words.split()}
_MINUS = '\N{MINUS SIGN}'  # as documents have it
_NUMBER = re.compile(rf"([+{_MINUS}-]?\d[\d.,' ]*?)(E[+-]?\d+)?\s*(?:kg)?",
                     re.IGNORECASE).fullmatch
_IN_WORDS = re.compile(
    r'(?:[^\W\d]+\.?,? )?(?:(\d{1,2})[. -]+(?:de )?([^\W\d]{3,})|([^\W\d]{3,}) (\d{1,2}),)'
    r'[. -]+(?:de )?(\d{4}|\d\d)\b').match
_DATE = re.compile(r'(\d{1,4})([./-])(\d{1,2})\2(\d{4}|\d\d)').match
_TIME = re.compile(r'(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,](\d{1,6}))?)?\s*([ap])?\.?(?:m\.?)?'
                   r'\s*(?:uhr|h)?(z|utc|gmt|[+-]\d\d:?\d\d)?', re.IGNORECASE).fullmatch
# 3pm, 3.30pm, 330 pm, 15.30 Uhr, 15h30. Alone, 15.30 may be a number or a day, and 2h a duration.
_SPOKEN_TIME = re.compile(r'(\d{1,2}?)(?:([.h ]?)(\d\d))?\s*([ap]\.?m\.?|uhr)?',
                          re.IGNORECASE).fullmatch
_NOT_METRES = re.compile(
    r'\b(?:mm|cm|dm|km|ft|feet|foot|inch|inches|zoll|yd|yards|px|pixels?)\b').search
_BROKEN = re.compile(r'#+|#N/[AD]|#NV|#[¡¿]?[^\W\d]+(?:/0)?[!?]|Err:\d+').fullmatch
_CONTROL = re.compile(r'[\x00-\x1f\x7f]').search
_CUT = re.compile(r'\d(?:[.,]\d+)?E\+\d{2,}', re.IGNORECASE).fullmatch
_EXACT_BELOW = 1e15  # spreadsheets keep 15 digits of a number
_VALUE_MAX = 100  # characters of a number or a date


class Style(NamedTuple):
    """How a column writes: None where its cells do not tell."""

    day_first: Optional[bool] = None
    decimal: Optional[str] = None
    zone: Optional[tzinfo] = None  # of dates and times; None: local time


def yes(cell: str) -> bool:
    """Return whether a cell says yes."""
    word = plain(cell)
    if word not in ('yes', 'true', 'ja', 'wahr', 'x', '1', 'no', 'false', 'nein', 'falsch', '0'):
        raise ValueError(f'{cell!r} is neither yes nor no')
    return word in ('yes', 'true', 'ja', 'wahr', 'x', '1')


def style_of(cells: Iterable[str]) -> Style:
    """Return how a column writes dates and numbers, by the cells that can mean one thing only."""
    firsts, decimals = set(), set()
    for cell in cells:
        if not cell or len(cell) > _VALUE_MAX or isinstance(cell, (Number, Moment)):
            continue
        date = _DATE(cell)
        if date and len(date[1]) < 3 and date[2] != '.' and max(int(date[1]), int(date[3])) > 12:
            firsts.add(int(date[1]) > 12)
        marks = re.findall('[.,]', cell)
        if marks and not date and (len(set(marks)) > 1 or len(marks) == 1 and not re.search(
                r'^\D?[1-9]\d{0,2}[.,]\d{3}(?!\d)', cell)):
            decimals.add(marks[-1])
    return Style(firsts.pop() if len(firsts) == 1 else None,
                 decimals.pop() if len(decimals) == 1 else None)


def trouble(cell: str, is_name: bool) -> str:
    """Return why a cell does not say what was meant in it, '' if it may."""
    size_max = CELL_MAX if is_name else _VALUE_MAX
    if len(cell) > size_max:
        return f'has {len(cell)} characters; the limit is {size_max}: shorten it'
    if cell == '#NONE!':
        return ('has a formula that was never calculated: fix the formula, or recalculate all '
                '(Ctrl+Alt+F9 in Excel, Ctrl+Shift+F9 in LibreOffice) and save the file')
    if is_name and not cell.isprintable() and _CONTROL(cell):
        return f'{cell!r} contains an invalid character, such as a line break: type it again'
    if cell[0] in '#E' and _BROKEN(cell):
        return (f'shows {cell}: fix the formula or widen the column, then save the file in a '
                'spreadsheet')
    if is_name and (_CUT(cell) or isinstance(cell, Number) and abs(cell.value) >= _EXACT_BELOW):
        return (f'shows {cell}: a spreadsheet converted it to a number and lost digits. Format '
                'the column as text and enter it again')
    return ''


def is_rounded_sscc(cell: str) -> bool:
    """Return whether a text is 18 digits that end in 000, with a wrong GS1 check digit."""
    return (len(cell) == 18 and cell.isdecimal() and cell.endswith('000')
            and sum(int(digit) * (1 if place % 2 else 3) for place, digit in enumerate(cell)) % 10
            != 0)


def number(cell: str, style: Style) -> float:
    """Return a number, with whatever marks for decimals and thousands."""
    if isinstance(cell, Number):
        return cell.value
    found = _NUMBER(cell)
    if not found:
        raise ValueError(f'{cell!r} is not a number')
    digits = re.sub("[ ']", '', found[1]).replace(_MINUS, '-')
    marks = re.findall('[.,]', digits)
    if len(marks) == 1 and not style.decimal and re.fullmatch(r'[+-]?[1-9]\d{0,2}.\d{3}', digits):
        whole, part = re.split('[.,]', digits)
        raise ValueError(f'{cell!r} is ambiguous: it could be {whole}{part} or {whole} with '
                         f'decimals. Write {whole}{part} or {digits}0')
    decimal = marks[-1] if len(set(marks)) > 1 else style.decimal or (marks or ['.'])[-1]
    if digits.count(decimal) > 1:
        decimal = '.' if decimal == ',' else ','
    whole, _, part = digits.partition(decimal)
    value = float(f'{re.sub("[.,]", "", whole)}.{part or 0}{found[2] or ""}')
    if not isfinite(value):
        raise ValueError(f'{cell!r} is too large')
    return value


def moment(cell: str, style: Style, now: datetime,
           otherwise: Optional[time] = DAYS_END) -> datetime:
    """
    Return the local time that a cell means at `now`.

    otherwise: time of a date alone, None if it needs one. A time alone is that of today.
    """
    try:
        written = _written(cell, style, now.astimezone(style.zone) if style.zone else now,
                           otherwise)
        written = written.replace(tzinfo=written.tzinfo or style.zone)
        if not is_unique(written):
            raise ValueError(f'{cell!r} is ambiguous or does not exist because of a daylight '
                             'saving time change: add its offset, such as +01:00')
        return datetime.fromtimestamp(written.timestamp()) if written.tzinfo else written
    except (OverflowError, OSError) as error:
        raise ValueError(f'{cell!r} must be between 1970 and 2038') from error


def _written(cell: str, style: Style, now: datetime, otherwise: Optional[time]) -> datetime:
    """Return the date and time in a cell, with a time zone only if the cell has one."""
    if isinstance(cell, Moment):
        date = cell.value if cell.has_date else now
        return _complete(cell, date, cell.value.time() if cell.has_time else otherwise)
    cell = _in_digits(cell)
    found = _DATE(cell)
    date = _date(cell, found, style) if found else now
    rest = cell[found.end():].strip(' ,T') if found else cell
    if not rest and found:
        return _complete(cell, date, otherwise)
    clock = _TIME(_with_colon(rest, bool(found)))
    if not clock:
        raise ValueError(f'{cell!r} is not a date and time: ' + (
            'format the column as dates, or ' * bool(_NUMBER(cell))
            + 'write it as YYYY-MM-DD HH:MM, or as HH:MM for today'))
    hour, minute, second = int(clock[1]), int(clock[2]), int(clock[3] or 0)
    if clock[5]:
        if not 1 <= hour <= 12:
            raise ValueError(f'{cell!r} has an invalid hour for a.m. or p.m.')
        hour = hour % 12 + 12 * (clock[5].lower() == 'p')
    with explained(f'{cell!r} is not a date and time', ValueError, kind=ValueError):
        return _zoned(datetime.combine(date, time(
            hour, minute, second, int((clock[4] or '0').ljust(6, '0')))), clock[6] or '')


def _with_colon(text: str, has_date: bool) -> str:
    """Return a time of day with a colon, if it can be nothing else; otherwise the text."""
    found = _SPOKEN_TIME(text)
    if found and (found[4] or found[2] in ('h', 'H') or has_date and found[2] == '.'):
        return f'{found[1]}:{found[3] or "00"}{found[4] or ""}'
    return text


def _in_digits(cell: str) -> str:
    """Return a text whose date has its month as a number, not as a word."""
    found = _IN_WORDS(cell)
    word = plain(found[2] or found[3]) if found else ''
    month = _MONTHS.get(word[:4]) or _MONTHS.get(word[:3])
    if not found or not month:
        return cell
    return f'{found[1] or found[4]}.{month}.{found[5]}{cell[found.end():]}'


def _complete(cell: str, date: datetime, clock: Optional[time]) -> datetime:
    if clock is None:
        raise ValueError(f'{cell!r} lacks the time of day')
    return datetime.combine(date, clock)


def _zoned(clock: datetime, zone: str) -> datetime:
    """Return a date and time with the zone that is written behind it, if any."""
    if not zone:
        return clock
    if zone.lower() in ('z', 'utc', 'gmt'):
        return clock.replace(tzinfo=timezone.utc)
    return datetime.fromisoformat(f'{clock.isoformat()}{zone[:3]}:{zone[-2:]}')


def _date(cell: str, found: 're.Match[str]', style: Style) -> datetime:
    """Return the day that a date means: year first, day first with dots, else as its column."""
    first, sign, second, third = found.groups()
    if len(first) > 2:
        year, month, day = first, second, third
    else:
        day_first = True if sign == '.' or int(first) > 12 else (
            False if int(second) > 12 else first == second or style.day_first)
        if day_first is None:
            raise ValueError(OptionHint.DATES(cell=repr(cell), first=first, second=second,
                                              year=third.rjust(4, '2')))
        day, month, year = (first, second, third) if day_first else (second, first, third)
    with explained(f'{cell!r} is not a date', ValueError, kind=ValueError):
        return datetime(int(year) + 2000 * (len(year) == 2), int(month), int(day))


@lru_cache(maxsize=1000)
def priority(cell: str) -> int:
    """Return a priority, 0 to 255, or a word for one."""
    word = _PRIORITIES.get(plain(cell).strip())
    if word is not None:
        return word
    value = number(cell, Style()) if _NUMBER(cell) else -1
    if value != int(value) or not 0 <= value <= 255:
        raise ValueError(f'{cell!r} must be a whole number from 0 to 255, or low, normal or high')
    return int(value)


@lru_cache(maxsize=1000)
def kind(cell: str) -> OrderKind:
    """Return the kind of order that a word means."""
    found = _KINDS.get(plain(cell).strip())
    if found is None:
        raise ValueError(f'{cell!r} is not one of move, go, inspect, charge and park')
    return found


def other_unit(name: str) -> str:
    """Return the unit in the name of a column of lengths if that is not the metre, else ''."""
    found = _NOT_METRES(plain(name))
    return found[0] if found else ''
