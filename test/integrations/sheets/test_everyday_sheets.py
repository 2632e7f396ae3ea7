# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Spreadsheets as people write them: informal times, rows with totals, several mistakes."""

from datetime import datetime
import json

import pytest
from robot_swarm_orch.integrations.sheets.orders import read_orders
from robot_swarm_orch.site import load_site

NOW = datetime(2026, 12, 21, 6, 7)


def read(*rows):
    return read_orders('a.csv', NOW, data='\n'.join(
        ('order;from;to;deadline;mass', *rows)).encode())


@pytest.mark.parametrize('cell, meant', [
    ('3.30pm', '21 15:30'), ('3.30 P.M.', '21 15:30'), ('330pm', '21 15:30'), ('11am', '21 11:00'),
    ('12.05am', '21 00:05'), ('1130 am', '21 11:30'), ('15.30 Uhr', '21 15:30'),
    ('15 Uhr', '21 15:00'), ('15h30', '21 15:30'), ('22.12.2026 15.30', '22 15:30'),
    ('2026-12-22 3.30pm', '22 15:30')])
def test_informal_times_are_read(cell, meant):
    (_, order), = read(f'o;a;b;{cell};1').orders
    assert f'{datetime.fromtimestamp(order.deadline_s):%d %H:%M}' == meant


@pytest.mark.parametrize('cell', ['15.30', '3.12', '2h', '1530', 'teatime', '3.3pm'])
def test_an_unclear_time_gets_the_format_and_not_the_current_time(cell):
    problem, = read(f'o;a;b;{cell};1').problems
    assert 'HH:MM' in problem.words and '06:07' not in problem.words


@pytest.mark.parametrize('row', [
    'Total;;;;120', 'TOTAL:;;;;1,250 kg', ';;Grand total;;12', 'Summe;3;;;', 'Total: 3 orders',
    'Subtotal;-;-;;7'])
def test_a_row_with_totals_is_skipped_with_a_note(row):
    found = read('o;a;b;;1', row, 'p;a;b;;1')
    assert not found.problems and [one.row for one in found.orders] == [2, 4]
    assert 'rows with totals are skipped; first row 3' in found.remarks


@pytest.mark.parametrize('row', ['Total;a;b;;1', 'Total;1;2;;', 'o;Total;b;;'])
def test_an_order_that_mentions_total_is_kept(row):
    assert len(read(row).orders) == 1


def test_each_wrong_cell_of_a_row_has_one_error():
    found = read('o 1;#REF!;;soon;heavy')
    assert not found.orders
    assert sorted(one.column for one in found.problems) == [
        'deadline', 'from', 'mass', 'order', 'to']


def test_the_preview_checks_the_names_of_a_row_with_other_errors():
    pytest.importorskip('fastapi')
    from robot_swarm_orch.gateway.order_sheets.preview import preview
    site = load_site({'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6}})
    data = b'from;to;robot;priority;deadline\nmoon;mars;r9;top;5am\nmoon;station_01;r9;;'
    rows = json.loads(preview('a.csv', data, site, ['r001'], NOW.timestamp(),
                              ('', '', None, '')))['rows']
    assert [sorted(one['column'] for one in row['errors']) for row in rows] == [
        ['deadline', 'from', 'priority', 'robot', 'to'], ['from', 'robot']]
