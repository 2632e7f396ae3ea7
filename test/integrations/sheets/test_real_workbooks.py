# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Workbooks as openpyxl, XlsxWriter and LibreOffice write them."""

from datetime import date, datetime, time
import shutil
import subprocess
import tracemalloc
from zipfile import ZIP_BZIP2, ZIP_DEFLATED, ZipFile

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.orders import read_orders, Settings
from robot_swarm_orch.integrations.sheets.reading import FILE_MAX_BYTES

pytestmark = pytest.mark.tier('commit')

openpyxl = pytest.importorskip('openpyxl', reason='openpyxl is not installed')
xlsxwriter = pytest.importorskip('xlsxwriter', reason='XlsxWriter is not installed')

NOW = datetime(2026, 12, 21, 6, 0)
SHEET = 'xl/worksheets/sheet1.xml'
# Sheet -> rows; a pair is a value with its number format.
SHEETS = {
    'plain': [['Order', 'From', 'To', 'Pallet', 'Weight', 'Deadline', 'Remark'],
              [(8, '000'), 'Süd 1', 'b', (47, '"PAL-"0000'), (12.5, '0.0 "kg"'),
               (datetime(2026, 12, 24, 14, 30), 'dd.mm.yyyy hh:mm'), (20261224, 'yyyy-mm-dd')],
              ['o2', 'a', 'b', '340123451234567895', 3, (date(2026, 12, 24), 'yyyy-mm-dd')],
              ['o3', 'a', 'b', 'NULL', None, (time(14, 30), 'hh:mm')]],
    'wrong': [['From', 'To', 'Pallet', 'Weight', 'Deadline'],
              ['a', 'b', (340123451234567895, '0')], ['a', 'b', 1234567890123456],
              ['a', 'b', (date(2026, 1, 2), 'd-mmm')], ['a', 'b', None, (1.2, '0.0 "t"')],
              ['a', 'b', None, None, (20261224, 'yyyy-mm-dd')]],
    'formulas': [['From', 'To', 'Priority', 'Pallet'], ['a', 'b', '=100+100', '="PAL-"&A2'],
                 ['a', 'b', '=1-1', '=""']]}


def cells_of(rows):
    """Yield row and column from 0, value and format."""
    for row, cells in enumerate(rows):
        for column, cell in enumerate(cells):
            yield (row, column, *(cell if isinstance(cell, tuple) else (cell, 'General')))


def by_openpyxl(path, sheets=SHEETS, iso_dates=False):
    book = openpyxl.Workbook(iso_dates=iso_dates)
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row, column, value, code in cells_of(rows):
            sheet.cell(row + 1, column + 1, value).number_format = code
    book.save(path)


def by_xlsxwriter(path, sheets=SHEETS, **options):
    with xlsxwriter.Workbook(path, options) as book:
        for name, rows in sheets.items():
            sheet = book.add_worksheet(name)
            for row, column, value, code in cells_of(rows):
                sheet.write(row, column, value, book.add_format({'num_format': code}))


def by_libreoffice(path):
    """Let LibreOffice load a workbook, calculate it, and save it with its own writer."""
    if not shutil.which('soffice'):
        pytest.skip('LibreOffice is not installed: apt install libreoffice-calc')
    source = path.parent / 'source' / path.name
    source.parent.mkdir()
    by_openpyxl(source)
    subprocess.run(['soffice', f'-env:UserInstallation={(path.parent / "profile").as_uri()}',
                    '--headless', '--convert-to', 'xlsx:Calc MS Excel 2007 XML', '--outdir',
                    str(path.parent), str(source)], check=True, capture_output=True, timeout=300)
    with ZipFile(path) as archive:
        assert b'LibreOffice' in archive.read('docProps/app.xml')


WRITERS = {
    'openpyxl': by_openpyxl, 'openpyxl, ISO dates': lambda path: by_openpyxl(path, iso_dates=True),
    'XlsxWriter': by_xlsxwriter,
    'XlsxWriter, streaming, 1904': lambda path: by_xlsxwriter(
        path, constant_memory=True, date_1904=True), 'LibreOffice': by_libreoffice}


@pytest.fixture(scope='module', params=WRITERS)
def written(request, tmp_path_factory):
    """Return the name of a writer, and a function that reads a sheet of its workbook."""
    path = tmp_path_factory.mktemp('book') / 'orders.xlsx'
    WRITERS[request.param](path)
    return request.param, lambda sheet: read_orders(str(path), NOW, Settings(sheet=sheet))


def test_values_are_read_and_an_odd_date_in_an_unused_column_is_harmless(written):
    found = written[1]('plain')
    assert found.problems == ()
    assert [(one.order_id, one.pick, one.load_id, one.load_mass_kg,
             datetime.fromtimestamp(one.deadline_s)) for _, one in found.orders] == [
        ('008', 'Süd 1', 'PAL-0047', 12.5, datetime(2026, 12, 24, 14, 30)),
        ('o2', 'a', '340123451234567895', 3.0, datetime(2026, 12, 24, 23, 59, 59)),
        ('o3', 'a', '', 0.0, datetime(2026, 12, 21, 14, 30))]


def test_cells_that_a_spreadsheet_has_changed_are_rejected_one_by_one(written):
    found = written[1]('wrong')
    assert found.orders == ()
    expected = ['lost digits', 'lost digits', 'converted a name', 'formatted as t', '####']
    assert len(found.problems) == len(expected)
    for problem, words in zip(found.problems, expected):
        assert words in problem.words


def test_formulas_count_only_once_they_are_calculated(written):
    writer, read = written
    found = read('formulas')
    if writer == 'LibreOffice':
        assert [(one.priority, one.load_id) for _, one in found.orders] == [
            (200, 'PAL-a'), (0, '')]
    else:
        assert found.orders == ()
        assert ['never calculated' in problem.words for problem in found.problems] == [True] * 4


@pytest.fixture
def changed(tmp_path):
    """Return a function that saves a small workbook with its parts changed."""
    def save(changes, method=ZIP_DEFLATED):
        path = tmp_path / 'changed.xlsx'
        by_xlsxwriter(path, {'one': [['From', 'To'], ['a', 'b']]})
        with ZipFile(path) as archive:
            parts = {name: archive.read(name).decode() for name in archive.namelist()}
        with ZipFile(path, 'w', method) as archive:
            for name, text in parts.items():
                for part, old, new in changes:
                    text = text.replace(old, new) if part in (name, '*') else text
                archive.writestr(name, text)
        return str(path)
    return save


def more_rows(text):
    return SHEET, '</sheetData>', text + '</sheetData>'


def test_formatted_empty_rows_take_no_memory(changed):
    path = changed([more_rows(('<row>' + '<c s="1"/>' * 8 + '</row>') * 40_000)])
    tracemalloc.start()
    try:
        assert len(read_orders(path, NOW).orders) == 1
        assert tracemalloc.get_traced_memory()[1] < FILE_MAX_BYTES + 10e6  # a tree: 100 MB
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize('changes', [
    [(SHEET, '<dimension ref="A1:B2"/>', '<dimension ref="A1"/>')],
    [('xl/styles.xml', '<fill><patternFill patternType="none"/></fill>', '<fill/>')],
    [more_rows('<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>')],
    [('*', 'http://schemas.openxmlformats.org/spreadsheetml/2006/main',
      'http://purl.oclc.org/ooxml/spreadsheetml/main'),
     ('*', 'http://schemas.openxmlformats.org/officeDocument/2006/relationships',
      'http://purl.oclc.org/ooxml/officeDocument/relationships')]],
    ids=['wrong dimension', 'empty fill', 'last cell', 'strict'])
def test_unusual_workbooks_are_read(changed, changes):
    (_, order), = read_orders(changed(changes), NOW).orders
    assert (order.pick, order.drop) == ('a', 'b')


@pytest.mark.parametrize('changes, words', [
    ([more_rows('<row>' + f'<c>{" " * 40}' * 60_000)], 'row or text of more than 2 MB'),
    ([('xl/sharedStrings.xml', '<t>a</t>', f'<t>{"a" * 1_000_000}</t>'),
      more_rows('<row><c t="s"><v>2</v></c></row>' * 100)], '32,000,000 characters'),
    ([('xl/workbook.xml', '<sheets>', '<a/>' * 600_000 + '<sheets>')], 'more than 2 MB'),
    ([('xl/sharedStrings.xml', '<sst ', f'<!--{" " * 2000}--><!DOCTYPE a [<!ENTITY b "c">]><sst ')
      ], 'corrupt')], ids=['nesting', 'shared text', 'workbook', 'late DTD'])
def test_workbooks_beyond_the_limits_are_rejected(changed, changes, words):
    with pytest.raises(ConfigError, match=words):
        read_orders(changed(changes), NOW)


def test_a_compression_that_unpacks_without_a_limit_is_rejected(changed):
    with pytest.raises(ConfigError, match='compressed in a way'):
        read_orders(changed([], ZIP_BZIP2), NOW)
