# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""XLSX files: cells are what people see in them, and what can't be read is refused at once."""

from datetime import datetime, time
from io import BytesIO
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from hypothesis import example, given, settings, strategies as st
import pytest
from robot_swarm_orch.domain.orders import Order, OrderKind
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.cells import guarded, letter, unguarded
from robot_swarm_orch.integrations.sheets.orders import COLUMNS, read_orders, rows_of, Settings
from robot_swarm_orch.integrations.sheets.writing import write_table
from robot_swarm_orch.integrations.sheets.xlsx_files import sheets_in
from robot_swarm_orch.util.spelling import composed

openpyxl = pytest.importorskip('openpyxl', reason='openpyxl is not installed')

NOW = datetime(2026, 12, 21, 6, 0)


@pytest.fixture
def book(tmp_path):
    """Return a workbook with a sheet, and a function that saves it and returns the path."""
    made = openpyxl.Workbook()

    def save(change=None):
        path = tmp_path / 'list.xlsx'
        made.save(path)
        if change:
            changed(path, change)
        return str(path)
    return made.active, save


def changed(path, change):
    """Write a file again with the text of its first sheet changed."""
    with ZipFile(path) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    sheet = 'xl/worksheets/sheet1.xml'
    parts[sheet] = change(parts[sheet].decode()).encode()
    with ZipFile(path, 'w', ZIP_DEFLATED) as archive:
        for name, data in parts.items():
            archive.writestr(name, data)


@pytest.mark.parametrize('value, code, shown', [
    (8, '000', '008'), (8, 'General', '8'), (12.5, 'General', '12.5'), (0.1 + 0.2, '0.00', '0.3'),
    (47, '"PAL-"0000', 'PAL-0047'), (1207, '00-00', '12-07'), (123456, '000', '123456'),
    (8, '000;-000', '008'), (1234, '#,##0', '1234'), (True, 'General', 'TRUE'),
    ('008', '@', '008'), (' x\u00a0', '@', 'x'), ('=1', '@', '=1'),
    (datetime(2026, 12, 24), 'dd.mm.yyyy', '2026-12-24'),
    (datetime(2026, 12, 24, 14, 30), 'dd.mm.yyyy', '2026-12-24 14:30:00'),
    (datetime(2026, 12, 24, 14, 30), '[$-407]d. mmmm yyyy hh:mm', '2026-12-24 14:30:00'),
    (time(14, 30), 'hh:mm', '14:30:00')])
def test_a_cell_is_the_text_that_people_see(book, value, code, shown):
    sheet, save = book
    sheet['B2'], sheet['B2'].number_format = value, code
    if isinstance(value, str):
        sheet['B2'].data_type = 's'
    table, = sheets_in(Path(save()).read_bytes(), 'list.xlsx')
    assert table.rows == ((2, ('', shown)),)


def test_dates_of_an_old_macintosh_are_the_same(tmp_path):
    """Its days are counted from 1904."""
    made = openpyxl.Workbook()
    made.epoch = openpyxl.utils.datetime.CALENDAR_MAC_1904
    made.active.append([datetime(2026, 12, 24, 14, 30)])
    made.save(tmp_path / 'mac.xlsx')
    table, = sheets_in((tmp_path / 'mac.xlsx').read_bytes(), 'mac.xlsx')
    assert table.rows[0].cells == ('2026-12-24 14:30:00',)


def test_merged_cells_say_the_same_in_each(book):
    sheet, save = book
    for row in (['Transport'], ['From', None, 'To', 'Priority'], ['a', None, 'b', 'high'],
                ['c', None, 'd'], ['e', None, 'f']):
        sheet.append(row)
    for cells in ('A1:D1', 'A2:B2', 'A3:B3', 'A4:B4', 'D3:D5'):
        sheet.merge_cells(cells)
    found = read_orders(save(), NOW)
    assert found.problems == ()
    assert [(order.pick, order.priority) for _, order in found.orders] == [
        ('a', 200), ('c', 200), ('e', 200)]


def test_hidden_rows_are_read_and_said(book):
    """Whoever filtered the list may believe that they are gone."""
    sheet, save = book
    for row in (['From', 'To'], ['a', 'b'], ['c', 'd']):
        sheet.append(row)
    sheet.row_dimensions[3].hidden = True
    found = read_orders(save(), NOW)
    assert len(found.orders) == 2 and 'row 3' in found.remarks[0]


def test_a_formula_without_a_result_is_no_empty_cell(book):
    sheet, save = book
    for row in (['From', 'To', 'Priority'], ['a', 'b', '=100+100']):
        sheet.append(row)
    assert 'fix the formula' in str(read_orders(save(), NOW).problems[0])
    found = read_orders(save(lambda text: text.replace('<v></v>', '<v>200</v>').replace(
        '<v />', '<v>200</v>').replace('<v/>', '<v>200</v>')), NOW)
    assert found.orders[0].order.priority == 200


def test_the_sheet_with_orders_is_found_or_asked_for(book):
    sheet, save = book
    sheet.append(['Read me'])
    for title in ('Monday', 'Hidden'):
        more = sheet.parent.create_sheet(title)
        more.append(['From', 'To'])
        more.append(['a', title])
    more.sheet_state = 'hidden'
    assert read_orders(save(), NOW).orders[0].order.drop == 'Monday'
    more.sheet_state = 'visible'
    with pytest.raises(ConfigError, match="choose one with --sheet, 'Monday' or 'Hidden'"):
        read_orders(save(), NOW)
    assert read_orders(save(), NOW, Settings(sheet='Hidden')).orders[0].order.drop == 'Hidden'
    with pytest.raises(ConfigError, match="no sheet 'monday': did you mean 'Monday'"):
        read_orders(save(), NOW, Settings(sheet='monday'))


@pytest.mark.parametrize('change, words', [
    (lambda text: text.replace('</sheetData>', ' ' * 70_000_000 + '</sheetData>'),
     'unpacks to more than 64 MB'),
    (lambda text: '<!DOCTYPE a [<!ENTITY b "c">]>' + text[text.index('<worksheet'):],
     'corrupt'),
    (lambda text: text[:-20], 'corrupt'),
    (lambda text: text.replace('</sheetData>', '</sheetData><mergeCells>'
                               + '<mergeCell ref="A1:XFD1048576"/>' * 3 + '</mergeCells>'),
     'merged cells overlap')], ids=['big', 'entities', 'cut', 'merged'])
def test_what_would_do_harm_is_refused(book, change, words):
    sheet, save = book
    sheet.append(['From', 'To'])
    with pytest.raises(ConfigError, match=words):
        read_orders(save(change), NOW)


def test_columns_are_called_as_in_spreadsheets():
    assert [letter(column) for column in (0, 25, 26, 701, 702)] == ['A', 'Z', 'AA', 'ZZ', 'AAA']


names = st.text(st.characters(codec='utf-8', exclude_categories=('C', 'Z')) | st.sampled_from(
    ' =+-@\'"0'), min_size=1, max_size=12).map(composed).filter(
        lambda text: text and ';' not in text and text not in '-\N{EN DASH}\N{EM DASH}')


@pytest.mark.tier('commit')
@given(names)
@example("'=1")
@example("''+1")
def test_a_guarded_text_comes_back(text):
    shown = guarded(text)
    assert shown[0] not in '=+-@'
    assert unguarded(shown) == unguarded(guarded(unguarded(shown)))


orders = st.builds(
    Order, st.from_regex('[A-Za-z0-9_.-]{2,20}', fullmatch=True).filter(
        lambda text: not text.isdigit()),
    st.just(''), st.just(OrderKind.MOVE), names, names, names, st.integers(0, 255),
    st.integers(1_700_000_000, 2_000_000_000).map(float),
    load_mass_kg=st.integers(0, 10_000).map(lambda mass: mass / 8),
    alternates=st.lists(names, max_size=2, unique=True).map(tuple),
    group=st.just('') | names, after=st.sampled_from([(), ('o1',), ('o1', 'o2')]),
    not_before_s=st.sampled_from([0.0, 1_800_000_000.0]))


@pytest.mark.tier('commit')
@settings(max_examples=25, deadline=None)
@given(st.lists(orders, min_size=1, max_size=4, unique_by=lambda order: order.order_id),
       st.sampled_from(['.csv', '.xlsx']))
def test_what_is_written_reads_back_the_same(tmp_path_factory, given_orders, suffix):
    """Whatever places and loads are called, formulas and numbers included."""
    path = str(tmp_path_factory.mktemp('sheets') / f'orders{suffix}')
    write_table(path, COLUMNS, rows_of(given_orders))
    found = read_orders(path, NOW)
    assert found.problems == ()
    assert [order for _, order in found.orders] == given_orders


def test_nothing_that_is_written_becomes_a_formula(tmp_path):
    """Read by a program that is not ours."""
    path = tmp_path / 'orders.xlsx'
    write_table(str(path), ['name', 'when'], [['=HYPERLINK("x")', NOW], ['#N/A', None]])
    rows = [[(cell.value, cell.data_type) for cell in row]
            for row in openpyxl.load_workbook(BytesIO(path.read_bytes())).active.iter_rows()]
    assert rows[1] == [('=HYPERLINK("x")', 's'), (NOW, 'd')] and rows[2][0] == ('#N/A', 's')
    with pytest.raises(ConfigError, match='already exists'):
        write_table(str(path), ['name'], [])
    with pytest.raises(ConfigError, match='must end in .xlsx or .csv'):
        write_table(str(tmp_path / 'orders.txt'), ['name'], [])
