# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Graphs of nav2_route and LIF layouts become drawings; what does not fit together is refused."""

from math import atan, degrees, exp, pi

from map_files import GRAPH, graph, layout, lif, line, point
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.importer import ImportOptions, read_any
from robot_swarm_orch.maps.lif import read_layout
from robot_swarm_orch.maps.nav2_route import read_graph
from robot_swarm_orch.site import load_site


def test_points_are_nodes_and_lines_are_streets_in_one_direction(tmp_path):
    drawing = read_graph(graph(tmp_path, GRAPH))
    assert drawing.nodes == {'0': (0.0, 0.0), '1': (4.0, 0.0), '2': (4.0, 3.0)}
    assert drawing.edges() == [['0', '1'], ['1', '2', 'oneway'], ['2', '0', 'oneway']]
    assert drawing.places == {'desk': ('station', '1')}
    assert drawing.remarks[0].startswith('1 lanes have an invalid curve')


def test_another_frame_needs_a_transform(tmp_path):
    path = graph(tmp_path, [point(0, 0, 0, frame='wgs84')])
    with pytest.raises(SiteError, match="in the frame 'wgs84', not in map"):
        read_graph(path)
    assert read_graph(path, is_moved=True).nodes == {'0': (0.0, 0.0)}


def mended(tmp_path, *features, **more):
    """Return the site of a graph, and the remarks on it."""
    found = read_any(graph(tmp_path, [*GRAPH, *features], **more), ImportOptions())
    return load_site(found.mapping), found.remarks


def streets(site):
    """Return the streets of a site by the names of their ends."""
    return {(site.node_names[a], site.node_names[b])
            for a, after in enumerate(site.successors) for b in after}


def test_a_street_from_a_node_to_itself_is_left_out(tmp_path):
    site, remarks = mended(tmp_path, line(20, 2, 2))
    assert site.real_count == 3
    assert '1 lanes that lead from a node to itself are omitted (at 2)' in remarks


def test_nodes_on_one_point_become_one(tmp_path):
    site, remarks = mended(tmp_path, point(3, 4.0, 3.0, metadata={'kind': 'parking'}),
                           line(20, 3, 1), line(21, 3, 2))
    assert site.node_names == ('0', '1', '2') and ('2', '1') in streets(site)
    assert site.places['3'].node == 2
    assert '1 nodes coincide with others and are merged (such as 3 with 2)' in remarks


def test_a_street_through_other_nodes_is_cut_there(tmp_path):
    site, remarks = mended(tmp_path, point(3, 12.0, 0.0), point(4, 8.0, 0.0), line(20, 0, 3),
                           line(21, 3, 0))
    assert {('0', '1'), ('1', '4'), ('4', '3'), ('3', '4')} <= streets(site)
    assert not {('0', '3'), ('3', '0')} & streets(site)
    assert any('are split there (such as 0 - 3 at 1)' in text for text in remarks)


def test_what_nav2_is_told_beyond_a_site_is_counted(tmp_path):
    _, remarks = mended(tmp_path, line(
        20, 2, 1, cost=10.0, metadata={'speed_limit': 20, 'aisle': 3},
        operations={'door': {'type': 'open_door', 'trigger': 'ON_ENTER'}}))
    assert any(all(words in text for words in (
        '1 costs on lanes (lowest 10)', '1 operations on lanes (open_door)',
        '1 metadata on lanes (aisle)'))
        for text in remarks)


CRS = {'crs': {'type': 'name', 'properties': {'name': 'urn:ogc:def:crs:OGC:1.3:CRS84'}}}


def in_degrees(features, east=0.0, north=0.0):
    """Return a graph whose points are degrees, as QGIS saves what was drawn in EPSG:3857."""
    def turned(feature):
        if feature['geometry']['type'] != 'Point':
            return feature
        x, y = feature['geometry']['coordinates']
        latitude = 2.0 * atan(exp(y / 6378137.0)) - pi / 2.0
        return {**feature, 'geometry': {'type': 'Point', 'coordinates': [
            east + degrees(x / 6378137.0), north + degrees(latitude)]}}
    return [turned(feature) for feature in features]


def test_degrees_near_the_origin_are_the_metres_that_they_were(tmp_path):
    drawing = read_graph(graph(tmp_path, in_degrees(GRAPH), **CRS))
    for node, at in (('0', (0, 0)), ('1', (4, 0)), ('2', (4, 3))):
        assert drawing.nodes[node] == pytest.approx(at, abs=1e-6)
    assert 'the coordinates were degrees (urn:ogc:def:crs:OGC:1.3:CRS84)' in drawing.remarks[0]


def test_degrees_anywhere_else_are_refused_by_their_name(tmp_path):
    with pytest.raises(SiteError, match=r'degrees of longitude and latitude \(urn:.*CRS84\)'):
        read_graph(graph(tmp_path, in_degrees(GRAPH, 11.5, 48.1), **CRS), is_moved=True)
    with pytest.raises(SiteError, match='degrees of longitude and latitude, but Nav2'):
        read_graph(graph(tmp_path, in_degrees(GRAPH, 11.5, 48.1)))


@pytest.mark.parametrize('encoding', ['utf-8-sig', 'utf-16', 'utf-16-le'])
def test_json_is_read_with_a_byte_order_mark_and_in_utf_16(tmp_path, encoding):
    path = graph(tmp_path, GRAPH)
    plain = read_graph(path)
    path.write_bytes(path.read_text().encode(encoding))
    assert read_graph(path) == plain


def test_points_are_nodes_however_a_map_program_stores_them(tmp_path):
    features = [*GRAPH, {'type': 'Feature', 'properties': {'id': 7}, 'geometry': None}]
    many = {'type': 'MultiPoint', 'coordinates': [[0.0, 0.0, 0.0]]}
    drawing = read_graph(graph(tmp_path, [{**features[0], 'geometry': many}, *features[1:]]))
    assert drawing.nodes == read_graph(graph(tmp_path, GRAPH)).nodes
    assert 'features[7] is omitted: it has no geometry' in drawing.remarks


def test_a_key_that_stands_twice_is_refused(tmp_path):
    path = graph(tmp_path, GRAPH)
    path.write_text(path.read_text().replace('"id": 0', '"id": 0, "id": 9'))
    with pytest.raises(SiteError, match="'id' appears twice"):
        read_graph(path)


@pytest.mark.parametrize('features, words', [
    ([point(0, 0, 0), point(0, 2, 2)], r'features\[1\]: node 0 is defined twice'),
    ([point(0, 0, 0), line(5, 0, 7)], r'features\[1\]: it joins 0 and 7, but there is no node 7'),
    ([point(0, 0, 0), line(5, 0, 0)], 'leads from node 0 to itself'),
    ([point(0, 'far', 0)], 'not a point'), ([point(0, 1e9, 0)], 'not a valid point'),
    ([{'type': 'Feature'}], 'needs `geometry` and `properties`'), ('none', 'no list `features`')])
def test_a_graph_that_does_not_fit_together_is_refused(tmp_path, features, words):
    with pytest.raises(SiteError, match=words):
        read_graph(graph(tmp_path, features))


def test_what_is_no_json_is_refused_with_line_and_column(tmp_path):
    path = tmp_path / 'torn.geojson'
    path.write_text('{"features": [\n  {]')
    with pytest.raises(SiteError, match='invalid JSON: .*line 2 column 4'):
        read_graph(path)


def test_a_layout_becomes_nodes_streets_and_places(tmp_path):
    drawing = read_layout(lif(tmp_path, layout()))
    assert drawing.nodes['n3'] == (3.0, 3.0)
    assert drawing.edges() == [['n1', 'n2', 'oneway'], ['n2', 'n3', 'oneway'],
                               ['n3', 'n1', 'oneway']]
    assert drawing.places == {'s1': ('charger', 'n1'), 's2': ('station', 'n2')}
    assert drawing.remarks[0].startswith('2 lanes have an invalid curve')
    assert 'station s1 has 2 nodes: the first one is used, n1' in drawing.remarks


def test_of_several_layouts_one_has_to_be_chosen(tmp_path):
    path = lif(tmp_path, layout(), layout(layoutId='yard', stations=[]))
    with pytest.raises(SiteError, match='hall, yard: choose one'):
        read_layout(path)
    assert read_layout(path, 'yard').places == {}
    with pytest.raises(SiteError, match="no layout 'attic'; available: hall, yard"):
        read_layout(path, 'attic')


@pytest.mark.parametrize('changes, words', [
    ({'nodes': [{'nodeId': 'n1'}]}, r'nodes\[0\]: node n1 has no nodePosition'),
    ({'nodes': [{}]}, 'nodeId is missing'), ({'nodes': {}}, 'nodes must be a list'),
    ({'edges': [{'startNodeId': 'n1', 'endNodeId': 'n9'}]}, r'edges\[0\]: there is no node n9'),
    ({'stations': [{'stationId': 's', 'interactionNodeIds': []}]}, 'no interactionNodeIds'),
    ({'stations': [{'stationId': 's', 'interactionNodeIds': ['x']}]}, 'the unknown node x')])
def test_a_layout_that_does_not_fit_together_is_refused(tmp_path, changes, words):
    with pytest.raises(SiteError, match=words):
        read_layout(lif(tmp_path, layout(**changes)))


def test_a_graph_in_millimetres_gets_a_word_about_it(tmp_path):
    graphs = [GRAPH, [point(n, 1000.0 * x, 1000.0 * y) for n, x, y in
                      ((0, 0, 0), (1, 4, 0), (2, 4, 3))] + GRAPH[3:]]
    plain, large = (read_any(graph(tmp_path, features), ImportOptions()).remarks
                    for features in graphs)
    assert not any('millimeters' in text for text in plain)
    assert any('millimeters, pass --transform 0,0,0,0.001' in text for text in large)


def test_a_one_way_lane_into_a_dead_end_is_named(tmp_path):
    path = graph(tmp_path, [point(0, 0, 0), point(1, 5, 0), point(2, 10, 0), line(3, 0, 1),
                            line(4, 1, 2)])
    with pytest.raises(SiteError, match='cannot both reach and leave'):
        load_site(read_any(path, ImportOptions()).mapping)
