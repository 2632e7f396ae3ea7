# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stock-taking from a table: which places hold a load, which hold none, and what can't be told."""

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.domain.loads import LoadPlace, LoadState
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.stock import COLUMNS, read_stock, rows_of
from robot_swarm_orch.integrations.sheets.writing import write_table

LIST = 'Lagerplatz;Palette;Artikel\n010;0081;Tee\n011;;\n012;leer;\n013;0082;Salz\n'


@pytest.fixture
def read(tmp_path):
    """Return a function that returns what a text says of places with a load, or without."""
    def run(text, is_occupied=True):
        path = tmp_path / 'stock.csv'
        path.write_text(text, encoding='utf-8')
        return read_stock(str(path), is_occupied)
    return run


def places(stock):
    assert stock.problems == ()
    return [(one.row, one.place, one.load) for one in stock.held]


def test_one_file_says_which_places_hold_a_load_and_which_hold_none(read):
    """A place that was found empty is never said to be full, nor the other way round."""
    found = read(LIST)
    assert places(found) == [(2, '010', '0081'), (5, '013', '0082')]
    assert found.remarks == ("not used: 'Artikel'", 'skipped: 2 places without a load, which '
                             'are not changed; first row 3')
    assert places(read(LIST, False)) == [(3, '011', ''), (4, '012', '')]


def test_a_bare_list_names_places_that_all_hold_a_load_or_none(read):
    for is_occupied in (True, False):
        assert places(read('Bin\na\nb\n', is_occupied)) == [(2, 'a', ''), (3, 'b', '')]


def test_a_state_counts_where_no_load_is_named(read):
    text = 'Bin,Status\na,full\nb,Empty\n'
    assert places(read(text)) == [(2, 'a', '')]
    assert places(read(text, False)) == [(3, 'b', '')]


@pytest.mark.parametrize('rows, words', [
    ('a;p1;\na;p2;', "row 3, Place: a is also in row 2, with 'p1'"),
    ('a;p1;\nb;P1;', 'row 3, Pallet: P1 is already at a in row 2'),
    (';p1;', "row 2, Place: the cell is empty, but the row has 'p1'"),
    ('a;p1;free', "row 2, State: is 'free', but the row has the load 'p1'"),
    ('a;3,4E+17;', 'row 2, Pallet: shows 3,4E+17'),
    ('a;"p1\np2";', "row 2, Pallet: 'p1\\np2' contains an invalid character")])
def test_what_can_not_be_is_named_with_its_cell(read, rows, words):
    found = read(f'Place;Pallet;State\n{rows}\n')
    assert len(found.problems) == 1 and str(found.problems[0]).startswith(words)


def test_a_quantity_counts_where_neither_load_nor_state_is_told(read):
    text = 'Lagerplatz;Menge\n010;1.250\n011;0\n012;10 Stk.\n013;0,00\n'
    assert places(read(text)) == [(2, '010', ''), (4, '012', '')]
    assert places(read(text, False)) == [(3, '011', ''), (5, '013', '')]
    assert "'some' is not a number" in str(read('Bin;Qty\na;some\n').problems[0])


@pytest.mark.parametrize('header, page', [
    ('Location;Pallet ID;Qty', 'cp1252'), ('Lagerplatz;Paletten-Nr.;Stück', 'cp1252'),
    ('Emplacement;N° palette;Quantité', 'cp1252'), ('Ubicación;Palé;Cantidad', 'cp1252'),
    ('Ubicazione;Bancale;Quantità', 'cp1252'), ('Locatie;Pallet;Aantal', 'cp1252'),
    ('Miejsce;Paleta;Ilość', 'cp1250'), ('Localização;Palete;Quantidade', 'cp1252')])
def test_a_list_of_any_country_says_the_same(tmp_path, header, page):
    path = tmp_path / 'stock.csv'
    for encoding in (page, 'utf-8-sig', 'utf-16'):
        path.write_bytes(f'{header}\r\n010;0081;3\r\n011;;0\r\n'.encode(encoding))
        assert places(read_stock(str(path), True)) == [(2, '010', '0081')], encoding


def test_a_state_that_may_mean_either_is_a_question(read):
    found = read('Place;State\na;available\n')
    assert found.held == () and 'write full or empty' in str(found.problems[0])


def test_several_rows_of_one_pallet_are_one_load(read):
    assert places(read('Place;Pallet;Item\na;p1;tea\na;p1;salt\n')) == [(2, 'a', 'p1')]


def test_a_table_without_what_is_looked_for_is_refused(read):
    with pytest.raises(ConfigError, match='contains no place without a load'):
        read('Place;Pallet\na;p1\n', False)
    with pytest.raises(ConfigError, match="no column is named 'place'"):
        read('Pallet;State\np1;full\n')


def test_loads_that_were_written_are_read_where_they_stand(tmp_path):
    """What is on a robot is not at the place that it goes to."""
    path = str(tmp_path / 'loads.csv')
    write_table(path, COLUMNS, rows_of([
        LoadPlace('=1', LoadState.STANDS, '010', since_s=1.8e9), LoadPlace(
            'p2', LoadState.CARRIED, '011', 'r1', 'o1'),
        LoadPlace('p3', LoadState.IN_DOUBT, '012', 'r2'), LoadPlace('p4', LoadState.GONE, 'desk'),
        LoadPlace('p5', LoadState.STRANDED, '013')]))
    assert places(read_stock(path, True)) == [(2, '010', '=1'), (6, '013', 'p5')]


def test_nothing_is_said_before_somebody_agrees(tmp_path, capsys):
    path = tmp_path / 'stock.csv'
    path.write_text(LIST)
    assert main(['occupy', '--file', str(path), '--dry-run']) == 0
    assert capsys.readouterr().out.splitlines()[:3] == [
        'row  place  load', '2    010    0081', '5    013    0082']
    assert main(['vacate', '--file', str(path)]) == 2
    assert 'nothing was changed: in a script, pass --yes' in capsys.readouterr().err
    for wrong in (['occupy'], ['occupy', 'a', '--file', str(path)]):
        assert main(wrong) == 2
