# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads the sheets of an XLSX file (ISO/IEC 29500) with openpyxl.

openpyxl decodes the workbook, its strings and its cells. It gets them element by element from
`xlsx_archive.py` instead of through `load_workbook`, which has no limits, makes an object of each
empty cell, and in its streaming mode reports neither merged cells, hidden rows, nor whether a
value is the result of a formula.
"""

from datetime import date, datetime, time
from io import BytesIO
from typing import Any, Dict, Iterator, List, Tuple
import warnings
from xml.etree.ElementTree import Element, ParseError
from zipfile import BadZipFile, ZipFile
import zlib

from openpyxl.cell.text import Text
from openpyxl.reader.excel import ExcelReader
from openpyxl.utils.cell import coordinate_to_tuple, range_boundaries
from openpyxl.utils.escape import unescape
from openpyxl.worksheet._reader import FORMULA_TAG, VALUE_TAG, WorkSheetParser
from openpyxl.xml.constants import SHARED_STRINGS
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import (
    COLUMNS_MAX, letter, Moment, Row, ROWS_MAX, Table)
from robot_swarm_orch.integrations.sheets.number_formats import plain_number, Show, show_of
from robot_swarm_orch.integrations.sheets.xlsx_archive import Archive, TooLarge
from robot_swarm_orch.util.spelling import composed

NO_RESULT = '#NONE!'
"""What a cell says whose formula nobody has calculated, as in files that programs write."""
CELLS_MAX = 1_000_000
CHARACTERS_MAX = 32_000_000
"""Limits for all sheets together; a shared or merged text counts in each cell that shows it."""

_STYLES_MAX = 200_000
_TRUE = ('1', 'true')
_Rows = List[Tuple[int, List[str]]]


def sheets_in(data: bytes, file: str) -> Iterator[Table]:
    """Return the visible sheets in the bytes of a file, each cut off after ROWS_MAX + 1 rows."""
    try:
        with Archive(data) as archive, warnings.catch_warnings():
            warnings.simplefilter('ignore')  # about what openpyxl could not write back
            return iter(list(_Workbook(archive).tables()))
    except TooLarge as error:
        raise ConfigError(f'{file} {error}: delete empty rows and other sheets, or split it'
                          ) from error
    except (BadZipFile, ParseError, LookupError, ValueError, TypeError, AttributeError, OSError,
            OverflowError, EOFError, RuntimeError, zlib.error) as error:
        raise ConfigError(f'{file} is not an XLSX file, or is corrupt ({str(error)[:200]}): open '
                          'it in a spreadsheet and save it as .xlsx') from error


class _Workbook:
    """The parts of a file that lead to its cells."""

    def __init__(self, archive: Archive):
        """Read what all sheets share."""
        self._archive = archive
        self._cells_left, self._characters_left = float(CELLS_MAX), CHARACTERS_MAX
        empty = BytesIO()
        ZipFile(empty, 'w').close()
        reader = ExcelReader(empty, read_only=True, keep_links=False)
        reader.archive = archive
        reader.read_manifest()
        reader.read_workbook()
        self._book, self._epoch = reader.parser, reader.wb.epoch
        # Programs that cannot calculate store 0 as each result, and ask for a calculation.
        self._is_uncalculated = any(
            element.tag.endswith('}calcPr') and (
                element.get('fullCalcOnLoad') in _TRUE or element.get('calcOnSave') in (
                    '0', 'false'))
            for _, element in archive.elements(self._book.workbook_part_name, 1))
        strings = reader.package.find(SHARED_STRINGS)
        self._parser = WorkSheetParser(
            None, self._strings(strings.PartName[1:]) if strings else [], data_only=True)
        self._shows = self._formats()

    def tables(self) -> Iterator[Table]:
        """Return each sheet that is not hidden."""
        for sheet, link in self._book.find_sheets():
            if sheet.state in ('visible', None) and link.Type.endswith('/worksheet'):
                yield self._table(sheet.name, link.target)

    def _strings(self, part: str) -> List[str]:
        """Return the shared strings."""
        texts: List[str] = []
        for _, item in self._archive.elements(part, 1) if part in self._archive.NameToInfo else ():
            if len(texts) == CELLS_MAX:
                raise TooLarge(f'has more than {CELLS_MAX:,} strings')
            is_plain = len(item) == 1 and item[0].tag.endswith('}t')
            texts.append((item[0].text or '') if is_plain else Text.from_tree(item).content)
        return texts

    def _formats(self) -> List[Show]:
        """Return for each style how it shows a number; fonts and fills are not looked at."""
        part = next((link.target for link in _links(self._book)
                     if link.Type.endswith('/styles')), None)
        codes: Dict[int, str] = {}
        ids: List[int] = []
        for parent, item in self._archive.elements(part, 2) if part else ():
            if parent == 'numFmts':
                codes[int(item.get('numFmtId', 0))] = item.get('formatCode', '')
            elif parent == 'cellXfs':
                ids.append(int(item.get('numFmtId', 0)))
            if len(ids) + 100 * len(codes) > _STYLES_MAX:
                raise TooLarge('has too many cell formats')
        shows = {number: show_of(number, codes.get(number), self._epoch) for number in set(ids)}
        return [shows[number] for number in ids]

    def _table(self, name: str, part: str) -> Table:
        """Return the rows of a sheet in which something stands."""
        rows: _Rows = []
        merges, hidden, cut = [], [], []
        number = 0
        for parent, element in self._archive.elements(part, 2):
            if parent == 'mergeCells':
                self._count(1, 0)
                merges.append(element.get('ref', ''))
            elif parent == 'sheetData':
                number = int(element.get('r') or number + 1)
                cells = self._cells(element) if any(map(len, element)) else []
                if len(cells) > COLUMNS_MAX:
                    cut.append(number)
                if any(cells[:COLUMNS_MAX]):
                    rows.append((number, cells[:COLUMNS_MAX]))
                    if element.get('hidden') in _TRUE:
                        hidden.append(number)
                if len(rows) > ROWS_MAX:
                    break
        self._spread(rows, merges)
        remarks = []
        if hidden:
            remarks.append(f'{len(hidden)} rows are hidden, for example by a filter, but are '
                           f'still read; first row {hidden[0]}')
        if cut:
            remarks.append(f'columns after {letter(COLUMNS_MAX - 1)} are not read, but row '
                           f'{cut[0]} has data there')
        return Table(tuple(Row(number, tuple(cells)) for number, cells in rows), name,
                     tuple(remarks))

    def _cells(self, row: Element) -> List[str]:
        """Return the texts of a row from column A on; one more than COLUMNS_MAX at most."""
        cells: List[str] = []
        column = -1
        for cell in row:
            reference = cell.get('r')
            column = coordinate_to_tuple(reference)[1] - 1 if reference else column + 1
            if len(cell) or column < COLUMNS_MAX:
                cells += [''] * (min(column, COLUMNS_MAX) + 1 - len(cells))
            if len(cell) and column < COLUMNS_MAX:
                cells[column] = self._shown(cell)
                self._count(1, len(cells[column]))
        self._count(len(cells) / 32 + len(row) / 8, 0)  # empty cells cost less, but not nothing
        return cells

    def _shown(self, cell: Element) -> str:
        """Return the text that a cell shows. A bad value spoils its cell, not the workbook."""
        if cell.find(FORMULA_TAG) is not None and cell.get('t') != 'inlineStr':
            result = cell.findtext(VALUE_TAG)
            if (result in (None, '', '0') if self._is_uncalculated
                    else not result and cell.get('t') != 'str'):
                return NO_RESULT
        try:
            parsed = self._parser.parse_cell(cell)
            return self._text_of(parsed['value'], parsed['style_id'] or 0)
        except (ValueError, OverflowError):
            return '#VALUE!'

    def _text_of(self, value: object, style: int) -> str:
        """Return the text for a value of openpyxl's."""
        if isinstance(value, str):
            return composed(unescape(value) if '_x' in value else value)
        if value is None or isinstance(value, bool):
            return '' if value is None else str(value).upper()
        if isinstance(value, (int, float)):
            show = self._shows[style] if 0 <= style < len(self._shows) else plain_number
            return show(float(value))
        if isinstance(value, datetime):
            return Moment(value)
        if isinstance(value, date):
            return Moment(datetime.combine(value, time()), has_time=False)
        if isinstance(value, time):
            return Moment(datetime.combine(self._epoch, value), has_date=False)
        return str(value)  # a duration

    def _count(self, cells: float, characters: int) -> None:
        """Count what is kept in memory; raises TooLarge."""
        self._cells_left -= cells
        self._characters_left -= characters
        if self._cells_left < 0 or self._characters_left < 0:
            raise TooLarge(f'has more than {CELLS_MAX:,} cells or {CHARACTERS_MAX:,} characters')

    def _spread(self, rows: _Rows, merges: List[str]) -> None:
        """Write what merged cells show into each of them."""
        at = dict(rows)
        width = max((len(cells) for _, cells in rows), default=0)
        left = width * len(rows)
        for merge in merges:
            west, top, east, bottom = _corners(merge)
            shown = at[top][west] if top in at and west < len(at[top]) else ''
            if not shown:
                continue
            columns = range(west, min(east + 1, width))
            numbers = range(top, bottom + 1) if bottom - top < len(at) else at
            self._count(len(numbers) / 32, 0)
            for number in [number for number in numbers
                           if number in at and top <= number <= bottom]:
                left -= len(columns)
                if left < 0:
                    raise ValueError('merged cells overlap')
                self._count(len(columns) / 32, len(columns) * len(shown))
                cells = at[number]
                cells += [''] * (columns.stop - len(cells))
                cells[west:columns.stop] = [shown] * len(columns)


def _links(book: Any) -> List[Any]:
    """Return the relationships of a workbook; openpyxl 3.1.3 changed how it holds them."""
    links = book.rels
    return list(links.values() if isinstance(links, dict) else links.Relationship)


def _corners(reference: str) -> Tuple[int, int, int, int]:
    """Return first column (from 0), first row, last column and last row of a range."""
    x0, y0, x1, y1 = range_boundaries(reference)
    return min(x0, x1) - 1, min(y0, y1), max(x0, x1) - 1, max(y0, y1)
