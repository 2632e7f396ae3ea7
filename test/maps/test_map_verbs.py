# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map` as people call it: every format, and maps that are wrong."""

import json
from pathlib import Path
import re

import cv2
from map_files import GRAPH, graph, hall, layout, lif, ROOM, saved, written
import pytest
from robot_swarm_orch import cli
from robot_swarm_orch.maps.importer import format_of
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.site import load_site


@pytest.fixture(autouse=True)
def in_a_folder(tmp_path, monkeypatch):
    """Run each test in a folder of its own."""
    monkeypatch.chdir(tmp_path)


def said(capsys, *arguments):
    """Run a command; return (exit status, what it said)."""
    status = cli.main(['map', *map(str, arguments)])
    told = capsys.readouterr()
    return status, told.out + told.err


@pytest.mark.tier('commit')
def test_every_format_is_known_and_becomes_a_site_file_that_loads(tmp_path, capsys):
    files = {'movingai': written(tmp_path, ROOM), 'nav2_map': saved(tmp_path, hall()),
             'nav2_route': graph(tmp_path, GRAPH), 'lif': lif(tmp_path, layout()),
             'site': default_site_file()}
    for kind, path in files.items():
        assert format_of(path) == kind
        out = tmp_path / f'{kind}_site.yaml'
        status, text = said(capsys, 'import', path, '--out', out)
        assert status == 0 and f'{out}: ' in text, text
        assert load_site(out).real_count >= 3
        assert said(capsys, 'check', out)[0] == 0


@pytest.mark.tier('commit')
def test_a_site_file_and_its_import_are_the_same_roadmap(tmp_path, capsys):
    said(capsys, 'import', default_site_file(), '--out', 'copy.yaml')
    assert load_site('copy.yaml').hash == load_site(default_site_file()).hash


@pytest.mark.tier('commit')
def test_an_import_keeps_every_section_of_a_site_file(capsys):
    """One without streets, areas, and kinds of load."""
    first = Path('first.yaml')
    first.write_text(Path(default_site_file()).with_name('free_zone_site.yaml').read_text() + (
        'areas: {yard: {robots_max: 2, nodes: [p1, p2]}}\n'
        "loads: {010: {names: [PAL-*, no], mass_kg: 800, places: ['pad_*']}}\n"))
    assert said(capsys, 'import', first, '--out', 'copy.yaml')[0] == 0
    one, two = load_site(first), load_site('copy.yaml')
    assert (one.hash, one.areas, one.load_kinds, repr(one.free_zones)) == (
        two.hash, two.areas, two.load_kinds, repr(two.free_zones))
    assert one.free_zones and one.areas and one.load_kinds


def test_without_a_file_the_text_goes_to_standard_output(tmp_path, capsys):
    status, text = said(capsys, 'import', graph(tmp_path, GRAPH), '--name', 'yard',
                        '--transform', '10,0', '--kind', '0=parking')
    assert status == 0 and '\nname: yard  # ' in text
    assert "'1': [14.0, 0.0]" in text and "'0': [parking, '0']" in text


@pytest.mark.tier('commit')
def test_check_says_what_is_there_and_what_would_help(tmp_path, capsys):
    status, text = said(capsys, 'check', written(tmp_path, ROOM), '--picture', 'room.png')
    assert status == 0
    assert '10 nodes, 0 one-way and 10 two-way lanes' in text
    assert 'hint: most lanes are two-way' in text
    assert 'hint: there is no station place' in text
    assert cv2.imread('room.png') is not None


@pytest.mark.tier('commit')
@pytest.mark.parametrize('features, words', [
    (GRAPH[:-1], 'cannot both reach and leave the nodes 2'),
    (GRAPH[:5], 'reach and leave the nodes 2')])
def test_a_map_that_does_not_hang_together_is_refused_and_drawn(tmp_path, capsys, features, words):
    path = graph(tmp_path, features)
    status, text = said(capsys, 'check', path)
    assert status == 1 and words in text and 'Drawn in graph.geojson.wrong.png' in text
    picture = cv2.imread('graph.geojson.wrong.png')
    red = (picture[..., 2] > 200) & (picture[..., 1] < 60) & (picture[..., 0] < 60)
    assert red.sum() > 20
    assert said(capsys, 'import', path)[0] == 2


@pytest.mark.tier('commit')
def test_nodes_that_lie_too_near_are_named_and_drawn(tmp_path, capsys):
    status, text = said(capsys, 'check', graph(tmp_path, GRAPH), '--footprint-radius', '1.6',
                        '--picture', 'near.png', '--no-repair')
    assert status == 1 and 'nodes closer than 3.400 m' in text and '1 and 2' in text
    assert Path('near.png').is_file()


@pytest.mark.tier('rotation')
def test_show_draws_a_warehouse(capsys):
    status, text = said(capsys, 'show', default_site_file(), '--out', 'hall.png')
    assert status == 0 and 'written to hall.png' in text
    assert cv2.imread('hall.png').shape[1] > 600


def dark(picture):
    """Return the share of a picture's dots that are as dark as drawn walls."""
    grey = cv2.imread(str(picture), cv2.IMREAD_GRAYSCALE)
    return ((grey > 85) & (grey < 110)).mean()


@pytest.mark.tier('commit')
def test_a_floor_is_drawn_with_its_walls_behind_the_streets(tmp_path, capsys):
    floor = saved(tmp_path, hall(racks=[(40, 40, 160, 120)]))
    assert said(capsys, 'show', floor, '--transform', '-3,5,20', '--out', 'hall.png')[0] == 0
    status, text = said(capsys, 'import', floor, '--out', 'site.yaml')
    assert status == 0 and 'written to site.yaml.png' in text
    assert 'of the free floor is farther than 1.75 m from any lane' in text
    assert dark('hall.png') > 0.1 and dark('site.yaml.png') > 0.1
    site = Path('site.yaml')
    site.write_text(re.sub(r'building:.*\n.*\n', '', site.read_text()))
    said(capsys, 'show', 'site.yaml', '--out', 'bare.png')
    assert dark('bare.png') < 0.05
    said(capsys, 'show', 'site.yaml', '--walls', floor, '--out', 'walls.png')
    assert dark('walls.png') > 0.1


def test_what_people_should_know_stands_beside_a_site_on_standard_output(tmp_path, capsys):
    assert cli.main(['map', 'import', str(saved(tmp_path, hall())), '--inside', '-2,6']) == 0
    told = capsys.readouterr()
    assert 'note: 18% of the free floor' in told.err and 'note:' not in told.out
    (tmp_path / 'site.yaml').write_text(told.out)
    assert load_site(tmp_path / 'site.yaml').real_count > 20


@pytest.mark.parametrize('rule, is_told', [
    ('dok_*=station', True), ('0=parking', False), ('1=parking', True)])
def test_a_kind_that_fits_nothing_is_told(tmp_path, capsys, rule, is_told):
    status, text = said(capsys, 'check', graph(tmp_path, GRAPH), '--kind', rule)
    assert status == 0 and (f'--kind {rule} has no effect' in text) == is_told


@pytest.mark.parametrize('option, words', [
    (('--transform', '1,2'), '--transform does not apply to the format site'),
    (('--scenario', 'x.scen'), '--scenario does not apply to the format site, only to movingai')])
def test_an_option_that_a_format_has_no_use_for_is_refused(capsys, option, words):
    status, text = said(capsys, 'check', default_site_file(), *option)
    assert status == 2 and words in text


def test_a_floor_is_not_scaled_since_its_walls_would_come_nearer(tmp_path, capsys):
    status, text = said(capsys, 'check', saved(tmp_path, hall()), '--transform', '0,0,0,0.5')
    assert status == 2 and 'only graphs can be scaled' in text


def test_places_are_listed_by_kind(tmp_path, capsys):
    status, text = said(capsys, 'places', lif(tmp_path, layout()))
    assert status == 0
    assert [line.split()[:2] for line in text.splitlines()] == [['s2', 'station'],
                                                                ['s1', 'charger']]
    assert 'x     3.00' in text and 'node n2' in text


def test_a_file_of_no_known_format_is_refused_with_what_to_do(tmp_path, capsys):
    path = tmp_path / 'hall.dxf'
    path.write_text('0')
    status, text = said(capsys, 'check', path)
    assert status == 2 and '--format with one of site, movingai' in text
    path = tmp_path / 'other.json'
    path.write_text(json.dumps({'a': 1}))
    assert said(capsys, 'show', path)[0] == 2
    assert said(capsys, 'check', tmp_path / 'gone.map')[0] == 2


@pytest.mark.parametrize('wrong', [('--transform', '1'), ('--kind', 'x'), ('--robots', '0')])
def test_malformed_arguments_are_refused(tmp_path, wrong):
    with pytest.raises(SystemExit):
        cli.main(['map', 'check', str(graph(tmp_path, GRAPH)), *wrong])


STRANGERS = {
    'plant.xml': ('<?xml version="1.0"?>\n<model version="6.0.0" name="hall">\n'
                  '  <point name="P1" positionX="1000" positionY="0"/>\n</model>\n', 'openTCS'),
    'plant.json': ('{"name": "hall", "points": [], "paths": []}', 'openTCS'),
    'hall.building.yaml': ('name: hall\nlevels:\n  L1:\n    drawing: {filename: hall.png}\n'
                           '    vertices: [[10, 20, 0, ""]]\n    lanes: []\n',
                           'it has no lanes'),
    '0.yaml': ('building_name: hall\nlevels:\n  L1:\n    lanes: []\n'
               '    vertices: [[1.0, 2.0, {name: a}]]\n', 'Open-RMF navigation graph'),
    'hall.pgm': ('P2 1 1 255 0\n', 'pass the map.yaml')}


@pytest.mark.parametrize('name', STRANGERS)
def test_files_of_other_programs_are_called_by_their_name(tmp_path, capsys, name):
    content, words = STRANGERS[name]
    (tmp_path / name).write_text(content)
    status, text = said(capsys, 'import', name)
    assert status == 2 and re.search(words, text) and 'Traceback' not in text


def test_check_says_where_a_corridor_needs_a_passing_bay_and_accepts_it_then(tmp_path, capsys):
    site = {'nodes': {f'n{index}': [3 * index, 0] for index in range(7)},
            'edges': [[f'n{index}', f'n{index + 1}'] for index in range(6)]}
    path = tmp_path / 'corridor.yaml'
    path.write_text(json.dumps(site))
    assert said(capsys, 'check', path)[0] == said(capsys, 'check', path, '--robots', 1)[0] == 0
    status, text = said(capsys, 'check', path, '--robots', 2)
    assert status == 1 and 'does NOT hold for 2 robots' in text
    assert 'add a passing bay beside n3, on the single lane from n0 to n6' in text
    site['nodes']['bay'] = [9, 3]
    path.write_text(json.dumps({**site, 'edges': [*site['edges'], ['n3', 'bay']]}))
    status, text = said(capsys, 'check', path, '--robots', 4)
    assert status == 0 and 'holds for 4 robots' in text
    assert 'or use at most 4 robots' in said(capsys, 'check', path, '--robots', 5)[1]


def test_the_guarantee_holds_for_the_demo(capsys):
    status, text = said(capsys, 'check', default_site_file(), '--robots', 100)
    assert status == 0 and 'holds for 100 robots' in text


def test_a_cramped_open_rmf_map_gets_a_smaller_radius_unless_one_is_given(tmp_path, capsys):
    charger, both = {'is_charger': [4, True]}, {'bidirectional': [4, True]}
    path = tmp_path / 'lab.building.yaml'
    path.write_text(json.dumps({'levels': {'L1': {
        'vertices': [[0, 0, 0, 'a', charger], [11, 0, 0, 'b', charger], [11, 90, 0, 'c']],
        'lanes': [[0, 1, both], [1, 2, both]],
        'measurements': [[0, 1, {'distance': [3, 1.1]}]]}}}))
    status, text = said(capsys, 'import', path, '--no-repair', '--out', 'lab.yaml')
    assert status == 0 and '--footprint-radius 0.4 is assumed' in text, text
    assert load_site('lab.yaml').footprint_radius_m == 0.4
    for given in (('--footprint-radius', 0.75), ('--fleet', 'graph_0=0.75')):
        status, text = said(capsys, 'import', path, '--no-repair', *given)
        assert status != 0 and 'nodes closer than 1.700 m' in text, text
