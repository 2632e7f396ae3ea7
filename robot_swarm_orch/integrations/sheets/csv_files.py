# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads CSV files as spreadsheets save them: any separator, any Unicode, or an old code page.

Old code pages look like each other. Those of Western and Central Europe are read where both say
the same, or where the names of the columns make sense in one of them alone; else people are asked.
"""

from contextlib import suppress
import csv
from itertools import islice
import re
from typing import Callable, Iterator, List, Sequence

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import Row, ROWS_MAX, Table, unguarded
from robot_swarm_orch.integrations.sheets.file_options import OptionHint
from robot_swarm_orch.util.text_files import decoded, is_text

SEPARATORS = (';', ',', '\t', '|')
HEAD_ROWS = 60
"""The header is one of so many rows."""
ROW_MAX = 1_000_000
"""Characters in a row."""
CELLS_MAX = 4_000_000

Known = Callable[[Sequence[str]], int]
"""Returns how many names of columns it knows among the cells of a row."""

_PAGES = ('cp1252', 'cp1250')
_DECLARED = re.compile(r'sep=(.)(?:\r\n?|\n)', re.IGNORECASE).match
_LINE = re.compile(r'[^\r\n]+(?:\r\n?|\n)?|\r\n?|\n').finditer
_WORD = re.compile(rb'(?<![^\s;,|"])[^\s;,|"\x80-\xff]*[\x80-\xff][^\s;,|"]*').finditer
# Between letters these are marks in both pages, so the text is from DOS or an old Macintosh.
_FOREIGN = re.compile(rb'[A-Za-z][\x80-\x89\x8b\x8d\x8f-\x91\x93-\x99\x9b\x9d][a-z]').search


def read_csv(data: bytes, file: str, known: Known, encoding: str = '') -> Table:
    """
    Return the table in a CSV file, cut off after ROWS_MAX + 1 rows.

    The separator that makes most names of columns is taken.
    encoding: as Python calls it, '' to find it out.
    """
    text = _in(data, file, encoding) if encoding else _text_of(data, file, known)
    declared = _DECLARED(text)
    if declared:
        text = text[declared.end():]
    separator = declared[1] if declared else max(
        SEPARATORS, key=lambda sign: _names_in(text, sign, known))
    rows: List[Row] = []
    number = cell_count = 0
    try:
        for number, cells in enumerate(_records(text, separator, is_strict=True), 1):
            if not any(cells):
                continue
            cell_count += len(cells)
            if cell_count > CELLS_MAX:
                raise ConfigError(f'{file} has more than {CELLS_MAX:,} cells: delete unused '
                                  'columns, or split it')
            shown = tuple(map(unguarded, cells))
            if any(shown):
                rows.append(Row(number, shown))
            if len(rows) > ROWS_MAX:
                break
    except csv.Error as error:
        raise ConfigError(f'{file}, row {number + 1}: {error}. A cell that starts with a '
                          'quotation mark must end with one, and quotation marks inside it must '
                          'be doubled') from error
    return Table(tuple(rows), separator=separator)


def _records(text: str, separator: str, is_strict: bool) -> Iterator[List[str]]:
    """Yield the cells of each row; raises csv.Error, also before a row fills the memory."""
    size = 0

    def lines() -> Iterator[str]:
        nonlocal size
        for line in _LINE(text):
            size += line.end() - line.start()
            if size > ROW_MAX:
                raise csv.Error(f'it has more than {ROW_MAX:,} characters')
            yield line[0]
    for cells in csv.reader(lines(), delimiter=separator, strict=is_strict):
        size = 0
        yield cells


def _names_in(text: str, separator: str, known: Known) -> int:
    """Return how many names of columns the best row has, read with a separator."""
    best = 0
    with suppress(csv.Error):  # with the right separator it is reported later, with its row
        for cells in islice(_records(text[:ROW_MAX], separator, is_strict=False), HEAD_ROWS):
            best = max(best, known(cells))
    return best


def _in(data: bytes, file: str, encoding: str) -> str:
    """Return the text in an encoding that somebody named."""
    try:
        return data.decode(encoding).replace('\ufeff', '')
    except LookupError as error:
        raise ConfigError(f'unknown --encoding {encoding!r}. Examples: utf-8, cp1252 (Western '
                          'Europe), cp1250 (Central Europe), cp1251 (Cyrillic)') from error
    except UnicodeError as error:
        raise ConfigError(f'{file} is not valid {encoding}: {error}') from error


def _differs(word: bytes, known: Known) -> bool:
    """Return whether a word is another one in each code page, but for names of columns."""
    readings = {word.decode(page, 'replace') for page in _PAGES}
    return len(readings) > 1 and not all(known([reading]) for reading in readings)


def _text_of(data: bytes, file: str, known: Known) -> str:
    """Return the text of a file that does not say how it is encoded; raises ConfigError."""
    try:
        return decoded(data)
    except UnicodeDecodeError as error:
        if not is_text(data):
            raise ConfigError(f'{file} is neither a text nor an XLSX file: save the table as '
                              '.xlsx or .csv') from error
    texts = [data.decode(page, 'replace') for page in _PAGES]
    unclear = next((found[0] for found in _WORD(data) if _FOREIGN(found[0])), b'')
    if not unclear:
        unclear = next((found[0] for found in _WORD(data) if _differs(found[0], known)), b'')
        names = [max(_names_in(text, sign, known) for sign in SEPARATORS) for text in texts]
        if not unclear or names[0] != names[1]:
            return texts[names.index(max(names))]
    readings = ' or '.join(f'{unclear[:80].decode(page, "replace")!r} ({page})'
                           for page in (*_PAGES, 'cp850'))
    raise ConfigError(OptionHint.ENCODING(file=file, readings=readings))
