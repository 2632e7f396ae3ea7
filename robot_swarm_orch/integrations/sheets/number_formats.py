# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns the number in a cell into the text that its number format shows, keeping its value."""

from datetime import datetime, time
from functools import lru_cache, partial
from math import isfinite
import re
from typing import Callable, List, Optional, Tuple

from openpyxl.styles.numbers import builtin_format_code
from openpyxl.utils.datetime import from_excel
from robot_swarm_orch.integrations.sheets.cells import Moment, Number

NO_DATE = '########'
"""What spreadsheets show for a number with a date format that is no date."""

Show = Callable[[float], str]

_CODE_MAX = 255  # characters; Excel's limit
_LOCAL_DATES = {*range(27, 37), *range(50, 59)}  # built-in formats that depend on the language
_TOKEN = re.compile(r'"([^"]*)"|\\(.)|\[[^]]*\]|[_*].|([-+() ])|(.)', re.DOTALL)


@lru_cache(maxsize=1024)
def show_of(format_id: int, code: Optional[str], epoch: datetime) -> Show:
    """Return how a format shows numbers. code: None for a built-in format. epoch: day 0."""
    if code is None:
        code = 'yyyy-mm-dd hh:mm' if format_id in _LOCAL_DATES else builtin_format_code(format_id)
    tokens = _TOKEN.findall((code or '')[:_CODE_MAX].split(';')[0])
    signs = ''.join(token[3] for token in tokens).lower()
    literal = ''.join(''.join(token[:3]) for token in tokens)
    if signs != 'general' and re.search('[dmyhs]', signs):
        return partial(_date, epoch, re.search('[hs]', signs) is not None)
    if signs and not signs.strip('0#') and (signs.count('0') > 1 or literal):
        return partial(_masked, tokens, literal)
    return partial(plain_number, unit=literal)


def plain_number(value: float, unit: str = '') -> str:
    """Return a number without a format; spreadsheets show fifteen digits at most."""
    if not isfinite(value):
        return '#NUM!'
    return Number(f'{value:.15g}', value, unit)


def _date(epoch: datetime, has_time: bool, days: float) -> str:
    """Return a date and time; less than one day is a time of day."""
    if not days >= (0.0 if has_time or days % 1.0 else 1.0):
        return NO_DATE
    try:
        value = from_excel(days, epoch)
    except (OverflowError, ValueError):
        return NO_DATE
    if isinstance(value, time):
        return Moment(datetime.combine(epoch, value), has_date=False)
    return Moment(value, has_time=has_time or days % 1.0 > 0.0)


def _masked(tokens: List[Tuple[str, ...]], unit: str, value: float) -> str:
    """Return a number in a format such as 000 or "PAL-"0000."""
    if not isfinite(value):
        return '#NUM!'
    digits, shown, places = f'{abs(value):.0f}', '', sum(bool(token[3]) for token in tokens)
    for quoted, escaped, literal, sign in reversed(tokens):
        if sign:
            places -= 1
            taken = digits if not places else digits[-1:]
            digits = digits[:-1]
            shown = (taken or sign.replace('#', '')) + shown
        else:
            shown = quoted + escaped + literal + shown
    return Number(f'-{shown}' if value < 0 else shown, value, unit)
