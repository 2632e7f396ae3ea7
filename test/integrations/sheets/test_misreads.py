# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""CSV files whose values could be taken for others: they are read right, or rejected."""

from datetime import datetime, timezone
import time

import pytest
from robot_swarm_orch.domain.orders import Order, OrderKind
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.orders import COLUMNS, read_orders, rows_of
from robot_swarm_orch.integrations.sheets.stock import read_stock
from robot_swarm_orch.integrations.sheets.writing import write_table

NOW = datetime(2026, 12, 21, 6, 0)


@pytest.fixture
def saved(tmp_path):
    """Return a function that saves lines as a CSV file."""
    def save(*lines):
        path = tmp_path / 'list.csv'
        path.write_text('\n'.join(lines), encoding='utf-8')
        return str(path)
    return save


@pytest.fixture
def in_berlin(monkeypatch):
    """Make this process's local time that of Berlin."""
    with monkeypatch.context() as patch:
        patch.setenv('TZ', 'Europe/Berlin')
        time.tzset()
        yield
    time.tzset()


def utc(*parts):
    return datetime(*parts, tzinfo=timezone.utc).timestamp()


@pytest.mark.parametrize('rows', [
    ['a,b,12,5,200', 'c,d,12,100'], ['a,b,12,5,', 'c,d,12,100'], ['a,b,12,5,'],
    ['a,b,c,12,', 'c,d,12,100']])
def test_a_row_with_a_cell_too_many_is_rejected(saved, rows):
    found = read_orders(saved('From,To,Weight,Priority', *rows), NOW)
    assert [problem.row for problem in found.problems] == [2]
    assert '5 cells and the header has 4' in found.problems[0].words
    assert [row for row, _ in found.orders] == [3] * (len(rows) - 1)


def test_a_separator_at_the_end_of_every_row_is_harmless(saved):
    found = read_orders(saved('From;To;Weight;Priority', 'a;b;12,5;200;', 'c;d;12;100;'), NOW)
    assert [order.load_mass_kg for _, order in found.orders] == [12.5, 12.0]


def test_a_row_with_a_cell_too_few_gets_a_remark(saved):
    found = read_orders(saved('From,To,Weight,Priority', 'a,b,200'), NOW)
    assert 'fewer cells than the header' in found.remarks[0]


@pytest.mark.parametrize('name, hour', [
    ('Deadline (UTC)', 14), ('deadline_utc', 14), ('Due [GMT]', 14), ('Deadline (UTC+2)', 12),
    ('Deadline (GMT-05:00)', 19), ('Deadline (America/New_York)', 19), ('Termin (MEZ)', 13),
    ('Deadline (local)', 13), ('Termin (TT.MM.JJJJ)', 13), ('Deadline', 13)])
def test_the_time_zone_in_a_header_is_applied(saved, in_berlin, name, hour):
    found = read_orders(saved(f'From,To,{name}', 'a,b,2027-01-14 14:30',
                              'a,b,2027-01-14 14:30+03:00'), NOW)
    assert [order.deadline_s for _, order in found.orders] == [
        utc(2027, 1, 14, hour, 30), utc(2027, 1, 14, 11, 30)]


@pytest.mark.parametrize('zone', ['IST', 'EST', 'Europe/Atlantis', 'UTC+25'])
def test_a_time_zone_that_is_not_certain_is_rejected(saved, in_berlin, zone):
    with pytest.raises(ConfigError, match='write UTC, an offset'):
        read_orders(saved(f'From,To,Deadline ({zone})', 'a,b,2027-01-14 14:30'), NOW)


def test_the_hour_of_a_daylight_saving_change_needs_an_offset(saved, in_berlin, tmp_path):
    found = read_orders(saved('From,To,Deadline', 'a,b,2027-10-31 02:30', 'a,b,2027-03-28 02:30',
                              'a,b,2027-10-31 02:30+01:00'), NOW)
    assert [problem.row for problem in found.problems] == [2, 3]
    (_, order), = found.orders
    assert order.deadline_s == utc(2027, 10, 31, 1, 30)
    write_table(str(tmp_path / 'out.csv'), COLUMNS, rows_of([order]))
    assert read_orders(str(tmp_path / 'out.csv'), NOW).orders[0].order == order


def test_two_columns_of_one_field_do_not_share_a_unit(saved):
    found = read_orders(saved('From,To,Weight (kg),Weight (lb)', 'a,b,5,', 'a,b,,11'), NOW)
    assert [problem.row for problem in found.problems] == [3]


@pytest.mark.parametrize('word', ['NULL', 'n/a', 'N/A', '\\N', 'NaN', 'None', 'NA'])
def test_a_placeholder_is_no_name(saved, word):
    path = saved('From,To,Load,Robot,Group,After,Weight', 'a,b' + f',{word}' * 5)
    found = read_orders(path, NOW)
    (_, order), = found.orders
    assert (order.load_id, order.robot, order.group, order.after) == ('', '', '', ())
    assert 'is read as an empty cell' in found.remarks[0]


def test_placeholders_in_a_stock_list_are_no_loads(saved):
    path = saved('Place,Load', 'NA,PAL-1', 's2,NULL', 's3,n/a', 's4,0')
    assert [(one.place, one.load) for one in read_stock(path, True).held] == [('NA', 'PAL-1')]


@pytest.mark.parametrize('suffix', ['.csv', '.xlsx'])
def test_a_name_that_looks_like_a_placeholder_survives_export(tmp_path, suffix):
    orders = [Order(f'o{number}', '', OrderKind.MOVE, 'a', 'b', load)
              for number, load in enumerate(['NULL', '0', "'0"])]
    path = str(tmp_path / f'orders{suffix}')
    write_table(path, COLUMNS, rows_of(orders))
    assert [order.load_id for _, order in read_orders(path, NOW).orders] == ['NULL', '0', "'0"]


def test_an_sscc_that_a_spreadsheet_rounded_before_the_export_is_rejected(saved):
    found = read_orders(saved('From,To,SSCC', 'a,b,340123451234568000'), NOW)
    assert 'lost digits' in found.problems[0].words
    found = read_orders(saved('From,To,SSCC', 'a,b,340123451234567000'), NOW)  # valid by chance
    assert 'end in 000' in found.remarks[0]
    found = read_orders(saved('From,To,SSCC', 'a,b,340123451234567895'), NOW)
    assert found.orders[0].order.load_id == '340123451234567895'


@pytest.mark.parametrize('lines, words', [
    (['From,To', 'a,' + 'b' * 200_000], 'row 2'),
    (['From,To', ',' * 2_000_000], 'more than 1,000,000 characters'),
    (['From,To', *['a,b'] * 30_000], 'more than 20000 rows')], ids=['cell', 'row', 'rows'])
def test_a_file_beyond_the_limits_is_rejected(saved, lines, words):
    with pytest.raises(ConfigError, match=words):
        read_orders(saved(*lines), NOW)


@pytest.mark.parametrize('cell', ['1' + ' ' * 100_000 + 'x', '1E999'], ids=['long', 'infinite'])
def test_a_number_beyond_the_limits_is_a_problem_of_its_row(saved, cell):
    problem, = read_orders(saved('From,To,Priority', f'a,b,{cell}'), NOW).problems
    assert problem.row == 2 and len(problem.words) < 200
