# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a table from a CSV or XLSX file."""

from itertools import islice
from typing import List, Optional

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import ROWS_MAX, Table
from robot_swarm_orch.integrations.sheets.csv_files import HEAD_ROWS, Known, read_csv
from robot_swarm_orch.integrations.sheets.file_options import OptionHint
from robot_swarm_orch.util.error_messages import file_errors
from robot_swarm_orch.util.missing_packages import importing, pip_install
from robot_swarm_orch.util.spelling import did_you_mean

FILE_MAX_BYTES = 32_000_000

_OTHERS = {b'\xd0\xcf\x11\xe0': 'an old Excel file (.xls), or protected by a password',
           b'mimetypeapplication/vnd.oasis.': 'an OpenDocument file (.ods)'}


def read_table(path: str, known: Known, sheet: str = '', encoding: str = '',
               data: Optional[bytes] = None) -> Table:
    """
    Return the table in a file; ConfigError says why there is none.

    known: how many names of columns it knows among the cells of a row. That finds the sheet that
    is meant, and how a CSV file is written. sheet, encoding: what people say of that, or ''.
    data: the content of an uploaded file; `path` then only names it in messages.
    """
    if data is None:
        data = _content(path)
    if len(data) > FILE_MAX_BYTES:
        raise ConfigError(f'{path} has more than {FILE_MAX_BYTES // 10 ** 6} MB: split it')
    other = next((words for start, words in _OTHERS.items() if start in data[:100]), '')
    if other:
        raise ConfigError(f'{path} is {other}: open it in a spreadsheet and save it as .xlsx')
    if data.startswith(b'PK'):
        table = _chosen(path, _sheets(data, path), known, sheet)
    else:
        table = read_csv(data, path, known, encoding)
    if len(table.rows) > ROWS_MAX:
        raise ConfigError(f'{path} has more than {ROWS_MAX} rows: split it')
    return table


def _content(path: str) -> bytes:
    with file_errors(f'cannot read {path}'), open(path, 'rb') as file:
        return file.read(FILE_MAX_BYTES + 1)


def _sheets(data: bytes, path: str) -> List[Table]:
    """Return the sheets of an XLSX file; openpyxl is slow to import, and CSV needs none."""
    with importing(f'reading {path} needs openpyxl and defusedxml: '
                   f'{pip_install("openpyxl defusedxml")}, or save it as .csv'):
        from robot_swarm_orch.integrations.sheets.xlsx_files import sheets_in
    return list(sheets_in(data, path))


def _chosen(path: str, tables: List[Table], known: Known, sheet: str) -> Table:
    """Return the sheet that is named, or the only one with names of columns."""
    names = [table.name for table in tables]
    if sheet:
        if sheet not in names:
            raise ConfigError(f'{path} has no sheet {sheet!r}' + (
                did_you_mean(sheet, names) or f'; it has {", ".join(map(repr, names))}'))
        return tables[names.index(sheet)]
    found = [max((known(row.cells) for row in islice(table.rows, HEAD_ROWS)), default=0)
             for table in tables]
    best = [table for table, count in zip(tables, found) if count > 1 and count == max(found)]
    if len(best) > 1:
        raise ConfigError(OptionHint.SHEET(
            file=path, sheets=' or '.join(repr(table.name) for table in best)))
    if best or tables:
        return (best or tables)[0]
    raise ConfigError(f'{path} has no visible sheet')
