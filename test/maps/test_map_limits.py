# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Maps that lie on several floors, or that would take unbounded time or memory."""

import json
import struct
import zlib

from map_files import graph, lif, line, point, square
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.json_files import read_json
from robot_swarm_orch.maps.lif import read_layout
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.maps.movingai import read_map
from robot_swarm_orch.maps.nav2_route import read_graph


def test_lif_nodes_on_several_maps_get_a_remark_and_one_map_can_be_chosen(tmp_path):
    hall = square()
    for node, name in zip(hall['nodes'], ['ground', 'ground', 'upper', 'upper']):
        node['mapId'] = name
    path = lif(tmp_path, hall)
    assert 'put on one floor: ground (2), upper (2)' in read_layout(path).remarks[0]
    upper = read_layout(path, 'upper')
    assert set(upper.nodes) == {'c', 'd'} and upper.streets == {('c', 'd'), ('d', 'c')}
    assert 'mapId' not in ' '.join(upper.remarks)


def test_geojson_nodes_in_several_frames_get_a_remark(tmp_path):
    path = graph(tmp_path, [point(1, 0, 0, frame='floor_1'), point(2, 3, 0, frame='floor_2'),
                            line(3, 1, 2)])
    assert '2 frames (floor_1, floor_2)' in read_graph(path, is_moved=True).remarks[0]


@pytest.mark.parametrize('text, words', [
    ('{"a": ' + '[' * 100 + ']' * 100 + '}', 'levels deep'),
    ('{"a": [' + '0,' * 5_000_000 + '0]}', 'more than 5,000,000 values'),
    (json.dumps(dict.fromkeys(range(90_000), 0))[:-1] + ', "89999": 0}', 'twice')],
    ids=['depth', 'values', 'key'])
def test_json_beyond_the_limits_is_rejected(tmp_path, text, words):
    (tmp_path / 'map.json').write_text(text)
    with pytest.raises(SiteError, match=words):
        read_json(tmp_path / 'map.json')


@pytest.mark.parametrize('side', [13_000, 30_000])
def test_an_image_is_rejected_by_its_header(tmp_path, side):
    def chunk(data):
        return struct.pack('>I', len(data) - 4) + data + struct.pack('>I', zlib.crc32(data))
    (tmp_path / 'floor.png').write_bytes(b'\x89PNG\r\n\x1a\n' + chunk(
        b'IHDR' + struct.pack('>IIBBBBB', side, side, 8, 0, 0, 0, 0)) + chunk(b'IDAT'))
    (tmp_path / 'map.yaml').write_text('image: floor.png\nresolution: 0.05\n')
    with pytest.raises(SiteError, match='more than 150 million pixels'):
        read_floor(tmp_path / 'map.yaml')


def test_a_grid_is_rejected_by_its_header(tmp_path):
    (tmp_path / 'a.map').write_text('type octile\nheight 1\nwidth 99999999999999\nmap\n.\n')
    with pytest.raises(SiteError, match='exceed the limit'):
        read_map(tmp_path / 'a.map')
