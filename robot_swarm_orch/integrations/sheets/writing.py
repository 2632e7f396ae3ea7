# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes CSV and XLSX files that `reading.py` can read back; text cells stay text."""

import csv
from datetime import datetime
from io import BytesIO, StringIO
from pathlib import Path
import re
from typing import Callable, Dict, Iterable, List, Sequence, Union

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import escaped, guarded, NAME_FIELDS
from robot_swarm_orch.util.missing_packages import importing, pip_install

Cell = Union[str, int, float, datetime, None]
"""What can be written: text, a number, a local time, nothing."""

_WIDEST = 40
_THREE_DECIMALS = re.compile(r'-?\d+\.\d{3}').fullmatch


def check_name(path: str) -> None:
    """Raise ConfigError unless a table can be written to a new file of this name."""
    if Path(path).suffix.lower() not in _FORMS:
        raise ConfigError(f'{path} must end in {" or ".join(_FORMS)}')
    if Path(path).exists():
        raise ConfigError(f'{path} already exists and is not overwritten')


def write_table(path: str, names: Sequence[str], rows: Iterable[Sequence[Cell]]) -> None:
    """Write a table with a header into a new file, as CSV or XLSX by its name."""
    check_name(path)
    data = table_bytes(Path(path).suffix.lower(), names, rows)
    with open(path, 'xb') as file:
        file.write(data)


def table_bytes(suffix: str, names: Sequence[str], rows: Iterable[Sequence[Cell]]) -> bytes:
    """Return the content of a '.csv' or '.xlsx' file with a table."""
    return _FORMS[suffix](names, (_escaped(names, row) for row in rows))


def _escaped(names: Sequence[str], row: Sequence[Cell]) -> List[Cell]:
    """Return a row in which no name would be read back as a placeholder such as NULL."""
    return [escaped(cell, name) if isinstance(cell, str) and name in NAME_FIELDS else cell
            for name, cell in zip(names, row)] + list(row[len(names):])


def _csv(names: Sequence[str], rows: Iterable[Sequence[Cell]]) -> bytes:
    text = StringIO()
    writer = csv.writer(text)
    writer.writerow(names)
    writer.writerows(map(_in_csv, row) for row in rows)
    return text.getvalue().encode('utf-8-sig')  # without the mark Excel takes it for Windows-1252


def _in_csv(cell: Cell) -> Cell:
    """Return what stands for a cell: no formula, and no number that may have thousands."""
    if isinstance(cell, str):
        return guarded(cell)
    return f'{cell}0' if isinstance(cell, float) and _THREE_DECIMALS(str(cell)) else cell


def _xlsx(names: Sequence[str], rows: Iterable[Sequence[Cell]]) -> bytes:
    with importing(f'an .xlsx file needs openpyxl: {pip_install("openpyxl")}, or write .csv'):
        from openpyxl import Workbook
        from openpyxl.cell import WriteOnlyCell
        from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE
        from openpyxl.utils import get_column_letter
    book = Workbook(write_only=True)
    sheet = book.create_sheet('Table')
    sheet.freeze_panes = 'A2'
    table: List[List[Cell]] = [list(names), *map(list, rows)]
    for number, column in enumerate(zip(*table), 1):
        width = max(len(str(cell)) for cell in column if cell is not None)
        sheet.column_dimensions[get_column_letter(number)].width = min(width + 2, _WIDEST)

    def text(cell: str) -> WriteOnlyCell:
        made = WriteOnlyCell(sheet, ILLEGAL_CHARACTERS_RE.sub('\ufffd', cell))
        made.data_type = 's'  # whatever it begins with
        made.number_format = '@'  # so that it is text still when somebody has changed it
        return made
    for row in table:
        sheet.append([text(cell) if isinstance(cell, str) and cell else cell for cell in row])
    data = BytesIO()
    book.save(data)
    return data.getvalue()


_FORMS: Dict[str, Callable[[Sequence[str], Iterable[Sequence[Cell]]], bytes]] = {
    '.xlsx': _xlsx, '.csv': _csv}
