# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Rack levels and sides through LIF files, spreadsheets, generated lanes and `map check`."""

import json

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.roadmap.draft import Draft
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.model import Shelf

LOOP = {'name': 'loop', 'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0], 'd': [8, 8], 'e': [0, 8]},
        'edges': [[a, b, 'oneway'] for a, b in zip('abcde', 'bcdea')],
        'places': {'dock': ['station', 'd']}}
SHELVES = {'L0': (0.0, 'left'), 'L1': (1.5, 'left'), 'R1': (1.5, 'right')}
RACK = {**LOOP, 'places': {**LOOP['places'], **{
    name: ['storage', 'b', {'height_m': height_m, 'side': side}]
    for name, (height_m, side) in SHELVES.items()}}}
LEVELS = ('Name;Art;X;Y;Ebene;Seite;Heading\n'
          'L0;Regal;{0};01;links;0\nL1;Regal;{0};2;L;0\nR1;Regal;{0};2;R;0\n')


@pytest.fixture
def swarm_map(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    for name, site in (('loop', LOOP), ('rack', RACK)):
        (tmp_path / f'{name}.yaml').write_text(json.dumps(site))

    def run(line, status=0):
        found = main(['map', *line.split()])
        text = ' '.join(''.join(capsys.readouterr()).split())
        assert status in (found, None), text
        return text
    return run


def shelves():
    site = load_site('out.yaml')
    return {place.name: place.shelf for place in site.places_at(site.places['L0'].node)}


def test_heights_and_sides_survive_lif_export_and_import(swarm_map):
    swarm_map('export rack.yaml --out rack.json')
    swarm_map('import rack.json --out out.yaml')
    assert shelves() == SHELVES and load_site('out.yaml').hash == load_site(RACK).hash


def test_the_stations_of_another_lif_tool_get_their_sides_from_positions(swarm_map, tmp_path):
    swarm_map('export rack.yaml --out rack.json')
    lif = json.loads((tmp_path / 'rack.json').read_text())
    lif['layouts'][0]['stations'] = [
        {'stationId': name, 'interactionNodeIds': ['b'], 'stationHeight': str(height_m),
         'stationPosition': {'x': 4, 'y': 1.4 if side == 'left' else -1.4}}
        for name, (height_m, side) in {**SHELVES, 'twin': SHELVES['R1']}.items()]
    (tmp_path / 'other.json').write_text(json.dumps(lif))
    assert 'twin is omitted: R1 is at node b' in swarm_map('import other.json --out out.yaml')
    assert shelves() == SHELVES


def test_lif_stations_get_no_sides_where_only_some_types_have_a_heading(swarm_map, tmp_path):
    (tmp_path / 'two.yaml').write_text(json.dumps({
        **LOOP, 'edges': [row[:2] for row in LOOP['edges']],
        'robots': {'fork': {'names': 'f*'}, 'jack': {'names': 'j*'}},
        'headings': [{'places': ['dock'], 'yaw_deg': 0, 'only': ['fork']}]}))
    swarm_map('export two.yaml --out two.json')
    lif = json.loads((tmp_path / 'two.json').read_text())
    lif['layouts'][0]['stations'] = [
        {'stationId': f'S{y}', 'interactionNodeIds': ['d'], 'stationPosition': {'x': 8, 'y': y}}
        for y in (7, 9)]
    (tmp_path / 'two.json').write_text(json.dumps(lif))
    assert 'S9 is omitted: S7 is at node d' in swarm_map('import two.json --out out.yaml')


@pytest.mark.parametrize('columns, cells', [
    ('Height,Side', '1.8,L'), ('Level (m)', '4'), ('Height [mm],Side,Level', '1800,odd,#REF!')])
def test_rack_columns_are_not_used_unless_asked_for(swarm_map, tmp_path, columns, cells):
    (tmp_path / 't.csv').write_text(f'Name,Kind,Node,{columns}\nL0,rack,b,{cells}\n')
    text = swarm_map('places loop.yaml --add t.csv --out out.yaml')
    assert shelves() == {'L0': (None, None)} and 'add --rack-columns' in text


def test_a_table_for_generated_lanes_keeps_the_sides_and_cannot_split_a_rack():
    rows = [PlacePose('L1', 'storage', 4, 0, shelf=Shelf(2.0)), PlacePose('R1', 'storage', 6, 0)]
    assert Draft(RACK, rows[:1]).shelves['L1'] == (2.0, 'left')
    with pytest.raises(SiteError, match='L1 shares the node b'):
        Draft(RACK, rows)


@pytest.mark.parametrize('form', ['csv', 'xlsx'])
def test_a_written_table_brings_its_racks_to_another_site(swarm_map, form):
    swarm_map(f'places rack.yaml --out t.{form}')
    assert 'unchanged: 4' in swarm_map(f'places rack.yaml --add t.{form}')
    swarm_map(f'places loop.yaml --add t.{form} --rack-columns --out out.yaml')
    assert shelves() == SHELVES


@pytest.mark.parametrize('point', ['4;0', '4;-3'])
def test_rows_with_levels_share_an_old_or_a_new_node(swarm_map, tmp_path, point):
    (tmp_path / 't.csv').write_text(LEVELS.format(point))
    assert 'as in --level-heights' in swarm_map('places loop.yaml --add t.csv', 1)
    assert 'level 2 has no h' in swarm_map('places loop.yaml --add t.csv --level-heights 1=0', 1)
    swarm_map('places loop.yaml --add t.csv --level-heights 1=0,2=1.5 --out out.yaml')
    assert shelves() == SHELVES


@pytest.mark.tier('commit')
def test_generated_lanes_lead_to_one_node_for_all_levels(swarm_map, tmp_path):
    (tmp_path / 'hall.pgm').write_bytes(b'P5 70 70 255\n' + b'\xfe' * 4900)
    (tmp_path / 'hall.yaml').write_text(json.dumps({
        'image': 'hall.pgm', 'resolution': 0.2, 'origin': [0, 0, 0], 'negate': 0,
        'occupied_thresh': 0.65, 'free_thresh': 0.2}))
    (tmp_path / 't.csv').write_text(LEVELS.format('12;7') + 'dock;Station;2;7;;;\n')
    swarm_map('import hall.yaml --places t.csv --level-heights 1=0,2=1.5 --out out.yaml')
    assert shelves() == SHELVES


@pytest.mark.parametrize('column, cell, cause', [
    ('Height', '1500', 'from 0 to 50'), ('Height [cm]', '30', 'it is 30 cm'),
    ('Side', 'A', 'neither left nor right'), ('Level (m)', 'top', 'not a number')])
def test_a_doubtful_height_or_side_is_refused(swarm_map, tmp_path, column, cell, cause):
    (tmp_path / 't.csv').write_text(f'Name,Kind,Node,{column}\nL0,rack,b,{cell}\n')
    assert cause in swarm_map('places loop.yaml --add t.csv --rack-columns', 1)


def test_map_check_names_the_places_that_no_robot_type_reaches(swarm_map, tmp_path):
    (tmp_path / 'low.yaml').write_text(json.dumps(
        {**RACK, 'robots': {'jack': {'names': '*', 'reach_m': 0.2}}}))
    text = swarm_map('check low.yaml', None)
    assert 'jack reaches 0 to 0.2 m; places beyond that: 2' in text
    assert 'no robot type that may drive to L1, R1 reaches that height' in text
