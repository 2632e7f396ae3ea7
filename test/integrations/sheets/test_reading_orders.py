# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders in tables as people and their spreadsheets save them: the right ones, or the reason."""

from datetime import datetime

import pytest
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.orders import OrderKind
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.names import ORDERS, PLACES, RACK_PLACES, STOCK
from robot_swarm_orch.integrations.sheets.orders import read_orders, Settings

NOW = datetime(2026, 12, 21, 6, 0)
TWO = [('008', 'shelf_1', 'dock_1', 200, datetime(2026, 12, 24, 14, 30), 12.5),
       ('Ü-9'.replace('Ü', 'U'), 'Früchte', 'dock_2', 100, datetime(2026, 12, 31, 8, 0), 1250.0)]
# How each country's Excel saves the same two orders: header, separator, dates, decimal comma, code
# page of "CSV", word for high.
COUNTRIES = {
    'english': ('Order No.,From,To,Priority,Deadline,Weight (kg)', ',', '%Y-%m-%d %H:%M', '.',
                'cp1252', 'High'),
    'american': ('Order ID,Source,Destination,Priority,Due date,Mass', ',', '%m/%d/%Y %I:%M %p',
                 '.', 'cp1252', 'high'),
    'german': ('Auftrags-Nr.;Von;Nach;Priorität;Fällig bis;Gewicht in kg', ';', '%d.%m.%Y %H:%M',
               ',', 'cp1252', 'hoch'),
    'french': ('N° de commande;De;À;Priorité;Échéance;Poids', ';', '%d/%m/%Y %H:%M', ',',
               'cp1252', 'Haute'),
    'spanish': ('Pedido;Origen;Destino;Prioridad;Fecha límite;Peso', ';', '%d/%m/%Y %H:%M', ',',
                'cp1252', 'alta'),
    'italian': ('Ordine;Da;A;Priorità;Scadenza;Peso', ';', '%d/%m/%Y %H:%M', ',', 'cp1252',
                'alta'),
    'dutch': ('Ordernummer;Van;Naar;Prioriteit;Deadline;Gewicht', ';', '%d-%m-%Y %H:%M', ',',
              'cp1252', 'hoog'),
    'polish': ('Nr zlecenia;Skąd;Dokąd;Priorytet;Termin;Waga', ';', '%d.%m.%Y %H:%M', ',',
               'cp1250', 'wysoki'),
}


def read(tmp_path, text, encoding='utf-8', name='list.csv', **settings):
    """Return what is understood of a file with this text."""
    path = tmp_path / name
    path.write_bytes(text if isinstance(text, bytes) else text.encode(encoding))
    return read_orders(str(path), NOW, Settings(**settings))


def facts(understood):
    """Return the orders as TWO has them."""
    assert understood.problems == ()
    return [(order.order_id, order.pick, order.drop, order.priority,
             datetime.fromtimestamp(order.deadline_s), order.load_mass_kg)
            for _, order in understood.orders]


def saved(country, separator=''):
    """Return the two orders as the Excel of a country saves them."""
    header, own, moment, decimal, _, high = COUNTRIES[country]
    separator = separator or own
    rows = [header.split(own), *(
        [order, pick, drop, high if priority == 200 else '', due.strftime(moment),
         f'{mass:g}'.replace('.', decimal)]
        for order, pick, drop, priority, due, mass in TWO)]
    return '\r\n'.join(separator.join(f'"{cell}"' if separator in cell else cell for cell in row)
                       for row in rows) + '\r\n'


@pytest.mark.parametrize('country', COUNTRIES)
def test_a_table_of_any_country_says_the_same(tmp_path, country):
    """As CSV in the old code page, in UTF-8 with its mark, and as Unicode text with tabs."""
    page = COUNTRIES[country][4]
    for text, encoding in ((saved(country), page), (saved(country), 'utf-8-sig'),
                           (saved(country, '\t'), 'utf-16'), (saved(country, ','), 'utf-8')):
        assert facts(read(tmp_path, text, encoding)) == TWO, encoding


@pytest.mark.parametrize('change', [
    lambda text: 'Orders of Monday;;;;;\n;;;;;\n' + text,
    lambda text: 'Transport;;;When;;\n' + text,
    lambda text: 'sep=;\r\n' + text,
    lambda text: text.replace('\r\n', '\r\n;;;;;\r\n'),
    lambda text: text.replace('\r\n', '\r'),
    lambda text: text.replace(';', ' ; '),
    lambda text: text + text.split('\r\n')[0],
    lambda text: '\r\n'.join(f'{number};{line}' for number, line in enumerate(
        text.splitlines())).replace('0;', 'Pos.;', 1),
], ids=['title', 'names above names', 'separator said', 'blank rows', 'old Macintosh', 'blanks',
        'header again', 'numbered'])
def test_what_stands_around_the_table_does_not_matter(tmp_path, change):
    assert facts(read(tmp_path, change(saved('german')))) == TWO


def test_merged_cells_are_one_column_or_a_question(tmp_path):
    """Below a name that spans two columns the value may stand in either, but not in both."""
    found = read(tmp_path, 'From;;To;\nshelf_1;;;dock_1\n;shelf_2;dock_2;\nA;7;dock_3;\n')
    assert [(order.pick, order.drop) for _, order in found.orders] == [
        ('shelf_1', 'dock_1'), ('shelf_2', 'dock_2')]
    assert [str(problem) for problem in found.problems] == [
        "row 4, From: columns A ('A') and B ('7') share one header: give each column its own "
        'name']


@pytest.mark.parametrize('rows, words', [
    ('a;b;03/04/2026', ['row 2, Due: ', '--dates dmy or mdy']),
    ('a;b;31.02.2026', ["'31.02.2026' is not a date"]),
    ('a;b;soon', ["'soon' is not a date and time: write it as YYYY-MM-DD HH:MM"]),
    ('a;b;46380,6', ['format the column as dates']),
    ('a;b;########', ['widen the column']),
    ('#N/A;b;', ['row 2, From: shows #N/A', 'formula']),
    ('3,40123E+17;b;', ['lost digits', 'as text']),
    ('\x1b[32ma;b;', ['row 2, From: ', 'invalid character']),
    ('a;;', ['row 2, To: the cell is empty, but a move']),
    (';;1.1.2027', ['row 2: ', 'no destination']),
], ids=lambda value: value if isinstance(value, str) else '')
def test_a_cell_that_may_mean_something_else_is_named(tmp_path, rows, words):
    found = read(tmp_path, f'From;To;Due\n{rows}\n')
    assert found.orders == () and len(found.problems) == 1
    assert all(word in str(found.problems[0]) for word in words), found.problems[0]


def test_the_other_cells_of_a_column_settle_what_one_leaves_open(tmp_path):
    found = read(tmp_path, 'From;To;Due;Weight\na;b;03/04/2026;1.250\na;c;25/04/2026;12,5\n')
    first = found.orders[0].order
    assert datetime.fromtimestamp(first.deadline_s) == datetime(2026, 4, 3, 23, 59, 59)
    assert first.load_mass_kg == 1250.0
    american = read(tmp_path, 'From;To;Due\na;b;03/04/2026\n', day_first=False)
    assert datetime.fromtimestamp(american.orders[0].order.deadline_s).month == 3


@pytest.mark.parametrize('written, meant', [
    ('2026-12-24T14:30:00', (24, 14, 30)), ('24.12.26', (24, 23, 59)), ('24-Dec-26', (24, 23, 59)),
    ('24. Dezember 2026 14:30 Uhr', (24, 14, 30)), ('24 déc. 2026', (24, 23, 59)),
    ('Thursday, December 24, 2026 2:30 PM', (24, 14, 30)),
    ('24 de diciembre de 2026', (24, 23, 59)),
    ('14:30', (21, 14, 30)), ('12/24/2026 12:05 am', (24, 0, 5))])
def test_a_deadline_is_read_as_it_is_typed(tmp_path, written, meant):
    """Without a time a day counts to its end, without a day it is today."""
    found = read(tmp_path, f'From;To;Deadline\na;b;{written}\n')
    assert found.problems == ()
    due = datetime.fromtimestamp(found.orders[0].order.deadline_s)
    assert (due.day, due.hour, due.minute) == meant


def test_ids_are_kept_or_made_of_name_and_row(tmp_path):
    """So a file that is read twice has the same orders."""
    text = 'From;To\na;b\n\nc;d\n'
    found = read(tmp_path, text, name='wave 7.csv')
    ids = [order.order_id for _, order in found.orders]
    assert ids == [order.order_id for _, order in read(tmp_path, text, name='wave 7.csv').orders]
    assert all(order_id.startswith('wave-7-') for order_id in ids)
    assert [order_id.rpartition('-')[2] for order_id in ids] == ['2', '4']
    assert ids[0] in found.remarks[0]
    assert read(tmp_path, text, ids='monday').orders[0].order.order_id == 'monday-2'


def test_ids_that_can_not_be_meant_are_named(tmp_path):
    found = read(tmp_path, 'Order;From;To\n7;a;b\n7;a;c\n2026/12;a;d\n;a;e\n')
    assert [str(problem) for problem in found.problems] == [
        'row 3, Order: 7 is also in row 2',
        "row 4, Order: '2026/12' must be 1 to 56 characters from A-Z a-z 0-9 _ . -, such as "
        '2026-12',
        'row 5, Order: the cell is empty, though other orders have an id']


def test_every_kind_has_its_places(tmp_path):
    found = read(tmp_path, 'Art;Von;Nach;Plätze\nfahren;;dock_1;\ninspect;;;a; b\nladen;;;\n'
                 .replace('a; b', '"a; b"') + 'park;x;p1;\n')
    assert [(order.kind, order.drop, order.places) for _, order in found.orders] == [
        (OrderKind.GO, 'dock_1', ()), (OrderKind.INSPECT, '', ('a', 'b')),
        (OrderKind.CHARGE, '', ())]
    assert 'not allowed for a park' in str(found.problems[0])


def test_a_wave_has_its_turn_and_its_times(tmp_path):
    found = read(tmp_path, 'Order;From;To;Wave;After;Not before;Appointment\n'
                 '1;a;b;W1;;24.12.2026;\n'
                 '2;a;c;W1;1;;24.12.2026 15:00\n3;a;d;W1;;;24.12.2026\n')
    first, second = (order for _, order in found.orders)
    assert first.group == 'W1' and second.after == ('1',)
    assert datetime.fromtimestamp(first.not_before_s) == datetime(2026, 12, 24)
    assert datetime.fromtimestamp(second.appointment_s) == datetime(2026, 12, 24, 15)
    assert 'row 4, Appointment: ' in str(found.problems[0]) and 'lacks the time' in str(
        found.problems[0])


@pytest.mark.parametrize('text, words', [
    ('Item;Count\nscrews;7\n', ['no header row', 'From, To', "A 'Item', B 'Count'"]),
    ('Order;From;Too\n1;a;b\n', ["no column is named 'to'", "C 'Too'", "did you mean 'to'?"]),
    ('From;To;Weight (lb)\na;b;7\n', ["'Weight (lb)' is in lb", 'kg']),
    ('From;To\n', ['header in row 1, but contains no order']),
    ('', ['the table is empty']),
    ('From;To\n"a;b\n', ['row 2', 'quotation mark']),
    (b'\xd0\xcf\x11\xe0\xa1\xb1', ['old Excel file', 'save it as .xlsx']),
    (b'\x89PNG\r\n\x1a\n\x00', ['neither a text nor an XLSX file']),
    (b'PK\x03\x04', ['corrupt', 'save it as .xlsx']),
    ('Von;Nach\nB\u00e4r;Str\u00f6m\n'.encode('cp850'), ['--encoding', "'B\u00e4r' (cp850)"]),
    ('From;To\nza\u017c\u00f3\u0142\u0107;b\n'.encode('cp1250'), ['(cp1252)', '(cp1250)']),
])
def test_a_file_that_is_no_list_of_orders_is_refused_with_the_reason(tmp_path, text, words):
    with pytest.raises(ConfigError) as refusal:
        read(tmp_path, text)
    assert all(word in str(refusal.value) for word in words), refusal.value


def test_limits_are_said_at_once(tmp_path):
    with pytest.raises(ConfigError, match='more than 20000 rows: split it'):
        read(tmp_path, 'From;To\n' + 'a;b\n' * 20_000)
    with pytest.raises(ConfigError, match='more than 32 MB'):
        read(tmp_path, b'a' * 32_000_001)


def test_what_fills_up_cells_of_a_fixed_width_is_no_part_of_them(tmp_path):
    found = read(tmp_path, 'From;To\nshelf_1\0\0;dock_1\0 \n')
    assert [(order.pick, order.drop) for _, order in found.orders] == [('shelf_1', 'dock_1')]


def test_columns_that_are_not_used_are_said(tmp_path):
    found = read(tmp_path, 'Order;From;To;Prioriti;Customer\n1;a;b;200;me\n')
    assert found.remarks == ("not used: 'Prioriti': did you mean 'priority', 'Customer'",)


@pytest.mark.parametrize('name, field', [
    ('ORDER_ID', 'order'), ('From location', 'from'), ('Pallet no', 'load'), ('Pallet type', ''),
    ('Order date', ''), ('Load place', ''), ('No.', ''), ('Datum', ''), ('Bis', '')])
def test_a_name_is_known_only_where_it_means_one_thing(name, field):
    assert ORDERS.field_of(name) == field


@pytest.mark.parametrize('vocabulary', [ORDERS, STOCK, PLACES, RACK_PLACES])
def test_no_word_names_two_columns(vocabulary):
    words = [word for names in vocabulary.names.values() for word in names.split()]
    assert len(words) == len(set(words))


def test_an_act_is_read_with_its_parameters(tmp_path):
    (_, order), = read(tmp_path, 'Type,To,Action,Repeatable,Parameters\n'
                       'act,pack_1,scan,yes,code=ean13; tries=3\n').orders
    assert (order.kind, order.drop) == (OrderKind.ACT, 'pack_1')
    assert order.work == Work('scan', True, (('code', 'ean13'), ('tries', 3)))


def test_parameters_that_are_none_are_named_by_their_cell(tmp_path):
    found = read(tmp_path, 'Type,To,Action,Repeatable,Parameters\nact,pack_1,scan,maybe,lane\n'
                 'act,pack_1,,,\n')
    assert [(problem.row, problem.column) for problem in found.problems] == [
        (2, 'Repeatable'), (2, 'Parameters'), (3, 'Action')]
