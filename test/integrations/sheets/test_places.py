# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A list of places becomes part of a site: each at a node, or named with what is in the way."""

from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.site import load_site

CONFIG = Path(__file__).resolve().parents[3] / 'config'
HALL = CONFIG / 'free_zone_site.yaml'


@pytest.fixture
def add(tmp_path, capsys):
    """Return a function that adds a table to a site: (exit status, lines, the new site file)."""
    def run(text, site=HALL, *options):
        table, out = tmp_path / 'places.csv', tmp_path / 'new.yaml'
        table.write_text(text, encoding='utf-8')
        status = main(['map', 'places', str(site), '--add', str(table), '--out', str(out),
                       *options])
        return status, capsys.readouterr().out.splitlines(), out
    return run


def test_a_place_is_at_the_nearest_node_or_at_the_one_that_is_named(add):
    status, lines, out = add('Name;Art;X [m];Y [m];Knoten\n010;Lager;2,2;0,3;\nA;Station;;;a3\n',
                             HALL, '--snap')
    assert status == 0 and lines[:3] == [
        'row  name  kind     node  distance [m]', '2    010   storage  a2    0.36',
        '3    A     station  a3    -']
    site = load_site(out)
    assert site.node_names[site.places['010'].node] == 'a2' and len(site.places) == 17


def test_the_rest_of_the_site_file_stays_as_people_wrote_it(add):
    """Comments, too: only lines are added."""
    _, _, out = add('name,kind,node\n010,storage,a2\n')
    before, after = (path.read_text('utf-8').splitlines() for path in (HALL, out))
    assert [line for line in after if line not in before] == ["  '010': [storage, a2]"]
    assert [line for line in after if line in before] == before


@pytest.mark.parametrize('change', [
    lambda text: text.rstrip('\n'), lambda text: text.replace('\n', '\r\n'),
    lambda text: text + '\n# the end\nracks: []\n',
    lambda text: text + '  last:\n    - storage\n    - b3\n',
    lambda text: text + '  last:\n    - storage\n    - b3\nracks: []\n',
    lambda text: text.split('places: ')[0] + 'places: {a: [storage, a4], b: [storage, square, 1, '
    '9.5]}\n'
], ids=['no last line end', 'Windows', 'more behind', 'list on lines', 'list on lines and more',
        'places in one line'])
def test_places_are_added_however_the_site_file_is_written(add, tmp_path, change):
    site = tmp_path / 'site.yaml'
    site.write_bytes(change(HALL.read_text('utf-8')).encode())
    status, _, out = add('name,kind,node\n010,storage,a2\n', site)
    assert status == 0 and set(load_site(out).places) - set(load_site(site).places) == {'010'}


@pytest.mark.tier('commit')
def test_a_site_made_of_measures_is_written_out(add):
    site = load_site(CONFIG / 'site.yaml')
    free = next(name for number, name in enumerate(site.node_names)
                if number not in {place.node for place in site.places.values()})
    status, _, out = add(f'name,kind,node\nnew,storage,{free}\n', CONFIG / 'site.yaml')
    longer = load_site(out)
    assert status == 0 and set(longer.places) - set(site.places) == {'new'}
    assert (longer.xy == site.xy).all()


@pytest.mark.parametrize('row, words', [
    ('far,storage,40,0,', 'the nearest node a7 is 28.00 m away, more than 1.7 m'),
    ('dock_2,station,12.1,2,', "node b7 is already used by 'dock_1' of the site"),
    ('new,station,,,a2', "node a2 is already used by 'first' of row 2"),
    ('first,station,,,a3', 'Name: first is also in row 2'),
    ('dock_1,station,,,a3', 'Name: the site already has dock_1 as station at node b7'),
    ('new,station,,,a99', "Node: the site has no node 'a99'"),
    ('new,station,9,9,a3', 'its node a3 is 10.30 m away'),
    ('new,dock yard,,,a3', "Kind: 'dock yard' is not one of storage, station, charger, parking"),
    ('new,station,2,,', 'the location is missing'),
    ('new,station,about 2,0,', "X: 'about 2' is not a number"),
    (',station,,,a3', 'Name: the cell is empty')])
def test_what_is_in_the_way_is_named_with_its_row_and_nothing_is_written(add, row, words):
    status, lines, out = add(f'Name,Kind,X,Y,Node\nfirst,storage,,,a2\n{row}\n', HALL, '--snap')
    wrong = [line for line in lines if line.startswith('error: row 3')]
    assert status == 1 and len(wrong) == 1 and words in wrong[0] and not out.exists()


@pytest.mark.parametrize('text', [
    'Bezeichnung;Art;X-Koordinate;Y-Koordinate\n010;Lager;4,0;-0,25\n',
    'Nom;Type;Coordonnée X;Coordonnée Y\n010;Stockage;4,0;\u22120,25\n',
    'Nombre;Tipo;X (m);Y (m)\n010;Almacén;4,0;-0,25\n',
    'Nazwa;Rodzaj;X;Y\n010;Magazyn;4,0;-2,5E-1\n'])
def test_points_are_read_as_each_country_writes_them(add, text):
    status, lines, _ = add(text, HALL, '--within', '1')
    assert status == 0 and lines[1] == '2    010   storage  a3    0.25'


def test_millimetres_are_not_taken_for_metres(add, capsys):
    status, _, out = add('Name,Kind,X (mm),Y (mm)\nnew,storage,2000,0\n')
    assert status == 2 and not out.exists()


@pytest.mark.parametrize('form', ['csv', 'xlsx'])
def test_places_that_were_written_are_known_when_they_are_read(tmp_path, capsys, form):
    if form == 'xlsx':
        pytest.importorskip('openpyxl', reason='openpyxl is not installed')
    table = str(tmp_path / f'places.{form}')
    assert main(['map', 'places', str(HALL), '--out', table]) == 0
    assert main(['map', 'places', str(HALL), '--add', table]) == 0
    assert capsys.readouterr().out.splitlines()[-2:] == [
        'note: already on the site, unchanged: 15', 'new places: 0']
