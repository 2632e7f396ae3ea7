# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What LIF files say of vehicles, loads and levels: kept, left out with a word, or told."""

from map_files import lif, square
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.importer import ImportOptions, read_any
from robot_swarm_orch.maps.lif import read_layout
from robot_swarm_orch.site import load_site


def told_of(layout, start, end):
    """Return what vehicle types are told of an edge."""
    return next(edge['vehicleTypeEdgeProperties'] for edge in layout['edges']
                if (edge['startNodeId'], edge['endNodeId']) == (start, end))


def test_streets_for_loaded_or_empty_vehicles_only_are_left_out(tmp_path):
    hall = square()
    told_of(hall, 'a', 'b')[0]['loadRestriction'] = {'unloaded': True, 'loaded': False}
    told_of(hall, 'c', 'b')[0]['loadRestriction'] = {'unloaded': False, 'loaded': True}
    drawing = read_layout(lif(tmp_path, hall))
    assert ('a', 'b') not in drawing.streets and ('c', 'b') not in drawing.streets
    assert drawing.remarks[0].startswith('2 of 8 lanes are omitted')
    assert len(drawing.nodes) == 3, 'nothing leads to b'
    told_of(hall, 'a', 'b').append(
        {'vehicleTypeId': 'amr', 'loadRestriction': {'unloaded': False, 'loaded': True}})
    assert ('a', 'b') in read_layout(lif(tmp_path, hall)).streets, 'two edges, one for each'


def test_a_layout_on_which_robots_may_not_drive_with_a_load_is_refused(tmp_path):
    path = lif(tmp_path, square(loadRestriction={'unloaded': True, 'loaded': False}))
    with pytest.raises(SiteError, match='no lane is left: 8 of 8 lanes are omitted'):
        read_layout(path)


def test_streets_of_other_vehicle_types_are_left_out(tmp_path):
    hall = square()
    hall['nodes'][2]['vehicleTypeNodeProperties'] = [{'vehicleTypeId': 'truck'}]
    for edge in hall['edges']:
        edge['vehicleTypeEdgeProperties'] += [{'vehicleTypeId': 'truck'}]
    for node in hall['nodes'][:2]:
        node['vehicleTypeNodeProperties'] += [{'vehicleTypeId': 'truck'}]
    path = lif(tmp_path, hall)
    assert set(read_layout(path, vehicle_type='truck').nodes) == {'a', 'b', 'c'}
    assert set(read_layout(path, vehicle_type='amr').nodes) == {'a', 'b', 'd'}
    every = read_layout(path)
    assert set(every.nodes) == {'a', 'b'}, 'what each type may use'
    assert 'amr, truck' in every.remarks[0] and '--vehicle-type' in every.remarks[0]
    with pytest.raises(SiteError, match="no vehicle type 'trukc'; available: amr, truck.*truck"):
        read_layout(path, vehicle_type='trukc')


def test_what_a_site_cannot_hold_is_counted_in_one_remark(tmp_path):
    hall = square(maxSpeed=0.3, maxHeight=1.2, actions=[{'actionType': 'beep'}])
    told_of(hall, 'a', 'b')[0].update(maxSpeed=1.5, vehicleOrientation=3.1415926)
    drawing = read_layout(lif(tmp_path, hall))
    assert drawing.on(('a', 'b')).drives == {'': 'backwards'}
    remark, = drawing.remarks
    for words in ('8 height limits (lowest 1.2 m)',
                  '8 actions on lanes (beep)'):
        assert words in remark


def test_levels_under_one_id_are_told_apart_and_lifts_left_out(tmp_path):
    ground, upper = square('main', 'a'), square('main', 'n')
    ground['layoutLevelId'], upper['layoutLevelId'] = 'ground', 'upper'
    ground['edges'].append({**ground['edges'][0], 'startNodeId': 'b', 'endNodeId': 'n'})
    path = lif(tmp_path, ground, upper)
    with pytest.raises(SiteError, match='the layouts main/ground, main/upper: choose one'):
        read_layout(path)
    assert set(read_layout(path, 'upper').nodes) == set('nopq')
    drawing = read_layout(path, 'main/ground')
    assert set(drawing.nodes) == set('abcd')
    assert drawing.remarks == [
        '1 lanes to other layouts, such as lifts, are omitted (b - n)']


def test_layouts_of_one_level_are_put_together(tmp_path):
    west, east = square('west', 'a'), square('east', 'n')
    for node in east['nodes']:
        node['nodePosition']['x'] += 10
    for layout in (west, east):
        layout['layoutLevelId'] = '0'
    gate = west['edges'][0]
    west['edges'].append({**gate, 'startNodeId': 'b', 'endNodeId': 'n'})
    east['edges'].append({**gate, 'startNodeId': 'n', 'endNodeId': 'b'})
    found = read_any(lif(tmp_path, west, east), ImportOptions())
    assert load_site(found.mapping).real_count == 8 and found.remarks == []
    assert len(read_layout(lif(tmp_path, west, east), 'east').nodes) == 4


def test_a_station_is_at_the_first_of_its_nodes_that_is_open(tmp_path):
    hall = square()
    hall['nodes'][0]['vehicleTypeNodeProperties'] = [{'vehicleTypeId': 'truck'}]
    hall['stations'] = [{'stationId': 's', 'interactionNodeIds': ['a', 'c']},
                        {'stationId': 't', 'interactionNodeIds': ['a']}]
    drawing = read_layout(lif(tmp_path, hall), vehicle_type='amr')
    assert drawing.places == {'s': ('station', 'c')}
    assert 'station s has 2 nodes: the first usable one is used, c' in drawing.remarks
    assert any(text.startswith('station t is omitted') for text in drawing.remarks)


def test_ids_may_be_numbers_and_a_name_any_form_of_unicode(tmp_path):
    hall = square()
    for node in hall['nodes'][:1]:
        node['nodeId'] = 'U\u0308bergabe'
    hall['nodes'][1]['nodeId'] = 7
    for edge in hall['edges']:
        for end in ('startNodeId', 'endNodeId'):
            edge[end] = {'a': '\u00dcbergabe', 'b': '7'}.get(edge[end], edge[end])
    assert set(read_layout(lif(tmp_path, hall)).nodes) == {'\u00dcbergabe', '7', 'c', 'd'}


def test_lists_that_are_null_are_empty(tmp_path):
    assert read_layout(lif(tmp_path, {**square(), 'stations': None})).places == {}


def test_version_2_is_named(tmp_path):
    path = lif(tmp_path)
    path.write_text('{"metaInformation": {"lifVersion": "2.0.0"}, "origins": []}')
    with pytest.raises(SiteError, match='LIF 2, and only LIF 1'):
        read_any(path, ImportOptions())
